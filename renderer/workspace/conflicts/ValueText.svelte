<script lang="ts">
  /** A value, with the words that differ from `against` highlighted. */
  import { kindOf } from '../../../main/shared/fields/kinds.ts';
  import type { Cell, Decision } from '../../../main/shared/merge/decision.ts';
  import { wordDiff, type Part } from '../../../main/shared/merge/text-diff.ts';
  import { visibleText } from '../../../main/shared/visible.ts';
  import Chips from '../../content/columns/controls/Chips.svelte';
  import { getFieldLabels } from '../../content/columns/field-labels.ts';
  import { showCell } from './labels.ts';
  import { t } from './messages.ts';

  interface Props {
    cell: Cell;
    /** The value of a field is shown as its table shows it. */
    decision?: Decision;
    /** Without it, nothing is highlighted. */
    against?: Cell | undefined;
    absentWords?: string;
  }
  let { cell, decision, against, absentWords }: Props = $props();

  const CHARS_MAX = 20_000;
  const labels = getFieldLabels();
  const whole = $derived(showCell(cell, decision, labels));
  const spec = $derived(decision?.declared?.spec);
  const isText = $derived(cell.is === 'value' && isWords(cell.value));
  const text = $derived(whole.slice(0, CHARS_MAX));
  const parts = $derived(
    partsOf(against?.is === 'value' ? showCell(against, decision, labels).slice(0, CHARS_MAX) : undefined),
  );

  function isWords(value: unknown): boolean {
    if (decision?.declared !== undefined) return decision.declared.combination === 'join';
    return typeof value === 'object' || kindOf(value).name === 'text';
  }

  /** Text and JSON are highlighted word by word, and other values whole. */
  function partsOf(before: string | undefined): readonly Part[] {
    if (before === undefined || before === text) return [{ text, changed: false }];
    return isText ? wordDiff(before, text) : [{ text, changed: true }];
  }
</script>

{#if cell.is === 'absent'}
  <span class="none">{absentWords ?? t('noSuchField')}</span>
{:else if cell.is === 'deleted'}
  <span class="none">{t('deleted')}</span>
{:else if whole === ''}
  <span class="none">{t('empty')}</span>
{:else if spec?.kind === 'choice' || spec?.kind === 'choices' || spec?.kind === 'person'}
  <span class="chips"><Chips {spec} value={cell.value} /></span>
{:else}
  <span
    class={[
      'value source-text',
      typeof cell.value,
      { field: decision?.kind === 'field' && typeof cell.value !== 'object' },
    ]}
  >
    {#each parts as part, index (index)}{#if part.changed}<ins>{visibleText(part.text)}</ins>{:else}{visibleText(
          part.text,
        )}{/if}{/each}{#if whole.length > CHARS_MAX}…{/if}
  </span>
{/if}

<style>
  .value {
    line-height: 1.45;
  }
  .field {
    font-family: inherit;
  }
  .chips {
    --chips-wrap: wrap;
    font-size: var(--size-s);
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
