/** The saved state of an import that has begun to write. */
import * as v from 'valibot';
import type { FileImport, KeyName } from '../../contract/index.ts';
import { PROGRESS, reported, savedError } from '../../base/runtime/job-progress.ts';
import type { JobRecord } from '../../base/runtime/job.ts';

export interface ImportState extends Omit<FileImport, 'id' | 'state' | 'error' | 'linksIncomplete'> {
  readonly areLinksIncomplete?: boolean;
  readonly fallback: boolean;
  readonly makesFolders: boolean;
  /** A copy from another team of this device. It overwrites nothing, and that team lists it. */
  readonly isCopy?: true;
  /** The keys that the latest undo must leave, because the source of the copy no longer has them. */
  readonly keeps?: readonly KeyName[];
}

const options = {
  fallback: v.boolean(),
  makesFolders: v.boolean(),
  isCopy: v.exactOptional(v.literal(true)),
  keeps: v.exactOptional(v.array(v.object({ bucket: v.string(), key: v.string() }))),
};
export const IMPORT_STATE = reported<ImportState>({
  ...PROGRESS,
  ...options,
  bucket: v.string(),
  prefix: v.string(),
  written: v.number(),
});

/** Converts the record of release 0.3.0. */
export const LEGACY_IMPORT_RECORD = v.pipe(
  v.object({
    format: v.literal(1),
    team: v.string(),
    startedAt: v.number(),
    ...options,
    info: v.looseObject({
      id: v.string(),
      state: v.picklist(['importing', 'done', 'stopped', 'failed', 'undoing', 'undone']),
      error: v.optional(savedError),
    }),
  }),
  v.transform(({ format, team, startedAt, info: { id: _, state, error, ...info }, ...chosen }) => ({
    format,
    team,
    startedAt,
    status: state === 'importing' ? 'running' : state,
    error,
    state: { ...info, ...chosen },
  })),
  v.transform((record): unknown => record),
  reported<JobRecord<ImportState>>({ state: IMPORT_STATE }),
);
