/** Warnings about rows of a text file that can be imported but look wrong. */
import type { SheetReport, SheetWarning } from '../contract/sheet-report.ts';
import { isEmpty } from '../shared/fields/cell.ts';
import { ROWS_TOLD_MAX, type Sheet, type TableRow } from './sheet.ts';
import type { Table } from './table.ts';
import { t } from '../shared/messages/sheets.ts';
import type { Phrase } from '../contract/phrase.ts';

export function warningsOf(
  { isTyped, strayQuotes = [] }: Sheet,
  table: Table,
): Pick<SheetReport, 'warnings' | 'warned'> {
  const quotes = strayQuotes.map((row) => warning(row, 'STRAY_QUOTE', t.phrase('strayQuote')));
  const all = [...quotes, ...(isTyped ? [] : longRows(table))].sort((a, b) => a.row - b.row);
  return { warnings: all.slice(0, ROWS_TOLD_MAX), warned: all.length };
}

/** An unquoted separator in a value shifts the rest of its row to the right. */
function longRows({ head, rows }: Table): readonly SheetWarning[] {
  const usual = rows.map(({ cells }) => cells.length).sort((a, b) => a - b)[Math.floor((rows.length - 1) / 2)] ?? 0;
  const expected = head?.cells.length ?? usual;
  // Some programs end each data row with a separator.
  const isLong = ({ cells }: TableRow): boolean =>
    cells.length > Math.max(expected, usual) || !cells.slice(expected).every(isEmpty);
  return rows
    .filter(isLong)
    .map(({ number, cells }) =>
      warning(
        number,
        'TOO_MANY_CELLS',
        t.phrase('tooManyCells', { count: String(cells.length), expected: String(expected) }),
      ),
    );
}

function warning(row: number, code: SheetWarning['code'], phrase: Phrase): SheetWarning {
  return { row, code, message: phrase.text, phrase };
}
