/**
 * Conditional writes. docs/design/quorums.md explains why they have one winner at a member, and are no lock in a team.
 *
 *     wait for the key's turn ─► read from a majority of owners ─► compare ─► write to a majority of owners
 */
import { randomUUID } from 'node:crypto';
import { dotInToken, writesWithId, type ReadOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Conditions, KeyName, ReadResult, WriteOptions, WriteResult } from '../../contract/index.ts';
import { engineOf, type EngineHost } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { execute, expect } from '../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../base/engine/time-limit.ts';
import { listsTag, mismatchOf, tagList, tagOfDot } from '../../base/formats/entity-tags.ts';
import { optionalFlag, optional } from '../../base/formats/schemas.ts';
import { readOptionsOf } from '../../shared/reads.ts';
import { withCounts, withMoves } from '../moves/reads.ts';

export const conditions = { ifMatch: optional(tagList), ifNoneMatch: optional(tagList), ifAbsent: optionalFlag };

type Write = KeyName & WriteOptions & Conditions;

/** The read that the conditions were compared with. */
export interface Comparison {
  readonly stored: ReadOutcome;
  /** The read as a client sees it, with counts added up. */
  readonly shown: ReadResult;
  /** The options with which the next conditional read cannot miss the write. */
  readonly quorum: Pick<WriteOptions, 'w' | 'sloppy' | 'fallback'>;
  /** Fields for the answer. `maybeStale` is set if the comparison may have missed a majority's write. */
  readonly staleness: Pick<WriteResult, 'maybeStale'>;
  /** The error of the first condition that is false. */
  readonly failure: ApiError | undefined;
}

export function isConditional({ ifMatch, ifNoneMatch, ifAbsent }: Conditions): boolean {
  return ifMatch !== undefined || ifNoneMatch !== undefined || ifAbsent === true;
}

/**
 * Runs a put or a deletion if its conditions hold, or if it is a retry.
 * @param write `isMissing` is true if a first attempt finds no value.
 * @throws ApiError `PRECONDITION_FAILED`.
 */
export function writeIf<Params extends Write & { readonly context?: string }>(
  host: EngineHost,
  params: Params,
  write: (
    options: Omit<Params, 'context'> & { writeId: string; context?: string },
    isMissing: boolean,
  ) => Promise<WriteResult>,
): Promise<WriteResult> {
  return engineOf(host).keyOrder.run(params, async () => {
    const { context: given, writeId = randomUUID(), ...options } = params;
    const { stored, shown, quorum, staleness } = await requireConditions(engineOf(host), params);
    // `If-Match: *` and a list in `If-None-Match` do not show that the client has seen the versions.
    const hasSeen = (params.ifMatch ?? '*') !== '*' || !hasValue(shown);
    let context = hasSeen ? stored.context : (given ?? stored.context);
    const isRetry = hasWrite(params, stored);
    // A retry must not cover the writes that came after its first attempt.
    if (isRetry) context = stored.siblings.every((sibling) => sibling.writeId === writeId) ? stored.context : '';
    const written = await write(
      { ...(options as Params), ...quorum, writeId, ...(context !== '' && { context }) },
      !isRetry && !hasValue(shown),
    );
    return { ...written, ...staleness };
  });
}

/** A retry of a stored write passes, because that write has made the conditions false. */
export async function requireConditions(engine: Engine, params: Write): Promise<Comparison> {
  const comparison = await compareWithStored(engine, params);
  if (comparison.failure !== undefined && !hasWrite(params, comparison.stored)) throw comparison.failure;
  return comparison;
}

/** @throws ApiError `QUORUM_UNREACHABLE`. */
export async function compareWithStored(engine: Engine, params: Write): Promise<Comparison> {
  const fallback = params.w === 'any' || params.fallback === true;
  const { bucket, key, w = engine.bucketSettings(bucket).w } = params;
  const get = { bucket, key, ...readOptionsOf(params) };
  const { stored, maybeStale: lacksMajority } = await readToCompare(engine, get, fallback);
  const isInDoubt = lacksMajority === true || stored.ownersChanging === true;
  const staleness: Comparison['staleness'] = isInDoubt ? { maybeStale: true } : {};
  const shown = await withMoves(engine, get, await withCounts(withTimeLimit(engine, get), get, stored));
  const isAboveMajority = w === 'all' || (typeof w === 'number' && w > stored.needed);
  const reason = reasonAgainst(params, shown);
  const facts = { ...staleness, ...(shown.movedTo && { movedTo: shown.movedTo }) };
  return {
    stored,
    shown,
    quorum: lacksMajority ? { w: 'any' } : { w: isAboveMajority ? w : 'quorum', sloppy: false, fallback },
    staleness,
    failure: reason === undefined ? undefined : new ApiError('PRECONDITION_FAILED', reason, facts),
  };
}

/** Reads from a majority of the owners or, with `fallback`, from as many copies as have answered. */
async function readToCompare(
  engine: Engine,
  get: KeyName & Pick<WriteOptions, 'sloppy' | 'timeoutMs'>,
  fallback: boolean,
): Promise<Pick<Comparison, 'stored'> & Comparison['staleness']> {
  const outcome = await engine.execute({ kind: 'get', ...get, r: 'quorum', sloppy: false });
  if (outcome.kind !== 'unreachable' || !fallback) return { stored: expect(outcome, 'read') };
  const r = outcome.acks > 1 ? outcome.acks : 'one';
  return { stored: await execute(engine, { kind: 'get', ...get, r, policy: 'available' }, 'read'), maybeStale: true };
}

function reasonAgainst({ ifMatch, ifNoneMatch, ifAbsent }: Conditions, read: ReadResult): string | undefined {
  if (ifMatch !== undefined) {
    if (read.movedTo !== undefined) return 'The key has moved.';
    if (!hasValue(read)) return 'The key has no value.';
    if (ifMatch !== '*' && !listsTag(ifMatch, read.etag, 'strong')) return mismatchOf(read.etag);
  }
  if ((ifAbsent === true || ifNoneMatch === '*') && hasValue(read)) return 'The key has a value already.';
  return listsTag(ifNoneMatch ?? '', read.etag, 'weak') ? 'The value has one of the excluded tags.' : undefined;
}

function hasValue({ siblings }: ReadResult): boolean {
  return siblings.some(({ deleted }) => !deleted);
}

/** Whether the key holds the write with this id, or has recently replaced it. */
export function hasWrite({ bucket, key, writeId }: Write, { context, siblings, replaced = [] }: ReadOutcome): boolean {
  if (writeId === undefined) return false;
  return (
    dotInToken(bucket, key, context, writeId) !== undefined ||
    siblings.some((sibling) => sibling.writeId === writeId) ||
    writesWithId(replaced, writeId).length > 0
  );
}

/** Adds the tag of the version that the write with this id has made. */
export function withTag({ bucket, key, writeId }: KeyName & { writeId: string }, result: WriteResult): WriteResult {
  const dot = dotInToken(bucket, key, result.context, writeId);
  return dot === undefined ? result : { ...result, etag: tagOfDot(dot) };
}
