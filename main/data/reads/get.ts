/** A key as clients see it: with its deleted edits, summed counts, the sides of its conflict, and its new key. */
import type { ReadOutcome } from '../../../p2p/index.ts';
import { alignedRead, needsAligning } from '../../base/formats/aligning.ts';
import type { KeyName, Params, ReadResult } from '../../contract/index.ts';
import { withOwners } from '../../base/engine/away.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { readKeyOutcome, toReadResult, whoIn } from '../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../base/engine/time-limit.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import type { CountedRead } from '../../base/formats/entity-tags.ts';
import { withSides } from '../disputes/dispute.ts';
import { hasAmendments } from '../../base/formats/amendments.ts';
import { contextOf } from '../../base/formats/versions.ts';
import { counted, findOtherKeys, recoverChanges } from '../moves/index.ts';

/**
 * Reads a key after merging its expired and deleted edits. A write with the read's context would drop them unseen.
 * @param reader Reads the key itself.
 */
export async function readSettled(engine: Engine, params: Params<'get'>, reader = engine): Promise<ReadOutcome> {
  const read = await readKeyOutcome(reader, params);
  const recovering = params.here === true || params.ownCopy === true ? undefined : recoverChanges(engine, params, read);
  return recovering === undefined ? read : recovering.then(() => readKeyOutcome(reader, params));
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
  const keys = openKeys(engine);
  const shown = await withMovements(keys, { bucket, key }, read);
  return shown.summed ? shown : ((await withSides(keys, { bucket, key }, read, shown)) ?? shown);
}

/** Returns the read unchanged if members do not merge in this bucket, or if a move is still arriving. */
async function withMovements(keys: Keys, name: KeyName, read: ReadOutcome): Promise<CountedRead> {
  if (!needsAligning(read) || !mergesAutomatically(keys, name.bucket)) return read;
  const aligned = await alignedRead(read, counted.bind(undefined, keys, name)).catch(() => undefined);
  if (aligned?.sum === undefined) return aligned?.read ?? read;
  const { rounds: _, isBaseOld: __, ...rest } = read;
  const summed = read.siblings.map(({ dot }) => dot);
  return { ...rest, siblings: [aligned.sum.version], base: undefined, withHidden: contextOf(read), summed };
}

/** Converts a read, and adds where the key's record went. */
export async function withMoves(engine: Engine, params: Params<'get'>, read: CountedRead): Promise<ReadResult> {
  const result = withOwners(
    engine,
    params.bucket,
    withSloppyMark(engine, params.bucket, toReadResult(read, whoIn(engine))),
  );
  const finding = findOtherKeys(engine, params, read);
  return finding === undefined ? result : { ...result, ...(await finding) };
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
