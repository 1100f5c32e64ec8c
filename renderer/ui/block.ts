/** A block of cells as spreadsheets put it on the clipboard: tabs between cells, quotes around one that has a tab or a line break. */

export type Block = readonly (readonly string[])[];

/** Cells that were copied in a table here, with their values as records have them. */
export const OWN_CELLS = 'application/x-ringleaf-cells';

/** One cell of a block, and what ends it. */
const CELL = /(?:"((?:[^"]|"")*)"(?=[\t\r\n]|$)|([^\t\r\n]*))(\t|\r\n|\r|\n|$)/gy;

/** `null`: no text was copied, such as with a picture. An empty text is one empty cell. */
export function blockIn(data: Pick<DataTransfer, 'types' | 'getData'> | null): Block | null {
  return data?.types.includes('text/plain') === true
    ? readBlock(data.getData(data.types.includes(OWN_CELLS) ? OWN_CELLS : 'text/plain'))
    : null;
}

/** For a field that takes numbers as records have them: other programs get those of the reader's language. */
export function pasteOwnCells(
  event: Pick<ClipboardEvent, 'clipboardData' | 'preventDefault'> & { readonly currentTarget: HTMLInputElement },
): void {
  const cells = event.clipboardData?.getData(OWN_CELLS) ?? '';
  const { currentTarget: field } = event;
  // The field would drop the line ends between several cells, and make one number of their digits.
  if (cells === '' || /[\t\r\n]/.test(cells) || field.readOnly) return;
  event.preventDefault();
  field.setRangeText(cells, field.selectionStart ?? 0, field.selectionEnd ?? 0, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

export function readBlock(text: string): Block {
  const rows: string[][] = [];
  let row: string[] = [];
  CELL.lastIndex = 0;
  for (let cell = CELL.exec(text); cell !== null; cell = CELL.exec(text)) {
    const [, quoted, plain = '', end] = cell;
    row.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === '\t') continue;
    rows.push(row);
    row = [];
    // Spreadsheets end the last row as well.
    if (CELL.lastIndex === text.length) break;
  }
  return rows;
}

export function writeBlock(rows: Block): string {
  const spell = (cell: string): string => (/["\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return rows.map((row) => row.map(spell).join('\t')).join('\n');
}
