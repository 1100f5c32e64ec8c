/**
 * Without a title column, a row's title is its key, so a changed title no longer identifies the record. An export with
 * titles therefore ends with a column of ids. Its heading names the column that has the titles:
 *
 *     key     Price   key (Ringleaf ID)
 *     Bolt    1       the code of the record's origin and key
 *
 * The window writes `Name` for `key`. The ids then have the heading `Name (Ringleaf row ID)`, which shows that the
 * column `Name` is not a field.
 */
import { cellToText, isEmpty } from '../../shared/fields/cell.ts';
import { withoutSuffix, withSlashes } from '../../shared/meaning/rows.ts';
import { codeOfKey, keyOfCode } from './key-codes.ts';
import { isJsonShown } from './record-row.ts';
import type { RowId, TableRow } from './sheet.ts';
import type { Column, Table } from './table.ts';

const HEADING_END = ' (Ringleaf ID)';
const KEYS_HEADING_END = ' (Ringleaf row ID)';

/** The heading of the ids, if the keys have another heading than `key`. */
export function idHeadingOfKeys(keyHeading: string): string {
  return keyHeading + KEYS_HEADING_END;
}

/** The column that has an export's keys under another heading than `key`. */
export function renamedKeyColumn({ columns }: Table): Column | undefined {
  const ids = columns.findLast(({ name }) => name.endsWith(KEYS_HEADING_END));
  return ids && columns.find(({ name }) => idHeadingOfKeys(name) === ids.name);
}

export function idHeading(titleHeading: string): string {
  return titleHeading.trim() + HEADING_END;
}

export function idCell({ origin, key }: RowId): string {
  return codeOfKey(`${origin} ${key}`);
}

/** The title cell beside an id. */
export function exportedTitle(key: string): string {
  return withSlashes(withoutSuffix(key));
}

/** The key in the row's id, unless the row has got another title in the column `titles`. */
export function exportedKey({ id, cells }: TableRow, titles: Column | undefined): string | undefined {
  if (id === undefined || titles === undefined) return id?.key;
  return isJsonShown(JSON.stringify(exportedTitle(id.key)), cells[titles.index], titles) ? id.key : undefined;
}

/** Moves the ids from their column into the rows. A row that has only its id is an empty row. */
export function withRowIds(table: Table): Table {
  const ids = table.columns.findLast(({ name }) => name.endsWith(HEADING_END) || name.endsWith(KEYS_HEADING_END));
  if (ids === undefined) return table;
  const columns = table.columns.filter((column) => column !== ids);
  const keys = renamedKeyColumn(table);
  const titles = keys ?? columns.find(({ name }) => idHeading(name) === ids.name);
  const rows = table.rows
    .filter(({ cells }) => columns.some(({ index }) => !isEmpty(cells[index])))
    .map((row) => {
      const [, origin, key] = /^(\S+) (.+)$/s.exec(keyOfCode(cellToText(row.cells[ids.index]).trim()) ?? '') ?? [];
      return origin === undefined || key === undefined ? row : { ...row, id: { origin, key } };
    });
  return { ...table, columns, rows, ids: { titles, keyHeading: keys?.name } };
}
