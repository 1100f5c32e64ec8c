/**
 * Draws the rows and columns that teammates have added to a table but not saved. They are `div` elements, so that the
 * grid's `rows` and `cells` still match the Markdown.
 */
import type { Indexes } from '../text/table-match.ts';
import { createElementWithClass, markCell } from './table-cell.ts';
import type { PreviewCell, TablePreview } from './table-preview.ts';

export function showAdditions(
  grid: HTMLTableElement,
  preview: TablePreview | undefined,
  drawText: (text: string) => readonly (Node | string)[],
): void {
  for (const added of grid.querySelectorAll('.note-added-row, .note-added-cell')) added.remove();
  if (preview === undefined) return;
  const drawCell = ({ text, name }: PreviewCell): HTMLElement => {
    const cell = createElementWithClass('div', 'note-added-cell');
    const frame = cell.appendChild(createElementWithClass('div', 'note-cell'));
    frame.appendChild(createElementWithClass('div', 'note-words')).append(...drawText(text));
    cell.role = 'cell';
    markCell(cell, name);
    return cell;
  };
  const lines = [...grid.rows];
  for (const [row, line] of lines.entries())
    insertAdded(line, preview.columns, preview.cells[preview.rows[row] ?? -1] ?? [], drawCell);
  insertAdded(grid, preview.rows, preview.cells, (cells) => {
    const line = createElementWithClass('div', 'note-added-row');
    line.role = 'row';
    line.append(...cells.map(drawCell));
    return line;
  });
}

/** Draws the items that have no element yet. @param indexes The item of each child of `parent`. */
function insertAdded<Item>(
  parent: Element,
  indexes: Indexes,
  items: readonly Item[],
  drawItem: (item: Item) => Element,
): void {
  const existing = new Map([...parent.children].map((child, at) => [indexes[at], child]));
  let next: Element | null = null;
  for (const [index, item] of [...items.entries()].reverse())
    next = existing.get(index) ?? parent.insertBefore<Element>(drawItem(item), next);
}
