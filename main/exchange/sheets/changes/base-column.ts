/**
 * Takes the columns of bases out of an imported table. A file can have several, because earlier releases have imported
 * bases as a field, which later exports contain.
 */
import { createYielder } from '../../../base/engine/backoff.ts';
import { cellToText, isEmpty } from '../../../shared/fields/cell.ts';
import type { TableRow } from '../sheet.ts';
import type { Column, Table } from '../table.ts';
import { BASE_HEADING, BaseCipher, FileBases, isBaseCell } from './export-base.ts';

/** A row that has only its base is an empty row. */
export async function splitBases(
  table: Table,
  teamId: string,
): Promise<{ readonly table: Table; readonly exported?: FileBases }> {
  const giveWay = createYielder();
  const columns: Column[] = [];
  const ofBases: Column[] = [];
  for (const column of table.columns) {
    await giveWay();
    (holdsBases(column, table.rows) ? ofBases : columns).push(column);
  }
  if (ofBases.length === 0) return { table };
  const cipher = new BaseCipher(teamId);
  const exported = new FileBases();
  for (const { number, cells } of table.rows)
    for (const { index } of ofBases) {
      await giveWay();
      const cell = cellToText(cells[index]).trim();
      const text = cipher.open(cell);
      if (text !== undefined) exported.add(number, { cell, text });
    }
  const rows = table.rows.filter(({ cells }) => columns.some(({ index }) => !isEmpty(cells[index])));
  return { table: { ...table, columns, rows }, exported };
}

/** The user may have changed the heading, or typed into some of the cells. */
function holdsBases({ name, heading = name, index }: Column, rows: readonly TableRow[]): boolean {
  if (heading.trim() === BASE_HEADING) return true;
  const count = rows.filter(({ cells }) => isBaseCell(cells[index])).length;
  return count > 0 && 2 * count >= rows.filter(({ cells }) => !isEmpty(cells[index])).length;
}
