/** The notes, rows and tables that the user marked as favourites on this device. A table has the empty key. */
import { createContext } from 'svelte';
import type { Api, ApiEvent, KeyName } from '../../../main/contract/index.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { isChange } from '../../client/client.ts';
import { readStoredList } from '../../client/stored-list.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';

type FavouritesApi = Pick<Api, 'get' | 'keys'>;
type FavouritesStorage = Pick<Storage, 'getItem' | 'setItem'>;

export class Favourites {
  readonly #api: FavouritesApi;
  readonly #storage: FavouritesStorage;
  readonly #isListed: (bucket: string) => boolean;
  #team = '';
  #stored = $state.raw<readonly KeyName[]>([]);
  /** Deleted favourites stay stored, so that they reappear when they are restored. */
  #deleted = $state.raw<readonly KeyName[]>([]);

  readonly all = $derived(
    this.#stored.filter((name) => (name.key === '' ? this.#isListed(name.bucket) : !includes(this.#deleted, name))),
  );

  /** @param isListed Whether the sidebar lists a table. It reads reactive state. */
  constructor(api: FavouritesApi, storage: FavouritesStorage, isListed: (bucket: string) => boolean) {
    [this.#api, this.#storage, this.#isListed] = [api, storage, isListed];
  }

  /** Loads a team's favourites and checks whether they were moved or deleted. */
  load(team: string): Promise<void> {
    this.#team = team;
    this.#stored = this.#read();
    return this.#check();
  }

  has(name: KeyName): boolean {
    return includes(this.all, name);
  }

  set(names: readonly KeyName[], isFavourite: boolean): void {
    const others = this.#read().filter((name) => !includes(names, name));
    this.#deleted = this.#deleted.filter((name) => !includes(names, name));
    this.#write(isFavourite ? [...others, ...names.map(({ bucket, key }) => ({ bucket, key }))] : others);
  }

  onEvent(event: ApiEvent): void {
    const isAffected = isChange(event)
      ? includes(event.type === 'put' ? this.#deleted : this.#stored, event)
      : event.type === 'job' && event.job.state !== 'running';
    if (isAffected) void this.#check();
  }

  readonly #check = oneAtATime(async () => {
    // A favourite that cannot be read stays as it is.
    for (const name of this.#stored) if (name.key !== '') await this.#checkOne(name).catch(() => undefined);
  });

  async #checkOne(name: KeyName): Promise<void> {
    const isThere = await this.#exists(name);
    const to = isThere ? undefined : (await readKey(this.#api, name)).movedTo;
    const others = this.#deleted.filter((one) => !isSameKey(one, to ?? name) && !isSameKey(one, name));
    this.#deleted = isThere || to !== undefined ? others : [...others, name];
    if (to === undefined) return;
    const moved = this.#read().map((one) => (isSameKey(one, name) ? to : one));
    this.#write(moved.filter((one, index) => moved.findIndex((other) => isSameKey(other, one)) === index));
  }

  /** A key that only offline devices may hold counts as existing. */
  async #exists({ bucket, key }: KeyName): Promise<boolean> {
    // A key sorts first among the keys it is a prefix of.
    const { keys, partial = [] } = await this.#api.keys({ bucket, prefix: key, limit: 1, here: true });
    return keys[0]?.key === key || partial.length > 0;
  }

  get #storageKey(): string {
    return `ringleaf.favourites:${this.#team}`;
  }

  /** Reads the storage each time, because another window may have changed it. */
  #read(): readonly KeyName[] {
    return readStoredList(this.#storage, this.#storageKey, isKeyName);
  }

  #write(names: readonly KeyName[]): void {
    this.#stored = names;
    try {
      this.#storage.setItem(this.#storageKey, JSON.stringify(names));
    } catch {
      // If the storage is full, the change lasts until the next load.
    }
  }
}

function includes(names: readonly KeyName[], name: KeyName): boolean {
  return names.some((one) => isSameKey(one, name));
}

function isKeyName(one: unknown): one is KeyName {
  if (typeof one !== 'object' || one === null) return false;
  return 'bucket' in one && typeof one.bucket === 'string' && 'key' in one && typeof one.key === 'string';
}

export const [getFavourites, setFavourites] = createContext<Favourites>();
