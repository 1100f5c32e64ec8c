/** Reads what this device stores for the team, without asking other devices. */
import {
  type IndexEntry,
  keyRef,
  PARTS_BUCKET,
  storedKey,
  storedValues,
  type Store,
  type StoredValue,
} from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Engine } from './engine.ts';
import { storedRows } from './every-key.ts';
import { type Manifest, partNameOf, type StoredPart } from '../formats/manifest.ts';
import { setNewest } from '../../../p2p/maps.ts';

/** A program that polls lists the same unchanged keys each time. An entry takes about 100 bytes. */
const CACHED_TIMES_MAX = 20_000;

export interface OwnStoreInit {
  readonly store: Pick<Store, 'read' | 'list'>;
  readonly partitions: number;
  readonly engine: Pick<Engine, 'bucketSettings'>;
}

export class OwnStore {
  readonly #init: OwnStoreInit;
  /** Results of `storedAt` by clock hash. */
  readonly #times = new Map<string, number>();

  constructor(init: OwnStoreInit) {
    this.#init = init;
  }

  /** The key's current values. Returns `undefined` if the key is missing or damaged. */
  async readCurrentValues({ bucket, key }: KeyName): Promise<readonly StoredValue[] | undefined> {
    const { store, partitions, engine } = this.#init;
    const bytes = await store.read(keyRef(bucket, key, partitions)).catch(() => undefined);
    return bytes && storedValues(bytes, engine.bucketSettings(bucket).resolution === 'lww');
  }

  /** The time of a listed key's latest write. Returns `undefined` unless this device has exactly the listed state. */
  async storedAt(bucket: string, { key, hash }: IndexEntry): Promise<number | undefined> {
    const { store, partitions, engine } = this.#init;
    const { resolution } = engine.bucketSettings(bucket);
    const id = resolution + hash.toBase64();
    if (this.#times.has(id)) return this.#times.get(id);
    const ref = keyRef(bucket, key, partitions);
    const bytes = await store.read(ref).catch(() => undefined);
    const stored = bytes && storedKey(ref, bytes, resolution === 'lww');
    if (stored === undefined || Buffer.compare(stored.hash, hash) !== 0) return undefined;
    setNewest(this.#times, id, stored.storedAt, CACHED_TIMES_MAX);
    return stored.storedAt;
  }

  /** The keys of the stored parts that have the file's id. Reads only index rows. */
  async listStoredPartKeys({ parts: [first] }: Manifest): Promise<ReadonlySet<string>> {
    return new Set(first === undefined ? [] : (await this.partsBeside(first.key)).map(({ key }) => key));
  }

  /** The stored parts of the file that has a part with this key. Reads only index rows. */
  async partsBeside(partKey: string): Promise<readonly StoredPart[]> {
    const rows = await storedRows(this.#init.store, PARTS_BUCKET, partKey.split('/', 2).join('/'));
    return rows.flatMap(({ key, size, live }) => {
      const hash = partNameOf(key)?.hash;
      return live === 0 || hash === undefined ? [] : { key, size, hash };
    });
  }
}
