<script lang="ts">
  /** A value, with the words that differ from `against` highlighted. */
  import type { Cell } from '../../../main/shared/merge/decision.ts';
  import { wordDiff, type Part } from '../../../main/shared/merge/text-diff.ts';
  import { visibleText } from '../../../main/shared/visible.ts';
  import { getFieldLabels } from '../columns/field-labels.ts';
  import { showCell } from './labels.ts';
  import { t } from './messages.ts';

  interface Props {
    cell: Cell;
    /** Without it, nothing is highlighted. */
    against?: Cell | undefined;
    absentWords?: string;
  }
  let { cell, against, absentWords }: Props = $props();

  const CHARS_MAX = 20_000;
  const labels = getFieldLabels();
  const whole = $derived(labels.value(showCell(cell)));
  const text = $derived(whole.slice(0, CHARS_MAX));
  const parts = $derived(
    partsOf(against?.is === 'value' ? labels.value(showCell(against)).slice(0, CHARS_MAX) : undefined),
  );

  /** Numbers and booleans are highlighted whole; other values word by word. */
  function partsOf(before: string | undefined): readonly Part[] {
    if (before === undefined || before === text) return [{ text, changed: false }];
    const atom = cell.is === 'value' && (typeof cell.value === 'number' || typeof cell.value === 'boolean');
    return atom ? [{ text, changed: true }] : wordDiff(before, text);
  }
</script>

{#if cell.is === 'absent'}
  <span class="none">{absentWords ?? t('noSuchField')}</span>
{:else if cell.is === 'deleted'}
  <span class="none">{t('deleted')}</span>
{:else if whole === ''}
  <span class="none">{t('empty')}</span>
{:else}
  <span class={['value', typeof cell.value]}>
    {#each parts as part, index (index)}{#if part.changed}<ins>{visibleText(part.text)}</ins>{:else}{visibleText(
          part.text,
        )}{/if}{/each}{#if whole.length > CHARS_MAX}…{/if}
  </span>
{/if}

<style>
  .value {
    font-family: var(--font-mono);
    font-size: var(--size-s);
    line-height: 1.45;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .number,
  .boolean {
    font-variant-numeric: tabular-nums;
  }
  ins {
    padding: 0 1px;
    border-radius: 3px;
    background: var(--mark, var(--added-soft));
    text-decoration: underline;
    text-decoration-color: color-mix(in oklab, currentcolor 45%, transparent);
    text-decoration-thickness: 1px;
    text-underline-offset: 3px;
    box-decoration-break: clone;
    -webkit-box-decoration-break: clone;
  }
  .none {
    color: var(--text-faint);
    font-size: var(--size-s);
    font-style: italic;
  }
</style>
