/** The open pages and tables of one window. They share each row's state, so a user's own edits never conflict. */
import { SvelteSet } from 'svelte/reactivity';
import type { KeyName, PatchResult } from '../../../../main/contract/index.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import type { FieldValues } from './field-values.ts';
import type { RowTurn } from './row-patches.ts';

export interface OpenPage extends KeyName {
  readonly text: string;
  /** The fields that differ from the saved record. */
  readonly unsavedFields: FieldValues;
  /** Whether the page has closed and has nothing left to save. */
  readonly isFinished: boolean;
  settle(): Promise<boolean>;
  takeTurn(): RowTurn;
}

interface OpenTable {
  readonly bucket: string;
  /** Settles when the row's queued writes have ended. `undefined` if there are none. */
  written(key: string): Promise<unknown> | undefined;
  /** Called when a page has added to a count. */
  onAdded(key: string, result: PatchResult): void;
}

export class OpenRows {
  readonly #pages = new SvelteSet<OpenPage>();
  readonly #tables = new Set<OpenTable>();

  /** A page stays after it has closed, until its edits are saved or its row is opened again. */
  addPage(page: OpenPage): void {
    for (const other of this.#pages) if (other.isFinished || isSameKey(other, page)) this.#pages.delete(other);
    this.#pages.add(page);
  }

  /** @returns a function that removes the table. */
  addTable(table: OpenTable): () => void {
    this.#tables.add(table);
    return () => void this.#tables.delete(table);
  }

  pagesIn(bucket: string): readonly OpenPage[] {
    return [...this.#pages].filter((page) => page.bucket === bucket && !page.isFinished);
  }

  tablesOf(bucket: string): readonly OpenTable[] {
    return [...this.#tables].filter((table) => table.bucket === bucket);
  }
}

/** Kept outside `App`, because pages and tables are loaded lazily. */
const byWindow = new WeakMap<object, OpenRows>();

export function openRowsOf(app: object): OpenRows {
  const rows = byWindow.get(app) ?? new OpenRows();
  byWindow.set(app, rows);
  return rows;
}
