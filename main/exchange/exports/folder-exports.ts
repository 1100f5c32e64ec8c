/**
 * Exports into directories, as jobs. An export that a restart has interrupted removes its files and begins again,
 * because paths and links depend on all keys of one listing.
 */
import { randomBytes } from 'node:crypto';
import { isAbsolute, join, resolve } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { ExportReport, FolderExport, Params } from '../../contract/index.ts';
import { WINDOW_TRANSFERS_MAX } from '../../base/engine/open-transfers.ts';
import { type JobProgress, NO_PROGRESS, PROGRESS, reported } from '../../base/runtime/job-progress.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { t } from '../../shared/messages/exports.ts';
import type { ExportDirectory } from './directory.ts';
import type { ExportedFile } from './plain-export.ts';
import type { Team } from './source.ts';

export interface FolderExports {
  /** @throws ApiError `BAD_REQUEST` if the directory cannot be used, or `OVERLOADED`. */
  start(params: Params<'startFolderExport'>): Promise<FolderExport>;
  /** Oldest first. */
  list(): readonly FolderExport[];
  progress(id: string): Promise<FolderExport>;
  stop(id: string): Promise<FolderExport>;
}

interface ExportState extends JobProgress {
  readonly bucket?: string;
  readonly dir: string;
  readonly reachable: boolean;
  readonly titles?: boolean | undefined;
  readonly report: ExportReport;
}

export async function startFolderExports(jobs: Jobs, team: Team): Promise<FolderExports> {
  const directories = new WeakMap<Job<ExportState>, ExportDirectory>();
  const runner = await jobs.open<ExportState>({
    name: 'export',
    // Version 2 added `formulaRisks` to the report.
    version: 2,
    schema: v.object({
      ...PROGRESS,
      bucket: v.exactOptional(v.string()),
      dir: v.string(),
      reachable: v.boolean(),
      titles: v.optional(v.boolean()),
      report: reported<ExportReport>(),
    }),
    limits: { running: WINDOW_TRANSFERS_MAX },
    unknown: () => t.phrase('unknownExport'),
    describe(job) {
      const { bucket } = job.state;
      const items = bucket === undefined ? [] : [{ bucket, key: '', folder: true }];
      return { kind: 'export', items, details: infoOf(job) };
    },
    async run(job) {
      const { ExportDirectory, plainExport } = await import('./index.ts');
      const log = { files: job.files, path: join(job.folder, 'written.jsonl') };
      const directory = directories.get(job) ?? (await ExportDirectory.reopen(job.state.dir, log));
      directories.delete(job);
      const exported = plainExport(team, job.state, job.signal);
      const update = ({ report } = exported): void => job.report({ report, done: report.keys, total: report.total });
      async function* files(): AsyncGenerator<ExportedFile, void> {
        for await (const file of exported.files('directory')) {
          update();
          yield file;
        }
      }
      await directory.write(files(), log).finally(update);
    },
  });
  return {
    async start({ dir, subfolder, reachable = false, ...selection }) {
      if (!isAbsolute(dir) || dir.includes('\0')) throw new ApiError('BAD_REQUEST', t.phrase('notAbsolute'));
      runner.checkRoom();
      const { ExportDirectory, plainExport } = await import('./index.ts');
      // This refuses a bad selection before the directory is made.
      const { report } = plainExport(team, selection, new AbortController().signal);
      const directory = await (subfolder === undefined
        ? ExportDirectory.open(resolve(dir))
        : ExportDirectory.create(resolve(dir), subfolder));
      const state = { ...NO_PROGRESS, ...selection, dir: directory.path, reachable, report };
      const job = runner.create(state, randomBytes(16).toString('hex'));
      directories.set(job, directory);
      return infoOf(await job.begin());
    },
    list: () => runner.list().map(infoOf).reverse(),
    progress: async (id) => infoOf(await runner.get(id).progress()),
    stop: async (id) => infoOf(await runner.get(id).stop()),
  };
}

function infoOf({ id, status, error, state: { bucket, dir, report } }: Job<ExportState>): FolderExport {
  const state = status === 'done' || status === 'stopped' || status === 'failed' ? status : 'running';
  return { id, ...(bucket !== undefined && { bucket }), dir, ...report, state, ...(error && { error }) };
}
