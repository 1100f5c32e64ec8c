/**
 * The buckets whose search is turned off. Each has a register in `.ringleaf-search`, because 0.10 dropped a
 * further field of the bucket's settings. Every write consults the switches, so they are kept in memory.
 */
import { isInternalBucket, type Store } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { storedRows } from '../../base/engine/every-key.ts';
import { type Change, RegisterBucket } from '../../base/engine/register-bucket.ts';
import { SEARCH_BUCKET } from '../../base/formats/internal-buckets.ts';
import { pathKey, type Registers } from '../../base/formats/registers.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { Unindexed } from '../../contract/index.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';

interface SwitchesInit {
  /** Must pass no write steps, because an editor may turn off the search of a new bucket. */
  readonly engine: Engine;
  readonly store: Pick<Store, 'list' | 'read'>;
}

export const SWITCHES = new RegisterBucket(SEARCH_BUCKET);
const PATH = ['search'];

export class SearchSwitches {
  readonly #init: SwitchesInit;
  readonly #loads = new SerialQueue();
  readonly #handlers = new Set<(bucket: string) => void>();
  #off: ReadonlySet<string> = new Set();

  static async open(scope: Scope, init: SwitchesInit): Promise<SearchSwitches> {
    const switches = new SearchSwitches(init);
    const load = (bucket: string): Promise<void> =>
      switches
        .#load(bucket)
        .catch((error: unknown) => scope.log('warn', 'A search setting could not be read.', { err: error }));
    scope.onStop(async () => void (await switches.#loads.settled()));
    scope.onStop(init.engine.onKeyChange(SEARCH_BUCKET, (bucket) => void load(bucket)));
    for (const { key } of await storedRows(init.store, SEARCH_BUCKET, '')) await load(key);
    return switches;
  }

  private constructor(init: SwitchesInit) {
    this.#init = init;
  }

  /** Each change yields a new set, so a query can tell whether a switch has changed while it ran. */
  get off(): ReadonlySet<string> {
    return this.#off;
  }

  onChange(handler: (bucket: string) => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  /** The caller checks the access. @throws ApiError `NEEDS_UPDATE` for a later release's format. */
  async set(bucket: string, isOn: boolean): Promise<void> {
    const change: Change = (registers, stampAfter) => {
      if (isOnIn(registers) === isOn) return registers;
      const stamp = stampAfter(registers.get(pathKey(PATH))?.stamp);
      return new Map(registers).set(pathKey(PATH), { path: PATH, stamp, value: isOn });
    };
    await SWITCHES.update(this.#init.engine, bucket, change, { withQuorum: true });
    await this.#load(bucket);
  }

  /** Call this before a bucket gets the settings of another. */
  async inherit(from: string, to: string): Promise<void> {
    if (this.#off.has(from) !== this.#off.has(to)) await this.set(to, !this.#off.has(from));
  }

  #load(bucket: string): Promise<void> {
    const { engine, store } = this.#init;
    return this.#loads.run(async () => {
      const isOn = isOnIn(await SWITCHES.readStored(store, bucket, engine.partitions));
      if (isOn !== this.#off.has(bucket) || isInternalBucket(bucket)) return;
      this.#off = new Set(isOn ? [...this.#off].filter((one) => one !== bucket) : [...this.#off, bucket]);
      for (const handler of this.#handlers) handler(bucket);
    });
  }
}

/** The field with which an answer names the buckets that it leaves out. */
export function unindexedField(buckets: Iterable<string>): Unindexed {
  const unindexed = [...new Set(buckets)].sort();
  return unindexed.length === 0 ? {} : { unindexed };
}

function isOnIn(registers: Registers): boolean {
  return registers.get(pathKey(PATH))?.value !== false;
}
