/**
 * Matches rows whose name is a number that the workbook displays with leading zeros. The record may have either form as
 * its key:
 *
 *     cell                      existing keys     key used
 *     7, shown as 0007          7                 7
 *                               7, 0007           0007
 *                               neither           0007, a new record
 *
 * Likewise, a real slash matches the U+2215 of a title that was typed in the window, and the reverse.
 */
import type { ReadOutcome } from '../../../p2p/index.ts';
import { keyFromText, type KeyedRow, type KeyedTable } from './row-keys.ts';
import { cellToText } from '../../shared/fields/cell.ts';
import { storedTitle, TITLE_SLASH, withSlashes } from '../../shared/meaning/rows.ts';
import { KEY_BYTES_MAX } from '../../../p2p/bounds.ts';

/** Adds the unpadded key to each row, unless another row already uses that key. */
export function withPlainKeys(table: KeyedTable): KeyedTable {
  if (table.rows.every((row) => plainKeyOf(row) === undefined)) return table;
  const taken = new Set(table.rows.map(({ key }) => key));
  const rows = table.rows.map((row): KeyedRow => {
    const plainKey = plainKeyOf(row);
    if (plainKey === undefined || taken.has(plainKey)) return row;
    taken.add(plainKey);
    return { ...row, plainKey };
  });
  return { ...table, rows };
}

function plainKeyOf({ cells, key, namedBy, unpadded }: KeyedRow): string | undefined {
  if (typeof key !== 'string' || namedBy === undefined) return undefined;
  const plain = unpadded?.get(namedBy.index);
  // Keeps the suffix of a numbered duplicate, such as " (2)".
  if (plain !== undefined) return plain + key.slice(keyFromText(cellToText(cells[namedBy.index])).length);
  if (key.includes(TITLE_SLASH)) return withSlashes(key);
  const typed = key.includes('/') ? storedTitle(key) : undefined;
  return typed !== undefined && Buffer.byteLength(typed) <= KEY_BYTES_MAX ? typed : undefined;
}

/** Reads a row's record under `key`, or else under `plainKey`. A deleted record counts only if neither key is live. */
export async function readNamed(
  readKey: (key: string) => Promise<ReadOutcome>,
  key: string,
  plainKey?: string,
): Promise<{ readonly key: string; readonly read: ReadOutcome }> {
  const read = await readKey(key);
  if (plainKey === undefined || isLive(read)) return { key, read };
  // An exported row whose own record was deleted or renamed must not overwrite a namesake.
  if (key.includes(TITLE_SLASH) && read.context !== '') return { key, read };
  const plain = await readKey(plainKey);
  return isLive(plain) || (read.context === '' && plain.context !== '')
    ? { key: plainKey, read: plain }
    : { key, read };
}

function isLive({ siblings }: ReadOutcome): boolean {
  return siblings.some(({ value }) => value !== undefined);
}
