/** Answers questions about a record: which one it is, where it is, and where it has been. */
import { type CausalContext, EMPTY_CONTEXT, type ReadSibling } from '../../../../p2p/index.ts';
import { writeKind } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { hasMark, isLive } from '../../../base/formats/versions.ts';
import { locate } from './locate.ts';
import { arrivalsIn, byRank, departureMark, departuresIn, logOf } from '../record/marks.ts';
import { type Move, readMoves } from '../record/move-log.ts';
import { knownLineage, resolveRecordOrigin, originsOf, staysOf } from '../record/origin.ts';
import { stillArriving } from '../moving-keys.ts';
import { ARRIVING, type Located } from './sightings.ts';
import { findMove } from './trail.ts';

/** Whether the record has moved to another team. Also works without marks: below level 2, or without auto-merge. */
export function hasDeparted(found: Located): boolean {
  if (found.state !== 'deleted') return found.state === 'departed';
  return found.siblings.some((one) => writeKind(one) === 'depart');
}

/** The origins of the key's live records, sorted. */
export async function originsAt(keys: Keys, name: KeyName): Promise<readonly string[]> {
  const origins: string[] = [];
  for (const { past } of (await keys.read(name)).siblings.filter(isLive))
    origins.push(...originsOf(name, past, staysOf(await knownLineage(keys, name, past), past)));
  return [...new Set(origins)].sort();
}

/** Whether the origin derives from the key alone. Earlier records there, and those of other teams, share such an origin. */
export function isSharedOrigin(name: KeyName, origin: string): boolean {
  return originsOf(name, EMPTY_CONTEXT, ['']).includes(origin);
}

/** Finds the record of a version. @throws ApiError `QUORUM_UNREACHABLE` while one of its moves is arriving. */
export async function locateVersionRecord(
  keys: Keys,
  name: KeyName,
  version: Pick<ReadSibling, 'past'>,
  knownOrigin?: string,
): Promise<{ readonly origin: string; readonly found: Located }> {
  const origin = knownOrigin ?? (await resolveRecordOrigin(keys, name, version));
  const found = origin === undefined ? ARRIVING : await locate(keys, { ...name, origin });
  if (origin === undefined || found === ARRIVING) throw stillArriving();
  return { origin, found };
}

/** The moves away from a key or its `hashOfKey`, oldest first. With `seen`, only those that this context has seen. */
export async function movesFrom(keys: Keys, key: KeyName | string, seen?: CausalContext): Promise<Move[]> {
  const moves = await readMoves(keys, typeof key === 'string' ? key : logOf(key));
  return moves.filter((move) => seen === undefined || hasMark(seen, departureMark(move)));
}

/** The key from which a move has copied this version. */
export async function findMoveSource(keys: Keys, { past }: ReadSibling): Promise<KeyName | undefined> {
  const [arrival] = arrivalsIn(past).toSorted(byRank);
  return arrival && (await findMove(keys, arrival))?.from;
}

/** Whether the version's record came to `name` directly from `from`. This needs no entry in the log of `from`. */
export async function cameFrom(keys: Keys, name: KeyName, { past }: ReadSibling, from: KeyName): Promise<boolean> {
  return (await knownLineage(keys, name, past)).arrivalsOf(past).some(({ log }) => log === logOf(from));
}

/** Whether a record has moved away from a key between two of its contexts. */
export function hasAnyLeft(now: CausalContext, since = EMPTY_CONTEXT): boolean {
  return departuresIn(now).some((id) => !hasMark(since, departureMark({ id })));
}

/** Whether a record was created at a key, or moved there, between two of its contexts. */
export function hasAnyArrived(now: CausalContext, since = EMPTY_CONTEXT): boolean {
  return arrivalsIn(now).length > arrivalsIn(since).length;
}
