/**
 * Tells which deletions were emptied from the Trash. Their tombstones stay until they are collected, and lists omit
 * them. Overwriting the tombstones instead could replace a note that an offline device has written meanwhile.
 */
import type { IndexEntry } from '../../../p2p/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { keyId } from '../../shared/same-key.ts';
import {
  decodeEmptied,
  EMPTIED,
  type Emptied,
  TRASH_RECORD_FORMAT,
  type Marker,
  type TrashRecords,
} from './trash-records.ts';

export type IsEmptied = (bucket: string, row: Pick<IndexEntry, 'key' | 'live' | 'writtenAt'>) => boolean;

/** Younger records are not checked for removal, because their tombstones usually still exist. */
const CHECKED_AFTER_MS = 30 * 24 * 3_600_000;

export class EmptiedRows {
  readonly #engine: Engine;
  readonly #records: TrashRecords;
  #stored: Promise<ReadonlySet<string>> | undefined;

  constructor(engine: Engine, records: TrashRecords) {
    this.#engine = engine;
    this.#records = records;
  }

  /** Call this when a marker or a list of emptied deletions has changed. */
  invalidate(): void {
    this.#stored = undefined;
  }

  /** Reads the lists on first use. @param markers The markers that this device has received. */
  async load(markers: readonly Marker[]): Promise<IsEmptied> {
    this.#stored ??= this.#read(markers).catch((error: unknown) => {
      this.invalidate();
      throw error;
    });
    const stored = await this.#stored;
    return (bucket, { key, live, writtenAt }) => live === 0 && stored.has(idOf({ bucket, key, deletedAt: writtenAt }));
  }

  /**
   * Keeps a marker's deletions hidden after the marker is deleted.
   * @param hasReaders Stores the whole marker, because a reader may have missed it.
   */
  async add(id: string, marker: Marker, hasReaders = false): Promise<void> {
    const listed = new Set(marker.items.map(keyId));
    const versions = marker.versions
      .filter((one) => !listed.has(keyId(one)))
      .map(({ bucket, key }) => ({ bucket, key }));
    const list: Emptied = hasReaders ? marker : { version: TRASH_RECORD_FORMAT, items: marker.items, versions };
    await this.#records.write(EMPTIED + id, list);
  }

  /** Deletes the lists whose tombstones have all been collected or overwritten. */
  async prune(): Promise<void> {
    for (const { key, live, writtenAt } of await this.#records.list(EMPTIED)) {
      if (live === 0 || this.#engine.earliestMs() - writtenAt < CHECKED_AFTER_MS) continue;
      const list = decodeEmptied(await this.#records.read(key));
      if (list !== undefined && !(await this.#hidesAny(list))) await this.#records.write(key, undefined);
    }
  }

  async #hidesAny({ items }: Emptied): Promise<boolean> {
    for (const { bucket, key, deletedAt } of items) {
      const read = await expectWithRetry(this.#engine, { kind: 'get', bucket, key, policy: 'strict' }, 'read');
      if (read.siblings.some(({ writtenAt }) => writtenAt === deletedAt)) return true;
    }
    return false;
  }

  async #read(markers: readonly Marker[]): Promise<ReadonlySet<string>> {
    const ids = new Set(markers.flatMap(({ items }) => items.map(idOf)));
    for (const { key, live } of await this.#records.list(EMPTIED)) {
      const list = live === 0 ? undefined : decodeEmptied(await this.#records.read(key));
      for (const item of list?.items ?? []) ids.add(idOf(item));
    }
    return ids;
  }
}

function idOf({ bucket, key, deletedAt }: Emptied['items'][number]): string {
  return `${bucket}\0${key}\0${deletedAt}`;
}
