/** This device's settings for local copies: the places that it keeps, and the limit for the rest. */
import * as v from 'valibot';
import { StoreReadOnlyError, type Store } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeptPlace, KeyName, LocalFile } from '../../../contract/index.ts';
import { t } from '../../../shared/messages/errors.ts';
import { savedRows, type SavedRows, valueOf } from '../../../base/runtime/saved.ts';

const ROWS = 'local-copies/';
const LIMIT_ROW = 'limit';
const BYTES_MAX_DEFAULT = 4 * 1024 ** 3;
const PLACES_MAX = 1_000;

const schema = v.union([
  v.number(),
  v.object({ bucket: v.string(), key: v.string() }),
  v.object({ bucket: v.string(), prefix: v.string() }),
]);

export class Choices {
  readonly #rows: SavedRows<KeptPlace | number>;
  /** By row id. */
  readonly #places = new Map<string, KeptPlace>();
  readonly #prefixes = new Map<string, readonly string[]>();
  #bytesMax = BYTES_MAX_DEFAULT;

  private constructor(store: Pick<Store, 'meta' | 'commit'>) {
    this.#rows = savedRows(store, ROWS, { schema });
  }

  static async open(store: Pick<Store, 'meta' | 'commit'>): Promise<Choices> {
    const choices = new Choices(store);
    for (const [id, read] of await choices.#rows.all()) {
      const row = valueOf(read);
      if (typeof row === 'number') choices.#bytesMax = row;
      else if (row !== undefined) choices.#places.set(id, row);
    }
    choices.#indexPrefixes();
    return choices;
  }

  get bytesMax(): number {
    return this.#bytesMax;
  }

  get places(): readonly KeptPlace[] {
    return [...this.#places.values()];
  }

  keptAs({ bucket, key }: KeyName): LocalFile['kept'] {
    if (this.#places.size === 0) return null;
    if (this.#places.has(rowOf({ bucket, key }))) return 'file';
    return this.prefixesOf({ bucket, key }).length > 0 ? 'folder' : null;
  }

  /** The kept prefixes that contain a key. */
  prefixesOf({ bucket, key }: KeyName): readonly string[] {
    return this.#prefixes.get(bucket)?.filter((prefix) => key.startsWith(prefix)) ?? [];
  }

  /** @throws ApiError `BAD_REQUEST` if too many places are kept, `STORE_READ_ONLY`. */
  async set(place: KeptPlace, isKept: boolean): Promise<void> {
    const name = rowOf(place);
    if (isKept === this.#places.has(name)) return;
    if (isKept && this.#places.size >= PLACES_MAX)
      throw new ApiError('BAD_REQUEST', t.phrase('tooManyKept', { max: String(PLACES_MAX) }));
    await this.#save(name, isKept ? place : undefined);
    if (isKept) this.#places.set(name, place);
    else this.#places.delete(name);
    this.#indexPrefixes();
  }

  /** @throws ApiError `STORE_READ_ONLY`. */
  async limit(bytesMax: number): Promise<void> {
    await this.#save(LIMIT_ROW, bytesMax);
    this.#bytesMax = bytesMax;
  }

  #indexPrefixes(): void {
    this.#prefixes.clear();
    for (const place of this.#places.values())
      if ('prefix' in place)
        this.#prefixes.set(place.bucket, [...(this.#prefixes.get(place.bucket) ?? []), place.prefix]);
  }

  async #save(name: string, value: KeptPlace | number | undefined): Promise<void> {
    await (value === undefined ? this.#rows.remove(name) : this.#rows.put(name, value)).catch((error: unknown) => {
      if (!(error instanceof StoreReadOnlyError)) throw error;
      throw new ApiError('STORE_READ_ONLY', t.phrase('diskReadOnly', { reason: error.message }));
    });
  }
}

function rowOf(place: KeptPlace): string {
  return JSON.stringify('key' in place ? ['key', place.bucket, place.key] : ['prefix', place.bucket, place.prefix]);
}
