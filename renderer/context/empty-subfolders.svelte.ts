/**
 * The subfolders that were created on this device and have no keys yet. They are kept in the window's storage, because
 * a marker bucket is too short for a path.
 */
import type { KeyName, MoveItem } from '../../main/contract/index.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import { readStoredList } from '../client/stored-list.ts';
import { movableContains, type Movable } from './movable.ts';

type ItemStorage = Pick<Storage, 'getItem' | 'setItem'>;

export class EmptySubfolders {
  readonly #storage: ItemStorage;
  readonly #teamId: () => string;
  readonly #item = $derived.by(() => `ringleaf.subfolders:${this.#teamId()}`);
  #all: readonly KeyName[] = $derived.by(() => this.#read());

  constructor(storage: ItemStorage, teamId: () => string) {
    this.#storage = storage;
    this.#teamId = teamId;
  }

  /** The direct subfolders of `folder` that are empty or lead to an empty one. Each ends in a slash. */
  pathsIn(folder: KeyName): readonly string[] {
    const below = this.#all.filter(
      ({ bucket, key }) => bucket === folder.bucket && key !== folder.key && key.startsWith(folder.key),
    );
    return [...new Set(below.map(({ key }) => key.slice(0, key.indexOf('/', folder.key.length) + 1)))];
  }

  /** Whether the item is an empty subfolder or contains one. */
  isAnyIn(item: Movable): boolean {
    return this.#all.some((name) => movableContains(item, name));
  }

  /** @throws If the storage is full. */
  create(name: KeyName): void {
    this.#replace([], [name]);
  }

  /** Forgets the subfolders in which a listing has found keys. */
  forgetFilled(bucket: string, paths: readonly string[]): void {
    this.#replace(
      this.#all.filter((name) => name.bucket === bucket && paths.includes(name.key)),
      [],
    );
  }

  /** Deletes the empty subfolders within the items. Returns the undo. */
  delete(items: readonly Movable[]): () => void {
    return this.#replace(
      this.#all.filter((name) => items.some((item) => movableContains(item, name))),
      [],
    );
  }

  /** Moves the empty subfolders within the items. Returns the undo. */
  move(items: readonly MoveItem[]): () => void {
    const moved = items.flatMap(({ from, to, folder }) =>
      this.#all
        .filter((name) => movableContains({ ...from, isFolder: folder === true }, name))
        .map((name) => ({ from: name, to: { bucket: to.bucket, key: to.key + name.key.slice(from.key.length) } })),
    );
    return this.#replace(
      moved.map(({ from }) => from),
      moved.map(({ to }) => to).filter(({ key }) => key !== ''),
    );
  }

  /** Reads the list again, because another window may have changed it. Returns the undo. */
  #replace(removed: readonly KeyName[], added: readonly KeyName[]): () => void {
    if (removed.length + added.length === 0) return () => undefined;
    const kept = this.#read().filter((name) => !removed.some((other) => isSameKey(name, other)));
    const fresh = added.filter((name) => !kept.some((other) => isSameKey(name, other)));
    const all = [...kept, ...fresh];
    this.#storage.setItem(this.#item, JSON.stringify(all));
    this.#all = all;
    return () => void this.#replace(fresh, removed);
  }

  #read(): readonly KeyName[] {
    return readStoredList(this.#storage, this.#item, isSubfolder);
  }
}

function isSubfolder(entry: unknown): entry is KeyName {
  const { bucket, key } = (entry ?? {}) as Record<string, unknown>;
  return typeof bucket === 'string' && typeof key === 'string' && key.endsWith('/');
}
