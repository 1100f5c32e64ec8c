/**
 * Tracks files with parts that were written only locally while other devices were offline. Each file has a store row
 * until its parts are replicated. Nothing else would reveal them after a restart, because a part that this device owns
 * has no hint.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Store } from '../../../p2p/index.ts';
import type { Log } from '../../base/runtime/scope.ts';
import type { Parts } from './parts.ts';

const ROW = 'scarce-file/';
const LOOK_MS = 30_000;

export interface UnreplicatedInit {
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly parts: Pick<Parts, 'known' | 'haveCopies'>;
  readonly log: Log;
}

export class UnreplicatedFiles {
  readonly #init: UnreplicatedInit;
  readonly #noted: Map<string, Promise<void>>;
  /** Files that received parts since the last check, and may receive more. */
  readonly #growing = new Set<string>();
  /** Files recorded before startup. */
  readonly #inherited: Set<string>;
  readonly #stopped = new AbortController();

  private constructor(init: UnreplicatedInit, ids: readonly string[]) {
    this.#init = init;
    this.#noted = new Map(ids.map((id) => [id, Promise.resolve()]));
    this.#inherited = new Set(ids);
    void this.#goOn();
  }

  static async open(init: UnreplicatedInit): Promise<UnreplicatedFiles> {
    const rows = await init.store.meta(ROW);
    return new UnreplicatedFiles(
      init,
      rows.map(({ name }) => name.slice(ROW.length)),
    );
  }

  /** The number of files from before startup that may have local-only parts. Later files are counted as writes. */
  get inherited(): number {
    return this.#inherited.size;
  }

  /** Call this before each local-only part write. Disk errors are ignored here, because that write reports them. */
  async note(id: string): Promise<void> {
    this.#growing.add(id);
    const noting = this.#noted.get(id) ?? this.#set(id, new Uint8Array([1])).catch(() => void this.#noted.delete(id));
    this.#noted.set(id, noting);
    await noting;
  }

  /** Stops tracking the files that are now replicated or deleted. */
  async refresh(): Promise<void> {
    const growing = new Set(this.#growing);
    this.#growing.clear();
    for (const id of this.#noted.keys()) {
      if (this.#stopped.signal.aborted) return;
      if (growing.has(id) || (await this.#isScarce(id)) || this.#growing.has(id)) continue;
      this.#noted.delete(id);
      await this.#set(id, undefined);
      this.#inherited.delete(id);
    }
  }

  stop(): void {
    this.#stopped.abort();
  }

  async #isScarce(id: string): Promise<boolean> {
    const { parts } = this.#init;
    for (const format of [1, 2] as const)
      if (!(await parts.haveCopies((await parts.known(id, format)).parts))) return true;
    return false;
  }

  async #set(id: string, bytes: Uint8Array | undefined): Promise<void> {
    await this.#init.store.commit([{ kind: 'meta', name: ROW + id, bytes }]);
  }

  async #goOn(): Promise<void> {
    const { signal } = this.#stopped;
    while (!signal.aborted) {
      await sleep(LOOK_MS, undefined, { signal, ref: false }).catch(() => undefined);
      if (!signal.aborted)
        await this.refresh().catch((error: unknown) =>
          this.#init.log('warn', 'Copies of files could not be counted; it is tried again.', { err: error }),
        );
    }
  }
}
