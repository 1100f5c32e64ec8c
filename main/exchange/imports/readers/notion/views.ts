/** Recognizes linked views. Notion exports each as a database with an id of its own, and does not name its source. */
import { comparable } from './cells.ts';
import type { Block } from './layout.ts';
import type { Row, Table } from './rows.ts';

interface Exported extends Table {
  readonly block: Block;
}

/**
 * A table is a view if its rows have no pages, and exactly one database with pages has all of them, cell for cell.
 * Among several such databases, that of the same name counts.
 * @returns the source and those of its rows that the view shows.
 */
export function sourceOfView<Source extends Exported>(
  view: Exported,
  tables: readonly Source[],
): { readonly source: Source; readonly rows: readonly Row[] } | undefined {
  if (view.rows.length === 0 || hasPages(view)) return undefined;
  const found = tables.flatMap((source) => {
    const rows = rowsShown(view, source);
    return rows === undefined ? [] : { source, rows };
  });
  const named = found.length > 1 ? found.filter(({ source }) => source.block.name === view.block.name) : found;
  return named.length === 1 ? named[0] : undefined;
}

function hasPages({ rows }: Table): boolean {
  return rows.some(({ page }) => page !== undefined);
}

function rowsShown({ names, rows }: Table, source: Table): readonly Row[] | undefined {
  const hasColumns = names.includes(source.titleName) && names.every((name) => source.names.includes(name));
  if (!hasColumns || !hasPages(source)) return undefined;
  const cellsOf = ({ cells }: Row): string => JSON.stringify(names.map((name) => comparable(cells.get(name) ?? '')));
  const titles = new Set(rows.map(({ cells }) => cells.get(source.titleName)));
  const unused = new Map<string, Row[]>();
  for (const row of source.rows.filter(({ title }) => titles.has(title)).reverse()) {
    const cells = cellsOf(row);
    unused.getOrInsert(cells, []).push(row);
  }
  const shown = rows.map((row) => unused.get(cellsOf(row))?.pop());
  return shown.every((row) => row !== undefined) ? shown : undefined;
}
