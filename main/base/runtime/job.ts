/**
 * One long operation:
 *
 *     open ─► previewing ─► preview ─► running ─► done, stopped or failed ─► undoing ─► undone
 *
 * A job is saved from its first checkpoint on. Until then it must change nothing, because a restart forgets it.
 */
import { mkdir, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type * as v from 'valibot';
import { ApiError, errorWithPhrase, fromDiskError } from '../../contract/api-error.ts';
import type { ApiErrorBody, Job as JobInfo, JobState, JobSubject, Phrase } from '../../contract/index.ts';
import { isRunning } from '../../shared/jobs.ts';
import { t } from '../../shared/messages/errors.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { syncFolder } from '../disk/durable.ts';
import { type Cancel, within } from './clock.ts';
import { type JobProgress, NO_PROGRESS } from './job-progress.ts';
import type { SavedFile } from './saved.ts';
import type { Scope } from './scope.ts';
import type { DataFiles } from './data-files.ts';

export interface JobKind<State extends JobProgress> {
  readonly name: JobSubject['kind'];
  /** The format of the state and of the files in the job's folder. */
  readonly version: number;
  readonly schema: v.GenericSchema<unknown, State>;
  readonly limits?: { readonly running: number; readonly refusal?: () => Phrase };
  /** The message for an id that is unknown. */
  readonly unknown?: () => Phrase;
  /** The kind's part of what clients see. Without it, the job belongs to another one and clients do not see it. */
  describe(job: Job<State>): (JobSubject & Partial<Pick<JobInfo, OptionalFacts>>) | undefined;
  /** Also continues a job that was interrupted. It ends with `signal.throwIfAborted()` if it is stopped. */
  run(job: Job<State>): Promise<void>;
  /** Whether the job may have changed data. A kind that only reads omits this and `undo`. */
  hasChanged?(state: State): boolean;
  /** Also continues an undo that was interrupted. */
  undo?(job: Job<State>): Promise<void>;
  /** Called when a job that was never saved is stopped, to free what it holds outside its folder. */
  discard?(job: Job<State>): Promise<unknown>;
  /** Replaces `undo` for a kind that is reverted by a new job. Returns that job. */
  startUndo?(job: Job<State>): Promise<Job<State>>;
}

type OptionalFacts = 'relinked' | 'attachmentsLeft' | 'unindexed' | 'undoes' | 'undoneBy';

/** The format of what all kinds share: the record and the undo journal. `main/migrations` converts a job without it. */
export const JOB_LAYOUT = 2;

export interface JobRecord<State> {
  readonly format: number;
  /** `JOB_LAYOUT`, in a record on disk. */
  readonly layout?: number | undefined;
  /** A data folder may hold another team later. */
  readonly team: string;
  /** Wall times in ms. */
  readonly startedAt: number;
  readonly endedAt?: number | undefined;
  readonly status: JobState;
  readonly error?: ApiErrorBody | undefined;
  readonly state: State;
}

export interface JobInit<State extends JobProgress> {
  readonly scope: Scope;
  readonly kind: JobKind<State>;
  readonly id: string;
  readonly folder: string;
  readonly fileName: string;
  readonly file: SavedFile<JobRecord<State>>;
  /** @throws ApiError `OVERLOADED` if no further job may run. */
  readonly checkRoom: () => void;
  readonly onForget: () => void;
}

type Work<State extends JobProgress> = (job: Job<State>) => Promise<void>;

/** The abort reason of a job that a user stops. */
export const STOPPED = new ApiError('BAD_REQUEST', 'The job was stopped.');
/** The abort reason of a member that shuts down. The saved state stays, so that the job continues later. */
const SHUTDOWN = new ApiError('OVERLOADED', 'The member is stopping.');
const PROGRESS_MS = 200;
/** Requests in flight may wait for offline devices. A shutdown does not, since a job survives even a crash. */
const CLOSE_MS = 2_000;

export type JobFolder = Pick<Job, 'files' | 'folder'>;

export class Job<State extends JobProgress = JobProgress> {
  readonly id: string;
  /** Holds the job's files until the job expires. It exists after `makeFolder` or a checkpoint. */
  readonly folder: string;
  /** For files that only the run needs. It is deleted when the job is done or undone, and after an idle hour. */
  readonly scratch: string;
  /** Reads and writes the files in both folders. */
  readonly files: DataFiles;
  /** The member was restarted since the job began, so its next steps may have been made already. */
  isResumed = false;
  /** An undo has stopped the run, which should skip any last step that cannot be reverted. */
  isStoppedForUndo = false;
  /** Monotonic time of the last report. */
  usedMs: number;
  readonly #init: JobInit<State>;
  readonly #work = new SerialQueue();
  readonly #disk = new SerialQueue();
  #record: JobRecord<State>;
  #isSaved: boolean;
  #hasScratch = true;
  #abort = new AbortController();
  #quietUntilMs = -Infinity;
  #cancelEvent: Cancel | undefined;

  constructor(init: JobInit<State>, record: JobRecord<State>) {
    this.#init = init;
    this.#record = record;
    this.#isSaved = record.status !== 'open';
    this.id = init.id;
    this.files = init.scope.files;
    this.folder = init.folder;
    this.scratch = join(init.folder, 'scratch');
    this.usedMs = init.scope.clock.nowMs();
  }

  get state(): State {
    return this.#record.state;
  }

  get status(): JobState {
    return this.#record.status;
  }

  get error(): ApiErrorBody | undefined {
    return this.#record.error;
  }

  get startedAt(): number {
    return this.#record.startedAt;
  }

  get endedAt(): number {
    return this.#record.endedAt ?? this.startedAt;
  }

  /** Aborts when the current work is stopped, or the member shuts down. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  get isSaved(): boolean {
    return this.#isSaved;
  }

  /** False once `scratch` was deleted. */
  get hasScratch(): boolean {
    return this.#hasScratch;
  }

  get isRunning(): boolean {
    return isRunning({ state: this.status });
  }

  get canUndo(): boolean {
    const isReverted = this.status === 'undoing' || (this.status === 'undone' && this.state.failed === 0);
    return this.#isSaved && !isReverted && this.#init.kind.hasChanged?.(this.state) === true;
  }

  /** The job as clients see it, if they do. */
  get info(): JobInfo | undefined {
    const { id, status, error, canUndo } = this;
    const { done, total, failures, failed, kept, areLinksIncomplete } = this.state;
    const subject = this.#init.kind.describe(this);
    if (subject === undefined) return undefined;
    const [first] = subject.items;
    const bucket = first !== undefined && 'bucket' in first ? first.bucket : '';
    return {
      relinked: 0,
      ...subject,
      id,
      state: status,
      startedAt: new Date(this.startedAt).toISOString(),
      done,
      total,
      failures: failures.map((failure) => ({ bucket, ...failure })),
      failed,
      canUndo,
      ...(kept !== undefined && { kept }),
      ...(areLinksIncomplete === true && { linksIncomplete: true }),
      ...(error && { error }),
    };
  }

  /** Changes the state in memory. Clients receive an event within `PROGRESS_MS`. */
  report(change: Partial<State>): void {
    this.#set({ state: { ...this.state, ...change } });
  }

  /** Like `report`, and resolves when the state is on disk. */
  checkpoint(change: Partial<State> = {}): Promise<void> {
    return this.#save({}, change);
  }

  async makeFolder(): Promise<void> {
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
  }

  /** Starts work that changes no data. The job then waits in `preview`. @throws ApiError `OVERLOADED`. */
  preview(work: Work<State>): void {
    this.#init.checkRoom();
    this.#start('previewing', 'preview', work);
  }

  /**
   * Starts the kind's `run`, and saves the job before it.
   * @param prepare Runs first. It changes no data, and may write the files that the run needs.
   * @throws ApiError `OVERLOADED`.
   */
  run(prepare?: Work<State>): void {
    this.#init.checkRoom();
    this.#start('running', 'done', async () => {
      await prepare?.(this);
      this.signal.throwIfAborted();
      await this.checkpoint();
      await this.#init.kind.run(this);
    });
  }

  /** Like `run`, but resolves when the job is saved. If it cannot be saved, the job is forgotten. */
  async begin(prepare?: Work<State>): Promise<this> {
    try {
      this.#init.checkRoom();
      if (prepare !== undefined) await this.makeFolder();
      await prepare?.(this);
      await this.#save({ status: 'running' });
    } catch (error) {
      await this.forget();
      throw error;
    }
    this.#start('running', 'done', () => this.#init.kind.run(this));
    return this;
  }

  /** Continues a run or an undo that a restart has interrupted, once `ready` has settled. */
  resume(ready: Promise<unknown>): void {
    const isUndo = this.status === 'undoing';
    this.isResumed = true;
    this.#start(isUndo ? 'undoing' : 'running', isUndo ? 'undone' : 'done', async ({ signal }) => {
      const aborted = new Promise((end) => signal.addEventListener('abort', end));
      if (!signal.aborted) await Promise.race([ready.catch(() => undefined), aborted]);
      // After a stop the work still runs, to find out what was done before the restart.
      if (signal.reason === SHUTDOWN) throw SHUTDOWN;
      await (isUndo ? this.#init.kind.undo?.(this) : this.#init.kind.run(this));
    });
  }

  /**
   * Stops the job, and starts reverting it. A second undo joins the first, or repeats the keys on which that failed.
   * @returns The job that reverts this one, which is usually this one.
   */
  async undo(): Promise<Job<State>> {
    const { kind, checkRoom } = this.#init;
    if (!this.#isSaved || kind.hasChanged === undefined) throw new ApiError('BAD_REQUEST', t.phrase('jobHasNoUndo'));
    if (this.isRunning) {
      this.isStoppedForUndo = true;
      await this.stop();
    }
    if (kind.startUndo !== undefined) return kind.startUndo(this);
    if (this.status === 'undoing' || (this.status === 'undone' && this.state.failed === 0)) return this;
    checkRoom();
    // A second undo does not revisit the links that the first has left.
    const links = this.status !== 'undone' && { areLinksIncomplete: false };
    this.#record = { ...this.#record, state: { ...this.state, ...NO_PROGRESS, ...links } };
    this.#start('undoing', 'undone', async () => {
      // This comes first, because it frees room on a full disk.
      await this.dropScratch();
      await this.checkpoint();
      await kind.undo?.(this);
    });
    return this;
  }

  /** Resolves after the keys in flight. A job that was never saved is forgotten. An undo is not stopped. */
  async stop(): Promise<this> {
    if (this.status === 'undoing') return this;
    this.#abort.abort(STOPPED);
    await this.#work.settled();
    if (this.#isSaved) return this;
    await this.#init.kind.discard?.(this);
    if (this.status !== 'failed') this.#set({ status: 'stopped' });
    await this.forget();
    return this;
  }

  /** Ends the job as `failed`, for an error outside its work. */
  fail(thrown: unknown): Promise<void> {
    const error = fromDiskError(thrown);
    if (!(error instanceof ApiError)) this.#init.scope.log('error', 'A job failed.', { err: error });
    return this.#end({ status: 'failed', error: errorWithPhrase(error) });
  }

  /** Interrupts the job for a shutdown. */
  async close(): Promise<void> {
    this.#abort.abort(SHUTDOWN);
    await within(this.#init.scope.clock, CLOSE_MS, this.#work.settled());
  }

  /** Resolves when the job no longer runs. @throws ApiError `OVERLOADED` if the member shuts down first. */
  async ended(): Promise<this> {
    await this.#work.settled();
    if (!this.isRunning) return this;
    if (this.signal.reason === SHUTDOWN) throw SHUTDOWN;
    return this.ended();
  }

  /** Resolves with the state in which the job ends. @throws ApiError if the job fails or is stopped. */
  async result(): Promise<State> {
    const { status, error, state } = await this.ended();
    if (status === 'done' || status === 'preview') return state;
    if (error === undefined) throw STOPPED;
    const { code, message, phrase, ...facts } = error;
    throw new ApiError(code, phrase ?? message, facts);
  }

  /** Resolves when the current work ends, or after `waitMs`. */
  async progress(waitMs = 500): Promise<this> {
    await within(this.#init.scope.clock, waitMs, this.#work.settled());
    return this;
  }

  dropScratch(): Promise<void> {
    this.#hasScratch = false;
    return this.#delete(this.scratch);
  }

  /** Removes a job that does not run from the list and from the disk. */
  forget(): Promise<void> {
    this.#init.onForget();
    this.#hasScratch = false;
    return this.#delete(this.folder);
  }

  #start(status: JobState, end: JobState, work: Work<State>): void {
    const abort = (this.#abort = new AbortController());
    if (this.#init.scope.signal.aborted) abort.abort(SHUTDOWN);
    this.#set({ status, error: undefined });
    void this.#work.run(async () => {
      try {
        await work(this);
        if (end === 'preview') return this.#set({ status: end });
        await this.#save({ status: end, endedAt: this.#init.scope.clock.wallMs() });
        await (end === 'undone' && this.state.failed === 0 ? this.#dropFiles() : this.dropScratch());
      } catch (error) {
        if (abort.signal.reason === SHUTDOWN) return;
        await (abort.signal.aborted || error === STOPPED ? this.#end({ status: 'stopped' }) : this.fail(error));
      }
    });
  }

  async #end(end: Pick<JobRecord<State>, 'status' | 'error'>): Promise<void> {
    const change = { ...end, endedAt: this.#init.scope.clock.wallMs() };
    // If the disk refuses, the job still ends here, and continues after the next start.
    if (this.#isSaved) return this.#save(change).catch(() => this.#set(change));
    this.#hasScratch = false;
    await this.#delete(this.folder);
    this.#set(change);
  }

  /** Clients see the change only once it is on disk. */
  #save(change: Partial<JobRecord<State>>, ofState: Partial<State> = {}): Promise<void> {
    const changed = (): JobRecord<State> => ({ ...this.#record, ...change, state: { ...this.state, ...ofState } });
    return this.#disk.run(async () => {
      const { file, kind, scope } = this.#init;
      try {
        if (!this.#isSaved) await this.makeFolder();
        await file.write({ ...changed(), format: kind.version, layout: JOB_LAYOUT });
        if (!this.#isSaved) await syncFolder(dirname(this.folder));
      } catch (error) {
        if (kind.hasChanged !== undefined) throw error;
        // People must be able to get their data off a disk that is full.
        scope.log('warn', 'A job was not saved, and will not continue after a restart.', { err: error });
      }
      this.#isSaved = true;
      this.#set(changed());
    });
  }

  #set(change: Partial<JobRecord<State>>): void {
    const { scope } = this.#init;
    const { status } = this;
    this.#record = { ...this.#record, ...change };
    this.usedMs = scope.clock.nowMs();
    if (this.status !== status || this.usedMs >= this.#quietUntilMs) this.#emit();
    else this.#cancelEvent ??= scope.after(this.#quietUntilMs - this.usedMs, () => this.#emit());
  }

  #emit(): void {
    const { clock, emit } = this.#init.scope;
    this.#cancelEvent?.();
    this.#cancelEvent = undefined;
    this.#quietUntilMs = clock.nowMs() + PROGRESS_MS;
    const job = this.status === 'open' ? undefined : this.info;
    if (job !== undefined) emit({ type: 'job', job });
  }

  /** After a complete undo, only the record is needed. */
  async #dropFiles(): Promise<void> {
    for (const name of await readdir(this.folder).catch(() => []))
      if (name !== this.#init.fileName) await this.#delete(join(this.folder, name));
  }

  #delete(path: string): Promise<void> {
    return this.#disk
      .run(() => rm(path, { recursive: true, force: true }))
      .catch((error: unknown) => this.#init.scope.log('warn', 'The files of a job were not deleted.', { err: error }));
  }
}
