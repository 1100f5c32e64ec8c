<script lang="ts">
  /** The input for a formula, with its live result and a list that completes columns and functions. */
  import { onDestroy } from 'svelte';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { kindLabel } from '../../../../main/shared/fields/column-types.ts';
  import { withCurrency } from '../../../../main/shared/formula/currency.ts';
  import type { FormulaRecord } from '../../../../main/shared/formula/formulas.ts';
  import { signatureOf } from '../../../../main/shared/formula/functions/all.ts';
  import { storedValue } from '../../../../main/shared/formula/references.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { folderName } from '../../../client/folder-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { today } from '../../forms/today.ts';
  import { LinkedRecords } from '../linked-records.svelte.ts';
  import { toShownFormula, toStoredFormula, type Reference } from './column-names.ts';
  import { captionOf, complete, enclosingFunction, type Suggestion } from './completion.ts';
  import FormulaResult from './FormulaResult.svelte';
  import { t } from './messages.ts';
  import { computeFormulaPreview } from './preview.ts';
  import { rollupOffers } from './rollup-offers.ts';

  interface Props {
    bucket: string;
    columns: readonly ColumnSpec[];
    /** The formula's own column. */
    field: string;
    /** The stored form, which names fields. */
    formula: string;
    sample?: FormulaRecord | undefined;
  }
  let { bucket, columns, field, formula = $bindable(), sample }: Props = $props();

  const id = $props.id();
  const app = getApp();
  const links = new LinkedRecords(app);
  onDestroy(() => links.close());
  const names = $derived({
    ...links.sources(bucket, today()),
    columnsOf: (other: string) => (other === bucket ? columns : links.columnsOf(other)),
    columns,
    tables: new Map((app.buckets ?? []).map((one) => [one, folderName(one)])),
  });
  const scope = $derived({ ...names, field, fieldsAt, rollups: rollupOffers(names, bucket, field) });

  let input = $state<HTMLTextAreaElement>();
  /** `undefined` until the user types. Labels of linked folders appear in the text as they load. */
  let typed = $state<string>();
  const text = $derived(typed ?? toShownFormula(formula, scope));
  $effect(() => {
    if (typed !== undefined) formula = toStoredFormula(typed, scope);
  });
  const column: ColumnSpec = $derived({
    field,
    label: field,
    ...columns.find((one) => one.field === field),
    kind: 'formula',
    formula,
  });

  /** `undefined` until the input has had the focus. */
  let caret = $state<number>();
  /** The suggestion that the user moved to, or -1 for none. `undefined` highlights the first match of typed text. */
  let moved = $state<number | undefined>(-1);
  const completion = $derived(complete(text, caret ?? text.length, scope));
  const active = $derived(moved ?? (completion.isUnfinished ? 0 : -1));
  const highlighted = $derived(completion.suggestions[active]);
  /** The words of a ready formula are no syntax error. */
  const isChoosing = $derived(completion.isUnfinished && highlighted?.rollup !== undefined);
  const preview = $derived(
    isChoosing || toStoredFormula(text, scope) === '' ? undefined : computeFormulaPreview(text, field, scope, sample),
  );
  const described = $derived(highlighted ? highlighted.function : enclosingFunction(text, caret ?? 0));

  $effect(() => {
    if (highlighted !== undefined) document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' });
  });

  // In a short dialog, the ready formulas would be below the fold.
  const showsOffers = $derived(text === '' && scope.rollups.length > 0);
  $effect(() => {
    if (showsOffers) document.getElementById(`${id}-list`)?.scrollIntoView({ block: 'nearest' });
  });

  function fieldsAt(path: readonly Reference[]): readonly string[] {
    let record = path[0]?.isIncoming ? undefined : sample;
    for (const { column: link } of path) {
      const target = record && link && storedValue(record, link.field);
      record = typeof target === 'string' ? (links.get(target) ?? undefined) : undefined;
    }
    return Object.keys(record?.values ?? {});
  }

  function oninput({ currentTarget }: { readonly currentTarget: HTMLTextAreaElement }): void {
    [typed, caret, moved] = [currentTarget.value, currentTarget.selectionStart, undefined];
  }

  function followCaret(): void {
    if (input !== undefined && input.selectionStart !== caret) [caret, moved] = [input.selectionStart, -1];
  }

  /** Runs in the capture phase, so that Escape can leave the list without closing the dialog. */
  function onkeydowncapture(event: KeyboardEvent): void {
    if (event.isComposing || event.shiftKey) return;
    followCaret();
    if (!(highlighted === undefined ? handleInText(event) : handleInList(event.key, highlighted))) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Arrow Down enters the list from the end of the text, and with Alt from anywhere. */
  function handleInText({ key, altKey }: KeyboardEvent): boolean {
    if (key === 'Enter') input?.form?.requestSubmit();
    else if (key === 'ArrowDown' && (altKey || caret === text.length)) moved = 0;
    else return false;
    return true;
  }

  function handleInList(key: string, suggestion: Suggestion): boolean {
    if (key === 'Enter' || key === 'Tab') insert(suggestion);
    else if (key === 'ArrowDown') moved = Math.min(active + 1, completion.suggestions.length - 1);
    else if (key === 'ArrowUp') moved = active - 1;
    else if (key === 'Escape') moved = -1;
    else return false;
    return true;
  }

  function insert(suggestion: Suggestion): void {
    if (input === undefined) return;
    const { from, to } = completion.span;
    const end = Math.max(to, input.selectionEnd);
    input.focus();
    input.setSelectionRange(from, end);
    // Unlike `setRangeText`, this keeps the input's undo history.
    document.execCommand('insertText', false, suggestion.insert);
    moved = -1;
  }
</script>

<div class="editor one-column">
  <label class="form-label" for={id}>{t('formula')}</label>
  <textarea
    {id}
    bind:this={input}
    value={text}
    rows="2"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    aria-autocomplete="list"
    aria-controls="{id}-list"
    aria-activedescendant={highlighted && `${id}-${active}`}
    aria-invalid={preview?.span !== undefined}
    aria-describedby="{id}-result {id}-help"
    data-testid="formula-input"
    {oninput}
    {onkeydowncapture}
    onkeyup={followCaret}
    onclick={followCaret}
    onselectionchange={followCaret}
    onblur={() => (moved = -1)}
  ></textarea>
  <FormulaResult
    id="{id}-result"
    {text}
    {preview}
    column={withCurrency(column, columns, scope.columnsOf)}
    name={sample && links.titleOf({ bucket, key: sample.key, values: sample.values })}
  />
  <div class="panel">
    <p id="{id}-help" class="help fine-print" aria-live="polite" data-testid="formula-help">
      {#if described !== undefined}
        <code translate="no">{signatureOf(described)}</code> {t(`about${described}`)}
      {:else if highlighted?.rollup}
        {t('rollupHelp')}
      {:else}
        {highlighted?.column?.kind === 'link' ? t('linkHelp') : t('help')}
      {/if}
    </p>
    <ul
      id="{id}-list"
      role="listbox"
      aria-label={t('suggestions')}
      tabindex="0"
      hidden={completion.suggestions.length === 0}
    >
      {#each completion.suggestions as suggestion, index (index)}
        <!-- The input handles the keys. -->
        <!-- svelte-ignore a11y_click_events_have_key_events -->
        <li
          class={['option-row', { highlighted: index === active }]}
          id="{id}-{index}"
          role="option"
          aria-selected={index === active}
          data-testid="formula-suggestion"
          onmousedown={(event) => event.preventDefault()}
          onclick={() => insert(suggestion)}
        >
          {#if suggestion.rollup}
            <span>{visible(suggestion.name)}</span>
          {:else}
            <code translate="no">{visible(captionOf(suggestion))}</code>
          {/if}
          <small class="fine-print">
            {suggestion.column && kindLabel(suggestion.column.kind)}
          </small>
        </li>
      {/each}
    </ul>
    {#if completion.suggestions.length === 0}<p class="none fine-print">{t('noSuggestion')}</p>{/if}
  </div>
</div>

<style>
  .editor {
    gap: var(--space-1);
  }
  textarea {
    width: 100%;
    min-height: 2.25rem;
    max-height: 10rem;
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-family: var(--font-mono);
    field-sizing: content;
    resize: none;
    /* Brings the result and the list into view with the input. */
    scroll-margin-bottom: 12rem;
  }
  textarea[aria-invalid='true'] {
    border-color: var(--danger);
  }
  .panel {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    font-size: var(--size-s);
  }
  ul,
  .none {
    height: 6.5rem;
    padding: var(--space-1);
    overflow-y: auto;
  }
  li {
    justify-content: space-between;
    min-height: 1.75rem;
  }
  code {
    min-width: 0;
    color: var(--text);
    font-family: var(--font-mono);
    font-size: var(--size-xs);
    overflow-wrap: anywhere;
  }
  .none,
  .help {
    padding: var(--space-2) var(--space-3);
  }
  .help {
    min-height: calc(2lh + 2 * var(--space-1));
    padding-block: var(--space-1);
    background: var(--bg-sunken);
  }
</style>
