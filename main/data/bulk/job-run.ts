/** Runs one move or deletion: its steps, several at a time, and the rewriting of links. */
import { dirname, join } from 'node:path';
import {
  adaptUndo,
  applySchemaSteps,
  carryBack,
  planCarry,
  type Moved,
  unlessSchemaRefused,
} from '../columns/carry.ts';
import { clearCarried } from '../columns/late-columns.ts';
import { ApiError, errorBody, fromDiskError } from '../../contract/api-error.ts';
import type { JobFailure, KeyName, MoveItem } from '../../contract/index.ts';
import { HISTORY_KEYS, UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { type Job, STOPPED } from '../../base/runtime/job.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { FolderMoves } from '../folder-moves/folder-moves.ts';
import type { Forwarder } from '../folder-moves/forwarder.ts';
import { carriedBy, folderContainsKey, moved } from '../folder-moves/routes.ts';
import { unlessIndexing } from '../index-queries/still-indexing.ts';
import type { Links } from '../links/links.ts';
import { relink } from '../links/relink.ts';
import { isLive } from '../../base/formats/versions.ts';
import { UndoJournal } from '../undo/journal.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { hasCode } from '../../shared/reads.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { findStep, runStep, type StepContext } from './key-steps.ts';
import { type NamePorts, reversed, withNameEdits } from './name-fields.ts';
import { type BulkPlan, type BulkState, type JobStep, planFile } from './plan.ts';

export interface RunInit extends NamePorts, Pick<StepContext, 'pictures'> {
  readonly scope: Scope;
  readonly links: Pick<Links, 'planRelink'>;
  readonly folderMoves: FolderMoves;
  readonly forwarder: Pick<Forwarder, 'follow'>;
}

const FAILURES_MAX = 1_000;
/** A resumed job repeats unreachable keys after these delays, because peers connect only after the start. */
const RETRY_MS: readonly number[] = [2_000, 5_000, 15_000, 30_000];

export class JobRun {
  readonly #init: RunInit;
  readonly #job: Job<BulkState>;
  readonly #context: StepContext;
  /** The steps that succeeded, in the order in which they did, each with the step that reverts it. */
  readonly #done = new Map<JobStep, JobStep>();
  readonly #errors = new Map<JobStep, unknown>();
  /** The rows that have moved, but still have the former name in their name column. */
  readonly #formerNames: (readonly [JobStep, unknown])[] = [];
  #plan: BulkPlan;
  #begun: Promise<void> | undefined;
  /** The files that a deletion has moved instead. */
  #kept = 0;
  /** The wall time of the newest deleted version. */
  #newestMs = 0;

  constructor(init: RunInit, job: Job<BulkState>, plan: BulkPlan) {
    const { request, undoes } = job.state;
    this.#init = init;
    this.#job = job;
    this.#plan = plan;
    this.#context = {
      ...init,
      onFormerName: (from, error) => void this.#formerNames.push([{ from }, error]),
      kind: request.kind,
      isUndo: undoes !== undefined,
      optionsFor: (from, to) =>
        plan.folders?.some(
          (folder) => folderContainsKey(folder.from, from) && isSameKey(moved(from, folder), to) && folder.forwards,
        ) === true
          ? { ...carriedBy(job.id), inherit: (source) => init.folderMoves.joinMarks(from, source) }
          : { inherit: (source) => init.folderMoves.renameMarks(from, to, source) },
      isResumed: job.isResumed,
      startedAt: plan.startedAt,
      onDeleted: (writtenAt) => void (this.#newestMs = Math.max(this.#newestMs, writtenAt)),
      journal: new UndoJournal(
        request.kind === 'undeletion' ? { files: job.files, folder: join(dirname(job.folder), undoes ?? '') } : job,
      ),
    };
  }

  /** The error of the first step that failed. */
  get firstError(): unknown {
    return this.#errors.values().next().value;
  }

  async all(): Promise<void> {
    const { signal: closing, log } = this.#init.scope;
    const { request } = this.#job.state;
    const { steps } = this.#plan;
    this.#job.report({ isUnfinished: false });
    try {
      if (request.kind === 'move') await this.#move(request.items);
      else await this.#deleteOrUndelete();
      closing.throwIfAborted();
      await this.#finishFolders();
    } catch (error) {
      if (!closing.aborted) log('warn', 'A job did not end. It continues at the next start.', { err: error });
      this.#job.report({ areLinksIncomplete: true, isUnfinished: true });
    }
    closing.throwIfAborted();
    if (this.#done.size > 0) await this.#save({ reverts: [...this.#done.values()] });
    if (this.#done.size + this.#errors.size < steps.length) throw STOPPED;
  }

  async #move(items: readonly MoveItem[]): Promise<void> {
    const { steps, relink: planned } = this.#plan;
    if (planned === undefined) {
      if (await this.#planNameEdits()) await this.#runSteps(this.#plan.steps);
      this.#init.scope.signal.throwIfAborted();
      this.#plan = { ...this.#plan, stayed: await this.#stayed() };
      if (this.#done.size > 0) await this.#carrySchemas(items);
    } else {
      for (const step of steps) this.#done.set(step, reversed({ to: step.from, ...step }));
      this.#job.report({ done: steps.length });
    }
    await this.#relink();
  }

  /** Returns `false`, and fails every step, if a table cannot be read. An undo has the edits of the job that it reverts. */
  async #planNameEdits(): Promise<boolean> {
    const { steps } = this.#plan;
    const hasEdit = ({ nameEdit }: JobStep): boolean => nameEdit !== undefined;
    if (this.#context.isUndo || steps.some(hasEdit)) return true;
    try {
      const edited = await withNameEdits(this.#init, steps);
      if (edited.some(hasEdit)) await this.#save({ steps: edited });
      return true;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      for (const step of steps) this.#errors.set(step, error);
      this.#reportSteps();
      return false;
    }
  }

  /**
   * Files move while the folder's notes are live, so that the links of a note that is restored later lead to them.
   * Pictures are deleted only while their notes are, or members would restore them.
   */
  async #deleteOrUndelete(): Promise<void> {
    const { kind } = this.#context;
    const moves = this.#plan.steps.filter(({ to }) => to !== undefined);
    const pictures = this.#plan.steps.filter(({ role }) => role === 'picture');
    const others = this.#plan.steps.filter(({ to, role }) => to === undefined && role !== 'picture');
    if (kind === 'undeletion') for (const steps of [pictures, others]) await this.#runSteps(steps);
    await this.#runSteps(moves);
    await this.#relink();
    if (kind === 'deletion') for (const steps of [others, pictures]) await this.#runSteps(steps);
  }

  async #stayed(): Promise<readonly KeyName[] | 'all'> {
    const { steps, folders = [] } = this.#plan;
    if (this.#done.size === 0 || this.#done.size + this.#errors.size < steps.length) return 'all';
    const stayed: KeyName[] = [];
    await eachLimit([...this.#errors], UNSIZED_KEYS, async ([{ from }, error]) => {
      // Forwarding takes an unreachable key later. A teammate's job may have taken any other.
      const follows =
        folders.length > 0 &&
        (hasCode(error, 'QUORUM_UNREACHABLE') || !(await this.#init.ports.read(from)).siblings.some(isLive));
      if (!follows) stayed.push(from);
    });
    return stayed;
  }

  async #finishFolders(): Promise<void> {
    const { folderMoves, forwarder } = this.#init;
    const {
      id,
      state: { request },
    } = this.#job;
    const { steps, stayed = [] } = this.#plan;
    if (request.kind === 'move') {
      await (stayed === 'all' ? folderMoves.end(id) : folderMoves.finish(id, stayed));
      // A mirror follows the move of its whole bucket.
      const sources = request.items.flatMap(({ from, folder }) => (folder === true && from.key !== '' ? from : []));
      if (stayed !== 'all') await this.#recordRemovals(sources);
    } else if (request.kind === 'undeletion') {
      const done = [...this.#done];
      const names = await unlessIndexing(
        forwarder.follow(
          done.map(([, { from }]) => from),
          this.#job.signal,
        ),
      );
      if (names === undefined) this.#job.report({ areLinksIncomplete: true });
      for (const [at, [step, revert]] of done.entries())
        this.#done.set(step, { ...revert, from: names?.[at] ?? revert.from });
    } else if (this.#done.size + this.#failedWith('NOT_FOUND').length === steps.length) {
      const deleted = request.items.filter(({ folder }) => folder === true);
      for (const { bucket, key } of deleted) if (key === '') await folderMoves.deletions.record(bucket, this.#newestMs);
      await folderMoves.endInto(deleted);
      await this.#recordRemovals(deleted);
    }
  }

  /** A refusal does not fail the job, because it only leaves empty folders in mirrors. */
  async #recordRemovals(folders: readonly KeyName[]): Promise<void> {
    for (const folder of folders) await unlessRefused(this.#init.folderMoves.removals.record(folder));
  }

  #save(change: Partial<BulkPlan>): Promise<void> {
    this.#plan = { ...this.#plan, ...change };
    return planFile(this.#job).write(this.#plan);
  }

  async #runSteps(steps: readonly JobStep[]): Promise<void> {
    if (steps.length === 0) return;
    await this.#attempt(steps.filter(({ note }) => note === undefined));
    for (const ms of this.#job.isResumed ? RETRY_MS : []) {
      const unreachable = steps.filter((step) => hasCode(this.#errors.get(step), 'QUORUM_UNREACHABLE'));
      if (unreachable.length === 0) break;
      await this.#init.scope.clock.sleep(ms, this.#job.signal);
      this.#begun = undefined;
      await this.#attempt(unreachable);
    }
    // A key may be taken by another key that this job has moved away since.
    for (let count = 0; count < this.#done.size;) {
      count = this.#done.size;
      const vacated = new Set([...this.#done.keys()].map(({ from }) => keyId(from)));
      await this.#attempt(
        this.#failedWith('KEY_EXISTS').filter(({ to }) => to !== undefined && vacated.has(keyId(to))),
      );
    }
    const attachments: JobStep[] = [];
    for (const step of steps) {
      const note = step.note === undefined ? undefined : steps[step.note];
      if (note !== undefined && this.#done.has(note)) attachments.push(step);
      else if (note !== undefined && this.#errors.has(note)) this.#errors.set(step, this.#errors.get(note));
    }
    // Attachments follow their notes even after a stop.
    await this.#attempt(attachments, this.#init.scope.signal);
  }

  #failedWith(code: 'KEY_EXISTS' | 'NOT_FOUND'): readonly JobStep[] {
    return [...this.#errors].flatMap(([step, error]) => (hasCode(error, code) ? [step] : []));
  }

  async #attempt(steps: readonly JobStep[], stop = this.#job.signal): Promise<void> {
    const { signal: closing, log } = this.#init.scope;
    await eachLimit(steps, this.#context.kind === 'undeletion' ? HISTORY_KEYS : UNSIZED_KEYS, async (step) => {
      if (closing.aborted || (stop.aborted && !this.#job.isResumed)) return;
      try {
        await (this.#begun ??= this.#init.folderMoves.begin(this.#job.id, this.#plan.folders ?? []));
        const revert = await (stop.aborted ? findStep : runStep)(this.#context, step);
        if (revert === undefined) return;
        this.#done.set(step, revert);
        if (this.#context.kind === 'deletion' && step.to !== undefined) this.#kept += 1;
        this.#errors.delete(step);
      } catch (thrown) {
        const error = fromDiskError(thrown);
        if (!(error instanceof ApiError)) log('error', 'A step of a job failed.', { err: error });
        this.#errors.set(step, error);
      }
      this.#job.report({ done: this.#done.size - this.#kept });
    });
    this.#reportSteps();
  }

  #reportSteps(): void {
    // An attachment that cannot move stays where it is, and the note's links lead there.
    const errors = [...this.#errors].filter(([{ note }]) => note === undefined);
    const failures = [...errors, ...this.#formerNames];
    this.#job.report({
      done: this.#done.size - this.#kept,
      total: this.#plan.steps.length - this.#kept - (this.#errors.size - errors.length),
      ...(this.#kept > 0 && { kept: this.#kept }),
      failures: failures.slice(0, FAILURES_MAX).map(([step, error]) => failureOf(step, error)),
      failed: failures.length,
    });
  }

  /** A refusal leaves the schema with the source, and does not keep the job's links from being rewritten. */
  async #carrySchemas(items: readonly MoveItem[]): Promise<void> {
    const { engine, scope } = this.#init;
    const { emptyTargets = [] } = this.#plan;
    const keys = this.#moves();
    const planned = this.#plan.schemas ?? (await planCarry(engine, { items, keys, emptyTargets }));
    const isRevert = this.#context.isUndo && this.#plan.schemas !== undefined;
    const schemas = isRevert ? { ...planned, steps: await adaptUndo(engine, planned.steps, keys) } : planned;
    this.#plan = { ...this.#plan, schemas };
    if (schemas.steps.length === 0) return;
    await this.#save({});
    await unlessSchemaRefused(scope.log, (isRevert ? carryBack : applySchemaSteps)(engine, schemas.steps));
    for (const { from, forwards } of this.#plan.folders ?? [])
      if (forwards && from.key === '')
        await unlessSchemaRefused(scope.log, clearCarried(engine, from.bucket, schemas.steps));
  }

  #moves(): Moved['keys'] {
    return [...this.#done.keys()].flatMap(({ from, to }) => (to === undefined ? [] : [{ from, to }]));
  }

  async #relink(): Promise<void> {
    const { ports, links, scope } = this.#init;
    const job = this.#job;
    const moves = this.#moves();
    if (moves.length === 0) return;
    scope.signal.throwIfAborted();
    const isMove = this.#context.kind === 'move';
    const plan = this.#plan.relink ?? (await unlessIndexing(links.planRelink(moves, job.signal)));
    scope.signal.throwIfAborted();
    // The job was stopped while it waited for an index.
    if (plan === undefined) return job.report({ areLinksIncomplete: true });
    // A plan made after some links were rewritten could rewrite them again.
    const steps = [...this.#done.keys()].map(({ note: _, ...step }) => step);
    if (plan.sources.length > 0) await this.#save({ ...(isMove && { steps }), relink: plan });
    const areLinksIncomplete = !plan.complete || (!isMove && job.state.areLinksIncomplete === true);
    job.report({ areLinksIncomplete, ...(plan.unindexed && { unindexed: plan.unindexed }) });
    const names = new Map(moves.map(({ from, to }) => [keyId(from), to]));
    await eachLimit(plan.sources, UNSIZED_KEYS, async ({ bucket, key, rewrites }) => {
      if (scope.signal.aborted) return;
      const name = names.get(keyId({ bucket, key })) ?? { bucket, key };
      const result = await relink(ports, name, rewrites).catch(() => 'skipped');
      if (result === 'changed') job.report({ relinked: job.state.relinked + 1 });
      if (result === 'skipped') job.report({ areLinksIncomplete: true });
    });
  }
}

function failureOf({ from }: JobStep, error: unknown): JobFailure {
  const { code, message } = errorBody(error);
  return { ...from, code, message, ...(error instanceof ApiError && error.phrase && { phrase: error.phrase }) };
}
