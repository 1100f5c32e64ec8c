/** The places of a table's rows in the manual order. A change shows at once, and is taken back if it fails. */
import type { ApiEvent, PlacePage, RecordRow } from '../../../../main/contract/index.ts';
import { SerialQueue } from '../../../../main/shared/serial-queue.ts';
import { joinPages, placeBeside, type Places, type Side, UNPLACED } from '../../../../main/shared/table/places.ts';
import type { Client } from '../../../client/client.ts';

export type PlacesClient = Pick<Client, 'rowPlaces' | 'moveRow' | 'appendRows'>;

/** An import writes many pages, and each read sorts the table. */
const CHANGES_PAUSE_MS = 120;
/** If more than this many pages change, all are read again. */
const CHANGED_MAX = 64;

export class RowPlaces {
  readonly #client: PlacesClient;
  readonly #bucket: string;
  #onChange: (() => void) | undefined;
  /** Reads and writes take turns, so that an old answer never replaces a newer page. */
  readonly #queue = new SerialQueue();
  #pages = new Map<string, PlacePage>();
  #places: Places = new Map();
  /** By key. */
  readonly #origins = new Map<string, string>();
  /** The places that are being saved, by origin. */
  readonly #moving = new Map<string, string>();
  /** Provisional places behind all rows for those that are being created, by key. */
  readonly #adding = new Map<string, string>();
  #added = 0;
  readonly #changed = new Set<string>();
  #changesTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(client: PlacesClient, bucket: string, onChange: () => void) {
    [this.#client, this.#bucket, this.#onChange] = [client, bucket, onChange];
  }

  /** Stops following changes. An undo may still move a row. */
  close(): void {
    this.#onChange = undefined;
    clearTimeout(this.#changesTimer);
  }

  load(): Promise<void> {
    return this.#update(() => this.#readAll());
  }

  onEvent(event: ApiEvent): void {
    if (event.type !== 'order' || event.bucket !== this.#bucket) return;
    this.#changed.add(event.page);
    this.#changesTimer ??= setTimeout(() => {
      this.#changesTimer = undefined;
      // After a lost connection, the table reloads.
      this.#update(() => this.#readChanged()).catch(() => undefined);
    }, CHANGES_PAUSE_MS);
  }

  /** Returns whether a key has another record than before. */
  noteOrigins(rows: readonly Pick<RecordRow, 'key' | 'origin'>[]): boolean {
    let hasChanged = false;
    for (const { key, origin } of rows) {
      if (origin === undefined || this.#origins.get(key) === origin) continue;
      this.#origins.set(key, origin);
      hasChanged = true;
    }
    return hasChanged;
  }

  /** No row of the table has ever had a place. */
  get isEmpty(): boolean {
    return this.#places.size === 0;
  }

  originOf(key: string): string | undefined {
    return this.#origins.get(key);
  }

  /** `UNPLACED` if the row has no place. */
  placeOf(key: string): string {
    return this.#adding.get(key) ?? this.placeOfOrigin(this.#origins.get(key) ?? '');
  }

  placeOfOrigin(origin: string): string {
    return this.#moving.get(origin) ?? this.#places.get(origin)?.place ?? UNPLACED;
  }

  /** Whether the row has a saved place, beside which another can be put. */
  isPlaced(key: string): boolean {
    return this.placeOf(key) < UNPLACED;
  }

  /** Whether a backfill would give the row a place. */
  lacksPlace(key: string): boolean {
    return this.#origins.has(key) && this.placeOf(key) === UNPLACED;
  }

  /** @param neighbour The key of a row that `isPlaced`. */
  findPlace(origin: string, side: Side, neighbour: string): string {
    const others = [...Array.from(this.#places.values(), ({ place }) => place), ...this.#moving.values()];
    return placeBeside(origin, side, this.placeOf(neighbour), others);
  }

  move(origin: string, place: string): Promise<void> {
    this.#moving.set(origin, place);
    this.#onChange?.();
    return this.#update(async () => {
      const seenStamp = this.#places.get(origin)?.stamp ?? 0;
      try {
        this.#take([await this.#client.moveRow({ bucket: this.#bucket, origin, place, seenStamp })]);
      } finally {
        if (this.#moving.get(origin) === place) this.#moving.delete(origin);
      }
    });
  }

  /** Gives the rows without a place theirs, by name. */
  backfill(): Promise<void> {
    return this.#update(() => this.#append([], true));
  }

  /**
   * Shows new rows last, in this order, and then saves their places.
   * @param created Resolves to the keys of those that were created.
   * @param backfill Other rows lack a place, and would otherwise come after these.
   */
  async append(keys: readonly string[], created: Promise<readonly string[]>, backfill: boolean): Promise<void> {
    for (const key of keys) this.#adding.set(key, UNPLACED + String((this.#added += 1)).padStart(9, '0'));
    await this.#update(async () => {
      try {
        const saved = await created;
        const ordered = keys.filter((key) => saved.includes(key));
        if (ordered.length > 0) await this.#append(ordered, backfill);
      } finally {
        for (const key of keys) this.#adding.delete(key);
      }
    });
  }

  async #append(keys: readonly string[], backfill: boolean): Promise<void> {
    const { pages, rows } = await this.#client.appendRows({ bucket: this.#bucket, keys, backfill });
    this.noteOrigins(rows);
    if (backfill) await this.#readAll();
    else this.#take(pages);
  }

  #update(work: () => Promise<void>): Promise<void> {
    return this.#queue.run(() => work().finally(() => this.#onChange?.()));
  }

  async #readAll(): Promise<void> {
    const pages: PlacePage[] = [];
    let after: string | undefined;
    do {
      const read = await this.#client.rowPlaces({ bucket: this.#bucket, ...(after !== undefined && { after }) });
      pages.push(...read.pages);
      after = read.next;
    } while (after !== undefined);
    this.#pages = new Map();
    this.#take(pages);
  }

  async #readChanged(): Promise<void> {
    const only = [...this.#changed];
    this.#changed.clear();
    if (only.length > CHANGED_MAX) await this.#readAll();
    else if (only.length > 0) this.#take((await this.#client.rowPlaces({ bucket: this.#bucket, only })).pages);
  }

  #take(pages: readonly PlacePage[]): void {
    for (const page of pages) this.#pages.set(page.id, page);
    this.#places = joinPages(this.#pages.values());
  }
}
