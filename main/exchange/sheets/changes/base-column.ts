/** Takes the column of an export's bases out of an imported table. */
import { createYielder } from '../../../base/engine/backoff.ts';
import { cellToText, isEmpty } from '../../../shared/fields/cell.ts';
import type { Table } from '../table.ts';
import { BASE_HEADING, BaseCipher, FileBases } from './export-base.ts';

/** A row that has only its base is an empty row. */
export async function splitBases(
  table: Table,
  teamId: string,
): Promise<{ readonly table: Table; readonly exported?: FileBases }> {
  const column = table.columns.findLast(({ name, heading = name }) => heading.trim() === BASE_HEADING);
  if (column === undefined) return { table };
  const [cipher, exported, giveWay] = [new BaseCipher(teamId), new FileBases(), createYielder()];
  for (const { cells } of table.rows) {
    await giveWay();
    const text = cipher.open(cellToText(cells[column.index]).trim());
    if (text !== undefined) exported.add(text);
  }
  const columns = table.columns.filter((other) => other !== column);
  const rows = table.rows.filter(({ cells }) => columns.some(({ index }) => !isEmpty(cells[index])));
  return { table: { ...table, columns, rows }, exported };
}
