/** Counts the results of a preview or a run. */
import * as v from 'valibot';
import type { FileImport } from '../../contract/index.ts';
import { type JobProgress, type KeyFailure, PROGRESS, withGroup } from '../../base/runtime/job-progress.ts';
import type { Log } from '../../base/runtime/scope.ts';

export type Tally = Pick<
  FileImport,
  'done' | 'written' | 'changed' | 'unchanged' | 'superseded' | 'failures' | 'failed'
> &
  Pick<JobProgress, 'areLinksIncomplete'>;

export type Result = 'added' | 'changed' | 'unchanged' | 'superseded' | 'declared' | KeyFailure;

export const NO_IMPORT_TALLY: Tally = {
  done: 0,
  written: 0,
  changed: 0,
  unchanged: 0,
  superseded: 0,
  failures: [],
  failed: 0,
};

export const SAVED_TALLY = v.object({
  done: v.number(),
  written: v.number(),
  changed: v.number(),
  unchanged: v.number(),
  superseded: v.optional(v.number(), 0),
  failures: PROGRESS.failures,
  failed: v.number(),
  areLinksIncomplete: PROGRESS.areLinksIncomplete,
});

/** Adds the results of one group. @throws ApiError if all of them failed for a cause that later keys would share. */
export function tallied(tally: Tally, results: readonly Result[], log: Log): Tally {
  const count = (kind: Result): number => results.filter((result) => result === kind).length;
  return {
    ...tally,
    done: tally.done + results.length,
    written: tally.written + count('added') + count('changed'),
    changed: tally.changed + count('changed'),
    unchanged: tally.unchanged + count('unchanged') + count('superseded'),
    superseded: (tally.superseded ?? 0) + count('superseded'),
    ...withGroup(tally, results, log),
  };
}
