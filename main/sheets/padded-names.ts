/**
 * Records named by numbers that a workbook shows with zeros before them. Such a record may be called by the number alone:
 *
 *     cell                      records there     the row is about
 *     7, shown as 0007          7                 7
 *                               7, 0007           0007
 *                               neither           0007, a new one
 */
import type { ReadOutcome } from '../../p2p/index.ts';
import { madeName, type KeyedRow, type KeyedTable } from './row-keys.ts';
import { spell } from '../shared/fields/cell.ts';

/** The rows with the other names that their records may have. A name that another row has is none of them. */
export function withPlainKeys(table: KeyedTable): KeyedTable {
  if (table.rows.every(({ unpadded }) => unpadded === undefined)) return table;
  const taken = new Set(table.rows.map(({ key }) => key));
  const rows = table.rows.map((row): KeyedRow => {
    const { cells, key, namedBy, unpadded } = row;
    const plain = namedBy && unpadded?.get(namedBy.index);
    if (typeof key !== 'string' || plain === undefined) return row;
    // Of several alike, the others are numbered.
    const plainKey = plain + key.slice(madeName(spell(cells[namedBy?.index ?? 0])).length);
    if (taken.has(plainKey)) return row;
    taken.add(plainKey);
    return { ...row, plainKey };
  });
  return { ...table, rows };
}

/** What is there of a row's record, and the name that it has there. A deleted one counts where no other is there. */
export async function readNamed(
  readKey: (key: string) => Promise<ReadOutcome>,
  key: string,
  plainKey?: string,
): Promise<{ readonly key: string; readonly read: ReadOutcome }> {
  const read = await readKey(key);
  if (plainKey === undefined || isThere(read)) return { key, read };
  const plain = await readKey(plainKey);
  return isThere(plain) || (read.context === '' && plain.context !== '')
    ? { key: plainKey, read: plain }
    : { key, read };
}

function isThere({ siblings }: ReadOutcome): boolean {
  return siblings.some(({ value }) => value !== undefined);
}
