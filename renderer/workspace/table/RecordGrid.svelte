<script lang="ts">
  /** The grid of a table. The DOM focus stays on the grid, while keyboard and pointer move the active cell. */
  import { ArrowDown, ArrowUp, SearchX } from '@lucide/svelte';
  import { tick, untrack } from 'svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import { visibleText } from '../../../main/shared/visible.ts';
  import type { SelectionCommands } from './selection-commands.svelte.ts';
  import type { FolderView } from './folder-view.svelte.ts';
  import { cellsBeyond } from './saving/new-record.ts';
  import type { TableSession } from './saving/table-session.svelte.ts';
  import type { TableTyping } from './saving/table-typing.svelte.ts';
  import { warningConverter } from './paste-warnings.ts';
  import { asRecords } from './pasted-values.ts';
  import KeyMenu from '../folders/KeyMenu.svelte';
  import { itemMenu } from '../menus/item-menu.ts';
  import NewRow from './NewRow.svelte';
  import { t as orderText } from './order/messages.ts';
  import RowDrag from './order/RowDrag.svelte';
  import RecordRow from './RecordRow.svelte';
  import TableHead from './TableHead.svelte';
  import {
    groupOfRow,
    isGroup,
    keyOfLine,
    lineOfRow,
    buildGridLines,
    rowOfLine,
    type Line,
  } from './views/groups/grid-lines.ts';
  import SumRow from './views/groups/SumRow.svelte';
  import { InputMethod } from './cells/input-method.ts';
  import { TypeAhead } from './cells/type-ahead.ts';
  import { gridWidths } from './columns.ts';
  import { getColumnCommands } from './heading/column-commands.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import type { RowGroup } from '../../../main/shared/table/row-order.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { groupPreset } from './adding/presets.ts';
  import { columnsInSight, indexesOf, linesInSight, Slots } from './model/viewport.ts';

  interface Props {
    session: TableSession;
    records: SelectionCommands;
    typing: TableTyping;
    folder: FolderView;
    openKey: string | undefined;
    scroller: HTMLDivElement | undefined;
  }
  let { session, records, typing, folder, openKey, scroller = $bindable() }: Props = $props();

  const app = getApp();
  const commands = getColumnCommands();

  const uid = $props.id();
  const { table, selection: mark, editing, rowMoves } = untrack(() => session);
  const { bucket } = table;
  /** The header stays visible without matches, because it holds the filter popover. */
  const hasNoMatches = $derived(table.shown.length === 0 && table.rows.length > 0);
  const lines = $derived(buildGridLines(table.shown, table.groups));
  const rowCount = $derived(1 + lines.length + Number(!app.isReader) + Number(lines.length > 0));
  /** Container query units would do without measuring, but they double the cost of a scrolling frame's layout. */
  let visiblePx = $state(0);
  let heightPx = $state(0);
  let topPx = $state(0);
  let leftPx = $state(0);
  let newName = $state<HTMLInputElement>();

  /** Touch screens get taller rows. */
  const isTouchScreen = window.matchMedia('(pointer: coarse)').matches;
  const ROW_PX = isTouchScreen ? 44 : 34;
  /** The width of the button that adds a column. */
  const ADD_PX = 45;
  const labels = $derived(table.colours.rules.map(({ name }) => name));
  /** A touch screen has no hover, so its headings keep their buttons. */
  const widths = $derived(gridWidths(table.columns, labels, isTouchScreen ? Infinity : visiblePx - ADD_PX));
  /** The sticky name column takes at most half the width, which leaves room for the other columns to scroll. */
  const tracks = $derived(
    widths.map((widthPx, at) =>
      at === 0 && table.columns.length > 1 ? `min(${widthPx}px, var(--visible-width) / 2)` : `${widthPx}px`,
    ),
  );
  const idOf = (index: number, column: number): string => `${uid}-${index}-${column}`;

  const lineSpan = $derived(linesInSight(lines.length, ROW_PX, topPx, heightPx || window.innerHeight));
  const columnSpan = $derived(columnsInSight(widths, leftPx, visiblePx || window.innerWidth));
  const slots = new Slots<string | number>();
  const activeLine = $derived(lineOfRow(table.groups, mark.index));
  /** The edited row stays rendered when it is out of sight. */
  const editedLine = $derived(editing.typed === null ? -1 : activeLine);
  let entries: readonly { readonly slot: number | undefined; readonly line: number; readonly row: Line }[] = [];
  const rendered = $derived.by(() => {
    const inSight = indexesOf(lineSpan, editedLine).flatMap((line) => {
      const row = lines[line];
      return row === undefined ? [] : [{ line, row }];
    });
    const ids = slots.assign(
      inSight.map(({ row }) => keyOfLine(row)),
      editedLine < 0,
    );
    // An unchanged entry keeps its identity. Otherwise Svelte would check every cell in every frame.
    entries = inSight.map(
      ({ line, row }, at) =>
        entries.find((old) => old.row === row && old.line === line) ?? { line, row, slot: ids[at] },
    );
    return entries;
  });
  const [fromColumn, toColumn] = $derived([columnSpan.from, columnSpan.to]);

  function onscroll(): void {
    topPx = scroller?.scrollTop ?? 0;
    leftPx = scroller?.scrollLeft ?? 0;
  }

  function addTo(group: RowGroup): void {
    if (!editing.commit()) return;
    // The dialog returns the focus to where it was.
    scroller?.focus();
    records.newRow = {
      place: visibleText(group.label) || t('emptyChoice'),
      preset: groupPreset(table, group),
      onAdded: (row) => mark.set(table.shown.indexOf(row), 1),
    };
  }

  /** Shift+Enter adds a row to the active row's group. */
  function addsToGroup({ key, shiftKey }: KeyboardEvent): boolean {
    const group = key === 'Enter' && shiftKey ? table.groups.findLast(({ from }) => from <= mark.index) : undefined;
    if (group !== undefined) addTo(group);
    return group !== undefined;
  }

  /** The new row whose cells the user is filling. Enter leads from it to the next new row, wherever it was sorted. */
  let filledKey: string | undefined;
  $effect(() => {
    if (mark.row?.key !== filledKey) filledKey = undefined;
  });

  /** Adds records. Unless the input keeps the focus, activates the first field of the first new record. */
  async function add(block: readonly (readonly string[])[], keepsFocus: boolean): Promise<string | null> {
    // The input lies in the last group. Pasted rows bring their own values.
    const group = block.every(({ length }) => length === 1) ? table.groups.at(-1) : undefined;
    const { first, fault } = await records.add(block, group && groupPreset(table, group));
    // The user may have moved the focus while the records were saved.
    if (first === undefined || keepsFocus || document.activeElement !== newName) return fault;
    if (block.length === 1) filledKey = first.key;
    mark.set(table.shown.indexOf(first), 1);
    scroller?.focus();
    return fault;
  }

  async function cellReady(): Promise<boolean> {
    await tick();
    return document.activeElement === scroller && activeCell() !== null;
  }

  const menuOf = itemMenu();
  const menu = $derived(
    menuOf(
      records.keys.map((key) => ({ bucket, key, isFolder: false, title: key })),
      {
        contentType: 'application/json',
        open: () => records.open(),
        remove: () => records.delete(false),
        extras: [
          records.count > 1 && { id: 'change', needs: 'editor', label: t('changeAll'), run: () => records.change() },
          canMove(-1) && {
            id: 'move-up',
            needs: 'editor',
            icon: ArrowUp,
            label: orderText('moveUp'),
            run: () => moveRow(-1),
          },
          canMove(1) && {
            id: 'move-down',
            needs: 'editor',
            icon: ArrowDown,
            label: orderText('moveDown'),
            run: () => moveRow(1),
          },
        ],
      },
    ),
  );

  function canMove(by: number): boolean {
    if (!table.isManual || records.count !== 1 || mark.index < 0) return false;
    const { from, rows } = groupOfRow(table.shown, table.groups, mark.index);
    return rows[mark.index - from + by] !== undefined;
  }

  /** Moves the active row by one within its group. */
  function moveRow(by: number): void {
    if (mark.row === undefined) return;
    mark.set(mark.index, mark.column);
    void rowMoves.step(mark.row, groupOfRow(table.shown, table.groups, mark.index).rows, by);
  }

  /** Prepares the context menu. A click inside the selection keeps it, and any other click selects that cell. */
  function selectForMenu(target: Element): boolean {
    // The menu was opened with the keyboard.
    if (target === scroller) return mark.index >= 0;
    const cell = target.closest<HTMLElement>('[data-row]');
    if (cell === null || target.closest('input') !== null || !editing.commit()) return false;
    const [index, column] = positionOf(cell);
    const { top, bottom, left, right } = mark.area;
    if (index < top || index > bottom || column < left || column > right) mark.set(index, column);
    return true;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.target !== scroller || inputMethod.takes(event)) return;
    if (editing.typed !== null) return passToEditor(event);
    if (waitsForRename(event)) return;
    if (event.altKey) return void (handleAltKey(event) && event.preventDefault());
    if (!app.isReader && entersNewRow(event)) {
      event.preventDefault();
      return newName?.focus();
    }
    const pageRows = Math.max(1, Math.floor((scroller?.clientHeight ?? 0) / ROW_PX) - 2);
    if (tabsAlong(event) || mark.move(event, pageRows) || (app.isReader ? openOnEnter(event) : handleCellKey(event)))
      event.preventDefault();
  }

  const typeAhead = new TypeAhead();

  /** The cells of a row that is being renamed take their keys once the row has its new key. */
  function waitsForRename(event: KeyboardEvent): boolean {
    const renaming = mark.row && editing.renameOf(mark.row.key);
    const ready = async (): Promise<boolean> => {
      await renaming;
      return cellReady();
    };
    return renaming !== undefined && typeAhead.holdFrom(event, ready);
  }

  /** Tab passes over a cell without editing it. At the end of a row, and from a selection, it leaves the grid. */
  function tabsAlong({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
    const step = shiftKey ? -1 : 1;
    if (key !== 'Tab' || ctrlKey || metaKey || mark.index < 0 || mark.isRange) return false;
    if (table.columns[mark.column + step] === undefined) return false;
    mark.step(0, step);
    return true;
  }

  function activeCell(): HTMLElement | null {
    return document.getElementById(idOf(mark.index, mark.column));
  }

  /** The grid has the focus beside an open cell editor after a composition, or after a click with invalid input. */
  function passToEditor(event: KeyboardEvent): void {
    const input = activeCell()?.querySelector('input');
    input?.focus();
    event.stopPropagation();
    const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
    const copy = new KeyboardEvent('keydown', {
      key,
      shiftKey,
      ctrlKey,
      metaKey,
      altKey,
      bubbles: true,
      cancelable: true,
    });
    if (input?.dispatchEvent(copy) === false) event.preventDefault();
  }

  /** The keys - and + begin a typed number, so a count changes with Alt and an arrow. With Shift, the row moves. */
  function handleAltKey({ key, shiftKey }: KeyboardEvent): boolean {
    const isEditingArrow = !app.isReader && (key === 'ArrowUp' || key === 'ArrowDown');
    if (isEditingArrow && shiftKey) moveRow(key === 'ArrowUp' ? -1 : 1);
    else if (isEditingArrow) records.addToCount(key === 'ArrowUp' ? 1 : -1);
    else if (key === 'Enter') activeCell()?.querySelector<HTMLElement>('[data-opens]')?.click();
    else return false;
    return true;
  }

  const inputMethod = new InputMethod({
    onText: (text, isComposing) => records.compose(text, isComposing),
    cell: activeCell,
  });
  /** An editable grid would raise a touch screen's keyboard. */
  const takesText = $derived(!isTouchScreen && mark.index >= 0 && !app.isReader);
  $effect(() => (takesText && scroller !== undefined ? inputMethod.attach(scroller) : undefined));
  $effect(() => void (editing.typed === null && inputMethod.reset()));

  function onClipboard(event: ClipboardEvent): void {
    const command = event.type === 'copy' || event.type === 'cut' ? event.type : 'paste';
    if (app.isReader && command !== 'copy') return;
    if (records[command](event.clipboardData)) event.preventDefault();
  }

  /** A grid with an `EditContext` has no caret, so the browser sends its clipboard events to the body. */
  function onBodyClipboard(event: ClipboardEvent): void {
    const isOutside = event.target instanceof Node && scroller?.contains(event.target) === false;
    if (isOutside && document.activeElement === scroller) onClipboard(event);
  }

  /** Composed text is saved when the focus leaves, as typed text is. */
  function onblur({ relatedTarget }: FocusEvent): void {
    const staysInCell = relatedTarget instanceof Node && activeCell()?.contains(relatedTarget) === true;
    if (editing.isComposed && !staysInCell) editing.commit();
  }

  /** Whether the key moves from the last record down to the new row. */
  function entersNewRow({ key, shiftKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
    return (
      key === 'ArrowDown' && !shiftKey && !ctrlKey && !metaKey && !mark.isRange && mark.index === table.shown.length - 1
    );
  }

  function openOnEnter({ key }: KeyboardEvent): boolean {
    if (key === 'Enter') records.open();
    return key === 'Enter';
  }

  /** Handles a key for the active cell. Returns whether the key was handled. */
  function handleCellKey(event: KeyboardEvent): boolean {
    const hasModifier = event.ctrlKey || event.metaKey;
    if (mark.row === undefined) return false;
    if (addsToGroup(event)) return true;
    if (hasModifier && shortcutKey(event) === 'd') void records.report(editing.fillDown());
    else if (hasModifier) return false;
    else if (event.key === 'Enter') records.enter();
    else if (event.key === 'F2') records.edit();
    else if (event.key === 'Delete' || event.key === 'Backspace') records.clear();
    else if (event.key === ' ' && editing.canToggle) void records.report(editing.toggle());
    else if (event.key.length === 1) records.edit(event.key);
    else return false;
    return true;
  }

  /** Moves on from an edited cell in the direction of the key. Without an event, the focus has already left. */
  function leaveCell(event?: KeyboardEvent): void {
    if (event === undefined) return;
    const endsRow = event.key === 'Tab' && mark.column === table.columns.length - 1;
    const goesDown = (event.key === 'Enter' || endsRow) && !event.shiftKey && !mark.isRange;
    if (goesDown && precedesNewRow()) return newName?.focus();
    scroller?.focus();
    if (goesDown && endsRow) mark.set(mark.index + 1, 1);
    else if (event.key === 'Tab' || event.key === 'Enter')
      mark.next({ isBack: event.shiftKey, isAlong: event.key === 'Tab' });
    else if (event.key !== 'Escape') mark.step(event.key === 'ArrowUp' ? -1 : 1, 0);
  }

  function precedesNewRow(): boolean {
    return mark.index === table.shown.length - 1 || (filledKey !== undefined && mark.row?.key === filledKey);
  }

  function positionOf({ dataset }: HTMLElement): [index: number, column: number] {
    return [Number(dataset['row']), Number(dataset['column'])];
  }

  /** The cell under the pointer, unless one of its controls takes the event. */
  function cellAt(event: MouseEvent): HTMLElement | null {
    const { target } = event;
    if (!(target instanceof Element) || countButtonAt(event) !== null) return null;
    return target.closest('input, a:not([target]), button:not([data-add])') === null
      ? target.closest<HTMLElement>('[data-row]')
      : null;
  }

  /** The last press outside the buttons of a count. */
  let lastPress: MouseEvent | undefined;
  /** The current series of clicks began on a count's button. */
  let isCounting = false;

  /** The tapped cell was already active, so the tap edits it. */
  let isTappedAgain = false;

  function onclick(event: MouseEvent): void {
    const button = countButtonAt(event);
    if (button !== null) return addToCount(button);
    if (cellAt(event) !== null && !mark.isRange && records.openQuestion()) return;
    if (isOnTick(event) && !app.isReader && !event.shiftKey && !mark.isRange && editing.typed === null)
      void records.report(editing.toggle());
    else if (isTouchScreen && isTappedAgain && cellAt(event) !== null) records.edit();
  }

  /** A double click that began beside a button belongs to the cell, even if its second click hits the button. */
  function countButtonAt({ target, detail }: MouseEvent): HTMLElement | null {
    return target instanceof Element && (detail < 2 || isCounting) ? target.closest<HTMLElement>('[data-add]') : null;
  }

  function addToCount(button: HTMLElement): void {
    const cell = button.closest<HTMLElement>('[data-row]');
    if (cell === null || !editing.commit()) return;
    mark.set(...positionOf(cell));
    scroller?.focus();
    records.addToCount(Number(button.dataset['add']));
  }

  function isOnTick({ target }: MouseEvent): boolean {
    return target instanceof Element && target.closest('[data-tick]') !== null;
  }

  function onmousedown(event: MouseEvent): void {
    isCounting = countButtonAt(event) !== null;
    if (!isCounting) lastPress = event;
    // A right click keeps the selection for the context menu.
    if (event.button === 2) return;
    const cell = cellAt(event);
    isTappedAgain = cell !== null && cell === activeCell();
    if (cell !== null && editing.commit()) mark.set(...positionOf(cell), event.shiftKey);
    const isOnHandle = event.target instanceof Element && event.target.matches('[data-handle]');
    isDragging = cell !== null && !isOnHandle && event.button === 0 && editing.typed === null;
    // Prevents Shift-click from selecting text.
    if (!event.shiftKey) return;
    event.preventDefault();
    scroller?.focus();
  }

  /** A drag began in a cell, and extends the selection to the pointer. */
  let isDragging = false;

  function onmousemove(event: MouseEvent): void {
    const cell = isDragging && event.buttons === 1 ? cellAt(event) : null;
    if (cell === null) return;
    const [index, column] = positionOf(cell);
    if (index !== mark.head.index || column !== mark.head.column) mark.set(index, column, true);
  }

  function ondblclick(event: MouseEvent): void {
    if (isOnTick(event)) return;
    if (cellAt(event) !== null) records.edit();
  }

  /** Scrolls the moving end of the selection into view, clear of the sticky header, total and name column. */
  $effect(() => {
    const { index, column } = mark.head;
    if (scroller === undefined || index < 0) return;
    const groups = untrack(() => table.groups);
    const top = lineOfRow(groups, index) * ROW_PX;
    const headingTop = groups.some(({ from }) => from === index) ? top - ROW_PX : top;
    const roomPx = scroller.clientHeight - 3 * ROW_PX;
    if (headingTop < scroller.scrollTop) scroller.scrollTop = headingTop;
    else if (top > scroller.scrollTop + roomPx) scroller.scrollTop = top - roomPx;
    const sizes = untrack(() => widths);
    if (column === 0) return onscroll();
    const left = sizes.slice(1, column).reduce((sum, px) => sum + px, 0);
    const spacePx = scroller.clientWidth - Math.min(sizes[0] ?? 0, scroller.clientWidth / 2) - (sizes[column] ?? 0);
    if (left < scroller.scrollLeft) scroller.scrollLeft = left;
    else if (left > scroller.scrollLeft + spacePx) scroller.scrollLeft = left - Math.max(0, spacePx);
    // The scroll event comes a frame later, and the next key may need the cell before then.
    onscroll();
  });

  /** A bar that appears below the grid must not cover the active row or the input of the new row. */
  let heightBeforePx = 0;
  $effect(() => {
    const lostPx = heightBeforePx - heightPx;
    heightBeforePx = heightPx;
    untrack(() => {
      if (scroller === undefined || lostPx <= 0) return;
      const line = document.activeElement === newName ? lines.length : activeLine;
      const coveredPx = (line + 3) * ROW_PX - scroller.scrollTop - heightPx;
      if (coveredPx > 0 && coveredPx < lostPx + ROW_PX && !mark.isRange) scroller.scrollTop += coveredPx;
    });
  });
</script>

<svelte:body oncopy={onBodyClipboard} oncut={onBodyClipboard} onpaste={onBodyClipboard} />

<KeyMenu items={menu} onPick={selectForMenu} onLeave={() => scroller?.focus()}>
  <!-- svelte-ignore a11y_interactive_supports_focus -->
  <div
    bind:this={scroller}
    bind:clientWidth={visiblePx}
    bind:clientHeight={heightPx}
    class={['grid', { bare: hasNoMatches, shifted: leftPx > 0 }]}
    role="grid"
    tabindex="0"
    aria-multiselectable="true"
    aria-readonly={app.isReader || undefined}
    aria-label={t('recordsIn', { folder: visibleFolder(bucket) })}
    aria-rowcount={rowCount}
    aria-colcount={table.columns.length}
    aria-activedescendant={mark.index < 0 ? undefined : idOf(mark.index, mark.column)}
    style:--row-height={`${ROW_PX}px`}
    style:--visible-width={visiblePx === 0 ? '100vw' : `${visiblePx}px`}
    style:--columns={tracks.join(' ')}
    data-place="rows"
    data-drag-scrolls="vertically"
    data-testid="table-grid"
    {onkeydown}
    {onscroll}
    {onblur}
    {onmousedown}
    {onmousemove}
    {onclick}
    {ondblclick}
    oncopy={onClipboard}
    oncut={onClipboard}
    onpaste={onClipboard}
  >
    <div class="sheet" contenteditable="false" style:width={`calc(${tracks.join(' + ')})`}>
      <TableHead {table} {widths} {folder} />
      <div class="lines" style:height="{lines.length * ROW_PX}px">
        {#each rendered as { slot, line, row } (slot)}
          <div
            class={['line', { raised: line === activeLine }]}
            role="presentation"
            style:top="{line * ROW_PX}px"
            onpointerdowncapture={() => slots.pin(keyOfLine(row))}
            onfocusincapture={() => slots.pin(keyOfLine(row))}
          >
            {#if isGroup(row)}
              <SumRow
                label={row.label || t('emptyChoice')}
                rows={table.shown.slice(row.from, row.from + row.count)}
                columns={table.columns}
                rowIndex={line + 2}
                onAdd={app.isReader ? undefined : () => addTo(row)}
              />
            {:else}
              {const index = $derived(rowOfLine(table.groups, line))}
              <RecordRow
                {table}
                {row}
                {index}
                {line}
                {fromColumn}
                {toColumn}
                active={index === mark.index ? mark.column : -1}
                chosen={
                  mark.isRange && index >= mark.area.top && index <= mark.area.bottom
                    ? [mark.area.left, mark.area.right]
                    : null
                }
                isOpen={row.key === openKey}
                marks={typing.marksIn(row)}
                {idOf}
                lastPress={() => lastPress}
                {editing}
                onLeave={leaveCell}
                onFill={() => records.fill()}
                onPicked={(event) => (event === undefined ? scroller?.focus() : leaveCell(event))}
              />
            {/if}
          </div>
        {/each}
        <RowDrag {session} {scroller} rowPx={ROW_PX} />
      </div>
      {#if !app.isReader}
        <NewRow
          bucket={table.bucket}
          title={table.titleColumn?.label ?? table.nameTitle}
          onAdd={add}
          meant={(block, data) => asRecords(block, warningConverter(data, block), table)}
          beyond={(block) => cellsBeyond(table, block)}
          onLeave={() => scroller?.focus()}
          {cellReady}
          bind:field={newName}
        />
      {/if}
      {#if lines.length > 0}
        <SumRow
          label={
            table.shown.length < table.rows.length
              ? t('rowsShown', { shown: table.shown.length, count: table.rows.length })
              : t('rows', { count: table.rows.length })
          }
          rows={table.loading ? [] : table.shown}
          columns={table.columns}
          rowIndex={rowCount}
          isTotal
          onChoose={app.isReader ? undefined : (field) => commands.openFor('summary', field)}
        />
      {/if}
    </div>
  </div>
  <p class="visually-hidden" role="status" data-testid="row-moved">{rowMoves.announcement}</p>
  {#if hasNoMatches}
    <EmptyState title={t('noMatch')} text={t('noMatchText', { count: table.rows.length })}>
      {#snippet icon()}<SearchX />{/snippet}
      {#snippet action()}
        <Button data-testid="show-all" onclick={() => table.showAll()}>
          {t('showAll')}
        </Button>
      {/snippet}
    </EmptyState>
  {/if}
</KeyMenu>

<style>
  .grid {
    flex: 1;
    min-height: 0;
    overflow: auto;
    scroll-padding-bottom: var(--row-height);
    overflow-anchor: none;
    background: var(--bg);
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
    display: flex;
    flex-direction: column;
    min-height: 100%;
  }
  .lines {
    position: relative;
  }
  .line {
    position: absolute;
    width: 100%;
    height: var(--row-height);
    contain: layout size style;
  }
  /* Each sticky cell costs a compositor layer, so the names stick only while the grid is scrolled sideways. */
  .shifted :global([role='rowheader']) {
    position: sticky;
    left: 0;
    z-index: 2;
  }
  /* Each line is a stacking context. Raising the active one lets a cell's hint overlap the lines below. */
  .raised {
    z-index: 1;
  }
</style>
