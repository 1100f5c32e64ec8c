/** Finds the records that the files and rows of an export were made of. */
import { type CausalContext, MOVES_BUCKET, type ReadOutcome, type ReadSibling, union } from '../../../p2p/index.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import type { Keys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { contextOf, isLive } from '../../base/formats/versions.ts';
import {
  hasAnyLeft,
  isSharedOrigin,
  movesFrom,
  type Revival,
  locate,
  type Located,
  closingMarks,
  resolveRecordOrigin,
  marksToRestore,
} from '../../data/moves/index.ts';
import { hasCode } from '../../shared/reads.ts';
import { descendsFrom, historyAcrossMoves } from './ancestry.ts';

export interface ExportedRecord {
  readonly origin: string;
  readonly found: Located;
}

interface Returning {
  readonly name: KeyName;
  readonly read: ReadOutcome;
  readonly origin: string;
  readonly revival?: Revival;
}

/** Finds a record by the origin in an export's manifest. */
export async function locateExported(
  keys: Keys,
  version: KeyName & { readonly dot: string; readonly record: string },
): Promise<ExportedRecord | undefined> {
  const origin = version.record;
  const found = await locate(keys, { ...version, origin });
  // An origin that derives from the key alone also names unrelated records, such as those of another team.
  const isShared = found.state !== 'unknown' && isSharedOrigin(version, origin);
  return isShared && !(await descendsFrom(keys, found.name, found.read, version)) ? undefined : { origin, found };
}

/** The marks that make a write over a key's deletions a version of the record `origin`. */
export async function returningMarks(
  keys: Keys,
  { name, read, origin, revival }: Returning,
  job: string,
): Promise<CausalContext> {
  if (revival !== undefined) return revival.marks;
  const over = contextOf(read);
  // A key can be empty more than once, and each return to it needs a birth of its own.
  const seed = read.siblings.map(({ dot }) => dot).join() || job;
  const marks = await marksToRestore(keys, name, over, origin, origin + seed);
  return union(marks, closingMarks(union(over, marks)));
}

/** The moves away from a key. A team that has moved nothing makes no read. */
export async function knownMoves(keys: Keys, name: KeyName): ReturnType<typeof movesFrom> {
  if (!isSetUp(keys, MOVES_BUCKET)) return [];
  try {
    return await movesFrom(keys, name);
  } catch (error) {
    // A log that was set up offline may have no reachable owner. The key itself shows whether a record has left it.
    if (!hasCode(error, 'QUORUM_UNREACHABLE') || hasAnyLeft(contextOf(await keys.read(name)))) throw error;
    return [];
  }
}

/** For an export without origins, finds the record that has vacated a key and has had the exported value. */
export async function locateByValue(
  keys: Keys,
  name: KeyName,
  matches: (versions: readonly ReadSibling[]) => boolean | Promise<boolean>,
): Promise<ExportedRecord | undefined> {
  const moves = await knownMoves(keys, name);
  if (moves.length === 0 || (await keys.read(name)).siblings.some(isLive)) return undefined;
  for (const { context: past } of moves.toReversed()) {
    const origin = await resolveRecordOrigin(keys, name, { past });
    if (origin === undefined) continue;
    const found = await locate(keys, { ...name, origin });
    if (found.state !== 'live') continue;
    const { versions } = await historyAcrossMoves(keys, found.name);
    if (await matches([...found.siblings, ...versions].filter(isLive))) return { origin, found };
  }
  return undefined;
}
