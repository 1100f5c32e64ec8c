/** Watches for saves while a mirror is halted or lacks its marker. It changes neither the disk nor the ledger. */
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { MirrorSettings } from './settings.ts';
import type { Sync } from './sync.ts';
import type { MirrorServices } from './team.ts';
import type { UnstoredFiles } from './unstored.ts';
import { DELAY_MS, createSync, UNWATCHED_SCAN_MS } from './node-sync.ts';
import { Watcher } from './watcher.ts';

export class StalledFolder {
  readonly #scope: Scope;
  readonly #sync: Sync;
  readonly #watcher: Watcher;
  readonly #scans: WorkQueue;

  /** Emits `mirrors` when the held saves change. */
  constructor(parent: Scope, services: MirrorServices, settings: MirrorSettings) {
    const scope = parent.child();
    const rescan = (path?: string): void => {
      if (path !== undefined && this.#sync.isInIgnoredFolder(path)) return;
      this.#sync.diskChanged(path);
      this.#scans.add();
    };
    this.#scope = scope;
    this.#watcher = new Watcher(settings.dir, rescan);
    this.#sync = createSync(scope, services, settings, this.#watcher);
    scope.onStop(() => this.#watcher.keep(() => false));
    this.#scans = new WorkQueue(scope, {
      run: () => this.#scan().then(() => 'done'),
      delayMs: DELAY_MS,
      failure: 'The folder of a stalled mirror could not be examined.',
    });
    scope.every(UNWATCHED_SCAN_MS, rescan, 0);
  }

  get unstored(): UnstoredFiles {
    return this.#sync.unstored;
  }

  stop(): Promise<void> {
    return this.#scope.stop();
  }

  async #scan(): Promise<void> {
    const before = JSON.stringify(this.unstored.held);
    const dueMs = await this.#sync.surveyHalted();
    this.#watcher.keep((folder) => this.#sync.hasFolder(folder));
    if (dueMs < Infinity) this.#scans.add(undefined, Math.max(DELAY_MS, dueMs - this.#scope.clock.nowMs() + 1));
    if (JSON.stringify(this.unstored.held) !== before) this.#scope.emit({ type: 'mirrors' });
  }
}
