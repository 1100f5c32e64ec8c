/**
 * Restores a bucket, or some of its keys, to a given time. A job first saves a plan, which lists the keys that were
 * written since that time. `restore-key.ts` then handles each of them.
 */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { asLastChanged, MOVES_BUCKET } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, RestoreChange, RestoreReport } from '../../contract/index.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { everyKey, listIndexPages } from '../../base/engine/every-key.ts';
import { groupsOf, HISTORY_BYTES } from '../../base/engine/groups.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { withWriteTimes } from '../../base/engine/write-times.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { NO_PROGRESS, PROGRESS } from '../../base/runtime/job-progress.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { JobRunner, Jobs } from '../../base/runtime/jobs.ts';
import { savedFile, type SavedFile, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import { t } from '../../shared/messages/errors.ts';
import type { FolderMoves } from '../folder-moves/folder-moves.ts';
import type { Forwarder } from '../folder-moves/forwarder.ts';
import { folderContainsKey } from '../folder-moves/routes.ts';
import { contextOf, isDeparture } from '../../base/formats/versions.ts';
import { movesFrom } from '../moves/index.ts';
import { UndoJournal } from '../undo/journal.ts';
import { revertJournal, type UndoPorts } from '../undo/revert.ts';
import { journalWrites } from '../undo/journaling.ts';
import { columnsDeletedSince, restoreColumns } from './restore-columns.ts';
import { KeyRestorer, type KeyRestored } from './restore-key.ts';

export interface RestoreRequest {
  readonly bucket: string;
  readonly prefix: string;
  /** Wall-clock time in milliseconds. */
  readonly at: number;
}

export interface RestorePorts extends UndoPorts {
  readonly folderMoves: Pick<FolderMoves, 'routes' | 'sourcesOf'>;
  readonly forwarder: Pick<Forwarder, 'follow'>;
}

const names = v.array(v.string());
const STATE = v.object({
  ...PROGRESS,
  bucket: v.string(),
  prefix: v.string(),
  at: v.number(),
  fallback: v.boolean(),
  isComplete: v.boolean(),
  restored: v.number(),
  unchanged: v.number(),
  unknown: names,
  unknowns: v.number(),
  skipped: names,
  skips: v.number(),
  /** The fields of the deleted columns that return. */
  columns: v.exactOptional(names),
  away: v.pipe(names, v.readonly()),
  /** The time of the latest write before the job began. */
  undoAt: v.number(),
  undoApart: v.array(v.object({ key: v.string(), version: v.nullable(v.string()) })),
  undoneApart: v.number(),
});
const STEP = v.object({
  key: v.string(),
  /** The key at which the record was deleted, before its folder moved. */
  former: v.exactOptional(v.object({ bucket: v.string(), key: v.string() })),
  /** The key's row in the listing. */
  listed: v.exactOptional(v.object({ isLive: v.boolean(), writtenAt: v.number() })),
  /** The change that the preview has shown. `was` is the dot of the version that the key had then. */
  shown: v.exactOptional(
    v.object({
      becomes: v.picklist(['earlier', 'back', 'deleted']),
      was: v.string(),
      then: v.exactOptional(v.string()),
    }),
  ),
});

type State = v.InferOutput<typeof STATE>;
type Step = v.InferOutput<typeof STEP>;

/** A report lists at most this many keys by name, but counts all of them. */
const NAMED_MAX = 1_000;
/** Likewise for a job, which clients receive with each progress event. */
const DESCRIBED_MAX = 20;
const CHECKPOINT_MS = 500;

export class Restores {
  readonly #ports: RestorePorts;
  readonly #runner: JobRunner<State>;

  private constructor(ports: RestorePorts, runner: JobRunner<State>) {
    this.#ports = ports;
    this.#runner = runner;
  }

  static async open(jobs: Jobs, ports: RestorePorts): Promise<Restores> {
    const runner = await jobs.open<State>({
      name: 'restore',
      version: 2,
      schema: STATE,
      // The released route has no limit.
      limits: { running: Infinity },
      describe: ({
        state: { bucket, prefix, at, restored, unchanged, unknown, unknowns, skipped, skips, columns, away },
      }) => ({
        kind: 'restore',
        items: [{ bucket, key: prefix, folder: true }],
        details: {
          bucket,
          at: toIso(at),
          restored,
          unchanged,
          unknown: unknown.slice(0, DESCRIBED_MAX),
          unknowns,
          skipped,
          skips,
          ...(columns && { columns }),
          away,
        },
      }),
      // The keys after the last checkpoint may have been written.
      hasChanged: ({ restored, columns, isComplete }) => restored > 0 || columns !== undefined || !isComplete,
      async run(job) {
        await restoreColumns(ports.engine, new UndoJournal(job), job.state);
        await restoreSteps(ports, job, await readRestorePlan(job), false);
        job.report({ isComplete: true });
      },
      undo: (job) => revertJournal(ports, job),
    });
    return new Restores(ports, runner);
  }

  /** Resolves when the job has ended. @throws ApiError if a key cannot be read or written. */
  async restore(request: RestoreRequest, dryRun: boolean): Promise<RestoreReport> {
    const job = this.#create(request, false);
    if (dryRun) job.preview(async () => void (await restoreSteps(this.#ports, job, await this.#list(job), true)));
    else job.run(async () => savePlan(job, await this.#list(job)));
    try {
      const { at, restored, unchanged, unknown, unknowns, columns, undoAt, undoApart, undoneApart, away } =
        await job.result();
      return {
        dryRun,
        at: toIso(at),
        restored,
        unchanged,
        unknown,
        unknowns,
        ...(columns && { columns }),
        ...(!dryRun && restored > 0 && { undoAt: toIso(undoAt), undoApart, undoneApart }),
        ...(away.length > 0 && { away }),
        ...(!dryRun && { job: job.id }),
      };
    } finally {
      if (!job.isSaved) await job.stop();
    }
  }

  /** Starts a job that finds the changes, and then waits for `run`. Uses the offline fallback. Returns its id. */
  preview(request: RestoreRequest, keys: readonly string[] | undefined): string {
    const job = this.#create(request, true);
    job.preview(async () => {
      const steps = keys?.map((key) => ({ key })) ?? (await this.#list(job));
      await savePlan(job, await restoreSteps(this.#ports, job, steps, true));
    });
    return job.id;
  }

  /** @throws ApiError `NOT_FOUND` unless the job has a preview. */
  async changes(id: string): Promise<readonly RestoreChange[]> {
    return (await readRestorePlan(this.#previewed(id))).flatMap(({ key, shown }) => (shown ? { key, ...shown } : []));
  }

  /** @throws ApiError `NOT_FOUND` unless the job has a preview. */
  run(id: string): void {
    const job = this.#previewed(id);
    job.report({ done: 0, total: job.state.restored, restored: 0, undoApart: [], undoneApart: 0 });
    job.run();
  }

  #previewed(id: string): Job<State> {
    const job = this.#runner.find(id);
    if (job?.status !== 'preview') throw new ApiError('NOT_FOUND', t.phrase('previewExpired'));
    return job;
  }

  #create({ bucket, prefix, at }: RestoreRequest, fallback: boolean): Job<State> {
    const counts = { restored: 0, unchanged: 0, unknowns: 0, skips: 0, undoneApart: 0 };
    const lists = { unknown: [], skipped: [], away: [], undoApart: [] };
    return this.#runner.create({
      ...NO_PROGRESS,
      bucket,
      prefix,
      at,
      fallback,
      isComplete: false,
      undoAt: at,
      ...counts,
      ...lists,
    });
  }

  /** Lists all keys before any is read, so that the plan still has the keys that leave the bucket meanwhile. */
  async #list(job: Job<State>): Promise<readonly Step[]> {
    const { bucket, prefix, at, fallback } = job.state;
    if (prefix === '' && this.#ports.engine.bucketSettings(bucket).merging === 'auto') {
      const columns = await columnsDeletedSince(this.#ports.engine, bucket, at);
      if (columns.length > 0) job.report({ columns });
    }
    const steps: Step[] = [];
    const walk = { bucket, prefix, withDeleted: true, acceptsStale: fallback, requiresAllOwners: false };
    const offline = new OfflineDeviceCollector();
    const access = openKeys(this.#ports.engine, { batched: true, fallback });
    const arrived = await this.#arrivedSince(bucket, at);
    for await (const entries of listIndexPages(this.#ports.engine, { ...walk, onAway: (page) => offline.note(page) })) {
      job.signal.throwIfAborted();
      let { unchanged, undoAt } = job.state;
      for (const { key, live, writtenAt } of await withWriteTimes(access, bucket, entries)) {
        if (writtenAt <= job.startedAt) undoAt = Math.max(undoAt, writtenAt);
        if (writtenAt <= at && !arrived.has(key)) unchanged += 1;
        else steps.push({ key, listed: { isLive: live > 0, writtenAt } });
      }
      job.report({ unchanged, undoAt, total: steps.length, ...offline.field });
    }
    return [...steps, ...(await this.#listFormer(job, new Set(steps.map(({ key }) => key))))];
  }

  /** The keys that records were moved to. Their rows show an earlier change, when another record may have been there. */
  async #arrivedSince(bucket: string, at: number): Promise<ReadonlySet<string>> {
    const { engine } = this.#ports;
    const arrived = new Set<string>();
    if (!isSetUp(engine, MOVES_BUCKET)) return arrived;
    const ports = openKeys(engine, { batched: true });
    const logs = everyKey(engine, {
      bucket: MOVES_BUCKET,
      withDeleted: false,
      acceptsStale: true,
      requiresAllOwners: false,
      only: ({ writtenAt }) => writtenAt > at,
      read: (log) => movesFrom(ports, log),
    });
    for await (const { found } of logs) for (const { to } of found) if (to.bucket === bucket) arrived.add(to.key);
    return arrived;
  }

  /** Lists the records that were deleted since the time, in folders that have then moved into the range. */
  async #listFormer(
    { state: { bucket, prefix, at, fallback } }: Job<State>,
    taken: Set<string>,
  ): Promise<readonly Step[]> {
    const { engine, folderMoves } = this.#ports;
    const keys = openKeys(engine, { batched: true });
    const range = { bucket, key: prefix };
    const steps: Step[] = [];
    for (const source of folderMoves.sourcesOf(bucket).filter((one) => !folderContainsKey(range, one))) {
      const deleted = everyKey(engine, {
        bucket: source.bucket,
        prefix: source.key,
        withDeleted: true,
        acceptsStale: fallback,
        requiresAllOwners: false,
        only: ({ live, contentType, writtenAt }) => live === 0 && contentType !== MOVED_TYPE && writtenAt > at,
        read: (key) => keys.read({ ...source, key }),
      });
      for await (const { key: old, found } of deleted) {
        const former = { ...source, key: old };
        const to = folderMoves.routes.destinationOf(former, contextOf(found));
        if (folderContainsKey(range, former) || !folderContainsKey(range, to) || found.siblings.some(isDeparture))
          continue;
        // Previews and reports name each record once.
        const key = taken.has(to.key) ? `/${former.bucket}/${old}` : to.key;
        taken.add(key);
        steps.push({ key, former, listed: { isLive: false, writtenAt: found.siblings[0]?.writtenAt ?? 0 } });
      }
    }
    return steps;
  }
}

/**
 * Restores the keys from step `done` on.
 * @returns for a dry run, the steps that would change their key.
 * @throws ApiError after the first group in which a key cannot be read or written.
 */
async function restoreSteps(
  { engine, files, forwarder }: RestorePorts,
  job: Job<State>,
  steps: readonly Step[],
  dryRun: boolean,
): Promise<readonly Step[]> {
  const { bucket, at, fallback, done, away } = job.state;
  const journal = dryRun ? undefined : journalWrites(new UndoJournal(job));
  // A restored version of a file may come from an earlier key. After a restart, no device may have connected yet.
  const restorer = new KeyRestorer(engine, { batched: true, files, journal, fallback: fallback || job.isResumed });
  restorer.away.note({ away });
  const nameOf = ({ key, former }: Step): KeyName => former ?? { bucket, key };
  const restore = async (step: Step) => {
    const { listed, shown } = step;
    const found = await engine.keyOrder.run(nameOf(step), () =>
      restorer.restore(nameOf(step), at, dryRun, {
        isListedLive: listed?.isLive === true,
        writeId: createWriteId('revive', `restore-${job.id}`),
        // A preview may be open for long, and a job may continue days later. Work of that time must stay.
        isPlanned: (now) =>
          shown
            ? now.dot === shown.was
            : !job.isResumed || [now, asLastChanged(now)].some(({ writtenAt }) => writtenAt === listed?.writtenAt),
      }),
    );
    return { step, found };
  };
  const changes: Step[] = [];
  // The keys before the checkpoint may have been written.
  const written = steps.slice(0, done).map(nameOf);
  let savedMs = engine.clock.nowMs();
  job.report({ total: steps.length });
  for (const group of groupsOf(steps.slice(done), () => HISTORY_BYTES)) {
    job.signal.throwIfAborted();
    const results = await Promise.allSettled(group.map(restore));
    let { state } = job;
    for (const { step, found } of results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))) {
      state = counted(state, step, found, job.startedAt);
      if (found.is === 'changed' || found.is === 'restored') written.push(nameOf(step));
      if (dryRun && found.is === 'changed') changes.push({ ...step, shown: found.change });
    }
    job.report({ ...state, ...restorer.away.field });
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    if (dryRun || engine.clock.nowMs() - savedMs < CHECKPOINT_MS) continue;
    await job.checkpoint();
    savedMs = engine.clock.nowMs();
  }
  if (!dryRun) await forwarder.follow(written, job.signal);
  return changes;
}

function counted(before: State, { key, listed }: Step, found: KeyRestored, startedAt: number): State {
  const state = { ...before, done: before.done + 1 };
  if (found.is === 'unchanged') return { ...state, unchanged: state.unchanged + 1 };
  if (found.is === 'unknown')
    return { ...state, unknown: added(state.unknown, key, NAMED_MAX), unknowns: state.unknowns + 1 };
  if (found.is === 'skipped')
    return { ...state, skipped: added(state.skipped, key, DESCRIBED_MAX), skips: state.skips + 1 };
  state.restored += 1;
  if (found.is === 'restored') return state;
  // No single time undoes these: the history does not store deletions, and a fast clock dates a write after the start.
  const isBack = found.change.becomes === 'back';
  if (!isBack && (listed?.writtenAt ?? 0) <= startedAt) return state;
  const apart = { key, version: isBack ? null : found.change.was };
  return { ...state, undoApart: added(state.undoApart, apart, NAMED_MAX), undoneApart: state.undoneApart + 1 };
}

function added<T>(list: T[], item: T, lengthMax: number): T[] {
  return list.length < lengthMax ? [...list, item] : list;
}

function planFile({ files, scratch }: Job<State>): SavedFile<readonly Step[]> {
  return savedFile<readonly Step[]>(files, join(scratch, 'plan.json'), { schema: v.array(STEP) });
}

async function savePlan(job: Job<State>, steps: readonly Step[]): Promise<void> {
  await mkdir(job.scratch, { recursive: true, mode: 0o700 });
  await planFile(job).write(steps);
}

async function readRestorePlan(job: Job<State>): Promise<readonly Step[]> {
  const steps = savedValueOrUndefined(await planFile(job).read());
  if (steps === undefined) throw new ApiError('NOT_FOUND', t.phrase('jobInputLost'));
  return steps;
}
