/** Runs the passes of one mirror, when an event, a notice or a timer asks for one. */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError } from '../../contract/api-error.ts';
import type { Mirror, MirrorAnswer, MirrorError } from '../../contract/index.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { nodeDisk } from './node-disk.ts';
import { describe, toApiError } from './problems.ts';
import type { MirrorSettings } from './settings.ts';
import { SETTLE_MS, Sync } from './sync.ts';
import { teamOf, type MirrorServices } from './team.ts';
import { Watcher } from './watcher.ts';
import { makeMarker } from './workspace.ts';

/** Collects the events of one save, and the notices of one move. */
const DELAY_MS = 200;
const RETRY_MS = 5_000;
/** Network drives and unmounted disks cause no events. */
const SCAN_MS = 5 * 60_000;
const UNWATCHED_SCAN_MS = 30_000;
/** Owners that run an earlier release report no changes. */
const LIST_MS = 60 * 60_000;
/** `syncNow` gives files that keep changing this many chances to settle. */
const SETTLE_ROUNDS = 3;

/** Creates the folder and its marker. */
export async function prepare(place: Pick<MirrorSettings, 'bucket' | 'dir' | 'team'>): Promise<MirrorSettings> {
  const settings = { ...place, id: newId(), marker: newId(), deleted: [] };
  await makeMarker(nodeDisk(place.dir, new AbortController().signal), settings.marker).catch((error: unknown) => {
    throw new ApiError('BAD_REQUEST', toApiError(error).phrase ?? toApiError(error).message);
  });
  return settings;
}

export class Runner {
  readonly settings: MirrorSettings;
  readonly #services: MirrorServices;
  readonly #onChange: () => void;
  readonly #stopping = new AbortController();
  readonly #sync: Sync;
  readonly #watcher: Watcher;
  readonly #stopNotices: () => void;
  readonly #queue = new SerialQueue();
  #timer: { readonly atMs: number; readonly handle: NodeJS.Timeout } | undefined;
  #isQueued = false;
  #isBusy = true;
  #error: MirrorError | undefined;
  #scannedMs = performance.now();
  #listedMs = performance.now();
  #reported = '';

  constructor(services: MirrorServices, settings: MirrorSettings, onChange: () => void) {
    [this.settings, this.#services, this.#onChange] = [settings, services, onChange];
    this.#watcher = new Watcher(settings.dir, (path) => {
      this.#sync.diskChanged(path);
      this.#schedule(DELAY_MS);
    });
    this.#sync = this.#newSync(settings, this.#stopping.signal);
    this.#stopNotices = services.engine.onKeyChange(settings.bucket, (key) => this.teamChanged(key));
    this.#schedule(DELAY_MS);
  }

  get info(): Mirror {
    const { bucket, dir } = this.settings;
    const { report } = this.#sync;
    const error = this.#error ?? report.error;
    const state = report.question ? 'paused' : error ? 'failed' : this.#isBusy ? 'syncing' : 'synced';
    return { bucket, dir, state, ...report, ...(error && { error }) };
  }

  /** Without a key, the bucket is listed. */
  teamChanged(key?: string): void {
    this.#sync.teamChanged(key);
    this.#schedule(DELAY_MS);
  }

  retryNow(): void {
    this.#sync.retryNow();
    this.#schedule(DELAY_MS);
  }

  /** Compares everything, and waits for the files that have not settled. */
  async syncNow(): Promise<void> {
    this.#sync.diskChanged();
    this.#sync.teamChanged();
    this.#sync.retryNow();
    for (let round = 0; round <= SETTLE_ROUNDS && !this.#stopping.signal.aborted; round += 1) {
      if (round > 0) await sleep(SETTLE_MS);
      await this.#queue.run(() => this.#pass());
      if (!this.#sync.isSettling) return;
    }
  }

  async answer(answer: MirrorAnswer): Promise<void> {
    await this.#queue.run(() => this.#sync.answer(answer)).catch((error: unknown) => Promise.reject(toApiError(error)));
    await this.syncNow();
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    this.#stopNotices();
    clearTimeout(this.#timer?.handle);
    await this.#queue.settled();
    this.#watcher.keep(() => false);
  }

  /** Stops the mirror for good. */
  async erase(): Promise<void> {
    await this.stop();
    await this.#newSync(this.#sync.settings, new AbortController().signal).erase();
  }

  #newSync(settings: MirrorSettings, signal: AbortSignal): Sync {
    const { store } = this.#services;
    const [disk, team] = [nodeDisk(settings.dir, signal), teamOf(this.#services, signal)];
    const ports = { disk, team, store, signal, newId, nowMs: () => performance.now() };
    return new Sync(ports, settings, (folder, id) => this.#watcher.add(folder, id));
  }

  #schedule(ms: number): void {
    const atMs = performance.now() + ms;
    if (this.#stopping.signal.aborted || (this.#timer !== undefined && this.#timer.atMs <= atMs)) return;
    clearTimeout(this.#timer?.handle);
    const handle = setTimeout(() => {
      this.#timer = undefined;
      if (this.#isQueued) return;
      this.#isQueued = true;
      void this.#queue.run(() => {
        this.#isQueued = false;
        return this.#pass();
      });
    }, ms).unref();
    this.#timer = { atMs, handle };
  }

  /** Never rejects. */
  async #pass(): Promise<void> {
    const { signal } = this.#stopping;
    if (signal.aborted) return;
    const scanMs = (): number => this.#scannedMs + (this.#watcher.isComplete ? SCAN_MS : UNWATCHED_SCAN_MS);
    if (performance.now() >= scanMs()) {
      this.#scannedMs = performance.now();
      this.#sync.diskChanged();
    }
    if (performance.now() >= this.#listedMs + LIST_MS) {
      this.#listedMs = performance.now();
      this.#sync.teamChanged();
    }
    const progress = setInterval(() => this.#report(true), SETTLE_MS).unref();
    let dueMs: number;
    try {
      dueMs = await this.#sync.pass();
      this.#error = undefined;
    } catch (error) {
      if (error === signal.reason) return;
      if (this.#error === undefined) this.#services.log('warn', 'A pass of a mirror failed.', { err: error });
      this.#error = describe(error);
      dueMs = performance.now() + RETRY_MS;
    } finally {
      clearInterval(progress);
    }
    this.#watcher.keep((folder) => this.#sync.hasFolder(folder));
    this.#schedule(Math.max(DELAY_MS, Math.min(dueMs, scanMs()) - performance.now() + 1));
    this.#report(this.#sync.isSettling);
  }

  #report(isBusy: boolean): void {
    this.#isBusy = isBusy;
    const now = JSON.stringify(this.info);
    if (now !== this.#reported) this.#onChange();
    this.#reported = now;
  }
}

function newId(): string {
  return randomBytes(8).toString('hex');
}
