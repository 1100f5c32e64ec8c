/**
 * The markers that this device has received, as rows of its store. The engine refuses a marker's versions for as long
 * as the row exists. A row outlives its marker by a day, because versions may still be on their way.
 */
import type { RowName, Store } from '../../../p2p/index.ts';
import { executeWithRetry, expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { savedRows, type SavedSet } from '../../base/runtime/saved.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import { eraseFromJournals } from '../undo/journal.ts';
import { type Marker, MARKER_FORMAT } from './trash-records.ts';

const ROW = 'trash-marker/';
const GRACE_MS = 24 * 3_600_000;
/** Keys per engine command. */
const BATCH = 256;

type MarkerStore = Pick<Store, 'meta' | 'commit'> & { readonly changes: Pick<Store['changes'], 'eraseDropped'> };
type EraseCopies = (versions: Marker['versions']) => Promise<void>;

export class ReceivedMarkers {
  readonly #engine: Engine;
  readonly #rows: SavedSet<Marker>;
  readonly #changes: MarkerStore['changes'];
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
    this.#changes = store.changes;
    this.#rows = savedRows(store, ROW, MARKER_FORMAT);
  }

  /** Call this before the network starts, so that no peer can give forgotten versions back. */
  static async open(engine: Engine, store: MarkerStore, files: DataFiles): Promise<ReceivedMarkers> {
    const received = new ReceivedMarkers(engine, store, files);
    for (const [id, read] of await received.#rows.all()) if ('value' in read) await received.#apply(id, read.value);
    return received;
  }

  get all(): ReadonlyMap<string, Marker> {
    return this.#markers;
  }

  /** Call this before the first sweep. The local copies open later than the markers. */
  eraseCopiesWith(erase: EraseCopies): void {
    this.#eraseCopies = erase;
  }

  async add(id: string, marker: Marker): Promise<void> {
    await this.#rows.put(id, marker);
    await this.#apply(id, marker);
  }

  /**
   * Removes a marker's versions from this device's histories, local copies and undo journals, and the names of the
   * keys that it has handed off from the change log.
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
        await this.#changes.eraseDropped();
        behind.push(...outcome.behind);
        failed.push(...outcome.failed);
      } catch {
        failed.push(...command.keys);
      }
    }
    this.#unswept.set(id, [...behind, ...failed]);
    // Read repair delivers the deletion sooner than anti-entropy would.
    for (const name of behind.slice(0, BATCH))
      await executeWithRetry(this.#engine, { kind: 'get', ...name, r: 'quorum', acceptsMiss: true });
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
