/** Hides conflicts between a move and a late edit from lists, because members resolve them automatically. */
import type { IndexEntry, ReadOutcome } from '../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { movedTo } from '../moves/index.ts';

type Counts = Pick<IndexEntry, 'live' | 'siblings'>;

/** Reads only the keys that have both a value and a deletion. A key that cannot be read stays in the list. */
export async function withoutLateEdits<Row>(
  keys: Keys,
  rows: readonly Row[],
  describe: (row: Row) => readonly [bucket: string, entry: Counts & { readonly key: string }],
): Promise<readonly Row[]> {
  const suspects = rows.flatMap((row) => {
    const [bucket, { key, live, siblings }] = describe(row);
    return live > 0 && live < siblings && mergesAutomatically(keys, bucket) ? [{ row, name: { bucket, key } }] : [];
  });
  if (suspects.length === 0) return rows;
  const late = new Set<Row>();
  await eachLimit(suspects, UNSIZED_KEYS, async ({ row, name }) => {
    const read = await keys.read(name).catch(() => undefined);
    if (read !== undefined && (await isLateEdit(keys, name, read))) late.add(row);
  });
  return rows.filter((row) => !late.has(row));
}

/** Whether every value in `read` is a late edit that is about to be carried to its record's new key. */
export async function isLateEdit(keys: Keys, name: KeyName, read: ReadOutcome): Promise<boolean> {
  return read.siblings.length > 1 && (await movedTo(keys, name, read).catch(() => undefined)) !== undefined;
}
