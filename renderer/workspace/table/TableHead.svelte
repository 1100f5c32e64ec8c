<script lang="ts">
  /** The column headers. A click sorts, dragging reorders, dragging the right edge resizes, and each has a menu. */
  import { ArrowDown, ArrowUp, Plus } from '@lucide/svelte';
  import { tick } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { columnKind } from '../../../main/shared/table/columns.ts';
  import { fittingWidth, type Column } from './columns.ts';
  import type { FolderView } from './folder-view.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { MANUAL_ORDER, NAME_COLUMN } from '../../../main/shared/table/rows.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import ColumnFilterButton from './ColumnFilterButton.svelte';
  import { getColumnCommands } from './heading/column-commands.svelte.ts';
  import ColumnMenu from './heading/ColumnMenu.svelte';
  import KindIcon from './heading/KindIcon.svelte';
  import { t as headingText } from './heading/messages.ts';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    /** The columns' widths in the grid. */
    widths: readonly number[];
    folder: FolderView;
  }
  let { table, widths, folder }: Props = $props();

  const app = getApp();
  const commands = getColumnCommands();
  const { selection, editing } = commands;
  const order = $derived(table.order);
  const Arrow = $derived(order.isDown ? ArrowDown : ArrowUp);

  const STEP_PX = 16;
  let resizing: { readonly column: Column; readonly fromX: number; widthPx: number } | undefined;
  /** The name of the dragged column. */
  let moving = $state<string | null>(null);
  let over = $state<string | null>(null);
  /** The name of the column whose menu is open. */
  let menuOf = $state<string | null>(null);
  /** The menu was opened from a cell, so the focus returns to the grid. */
  let isFromCell = false;
  let head = $state<HTMLElement>();
  const grid = () => head?.closest<HTMLElement>('[role=grid]');

  /** Shows the top of the sorted table. The active cell moves there too, because the grid keeps it in view. */
  function sort(name: string, place: number, isDown?: boolean): void {
    if (isDown === undefined) table.sortBy(name);
    else table.order = { column: name, isDown };
    folder.saveSortOrder(table.order);
    if (!editing.commit()) return;
    if (selection.index >= 0) selection.set(0, place);
    grid()?.scrollTo({ top: 0 });
  }

  function openMenu(event: Event, name: string | undefined): void {
    if (name === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    [menuOf, isFromCell] = [name, event.target === grid()];
  }

  /** Runs in the capture phase, before the grid's own context menu. */
  function onContextMenu(event: MouseEvent): void {
    if (event.target instanceof Element && head?.contains(event.target) === true)
      openMenu(event, event.target.closest<HTMLElement>('[role=columnheader]')?.dataset['name']);
  }

  function isMenuKey(event: KeyboardEvent): boolean {
    return event.altKey && !event.ctrlKey && shortcutKey(event) === 'm';
  }

  function onGridKey(event: KeyboardEvent): void {
    if (isMenuKey(event) && event.target === grid()) openMenu(event, table.columns[selection.column]?.name);
  }

  /** An element loses the focus when it is moved in the DOM, and a hidden column has no heading left. */
  async function restoreFocus(name: string): Promise<void> {
    const toCell = isFromCell;
    isFromCell = false;
    await tick();
    if (commands.dialog !== null) return;
    const button = toCell ? null : head?.querySelector<HTMLElement>(`[data-name="${CSS.escape(name)}"] > .sort`);
    (button ?? grid())?.focus();
  }

  function onDragOver(event: DragEvent, name: string): void {
    if (moving === null || name === NAME_COLUMN) return;
    over = name;
    event.preventDefault();
  }

  function onDrop(event: DragEvent, place: number): void {
    if (moving === null) return;
    event.preventDefault();
    void commands.move(moving, place);
  }

  /** Fixes the widths of a crowded table, so that resizing one column moves no other. */
  function keepWidths(): void {
    const [columns, shown] = [table.columns, widths];
    if (columns.every(({ widthPx }, at) => (shown[at] ?? widthPx) >= widthPx)) return;
    for (const [at, { name }] of columns.entries()) folder.saveWidth(name, table.setWidth(name, shown[at]));
  }

  function startResize(event: PointerEvent & { readonly currentTarget: HTMLElement }, column: Column): void {
    event.currentTarget.setPointerCapture(event.pointerId);
    keepWidths();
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

  function onkeydown(event: KeyboardEvent, { name, widthPx }: Column, place: number): void {
    if (isMenuKey(event)) return openMenu(event, name);
    if (!event.altKey || (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight')) return;
    const step = event.key === 'ArrowLeft' ? -1 : 1;
    event.preventDefault();
    if (event.shiftKey && !app.isReader) {
      void commands.move(name, place + step);
      void restoreFocus(name);
      return;
    }
    keepWidths();
    folder.saveWidth(name, table.setWidth(name, widthPx + step * STEP_PX));
  }
</script>

<svelte:window oncontextmenucapture={onContextMenu} onkeydown={onGridKey} />

<div bind:this={head} class="head table-line" role="row" aria-rowindex="1">
  {#each table.columns as column, place (column.name)}
    {const sized = $derived({ ...column, widthPx: widths[place] ?? column.widthPx })}
    {const isSorted = $derived(order.column === column.name)}
    {const filtered = $derived(column.name === NAME_COLUMN ? table.titleColumn : column)}
    {const heading = $derived(visible(column.label))}
    <div
      class={[
        'cell',
        {
          compact: place > 0 && sized.widthPx < fittingWidth(column, []),
          numeric: column.isNumeric,
          over: over === column.name && moving !== column.name,
        },
      ]}
      role="columnheader"
      tabindex="-1"
      aria-label={heading}
      aria-sort={isSorted ? (order.isDown ? 'descending' : 'ascending') : 'none'}
      data-testid="column"
      data-name={column.name}
      ondragover={(event) => onDragOver(event, column.name)}
      ondrop={(event) => onDrop(event, place)}
    >
      <button
        type="button"
        class="sort inline-s form-label inset-focus"
        title={t(app.isReader ? 'columnTitleReader' : 'columnTitle', { column: heading })}
        draggable={column.name !== NAME_COLUMN && !app.isReader}
        onclick={() => sort(column.name, place)}
        onkeydown={(event) => onkeydown(event, sized, place)}
        ondragstart={() => (moving = column.name)}
        ondragend={() => ([moving, over] = [null, null])}
      >
        {#if column.name !== NAME_COLUMN}
          <KindIcon kind={column.spec?.kind ?? columnKind(table.rows, column.name)} size={13} />
        {/if}
        <span class="truncate">{heading}</span>
        {#if isSorted}<Arrow size={13} aria-hidden="true" />{/if}
      </button>
      {#if filtered !== undefined}<ColumnFilterButton {table} column={filtered} />{/if}
      <ColumnMenu
        name={column.name}
        {heading}
        {place}
        bind:open={
          () => menuOf === column.name,
          (isOpen) => (menuOf = isOpen ? column.name : menuOf === column.name ? null : menuOf)
        }
        onSort={(isDown) => sort(column.name, place, isDown)}
        onClearSort={() => sort(MANUAL_ORDER.column, place, false)}
        onLeave={() => void restoreFocus(column.name)}
      />
      <!-- The resize handle is for pointers only. The button has keyboard shortcuts for resizing. -->
      <div
        class="edge"
        aria-hidden="true"
        data-testid="column-edge"
        onpointerdown={(event) => startResize(event, sized)}
        onpointermove={resize}
        onpointerup={endResize}
        onpointercancel={endResize}
        ondblclick={() => fit(column)}
      ></div>
      {#if place === table.columns.length - 1 && !app.isReader}
        <button
          type="button"
          class="add inline-s form-label inset-focus"
          aria-label={headingText('add')}
          title={headingText('add')}
          data-testid="add-column"
          onclick={() => commands.open({ name: 'add' })}
        >
          <Plus size={15} aria-hidden="true" />
        </button>
      {/if}
    </div>
  {/each}
</div>

<style>
  .head {
    position: sticky;
    top: 0;
    z-index: 2;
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
    flex: 1;
    gap: var(--space-1);
    min-width: 0;
    height: 100%;
    padding: 0 var(--space-3);
    border: 0;
    background: none;
    color: var(--text-muted);
    cursor: pointer;
  }
  .sort {
    padding-right: var(--space-1);
  }
  @media (hover: hover) {
    .compact:not(:hover, :focus-within, :has(:global(.set), :global([data-state='open']))) :global(.heading-button) {
      position: absolute;
      right: 0;
      opacity: 0;
    }
    .compact:not(:hover, :focus-within, :has(:global(.set), :global([data-state='open']))) :global(.column-filter) {
      right: 1.5rem;
    }
    .compact:is(:hover, :focus-within, :has(:global(.set), :global([data-state='open'])))
      .sort
      > :global(svg:first-child) {
      display: none;
    }
    .compact:not(:hover, :focus-within, :has(:global(.set), :global([data-state='open']))) .sort {
      padding-right: var(--space-3);
    }
  }
  /* Lies outside the grid's columns, so that rows need no cell for it. */
  .add {
    position: absolute;
    top: 0;
    left: calc(100% + 1px);
    justify-content: center;
    width: 2.75rem;
    height: calc(100% + 1px);
    border-right: 1px solid var(--line);
    border-bottom: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .add:hover {
    background: var(--surface-hover);
  }
  button:hover {
    color: var(--text);
  }
  .numeric .sort {
    justify-content: flex-end;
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
