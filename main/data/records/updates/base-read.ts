/** The read that an update builds on, with its offline fallback. */
import type { ReadOutcome } from '../../../../p2p/index.ts';
import type { KeyName, ReadOptions, WriteOptions, WriteResult } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { execute, expect } from '../../../base/engine/outcomes.ts';
import { readForWrite, readOptionsOf } from '../../../shared/reads.ts';
import { readSettled } from '../../reads/get.ts';

type Request = KeyName & WriteOptions & Pick<ReadOptions, 'r'>;

export interface Comparison {
  readonly read: ReadOutcome;
  /** The options with which the next comparison cannot miss the write. */
  readonly quorum: Pick<WriteOptions, 'w' | 'sloppy' | 'fallback'>;
  /** Fields for the answer. `maybeStale` is set if the comparison may have missed a majority's write. */
  readonly staleness: Pick<WriteResult, 'maybeStale'>;
}

/**
 * Reads for a condition: from a majority of the owners or, with a fallback, from as many copies as have answered.
 * @throws ApiError `QUORUM_UNREACHABLE`.
 */
export async function readToCompare(engine: Engine, request: Request): Promise<Comparison> {
  const fallback = request.w === 'any' || request.fallback === true;
  const outcome = await engine.execute({ kind: 'get', ...getOf(request), r: 'quorum', sloppy: false });
  if (outcome.kind === 'unreachable' && fallback) {
    const r = outcome.acks > 1 ? outcome.acks : 'one';
    const read = await execute(engine, { kind: 'get', ...getOf(request), r, policy: 'available' }, 'read');
    return { read, quorum: { w: 'any' }, staleness: { maybeStale: true } };
  }
  const read = expect(outcome, 'read');
  const { w = engine.bucketSettings(request.bucket).w } = request;
  const isAboveMajority = w === 'all' || (typeof w === 'number' && w > read.needed);
  return {
    read,
    quorum: { w: isAboveMajority ? w : 'quorum', sloppy: false, fallback },
    staleness: read.ownersChanging === true ? { maybeStale: true } : {},
  };
}

/**
 * Reads with the request's own quorum, or from one copy if the write accepts a single copy.
 * @param ignoresValues Skips the merge base, and the merge of expired and deleted edits.
 * @throws ApiError `QUORUM_UNREACHABLE`.
 */
export function readToChange(engine: Engine, request: Request, ignoresValues = false): Promise<ReadOutcome> {
  const get = { ...getOf(request), ...(request.r !== undefined && { r: request.r }) };
  return readForWrite(request, (choice) =>
    ignoresValues
      ? execute(engine, { kind: 'get', ...get, base: false, ...choice }, 'read')
      : readSettled(engine, { ...get, ...choice }),
  );
}

/** Merges the copies of all owners that answer. */
export function readAllCopies(engine: Engine, request: Request): Promise<ReadOutcome> {
  return execute(engine, { kind: 'get', ...getOf(request), r: 'one', base: false, policy: 'thorough' }, 'read');
}

function getOf(request: Request): KeyName & Pick<WriteOptions, 'sloppy' | 'timeoutMs'> {
  return { bucket: request.bucket, key: request.key, ...readOptionsOf(request) };
}
