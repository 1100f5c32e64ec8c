<script lang="ts">
  /** The result of one decision. Clicking it opens the control of its column. */
  import { Pencil } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { systemNotation } from '../../../main/shared/fields/notation.ts';
  import { readDate } from '../../../main/shared/meaning/values.ts';
  import { dayPart, ISO_DATE, timePart } from '../../../main/shared/time-of-day.ts';
  import CalendarButton from '../../content/columns/controls/CalendarButton.svelte';
  import ValuePicker from '../../content/columns/controls/ValuePicker.svelte';
  import { getFieldLabels } from '../../content/columns/field-labels.ts';
  import { today } from '../../content/forms/today.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { editText, inputTypeOf, isAddition, isEditedAsText, type Choice } from './model/resolution.ts';
  import { getMerge } from './merge.svelte.ts';
  import { EditedText } from '../../content/text/edited-text.svelte.ts';
  import { undoCommandOf } from '../../ui/keyboard/undo-command.ts';
  import ValueText from './ValueText.svelte';
  import { t } from './messages.ts';

  interface Props {
    decision: Decision;
    tabindex?: 0 | -1;
    /** Uses a taller text field, for passages. */
    large?: boolean;
  }
  let { decision, tabindex = 0, large = false }: Props = $props();
  const label = $derived(decision.label);
  const merge = getMerge();
  const { schema, links } = getFieldLabels();
  const id = $props.id();

  const typed = new EditedText();
  /** The choice before editing began, restored when all typing is undone. */
  let before: Choice | undefined;
  let editing = $state(false);
  let box = $state<HTMLTextAreaElement>();
  let button = $state<HTMLElement>();
  let calendar = $state<CalendarButton>();
  /** Pressing the button closes the picker, and the click that follows must not open it again. */
  let wasPicking = false;
  /** The time of day that a date keeps when only its day is chosen. */
  let time = '';
  const column = $derived(inputTypeOf(decision));
  const cell = $derived(merge.cellOf(decision));
  const value = $derived(cell?.is === 'value' ? cell.value : undefined);
  const date = $derived(typeof value === 'string' && ISO_DATE.test(value) ? value : '');
  const choice = $derived(merge.choiceOf(decision));
  const text = $derived(choice?.take === 'edit' ? choice.text : editText(decision, cell));
  const invalid = $derived(merge.markOf(decision) === 'invalid');
  const error = $derived(isAddition(decision, text) ? t('cannotAdd') : (column?.misfit() ?? t('invalidJson')));
  const rows = $derived(Math.min(12, Math.max(large ? 3 : 1, text.split('\n').length)));

  async function start(): Promise<void> {
    merge.focused = decision.id;
    if (column?.control === 'switch') return pick(String(value !== true));
    time = timePart(date);
    typed.open(text);
    before = choice;
    editing = !wasPicking;
    wasPicking = false;
    await tick();
    box?.focus();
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

  function chooseText(written: string): void {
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

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    if (event.altKey && event.key === 'ArrowDown') return calendar?.open();
    if (event.key !== 'Enter' || column === undefined || event.ctrlKey || event.metaKey) return onUndoRedo(event);
    event.preventDefault();
    if (!invalid) void close();
  }

  /** Handles undo and redo for this field only. */
  function onUndoRedo(event: KeyboardEvent | InputEvent): void {
    const way = undoCommandOf(event);
    if (way === undefined) return;
    event.preventDefault();
    adoptChoice();
    if ((way === 'undo' ? typed.undo() : typed.redo()) === undefined) return;
    if (typed.canUndo) chooseText(typed.text);
    else if (before === undefined) merge.clear(decision.id);
    else merge.choose(decision.id, before);
  }
</script>

{#if editing && column?.control !== 'picker'}
  <div class={{ dated: column?.control === 'calendar' }}>
    <textarea
      class={['inset-focus', { source: !isEditedAsText(decision) }]}
      bind:this={box}
      {rows}
      value={text}
      spellcheck="false"
      aria-label={t(isEditedAsText(decision) ? 'resultOf' : 'resultOfAsJson', { label })}
      aria-invalid={invalid}
      aria-describedby={invalid ? id : undefined}
      data-testid="result-edit"
      oninput={(event) => type(event.currentTarget.value)}
      {onkeydown}
      onbeforeinput={onUndoRedo}
      onblur={() => (editing = invalid)}></textarea>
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
    class="merge-choice"
    {tabindex}
    type="button"
    data-testid="result-cell"
    onclick={start}
  >
    <span class="visually-hidden">{t('editResult', { label })}</span>
    <span class="shown">
      {#if cell === undefined}
        <span class="open">{invalid ? t('resultInvalid') : t('resultOpen')}</span>
      {:else}
        <ValueText {decision} {cell} against={large ? undefined : decision.base} absentWords={t('leftOut')} />
      {/if}
    </span>
    <Pencil size={13} aria-hidden="true" />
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
      onPickLater={(finding) => void merge.pickLater(decision.id, finding)}
      onClose={(event) => void close(event)}
    />
  {/if}
{/if}

<style>
  button {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--space-2);
    cursor: text;
  }
  button > :global(svg) {
    flex: none;
    margin-top: 0.25rem;
    color: var(--text-faint);
    opacity: 0;
  }
  button:hover,
  button:focus-visible {
    border-color: var(--line-strong);
  }
  button:hover > :global(svg),
  button:focus-visible > :global(svg) {
    opacity: 1;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button > :global(svg) {
      opacity: 1;
    }
  }
  .shown {
    max-height: 14rem;
    overflow: hidden;
  }
  .open {
    color: var(--conflict);
    font-size: var(--size-s);
    font-style: italic;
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
