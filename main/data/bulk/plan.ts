/** The saved state of a move or a deletion. The plan grows with the keys, so only a run or an undo reads it. */
import { join } from 'node:path';
import * as v from 'valibot';
import type { JobRequest, KeyName } from '../../contract/index.ts';
import { type JobProgress, PROGRESS, reported } from '../../base/runtime/job-progress.ts';
import { savedFile, type SavedFile } from '../../base/runtime/saved.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import type { CarryPlan } from '../columns/carry.ts';
import { FOLDER_MOVE_SCHEMA, type FolderMove } from '../folder-moves/entries.ts';
import type { RelinkPlan } from '../links/links.ts';
import { NAME_EDIT, type NameEdit } from './name-fields.ts';

export interface JobStep {
  readonly from: KeyName;
  /** In a deletion, only for a file that moves to the note that links to it. */
  readonly to?: KeyName;
  /** For an attachment, the index of its note's step. The file moves only if the note does. */
  readonly note?: number;
  /**
   * In a deletion with pictures, and its undo. A `chosen` key takes its pictures along if it is a note. A folder's
   * `picture` is deleted after the notes, and returns if one of them does.
   */
  readonly role?: 'chosen' | 'picture';
  /** For an undeletion, the dots of the versions to restore. */
  readonly versions?: readonly string[];
  /** For an undeletion, the origin of the record. */
  readonly origin?: string;
  /** For a deletion that reverts an undeletion, the hashes of the versions that it may delete. */
  readonly restored?: readonly string[];
  /** For the rename of an imported row, the change of its name column. */
  readonly nameEdit?: NameEdit;
}

export interface BulkState extends JobProgress {
  readonly request: JobRequest;
  readonly undoes?: string;
  readonly undoneBy?: string;
  readonly relinked: number;
  readonly areAttachmentsLeft?: boolean;
  readonly unindexed?: readonly string[];
  /** An error came after the keys had moved. The job continues at the next start. */
  readonly isUnfinished?: boolean;
}

export interface BulkPlan {
  /** Wall time in ms. */
  readonly startedAt: number;
  readonly steps: readonly JobStep[];
  /** The moves of prefixes that the job records. */
  readonly folders?: readonly FolderMove[];
  /** Present once the keys have moved: the keys that cannot follow those prefixes, or `all` after a stop. */
  readonly stayed?: readonly KeyName[] | 'all';
  /** The target buckets that had no keys when the job started. */
  readonly emptyTargets?: readonly string[];
  /** The changes of columns and views. They are planned once the keys have moved, or by the job that this one undoes. */
  readonly schemas?: CarryPlan;
  /** Present once the keys have moved. A move's `steps` then list only those that did. */
  readonly relink?: RelinkPlan;
  /** Present once the job has ended: the steps that revert it, in the order of the steps that they revert. */
  readonly reverts?: readonly JobStep[];
}

const name = v.object({ bucket: v.string(), key: v.string() });
const folder = v.exactOptional(v.boolean());
const texts = v.exactOptional(v.array(v.string()));
const steps = v.array(
  v.object({
    from: name,
    to: v.exactOptional(name),
    note: v.exactOptional(v.number()),
    role: v.exactOptional(v.picklist(['chosen', 'picture'])),
    versions: texts,
    origin: v.exactOptional(v.string()),
    restored: texts,
    nameEdit: v.exactOptional(NAME_EDIT),
  }),
);
const request = v.variant('kind', [
  v.object({ kind: v.literal('move'), items: v.array(v.object({ from: name, to: name, folder })) }),
  v.object({ kind: v.picklist(['deletion', 'undeletion']), items: v.array(v.object({ ...name.entries, folder })) }),
]);
export const BULK_PLAN = v.object({
  startedAt: v.number(),
  steps,
  folders: v.exactOptional(v.array(FOLDER_MOVE_SCHEMA)),
  stayed: v.exactOptional(v.union([v.array(name), v.literal('all')])),
  emptyTargets: texts,
  schemas: v.exactOptional(reported<CarryPlan>({ steps: v.array(v.unknown()) })),
  relink: v.exactOptional(reported<RelinkPlan>({ sources: v.array(name), complete: v.boolean() })),
  reverts: v.exactOptional(steps),
});

export const BULK_STATE = v.object({
  ...PROGRESS,
  request,
  undoes: v.exactOptional(v.string()),
  undoneBy: v.exactOptional(v.string()),
  relinked: v.number(),
  areAttachmentsLeft: v.exactOptional(v.boolean()),
  unindexed: v.exactOptional(v.array(v.string())),
  isUnfinished: v.exactOptional(v.boolean()),
});

export function planFile(job: JobFolder): SavedFile<BulkPlan> {
  return savedFile<BulkPlan>(job.files, join(job.folder, 'plan.json'), { schema: BULK_PLAN });
}

export async function readPlan(job: JobFolder): Promise<BulkPlan> {
  const read = await planFile(job).read();
  if ('value' in read) return read.value;
  throw new Error(`The plan in ${job.folder} is ${read.problem}.`);
}
