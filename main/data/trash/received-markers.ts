/**
 * The markers that this device has received, as rows of its store. The engine refuses a marker's versions for as long
 * as the row exists. A row outlives its marker by a day, because versions may still be on their way.
 */
import * as v from 'valibot';
import type { RowName, Store } from '../../../p2p/index.ts';
import { executeWithRetry, expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import { keyId } from '../../shared/same-key.ts';
import { eraseFromJournals } from '../undo/journal.ts';
import { type Marker, MARKER_FORMAT } from './trash-records.ts';

const ROW = 'trash-marker/';
/** Names a marker whose text may still be in this device's files (`purges.ts`). */
const UNPURGED_ROW = 'trash-unpurged/';
const GRACE_MS = 24 * 3_600_000;
/** Keys per engine command. */
const BATCH = 256;

type MarkerStore = Pick<Store, 'meta' | 'commit' | 'markEmptied'> & {
  readonly changes: Pick<Store['changes'], 'eraseDropped'>;
};
type EraseCopies = (versions: Marker['versions']) => Promise<void>;

export class ReceivedMarkers {
  /** Called when a marker has been stored. */
  onAdd: () => void = () => undefined;
  readonly #engine: Engine;
  readonly #rows: SavedRows<Marker>;
  readonly #unpurgedRows: SavedRows<true>;
  readonly #unpurged = new Set<string>();
  readonly #store: MarkerStore;
  readonly #files: DataFiles;
  /** The markers whose versions are gone from the undo journals and the local copies. */
  readonly #erased = new WeakSet<Marker>();
  readonly #markers = new Map<string, Marker>();
  /** By marker, the keys that this device may still have forgotten versions of. */
  readonly #unswept = new Map<string, readonly RowName[]>();
  #eraseCopies: EraseCopies | undefined;

  private constructor(engine: Engine, store: MarkerStore, files: DataFiles) {
    this.#files = files;
    this.#engine = engine;
    this.#store = store;
    this.#rows = savedRows(store, ROW, MARKER_FORMAT);
    this.#unpurgedRows = savedRows(store, UNPURGED_ROW, { schema: v.literal(true) });
  }

  /** Call this before the network starts, so that no peer can give forgotten versions back. */
  static async open(engine: Engine, store: MarkerStore, files: DataFiles): Promise<ReceivedMarkers> {
    const received = new ReceivedMarkers(engine, store, files);
    for (const [id, read] of await received.#rows.all()) if ('value' in read) await received.#apply(id, read.value);
    for (const id of (await received.#unpurgedRows.all()).keys()) received.#unpurged.add(id);
    return received;
  }

  get all(): ReadonlyMap<string, Marker> {
    return this.#markers;
  }

  get unpurged(): ReadonlySet<string> {
    return this.#unpurged;
  }

  async markPurged(id: string): Promise<void> {
    await this.#unpurgedRows.remove(id);
    this.#unpurged.delete(id);
  }

  /** Call this before the first sweep. The local copies open later than the markers. */
  eraseCopiesWith(erase: EraseCopies): void {
    this.#eraseCopies = erase;
  }

  async add(id: string, marker: Marker): Promise<void> {
    await this.#store.commit([this.#rows.mutation(id, marker), this.#unpurgedRows.mutation(id, true)]);
    await this.#apply(id, marker);
    this.#unpurged.add(id);
    this.onAdd();
  }

  /**
   * Removes a marker's versions from this device's histories, hints, local copies and undo journals, and the names of
   * the keys that it has handed off from the change log.
   * @returns `behind` if a key still lacks its deletion, and `failed` if the disk refused. Call again in both cases.
   */
  async sweep(id: string): Promise<'done' | 'behind' | 'failed'> {
    const marker = this.#markers.get(id);
    if (marker !== undefined && !this.#erased.has(marker)) {
      await this.#eraseCopies?.(marker.versions);
      await eraseFromJournals(this.#files, marker.versions);
      this.#erased.add(marker);
    }
    const keys = this.#unswept.get(id) ?? [];
    const behind: RowName[] = [];
    const failed: RowName[] = [];
    for (let from = 0; from < keys.length; from += BATCH) {
      const command = { kind: 'forget', keys: keys.slice(from, from + BATCH) } as const;
      const outcome = await expectWithRetry(this.#engine, command, 'forgotten');
      try {
        await this.#store.changes.eraseDropped();
        const swept = new Set(command.keys.map(keyId));
        await this.#store.markEmptied((marker?.items ?? []).filter((item) => swept.has(keyId(item))));
        behind.push(...outcome.behind);
        failed.push(...outcome.failed);
      } catch {
        failed.push(...command.keys);
      }
    }
    this.#unswept.set(id, [...behind, ...failed]);
    // Read repair delivers the deletion sooner than anti-entropy would.
    for (const name of behind.slice(0, BATCH))
      await executeWithRetry(this.#engine, { kind: 'get', ...name, r: 'quorum', policy: 'available' });
    return failed.length > 0 ? 'failed' : behind.length > 0 ? 'behind' : 'done';
  }

  /** @param endedAt When the marker was deleted, or `undefined` if that deletion has been collected. */
  async expire(id: string, endedAt: number | undefined): Promise<void> {
    if (endedAt !== undefined && this.#engine.earliestMs() - endedAt < GRACE_MS) return;
    if ((await this.sweep(id)) !== 'done') return;
    await this.#rows.remove(id);
    await this.#setForgotten(id, []);
    this.#markers.delete(id);
    this.#unswept.delete(id);
  }

  async #apply(id: string, marker: Marker): Promise<void> {
    await this.#setForgotten(id, marker.versions);
    this.#markers.set(id, marker);
    this.#unswept.set(id, marker.versions);
  }

  async #setForgotten(emptying: string, versions: Marker['versions']): Promise<void> {
    await expectWithRetry(this.#engine, { kind: 'set-forgotten', emptying, versions }, 'forgotten-set');
  }
}
