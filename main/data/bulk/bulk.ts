/** Moves and deletions, as jobs. Each is reverted by a new job. */
import { MOVES_BUCKET } from '../../../p2p/index.ts';
import { findEmptyTargets } from '../columns/carry.ts';
import type {
  DeletionItem,
  DeletionPreview,
  Job as JobInfo,
  JobRequest,
  KeyName,
  MoveItem,
} from '../../contract/index.ts';
import { requireAccess } from '../../base/engine/access.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { NO_PROGRESS } from '../../base/runtime/job-progress.ts';
import type { Job, JobKind } from '../../base/runtime/job.ts';
import type { JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { Links } from '../links/links.ts';
import { isLive } from '../../base/formats/versions.ts';
import type { MovingKeys } from '../moves/index.ts';
import { deletionSteps, surveyDeletion } from './deletion-plan.ts';
import { JobRun, type RunInit } from './job-run.ts';
import { keepRowName } from './name-fields.ts';
import { BULK_STATE, type BulkPlan, type BulkState, planFile, readPlan } from './plan.ts';
import { type BucketPorts, moveSteps, prepareBuckets, withAttachments } from './steps.ts';

export interface BulkInit extends BucketPorts, Pick<RunInit, 'forwarder' | 'rows' | 'pictures'> {
  readonly portsOf: (engine: Engine) => MovingKeys;
  readonly links: Pick<Links, 'requireIndex' | 'planRelink' | 'findExclusiveAttachments' | 'linkedFromOutside'>;
  readonly jobs: Jobs;
}

export interface Bulk {
  startMove(items: readonly MoveItem[]): Promise<JobInfo>;
  startDeletion(items: readonly DeletionItem[], withPictures?: boolean): Promise<JobInfo>;
  previewDeletion(items: readonly DeletionItem[]): Promise<DeletionPreview>;
  /** Decides between two concurrent renames in favour of the current key. */
  keepTitle(name: KeyName): Promise<void>;
  /** Waits for the end of a job. */
  ended(id: string): Promise<JobInfo>;
  /** Like `ended` for a move, but one that changed nothing is forgotten, and its first error is thrown. */
  awaitMoveResult(id: string): Promise<JobInfo>;
}

type BulkJob = Job<BulkState>;
type InitialState = Pick<BulkState, 'undoes' | 'areAttachmentsLeft' | 'areLinksIncomplete'>;

export async function startBulk(scope: Scope, init: BulkInit): Promise<Bulk> {
  const { engine, portsOf, links, jobs, folderMoves } = init;
  const batched = inBatches(engine);
  const runInit: RunInit = { ...init, scope, engine: batched, ports: portsOf(batched) };
  const firstErrors = new WeakMap<BulkJob, unknown>();
  const undos = new SerialQueue();

  const kindOf = (name: 'move' | 'deletion'): JobKind<BulkState> => ({
    name,
    version: name === 'move' ? 3 : 2,
    schema: BULK_STATE,
    limits: { running: Infinity },
    describe: ({ state: { request, relinked, areAttachmentsLeft, unindexed, undoes, undoneBy } }) => ({
      ...request,
      relinked,
      ...(areAttachmentsLeft === true && { attachmentsLeft: true }),
      ...(unindexed !== undefined && { unindexed }),
      ...(undoes !== undefined && { undoes }),
      ...(undoneBy !== undefined && { undoneBy }),
    }),
    hasChanged: ({ done, kept = 0, undoneBy }) => done + kept > 0 && undoneBy === undefined,
    async run(job) {
      const run = new JobRun(runInit, job, await readPlan(job));
      await run.all().finally(() => firstErrors.set(job, run.firstError));
    },
    startUndo: (job) => undos.run(() => startUndo(job)),
  });
  const moves = await jobs.open(kindOf('move'));
  const deletions = await jobs.open(kindOf('deletion'));
  const runnerOf = ({ kind }: JobRequest): JobRunner<BulkState> => (kind === 'move' ? moves : deletions);

  function start(request: JobRequest, plan: Omit<BulkPlan, 'startedAt'>, initial: InitialState = {}): Promise<BulkJob> {
    const job = runnerOf(request).create({
      ...NO_PROGRESS,
      total: plan.steps.length,
      request,
      relinked: 0,
      ...initial,
    });
    return job.begin(() => planFile(job).write({ ...plan, startedAt: job.startedAt }));
  }

  /** A second undo of a job returns the first. */
  async function startUndo(job: BulkJob): Promise<BulkJob> {
    const { request } = job.state;
    const earlier = runnerOf(request)
      .list()
      .find(({ state }) => state.undoes === job.id);
    if (earlier !== undefined) return earlier;
    if (job.state.undoneBy !== undefined) return runnerOf(request).get(job.state.undoneBy);
    const reverse: JobRequest =
      request.kind === 'move'
        ? { kind: 'move', items: request.items.map((item) => ({ ...item, from: item.to, to: item.from })) }
        : { kind: request.kind === 'deletion' ? 'undeletion' : 'deletion', items: request.items };
    if (reverse.kind === 'move') await links.requireIndex();
    const { reverts = [], schemas } = await readPlan(job);
    const carried = schemas?.undo && { schemas: { steps: schemas.undo, undo: schemas.steps } };
    const folders = reverse.kind === 'move' ? await folderMoves.plan(reverse.items, reverts, job.id) : [];
    const undo = await start(reverse, { steps: reverts.toReversed(), folders, ...carried }, { undoes: job.id });
    await job.checkpoint({ undoneBy: undo.id, isUnfinished: false });
    return undo;
  }

  for (const runner of [moves, deletions])
    for (const job of runner.list()) if (job.state.isUnfinished === true && !job.isRunning) job.resume(runner.ready);

  const ended = (id: string): Promise<JobInfo> => jobs.use(id, (job) => job.ended());
  const awaitMoveResult = async (id: string): Promise<JobInfo> => {
    const job = moves.get(id);
    const info = await ended(id);
    const error = firstErrors.get(job);
    if (info.done > 0 || !(error instanceof Error)) return info;
    await job.forget();
    throw error;
  };
  return {
    ended,
    keepTitle: (name) => keepRowName(runInit, name),
    awaitMoveResult,
    async startMove(items) {
      // A mirror starts moves without a call.
      requireAccess(engine, 'editor');
      const named = await moveSteps(engine, items);
      const [only] = named;
      // A move that finds nothing must neither create its target bucket nor build an index.
      const isMissing =
        named.length === 1 && only !== undefined && !(await runInit.ports.read(only.from)).siblings.some(isLive);
      // The links to the moved keys would be broken for as long as the build takes.
      if (!isMissing) await links.requireIndex();
      const { steps, areAttachmentsLeft } = isMissing
        ? { steps: named, areAttachmentsLeft: false }
        : await withAttachments(links, items, named);
      const emptyTargets = await findEmptyTargets(engine, items);
      if (!isMissing) await prepareBuckets(init, items, emptyTargets);
      const { id } = await start(
        { kind: 'move', items },
        { steps, emptyTargets, folders: await folderMoves.plan(items, steps) },
        { areAttachmentsLeft },
      );
      return items.length === 1 && items[0]?.folder !== true ? awaitMoveResult(id) : jobs.use(id);
    },
    async startDeletion(items, withPictures = false) {
      const survey = await surveyDeletion(init, items);
      const steps = await deletionSteps(runInit.ports, survey, withPictures);
      if (survey.linked.length > 0) await setUp(engine, MOVES_BUCKET);
      const { id } = await start({ kind: 'deletion', items }, { steps }, { areLinksIncomplete: !survey.isProven });
      return jobs.use(id);
    },
    async previewDeletion(items) {
      const { linked, isProven } = await surveyDeletion(init, items, { isPreview: true });
      return { kept: linked.map(({ file }) => file), ...(!isProven && { linksIncomplete: true }) };
    },
  };
}
