/** Imports of files, as jobs. Each has a folder below `imports/` in the data folder. */
import { createImportUndoId } from '../../../p2p/write-id.ts';
import type { ConflictChoice, FileImport } from '../../contract/index.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { t } from '../../shared/messages/imports.ts';
import { undoImport } from '../import-bases/bases.ts';
import { asFolder, ImportJob, type ImportSource } from './import-job.ts';
import type { ImportTeam } from './ports.ts';
import { IMPORT_STATE, type ImportState } from './record.ts';
import { NO_IMPORT_TALLY } from './tally.ts';

export interface NewImport extends ImportSource {
  readonly bucket: string;
  readonly prefix?: string;
  /** Uses the offline fallback. */
  readonly fallback?: boolean;
  readonly bringBack?: boolean;
  readonly onConflict?: ConflictChoice | undefined;
}

export interface Imports {
  /** @throws ApiError `OVERLOADED`. */
  create(params: NewImport): ImportJob;
  /** @throws ApiError `NOT_FOUND`. */
  get(id: string): ImportJob;
  find(id: string): ImportJob | undefined;
  /** Newest first. */
  list(): readonly FileImport[];
}

/** Each import that reads has a worker. */
const RUNNING_MAX = 4;

export async function startImports(jobs: Jobs, team: ImportTeam): Promise<Imports> {
  const imports = new WeakMap<Job<ImportState>, ImportJob>();
  const importOf = (job: Job<ImportState>, source?: ImportSource): ImportJob => {
    return imports.getOrInsertComputed(job, () => new ImportJob(team, job, source));
  };
  const runner = await jobs.open<ImportState>({
    name: 'import',
    version: 4,
    schema: IMPORT_STATE,
    limits: { running: RUNNING_MAX, refusal: () => t.phrase('tooMany', { max: RUNNING_MAX }) },
    unknown: () => t.phrase('unknown'),
    describe(job) {
      const { bucket, prefix, isCopy } = job.state;
      if (isCopy) return undefined;
      return { kind: 'import', items: [{ bucket, key: prefix, folder: true }], details: importOf(job).info };
    },
    // A copy needs its import for an undo, even if that wrote nothing.
    hasChanged: ({ written, isCopy }) => written > 0 || isCopy === true,
    run: (job) => importOf(job).runPlan(false),
    undo(job) {
      const { fallback, keeps = [] } = job.state;
      return undoImport(team, job, { fallback: fallback || job.isResumed, keeps, writeId: createImportUndoId(job.id) });
    },
  });
  return {
    create({ bucket, prefix = '', paths, items, codePage, titles, fallback = false, bringBack, onConflict }) {
      const counts = { notes: 0, records: 0, pictures: 0, files: 0, bytes: 0 };
      const found = { total: 0, counts, tables: [], leftOut: [], leftOutCounts: {} };
      const state = { bucket, prefix: asFolder(prefix), ...found, ...NO_IMPORT_TALLY, fallback };
      const choices = { ...(bringBack && { bringBack }), ...(onConflict && { onConflict }) };
      return importOf(runner.create({ ...state, ...choices, ...(items && { isCopy: true }) }), {
        paths,
        items,
        codePage,
        titles,
      });
    },
    get: (id) => importOf(runner.get(id)),
    find(id) {
      const job = runner.find(id);
      return job && importOf(job);
    },
    list: () => runner.list().flatMap((job) => (job.state.isCopy ? [] : importOf(job).info)),
  };
}
