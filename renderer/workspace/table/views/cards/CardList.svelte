<script lang="ts">
  /** The cards of a lane or a day. A long list renders its first cards, and more on request. */
  import { GitMerge, TriangleAlert, Unplug } from '@lucide/svelte';
  import { tick } from 'svelte';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { hrefOf } from '../../../../context/router.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import type { Column } from '../../columns.ts';
  import type { TableRow } from '../../../../../main/shared/table/rows.ts';
  import { t } from './messages.ts';
  import type { CardBox } from './card-boxes.ts';
  import Value from '../../../../content/columns/values/Value.svelte';
  import RuleMark from '../../colours/RuleMark.svelte';
  import { tintOf } from '../../colours/tints.ts';
  import { cellView } from '../../cells/cell-view.ts';
  import { isRowLocked } from '../../../editor/saving/field-change.ts';
  import type { RecordTable } from '../../record-table.svelte.ts';

  interface Props {
    table: RecordTable;
    label: string;
    rows: readonly TableRow[];
    /** The values below a card's title. */
    columns?: readonly Column[];
    /** The texts that a calendar adds to a card's title. Each text may be empty. */
    describe?: (row: TableRow) => { readonly time: string; readonly resource: string; readonly warning: string };
    openKey: string | undefined;
    /** The key of a card that is rendered even if it lies beyond the limit. */
    keptKey: string | null;
    /** The gap in which a dragged card will land. Gap 0 lies before the first card. */
    gap?: number | undefined;
    /** The position of each row's card in a calendar's grid. */
    boxes?: readonly CardBox[] | undefined;
    /** The edge of a card that resizes it, if any. */
    endEdge?: (box: CardBox) => 'bottom' | 'right' | undefined;
  }
  let { table, label, rows, columns = [], describe, openKey, keptKey, gap, boxes, endEdge }: Props = $props();

  const PAGE = 50;
  let pages = $state(1);
  let list = $state<HTMLElement>();
  const rendered = $derived.by(() => {
    const limit = boxes?.length ?? pages * PAGE;
    const kept = keptKey === null ? undefined : rows.find(({ key }, at) => at >= limit && key === keptKey);
    return kept === undefined ? rows.slice(0, limit) : [...rows.slice(0, limit - 1), kept];
  });

  async function showMore(): Promise<void> {
    const firstNew = rendered.length;
    pages += 1;
    await tick();
    list?.querySelectorAll('a')[firstNew]?.focus();
  }
</script>

{#if rows.length > 0}
  <ul bind:this={list} class={['one-column', { compact: boxes !== undefined }]} aria-label={label} data-cards>
    {#each rendered as row, at (row.key)}
      {const { time, resource, warning } = $derived(describe?.(row) ?? { time: '', resource: '', warning: '' })}
      {const rule = $derived(table.colourOf(row))}
      {const box = $derived(boxes?.[at])}
      {const edge = $derived(box && endEdge?.(box))}
      {const isLine = $derived(box !== undefined && box.height < 2)}
      <!-- A range of times would leave the title no room. -->
      {const isTimeFirst = $derived(
        isLine && box?.booking.endTime === '' && box.booking.firstDay === box.booking.lastDay,
      )}
      <li
        class={{ 'gap-above': gap === at, 'gap-below': gap === at + 1 && gap === rendered.length }}
        style:--left={box?.left}
        style:--width={box?.width}
        style:--top={box?.top}
        style:--height={box?.height}
      >
        <a
          class={['one-column', { line: isLine, warned: warning !== '' }]}
          style:background={rule && warning === '' ? tintOf(rule.colour).fill : undefined}
          href={hrefOf({ screen: isRowLocked(row) ? 'merge' : 'keys', bucket: table.bucket, key: row.key })}
          tabindex={at === 0 ? 0 : -1}
          draggable="false"
          title={box && [table.titleOf(row), resource, time, warning].filter(Boolean).join('\n')}
          aria-current={row.key === openKey || undefined}
          data-card={row.key}
          data-testid="card"
        >
          <span class="title">
            {#if box !== undefined && warning !== ''}
              <span class="warning" role="img" aria-label={warning}>
                <TriangleAlert size={13} aria-hidden="true" />
              </span>
            {/if}
            <span class="name">
              {#if isTimeFirst}<span class="detail">{time}</span>{/if}
              {table.titleOf(row)}
              {#if isLine}
                <span class="detail">
                  {[!isTimeFirst && time, resource].filter(Boolean).join(' · ')}
                </span>
              {/if}
            </span>
            {#if rule !== undefined && isLine}
              <span class="rule"><RuleMark {rule} /></span>
            {/if}
            {#if row.inConflict}
              <span class="conflict" role="img" aria-label={t('conflict')} title={t('conflict')}>
                <GitMerge size={13} aria-hidden="true" />
              </span>
            {:else if row.text === undefined}
              <span class="offline" role="img" aria-label={t('offline')} title={t('offline')}>
                <Unplug size={13} aria-hidden="true" />
              </span>
            {/if}
          </span>
          {#if !isLine}
            {#if rule !== undefined}<RuleMark {rule} />{/if}
            {#if resource !== ''}<span class="detail truncate">{resource}</span>{/if}
            {#if time !== ''}<span class="detail">{time}</span>{/if}
          {/if}
          {#if box === undefined && warning !== ''}
            <span class="warning"><TriangleAlert size={13} aria-hidden="true" />{warning}</span>
          {/if}
          {#each columns as column (column.name)}
            {#if row.disputed?.includes(column.name) === true}
              <span class="value" data-testid="card-conflict">
                <span class="label">{visible(column.label)}</span>
                <span class="conflict">{t('conflict')}</span>
              </span>
            {:else if column.textOf(row) !== ''}
              <span class="value">
                <span class="label">{visible(column.label)}</span>
                <span><Value view={cellView(column, row, row.fields.get(column.name), table.links)} /></span>
              </span>
            {/if}
          {/each}
          {#if edge !== undefined}<span data-card-end={edge} data-testid="card-end"></span>{/if}
        </a>
      </li>
    {/each}
  </ul>
{/if}
{#if rendered.length < rows.length}
  <Button variant="ghost" data-testid="more-cards" onclick={() => void showMore()}>
    {t('showMore', { count: Math.min(PAGE, rows.length - rendered.length) })}
  </Button>
{/if}

<style>
  ul {
    gap: var(--space-2);
  }
  .gap-above,
  .gap-below {
    position: relative;
  }
  .gap-above::before,
  .gap-below::after {
    content: '';
    position: absolute;
    inset-inline: 0;
    height: 2px;
    border-radius: var(--radius-round);
    background: var(--accent);
  }
  .gap-above::before {
    top: calc(-1 * var(--space-1));
  }
  .gap-below::after {
    bottom: calc(-1 * var(--space-1));
  }
  a {
    align-content: center;
    gap: 2px;
    min-height: var(--control-height);
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--text);
    text-decoration: none;
    user-select: none;
    -webkit-touch-callout: none;
    scroll-margin: var(--space-3);
  }
  a:hover {
    border-color: var(--line-strong);
  }
  a[aria-current] {
    border-color: var(--accent);
  }
  .title,
  .value {
    display: flex;
    justify-content: space-between;
    gap: var(--space-2);
  }
  .name {
    flex: auto;
    min-width: 0;
    font-weight: var(--weight-medium);
    overflow-wrap: anywhere;
  }
  .value {
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  .value span,
  .compact .detail,
  .compact .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .label {
    flex: none;
    max-width: 50%;
    color: var(--text-muted);
  }
  .conflict,
  .offline {
    display: grid;
    place-items: center;
    color: var(--conflict);
  }
  .offline {
    color: var(--text-muted);
  }
  .rule {
    display: flex;
    flex: none;
    max-width: 45%;
  }
  .detail {
    color: var(--text-muted);
    font-size: var(--size-xs);
    font-weight: normal;
  }
  .warning {
    display: grid;
    grid-auto-flow: column;
    align-items: center;
    justify-content: start;
    gap: var(--space-1);
    color: var(--warn);
    font-size: var(--size-xs);
  }
  .compact li {
    position: absolute;
    top: calc(var(--top) * var(--card-line));
    left: calc(var(--left) * 100% + 2px);
    z-index: 1;
    width: calc(var(--width) * 100% - 4px);
    height: calc(var(--height) * var(--card-line) - 2px);
  }
  .compact .title {
    gap: var(--space-1);
  }
  .compact a {
    grid-auto-rows: max-content;
    align-content: start;
    gap: 0;
    height: 100%;
    min-height: 0;
    padding: 0 var(--space-1);
    overflow: hidden;
    border-radius: var(--radius-s);
    background: var(--accent-soft);
    font-size: var(--size-s);
    line-height: 1rem;
  }
  .compact a:not(.line) .warning {
    position: absolute;
    right: 2px;
    bottom: 2px;
    padding: 2px;
    background: var(--warn-soft);
  }
  .compact .line {
    align-content: center;
  }
  .compact a:not(:hover, [aria-current]) {
    border-color: transparent;
  }
  .compact .warned {
    background: var(--warn-soft);
  }
  [data-card-end] {
    --grip: 0.5rem;
    position: absolute;
    display: grid;
    place-items: center;
  }
  [data-card-end='bottom'] {
    inset: auto 0 0;
    height: min(var(--grip), 35%);
    cursor: ns-resize;
  }
  [data-card-end='right'] {
    inset: 0 0 0 auto;
    width: var(--grip);
    cursor: ew-resize;
  }
  [data-card-end]::after {
    content: '';
    width: min(1.5rem, 30%);
    height: min(0.75rem, 50%);
    border-radius: var(--radius-round);
    background: var(--text-muted);
  }
  @media (hover: hover) {
    a:not(:hover, :focus-visible) [data-card-end]::after {
      opacity: 0;
    }
  }
  @media (pointer: coarse) {
    [data-card-end] {
      --grip: 1.25rem;
    }
    [data-card-end='bottom']::after {
      height: 3px;
    }
    [data-card-end='right']::after {
      width: 3px;
    }
  }
</style>
