/** This device's settings for local copies: the places that it keeps, and the limit for the rest. */
import * as v from 'valibot';
import { StoreReadOnlyError, type Store } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeptPlace, KeyName, LocalFile, MoveItem } from '../../../contract/index.ts';
import { t } from '../../../shared/messages/errors.ts';
import { savedRows, type SavedRows, savedValueOrUndefined } from '../../../base/runtime/saved.ts';
import type { KnownMoves } from '../../folder-moves/folder-moves.ts';
import { folderContainsKey, type Marks, type Routes, storedMarks } from '../../folder-moves/routes.ts';

const ROWS = 'local-copies/';
const LIMIT_ROW = 'limit';
const EVERYTHING_ROW = 'everything';
const LISTED_ROW = 'listed';
const BYTES_MAX_DEFAULT = 4 * 1024 ** 3;
const PLACES_MAX = 1_000;

const schema = v.union([
  v.number(),
  v.literal(true),
  v.array(v.string()),
  v.object({ bucket: v.string(), key: v.string() }),
  v.object({ bucket: v.string(), prefix: v.string(), marks: v.exactOptional(storedMarks) }),
]);

type Row = KeptPlace & { readonly marks?: Marks };
type Saved = Row | number | true | string[];

export class Choices {
  readonly #rows: SavedRows<Saved>;
  readonly #moves: Pick<KnownMoves, 'routes'>;
  /** By row id. */
  readonly #places = new Map<string, Row>();
  readonly #prefixes = new Map<string, string[]>();
  #bytesMax = BYTES_MAX_DEFAULT;
  #keepsEverything = false;
  #listedBuckets: readonly string[] | undefined;
  #followed: Routes | undefined;
  /** The destinations of the kept folders that are moving. */
  #arriving: readonly KeyName[] = [];

  private constructor(store: Pick<Store, 'meta' | 'commit'>, moves: Pick<KnownMoves, 'routes'>) {
    this.#moves = moves;
    this.#rows = savedRows(store, ROWS, { schema });
  }

  static async open(store: Pick<Store, 'meta' | 'commit'>, moves: Pick<KnownMoves, 'routes'>): Promise<Choices> {
    const choices = new Choices(store, moves);
    for (const [id, read] of await choices.#rows.all()) {
      const row = savedValueOrUndefined(read);
      if (typeof row === 'number') choices.#bytesMax = row;
      else if (row === true) choices.#keepsEverything = true;
      else if (Array.isArray(row)) choices.#listedBuckets = row;
      else if (row !== undefined) choices.#places.set(id, row);
    }
    choices.#indexPrefixes();
    return choices;
  }

  get bytesMax(): number {
    return this.#bytesMax;
  }

  get keepsEverything(): boolean {
    return this.#keepsEverything;
  }

  /** The team's buckets, once this device has listed all of them in full while keeping everything. */
  get listedBuckets(): readonly string[] | undefined {
    return this.#listedBuckets;
  }

  get places(): readonly KeptPlace[] {
    return [...this.#places.values()].map(({ marks: _, ...place }) => place);
  }

  keptAs({ bucket, key }: KeyName): LocalFile['kept'] {
    if (this.#places.size > 0 && this.#places.has(rowOf({ bucket, key }))) return 'file';
    if (this.#keepsEverything) return 'folder';
    return this.#prefixes.get(bucket)?.some((prefix) => key.startsWith(prefix)) === true ? 'folder' : null;
  }

  isArriving(name: KeyName): boolean {
    return this.#arriving.some((place) => folderContainsKey(place, name));
  }

  /** Lets the kept folders follow the moves of prefixes. Returns true if the kept keys have changed. */
  async followMoves(): Promise<boolean> {
    const { routes } = this.#moves;
    if (routes === this.#followed) return false;
    const moves = this.#folders().map(({ marks, ...from }) => ({ from, ...routes.ofPlace(from, marks) }));
    const hasChanged = (await this.#move(moves.filter(({ rules }) => rules.length > 0))) || this.#arriving.length > 0;
    this.#arriving = moves.flatMap(({ next }) => next ?? []);
    this.#followed = routes;
    return hasChanged || this.#arriving.length > 0;
  }

  /** @throws ApiError `BAD_REQUEST` if too many places are kept, `STORE_READ_ONLY`. */
  async set(place: KeptPlace, isKept: boolean): Promise<void> {
    const name = rowOf(place);
    if (isKept === this.#places.has(name)) return;
    if (isKept && this.#places.size >= PLACES_MAX)
      throw new ApiError('BAD_REQUEST', t.phrase('tooManyKept', { max: String(PLACES_MAX) }));
    const marks = 'prefix' in place && { marks: this.#moves.routes.marksAt({ ...place, key: place.prefix }) };
    await this.#put(name, isKept ? { ...place, ...marks } : undefined);
  }

  /** @throws ApiError `STORE_READ_ONLY`. */
  async limit(bytesMax: number): Promise<void> {
    await this.#save(LIMIT_ROW, bytesMax);
    this.#bytesMax = bytesMax;
  }

  /** @throws ApiError `STORE_READ_ONLY`. */
  async keepEverything(isOn: boolean): Promise<void> {
    if (isOn === this.#keepsEverything) return;
    await this.setListedBuckets(undefined);
    await this.#save(EVERYTHING_ROW, isOn || undefined);
    this.#keepsEverything = isOn;
  }

  /** @throws ApiError `STORE_READ_ONLY`. */
  async setListedBuckets(buckets: string[] | undefined): Promise<void> {
    if (JSON.stringify(buckets) === JSON.stringify(this.#listedBuckets)) return;
    await this.#save(LISTED_ROW, buckets);
    this.#listedBuckets = buckets;
  }

  #folders(): readonly (KeyName & { readonly marks: Marks })[] {
    return [...this.#places.values()].flatMap((row) =>
      'prefix' in row ? { bucket: row.bucket, key: row.prefix, marks: row.marks ?? {} } : [],
    );
  }

  async #move(moves: readonly (MoveItem & { readonly marks: Marks })[]): Promise<boolean> {
    const placeOf = ({ bucket, key }: KeyName) => ({ bucket, prefix: key });
    const left = new Map(moves.map(({ from }) => [rowOf(placeOf(from)), from]));
    for (const { to, marks } of moves) {
      const name = rowOf(placeOf(to));
      if (left.delete(name) || !this.#places.has(name)) await this.#put(name, { ...placeOf(to), marks });
    }
    // A bucket may exist without keys, so it stays kept.
    for (const [name, from] of left)
      await this.#put(
        name,
        from.key === '' ? { ...placeOf(from), marks: this.#moves.routes.marksAt(from) } : undefined,
      );
    return moves.length > 0;
  }

  async #put(name: string, row: Row | undefined): Promise<void> {
    await this.#save(name, row);
    if (row === undefined) this.#places.delete(name);
    else this.#places.set(name, row);
    this.#indexPrefixes();
  }

  #indexPrefixes(): void {
    this.#prefixes.clear();
    for (const place of this.#places.values())
      if ('prefix' in place) this.#prefixes.getOrInsert(place.bucket, []).push(place.prefix);
  }

  async #save(name: string, value: Saved | undefined): Promise<void> {
    await (value === undefined ? this.#rows.remove(name) : this.#rows.put(name, value)).catch((error: unknown) => {
      if (!(error instanceof StoreReadOnlyError)) throw error;
      throw new ApiError('STORE_READ_ONLY', t.phrase('diskReadOnly', { reason: error.message }));
    });
  }
}

function rowOf(place: KeptPlace): string {
  return JSON.stringify('key' in place ? ['key', place.bucket, place.key] : ['prefix', place.bucket, place.prefix]);
}
