/** Finds the records that the files and rows of an export were made of. */
import { type CausalContext, MOVES_BUCKET, type ReadOutcome, type ReadSibling, union } from '../../../p2p/index.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import type { KeyName } from '../../contract/index.ts';
import {
  hasAnyLeft,
  isSharedOrigin,
  locate,
  type Located,
  movesFrom,
  resolveRecordOrigin,
} from '../../data/moves/identity.ts';
import { contextOf, isLive } from '../../base/formats/versions.ts';
import { closingMarks, marksToRestore } from '../../data/moves/write-marks.ts';
import type { MovePorts } from '../../data/moves/ports.ts';
import type { Revival } from '../../data/moves/deleted/revive.ts';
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
  ports: MovePorts,
  version: KeyName & { readonly dot: string; readonly record: string },
): Promise<ExportedRecord | undefined> {
  const origin = version.record;
  const found = await locate(ports, { ...version, origin });
  // An origin that derives from the key alone also names unrelated records, such as those of another team.
  const isShared = found.state !== 'unknown' && isSharedOrigin(version, origin);
  return isShared && !(await descendsFrom(ports, found.name, found.read, version)) ? undefined : { origin, found };
}

/** The marks that make a write over a key's deletions a version of the record `origin`. */
export async function returningMarks(
  ports: MovePorts,
  { name, read, origin, revival }: Returning,
  job: string,
): Promise<CausalContext> {
  if (revival !== undefined) return revival.marks;
  const over = contextOf(read);
  // A key can be empty more than once, and each return to it needs a birth of its own.
  const seed = read.siblings.map(({ dot }) => dot).join() || job;
  const marks = await marksToRestore(ports, name, over, origin, origin + seed);
  return union(marks, closingMarks(union(over, marks)));
}

/** The moves away from a key. A team that has moved nothing makes no read. */
export async function knownMoves(ports: MovePorts, name: KeyName): ReturnType<typeof movesFrom> {
  if (!isSetUp(ports, MOVES_BUCKET)) return [];
  try {
    return await movesFrom(ports, name);
  } catch (error) {
    // A log that was set up offline may have no reachable owner. The key itself shows whether a record has left it.
    if (!hasCode(error, 'QUORUM_UNREACHABLE') || hasAnyLeft(contextOf(await ports.keys.read(name)))) throw error;
    return [];
  }
}

/** For an export without origins, finds the record that has vacated a key and has had the exported value. */
export async function locateByValue(
  ports: MovePorts,
  name: KeyName,
  matches: (versions: readonly ReadSibling[]) => boolean | Promise<boolean>,
): Promise<ExportedRecord | undefined> {
  const moves = await knownMoves(ports, name);
  if (moves.length === 0 || (await ports.keys.read(name)).siblings.some(isLive)) return undefined;
  for (const { context: past } of moves.toReversed()) {
    const origin = await resolveRecordOrigin(ports, name, { past });
    if (origin === undefined) continue;
    const found = await locate(ports, { ...name, origin });
    if (found.state !== 'live') continue;
    const { versions } = await historyAcrossMoves(ports, found.name);
    if (await matches([...found.siblings, ...versions].filter(isLive))) return { origin, found };
  }
  return undefined;
}
