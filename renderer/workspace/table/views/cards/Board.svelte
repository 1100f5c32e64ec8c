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

  const { table } = untrack(() => session);
  const moves = untrack(() => new CardMoves(session));
  const lanes = $derived(lanesOf(column, table.shown));
  const columns = $derived(cardColumns(table, column));

  function move(row: TableRow, lane: Lane | undefined): void {
    if (lane !== undefined && lane.id !== OTHER_VALUES && !lane.rows.includes(row)) moves.move(row, column, lane);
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
  onDrop={(row, place) =>
    move(
      row,
      lanes.find(({ id }) => id === place),
    )
  }
  onStep={(row, across) => move(row, lanes[lanes.findIndex(({ rows }) => rows.includes(row)) + across])}
>
  {#snippet children(overPlace)}
    <div class="board" data-drag-scrolls data-testid="board">
      {#each shownLanes(lanes) as lane (lane.id)}
        {const isOther = $derived(lane.id === OTHER_VALUES)}
        {const label = $derived(visible(lane.label))}
        <div
          class={['lane pane-column', { plain: lane.value === undefined }]}
          data-place={isOther ? undefined : lane.id}
          data-drop={overPlace === lane.id ? '' : undefined}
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
          <div class="cards one-column">
            <CardList
              {table}
              {label}
              rows={lane.rows}
              columns={isOther ? [column, ...columns] : columns}
              {openKey}
              keptKey={moves.lastKey}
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
