<script lang="ts">
  /** The shown records as cards, in a lane for each choice of a column. */
  import { untrack } from 'svelte';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import type { Column } from '../../columns.ts';
  import type { TableRow } from '../../../../../main/shared/table/rows.ts';
  import type { TableSession } from '../../saving/table-session.svelte.ts';
  import type { SelectionCommands } from '../../selection-commands.svelte.ts';
  import { cardColumns } from '../layout-columns.ts';
  import { gapInRows, isOtherGap } from '../../order/row-moves.svelte.ts';
  import type { Dragged } from './card-drag.svelte.ts';
  import { CardMoves } from './card-moves.svelte.ts';
  import CardList from './CardList.svelte';
  import CardSurface from './CardSurface.svelte';
  import { lanesOf, OTHER_VALUES, shownLanes, type Lane } from './lanes.ts';
  import { t } from './messages.ts';
  import NewCard from './NewCard.svelte';
  import Value from '../../../../content/columns/values/Value.svelte';
  import { valueView } from '../../../../content/columns/values/value-view.ts';

  interface Props {
    session: TableSession;
    records: SelectionCommands;
    column: Column;
    openKey: string | undefined;
  }
  let { session, records, column, openKey }: Props = $props();

  const app = getApp();

  const { table, rowMoves } = untrack(() => session);
  const moves = untrack(() => new CardMoves(session));
  const lanes = $derived(lanesOf(column, table.shown));
  const columns = $derived(cardColumns(table, column));

  function move(row: TableRow, lane: Lane | undefined): void {
    if (lane !== undefined && lane.id !== OTHER_VALUES && !lane.rows.includes(row)) moves.move(row, column, lane);
  }

  let board = $state<HTMLElement>();

  function drop(row: TableRow, place: string, _from: unknown, y: number): void {
    const lane = lanes.find(({ id }) => id === place);
    if (lane?.rows.includes(row) !== true) return move(row, lane);
    const { rendered, gap } = gapAt(lane, y);
    const keys = lane.rows.map(({ key }) => key);
    reorder(row, rowMoves.move(row, lane.rows, gapInRows(keys, rendered, rendered.indexOf(row.key), gap)));
  }

  function step(row: TableRow, across: number, down: number): void {
    const at = lanes.findIndex(({ rows }) => rows.includes(row));
    if (down === 0) move(row, lanes[at + across]);
    else reorder(row, rowMoves.step(row, lanes[at]?.rows ?? [], down));
  }

  function reorder({ key }: TableRow, moving: Promise<void>): void {
    moves.lastKey = key;
    void moving.then(() => (moves.announcement = rowMoves.announcement));
  }

  /** The keys of the lane's rendered cards, and the gap between them that is nearest to the pointer. */
  function gapAt(lane: Lane, y: number): { readonly rendered: readonly string[]; readonly gap: number } {
    const element = board?.children[shownLanes(lanes).indexOf(lane)];
    const cards = [...(element?.querySelectorAll<HTMLElement>('[data-card]') ?? [])];
    return {
      rendered: cards.map(({ dataset }) => dataset['card'] ?? ''),
      gap: cards.map((card) => card.getBoundingClientRect()).filter(({ top, height }) => top + height / 2 < y).length,
    };
  }

  /** The gap that a card which is dragged within its lane will move to. */
  function markedGap(lane: Lane, dragged: Dragged | null): number | undefined {
    if (dragged?.place !== lane.id || !table.isManual) return undefined;
    const { rendered, gap } = gapAt(lane, dragged.y);
    const index = rendered.indexOf(dragged.key);
    return index >= 0 && isOtherGap(index, gap) ? gap : undefined;
  }

  async function add(block: readonly (readonly string[])[], { value }: Lane): Promise<string | null> {
    const { first, fault } = await records.add(block, [[column.name, JSON.stringify(value ?? null)]]);
    if (first !== undefined) moves.lastKey = first.key;
    return fault;
  }
</script>

<CardSurface
  label={t('boardOf', { column: visible(column.label) })}
  keysHint={t('boardKeys')}
  {table}
  {moves}
  onDrop={drop}
  onStep={step}
>
  {#snippet children(overPlace, _range, dragged)}
    <div bind:this={board} class="board" data-drag-scrolls data-testid="board">
      {#each shownLanes(lanes) as lane (lane.id)}
        {const isOther = $derived(lane.id === OTHER_VALUES)}
        {const label = $derived(visible(lane.label))}
        {const isOwn = $derived(dragged !== null && lane.rows.some(({ key }) => key === dragged.key))}
        <div
          class={['lane pane-column', { plain: lane.value === undefined }]}
          data-place={isOther && !isOwn ? undefined : lane.id}
          data-drop={overPlace === lane.id && !isOwn ? '' : undefined}
          data-testid="lane"
        >
          <h3 class="inline-s">
            <span class="truncate" title={label}>
              {#if lane.value === undefined || column.spec === undefined}
                {label}
              {:else}
                <Value view={valueView(lane.value, column.spec, table.links)} />
              {/if}
            </span>
            <span class="count">{t('number', { count: lane.rows.length })}</span>
          </h3>
          <div class="cards one-column" data-drag-scrolls="vertically">
            <CardList
              {table}
              {label}
              rows={lane.rows}
              columns={isOther ? [column, ...columns] : columns}
              {openKey}
              keptKey={moves.lastKey}
              gap={markedGap(lane, dragged)}
            />
          </div>
          {#if !isOther && !app.isReader}<NewCard lane={label} onAdd={(block) => add(block, lane)} />{/if}
        </div>
      {/each}
    </div>
  {/snippet}
</CardSurface>

<style>
  .board {
    display: flex;
    flex: 1;
    gap: var(--space-3);
    min-height: 0;
    padding: var(--space-3);
    overflow: auto;
  }
  .lane {
    flex: 1 0 14rem;
    min-width: 0;
    max-width: 20rem;
    min-height: 11rem;
    border-radius: var(--radius-l);
    background: var(--bg-sunken);
  }
  h3 {
    min-height: 2.5rem;
    padding: var(--space-1) var(--space-3) 0;
    font-size: var(--size-s);
    white-space: nowrap;
  }
  .plain h3,
  .count {
    color: var(--text-muted);
  }
  .count {
    font-weight: normal;
    font-variant-numeric: tabular-nums;
  }
  .cards {
    gap: var(--space-2);
    padding: var(--space-1) var(--space-2);
    overflow-y: auto;
  }
</style>
