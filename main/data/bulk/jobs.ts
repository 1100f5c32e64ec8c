/** Starts, resumes, stops and reverts the jobs of a member. */
import { randomBytes } from 'node:crypto';
import type { Store } from '../../../p2p/index.ts';
import { findEmptyTargets } from '../columns/carry.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { DeletionItem, Job, JobRequest, MoveItem } from '../../contract/index.ts';
import { requireAccess } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';
import type { Links } from '../links/links.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { isLive } from '../moves/writes.ts';
import { t } from '../../shared/messages/errors.ts';
import { JobRun, type RunInit } from './job-run.ts';
import { Journal, type JobRecord, type JobStep } from './journal.ts';
import { deletionSteps, moveSteps, prepareBuckets } from './steps.ts';
import { inBatches } from '../../base/engine/batches.ts';

export interface JobsInit {
  readonly engine: Engine;
  readonly portsOf: (engine: Engine) => MovePorts;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly links: Pick<Links, 'planRelink' | 'attachmentsOf'>;
  readonly log: Log;
}

/** Jobs that have ended are kept in memory, for an undo. */
const ENDED_MAX = 20;
const PROGRESS_MS = 200;

export class Jobs {
  readonly #init: JobsInit;
  readonly #runInit: RunInit;
  readonly #runs = new Map<string, JobRun>();
  readonly #handlers = new Set<(job: Job) => void>();
  readonly #reportedMs = new WeakMap<JobRun, number>();
  readonly #closing = new AbortController();
  readonly #journal: Journal;

  constructor(init: JobsInit) {
    this.#init = init;
    this.#journal = new Journal(init.store);
    const onChange = (run: JobRun): void => this.#report(run);
    const engine = inBatches(init.engine);
    this.#runInit = {
      ...init,
      engine,
      ports: init.portsOf(engine),
      journal: this.#journal,
      closing: this.#closing.signal,
      onChange,
    };
  }

  /** Continues the jobs that the last run of the member left unfinished. */
  async resume(): Promise<void> {
    for (const record of await this.#journal.all()) if (!this.#runs.has(record.id)) this.#run(record, true);
  }

  /** Interrupts the running jobs, which stay in the journal. */
  close(): void {
    this.#closing.abort();
  }

  /** Subscribes to progress. Returns a function that unsubscribes. */
  onChange(handler: (job: Job) => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  all(): readonly Job[] {
    return [...this.#runs.values()].map(({ job }) => job).reverse();
  }

  async startMove(items: readonly MoveItem[]): Promise<Job> {
    const { engine, links } = this.#init;
    // A mirror starts moves without a call.
    requireAccess(engine, 'editor');
    const { ports } = this.#runInit;
    const steps = await moveSteps(engine, links, items);
    const [only] = steps;
    // A move that finds nothing must not create its target bucket.
    const isMissing =
      steps.length === 1 && only !== undefined && !(await ports.keys.read(only.from)).siblings.some(isLive);
    if (!isMissing) await prepareBuckets(engine, items);
    const run = await this.#start({ kind: 'move', items, emptyTargets: await findEmptyTargets(engine, items) }, steps);
    return items.length === 1 && items[0]?.folder !== true ? this.resultOf(run.record.id) : run.job;
  }

  async startDeletion(items: readonly DeletionItem[]): Promise<Job> {
    return (await this.#start({ kind: 'deletion', items }, await deletionSteps(this.#init.engine, items))).job;
  }

  /** Waits for the end of a job. */
  async ended(id: string): Promise<Job> {
    const run = this.#find(id);
    await run.ended;
    return run.job;
  }

  /** Like `ended`, but a job that changed nothing is forgotten, and its first error is thrown. */
  async resultOf(id: string): Promise<Job> {
    const run = this.#find(id);
    await run.ended;
    const { job, firstError } = run;
    if (job.done > 0 || !(firstError instanceof Error)) return job;
    this.#runs.delete(id);
    throw firstError;
  }

  stop(id: string): Promise<Job> {
    this.#find(id).stop();
    return this.ended(id);
  }

  /** A second undo of a job returns the first. */
  async undo(id: string): Promise<Job> {
    const run = this.#find(id);
    await this.stop(id);
    if (run.undoneBy !== undefined) return this.#find(run.undoneBy).job;
    const { record } = run;
    const request: JobRequest =
      record.kind === 'move'
        ? { kind: 'move', items: record.items.map((item) => ({ ...item, from: item.to, to: item.from })) }
        : { kind: record.kind === 'deletion' ? 'undeletion' : 'deletion', items: record.items };
    const steps = [...run.done.values()];
    const { steps: carried = [], undo } = run.schemas ?? {};
    const schemas = undo && { schemas: { steps: undo, undo: carried } };
    const undoId = newId();
    run.undoneBy = undoId;
    try {
      return (await this.#start({ ...request, ...schemas, undoes: id }, steps.reverse(), undoId)).job;
    } catch (error) {
      run.undoneBy = undefined;
      throw error;
    }
  }

  async #start(
    request: JobRequest & Pick<JobRecord, 'undoes' | 'schemas' | 'emptyTargets'>,
    steps: readonly JobStep[],
    id = newId(),
  ): Promise<JobRun> {
    const record = { ...request, id, startedAt: Date.now(), steps };
    await this.#journal.save(record);
    return this.#run(record, false);
  }

  #run(record: JobRecord, isResumed: boolean): JobRun {
    const ended = [...this.#runs].filter(([, run]) => !run.isRunning);
    for (const [id] of ended.slice(0, -ENDED_MAX)) this.#runs.delete(id);
    const run = new JobRun(this.#runInit, record, isResumed);
    this.#runs.set(record.id, run);
    return run;
  }

  #find(id: string): JobRun {
    const run = this.#runs.get(id);
    if (run === undefined) throw new ApiError('NOT_FOUND', t.phrase('noSuchJob'));
    return run;
  }

  #report(run: JobRun): void {
    const nowMs = performance.now();
    if (run.isRunning && nowMs - (this.#reportedMs.get(run) ?? -Infinity) < PROGRESS_MS) return;
    this.#reportedMs.set(run, nowMs);
    const { job } = run;
    for (const handler of this.#handlers) handler(job);
  }
}

function newId(): string {
  return randomBytes(8).toString('hex');
}
