<script lang="ts">
  /** Drags the grid's rows by their handles, and shows where the dragged row will land. */
  import type { TableRow } from '../../../../main/shared/table/rows.ts';
  import type { TableSession } from '../saving/table-session.svelte.ts';
  import { CardDrag, type Dragged } from '../views/cards/card-drag.svelte.ts';
  import DragGhost from '../views/cards/DragGhost.svelte';
  import { groupOfRow, lineOfRow } from '../views/groups/grid-lines.ts';
  import { isOtherGap } from './row-moves.svelte.ts';

  interface Props {
    session: TableSession;
    scroller: HTMLElement | undefined;
    rowPx: number;
  }
  let { session, scroller, rowPx }: Props = $props();

  interface Target {
    readonly row: TableRow;
    /** The row's group, or all shown rows. */
    readonly rows: readonly TableRow[];
    readonly gap: number;
    /** The grid's line that follows the gap. */
    readonly line: number;
  }

  const { table, rowMoves } = $derived(session);
  let layer = $state<HTMLElement>();
  const drag = new CardDrag((dragged) => {
    const dropped = targetOf(dragged);
    if (dropped !== undefined) void rowMoves.move(dropped.row, dropped.rows, dropped.gap);
  });
  $effect(() => scroller && drag.attach(scroller));

  const draggedKey = $derived(drag.dragged?.key);
  const index = $derived(draggedKey === undefined ? -1 : table.shown.findIndex(({ key }) => key === draggedKey));
  const draggedRow = $derived(table.shown[index]);
  const target = $derived(drag.dragged?.place === undefined ? undefined : targetOf(drag.dragged));

  /** A row stays in its group, because only an edit changes its group. */
  function targetOf({ key, y }: Dragged): Target | undefined {
    const at = table.shown.findIndex((one) => one.key === key);
    const row = table.shown[at];
    if (row === undefined || layer === undefined) return undefined;
    const { from, rows } = groupOfRow(table.shown, table.groups, at);
    const firstLine = lineOfRow(table.groups, from);
    const nearest = Math.round((y - layer.getBoundingClientRect().top) / rowPx) - firstLine;
    const gap = Math.min(Math.max(nearest, 0), rows.length);
    return isOtherGap(at - from, gap) ? { row, rows, gap, line: firstLine + gap } : undefined;
  }
</script>

<div bind:this={layer} class="layer" aria-hidden="true">
  {#if drag.dragged !== null && draggedRow !== undefined}
    <div class="source" style:top="{lineOfRow(table.groups, index) * rowPx}px" style:height="{rowPx}px"></div>
    {#if target !== undefined}<div class="gap" style:top="{target.line * rowPx}px" data-testid="row-gap"></div>{/if}
    <DragGhost dragged={drag.dragged} label={table.titleOf(draggedRow)} />
  {/if}
</div>

<style>
  .layer {
    position: absolute;
    inset: 0;
    z-index: 2;
    pointer-events: none;
  }
  .layer:has(.source) {
    cursor: grabbing;
    pointer-events: auto;
  }
  .source,
  .gap {
    position: absolute;
    width: 100%;
  }
  .source {
    background: color-mix(in srgb, var(--bg-sunken) 65%, transparent);
  }
  .gap {
    height: 2px;
    margin-top: -1px;
    background: var(--accent);
  }
</style>
