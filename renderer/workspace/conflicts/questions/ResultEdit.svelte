<script lang="ts">
  /** The value that the user enters for one decision. Clicking it opens the control of its column. */
  import { tick } from 'svelte';
  import type { Cell } from '../../../../main/shared/merge/decision.ts';
  import { systemNotation } from '../../../../main/shared/fields/notation.ts';
  import { readDate } from '../../../../main/shared/meaning/values.ts';
  import { dayPart, ISO_DATE, timePart } from '../../../../main/shared/time-of-day.ts';
  import CalendarButton from '../../../content/columns/controls/CalendarButton.svelte';
  import ValuePicker from '../../../content/columns/controls/ValuePicker.svelte';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { today } from '../../../content/forms/today.ts';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { isDone, isItemDecision, itemIn } from '../checklists/items.ts';
  import { t as itemText } from '../checklists/messages.ts';
  import {
    editText,
    inputTypeOf,
    hasUnclosedQuote,
    isAddition,
    isEditedAsText,
    type Choice,
  } from '../model/resolution.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import { TypedPassage } from '../passages/typed-passage.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { EditedText } from '../../../content/text/edited-text.svelte.ts';
  import { undoCommandOf } from '../../../ui/keyboard/undo-command.ts';
  import ComparedValue from '../values/ComparedValue.svelte';
  import ValueText from '../values/ValueText.svelte';
  import { t } from '../messages.ts';
  import { t as tabularText } from '../tabular/messages.ts';

  interface Props {
    decision: NamedDecision;
    /** The value that editing starts from. */
    initial: Cell | undefined;
    /** Uses a taller text field, for passages. */
    large: boolean;
    onStart: () => void;
  }
  let { decision, initial, large, onStart }: Props = $props();
  const label = $derived(decision.label);
  const merge = getMerge();
  const { schema, links } = getFieldLabels();
  const id = $props.id();

  const typed = new EditedText();
  /** The choice before editing began, restored when all typing is undone. */
  let before: Choice | undefined;
  let editing = $state(false);
  /** The field lost the focus with an invalid value, and stays open until that changes. */
  let wasInvalid = $state(false);
  let box = $state<HTMLTextAreaElement>();
  let button = $state<HTMLElement>();
  let calendar = $state<CalendarButton>();
  /** Pressing the button closes the picker, and the click that follows must not open it again. */
  let wasPicking = false;
  /** The time of day that a date keeps when only its day is chosen. */
  let time = '';
  const column = $derived(inputTypeOf(decision));
  const isItem = $derived(isItemDecision(decision));
  const cell = $derived(merge.cellOf(decision));
  const value = $derived(cell?.is === 'value' ? cell.value : undefined);
  const date = $derived(
    initial?.is === 'value' && typeof initial.value === 'string' && ISO_DATE.test(initial.value) ? initial.value : '',
  );
  const choice = $derived(merge.choiceOf(decision));
  const text = $derived(choice?.take === 'edit' ? choice.text : editText(decision, initial));
  /** The passage after the last keystroke. It knows which signs have just been typed. */
  let lastTyped = $state.raw<TypedPassage>();
  const passage = $derived(lastTyped?.source === text ? lastTyped : TypedPassage.of(text, decision.enclosure));
  const invalid = $derived(choice?.take === 'edit' && cell === undefined);
  const error = $derived.by(() => {
    if (hasUnclosedQuote(decision, text)) return tabularText('unclosedQuote');
    return isAddition(decision, text) ? t('cannotAdd') : (column?.misfit() ?? t('invalidJson'));
  });
  const rows = $derived(Math.min(12, Math.max(large ? 3 : 1, text.split('\n').length)));

  async function start(): Promise<void> {
    onStart();
    time = timePart(date);
    typed.open(text);
    before = choice;
    editing = !wasPicking;
    wasPicking = false;
    await tick();
    box?.focus();
    if (!large) box?.select();
  }

  /** Adopts a choice made with another control, without adding it to this field's undo history. */
  function adoptChoice(): void {
    typed.receive({ common: typed.text, theirs: text, contentType: 'text/plain' }, text);
  }

  function type(written: string): void {
    adoptChoice();
    typed.edit(written, 'result', true);
    chooseText(written);
  }

  function onInput({ value: written, selectionEnd }: HTMLTextAreaElement): void {
    lastTyped = passage?.edited(written, selectionEnd);
    type(lastTyped?.source ?? written);
  }

  function chooseText(written: string, done = isDone(itemIn(initial))): void {
    if (isItem) return merge.choose(decision.id, { take: 'edit', text: written, done });
    const context = { notation: systemNotation(), today: today(), time };
    const read = column?.control === 'calendar' ? readDate(written, context) : undefined;
    merge.choose(decision.id, { take: 'edit', text: written, ...(read !== undefined && { json: `"${read}"` }) });
  }

  function pick(json = column?.blank): void {
    merge.choose(decision.id, { take: 'edit', text: '', json });
  }

  /** Returns the focus to the result, unless a click has moved it elsewhere. */
  async function close(event?: KeyboardEvent): Promise<void> {
    event?.preventDefault();
    editing = false;
    await tick();
    if (document.activeElement === document.body) button?.focus();
  }

  /** Closing the field shifts the cards below it, so a press on one of them must end first. */
  function onblur(): void {
    const leave = (): void => {
      editing = false;
      wasInvalid = invalid;
    };
    if (document.body.matches(':active')) window.addEventListener('mouseup', leave, { once: true });
    else leave();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    if (event.altKey && event.key === 'ArrowDown') return calendar?.open();
    const isOneLine = column !== undefined || (isItem && !event.shiftKey);
    if (event.key !== 'Enter' || !isOneLine || event.ctrlKey || event.metaKey) return onUndoRedo(event);
    event.preventDefault();
    if (choice?.take !== 'edit') chooseText(text);
    if (!invalid) void close();
  }

  /** Handles undo and redo for this field only. */
  function onUndoRedo(event: KeyboardEvent | InputEvent): void {
    const way = undoCommandOf(event);
    if (way === undefined) return;
    event.preventDefault();
    adoptChoice();
    if ((way === 'undo' ? typed.undo() : typed.redo()) === undefined) return;
    const question = merge.questionOf(decision.id);
    if (typed.canUndo) chooseText(typed.text);
    else if (before !== undefined) merge.choose(decision.id, before);
    else if (question !== undefined) merge.reset(question);
  }
</script>

{#if (editing || (wasInvalid && invalid)) && column?.control !== 'picker'}
  <div class={{ dated: column?.control === 'calendar' }}>
    <textarea
      class={['inset-focus', { source: !isEditedAsText(decision) }]}
      bind:this={box}
      {rows}
      value={passage?.shown ?? text}
      spellcheck="false"
      aria-label={t(isEditedAsText(decision) ? 'resultOf' : 'resultOfAsJson', { label })}
      aria-invalid={invalid}
      aria-describedby={invalid ? id : undefined}
      data-testid="result-edit"
      oninput={(event) => onInput(event.currentTarget)}
      {onkeydown}
      onbeforeinput={onUndoRedo}
      onfocus={() => (editing = true)}
      {onblur}
    ></textarea>
    {#if column?.control === 'calendar'}
      <CalendarButton bind:this={calendar} day={dayPart(date)} onPick={(day) => type(day && day + time)} />
    {/if}
  </div>
  {#if invalid}<ErrorText {id} {error} />{/if}
{:else}
  <button
    bind:this={button}
    aria-haspopup={column?.control === 'picker' ? 'dialog' : undefined}
    onpointerdown={() => (wasPicking = editing)}
    class={{ blank: choice?.take !== 'edit' }}
    disabled={merge.phase !== 'merging'}
    type="button"
    data-testid="result-cell"
    onclick={start}
  >
    {#if choice?.take === 'edit'}
      <span class="visually-hidden">{t('editResult', { label })}</span>
      {#if cell === undefined}
        {t('resultInvalid')}
      {:else if isItem}
        <ComparedValue view={{ shape: 'text', text }} />
      {:else}
        <ValueText {decision} {cell} absentWords={t('empty')} />
      {/if}
    {:else}
      {t(large ? 'anotherText' : 'anotherValue')}
    {/if}
  </button>
  {#if editing && button && schema && decision.declared}
    <ValuePicker
      spec={decision.declared.spec}
      {...merge.name}
      {value}
      anchor={button}
      {schema}
      {links}
      onPick={pick}
      onPickLater={(finding) => merge.pickLater(decision.id, finding)}
      onClose={(event) => void close(event)}
      onReopen={() => (editing = button?.isConnected === true && merge.phase === 'merging')}
    />
  {/if}
{/if}
{#if isItem && choice?.take === 'edit'}
  <label class="small-print">
    <input
      type="checkbox"
      checked={isDone(itemIn(initial))}
      disabled={merge.phase !== 'merging'}
      data-testid="result-done"
      onchange={(event) => chooseText(text, event.currentTarget.checked)}
    />
    {itemText('done')}
  </label>
{/if}

<style>
  label {
    display: flex;
    align-items: center;
    justify-self: start;
    gap: var(--space-2);
    min-height: 1.5rem;
    cursor: pointer;
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  button {
    min-height: 1.5rem;
    margin-block: -0.09375rem;
    padding: 0;
    border: 0;
    border-radius: var(--radius-s);
    background: none;
    color: var(--text);
    text-align: left;
    cursor: text;
  }
  button:enabled:hover:not(.blank) {
    background: var(--surface);
    box-shadow: 0 0 0 3px var(--surface);
  }
  .blank {
    color: var(--text-muted);
    cursor: pointer;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button {
      min-height: 2.5rem;
      margin-block: -0.59375rem;
      padding-block: 0.59375rem;
    }
  }
  textarea {
    display: block;
    width: 100%;
    padding: 0.3125rem var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-s);
    background: var(--surface);
    line-height: 1.45;
    resize: vertical;
  }
  .source {
    font-family: var(--font-mono);
    font-size: var(--size-s);
  }
  .dated {
    --row-height: 2rem;
    position: relative;
    margin-right: var(--row-height);
  }
  .dated textarea {
    border-radius: var(--radius-s) 0 0 var(--radius-s);
    resize: none;
  }
  textarea[aria-invalid='true'] {
    border-color: var(--danger);
  }
  div + :global(p) {
    font-size: var(--size-xs);
  }
</style>
