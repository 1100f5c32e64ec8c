/**
 * One import and its states:
 *
 *     open ─► reading ─► preview ─► importing ─► done, stopped or failed ─► undoing ─► undone
 *
 * Its folder holds `scratch/` with the uploads and the plan, the journal, and `import.json` once it has begun to write.
 */
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ApiError, errorWithPhrase, fromDiskError } from '../../contract/api-error.ts';
import type { FileImport, FileImportState, KeyName } from '../../contract/index.ts';
import { t } from '../../shared/messages/imports.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { Journal } from './journal.ts';
import { Plan } from './plan.ts';
import type { ImportTeam, Pass } from './ports.ts';
import { readInWorker } from './read-thread.ts';
import type { Item } from './reader.ts';
import { saveRecord, type ImportRecord } from './record.ts';
import { isRunning } from './report.ts';
import { runPlan } from './run.ts';
import { Scratch } from './scratch.ts';
import type { Upload } from './sources/source.ts';
import { NO_TALLY } from './tally.ts';
import { undoImport } from './undo.ts';

type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

const SCRATCH = 'scratch';
const JOURNAL_FILE = 'journal.jsonl';
/** The abort reason of a member that shuts down. The saved state stays, so that the import continues later. */
const SHUTDOWN = new ApiError('OVERLOADED', 'The member is stopping.');
const STOPPED = new ApiError('BAD_REQUEST', 'The import was stopped.');

export class ImportJob {
  /** Monotonic time of the last change. */
  usedMs = performance.now();
  readonly #team: ImportTeam;
  readonly #folder: string;
  readonly #uploaded: Scratch;
  readonly #planFolder: string;
  readonly #paths: readonly string[] | undefined;
  readonly #items: AsyncIterable<Item> | undefined;
  readonly #uploads = new Map<string, Upload>();
  readonly #waiters = new Set<() => void>();
  #record: ImportRecord;
  #hasBegun: boolean;
  #hasPlan: boolean;
  readonly #queue = new SerialQueue();
  #abort = new AbortController();

  constructor(
    team: ImportTeam,
    folder: string,
    record: ImportRecord,
    paths?: readonly string[],
    items?: AsyncIterable<Item>,
  ) {
    this.#items = items;
    [this.#team, this.#folder, this.#record, this.#paths] = [team, folder, record, paths];
    this.#uploaded = new Scratch(join(folder, SCRATCH, 'uploads'));
    this.#planFolder = join(folder, SCRATCH, 'plan');
    this.#hasBegun = record.info.state !== 'open';
    this.#hasPlan = record.info.state === 'importing';
  }

  get info(): FileImport {
    return this.#record.info;
  }

  get startedAt(): number {
    return this.#record.startedAt;
  }

  get isCopy(): boolean {
    return this.#record.isCopy === true;
  }

  /** Whether the import may have written anything. */
  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** Appends to the uploaded file `path`. */
  upload(path: string, chunks: Chunks, modifiedMs?: number): Promise<Upload> {
    this.#expect(this.#paths === undefined ? ['open'] : []);
    return this.#queue.run(async () => {
      await this.#uploaded.create();
      const { onDisk, size } = this.#uploads.get(path) ?? { onDisk: this.#uploaded.newPath(), size: 0 };
      const added = await this.#uploaded.append(onDisk, this.#received(chunks)).catch(async (error: unknown) => {
        await this.#fail(error);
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

  /** A further preview reads the files again, because links between buckets depend on the destination. */
  preview({
    bucket = this.info.bucket,
    prefix = this.info.prefix,
  }: Partial<Pick<FileImport, 'bucket' | 'prefix'>> = {}): void {
    this.#expect(['open', 'preview']);
    this.#start({ state: 'reading', bucket, prefix: asFolder(prefix), total: 0, ...NO_TALLY }, async (signal) => {
      await this.#read(signal);
      await this.#runPlan(signal, true);
      this.#set({ state: 'preview' });
    });
  }

  /** An import that was not previewed is read first. */
  run(): void {
    if (!this.#hasPlan) this.#expect(['open']);
    else this.#expect(['preview', 'stopped', 'failed']);
    const { error: _, ...info } = this.info;
    this.#record = { ...this.#record, info };
    const first = this.#hasPlan ? 'importing' : 'reading';
    this.#start({ state: first, ...(!this.#hasBegun && NO_TALLY) }, async (signal) => {
      if (!this.#hasPlan) await this.#read(signal);
      this.#hasBegun = true;
      await this.#save({ state: 'importing' });
      await this.#write(signal);
    });
  }

  /** @param keeps Keys that are not reverted. */
  undo(keeps?: readonly KeyName[]): void {
    const { state, failed, written } = this.info;
    if (state === 'undoing' || (state === 'undone' && failed === 0)) return;
    this.#expect(this.#hasBegun ? ['done', 'stopped', 'failed', 'undone'] : []);
    const { error: _, ...info } = this.info;
    this.#record = { ...this.#record, info, ...(keeps && { keeps }) };
    this.#start({ state: 'undoing', done: 0, total: written, failures: [], failed: 0 }, async (signal) => {
      // This comes first, because it frees room on a full disk.
      await this.dropScratch();
      await this.#save({});
      await this.#revert(signal);
    });
  }

  /** Continues a run or an undo that a restart has interrupted, once `ready` has settled. */
  resume(ready: Promise<unknown>): void {
    if (!isRunning(this.info)) return void this.dropScratch();
    // Other devices may not have been found yet, and no client is waiting for a quorum.
    this.#record = { ...this.#record, fallback: true };
    this.#start({}, async (signal) => {
      await Promise.race([ready.catch(() => undefined), new Promise((end) => signal.addEventListener('abort', end))]);
      await (this.info.state === 'undoing' ? this.#revert(signal) : this.#write(signal));
    });
  }

  /** Resolves after the keys in flight. An undo is not stopped. */
  async stop(): Promise<void> {
    if (this.info.state === 'undoing') return;
    this.#abort.abort(STOPPED);
    await this.#queue.settled();
    if (!this.#hasBegun && this.info.state !== 'failed') this.#set({ state: 'stopped', ...NO_TALLY });
  }

  async close(): Promise<void> {
    this.#abort.abort(SHUTDOWN);
    await this.#queue.settled();
  }

  /** Resolves when the import has stopped running. */
  async ended(): Promise<FileImport> {
    await this.#queue.settled();
    if (isRunning(this.info)) throw SHUTDOWN;
    return this.info;
  }

  /** Resolves at the next change of state, or after `waitMs`. */
  changed(waitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.#waiters.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, waitMs);
      this.#waiters.add(wake);
    });
  }

  /** Deletes the plan. The import can still be undone, but not continued. */
  dropScratch(): Promise<void> {
    this.#hasPlan = false;
    this.#uploads.clear();
    return this.#delete(join(this.#folder, SCRATCH));
  }

  remove(): Promise<void> {
    this.#hasPlan = false;
    return this.#delete(this.#folder);
  }

  async *#received(chunks: Chunks): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of chunks) {
      this.#abort.signal.throwIfAborted();
      this.usedMs = performance.now();
      yield chunk;
    }
  }

  async #read(signal: AbortSignal): Promise<void> {
    const { bucket, prefix } = this.info;
    const given =
      this.#paths === undefined
        ? { uploads: [...this.#uploads.values()] }
        : { paths: this.#paths, dataDir: dirname(dirname(this.#folder)) };
    this.#hasPlan = false;
    await this.#delete(this.#planFolder);
    const job = { given, folder: this.#planFolder, bucket, prefix };
    const options = { signal, onSteps: (done: number) => this.#set({ done }) };
    const summary = await (this.#items === undefined
      ? readInWorker(job, options)
      : (await import('./plan-writer.ts')).planOfItems(this.#items, job, options));
    this.#hasPlan = true;
    this.#set({ ...summary, done: 0 });
  }

  #runPlan(signal: AbortSignal, dryRun: boolean): Promise<void> {
    const { makesFolders } = this.#record;
    return runPlan({
      ...this.#pass(signal),
      plan: new Plan(this.#planFolder),
      dryRun,
      makesFolders,
      keepsExisting: this.isCopy,
    });
  }

  async #write(signal: AbortSignal): Promise<void> {
    await this.#runPlan(signal, false);
    await this.#save({ state: 'done' });
    await this.dropScratch();
  }

  async #revert(signal: AbortSignal): Promise<void> {
    await undoImport({
      ...this.#pass(signal),
      keeps: this.#record.keeps ?? [],
      onTally: ({ done, failures, failed, kept = 0 }) =>
        this.#set({ done, total: Math.max(done, this.info.total), failures, failed, kept }),
    });
    await this.#save({ state: 'undone' });
    if (this.info.failed === 0) await this.#delete(join(this.#folder, JOURNAL_FILE));
  }

  #pass(signal: AbortSignal): Pass {
    const { info, fallback } = this.#record;
    const journal = new Journal(join(this.#folder, JOURNAL_FILE));
    return { id: info.id, team: this.#team, journal, fallback, signal, onTally: (tally) => this.#set(tally) };
  }

  #start(first: Partial<FileImport>, work: (signal: AbortSignal) => Promise<void>): void {
    this.#abort = new AbortController();
    const { signal } = this.#abort;
    this.#set(first);
    void this.#queue.run(async () => {
      try {
        if (this.info.state !== 'failed') await work(signal);
      } catch (error) {
        if (!signal.aborted) await this.#fail(error);
        else if (signal.reason === STOPPED) await this.#end({ state: 'stopped' });
      }
    });
  }

  #fail(thrown: unknown): Promise<void> {
    const error = fromDiskError(thrown);
    if (!(error instanceof ApiError)) this.#team.log('error', 'An import failed.', { err: error });
    return this.#end({ state: 'failed', error: errorWithPhrase(error) });
  }

  async #end(change: Partial<FileImport>): Promise<void> {
    await (this.#hasBegun ? this.#save(change).catch(() => undefined) : this.remove());
    this.#set(change);
  }

  /** Clients see a state only once it is on disk. */
  async #save(change: Partial<FileImport>): Promise<void> {
    await saveRecord(this.#folder, { ...this.#record, info: { ...this.info, ...change } });
    this.#set(change);
  }

  #set(change: Partial<FileImport>): void {
    const { state } = this.info;
    this.#record = { ...this.#record, info: { ...this.info, ...change } };
    this.usedMs = performance.now();
    if (this.info.state !== state) for (const wake of this.#waiters) wake();
  }

  #expect(states: readonly FileImportState[]): void {
    if (!states.includes(this.info.state))
      throw new ApiError('BAD_REQUEST', t.phrase('wrongState', { state: this.info.state }));
  }

  #delete(path: string): Promise<void> {
    return rm(path, { recursive: true, force: true }).catch((error: unknown) =>
      this.#team.log('warn', 'The files of an import could not be deleted.', { err: error }),
    );
  }
}

/** A prefix names a folder. */
export function asFolder(prefix: string): string {
  return prefix === '' || prefix.endsWith('/') ? prefix : `${prefix}/`;
}
