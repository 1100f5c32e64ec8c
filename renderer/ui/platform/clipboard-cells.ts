/**
 * Cells in the clipboard format of spreadsheets: tab-separated, with quotes around cells that contain a tab or line
 * break.
 */

export type Block = readonly (readonly string[])[];

/** Matches one cell and its terminator. */
const CELL = /(?:"((?:[^"]|"")*)"(?=[\t\r\n]|$)|([^\t\r\n]*))(\t|\r\n|\r|\n|$)/gy;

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
    // Spreadsheets also terminate the last row.
    if (CELL.lastIndex === text.length) break;
  }
  return rows;
}
