/** The numbers that every job reports, and how the failures of single keys are added to them. */
import * as v from 'valibot';
import { ApiError, errorWithPhrase, fromDiskError } from '../../contract/api-error.ts';
import type { ApiErrorBody, ErrorCode, ImportFailure } from '../../contract/index.ts';
import type { Log } from './scope.ts';

export interface Failures {
  /** Without `bucket`, a failure belongs to the bucket of the job's first item. */
  readonly failures: readonly (ImportFailure & { readonly bucket?: string })[];
  readonly failed: number;
}

/** An undo reports in the same fields as the run. */
export interface JobProgress extends Failures {
  readonly done: number;
  readonly total: number;
  readonly kept?: number;
  readonly areLinksIncomplete?: boolean;
}

export interface KeyFailure {
  readonly bucket?: string;
  readonly key: string;
  readonly error: unknown;
}

export const NO_PROGRESS: JobProgress = { done: 0, total: 0, failures: [], failed: 0 };

const FAILURES_MAX = 100;
/** These errors are not specific to a key. */
const GENERAL: readonly ErrorCode[] = ['QUORUM_UNREACHABLE', 'STORE_READ_ONLY', 'QUARANTINED', 'NO_TEAM', 'OVERLOADED'];

/** A saved object that is only passed on to clients. Checks the fields in `entries`, and keeps the others. */
export function reported<T>(entries: v.ObjectEntries = {}): v.GenericSchema<unknown, T> {
  const schema = v.looseObject(entries);
  return v.custom<T>((value) => v.is(schema, value));
}

const ERROR = { code: v.string(), message: v.string() };
export const savedError = reported<ApiErrorBody>(ERROR);

/** The entries of `JobProgress`, for the schema of a kind's state. */
export const PROGRESS = {
  done: v.number(),
  total: v.number(),
  failures: v.pipe(v.array(reported<Failures['failures'][number]>({ key: v.string(), ...ERROR })), v.readonly()),
  failed: v.number(),
  kept: v.exactOptional(v.number()),
  areLinksIncomplete: v.exactOptional(v.boolean()),
};

export function withFailures({ failures, failed }: Failures, more: readonly KeyFailure[]): Failures {
  const named = more.slice(0, FAILURES_MAX - failures.length).map(({ error, ...name }) => {
    const { code, message, phrase } = errorWithPhrase(fromDiskError(error));
    return { ...name, code, message, ...(phrase && { phrase }) };
  });
  return { failures: [...failures, ...named], failed: failed + more.length };
}

/**
 * Adds the failures among the results of one group of keys.
 * @throws ApiError if all of them failed for a cause that later keys would share.
 */
export function withGroup(before: Failures, results: readonly (string | KeyFailure)[], log: Log): Failures {
  const failed = results.filter((result) => typeof result === 'object');
  const errors = failed.map(({ error }) => fromDiskError(error));
  const general = errors.filter((error) => error instanceof ApiError).filter(({ code }) => GENERAL.includes(code));
  if (general[0] !== undefined && general.length === results.length) throw general[0];
  const unexpected = errors.find((error) => !(error instanceof ApiError));
  if (unexpected !== undefined) log('error', 'A job failed on a key.', { err: unexpected });
  return withFailures(before, failed);
}
