/**
 * A table is saved as a file, changed there for days, and comes back. Meanwhile others have changed the records, and what the
 * file says of those fields is only what stood there when it was saved. So a row counts as made of the version that it differs
 * from in the fewest fields, and only those fields are its changes.
 *
 *     saved     place A, count 3          the row now: place A, count 5     its change: count
 *     present   place B, count 3                                            stays: place B
 *
 * A record that was deleted meanwhile stays so, unless its row was changed in the file.
 *
 * Whoever puts an earlier value back in the file looks the same. So the window says how many such records there are.
 */
import type { Reach } from '../engine/offline-fallback.ts';
import type { KeyName } from '../contract/index.ts';
import { encodeValue } from '../formats/values.ts';
import { differing } from './record-row.ts';
import type { Cell } from '../shared/fields/cell.ts';
import type { Column } from './table.ts';

/** @returns The columns in which the row changes the record `text`, and whether others stay, where the row says what stood there earlier. */
export async function ownChanges(
  reach: Pick<Reach, 'history'>,
  name: KeyName,
  text: string,
  columns: readonly Column[],
  cells: readonly Cell[],
): Promise<{ readonly own: readonly Column[]; readonly isLater: boolean }> {
  const now = differing(text, columns, cells) ?? [];
  if (now.length === 0) return { own: now, isLater: false };
  const { versions } = await reach.history(name);
  let changes = now;
  for (const { value } of versions) {
    const earlier = value && encodeValue(value);
    const then = earlier?.encoding === 'utf8' ? differing(earlier.value, columns, cells) : undefined;
    if (then !== undefined && then.length < changes.length) changes = then;
  }
  const own = now.filter((column) => changes.includes(column));
  return { own, isLater: own.length < now.length };
}

/** Whether the row says what stood in a record before somebody deleted it. */
export async function isOfDeleted(
  reach: Pick<Reach, 'history'>,
  name: KeyName,
  columns: readonly Column[],
  cells: readonly Cell[],
): Promise<boolean> {
  const { versions } = await reach.history(name);
  return versions.some(({ value }) => {
    const earlier = value && encodeValue(value);
    return earlier?.encoding === 'utf8' && differing(earlier.value, columns, cells)?.length === 0;
  });
}
