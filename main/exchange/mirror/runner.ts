/** Runs the passes of one mirror, when an event, a notice or a timer asks for one. */
import { isDeepStrictEqual } from 'node:util';
import { ApiError } from '../../contract/api-error.ts';
import type { Mirror, MirrorAnswer, MirrorError } from '../../contract/index.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { SETTLE_MS, type UnstoredSaves } from '../../base/disk/saves.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { MirrorLedger } from './ledger.ts';
import { nodeDisk } from './node-disk.ts';
import { createSync, DELAY_MS, newId, UNWATCHED_SCAN_MS } from './node-sync.ts';
import { toMirrorError, toApiError } from './problems.ts';
import { changeBucket } from './records.ts';
import { MIRROR_FORMAT, type MirrorSettings } from './settings.ts';
import { StalledFolder } from './stalled-folder.ts';
import type { Sync } from './sync.ts';
import type { MirrorServices } from './team.ts';
import { describeUnstored } from './held-saves.ts';
import { Watcher } from './watcher.ts';
import { makeMarker } from './workspace.ts';

/** The delay before a failed pass is repeated. */
const RETRY_MS = 5_000;
/** Network drives and unmounted disks cause no events. */
const SCAN_MS = 5 * 60_000;
/** Nobody acknowledges the owners' notices of changes, and a member follows a limited number of buckets. */
const LIST_MS = 60 * 60_000;
/** `syncNow` gives files that keep changing this many chances to settle. */
const SETTLE_ROUNDS = 3;
const RELEASE_ROUNDS = 3;
const FAILURE = 'A pass of a mirror failed.';

/** Creates the folder and its marker. */
export async function prepareMirrorFolder(
  clock: Clock,
  place: Pick<MirrorSettings, 'bucket' | 'dir' | 'team'>,
): Promise<MirrorSettings> {
  const settings: MirrorSettings = { ...place, format: MIRROR_FORMAT, id: newId(), marker: newId(), deleted: [] };
  await makeMarker(nodeDisk(place.dir, clock), settings.marker).catch((error: unknown) => {
    throw new ApiError('BAD_REQUEST', toApiError(error).phrase ?? toApiError(error).message);
  });
  return settings;
}

/** Lets a mirror that is not running continue with the bucket that its keys have moved to, and saves `to`. */
export async function moveLedger(services: MirrorServices, from: MirrorSettings, to: MirrorSettings): Promise<void> {
  const ledger = new MirrorLedger(services.store, from);
  await ledger.load();
  await changeBucket(services.portsOf(services.engine), ledger, to);
}

export class Runner {
  readonly settings: MirrorSettings;
  readonly #services: MirrorServices;
  readonly #scope: Scope;
  /** Aborts as soon as the session stops, which interrupts the jobs that a pass waits for. */
  readonly #signal: AbortSignal;
  readonly #sync: Sync;
  readonly #watcher: Watcher;
  readonly #passes: WorkQueue;
  /** Passes and answers take turns. */
  readonly #queue = new SerialQueue();
  #isBusy = true;
  #error: MirrorError | undefined;
  #scannedMs: number;
  #listedMs: number;
  #reported = '';
  #stalled: StalledFolder | undefined;
  #lastInfo: Mirror | undefined;
  #openKeys: readonly string[] = [];
  readonly #onOpenKeys: () => void;

  constructor(parent: Scope, services: MirrorServices, settings: MirrorSettings, onOpenKeys: () => void) {
    const scope = parent.child();
    this.#onOpenKeys = onOpenKeys;
    this.settings = settings;
    this.#services = services;
    this.#scope = scope;
    this.#signal = AbortSignal.any([parent.signal, scope.signal]);
    this.#scannedMs = this.#listedMs = scope.clock.nowMs();
    this.#watcher = new Watcher(settings.dir, (path) => {
      if (path !== undefined && this.#sync.isInIgnoredFolder(path)) return;
      this.#sync.diskChanged(path);
      this.#passes.add();
    });
    this.#sync = this.#newSync(settings, this.#signal);
    scope.onStop(() => this.#queue.settled().then(() => this.#watcher.keep(() => false)));
    this.#passes = new WorkQueue(scope, {
      run: () => this.#queue.run(() => this.#pass()).then(() => 'done'),
      delayMs: DELAY_MS,
      failure: FAILURE,
    });
    scope.onStop(services.engine.onKeyChange(settings.bucket, (key) => this.teamChanged(key)));
    scope.onStop(services.folderMoves.deletions.onRecord(settings.bucket, () => this.#passes.add()));
    this.#passes.add();
  }

  get info(): Mirror {
    const { bucket, dir } = this.settings;
    const { report } = this.#sync;
    const error = this.#error ?? report.error;
    const state = this.#sync.isPaused ? 'paused' : error ? 'failed' : this.#isBusy ? 'syncing' : 'synced';
    return { bucket, dir, state, ...report, ...(error && { error }) };
  }

  /** Uses the last report, so that a status request never walks the folder's files. */
  get unstored(): UnstoredSaves {
    return describeUnstored(this.#lastInfo ?? this.info, (this.#stalled ?? this.#sync).unstored);
  }

  get openKeys(): readonly string[] {
    return this.#openKeys;
  }

  /** Without a key, the bucket is listed. */
  teamChanged(key?: string): void {
    this.#sync.teamChanged(key);
    this.#passes.add();
  }

  retryNow(): void {
    this.#sync.retryNow();
    this.#passes.add();
  }

  /** Compares everything, and waits for the files that have not settled. */
  async syncNow(): Promise<void> {
    this.#sync.diskChanged();
    this.#sync.teamChanged();
    this.#sync.retryNow();
    for (let round = 0; round <= SETTLE_ROUNDS && !this.#signal.aborted; round += 1) {
      if (round > 0) await this.#scope.clock.sleep(SETTLE_MS, this.#signal);
      await this.#queue.run(() => this.#pass());
      if (!this.#sync.isSettling) return;
    }
  }

  /** Like `syncNow`, but also releases the files that wait. */
  async syncAndRelease(): Promise<void> {
    await this.#queue.run(async () => this.#sync.endCopy());
    await this.syncNow();
    // Each file of a conflict may have a lock. If the store refuses a release, the file stays in `problems`.
    for (let round = 0; round < RELEASE_ROUNDS; round += 1) if (!(await this.release().catch(() => false))) return;
  }

  /** Updates one waiting file, or all. Returns false if none can be released. */
  async release(path?: string): Promise<boolean> {
    const isReleased = await this.#queue.run(() => this.#sync.release(path));
    // A moved file is renamed in one pass, and updated in the next.
    for (let left = isReleased ? 2 : 0; left > 0; left -= 1) await this.#queue.run(() => this.#pass());
    return isReleased;
  }

  setKeepDates(keepDates: boolean): Promise<void> {
    return this.#queue.run(() => this.#sync.setKeepDates(keepDates));
  }

  async answer(answer: MirrorAnswer): Promise<void> {
    await this.#queue.run(() => this.#sync.answer(answer)).catch((error: unknown) => Promise.reject(toApiError(error)));
    await this.syncNow();
  }

  stop(): Promise<void> {
    return this.#scope.stop();
  }

  /** Stops the mirror for good. */
  async erase(): Promise<void> {
    await this.stop();
    await this.#newSync(this.#sync.settings, new AbortController().signal).erase();
  }

  #newSync(settings: MirrorSettings, signal: AbortSignal): Sync {
    return createSync({ clock: this.#scope.clock, signal }, this.#services, settings, this.#watcher);
  }

  /** Never rejects. */
  async #pass(): Promise<void> {
    const { clock, log } = this.#scope;
    const signal = this.#signal;
    if (signal.aborted) return;
    const scanMs = (): number => this.#scannedMs + (this.#watcher.isComplete ? SCAN_MS : UNWATCHED_SCAN_MS);
    if (clock.nowMs() >= scanMs()) {
      this.#scannedMs = clock.nowMs();
      this.#sync.diskChanged();
    }
    if (clock.nowMs() >= this.#listedMs + LIST_MS) {
      this.#listedMs = clock.nowMs();
      this.#sync.teamChanged();
    }
    const endProgress = this.#scope.every(SETTLE_MS, () => this.#report(true));
    let dueMs: number;
    try {
      dueMs = await this.#sync.pass();
      this.#error = undefined;
    } catch (error) {
      if (error === signal.reason) return;
      if (this.#error === undefined) log('warn', FAILURE, { err: error });
      this.#error = toMirrorError(error);
      dueMs = clock.nowMs() + RETRY_MS;
    } finally {
      endProgress();
    }
    this.#watcher.keep((folder) => this.#sync.hasFolder(folder));
    this.#passes.add(undefined, Math.max(DELAY_MS, Math.min(dueMs, scanMs()) - clock.nowMs() + 1));
    this.#report(this.#sync.isSettling);
    await this.#watchWhileStalled();
  }

  /** A folder without its marker is no unplugged drive if some of its files are there. */
  async #watchWhileStalled(): Promise<void> {
    const { question, files = 0 } = this.#lastInfo ?? {};
    if (question?.reason === 'folder-missing' && question.files < files)
      this.#stalled ??= new StalledFolder(this.#scope, this.#services, this.#sync.settings);
    else {
      const stalled = this.#stalled;
      this.#stalled = undefined;
      await stalled?.stop();
    }
  }

  #report(isBusy: boolean): void {
    this.#isBusy = isBusy;
    const { unstored, openKeys } = this.#sync;
    this.#lastInfo = this.info;
    if (!isDeepStrictEqual(openKeys, this.#openKeys)) {
      this.#openKeys = openKeys;
      this.#onOpenKeys();
    }
    const now = JSON.stringify([this.#lastInfo, unstored.held, unstored.isStoring]);
    if (now !== this.#reported) this.#scope.emit({ type: 'mirrors' });
    this.#reported = now;
  }
}
