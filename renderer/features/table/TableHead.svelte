<script lang="ts">
  /** The column headers. A click sorts, dragging reorders, and dragging the right edge resizes. */
  import { ArrowDown, ArrowUp } from '@lucide/svelte';
  import { tick } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import type { Column } from './columns.ts';
  import type { FolderView } from './folder-view.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { NAME_COLUMN } from './rows.ts';
  import ColumnFilterButton from './ColumnFilterButton.svelte';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    folder: FolderView;
  }
  let { table, folder }: Props = $props();
  const order = $derived(table.order);

  const STEP_PX = 16;
  let resizing: { readonly column: Column; readonly fromX: number; widthPx: number } | undefined;
  /** The name of the dragged column. */
  let moving = $state<string | null>(null);
  let over = $state<string | null>(null);

  function sort(name: string): void {
    table.sortBy(name);
    folder.saveSortOrder(table.order);
  }

  function move(name: string, to: number): void {
    if (name === NAME_COLUMN) return;
    table.moveColumn(name, to);
    folder.saveColumnOrder(table.columns);
  }

  function onDragOver(event: DragEvent, name: string): void {
    if (moving === null || name === NAME_COLUMN) return;
    over = name;
    event.preventDefault();
  }

  function onDrop(event: DragEvent, place: number): void {
    if (moving === null) return;
    event.preventDefault();
    move(moving, place);
  }

  function startResize(event: PointerEvent & { readonly currentTarget: HTMLElement }, column: Column): void {
    event.currentTarget.setPointerCapture(event.pointerId);
    resizing = { column, fromX: event.clientX, widthPx: column.widthPx };
    event.preventDefault();
  }

  function resize(event: PointerEvent): void {
    if (resizing !== undefined)
      resizing.widthPx = table.setWidth(resizing.column.name, resizing.column.widthPx + event.clientX - resizing.fromX);
  }

  function endResize(): void {
    if (resizing !== undefined && resizing.widthPx !== resizing.column.widthPx)
      folder.saveWidth(resizing.column.name, resizing.widthPx);
    resizing = undefined;
  }

  function fit({ name }: Column): void {
    folder.saveWidth(name, table.setWidth(name));
  }

  function onkeydown(
    event: KeyboardEvent & { readonly currentTarget: HTMLElement },
    { name, widthPx }: Column,
    place: number,
  ): void {
    if (!event.altKey || (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight')) return;
    const step = event.key === 'ArrowLeft' ? -1 : 1;
    event.preventDefault();
    if (event.shiftKey) {
      const button = event.currentTarget;
      move(name, place + step);
      // An element loses the focus when it is moved in the DOM.
      void tick().then(() => button.focus());
      return;
    }
    folder.saveWidth(name, table.setWidth(name, widthPx + step * STEP_PX));
  }
</script>

<div class="head" role="row" aria-rowindex="1">
  {#each table.columns as column, place (column.name)}
    {@const isSorted = order.column === column.name}
    {@const heading = visible(column.name === NAME_COLUMN ? table.nameTitle : column.name)}
    <div
      class={['cell', { numeric: column.isNumeric, over: over === column.name && moving !== column.name }]}
      role="columnheader"
      tabindex="-1"
      aria-sort={isSorted ? (order.isDown ? 'descending' : 'ascending') : 'none'}
      data-testid="column"
      data-name={column.name}
      ondragover={(event) => onDragOver(event, column.name)}
      ondrop={(event) => onDrop(event, place)}
    >
      <button
        type="button"
        title={t('columnTitle', { column: heading })}
        draggable={column.name !== NAME_COLUMN}
        onclick={() => sort(column.name)}
        onkeydown={(event) => onkeydown(event, column, place)}
        ondragstart={() => (moving = column.name)}
        ondragend={() => ([moving, over] = [null, null])}
      >
        <span>{heading}</span>
        {#if isSorted && order.isDown}<ArrowDown size={13} aria-hidden="true" />{:else if isSorted}<ArrowUp
            size={13}
            aria-hidden="true"
          />{/if}
      </button>
      {#if column.name !== NAME_COLUMN}<ColumnFilterButton {table} {column} />{/if}
      <!-- The resize handle is for pointers only. The button has keyboard shortcuts for resizing. -->
      <div
        class="edge"
        aria-hidden="true"
        data-testid="column-edge"
        onpointerdown={(event) => startResize(event, column)}
        onpointermove={resize}
        onpointerup={endResize}
        onpointercancel={endResize}
        ondblclick={() => fit(column)}
      ></div>
    </div>
  {/each}
</div>

<style>
  .head {
    position: sticky;
    top: 0;
    z-index: 2;
    display: grid;
    grid-template-columns: var(--columns);
    height: var(--row-height);
    border-bottom: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .cell {
    position: relative;
    display: flex;
    align-items: center;
    min-width: 0;
    border-right: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .over {
    box-shadow: inset 2px 0 0 var(--accent);
  }
  .cell:first-child {
    position: sticky;
    left: 0;
    z-index: 1;
  }
  button {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--space-1);
    min-width: 0;
    height: 100%;
    padding: 0 var(--space-3);
    border: 0;
    background: none;
    color: var(--text-muted);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
    cursor: pointer;
  }
  button:hover {
    color: var(--text);
  }
  button:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .numeric button {
    justify-content: flex-end;
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  button :global(svg) {
    flex: none;
  }
  .edge {
    position: absolute;
    top: 0;
    right: -4px;
    z-index: 1;
    width: 8px;
    height: 100%;
    cursor: col-resize;
    touch-action: none;
  }
  .edge:hover {
    background: linear-gradient(to right, transparent 3px, var(--accent) 3px 5px, transparent 5px);
  }
</style>
