/** Gives each record of a line its backed-up values again, under the key that it has now. */
import { randomUUID } from 'node:crypto';
import { EMPTY_CONTEXT, union, unionOf } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import type { KeyName } from '../../contract/index.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import {
  beforeRelinking,
  locate,
  type Located,
  stillArriving,
  moveUntraced,
  revive,
  unusedKey,
  folderMarksIn,
  type BackedUp,
} from '../../data/moves/index.ts';
import { keyId } from '../../shared/same-key.ts';
import type { KeyLine } from './backup-line.ts';
import type { KeyImportInit } from './key-import.ts';
import { isSameHeldValue, overwriteFromBackup } from './overwrite.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';

export interface RestoreSupersededInit extends KeyImportInit {
  /** Journals its writes. */
  readonly reach: Keys;
  readonly dryRun: boolean;
  /** A wall time. A record that somebody else has written since is left as it is. */
  readonly keepsAfter: number;
}

interface Wanted {
  readonly version: BackedUp;
  readonly found: Located;
}

/**
 * @returns The number of values that were written, or that a dry run would write.
 * @throws ApiError if a record cannot be found or written now.
 */
export async function restoreSuperseded(
  init: RestoreSupersededInit,
  line: KeyLine,
  isForeign: boolean,
): Promise<number> {
  const { ports, records } = init;
  const now = await ports.read({ bucket: line.bucket, key: line.key });
  const wanted = new Map<string, Wanted[]>();
  for (const sibling of line.siblings.filter(isLive)) {
    const version = await records.identify(line, sibling, isForeign);
    const found = await records.find(version, now);
    if (found.state === 'unknown' && found.isArriving) throw stillArriving();
    const id = `${found.state === 'live'} ${keyId(nameOf({ version, found }))}`;
    if (found.state !== 'departed') wanted.getOrInsert(id, []).push({ version, found });
  }
  let written = 0;
  for (const group of wanted.values()) {
    const [first] = group;
    if (first === undefined) continue;
    const write = first.found.state === 'live' ? overwrite : undelete;
    written += await ports.inTurn(nameOf(first), () => write(init, first, group));
  }
  return written;
}

async function overwrite(init: RestoreSupersededInit, first: Wanted, group: readonly Wanted[]): Promise<number> {
  const { ports, reach, dryRun, keepsAfter } = init;
  const name = nameOf(first);
  const values = group.map(({ version }) => version.sibling);
  const own = group.flatMap(({ found }) => (found.state === 'unknown' ? [] : found.siblings));
  const isSame = (one: (typeof own)[number]): boolean => isSameHeldValue(one, first.version.sibling);
  if (own.length === 1 && (own.some(isSame) || (await beforeRelinking(ports, name, own)).some(isSame))) return 0;
  const all = first.found.state === 'unknown' ? [] : first.found.read.siblings;
  const isShared =
    mergesAutomatically(ports, name.bucket) &&
    all.some((one) => isLive(one) && !own.some(({ dot }) => dot === one.dot));
  const written = await overwriteFromBackup(reach, name, values, {
    dryRun,
    keepsAfter,
    // A deletion must not replace an equal write that it has not seen. Only these buckets merge the two writes.
    ...(mergesAutomatically(ports, name.bucket) && { nonce: randomUUID() }),
    ...(isShared && { only: covering(own) }),
  });
  if (written > 0) init.onChange({ ...name, becomes: 'earlier' });
  return written;
}

/** The record returns under a free key if another record has its title. */
async function undelete(init: RestoreSupersededInit, first: Wanted, group: readonly Wanted[]): Promise<number> {
  const { ports, reach, dryRun, keepsAfter } = init;
  const { version, found } = first;
  const values = group.map((one) => one.version.sibling);
  if (found.state !== 'unknown' && found.siblings.some(({ writtenAt }) => writtenAt > keepsAfter)) return 0;
  let name = nameOf(first);
  const isTaken = (await ports.read(name)).siblings.some(isLive);
  if (version.origin !== undefined && init.hasOrigins(name.bucket)) {
    if (!dryRun) name = await reviveAt(init, { ...name, origin: version.origin }, isTaken, group);
    else if (isTaken) name = await unusedKey(ports, name);
  } else {
    // Without origins, a key is the only identity of a record that has left no trace.
    if (isTaken && found.state === 'unknown') return overwrite(init, first, group);
    if (isTaken)
      name = await unusedKey(ports, name, (held) =>
        held.every((one) => values.some((value) => isSameHeldValue(one, value))),
      );
    if ((await overwriteFromBackup(reach, name, values, { dryRun, keepsAfter })) === 0) return 0;
  }
  init.onChange({ ...name, becomes: 'back' });
  await init.onMoved(version.name, name);
  return values.length;
}

async function reviveAt(
  { ports, reach }: RestoreSupersededInit,
  { origin, ...name }: KeyName & { readonly origin: string },
  isTaken: boolean,
  group: readonly Wanted[],
): Promise<KeyName> {
  const isUntraced = isTaken && (await locate(ports, { ...name, origin })).state === 'unknown';
  const to = isUntraced ? await moveUntraced(ports, name, origin) : name;
  const marks = unionOf(group.flatMap(({ version }) => (version.isForeign ? [] : folderMarksIn(version.past))));
  // An undo deletes the record again, and leaves the writes that gave it a free key.
  const write: Keys['write'] = (put) =>
    writeKind(put) === 'revive'
      ? reach.write({ ...put, past: union(put.past ?? EMPTY_CONTEXT, marks) })
      : ports.write(put);
  return revive({ ...ports, write }, to, origin, { contents: group.map(({ version }) => version.sibling) });
}

function nameOf({ version, found }: Wanted): KeyName {
  return found.state === 'unknown' ? version.name : found.name;
}
