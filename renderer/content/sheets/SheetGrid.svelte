<script lang="ts">
  /** A read-only grid that renders only the cells in view. Its lengths are in rem, so it follows the text size. */
  import { Copy } from '@lucide/svelte';
  import { columnLetters } from '../../../main/shared/csv/column-letters.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { copyAndNotify, notify } from '../../ui/feedback/notices.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import {
    boundsOf,
    clamped,
    COPIED_CELLS_MAX,
    copiedText,
    placeAfter,
    type Place,
    type Selection,
  } from './selection.ts';
  import type { SheetLayout } from './shown-sheet.ts';
  import { t } from './messages.ts';

  interface Props {
    sheet: SheetLayout;
    title: string;
    /** More rows are on their way. */
    isLoading: boolean;
  }
  let { sheet, title, isLoading }: Props = $props();

  const ROW_REM = 1.75;
  const CHARACTER_REM = 0.53;
  const PADDING_REM = 1.25;
  /** The rows beyond each edge that are rendered too, for smooth scrolling. */
  const SPARE_ROWS = 8;
  /** A text flows into at most this many empty cells, and a cell renders at most this many characters. */
  const FLOW = { columns: 12, chars: 500 } as const;
  const ORIGIN: Place = { row: 0, column: 0 };
  const END: Place = { row: Infinity, column: Infinity };

  const id = $props.id();
  let grid = $state<HTMLElement>();
  let scrollTop = $state(0);
  let scrollLeft = $state(0);
  let widthPx = $state(0);
  let heightPx = $state(0);
  let remPx = $state(16);
  /** An infinite coordinate means the last row or column, also while more are loading. */
  let chosen = $state.raw<Selection>({ anchor: ORIGIN, head: ORIGIN });
  let dragged: Partial<Place> | undefined;

  const selection = $derived({ anchor: clamped(sheet, chosen.anchor), head: clamped(sheet, chosen.head) });
  const { first, last } = $derived(boundsOf(selection));
  const gutter = $derived(Math.max(3, String((sheet.rows.at(-1) ?? 0) + 1).length) * CHARACTER_REM + PADDING_REM);
  /** The left edge of each column, and the right edge of the last. */
  const edges = $derived.by(() => {
    let edge = gutter;
    return [edge, ...sheet.widths.map((width) => (edge += width * CHARACTER_REM + PADDING_REM))];
  });
  const topRow = $derived(Math.max(0, rowAt(scrollTop) - SPARE_ROWS));
  const bottomRow = $derived(Math.min(sheet.rows.length - 1, rowAt(scrollTop + heightPx) + SPARE_ROWS));
  const leftColumn = $derived(Math.max(0, columnAt(scrollLeft) - 1));
  const rightColumn = $derived(columnAt(scrollLeft + widthPx));
  const rows = $derived(range(topRow, bottomRow));
  const columns = $derived(range(leftColumn, rightColumn));
  const isHeadRendered = $derived(rows.includes(selection.head.row) && columns.includes(selection.head.column));
  const address = $derived([...new Set([first, last].map(addressOf))].join(':'));

  function range(from: number, to: number): readonly number[] {
    return Array.from({ length: to - from + 1 }, (_, at) => from + at);
  }

  function edgeOf(column: number): number {
    return edges[column] ?? 0;
  }

  /** The row at this distance from the top of the content, or -1 for the column letters. */
  function rowAt(px: number): number {
    return Math.floor(px / remPx / ROW_REM) - 1;
  }

  /** The column at this distance from the left of the content, or -1 for the row numbers. */
  function columnAt(px: number): number {
    const next = edges.findIndex((edge) => edge > px / remPx);
    return (next < 0 ? sheet.columns.length : next) - 1;
  }

  function addressOf({ row, column }: Place): string {
    return `${columnLetters(sheet.columns[column] ?? 0)}${(sheet.rows[row] ?? 0) + 1}`;
  }

  /** The width of a cell's text, which includes the empty cells to its right unless it is a number. */
  function flowWidth(row: number, column: number): number {
    const limit = sheet.isNumberAt(row, column) ? column : Math.min(sheet.columns.length, column + FLOW.columns);
    let end = column + 1;
    while (end < limit && sheet.textAt(row, end) === '') end += 1;
    return edgeOf(end) - edgeOf(column);
  }

  function reveal({ row, column }: Place): void {
    if (grid === undefined) return;
    const [top, left] = [row * ROW_REM * remPx, (edgeOf(column) - gutter) * remPx];
    grid.scrollTop = Math.min(top, Math.max(grid.scrollTop, top + 2 * ROW_REM * remPx - heightPx));
    grid.scrollLeft = Math.min(left, Math.max(grid.scrollLeft, edgeOf(column + 1) * remPx - widthPx));
    [scrollTop, scrollLeft] = [grid.scrollTop, grid.scrollLeft];
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.altKey) return;
    const isFar = event.ctrlKey || event.metaKey;
    const place = placeAfter(event.key, selection.head, isFar, Math.max(1, rowAt(heightPx)));
    if (place !== undefined) {
      const head = clamped(sheet, place);
      chosen = { anchor: event.shiftKey ? chosen.anchor : head, head };
      reveal(head);
    } else if (isFar && !event.shiftKey && shortcutKey(event) === 'a') chosen = { anchor: END, head: ORIGIN };
    else if (event.key === ' ' && isFar) chosen = wholeLines({ row: Infinity }, selection);
    else if (event.key === ' ' && event.shiftKey) chosen = wholeLines({ column: Infinity }, selection);
    else return;
    event.preventDefault();
  }

  /** Extends a selection along each axis for which `whole` has a coordinate. */
  function wholeLines(whole: Partial<Place>, { anchor, head }: Selection): Selection {
    return {
      anchor: { ...anchor, ...whole },
      head: { row: 'row' in whole ? 0 : head.row, column: 'column' in whole ? 0 : head.column },
    };
  }

  function pointerOf({ clientX, clientY }: MouseEvent): { readonly x: number; readonly y: number } {
    const { left = 0, top = 0 } = grid?.getBoundingClientRect() ?? {};
    return { x: clientX - left, y: clientY - top };
  }

  function placeOf(event: MouseEvent): Place {
    const { x, y } = pointerOf(event);
    return clamped(sheet, { row: rowAt(scrollTop + y), column: columnAt(scrollLeft + x) });
  }

  /** A tap sends this event too, and a swipe does not. A header selects its whole row or column. */
  function onmousedown(event: MouseEvent): void {
    // The grid itself is the target of its scrollbars, and of the space beside the cells.
    if (event.button !== 0 || event.target === grid) return;
    const { x, y } = pointerOf(event);
    const head = placeOf(event);
    dragged = { ...(rowAt(y) < 0 && { row: Infinity }), ...(columnAt(x) < 0 && { column: Infinity }) };
    chosen = wholeLines(dragged, { anchor: event.shiftKey ? chosen.anchor : head, head });
  }

  function onmousemove(event: MouseEvent): void {
    if (dragged === undefined) return;
    const head = placeOf(event);
    chosen = wholeLines(dragged, { anchor: chosen.anchor, head });
    reveal(head);
  }

  function takeText(): string | undefined {
    const text = copiedText(sheet, selection);
    if (text === undefined) notify('error', t('copyTooLarge', { max: COPIED_CELLS_MAX }));
    else if (isLoading && last.row === sheet.rows.length - 1) notify('info', t('copiedLoaded'));
    return text;
  }

  function oncopy(event: ClipboardEvent): void {
    if (document.activeElement !== grid) return;
    event.preventDefault();
    const text = takeText();
    if (text !== undefined) event.clipboardData?.setData('text/plain', text);
  }

  function copy(): void {
    const text = takeText();
    if (text !== undefined) void copyAndNotify(text, t('copied'), t('copyFailed'));
  }
</script>

<svelte:document {oncopy} {onmousemove} onmouseup={() => (dragged = undefined)} />

<div class="cell-bar inline">
  <span class="rem" bind:offsetWidth={remPx}></span>
  <span class="address">{address}</span>
  <textarea
    readonly
    rows="1"
    aria-label={t('cellContent')}
    value={sheet.textAt(selection.head.row, selection.head.column)}
  ></textarea>
  <span class="small-print count" role="status" data-testid="sheet-rows">
    {isLoading ? t('loadingRows') : t('rows', { count: (sheet.rows.at(-1) ?? 0) + 1 })}
  </span>
  <Button onclick={copy}><Copy size={16} aria-hidden="true" />{t('copy')}</Button>
</div>
<div
  class="grid"
  role="grid"
  tabindex="0"
  aria-label={t('cellsOf', { title })}
  aria-readonly="true"
  aria-multiselectable="true"
  aria-rowcount={sheet.rows.length + 1}
  aria-colcount={sheet.columns.length + 1}
  aria-activedescendant={isHeadRendered ? `${id}-${selection.head.row}-${selection.head.column}` : undefined}
  style:--row="{ROW_REM}rem"
  style:--gutter="{gutter}rem"
  style:--width="{edges.at(-1)}rem"
  bind:this={grid}
  bind:clientWidth={widthPx}
  bind:clientHeight={heightPx}
  onscroll={({ currentTarget }) => ([scrollTop, scrollLeft] = [currentTarget.scrollTop, currentTarget.scrollLeft])}
  {onkeydown}
  {onmousedown}
>
  <div class="letters" role="row" aria-rowindex={1}>
    <div class="header number" role="columnheader" aria-colindex={1}>
      <span class="visually-hidden">{t('rowNumbers')}</span>
    </div>
    {#each columns as column (column)}
      <div
        class={['header cell', { marked: column >= first.column && column <= last.column }]}
        role="columnheader"
        aria-colindex={column + 2}
        style:left="{edgeOf(column)}rem"
        style:width="{edgeOf(column + 1) - edgeOf(column)}rem"
      >
        {columnLetters(sheet.columns[column] ?? 0)}
      </div>
    {/each}
  </div>
  <div class="rows" role="rowgroup" style:height="{sheet.rows.length * ROW_REM}rem">
    {#each rows as row (row)}
      {const isMarked = $derived(row >= first.row && row <= last.row)}
      <div class="line" role="row" aria-rowindex={row + 2} style:top="{row * ROW_REM}rem">
        <div class={['header number', { marked: isMarked }]} role="rowheader" aria-colindex={1}>
          {(sheet.rows[row] ?? 0) + 1}
        </div>
        {#each columns as column (column)}
          {const text = $derived(sheet.textAt(row, column))}
          <div
            id="{id}-{row}-{column}"
            class={['cell', { head: row === selection.head.row && column === selection.head.column }]}
            role="gridcell"
            aria-colindex={column + 2}
            aria-selected={isMarked && column >= first.column && column <= last.column}
            style:left="{edgeOf(column)}rem"
            style:width="{edgeOf(column + 1) - edgeOf(column)}rem"
          >
            {#if text !== ''}
              <span
                class={['text', { right: sheet.isNumberAt(row, column) }]}
                style:width="{flowWidth(row, column)}rem"
              >
                {text.slice(0, FLOW.chars)}
              </span>
            {/if}
          </div>
        {/each}
      </div>
    {/each}
  </div>
</div>

<style>
  .cell-bar {
    position: relative;
    flex: none;
    padding: var(--space-1) var(--space-4);
    border-bottom: 1px solid var(--line);
    font-size: var(--size-s);
  }
  .rem {
    position: absolute;
    width: 1rem;
  }
  .address {
    min-width: 2.5rem;
    color: var(--text-muted);
    font-variant-numeric: tabular-nums;
  }
  .count {
    text-align: right;
  }
  textarea {
    flex: 1;
    min-width: 4rem;
    min-height: 0;
    padding: var(--space-1);
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    resize: none;
  }
  /* A long text unfolds on request, so that selecting a cell never moves the grid. */
  textarea:focus {
    max-height: 10rem;
    field-sizing: content;
  }
  .grid {
    flex: 1 1 0;
    min-height: 0;
    overflow: auto;
    overflow-anchor: none;
    isolation: isolate;
    /* The widths of the columns assume this size. */
    font-size: 0.8125rem;
    font-variant-numeric: tabular-nums;
    line-height: calc(var(--row) - 1px);
    cursor: cell;
    user-select: none;
  }
  .grid:focus-visible {
    box-shadow: none;
  }
  .letters,
  .rows,
  .line {
    width: var(--width);
  }
  .letters {
    position: sticky;
    top: 0;
    z-index: 3;
    height: var(--row);
  }
  .rows {
    position: relative;
    background: var(--surface);
  }
  .line,
  .cell {
    position: absolute;
    top: 0;
  }
  .cell,
  .number {
    height: var(--row);
    border: solid var(--line);
    border-width: 0 1px 1px 0;
  }
  .number {
    position: sticky;
    left: 0;
    z-index: 2;
    width: var(--gutter);
  }
  .header {
    background: var(--bg-sunken);
    color: var(--text-muted);
    text-align: center;
    cursor: default;
  }
  .marked,
  [aria-selected='true'] {
    background: var(--surface-selected);
  }
  .head {
    outline: 1px solid var(--line-strong);
    outline-offset: -1px;
  }
  .grid:focus .head {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  .text {
    position: relative;
    z-index: 1;
    display: block;
    padding: 0 var(--space-2);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    pointer-events: none;
  }
  .right {
    text-align: right;
  }
  @media (forced-colors: active) {
    [aria-selected='true'] {
      border-color: Highlight;
    }
  }
</style>
