/**
 * Finds rows that are quoted as a whole, such as `"10k,""R2,R3"",2"`. A spreadsheet saves them after it has opened a
 * file with the wrong separator.
 */
import { createYielder } from '../../base/engine/backoff.ts';
import { csvRows } from '../../shared/csv/csv-rows.ts';
import { detectSeparator, SEPARATOR_SAMPLE_ROWS } from '../../shared/csv/separator.ts';

type Cells = readonly string[];

/**
 * Returns the inner cells of each quoted row, by the row's index. They must be as many as another row has.
 * @param isNamed Whether the separator is given. Otherwise a file with only quoted rows is searched for its own.
 */
export async function findQuotedRows(
  rows: readonly Cells[],
  separator: string,
  isNamed: boolean,
): Promise<ReadonlyMap<number, Cells>> {
  const widths = new Set(rows.map(({ length }) => length).filter((width) => width > 1));
  const inner =
    isNamed || widths.size > 0 ? separator : detectSeparator(rows.slice(0, SEPARATOR_SAMPLE_ROWS).join('\n')).separator;
  if (widths.size === 0) widths.add(innerCells(rows.find(([text]) => text !== '') ?? [], inner)?.length ?? 0);
  const firstPlain = rows.findIndex(({ length }) => length > 1);
  const found = new Map<number, Cells>();
  const giveWay = createYielder();
  for (const [at, row] of rows.entries()) {
    await giveWay();
    const cells = innerCells(row, inner);
    if (cells === undefined || !widths.has(cells.length)) continue;
    const isTitle = at < firstPlain && cells.slice(1).every((cell) => cell.startsWith(' '));
    if (!isTitle) found.set(at, cells);
  }
  return found;
}

function innerCells(row: Cells, separator: string): Cells | undefined {
  const [text = ''] = row;
  if (!text.includes(separator)) return undefined;
  // Before empty cells, only inner quotes distinguish a quoted row from a value such as "Meier, Anna".
  if (row.length > 1 && (!text.includes('"') || row.slice(1).some((cell) => cell !== ''))) return undefined;
  const [first, second] = csvRows(text, separator);
  return first !== undefined && second === undefined && first.cells.length > 1 ? first.cells : undefined;
}
