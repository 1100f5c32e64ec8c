<script lang="ts">
  /** The cells of a table. The focus stays on the grid, and a mark goes from cell to cell, by keys and by pointer. */
  import { SearchX } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import { Virtualizer } from 'virtua/svelte';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import type { ChosenRecords } from './chosen-records.svelte.ts';
  import type { FolderView } from './folder-view.svelte.ts';
  import { cellsBeyond } from './saving/new-record.ts';
  import type { TableSession } from './saving/table-session.svelte.ts';
  import type { TableTyping } from './saving/table-typing.svelte.ts';
  import { asRecords, valuesFrom } from './pasted-values.ts';
  import type { TableRow } from './rows.ts';
  import KeyMenu, { type MenuItem } from '../folders/KeyMenu.svelte';
  import NewRow from './NewRow.svelte';
  import RecordRow from './RecordRow.svelte';
  import TableHead from './TableHead.svelte';
  import { isToggle } from '../../../main/shared/fields/record.ts';
  import { t } from './messages.ts';

  interface Props {
    session: TableSession;
    records: ChosenRecords;
    typing: TableTyping;
    folder: FolderView;
    openKey: string | undefined;
    scroller: HTMLDivElement | undefined;
  }
  let { session, records, typing, folder, openKey, scroller = $bindable() }: Props = $props();

  const uid = $props.id();
  const { table, mark, editing } = untrack(() => session);
  const { bucket } = table;
  /** The head stays then: it holds the card in which the filter is typed. */
  const isNoneLike = $derived(table.shown.length === 0);
  let newName = $state<HTMLInputElement>();

  /** As high as a thumb needs, where there is one. */
  const isTouched = window.matchMedia('(pointer: coarse)').matches;
  const ROW_PX = isTouched ? 44 : 34;
  /** Names stay in sight, and take no more than half of a narrow window: the other columns pass beside them. */
  const tracks = $derived(
    table.columns.map(({ widthPx }, at) =>
      at === 0 && table.columns.length > 1 ? `min(${widthPx}px, 50cqi)` : `${widthPx}px`,
    ),
  );
  const idOf = (index: number, column: number): string => `${uid}-${index}-${column}`;

  /** One goes on in the first field of the first one. */
  async function add(block: readonly (readonly string[])[]): Promise<string | null> {
    const { first, fault } = await records.add(block);
    // It may have taken a while, and one may be elsewhere.
    if (first === undefined || document.activeElement !== newName) return fault;
    mark.set(table.shown.indexOf(first), 1);
    scroller?.focus();
    return fault;
  }

  const menu = $derived.by((): readonly MenuItem[] => {
    if (mark.row === undefined) return [];
    const { count } = records;

    return [
      count === 1
        ? { id: 'open', label: t('open'), run: () => records.open() }
        : { id: 'change', label: t('changeAll'), run: () => records.change() },
      { id: 'rename', label: t('moveRecords', { count }), run: () => records.move() },
      { id: 'delete', label: t('deleteRecords', { count }), run: () => records.delete(false) },
    ];
  });

  /** The menu is for what is chosen, if the pointer is in it. */
  function pick(target: Element): boolean {
    // By its key.
    if (target === scroller) return mark.index >= 0;
    const cell = target.closest<HTMLElement>('[data-row]');
    if (cell === null || target.closest('input') !== null || !editing.commit()) return false;
    const [index, column] = [Number(cell.dataset['row']), Number(cell.dataset['column'])];
    const { top, bottom, left, right } = mark.chosen;
    if (index < top || index > bottom || column < left || column > right) mark.set(index, column);
    return true;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.target !== scroller || event.altKey) return;
    // What cannot stand in its cell keeps it open: the key is for the editor.
    if (editing.typed !== null)
      return document.getElementById(idOf(mark.index, mark.column))?.querySelector('input')?.focus();
    if (isNextNew(event)) {
      event.preventDefault();
      return newName?.focus();
    }
    const pageRows = Math.max(1, Math.floor((scroller?.clientHeight ?? 0) / ROW_PX) - 2);
    if (mark.move(event, pageRows) || act(event)) event.preventDefault();
  }

  /** Below the last record is the next one. */
  function isNextNew({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
    return (
      key === 'ArrowDown' && !shiftKey && !ctrlKey && !metaKey && !mark.isRange && mark.index === table.shown.length - 1
    );
  }

  /** True when the key meant something in the cell that is marked. */
  function act(event: KeyboardEvent): boolean {
    const isHeld = event.ctrlKey || event.metaKey;
    if (isHeld && records.turn(event)) return true;
    if (mark.row === undefined) return false;
    if (isHeld && event.key.toLowerCase() === 'd') void records.tell(editing.fillDown());
    else if (isHeld) return false;
    else if (event.key === 'Enter' || event.key === 'F2') records.edit();
    else if (event.key === 'Delete' || event.key === 'Backspace') records.empty();
    else if (mark.column === 0) return false;
    else if (event.key === ' ' && isToggle(mark.row.fields.get(table.columns[mark.column]?.name ?? '')))
      void records.tell(editing.toggle());
    else if (event.key.length === 1) records.edit(event.key);
    else return false;
    return true;
  }

  /** Leaves the cell for the next one that the key goes to; without a key the focus has gone already. */
  function leaveCell(event?: KeyboardEvent): void {
    if (event === undefined) return;
    if (event.key === 'Enter' && !event.shiftKey && !mark.isRange && mark.index === table.shown.length - 1)
      return newName?.focus();
    scroller?.focus();
    if (event.key === 'Tab' || event.key === 'Enter')
      mark.next({ isBack: event.shiftKey, isAlong: event.key === 'Tab' });
    else if (event.key !== 'Escape') mark.step(event.key === 'ArrowUp' ? -1 : 1, 0);
  }

  function cellAt({ target }: MouseEvent): HTMLElement | null {
    return target instanceof Element && target.closest('input, a, button') === null
      ? target.closest<HTMLElement>('[data-row]')
      : null;
  }

  /** The cell was marked before it was tapped: a second tap edits it. */
  let isTappedAgain = false;

  function onclick(event: MouseEvent): void {
    if (isTouched && isTappedAgain && cellAt(event) !== null) records.edit();
  }

  function onmousedown(event: MouseEvent): void {
    // The menu is for what is chosen.
    if (event.button === 2) return;
    const cell = cellAt(event);
    isTappedAgain =
      cell !== null && mark.index === Number(cell.dataset['row']) && mark.column === Number(cell.dataset['column']);
    if (cell !== null && editing.commit())
      mark.set(Number(cell.dataset['row']), Number(cell.dataset['column']), event.shiftKey);
    isDragging = cell !== null && event.button === 0 && editing.typed === null;
    // Else the browser marks the text between two clicks.
    if (!event.shiftKey) return;
    event.preventDefault();
    scroller?.focus();
  }

  /** The button went down in a cell: what is chosen reaches from there to the pointer. */
  let isDragging = false;

  function onmousemove(event: MouseEvent): void {
    const cell = isDragging && event.buttons === 1 ? cellAt(event) : null;
    if (cell === null) return;
    const [index, column] = [Number(cell.dataset['row']), Number(cell.dataset['column'])];
    if (index !== mark.reach.index || column !== mark.reach.column) mark.set(index, column, true);
  }

  function ondblclick(event: MouseEvent): void {
    if (cellAt(event) !== null) records.edit();
  }

  /** Outside edge: what is marked is in sight, below the head and beside the names. */
  $effect(() => {
    const { index, column } = mark.reach;
    if (scroller === undefined || index < 0) return;
    const top = index * ROW_PX;
    const roomPx = scroller.clientHeight - 2 * ROW_PX;
    if (top < scroller.scrollTop) scroller.scrollTop = top;
    else if (top > scroller.scrollTop + roomPx) scroller.scrollTop = top - roomPx;
    const widths = untrack(() => table.columns.map((one) => one.widthPx));
    if (column === 0) return;
    const left = widths.slice(1, column).reduce((sum, px) => sum + px, 0);
    const spacePx = scroller.clientWidth - Math.min(widths[0] ?? 0, scroller.clientWidth / 2) - (widths[column] ?? 0);
    if (left < scroller.scrollLeft) scroller.scrollLeft = left;
    else if (left > scroller.scrollLeft + spacePx) scroller.scrollLeft = left - Math.max(0, spacePx);
  });
</script>

<KeyMenu items={menu} onPick={pick} onLeave={() => scroller?.focus()}>
  <!-- svelte-ignore a11y_interactive_supports_focus -->
  <div
    bind:this={scroller}
    class={['grid', { bare: isNoneLike }]}
    role="grid"
    tabindex="0"
    aria-multiselectable="true"
    aria-label={t('recordsIn', { folder: visible(bucket) })}
    aria-rowcount={table.shown.length + 1}
    aria-colcount={table.columns.length}
    aria-activedescendant={mark.index < 0 ? undefined : idOf(mark.index, mark.column)}
    style:--row-height={`${ROW_PX}px`}
    style:--columns={tracks.join(' ')}
    data-testid="table-grid"
    {onkeydown}
    {onmousedown}
    {onmousemove}
    {onclick}
    {ondblclick}
    oncopy={(event) => records.copy(event.clipboardData) && event.preventDefault()}
    oncut={(event) => records.cut(event.clipboardData) && event.preventDefault()}
    onpaste={(event) => records.paste(event.clipboardData) && event.preventDefault()}
  >
    <div class="sheet" style:width={`calc(${tracks.join(' + ')})`}>
      <TableHead {table} {folder} />
      {#if scroller !== undefined}
        <Virtualizer
          scrollRef={scroller}
          data={table.shown}
          getKey={({ key }: TableRow) => key}
          itemSize={ROW_PX}
          startMargin={ROW_PX}
          keepMounted={editing.typed === null || mark.index < 0 ? [] : [mark.index]}
        >
          {#snippet children(row: TableRow, index: number)}
            <RecordRow
              {bucket}
              {row}
              {index}
              columns={table.columns}
              active={index === mark.index ? mark.column : -1}
              chosen={mark.isRange && index >= mark.chosen.top && index <= mark.chosen.bottom
                ? [mark.chosen.left, mark.chosen.right]
                : null}
              isOpen={row.key === openKey}
              marks={typing.marksIn(row)}
              {idOf}
              {editing}
              onLeave={leaveCell}
              onFill={() => records.fill()}
            />
          {/snippet}
        </Virtualizer>
        {#if !isNoneLike}<NewRow
            title={table.nameTitle}
            onAdd={add}
            meant={(block, data) => asRecords(block, valuesFrom(data, block), table)}
            beyond={(block) => cellsBeyond(table, block)}
            onLeave={() => scroller?.focus()}
            bind:field={newName}
          />{/if}
      {/if}
    </div>
  </div>
  {#if isNoneLike}
    <EmptyState title={t('noMatch')} text={t('noMatchText', { count: table.rows.length })}>
      {#snippet icon()}<SearchX />{/snippet}
      {#snippet action()}<Button data-testid="show-all" onclick={() => table.showAll()}>
          {t('showAll')}
        </Button>{/snippet}
    </EmptyState>
  {/if}
</KeyMenu>

<style>
  .grid {
    flex: 1;
    min-height: 0;
    overflow: auto;
    /* What spans all columns goes by the width that is seen. */
    container-type: inline-size;
    overflow-anchor: none;
    contain: strict;
  }
  .bare {
    flex: none;
    contain: none;
  }
  .grid :global(.row) {
    user-select: none;
  }
  .grid:focus-visible {
    box-shadow: none;
  }
  .grid:not(:focus) :global(.active) {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  .sheet {
    min-height: 100%;
  }
  /* Each row is a layer of its own, and what is said below an editor reaches over the next ones. */
  .sheet :global(:has(> .row input)) {
    z-index: 1;
  }
</style>
