/** Chooses the cells of an export's `key` column. */
import type { ColumnSpec } from '../../contract/index.ts';
import { valuesOf } from '../../data/queries/table-sources.ts';
import { titleColumn } from '../../shared/columns/roles.ts';
import { SUFFIX, titleCell, withSlashes } from '../../shared/meaning/rows.ts';
import { codeOfKey, keyOfCode } from './key-codes.ts';
import { exportedTitle } from './row-ids.ts';

/** Whether a key has a hidden suffix or a stored slash. */
export function isStoredName(key: string): boolean {
  return exportedTitle(key) !== key;
}

export class KeyCells {
  /** A cell has a key with a hidden suffix or a stored slash. */
  hasStoredNames = false;
  /** A further column identifies the rows. See `row-ids.ts`. */
  readonly needsIds: boolean;
  readonly #usesTitles: boolean;
  readonly #columns: readonly ColumnSpec[];
  /** The rows with an empty title cell, whose key is their title. */
  readonly #untitled = new Set<string>();
  /** The key that each text with a slash means, or `null` if several keys read alike. */
  readonly #spellings = new Map<string, string | null>();

  /** @param columns The exported columns. */
  constructor(columns: readonly ColumnSpec[], usesTitles: boolean) {
    this.#usesTitles = usesTitles;
    this.#columns = columns;
    this.needsIds = usesTitles && titleColumn(columns) === undefined;
  }

  /** Records a key of the bucket, which need not be exported. */
  readonly addListed = (key: string): void => {
    const text = withSlashes(key);
    const known = this.#spellings.get(text);
    if (text.includes('/')) this.#spellings.set(text, known === undefined || known === key ? key : null);
  };

  add(key: string, json: string): void {
    if (!this.#usesTitles) {
      this.hasStoredNames ||= isStoredName(key);
      return;
    }
    this.addListed(key);
    if (!this.needsIds && titleCell(this.#columns, valuesOf(json)) === undefined) this.#untitled.add(key);
  }

  /** With titles: the key as people read it, if that is the row's title and identifies the row. Otherwise its code. */
  textOf(key: string): string {
    if (!this.#usesTitles) return key;
    if (this.needsIds) return exportedTitle(key);
    const text = withSlashes(key);
    const isTitle = this.#untitled.has(key);
    const isUnique = text === key || this.#spellings.get(text) === key;
    return isTitle && isUnique && !SUFFIX.test(key) && keyOfCode(key) === undefined ? text : codeOfKey(key);
  }
}
