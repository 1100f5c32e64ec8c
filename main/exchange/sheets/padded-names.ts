/**
 * Matches rows whose name is a number that the workbook displays with leading zeros. The record may have either form as
 * its key:
 *
 *     cell                      existing keys     key used
 *     7, shown as 0007          7                 7
 *                               7, 0007           0007
 *                               neither           0007, a new record
 */
import type { ReadOutcome } from '../../../p2p/index.ts';
import { keyFromText, type KeyedRow, type KeyedTable } from './row-keys.ts';
import { cellToText } from '../../shared/fields/cell.ts';

/** Adds the unpadded key to each row, unless another row already uses that key. */
export function withPlainKeys(table: KeyedTable): KeyedTable {
  if (table.rows.every(({ unpadded }) => unpadded === undefined)) return table;
  const taken = new Set(table.rows.map(({ key }) => key));
  const rows = table.rows.map((row): KeyedRow => {
    const { cells, key, namedBy, unpadded } = row;
    const plain = namedBy && unpadded?.get(namedBy.index);
    if (typeof key !== 'string' || plain === undefined) return row;
    // Keeps the suffix of a numbered duplicate, such as " (2)".
    const plainKey = plain + key.slice(keyFromText(cellToText(cells[namedBy?.index ?? 0])).length);
    if (taken.has(plainKey)) return row;
    taken.add(plainKey);
    return { ...row, plainKey };
  });
  return { ...table, rows };
}

/** Reads a row's record under `key`, or else under `plainKey`. A deleted record counts only if neither key is live. */
export async function readNamed(
  readKey: (key: string) => Promise<ReadOutcome>,
  key: string,
  plainKey?: string,
): Promise<{ readonly key: string; readonly read: ReadOutcome }> {
  const read = await readKey(key);
  if (plainKey === undefined || isLive(read)) return { key, read };
  const plain = await readKey(plainKey);
  return isLive(plain) || (read.context === '' && plain.context !== '')
    ? { key: plainKey, read: plain }
    : { key, read };
}

function isLive({ siblings }: ReadOutcome): boolean {
  return siblings.some(({ value }) => value !== undefined);
}
