/** Counts the results of a preview, a run or an undo. */
import { ApiError, errorWithPhrase, fromDiskError } from '../../contract/api-error.ts';
import type { ErrorCode, FileImport } from '../../contract/index.ts';
import type { Log } from '../../base/runtime/scope.ts';

export type Tally = Pick<
  FileImport,
  'done' | 'written' | 'changed' | 'unchanged' | 'superseded' | 'failures' | 'failed' | 'kept'
>;

export type Result = 'added' | 'changed' | 'unchanged' | 'superseded' | 'reverted' | 'kept' | 'declared' | Failure;

export interface Failure {
  readonly key: string;
  readonly error: unknown;
}

export const NO_TALLY: Tally = {
  done: 0,
  written: 0,
  changed: 0,
  unchanged: 0,
  superseded: 0,
  failures: [],
  failed: 0,
};

const FAILURES_MAX = 100;
/** These errors are not specific to a key. */
const GENERAL: readonly ErrorCode[] = ['QUORUM_UNREACHABLE', 'STORE_READ_ONLY', 'QUARANTINED', 'NO_TEAM', 'OVERLOADED'];

/** Adds the results of one group. @throws ApiError if all of them failed for a cause that later keys would share. */
export function tallied(tally: Tally, results: readonly Result[], log: Log): Tally {
  const count = (kind: Result): number => results.filter((result) => result === kind).length;
  const failed = results.flatMap((one) => (typeof one === 'object' ? { ...one, error: fromDiskError(one.error) } : []));
  const general = failed.map(({ error }) => error).filter(isGeneral);
  if (general[0] !== undefined && general.length === results.length) throw general[0];
  const unexpected = failed.find(({ error }) => !(error instanceof ApiError));
  if (unexpected !== undefined) log('error', 'A key could not be imported.', { err: unexpected.error });
  const failures = failed.slice(0, FAILURES_MAX - tally.failures.length).map(({ key, error }) => {
    const { code, message, phrase } = errorWithPhrase(error);
    return { key, code, message, ...(phrase && { phrase }) };
  });
  return {
    done: tally.done + results.length,
    written: tally.written + count('added') + count('changed'),
    changed: tally.changed + count('changed'),
    unchanged: tally.unchanged + count('unchanged') + count('superseded'),
    superseded: (tally.superseded ?? 0) + count('superseded'),
    failures: [...tally.failures, ...failures],
    failed: tally.failed + failed.length,
    ...(tally.kept !== undefined && { kept: tally.kept + count('kept') }),
  };
}

function isGeneral(error: unknown): error is ApiError {
  return error instanceof ApiError && GENERAL.includes(error.code);
}
