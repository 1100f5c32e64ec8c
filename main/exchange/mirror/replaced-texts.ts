/** Lets a file's entry remember the texts that an editor may have loaded from its path. */
import { buffer } from 'node:stream/consumers';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { unless } from '../../base/disk/local-file.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import type { Entry } from './ledger.ts';
import { addShown, NO_TEXT } from './shown-versions.ts';
import { stagedPathOf } from './swaps.ts';
import { hashText, type HashedText } from './text-hashes.ts';
import { isVersion } from './versions.ts';
import type { Staged, Workspace } from './workspace.ts';

/** @param earlier The key's main file, or a conflict copy if the user has deleted that file. */
export async function withShown(space: Workspace, swap: Staged, earlier: Entry | undefined): Promise<Staged> {
  const { next } = swap;
  const last = next && (earlier ?? space.ledger.goneFrom(next.path));
  if (next === undefined || last === undefined) return swap;
  if (last.hash === next.hash) return { ...swap, next: { ...next, shown: last.shown } };
  const text = await readText(space, { path: stagedPathOf(space, swap), size: next.size });
  const onDisk = earlier && (await readText(space, earlier));
  const old = onDisk ?? (last.shown === undefined ? await findInHistory(space, last) : undefined);
  return { ...swap, next: { ...next, shown: addShown(last.shown, old, text) } };
}

/** The `shown` of a file that the mirror removes. */
export async function shownOfRemoved(space: Workspace, entry: Entry): Promise<Entry['shown']> {
  return addShown(entry.shown, await readText(space, entry));
}

/** Returns `undefined` for a missing file. */
async function readText(
  { disk }: Workspace,
  { path, size }: Pick<Entry, 'path' | 'size'>,
): Promise<HashedText | undefined> {
  if (size > VALUE_BYTES_MAX) return NO_TEXT;
  const bytes = await buffer(disk.read(path, { start: 0, end: size })).catch(unless('ENOENT', 'ENOTDIR'));
  return bytes && (hashText(bytes) ?? NO_TEXT);
}

/** The text of a missing file. `null` if the history no longer has it, or is unreachable. */
async function findInHistory(
  { bucket, team }: Workspace,
  { key, hash }: Pick<Entry, 'key' | 'hash'>,
): Promise<HashedText | null> {
  const history = await unlessUnreachable(team.moves.history({ bucket, key }));
  const versions = [...(history?.siblings ?? []), ...(history?.versions ?? [])].filter(isVersion);
  const found = versions.find(({ value }) => hashOfBytes(value) === hash);
  return found === undefined ? null : (hashText(found.value) ?? NO_TEXT);
}
