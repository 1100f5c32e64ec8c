<script lang="ts">
  /** The result of one decision. Clicking it opens a text field. */
  import { Pencil } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import ErrorText from '../../ui/ErrorText.svelte';
  import { editText, inputTypeOf, isEditedAsText, type Choice } from './model/resolution.ts';
  import { getMerge } from './merge.svelte.ts';
  import { EditedText } from '../../content/text/edited-text.svelte.ts';
  import { undoCommandOf } from '../../ui/undo-command.ts';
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
  const id = $props.id();

  const typed = new EditedText();
  /** The choice before editing began, restored when all typing is undone. */
  let before: Choice | undefined;
  let editing = $state(false);
  let box = $state<HTMLTextAreaElement>();
  const cell = $derived(merge.cellOf(decision));
  const choice = $derived(merge.choiceOf(decision));
  const text = $derived(choice?.take === 'edit' ? choice.text : editText(decision, cell));
  const invalid = $derived(merge.markOf(decision) === 'invalid');
  const rows = $derived(Math.min(12, Math.max(large ? 3 : 1, text.split('\n').length)));

  async function start(): Promise<void> {
    merge.focused = decision.id;
    typed.open(text);
    before = choice;
    editing = true;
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
    merge.choose(decision.id, { take: 'edit', text: written });
  }

  /** Handles undo and redo for this field only. */
  function onUndoRedo(event: KeyboardEvent | InputEvent): void {
    const way = undoCommandOf(event);
    if (way === undefined) return;
    event.preventDefault();
    adoptChoice();
    if ((way === 'undo' ? typed.undo() : typed.redo()) === undefined) return;
    if (typed.canUndo) merge.choose(decision.id, { take: 'edit', text: typed.text });
    else if (before === undefined) merge.clear(decision.id);
    else merge.choose(decision.id, before);
  }
</script>

{#if editing}
  <textarea
    bind:this={box}
    {rows}
    value={text}
    spellcheck="false"
    aria-label={t(isEditedAsText(decision) ? 'resultOf' : 'resultOfAsJson', { label })}
    aria-invalid={invalid}
    aria-describedby={invalid ? id : undefined}
    data-testid="result-edit"
    oninput={(event) => type(event.currentTarget.value)}
    onkeydown={onUndoRedo}
    onbeforeinput={onUndoRedo}
    onblur={() => (editing = invalid)}></textarea>
  {#if invalid}<ErrorText {id} error={inputTypeOf(decision)?.misfit() ?? t('invalidJson')} />{/if}
{:else}
  <button class="merge-choice" {tabindex} type="button" data-testid="result-cell" onclick={start}>
    <span class="visually-hidden">{t('editResult', { label })}</span>
    <span class="shown">
      {#if cell === undefined}
        <span class="open">{invalid ? t('resultInvalid') : t('resultOpen')}</span>
      {:else}
        <ValueText {decision} {cell} against={decision.base} absentWords={t('leftOut')} />
      {/if}
    </span>
    <Pencil size={13} aria-hidden="true" />
  </button>
{/if}

<style>
  button {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: var(--space-2);
    cursor: text;
  }
  button :global(svg) {
    flex: none;
    margin-top: 0.25rem;
    color: var(--text-faint);
    opacity: 0;
  }
  button:hover,
  button:focus-visible {
    border-color: var(--line-strong);
  }
  button:hover :global(svg),
  button:focus-visible :global(svg) {
    opacity: 1;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    button :global(svg) {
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
    font-family: var(--font-mono);
    font-size: var(--size-s);
    line-height: 1.45;
    resize: vertical;
  }
  textarea[aria-invalid='true'] {
    border-color: var(--danger);
  }
  textarea + :global(p) {
    font-size: var(--size-xs);
  }
</style>
