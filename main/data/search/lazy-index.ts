/** Decides when the index opens, and deletes an unused one that the store has outgrown. */
import { rm } from 'node:fs/promises';
import type { Cancel } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';
import type { IndexUse } from './index-use.ts';
import { PENDING_MAX } from './pending-keys.ts';

interface Following {
  changed(bucket: string, key: string): void;
}

interface LazyIndexInit<Opened> {
  readonly dir: string;
  readonly use: IndexUse | undefined;
  /** @param removed The index must not touch its folder before this resolves. */
  readonly open: (scope: Scope, removed: Promise<unknown>) => Opened;
}

/** To keep startup fast, the index opens after this delay, at the first query, or once `PENDING_MAX` keys wait. */
const OPENS_AFTER_MS = 10_000;
/** One check of the store's size serves the changes within this time. */
const SIZE_CHECK_MS = 1_000;

export class LazyIndex<Opened extends Following> {
  readonly #scope: Scope;
  readonly #init: LazyIndexInit<Opened>;
  /** The keys that have changed before the index opened. */
  readonly #early = new Map<string, KeyName>();
  #running: { readonly scope: Scope; readonly opened: Opened } | undefined;
  #removed: Promise<unknown> = Promise.resolve();
  #sizeCheck: Cancel | undefined;

  constructor(parent: Scope, init: LazyIndexInit<Opened>) {
    // The index opens late, but must stop after the features that use it.
    this.#scope = parent.child();
    this.#init = init;
    this.#scope.onStop(async () => void (await this.#removed));
    this.#dropIfOutgrown();
    this.#scope.after(OPENS_AFTER_MS, () => this.ifKept());
  }

  changed(bucket: string, key: string): void {
    const state = this.#init.use?.state;
    if (state === 'dropped') return;
    if (state === 'unused') this.#sizeCheck ??= this.#scope.after(SIZE_CHECK_MS, () => this.#dropIfOutgrown());
    if (this.#running !== undefined) return this.#running.opened.changed(bucket, key);
    this.#early.set(keyId({ bucket, key }), { bucket, key });
    if (this.#early.size >= PENDING_MAX) this.#open();
  }

  /** Keeps the index for good, and begins to build it if it was dropped. */
  keep(): void {
    const wasDropped = this.#isDropped;
    this.#init.use?.noteUse();
    if (wasDropped) this.#open();
  }

  use(): Opened {
    this.keep();
    return this.#open();
  }

  /** Does not count as a use. */
  ifKept(): Opened | undefined {
    return this.#isDropped ? undefined : this.#open();
  }

  /** Deletes what is left of a dropped index. @throws if a file stays. */
  remove(): Promise<void> {
    const stopped = this.#running?.scope.stop();
    this.#running = undefined;
    this.#early.clear();
    const removal = Promise.all([this.#removed, stopped]).then(() =>
      rm(this.#init.dir, { recursive: true, force: true }),
    );
    this.#removed = removal.catch((error: unknown) =>
      this.#scope.log('warn', 'The unused search index could not be deleted.', { err: error }),
    );
    return removal;
  }

  get #isDropped(): boolean {
    return this.#init.use?.state === 'dropped';
  }

  #dropIfOutgrown(): void {
    this.#sizeCheck = undefined;
    this.#init.use?.checkSize();
    // A paused index would keep erased text.
    if (this.#isDropped) void this.remove();
  }

  #open(): Opened {
    if (this.#running === undefined) {
      const scope = this.#scope.child();
      this.#running = { scope, opened: this.#init.open(scope, this.#removed) };
      for (const { bucket, key } of this.#early.values()) this.#running.opened.changed(bucket, key);
      this.#early.clear();
    }
    return this.#running.opened;
  }
}
