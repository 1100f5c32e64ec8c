/** Writes CSV that Excel, LibreOffice and Google Sheets open correctly. */
import { createYielder } from '../../base/engine/backoff.ts';
import { escapeFormula } from '../../shared/csv/formula-escape.ts';
import { cellToText, type Cell } from '../../shared/fields/cell.ts';
import { withDecimals, type Rows } from './sheet.ts';

/** Without a byte order mark, Excel decodes the file in the system's code page. */
const BYTE_ORDER_MARK = '\uFEFF';
const NEEDS_QUOTES = /[",;\t\r\n]|^\s|\s$/;
/**
 * A spreadsheet that does not split at commas ignores a quote after a comma, and starts a new cell inside such a text.
 * An apostrophe there would change the value for every other reader.
 */
const EMBEDDED_FORMULA = /[;\t\r\n]"*[=+\-@]/;

export function* writeCsv(rows: Rows): Generator<string, void> {
  yield BYTE_ORDER_MARK;
  const decimals = rows.formats?.map((format) => (format?.isDerived === true ? undefined : format?.decimals));
  for (const row of rows) {
    // With another separator, LibreOffice reads a line between quotes as one text. An empty cell cannot close it.
    const isRisky = row.some(hasEmbeddedFormula);
    const cells = row.map((cell, at) => {
      const text = textOf(cell, decimals?.[at]);
      const isEdge = text !== '' && (at === 0 || at === row.length - 1);
      return NEEDS_QUOTES.test(text) || (isRisky && isEdge) ? `"${text.replaceAll('"', '""')}"` : text;
    });
    yield `${cells.join(',')}\r\n`;
  }
}

/** The number of cells of which a spreadsheet may evaluate a part, if it opens the CSV file with another separator. */
export async function countFormulaRisks(rows: Rows): Promise<number> {
  const giveWay = createYielder();
  let count = 0;
  for (const row of rows) {
    await giveWay();
    count += row.filter(hasEmbeddedFormula).length;
  }
  return count;
}

function hasEmbeddedFormula(cell: Cell): boolean {
  return typeof cell === 'string' && EMBEDDED_FORMULA.test(cell);
}

function textOf(cell: Cell, decimals: number | undefined): string {
  if (typeof cell === 'number') return withDecimals(cell, decimals);
  return typeof cell === 'string' ? escapeFormula(cell) : cellToText(cell);
}
