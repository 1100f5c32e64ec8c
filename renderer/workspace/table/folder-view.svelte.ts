/**
 * Shows a folder as a list or a table. Without a choice by the user, a folder with declared columns or a larger folder
 * of mostly records is a table.
 */
import type { TableSchema } from '../../../main/contract/index.ts';
import {
  saveViewSettings,
  readViewSettings,
  type ViewSettings,
  type ViewStorage,
} from '../../context/view-settings.ts';
import type { Order } from '../../../main/shared/table/rows.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { isFolder, type ListEntry } from '../../client/key-tree.ts';

/** A folder with fewer records is easy to scan as a list. */
const RECORDS_MIN = 10;
const RECORDS_SHARE = 0.8;

export class FolderView {
  readonly #team: string;
  readonly #folder: string;
  readonly #storage: ViewStorage;
  view = $state<'list' | 'table'>('list');
  #isSettled: boolean;

  constructor(team: string, folder: string, storage: ViewStorage) {
    [this.#team, this.#folder, this.#storage] = [team, folder, storage];
    const { view } = readViewSettings(storage, team, folder);
    this.#isSettled = view !== undefined;
    this.view = view ?? 'list';
  }

  choose(view: 'list' | 'table'): void {
    this.#isSettled = true;
    this.view = view;
    saveViewSettings(this.#storage, this.#team, this.#folder, { view });
  }

  /** The stored view settings. */
  get settings(): ViewSettings {
    return readViewSettings(this.#storage, this.#team, this.#folder);
  }

  /** Stores the width of one column. The other columns keep sizing to their content. */
  saveWidth(name: string, widthPx: number): void {
    saveViewSettings(this.#storage, this.#team, this.#folder, { widths: { ...this.settings.widths, [name]: widthPx } });
  }

  /** Stores the sort order of "All". A saved view has its own. */
  saveSortOrder(order: Order): void {
    if (this.settings.openView === undefined) saveViewSettings(this.#storage, this.#team, this.#folder, { order });
  }

  saveOpenView(openView: string | null): void {
    saveViewSettings(this.#storage, this.#team, this.#folder, { openView });
  }

  /** Picks the default view once, from the first entries that load. */
  chooseDefault(entries: readonly ListEntry[]): void {
    if (this.#isSettled || entries.length === 0) return;
    this.#isSettled = true;
    const records = entries.filter((entry) => !isFolder(entry) && languageOf(entry.contentType) === 'json').length;
    // Stores the choice, so that the folder opens as a table right away next time.
    if (records >= RECORDS_MIN && records >= RECORDS_SHARE * entries.length) this.choose('table');
  }

  /** Switches to the table if the folder has declared columns, unless this device has already chosen a view. */
  followSchema({ columns }: TableSchema): void {
    if (this.settings.view === undefined && columns.some(({ deleted, role }) => deleted !== true && role !== 'body'))
      this.choose('table');
  }
}
