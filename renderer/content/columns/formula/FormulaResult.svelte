<script lang="ts">
  /** The result of the formula that is being typed, or its error and the error's place. */
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { columnTypeOf } from '../../../../main/shared/fields/column-types.ts';
  import { FormulaError } from '../../../../main/shared/formula/formula-error.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { t } from './messages.ts';
  import type { Preview } from './preview.ts';

  interface Props {
    id: string;
    text: string;
    /** `undefined` while there is no formula. */
    preview: Preview | undefined;
    column: ColumnSpec;
    /** The title of the sample record. */
    name: string | undefined;
  }
  let { id, text, preview, column, name }: Props = $props();

  /** The characters shown on each side of an error, and of a result. */
  const [CONTEXT_CHARS, RESULT_CHARS] = [20, 200];
  const value = $derived(preview?.value ?? null);
  const span = $derived(preview?.span);

  function cut(whole: string, length: number): string {
    return whole.length > length ? `${whole.slice(0, length)}…` : whole;
  }
</script>

<div {id} class="result small-print" role="status" data-testid="formula-result">
  {#if preview === undefined}
    <p>{t('example')}</p>
  {:else if value instanceof FormulaError && span !== undefined}
    {const start = $derived(Math.max(0, span.from - CONTEXT_CHARS))}
    <p class="error">
      {value.message()} <span class="visually-hidden">{t('place', { position: span.from + 1 })}</span>
    </p>
    <code aria-hidden="true">
      {start > 0 ? '…' : ''}{text.slice(start, span.from)}<mark>
        {cut(text.slice(span.from, span.to), CONTEXT_CHARS) || '\u00a0'}
      </mark>{cut(text.slice(span.to), CONTEXT_CHARS)}
    </code>
  {:else if name === undefined}
    {#if preview.hints.length === 0}<p>{t('valid')}</p>{/if}
  {:else}
    <p>
      {t('result', { name: visible(name) })}
      {#if value instanceof FormulaError && value.code === 'loading'}
        {value.short}
      {:else if value instanceof FormulaError}
        <strong class="error">{value.short}</strong> {value.message()}
      {:else if value === null || value === ''}
        <em>{t('empty')}</em>
      {:else}
        <strong><bdi>{cut(columnTypeOf(column).format(value), RESULT_CHARS)}</bdi></strong>
      {/if}
    </p>
  {/if}
  {#each preview?.hints ?? [] as hint (hint)}
    <p class="warning" data-testid="formula-hint">{hint}</p>
  {/each}
</div>

<style>
  .result {
    /* Two lines, so that the list below stays in place while errors come and go. */
    min-height: 2lh;
    overflow-wrap: anywhere;
  }
  strong {
    color: var(--text);
    font-weight: var(--weight-strong);
  }
  .error {
    color: var(--danger);
  }
  .warning {
    color: var(--warn);
  }
  code {
    display: block;
    font-family: var(--font-mono);
    font-size: var(--size-xs);
  }
  mark {
    background: var(--danger-soft);
    color: var(--danger);
    text-decoration: underline wavy;
  }
</style>
