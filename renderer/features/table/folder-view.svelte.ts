/** Shows a folder as a list or a table. Without a choice by the user, a larger folder of mostly records is a table. */
import type { Column } from './columns.ts';
import { keepLook, readLook, type FolderLook, type LookStorage } from './folder-memory.ts';
import type { Order } from './rows.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { isFolder, type ListEntry } from '../../client/key-tree.ts';

/** A folder with fewer records is easy to scan as a list. */
const RECORDS_MIN = 10;
const RECORDS_SHARE = 0.8;

export class FolderView {
  readonly #team: string;
  readonly #folder: string;
  readonly #storage: LookStorage;
  view = $state<'list' | 'table'>('list');
  #isSettled: boolean;

  constructor(team: string, folder: string, storage: LookStorage) {
    [this.#team, this.#folder, this.#storage] = [team, folder, storage];
    const { view } = readLook(storage, team, folder);
    this.#isSettled = view !== undefined;
    this.view = view ?? 'list';
  }

  choose(view: 'list' | 'table'): void {
    this.#isSettled = true;
    this.view = view;
    keepLook(this.#storage, this.#team, this.#folder, { view });
  }

  /** The stored view settings. */
  get look(): FolderLook {
    return readLook(this.#storage, this.#team, this.#folder);
  }

  /** Stores the width of one column. The other columns keep sizing to their content. */
  keepWidth(name: string, widthPx: number): void {
    keepLook(this.#storage, this.#team, this.#folder, { widths: { ...this.look.widths, [name]: widthPx } });
  }

  keepPlaces(columns: readonly Column[]): void {
    keepLook(this.#storage, this.#team, this.#folder, { places: columns.map(({ name }) => name) });
  }

  keepOrder(order: Order): void {
    keepLook(this.#storage, this.#team, this.#folder, { order });
  }

  /** Picks the default view once, from the first entries that load. */
  settle(entries: readonly ListEntry[]): void {
    if (this.#isSettled || entries.length === 0) return;
    this.#isSettled = true;
    const records = entries.filter((entry) => !isFolder(entry) && languageOf(entry.contentType) === 'json').length;
    // Stores the choice, so that the folder opens as a table right away next time.
    if (records >= RECORDS_MIN && records >= RECORDS_SHARE * entries.length) this.choose('table');
  }
}
