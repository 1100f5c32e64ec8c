/**
 * Files of which this device has written parts for itself alone, because the others were off. A row of the store
 * names each until its parts have their copies: after a restart nothing else tells of them, since a part that this
 * device keeps anyway has no hint.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Store } from '../../p2p/index.ts';
import type { Log } from '../engine/engine.ts';
import type { Parts } from './parts.ts';

const ROW = 'scarce-file/';
const LOOK_MS = 30_000;

export interface ScarceInit {
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly parts: Pick<Parts, 'known' | 'copiesOf'>;
  readonly log: Log;
}

export class ScarceFiles {
  readonly #init: ScarceInit;
  readonly #noted: Map<string, Promise<void>>;
  /** Those that parts were written for since the last look: the next ones may be on their way. */
  readonly #growing = new Set<string>();
  /** Those from before the start. */
  readonly #inherited: Set<string>;
  readonly #stopped = new AbortController();

  private constructor(init: ScarceInit, ids: readonly string[]) {
    this.#init = init;
    this.#noted = new Map(ids.map((id) => [id, Promise.resolve()]));
    this.#inherited = new Set(ids);
    void this.#goOn();
  }

  static async open(init: ScarceInit): Promise<ScarceFiles> {
    const rows = await init.store.meta(ROW);
    return new ScarceFiles(
      init,
      rows.map(({ name }) => name.slice(ROW.length)),
    );
  }

  /** Files from before the start of which a part may be on this device alone. Later ones are counted as writes. */
  get inherited(): number {
    return this.#inherited.size;
  }

  /** Before each such part is written. A disk that refuses says so when it gets the part. */
  async note(id: string): Promise<void> {
    this.#growing.add(id);
    const noting = this.#noted.get(id) ?? this.#set(id, new Uint8Array([1])).catch(() => void this.#noted.delete(id));
    this.#noted.set(id, noting);
    await noting;
  }

  /** Takes off those whose parts have their copies now, and those that are gone. */
  async look(): Promise<void> {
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
    for (const part of (await this.#init.parts.known(id)).parts) {
      const { needed, holders } = await this.#init.parts.copiesOf(id, part);
      if (holders.length < needed) return true;
    }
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
        await this.look().catch((error: unknown) =>
          this.#init.log('warn', 'Copies of files could not be counted; it is tried again.', { err: error }),
        );
    }
  }
}
