/** Resolves a conflict by giving versions keys of their own. A large file's new key refers to the same parts. */
import { asLastChanged, type ReadSibling } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import { readSides } from '../../data/disputes/dispute.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import {
  unusedKey,
  alignedApart,
  followAndSeparate,
  separateRecord,
  stepWriteId,
  replaceVersions,
} from '../../data/moves/index.ts';
import { withCounts } from '../../data/reads/get.ts';
import { entryOf, type WriteEntry } from '../../data/undo/journal.ts';
import { describeMerge } from '../../data/undo/revert-merge.ts';
import { t } from '../../shared/messages/errors.ts';

export interface KeepBoth extends KeyName {
  readonly dot: string;
  readonly others?: readonly string[];
}

/** Lets a job follow the work. */
export interface KeepBothObserver {
  /** Called before the first write, with the siblings that will leave the key. */
  begin(others: readonly string[]): Promise<void>;
  /** Called before each write that is no move; the move log records those. */
  journal(entry: WriteEntry): Promise<void>;
  /** Called with each new key. It throws to stop the work. */
  added(key: string): void;
}

/**
 * Moves the other records away, and copies the other versions of the kept record. If it is interrupted, the conflict
 * remains, and a second call finds the new keys. A sibling that is not named in `others` stays, and one with the kept
 * value is merged into the kept record.
 * @param writerOf Returns the name of a member for the new key, as in `Budget (Ben).xlsx`.
 * @throws ApiError `CHANGED_MEANWHILE` if a named version is no longer a sibling.
 */
export async function keepBoth(
  ports: Keys,
  { dot, others, ...name }: KeepBoth,
  writerOf: (member: string) => string,
  observer?: KeepBothObserver,
): Promise<readonly string[]> {
  const read = await ports.read(name);
  const sides = await readSides(ports, name, read);
  const siblings = sides ?? read.siblings;
  const kept = siblings.find((one) => one.dot === dot && isLive(one));
  const rest = siblings.filter((one) => one !== kept && (others?.includes(one.dot) ?? true));
  if (kept === undefined || others?.some((other) => !siblings.some((one) => one.dot === other)) === true)
    throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
  if (rest.length === 0) return [];
  await observer?.begin(rest.map((one) => one.dot));
  const [stem, extension] = splitExtension(name.key);
  const keys: string[] = [];
  const live = siblings.filter(isLive);
  const shown = sides ?? (await Promise.all(live.map((one) => alignedApart(ports, name, read, one))));
  const aligned = (one: ReadSibling): ReadSibling => shown.find((other) => other.dot === one.dot) ?? one;
  const own = aligned(kept);
  const copied = [own];
  const moved: ReadSibling[] = [];
  for (const sibling of rest.filter(isLive)) {
    if (moved.includes(sibling)) continue;
    const version = aligned(sibling);
    if (copied.some((one) => hasSameValue(one, version))) continue;
    const writer = writerOf(asLastChanged(version).writtenBy).replaceAll('/', '-');
    const wanted = { bucket: name.bucket, key: writer === '' ? name.key : `${stem} (${writer})${extension}` };
    const separated = await separateRecord(ports, name, read, { version: sibling, wanted, movable: rest });
    if (separated === undefined) copied.push(version);
    else moved.push(...separated.siblings);
    const { key } = separated?.to ?? (await writeCopy(ports, wanted, version, observer));
    keys.push(key);
    observer?.added(key);
  }
  const replaced = [kept, ...rest.filter((one) => !moved.includes(one))];
  if (replaced.length > 1) {
    const id = replaced.map((one) => one.dot);
    const { base, isBaseOld } = await withCounts(ports.engine, name, read);
    // An undo writes the last version over the result, so that one continues the record.
    const before = [...copied.toReversed(), ...replaced.filter((one) => !isLive(one))];
    await observer?.journal({
      ...entryOf(name, read.siblings, own),
      // At a reused key, an old base belongs to the earlier record.
      ...describeMerge(stepWriteId(contentOf(own), id), before, { base: isBaseOld === true ? undefined : base }),
    });
    const step = { id, past: covering(replaced) };
    await replaceVersions(ports, { name, siblings: shown }, contentOf(own), step, { kind: 'copied', copies: copied });
  }
  // A move leaves its deletion beside the kept version.
  if (moved.length > 0) await followAndSeparate(ports, name, await ports.read(name));
  return keys;
}

/** Reuses the key of a copy that an undo has deleted. */
async function writeCopy(
  ports: Keys,
  wanted: KeyName,
  version: ReadSibling,
  observer?: KeepBothObserver,
): Promise<KeyName> {
  const isUndone = (one: ReadSibling): boolean => !isLive(one) && writeKind(one) === 'undo';
  const copy = await unusedKey(ports, wanted, (found) =>
    found.every((one) => hasSameValue(one, version) || isUndone(one)),
  );
  const { siblings } = await ports.read(copy);
  const undone = siblings.filter(isUndone);
  await observer?.journal(entryOf(copy, undone, version));
  await replaceVersions(ports, { name: copy, siblings }, contentOf(version), {
    id: ['both', version.dot],
    past: covering(undone),
  });
  return copy;
}

function contentOf({ value, contentType }: ReadSibling): Pick<ReadSibling, 'value' | 'contentType'> {
  return { value, contentType };
}
