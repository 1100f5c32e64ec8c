/** The saved state of a copy that has begun to write. Its keys are in a file of their own, which a start does not read. */
import { join } from 'node:path';
import * as v from 'valibot';
import type { TeamCopy } from '../../contract/index.ts';
import { type Failures, PROGRESS, reported, savedError } from '../../base/runtime/job-progress.ts';
import type { JobRecord } from '../../base/runtime/job.ts';
import { savedFile, type SavedFile } from '../../base/runtime/saved.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import type { CopiedKey, Selected } from './selection.ts';

export interface CopyState extends Omit<TeamCopy, 'id' | 'state' | 'error' | 'linksIncomplete'> {
  readonly areLinksIncomplete?: boolean;
  /** The state that clients see while the job runs. */
  readonly phase: 'reading' | 'copying' | 'removing';
  /** The target's data folder may hold another team later. */
  readonly targetTeamId: string;
  readonly importId: string;
  /** The keys that could not be read. */
  readonly unread: Failures;
}

export interface SavedKeys {
  readonly selected: Selected;
  readonly copied: readonly CopiedKey[];
}

const references = {
  targetTeamId: v.string(),
  importId: v.string(),
  unread: v.object({ failures: PROGRESS.failures, failed: v.number() }),
};
export const COPY_STATE = reported<CopyState>({
  ...PROGRESS,
  ...references,
  phase: v.picklist(['reading', 'copying', 'removing']),
  team: v.string(),
  bucket: v.string(),
  move: v.boolean(),
});

/** Converts the record of release 0.3.0. */
export const LEGACY_COPY_RECORD = v.pipe(
  v.object({
    version: v.literal(1),
    startedAt: v.number(),
    sourceTeamId: v.string(),
    ...references,
    info: v.looseObject({
      id: v.string(),
      state: v.picklist(['copying', 'removing', 'done', 'stopped', 'failed', 'undoing', 'undone']),
      error: v.optional(savedError),
    }),
  }),
  v.transform(({ version, startedAt, sourceTeamId, info: { id: _, state, error, ...info }, ...rest }): unknown => ({
    format: version,
    team: sourceTeamId,
    startedAt,
    status: state === 'copying' || state === 'removing' ? 'running' : state,
    error,
    state: { ...info, ...rest, phase: state === 'removing' ? state : 'copying' },
  })),
  reported<JobRecord<CopyState>>({ state: COPY_STATE }),
);

const texts = v.array(v.string());
const savedKeys = v.object({
  selected: v.object({ bucket: v.string(), toBucket: v.string(), keys: texts, folders: texts }),
  copied: v.array(v.object({ bucket: v.string(), key: v.string(), role: v.picklist(['note', 'file', 'attachment']) })),
});

export function keysFile({ files, folder }: JobFolder): SavedFile<SavedKeys> {
  return savedFile<SavedKeys>(files, join(folder, 'keys.json'), { schema: savedKeys });
}

export async function readSavedKeys(job: JobFolder): Promise<SavedKeys> {
  const read = await keysFile(job).read();
  if ('value' in read) return read.value;
  throw new Error(`The list of keys in ${job.folder} is ${read.problem}.`);
}
