/** Fails the reads that may be stale or incomplete, unless their options accept that. */
import type { MemberInfo } from '../contract/index.ts';
import { describeGap, refusedGap, type GapOptions, type ReadGap, type ReadMarks } from '../shared/read-gaps.ts';
import type { Connection, Operation } from './connection.ts';
import { newError } from './error-kinds.ts';
import type { RingleafError } from './error.ts';

/** The gaps of the errors that may be due to offline devices. */
const gaps = new WeakMap<object, ReadGap>();

/** Returns the error for an answer, or `undefined` if the answer is whole or accepted. */
export function gapError(answer: ReadMarks, options: GapOptions): RingleafError | undefined {
  const gap = refusedGap(answer, options);
  if (gap === undefined) return undefined;
  const error = errorOf(gap, []);
  if (gap.reason === undefined) gaps.set(error, gap);
  return error;
}

/** Returns the answer. @throws RingleafError `QUORUM_UNREACHABLE` or `PARTIAL_RESULT`. */
export function requireWhole<Answer extends ReadMarks>(answer: Answer, options: GapOptions): Answer {
  const error = gapError(answer, options);
  if (error !== undefined) throw error;
  return answer;
}

/** Retries a read that uses `requireWhole`. Its final error names the missing devices. */
export function retryRead<R>(connection: Connection, operation: Operation, attempt: () => Promise<R>): Promise<R> {
  return operation
    .backoff()
    .retry(attempt)
    .catch(async (error: unknown) => {
      throw (await withDeviceNames(connection, [error], operation.signal))[0];
    });
}

/** Replaces each `gapError` by one that names its devices. A scoped token may not list them, and gets their ids. */
export async function withDeviceNames<Result>(
  connection: Connection,
  results: readonly Result[],
  signal: AbortSignal,
): Promise<readonly (Result | RingleafError)[]> {
  if (!results.some((result) => gaps.has(result as object))) return results;
  const members = await connection.json<readonly MemberInfo[]>({ path: ['members'] }, signal).catch(() => []);
  signal.throwIfAborted();
  return results.map((result) => {
    const gap = gaps.get(result as object);
    return gap === undefined ? result : errorOf(gap, members);
  });
}

function errorOf(gap: ReadGap, members: readonly MemberInfo[]): RingleafError {
  const isStale = gap.kind === 'stale';
  const message = describeGap(gap, members, isStale ? '"allowStale: true"' : '"allowPartial: true"');
  if (gap.reason !== undefined) return newError('PARTIAL_RESULT', message);
  const details = { ...(isStale && { maybeStale: isStale }), ...(gap.devices.length > 0 && { away: gap.devices }) };
  return newError('QUORUM_UNREACHABLE', message, { details });
}
