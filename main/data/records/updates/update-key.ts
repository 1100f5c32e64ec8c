/**
 * Runs the requests that read one key in order to write it. README.md has the design.
 *
 *     wait for the key's turn ─► read ─► check conditions, unless it is a retry ─► decide ─► commit
 */
import { dotInToken, type ReadOutcome } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type {
  Conditions,
  KeyName,
  ReadOptions,
  ReadResult,
  WriteOptions,
  WriteResult,
} from '../../../contract/index.ts';
import { engineOf } from '../../../base/engine/call.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { tagOfDot } from '../../../base/formats/entity-tags.ts';
import { hasCode, readOptionsOf } from '../../../shared/reads.ts';
import { type WriteHost, writeKey } from '../../files/calls.ts';
import { showRead } from '../../reads/get.ts';
import { hasWrite, reusesId } from './attempts.ts';
import { type Comparison, readAllCopies, readToChange, readToCompare } from './base-read.ts';
import { isConditional, reasonAgainst } from './conditions.ts';
import type { Committed, Decision, KeyWrite, Offer } from './decision.ts';

/** A client that does not repeat a refused write delays the key's other updates by this much. */
const RESERVE_MS = 500;
const NO_VERSIONS: ReadOutcome = {
  kind: 'read',
  context: '',
  siblings: [],
  base: undefined,
  replies: [],
  needed: 0,
  acks: 0,
  isMaybeStale: true,
};

export interface UpdateRequest extends KeyName, WriteOptions, Conditions, Pick<ReadOptions, 'r'> {
  /** After an `Offer`, the key is reserved for the request's repeat. Otherwise a faster client could always overtake it. */
  readonly reserves?: boolean;
  /** Aborts when the caller has gone. That ends only a reservation: the update still takes effect. */
  readonly signal?: AbortSignal | undefined;
}

/** Identifies the earlier attempts of a request. */
interface Identity {
  /** The ids under which an earlier attempt may be stored. */
  readonly writeIds?: readonly (string | undefined)[];
  /** Looks for an attempt that has left none of these ids. It runs only if the answer is needed. */
  readonly findAttempt?: ((read: ReadOutcome) => Promise<boolean>) | undefined;
}

export interface Stored {
  readonly read: ReadOutcome;
  /** Converts `read` to the result of a client's get. */
  readonly show: () => Promise<ReadResult>;
  readonly isRetry: () => Promise<boolean>;
}

/** One read, and the writes that follow from it. */
export interface Step<Result> extends Identity {
  readonly decide: (stored: Stored) => Promise<Decision<Result> | Offer>;
  /** `decide` uses only the contexts and ids of the versions. */
  readonly ignoresValues?: true;
  /** If an unconditional read finds no quorum, `decide` gets a read without versions. */
  readonly isReadOptional?: boolean;
}

export type RunStep = <Result>(step: Step<Result>) => Promise<Committed<Result>>;

/**
 * Calls `update` in the key's turn. The request's conditions apply to the first step, and their quorum to all.
 * @throws ApiError `PRECONDITION_FAILED`, or the error of a read, a decision or a write.
 */
export function updateKey<T>(
  host: WriteHost,
  request: UpdateRequest,
  update: (run: RunStep) => Promise<T>,
): Promise<T> {
  const { keyOrder, clock } = engineOf(host);
  const { writeId, reserves = false, signal } = request;
  const inTurn = (reserve?: () => void): Promise<T> => update(stepRunner(host, request, reserve));
  return reserves && writeId !== undefined
    ? keyOrder.runReserving(request, { writeId, clock, reserveMs: RESERVE_MS, signal }, inTurn)
    : keyOrder.run(request, inTurn);
}

/**
 * Compares a request's conditions with the stored key. Uploads also call it early, to fail before storing parts.
 * @throws ApiError `PRECONDITION_FAILED`. A retry passes, because its first attempt has made the conditions false.
 */
export async function requireConditions(
  engine: Engine,
  request: UpdateRequest,
  identity: Identity = { writeIds: [request.writeId] },
): Promise<Comparison & { readonly shown: ReadResult }> {
  const comparison = await readToCompare(engine, request);
  const shown = await showRead(engine, request, comparison.read);
  const reason = reasonAgainst(request, shown);
  if (reason === undefined || (await isRetry(request, comparison.read, identity))) return { ...comparison, shown };
  const { movedTo } = shown;
  throw new ApiError('PRECONDITION_FAILED', reason, { ...comparison.staleness, ...(movedTo && { movedTo }) });
}

function stepRunner(host: WriteHost, request: UpdateRequest, reserve?: () => void): RunStep {
  const engine = engineOf(host);
  let comparison: Comparison | undefined;

  async function readFor(step: Step<unknown>): Promise<{ readonly read: ReadOutcome; readonly shown?: ReadResult }> {
    if (comparison === undefined && isConditional(request)) {
      const compared = await requireConditions(engine, request, step);
      comparison = compared;
      return compared;
    }
    const reading = readToChange(engine, { ...request, ...comparison?.quorum }, step.ignoresValues);
    return { read: step.isReadOptional === true ? ((await unlessUnreachable(reading)) ?? NO_VERSIONS) : await reading };
  }

  return async (step) => {
    const { read, shown } = await readFor(step);
    const show = async (): Promise<ReadResult> => shown ?? showRead(engine, request, read);
    const decision = await step.decide({ read, show, isRetry: () => isRetry(request, read, step) });
    if ('widerContext' in decision) {
      reserve?.();
      const message = 'The key has newer versions. To replace them too, repeat the write with this context.';
      throw new ApiError('PRECONDITION_FAILED', message, { context: decision.widerContext });
    }
    const { result, write } = await commit(host, { ...request, ...comparison?.quorum }, decision, read);
    if (comparison === undefined || write === undefined) return { result, write };
    const deletes = decision.writes.some(({ value }) => value === undefined);
    return { result, write: { ...write, ...(deletes ? {} : tagOf(request, write, step)), ...comparison.staleness } };
  };
}

async function isRetry(name: KeyName, read: ReadOutcome, { writeIds = [], findAttempt }: Identity): Promise<boolean> {
  return writeIds.some((writeId) => hasWrite(name, read, writeId)) || (await findAttempt?.(read)) === true;
}

async function commit<Result>(
  host: WriteHost,
  request: UpdateRequest,
  { writes, result, earlier, ifReused }: Decision<Result>,
  read: ReadOutcome,
): Promise<Committed<Result>> {
  if (ifReused !== undefined && writes.some((write) => reusesId(read, write)))
    return commit(host, request, ifReused, read);
  try {
    let answer = earlier;
    for (const write of writes) answer = await send(host, request, write);
    return { result, write: answer };
  } catch (error) {
    if (ifReused === undefined || !hasCode(error, 'BAD_REQUEST')) throw error;
    // The read may have missed an attempt that the write's coordinator has.
    const all = await readAllCopies(engineOf(host), request);
    if (!writes.some(({ writeId }) => hasWrite(request, all, writeId))) throw error;
    return commit(host, request, ifReused, read);
  }
}

function send(host: WriteHost, request: UpdateRequest, { value, ...write }: KeyWrite): Promise<WriteResult> {
  const { bucket, key, w, fallback, failover } = request;
  const options = {
    ...readOptionsOf(request),
    ...(w !== undefined && { w }),
    ...(fallback !== undefined && { fallback }),
    ...(failover !== undefined && { failover }),
  };
  return writeKey(host, { bucket, key, ...options, ...write }, value);
}

/** The entity tag of the version that the request has made. */
function tagOf({ bucket, key }: KeyName, write: WriteResult, { writeIds = [] }: Identity): Pick<WriteResult, 'etag'> {
  const [dot] = writeIds.flatMap((writeId) => (writeId && dotInToken(bucket, key, write.context, writeId)) ?? []);
  return dot === undefined ? {} : { etag: tagOfDot(dot) };
}
