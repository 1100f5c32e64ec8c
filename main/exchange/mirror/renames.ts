/** Recognizes files that were renamed on disk, and moves their keys. */
import { HISTORY_KEYS } from '../../base/engine/groups.ts';
import { hashOfChunks } from '../../base/formats/content-hash.ts';
import type { KeyName } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { hasCode } from '../../shared/reads.ts';
import { findFolderRenames } from './folder-renames.ts';
import type { Change, Entry } from './ledger.ts';
import { isCopyName, type Names } from './names.ts';
import type { Stat } from './ports.ts';
import { movedEntry, locateEntryRecord, unlinked, unrelatedEntry } from './records.ts';
import type { Workspace } from './workspace.ts';

/** A move that fails with one of these codes would fail again. */
const REFUSED = ['BAD_REQUEST', 'NOT_FOUND', 'KEY_EXISTS', 'HAS_SIBLINGS'] as const;

/** Pairs missing files with new ones: by the file's identity, or else by content that nothing rivals. */
export async function findRenames(
  { disk }: Workspace,
  missing: readonly Entry[],
  added: ReadonlyMap<string, Stat>,
): Promise<ReadonlyMap<Entry, string>> {
  const pairs = new Map<Entry, string>();
  if (missing.length === 0) return pairs;
  const pair = (traits: ReadonlyMap<string, string>, traitOf: (entry: Entry) => string): void => {
    const paths = uniqueBy(traits.keys(), (path) => traits.get(path) ?? '');
    const unpaired = missing.filter((entry) => !pairs.has(entry));
    for (const [trait, entry] of uniqueBy(unpaired, traitOf)) {
      const path = paths.get(trait);
      // A conflict copy that gets an ordinary name is a new file.
      if (path !== undefined && isCopyName(path) === isCopyName(entry.path)) pairs.set(entry, path);
    }
  };
  pair(new Map([...added].map(([path, { id }]) => [path, id])), ({ id }) => id);
  const paired = new Set(pairs.values());
  const sizes = new Set(missing.filter((entry) => !pairs.has(entry)).map(({ size }) => size));
  const hashes = new Map<string, string>();
  for (const [path, { size }] of added)
    if (size > 0 && sizes.has(size) && !paired.has(path))
      hashes.set(path, await hashOfChunks(disk.read(path)).catch(() => ''));
  pair(hashes, ({ hash }) => hash);
  return pairs;
}

/** Gives an entry its new path. `undefined` if another file has the new key. */
export function renamed(space: Workspace, names: Names, entry: Entry, path: string): Change | undefined {
  const key =
    entry.role === 'main' ? names.keyAfterRename({ ...entry, key: entry.movesTo ?? entry.key }, path) : entry.key;
  if (key !== entry.key && space.ledger.of(key).length > 0) return undefined;
  return {
    ...unlinked(space, entry, key),
    set: [
      { ...entry, path, hasReusedPath: undefined, movedFrom: undefined, movesTo: key === entry.key ? undefined : key },
    ],
  };
}

/**
 * Moves the keys of renamed files whose content is stored. A renamed folder takes all its keys along.
 * @param isSettling Missing files may be about to be recognized as renamed or deleted, so their folder waits.
 */
export async function moveKeys(space: Workspace, stored: readonly Entry[], isSettling: boolean): Promise<void> {
  if (stored.length === 0) return;
  const { bucket, team } = space;
  const named = (key: string): KeyName => ({ bucket, key });
  const rest = new Set(stored);
  for (const { from, to, entries } of findFolderRenames(space, stored)) {
    if (entries.some(({ movesTo }) => movesTo === undefined)) {
      if (isSettling) for (const entry of entries) rest.delete(entry);
      continue;
    }
    const keys = new Set(await team.moveFolder(named(from), named(to), new Set(entries.map(({ key }) => key))));
    const moved = entries.filter(({ key }) => keys.has(key));
    await linkMoved(space, moved, new Map());
    for (const entry of moved) rest.delete(entry);
  }
  const items = [...rest].map(({ key, movesTo = key }) => ({ from: named(key), to: named(movesTo) }));
  if (items.length > 0) await linkMoved(space, [...rest], await team.move(items));
}

/** Links files to their new keys. `errors` has the error of each key that was not moved. */
async function linkMoved(
  space: Workspace,
  entries: readonly Entry[],
  errors: ReadonlyMap<string, unknown>,
): Promise<void> {
  const { ledger, unstored, changed } = space;
  const changes: Change[] = [];
  await eachLimit(entries, HISTORY_KEYS, async (entry) => {
    const { path, key, movesTo = key } = entry;
    const error = errors.get(key);
    if (error !== undefined && !REFUSED.some((code) => hasCode(error, code))) return unstored.add(path, error);
    unstored.delete(path);
    changed.add(key).add(movesTo);
    const found = await locateEntryRecord(space, entry).catch(() => undefined);
    const moved = found && (await movedEntry(space, entry, found).catch(() => undefined));
    if (error === undefined) {
      const next = moved?.key === movesTo ? moved : unrelatedEntry(entry, movesTo);
      return void changes.push({ set: [{ ...next, movesTo: undefined }] });
    }
    // A teammate, or a job before a crash, has moved the record. The rename continues from there.
    if (found?.state === 'live' && moved !== undefined && ledger.of(moved.key).length === 0)
      return void changes.push({ set: [{ ...moved, movesTo: moved.key === movesTo ? undefined : movesTo }] });
    // After a refusal the file counts as new, and joins whatever has its key.
    changes.push({ drop: [path] });
  });
  await ledger.commit(...changes);
}

/** The items whose trait is not empty, and belongs to no other item. */
function uniqueBy<T>(items: Iterable<T>, traitOf: (item: T) => string): ReadonlyMap<string, T> {
  const unique = new Map<string, T>();
  const shared = new Set(['']);
  for (const item of items) {
    const trait = traitOf(item);
    if (unique.delete(trait)) shared.add(trait);
    if (!shared.has(trait)) unique.set(trait, item);
  }
  return unique;
}
