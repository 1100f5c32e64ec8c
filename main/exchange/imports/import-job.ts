/**
 * One import. Its scratch folder holds the uploads and the plan:
 *
 *     open ─► reading ─► preview ─► importing ─► done, stopped or failed ─► undoing ─► undone
 */
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ApiError } from '../../contract/api-error.ts';
import type { FileImport, FileImportState, KeyName } from '../../contract/index.ts';
import type { Job } from '../../base/runtime/job.ts';
import { listSchemas } from '../../data/columns/schemas.ts';
import { UndoJournal } from '../../data/undo/journal.ts';
import { t } from '../../shared/messages/imports.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { Plan } from './plan.ts';
import type { ImportTeam } from './ports.ts';
import { readInWorker } from './read-thread.ts';
import type { Item, ReadContext } from './reader.ts';
import type { ImportState } from './record.ts';
import { runPlan } from './run.ts';
import { Scratch } from './scratch.ts';
import type { Upload } from './sources/source.ts';
import { NO_IMPORT_TALLY } from './tally.ts';
import type { Chunks } from '../../base/runtime/block-file.ts';

/** Without `paths` and `items`, the files are uploaded. */
export interface ImportSource {
  /** Absolute paths. */
  readonly paths?: readonly string[] | undefined;
  /** Items from another team of this device, instead of files. */
  readonly items?: AsyncIterable<Item> | undefined;
  /** The code page of the names in a zip archive that are not Unicode. */
  readonly codePage?: number | undefined;
  /** See `ReadContext.bodies`. */
  readonly titles?: boolean | undefined;
}

export class ImportJob {
  readonly job: Job<ImportState>;
  readonly #team: ImportTeam;
  readonly #source: ImportSource;
  readonly #uploaded: Scratch;
  readonly #planFolder: string;
  readonly #uploads = new Map<string, Upload>();
  readonly #uploading = new SerialQueue();
  readonly #unreadable = new Set<string>();
  #codePage: number | undefined;
  #isRead: boolean;

  constructor(team: ImportTeam, job: Job<ImportState>, source: ImportSource = {}) {
    this.job = job;
    this.#team = team;
    this.#source = source;
    this.#codePage = source.codePage;
    this.#uploaded = new Scratch(job.files, join(job.scratch, 'uploads'));
    this.#planFolder = join(job.scratch, 'plan');
    this.#isRead = job.isSaved;
  }

  get info(): FileImport {
    const { id, status, error } = this.job;
    const { fallback: _, isCopy: __, keeps: ___, areLinksIncomplete, ...info } = this.job.state;
    const running = status === 'running' && this.#isRead ? 'importing' : 'reading';
    const state = status === 'running' || status === 'previewing' ? running : status;
    // A discarded preview has written nothing.
    const isDiscarded = status === 'stopped' && !this.job.isSaved;
    return {
      id,
      state,
      ...info,
      ...(areLinksIncomplete === true && { linksIncomplete: true }),
      ...(isDiscarded && NO_IMPORT_TALLY),
      ...(error && { error }),
    };
  }

  /** Appends to the uploaded file `path`. */
  upload(path: string, chunks: Chunks, modifiedMs?: number): Promise<Upload> {
    this.#expect(this.#source.paths === undefined ? ['open'] : []);
    return this.#uploading.run(async () => {
      this.job.signal.throwIfAborted();
      await this.#uploaded.create();
      const { onDisk, size } = this.#uploads.get(path) ?? { onDisk: this.#uploaded.newPath(), size: 0 };
      const added = await this.#uploaded.append(onDisk, this.#received(chunks)).catch(async (error: unknown) => {
        await this.job.fail(error);
        throw error;
      });
      const upload = {
        path,
        onDisk,
        size: size + added,
        modifiedMs: modifiedMs ?? this.#uploads.get(path)?.modifiedMs,
      };
      this.#uploads.set(path, upload);
      return upload;
    });
  }

  /** Leaves out files and folders that the client could not read, with any part of them that it has uploaded. */
  skip(paths: readonly string[]): void {
    for (const path of paths) this.#unreadable.add(path);
  }

  /** A further preview reads the files again, because links between buckets depend on the destination. */
  preview({
    bucket = this.info.bucket,
    prefix = this.info.prefix,
    codePage = this.#codePage,
    bringBack,
    onConflict,
  }: Partial<Pick<FileImport, 'bucket' | 'prefix' | 'bringBack' | 'onConflict'>> &
    Pick<ImportSource, 'codePage'> = {}): void {
    this.#expect(['open', 'preview']);
    this.#codePage = codePage;
    this.job.preview(async () => {
      await this.#read();
      await this.runPlan(true);
    });
    this.job.report({
      bucket,
      prefix: asFolder(prefix),
      total: 0,
      ...NO_IMPORT_TALLY,
      ...(bringBack !== undefined && { bringBack }),
      onConflict,
    });
  }

  /** An import that was not previewed is read first. */
  run(): void {
    const hasPlan = this.#isRead && this.job.hasScratch;
    this.#expect(hasPlan ? ['preview', 'stopped', 'failed'] : ['open']);
    this.job.run(hasPlan ? undefined : () => this.#read());
    if (!this.job.isSaved) this.job.report(NO_IMPORT_TALLY);
  }

  /** @param keeps Keys that are not reverted. */
  async undo(keeps?: readonly KeyName[]): Promise<void> {
    this.#expect(this.job.isSaved ? ['done', 'stopped', 'failed', 'undoing', 'undone'] : []);
    if (keeps !== undefined && !this.job.isRunning) this.job.report({ keeps });
    await this.job.undo();
  }

  /** Resolves when the import has stopped running. */
  async ended(): Promise<FileImport> {
    await this.job.ended();
    return this.info;
  }

  runPlan(dryRun: boolean): Promise<void> {
    const { files, signal, state, isResumed } = this.job;
    return runPlan({
      job: this.job,
      team: this.#team,
      journal: new UndoJournal(this.job),
      // After a restart, other devices may not have been found yet, and no client is waiting for a quorum.
      fallback: state.fallback || isResumed,
      signal,
      onTally: (tally) => this.job.report(tally),
      plan: new Plan(files, this.#planFolder),
      bucket: state.bucket,
      dryRun,
      keepsExisting: state.isCopy === true,
      isExport: state.app === 'ringleaf',
      bringBack: state.bringBack === true,
      onConflict: state.onConflict,
    });
  }

  async *#received(chunks: Chunks): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of chunks) {
      this.job.signal.throwIfAborted();
      // A job that reports is not idle.
      this.job.report({});
      yield chunk;
    }
  }

  async #read(): Promise<void> {
    await this.#uploading.settled();
    const { paths, items } = this.#source;
    const { files, folder, signal, state, error } = this.job;
    if (error !== undefined) throw new ApiError(error.code, error.phrase ?? error.message);
    const given =
      paths === undefined
        ? { uploads: [...this.#uploads.values()], unreadable: [...this.#unreadable] }
        : { paths, dataDir: dirname(dirname(folder)) };
    this.#isRead = false;
    await rm(this.#planFolder, { recursive: true, force: true });
    const read = { given, folder: this.#planFolder, bucket: state.bucket, prefix: state.prefix };
    const options = { signal, onSteps: (done: number) => this.job.report({ done }) };
    const summary = await (items === undefined
      ? readInWorker(
          files,
          { ...read, codePage: this.#codePage, tables: await this.#tables(), bodies: this.#source.titles },
          options,
        )
      : (await import('./plan-writer.ts')).planOfItems(files, items, read, options));
    this.#isRead = true;
    this.job.report({ ...summary, done: 0 });
  }

  async #tables(): Promise<ReadContext['tables']> {
    return new Map((await listSchemas(this.#team.engine)).map(({ bucket, schema }) => [bucket, schema.columns]));
  }

  #expect(states: readonly FileImportState[]): void {
    if (!states.includes(this.info.state))
      throw new ApiError('BAD_REQUEST', t.phrase('wrongState', { state: this.info.state }));
  }
}

/** A prefix names a folder. */
export function asFolder(prefix: string): string {
  return prefix === '' || prefix.endsWith('/') ? prefix : `${prefix}/`;
}
