/** Runs one job: its steps, several at a time, and then the rewriting of links. */
import { setTimeout as sleep } from 'node:timers/promises';
import { carry, planCarry, type CarryPlan, type Moved } from '../columns/carry.ts';
import type { SchemaEngine } from '../columns/schemas.ts';
import { ApiError, errorBody, fromDiskError } from '../../contract/api-error.ts';
import type { Job, JobFailure, MoveItem } from '../../contract/index.ts';
import type { Log } from '../../base/runtime/scope.ts';
import type { IdEngine } from '../ids/registry.ts';
import type { Links } from '../links/links.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { idOf } from '../../shared/links/resolve.ts';
import { hasCode } from '../../shared/reads.ts';
import type { JobRecord, JobStep, Journal } from './journal.ts';
import { relink, runStep } from './key-steps.ts';
import { HISTORY_KEYS, UNSIZED_KEYS } from '../../base/engine/groups.ts';

export interface RunInit {
  readonly engine: IdEngine & SchemaEngine;
  readonly ports: MovePorts;
  readonly links: Pick<Links, 'planRelink'>;
  readonly journal: Pick<Journal, 'save' | 'remove'>;
  readonly log: Log;
  /** Aborted when the member stops. The job then stays in the journal. */
  readonly closing: AbortSignal;
  readonly onChange: (run: JobRun) => void;
}

const FAILURES_MAX = 1_000;
/** A resumed job repeats unreachable keys after these delays, because peers connect only after the start. */
const RETRY_MS: readonly number[] = [2_000, 5_000, 15_000, 30_000];

export class JobRun {
  readonly record: JobRecord;
  /** The steps that succeeded, in the order in which they did, each with the step that reverts it. */
  readonly done = new Map<JobStep, JobStep>();
  /** Never rejects. */
  readonly ended: Promise<void>;
  undoneBy: string | undefined;
  schemas: CarryPlan | undefined;
  readonly #init: RunInit;
  readonly #isResumed: boolean;
  readonly #errors = new Map<JobStep, unknown>();
  readonly #stopping = new AbortController();
  #state: Job['state'] = 'running';
  #relinked = 0;
  #areLinksIncomplete = false;

  constructor(init: RunInit, record: JobRecord, isResumed: boolean) {
    this.#init = init;
    this.record = record;
    this.schemas = record.schemas;
    this.#isResumed = isResumed;
    this.ended = this.#run();
  }

  get job(): Job {
    const { startedAt: _, steps, relink: __, schemas: ___, emptyTargets: ____, ...request } = this.record;
    // An attachment that cannot move stays where it is, and the note's links lead there.
    const errors = [...this.#errors].filter(([{ note }]) => note === undefined);
    return {
      ...request,
      state: this.#state,
      done: this.done.size,
      total: steps.length - (this.#errors.size - errors.length),
      relinked: this.#relinked,
      ...(this.#areLinksIncomplete && { linksIncomplete: true }),
      failures: errors.slice(0, FAILURES_MAX).map(([step, error]) => failureOf(step, error)),
      failed: errors.length,
      ...(this.undoneBy !== undefined && { undoneBy: this.undoneBy }),
    };
  }

  get isRunning(): boolean {
    return this.#state === 'running';
  }

  /** The error of the first step that failed. */
  get firstError(): unknown {
    return this.#errors.values().next().value;
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #run(): Promise<void> {
    const { journal, closing, log, onChange } = this.#init;
    const { record } = this;
    try {
      if (record.relink === undefined) await this.#runSteps();
      else for (const step of record.steps) this.done.set(step, { from: step.to ?? step.from, to: step.from });
      closing.throwIfAborted();
      if (record.kind === 'move' && this.done.size > 0) {
        if (record.relink === undefined) await this.#carrySchemas(record.items);
        await this.#relink();
      }
      closing.throwIfAborted();
      await journal.remove(record.id);
    } catch (error) {
      this.#areLinksIncomplete = record.kind === 'move';
      if (!closing.aborted) log('warn', 'A job did not end. It continues at the next start.', { err: error });
    }
    this.#state = this.done.size + this.#errors.size < record.steps.length ? 'stopped' : 'done';
    onChange(this);
  }

  async #runSteps(): Promise<void> {
    const { steps } = this.record;
    await this.#attempt(steps.filter(({ note }) => note === undefined));
    for (const ms of this.#isResumed ? RETRY_MS : []) {
      const unreachable = this.#failedWith('QUORUM_UNREACHABLE');
      if (unreachable.length === 0) break;
      const signal = AbortSignal.any([this.#stopping.signal, this.#init.closing]);
      await sleep(ms, undefined, { signal }).catch(() => undefined);
      await this.#attempt(unreachable);
    }
    // A key may be taken by another key that this job has moved away since.
    for (let count = 0; count < this.done.size;) {
      count = this.done.size;
      const vacated = new Set([...this.done.keys()].map(({ from }) => idOf(from)));
      await this.#attempt(this.#failedWith('KEY_EXISTS').filter(({ to }) => to !== undefined && vacated.has(idOf(to))));
    }
    const attachments: JobStep[] = [];
    for (const step of steps) {
      const note = step.note === undefined ? undefined : steps[step.note];
      if (note !== undefined && this.done.has(note)) attachments.push(step);
      else if (note !== undefined && this.#errors.has(note)) this.#errors.set(step, this.#errors.get(note));
    }
    // Attachments follow their notes even after a stop.
    await this.#attempt(attachments, this.#init.closing);
  }

  #failedWith(code: 'KEY_EXISTS' | 'QUORUM_UNREACHABLE'): readonly JobStep[] {
    return [...this.#errors].flatMap(([step, error]) => (hasCode(error, code) ? [step] : []));
  }

  #attempt(steps: readonly JobStep[], stop = this.#stopping.signal): Promise<void> {
    const { engine, ports, closing, log, onChange } = this.#init;
    return eachLimit(steps, this.record.kind === 'undeletion' ? HISTORY_KEYS : UNSIZED_KEYS, async (step) => {
      if (stop.aborted || closing.aborted) return;
      try {
        this.done.set(step, await runStep({ engine, ports, job: this.record, isResumed: this.#isResumed }, step));
        this.#errors.delete(step);
      } catch (thrown) {
        const error = fromDiskError(thrown);
        if (!(error instanceof ApiError)) log('error', 'A step of a job failed.', { err: error });
        this.#errors.set(step, error);
      }
      onChange(this);
    });
  }

  /** A refusal leaves the schema with the source, and does not keep the job's links from being rewritten. */
  async #carrySchemas(items: readonly MoveItem[]): Promise<void> {
    const { engine, journal, log } = this.#init;
    const { emptyTargets = [] } = this.record;
    const schemas = (this.schemas ??= await planCarry(engine, { items, keys: this.#moves(), emptyTargets }));
    if (schemas.steps.length === 0) return;
    await journal.save({ ...this.record, schemas });
    await carry(engine, schemas.steps).catch((error: unknown) => {
      if (!hasCode(error, 'BAD_REQUEST') && !hasCode(error, 'NEEDS_UPDATE')) throw error;
      log('warn', 'The columns of a bucket could not follow its keys.', { err: error });
    });
  }

  #moves(): Moved['keys'] {
    return [...this.done.keys()].flatMap(({ from, to }) => (to === undefined ? [] : [{ from, to }]));
  }

  async #relink(): Promise<void> {
    const { ports, links, journal, closing, onChange } = this.#init;
    const { schemas } = this;
    const moves = this.#moves();
    const plan = this.record.relink ?? (await links.planRelink(moves));
    // A plan made after some links were rewritten could rewrite them again.
    if (plan.sources.length > 0)
      await journal.save({ ...this.record, ...(schemas && { schemas }), steps: moves, relink: plan });
    this.#areLinksIncomplete = !plan.complete;
    const names = new Map(moves.map(({ from, to }) => [idOf(from), to]));
    await eachLimit(plan.sources, UNSIZED_KEYS, async ({ bucket, key, rewrites }) => {
      if (closing.aborted) return;
      const name = names.get(idOf({ bucket, key })) ?? { bucket, key };
      const result = await relink(ports, name, rewrites).catch(() => 'skipped');
      if (result === 'changed') this.#relinked += 1;
      this.#areLinksIncomplete ||= result === 'skipped';
      onChange(this);
    });
  }
}

function failureOf({ from }: JobStep, error: unknown): JobFailure {
  const { code, message } = errorBody(error);
  return { ...from, code, message, ...(error instanceof ApiError && error.phrase && { phrase: error.phrase }) };
}
