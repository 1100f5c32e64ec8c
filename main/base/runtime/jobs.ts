/** The jobs of a member in one team. Each has a folder in the data folder: see `placeOfJobs`. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Job as JobInfo } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import { unlessMissing } from '../disk/local-file.ts';
import { type JobProgress, savedError } from './job-progress.ts';
import { Job, JOB_LAYOUT, type JobKind, type JobRecord } from './job.ts';
import { type Read, savedFile, type SavedFile } from './saved.ts';
import type { Scope } from './scope.ts';

export interface JobsInit {
  readonly dataDir: string;
  readonly team: string;
  /** Interrupted jobs continue when this has settled. */
  readonly online: Promise<unknown>;
  /** Those that change data also wait for this, because a reader cannot write. */
  readonly writable: Promise<unknown>;
  /** Whether this device has left the team, whose values the jobs' files contain. */
  readonly hasLeft: () => boolean;
  /** The wall time to use for expiry, so that a clock that runs ahead deletes no undo journal. */
  readonly earliestMs: () => number;
  /** The folders of the jobs whose journal is current, although a full disk has kept `layout` out of their record. */
  readonly checked?: ReadonlySet<string>;
}

export interface SavedJob {
  readonly kind: string;
  readonly folder: string;
  /** The path of the record. */
  readonly record: string;
}

const JOBS_DIR = 'jobs';
export const UNDO_MS = 7 * 24 * 3_600_000;
/** For each kind, the jobs that can be undone. The oldest give way. A start reads one small file for each. */
const UNDOABLE_MAX = 1_000;
/** For each kind, the jobs that wait for their client, and those that have ended without anything to undo. */
const OTHERS_MAX = 20;
/** Previews and scratch files are deleted after this long without use. */
const IDLE_MS = 3_600_000;
const SWEEP_MS = 10 * 60_000;
const RUNNING_MAX = 4;
/** These folders cannot be renamed: encryption binds a file to its path, and an import's plan holds paths. */
const OWN_PLACES = new Map([
  ['import', { folder: 'imports', fileName: 'import.json' }],
  ['copy', { folder: 'team-copies', fileName: 'copy.json' }],
]);

/** The folder that has a subfolder for each job of a kind, and the name of the record in those. */
export function placeOfJobs(dataDir: string, kind: string): { readonly root: string; readonly fileName: string } {
  const { folder, fileName } = OWN_PLACES.get(kind) ?? { folder: join(JOBS_DIR, kind), fileName: 'job.json' };
  return { root: join(dataDir, folder), fileName };
}

/**
 * Lists the jobs of all kinds and teams in a data folder, without reading their records.
 * @param onError Receives the error of a folder that cannot be listed. Without it, that error is thrown.
 */
export async function listSavedJobs(dataDir: string, onError?: (error: unknown) => undefined): Promise<SavedJob[]> {
  const listSubfolders = async (folder: string): Promise<readonly string[]> => {
    const entries = await unlessMissing(readdir(folder, { withFileTypes: true })).catch(onError);
    return (entries ?? []).filter((entry) => entry.isDirectory()).map(({ name }) => name);
  };
  const jobs: SavedJob[] = [];
  for (const kind of new Set([...OWN_PLACES.keys(), ...(await listSubfolders(join(dataDir, JOBS_DIR)))])) {
    const { root, fileName } = placeOfJobs(dataDir, kind);
    for (const id of await listSubfolders(root))
      jobs.push({ kind, folder: join(root, id), record: join(root, id, fileName) });
  }
  return jobs;
}

export class Jobs {
  readonly #scope: Scope;
  readonly #init: JobsInit;
  readonly #runners = new Map<string, Pick<JobRunner<JobProgress>, 'unreadable' | 'find' | 'list'>>();

  constructor(scope: Scope, init: JobsInit) {
    this.#scope = scope;
    this.#init = init;
  }

  get kinds(): readonly string[] {
    return [...this.#runners.keys()];
  }

  /** The folders whose record is damaged, has a later format, or awaits its migration. They are left as they are. */
  get unreadable(): readonly { readonly kind: string; readonly folder: string }[] {
    return [...this.#runners].flatMap(([kind, { unreadable }]) => unreadable.map((folder) => ({ kind, folder })));
  }

  /** Loads the jobs of a kind, and continues the interrupted ones. A shutdown interrupts them first of all. */
  async open<State extends JobProgress>(kind: JobKind<State>): Promise<JobRunner<State>> {
    const runner = new JobRunner(this.#scope.child(), this.#init, kind);
    this.#scope.signal.addEventListener('abort', () => void runner.close());
    await runner.load();
    this.#runners.set(kind.name, runner);
    return runner;
  }

  /** The jobs that clients see, without previews. Newest first. */
  list(): readonly JobInfo[] {
    const all = [...this.#runners.values()].flatMap((runner) => runner.list());
    const listed = all.filter(({ isSaved, status }) => isSaved || status === 'running');
    return listed.sort((a, b) => b.startedAt - a.startedAt).flatMap(({ info }) => info ?? []);
  }

  /** Runs `use` on a job of any kind, and returns the resulting job as clients see it. @throws ApiError `NOT_FOUND`. */
  async use(id: string, use: (job: Job) => Job | Promise<Job> = (job) => job): Promise<JobInfo> {
    const [job] = [...this.#runners.values()].flatMap((runner) => runner.find(id) ?? []);
    const info = job?.info && (await use(job)).info;
    if (info === undefined) throw new ApiError('NOT_FOUND', t.phrase('noSuchJob'));
    return info;
  }
}

/** The jobs of one kind. */
export class JobRunner<State extends JobProgress> {
  readonly unreadable: string[] = [];
  readonly #scope: Scope;
  readonly #init: JobsInit;
  readonly #kind: JobKind<State>;
  readonly #root: string;
  readonly #fileName: string;
  readonly #schema: v.GenericSchema<unknown, JobRecord<State>>;
  readonly #jobs = new Map<string, Job<State>>();

  constructor(scope: Scope, init: JobsInit, kind: JobKind<State>) {
    this.#scope = scope;
    this.#init = init;
    this.#kind = kind;
    const { root, fileName } = placeOfJobs(init.dataDir, kind.name);
    this.#root = root;
    this.#fileName = fileName;
    this.#schema = v.object({
      format: v.number(),
      layout: v.optional(v.literal(JOB_LAYOUT)),
      team: v.string(),
      startedAt: v.number(),
      endedAt: v.optional(v.number()),
      status: v.picklist(['running', 'done', 'stopped', 'failed', 'undoing', 'undone']),
      error: v.optional(savedError),
      state: kind.schema,
    }) as v.GenericSchema<unknown, JobRecord<State>>;
    scope.every(SWEEP_MS, () => this.#sweep());
    scope.onStop(async () => {
      await Promise.all(this.list().map((job) => job.close()));
      for (const job of this.list()) if (!job.isSaved || init.hasLeft()) await job.forget();
    });
  }

  /** Settles when an interrupted job of this kind may continue. */
  get ready(): Promise<unknown> {
    const { online, writable } = this.#init;
    return Promise.allSettled(this.#kind.hasChanged === undefined ? [online] : [online, writable]);
  }

  async load(): Promise<void> {
    const entries = await readdir(this.#root, { withFileTypes: true }).catch(() => []);
    for (const entry of entries) {
      const folder = join(this.#root, entry.name);
      const record = join(folder, this.#fileName);
      const read = entry.isDirectory() ? await this.#read(entry.name) : { problem: 'missing' };
      if ('value' in read && read.value.team === this.#init.team) this.#add(entry.name, read.value);
      // Without its record, a job has changed nothing.
      else if ('value' in read || read.problem === 'missing')
        await rm(folder, { recursive: true, force: true }).catch(() => undefined);
      // Other programs add folders, such as the `@eaDir` of a NAS.
      else if (this.#scope.files.holds(record) || existsSync(record)) {
        this.#scope.log('warn', 'The record of a job cannot be read.', { folder, problem: read.problem });
        this.unreadable.push(folder);
      }
    }
    for (const job of this.list().toReversed())
      if (job.isRunning) job.resume(this.ready);
      else void job.dropScratch();
    this.#sweep();
  }

  /** Returns an `open` job. @throws ApiError `OVERLOADED`. */
  create(state: State, id = randomBytes(8).toString('hex')): Job<State> {
    this.checkRoom();
    this.#sweep();
    const { team } = this.#init;
    const startedAt = this.#scope.clock.wallMs();
    return this.#add(id, { format: this.#kind.version, team, startedAt, status: 'open', state });
  }

  /** @throws ApiError `OVERLOADED` if no further job may run. */
  checkRoom(): void {
    const { running = RUNNING_MAX, refusal } = this.#kind.limits ?? {};
    if (this.list().filter(({ isRunning }) => isRunning).length >= running)
      throw new ApiError('OVERLOADED', refusal?.() ?? t.phrase('tooManyTransfers'));
  }

  find(id: string): Job<State> | undefined {
    return this.#jobs.get(id);
  }

  /** @throws ApiError `NOT_FOUND`. */
  get(id: string): Job<State> {
    const job = this.#jobs.get(id);
    if (job === undefined) throw new ApiError('NOT_FOUND', this.#kind.unknown?.() ?? t.phrase('noSuchJob'));
    return job;
  }

  /** Newest first. */
  list(): readonly Job<State>[] {
    return [...this.#jobs.values()].reverse().sort((a, b) => b.startedAt - a.startedAt);
  }

  /** Interrupts the jobs of this kind before the member stops. */
  close(): Promise<void> {
    return this.#scope.stop();
  }

  async #read(id: string): Promise<Read<JobRecord<State>>> {
    const read = await this.#fileOf(id).read();
    const isOld = 'value' in read && read.value.layout === undefined && !this.#init.checked?.has(join(this.#root, id));
    return isOld ? { problem: 'unreadable' } : read;
  }

  #fileOf(id: string): SavedFile<JobRecord<State>> {
    const format = { schema: this.#schema, version: ['format', this.#kind.version] } as const;
    return savedFile(this.#scope.files, join(this.#root, id, this.#fileName), format);
  }

  #add(id: string, record: JobRecord<State>): Job<State> {
    const init = {
      scope: this.#scope,
      kind: this.#kind,
      id,
      folder: join(this.#root, id),
      fileName: this.#fileName,
      file: this.#fileOf(id),
      checkRoom: () => this.checkRoom(),
      onForget: () => void this.#jobs.delete(id),
    };
    const job = new Job(init, record);
    this.#jobs.set(id, job);
    return job;
  }

  #sweep(): void {
    const { clock } = this.#scope;
    const places = { unsaved: OTHERS_MAX, undoable: UNDOABLE_MAX, other: OTHERS_MAX };
    for (const job of this.list().filter(({ isRunning }) => !isRunning)) {
      const hasPlace = (places[job.isSaved ? (job.canUndo ? 'undoable' : 'other') : 'unsaved'] -= 1) >= 0;
      const isIdle = clock.nowMs() - job.usedMs > IDLE_MS;
      if (!job.isSaved && (!hasPlace || isIdle)) void job.stop();
      else if (!hasPlace || this.#init.earliestMs() - job.endedAt > UNDO_MS) void job.forget();
      else if (isIdle && job.hasScratch) void job.dropScratch();
    }
  }
}
