/** `get` and `history` as clients see them: both follow moves. */
import type { HistoryOutcome, ReadOutcome } from '../../../p2p/index.ts';
import type { HistoryResult, KeyName, Params, ReadResult, RecordMove } from '../../contract/index.ts';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { withOwners } from '../../base/engine/away.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import {
  execute,
  readKeyOutcome,
  toBy,
  toHistoryResult,
  toIso,
  toReadResult,
  unlessRefused,
  whoIn,
} from '../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../base/engine/time-limit.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import type { CountedRead } from '../../base/formats/entity-tags.ts';
import { hasMovements } from '../../base/formats/movements.ts';
import { aligned, alignedDeleted, alignedRead, counted, needsAligning } from './record/counted.ts';
import { withSides } from './disputes/dispute.ts';
import { hasAmendments } from './disputes/field-marks.ts';
import { mergeExpired } from './deleted/expired.ts';
import { hidesEdits, mergeDeleted } from './deleted/survivors.ts';
import { readKeyHistory } from './record/lineage.ts';
import { contextOf } from '../../base/formats/versions.ts';
import { hasQuestions } from './record/marks.ts';
import { isFollowedIn, type MovePorts, movePortsOf } from './ports.ts';
import { movedTo, findRivalMoveTarget, loadHistoryTrail } from './lookup/trail.ts';
import { moverOf } from './lookup/movers.ts';
import type { Move } from './record/move-log.ts';
import { listParents } from './lookup/parents.ts';
import { isDeparture } from './moving/writes.ts';

type Merge = NonNullable<HistoryOutcome['merge']>;

/**
 * Reads a key after merging its expired and deleted edits. A write with the read's context would drop them unseen.
 * @param reader Reads the key itself.
 */
export async function readSettled(engine: Engine, params: Params<'get'>, reader = engine): Promise<ReadOutcome> {
  const read = await readKeyOutcome(reader, params);
  if (params.here === true || params.ownCopy === true || !(read.expiries ?? hidesEdits(read.siblings))) return read;
  const name = { bucket: params.bucket, key: params.key };
  const ports = movePortsOf(openKeys(engine, { timeoutMs: params.timeoutMs }));
  // No notice announces an expiry that release 0.4 has left unmerged.
  if (read.expiries !== undefined) await unlessRefused(mergeExpired(ports, name));
  for (let left = read.siblings.length; left > 1; left -= 1)
    if ((await unlessRefused(readKeyHistory(ports, name).then((key) => mergeDeleted(ports, key)))) !== 'changed') break;
  return readKeyOutcome(reader, params);
}

/** `readSettled` for a client's get, which no condition rests on. */
export function readForClient(engine: Engine, params: Params<'get'>): Promise<ReadOutcome> {
  const mayExcuse = params.here !== true && params.ownCopy !== true && engine.bucketSettings(params.bucket).n === 'all';
  return readSettled(engine, params, mayExcuse ? excusingSignedOff(engine) : engine);
}

/** Reads a key. Concurrent changes of counts are added up, before any member has merged them. */
export async function readCounted(engine: Engine, params: Params<'get'>): Promise<CountedRead> {
  const read = await readForClient(engine, params);
  if (!needsAligning(read) && !hasAmendments(read)) return read;
  if (params.base !== false) return withCounts(withTimeLimit(engine, params), params, read);
  // Only the base tells equal stocktakings from counts that can be added up.
  const { rounds: _, isBaseOld: __, ...summed } = await readCounted(engine, { ...params, base: true });
  return { ...summed, base: undefined };
}

/** Gives each sibling the movements of counts and the amendments that it lacks. */
export async function withCounts(engine: KeyEngine, { bucket, key }: KeyName, read: ReadOutcome): Promise<CountedRead> {
  if (!needsAligning(read) && !hasAmendments(read)) return read;
  const ports = movePortsOf(openKeys(engine));
  const shown = await withMovements(ports, { bucket, key }, read);
  return shown.summed ? shown : ((await withSides(ports, { bucket, key }, read, shown)) ?? shown);
}

/** Returns the read unchanged if members do not merge in this bucket, or if a move is still arriving. */
async function withMovements(ports: MovePorts, name: KeyName, read: ReadOutcome): Promise<CountedRead> {
  if (!needsAligning(read) || !isFollowedIn(ports, name.bucket)) return read;
  const aligned = await alignedRead(ports, name, read).catch(() => undefined);
  if (aligned?.sum === undefined) return aligned?.read ?? read;
  const { rounds: _, isBaseOld: __, ...rest } = read;
  const summed = read.siblings.map(({ dot }) => dot);
  return { ...rest, siblings: [aligned.sum.version], base: undefined, withHidden: contextOf(read), summed };
}

/** Converts a read, and adds where the key's note went. A log that cannot be read does not fail the read. */
export async function withMoves(engine: Engine, params: Params<'get'>, read: CountedRead): Promise<ReadResult> {
  const result = withOwners(
    engine,
    params.bucket,
    withSloppyMark(engine, params.bucket, toReadResult(read, whoIn(engine))),
  );
  if (!read.siblings.some((one) => isDeparture(one) || hasQuestions(one.past))) return result;
  const ports = movePortsOf(openKeys(engine, { timeoutMs: params.timeoutMs }));
  const name = { bucket: params.bucket, key: params.key };
  const [to, otherTitle] = await Promise.all(
    [movedTo, findRivalMoveTarget].map((find) => find(ports, name, read).catch(() => undefined)),
  );
  return { ...result, ...(to && { movedTo: to }), ...(otherTitle && { otherTitle }) };
}

/** A bucket that every device stores has no fallbacks, so its setting has no effect. */
function withSloppyMark(engine: Engine, bucket: string, result: ReadResult): ReadResult {
  if (result.away === undefined) return result;
  const { sloppy, n } = engine.bucketSettings(bucket);
  return sloppy && n !== 'all' ? { ...result, sloppy } : result;
}

/** Converts a stored read to what a client's get returns. */
export async function showRead(
  engine: Engine,
  params: KeyName & Pick<Params<'get'>, 'timeoutMs'>,
  read: ReadOutcome,
): Promise<ReadResult> {
  return withMoves(engine, params, await withCounts(withTimeLimit(engine, params), params, read));
}

export async function readHistoryAcrossMoves(
  engine: Engine,
  { parents, ...params }: Params<'history'>,
): Promise<HistoryResult> {
  const history = await execute(excusingSignedOff(engine), { kind: 'history', ...params }, 'history');
  const ports = movePortsOf(openKeys(engine, { timeoutMs: params.timeoutMs }));
  const name = { bucket: params.bucket, key: params.key };
  const trail = await loadHistoryTrail(ports, name, {
    ...history,
    versions: await alignedDeleted(ports, name, history),
  });
  const merge = trail.merge && (await withAlignedInputs(ports, name, trail.merge));
  const result = toHistoryResult(
    { ...trail, ...(merge && { merge }), ...(parents === true && listParents(trail)) },
    whoIn(engine),
  );
  const moves = await Promise.all((parents === true ? (trail.moves ?? []) : []).map((move) => showMove(engine, move)));
  return withOwners(engine, params.bucket, markedIfRemoved(engine, { ...result, ...(moves.length > 0 && { moves }) }));
}

async function showMove(engine: Engine, move: Move): Promise<RecordMove> {
  const by = await moverOf(engine, move);
  return { from: move.from, to: move.to, at: toIso(move.at), ...(by !== undefined && toBy(by, whoIn(engine))) };
}

/** Aligns the inputs of a merge. Undoing the merge writes them again, which must not revert any movement. */
async function withAlignedInputs(ports: MovePorts, name: KeyName, merge: Merge): Promise<Merge> {
  if (!merge.versions.some(({ past }) => hasMovements(past))) return merge;
  const inputs = await Promise.all(merge.versions.map((version) => counted(ports, name, version)));
  const base = merge.base && aligned(await counted(ports, name, merge.base), inputs).version;
  return { ...merge, versions: inputs.map((one) => aligned(one, inputs).version), ...(base && { base }) };
}
