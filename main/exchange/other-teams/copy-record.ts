/** The saved state of a copy that has begun to write. Its keys are in a file of their own, which a start does not read. */
import { join } from 'node:path';
import * as v from 'valibot';
import type { TeamCopy } from '../../contract/index.ts';
import { type Failures, PROGRESS, reported } from '../../base/runtime/job-progress.ts';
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

export const COPY_STATE = reported<CopyState>({
  ...PROGRESS,
  targetTeamId: v.string(),
  importId: v.string(),
  unread: v.object({ failures: PROGRESS.failures, failed: v.number() }),
  phase: v.picklist(['reading', 'copying', 'removing']),
  team: v.string(),
  bucket: v.string(),
  move: v.boolean(),
  erase: v.exactOptional(v.boolean()),
});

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
