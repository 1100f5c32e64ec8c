/**
 * Compares a row with its base (`import-bases/bases.ts`). The base has a hash of each cell's text, followed by a hash of
 * the imported value if that differs. A cell is unchanged if either matches, so saving a file in another format is no
 * edit.
 */
import type { ReadSibling } from '../../../p2p/index.ts';
import { type Cell, cellToText } from '../../shared/fields/cell.ts';
import type { Hashes } from '../import-bases/bases.ts';
import { decodeFields, encodeFields, fieldHash } from '../import-bases/field-hashes.ts';
import { importedText, matchesRecord, storedCell } from './record-row.ts';
import type { Column } from './table.ts';

/** Stands for a field in a base, whose value is the id of the imported export. No column has an empty name. */
const EXPORT_FIELD = fieldHash('');

export class ImportedRow {
  readonly #columns: readonly Column[];
  readonly #cells: readonly Cell[];

  /** @param cells Link cells hold titles. */
  constructor(columns: readonly Column[], cells: readonly Cell[]) {
    this.#columns = columns;
    this.#cells = cells;
  }

  matchesBase(base: Hashes): boolean {
    const fields = decodeFields(base.fields);
    return this.#columns.every((column) => this.#isUnchanged(column, fields.get(idOf(column))));
  }

  /** Ignores link columns, whose cells hold titles while their fields hold ids. */
  matchesValue(values: readonly ReadSibling[]): boolean {
    const plain = this.#columns.filter(({ spec }) => spec?.kind !== 'link');
    const columns = plain.length > 0 ? plain : this.#columns;
    return values.some(({ value = [] }) => matchesRecord(Buffer.from(value).toString(), columns, this.#cells));
  }

  /**
   * The columns whose cell is unchanged, while the record `text` has been edited there. A field that nobody edited is
   * written again if its cell is now read differently.
   */
  outdated(base: Hashes, text: string, columns: readonly Column[]): readonly Column[] {
    const fields = decodeFields(base.fields);
    return columns.filter((column) => {
      const hashes = fields.get(idOf(column)) ?? '';
      return this.#isUnchanged(column, hashes) && !hashes.endsWith(storedHash(text, column));
    });
  }

  /** Whether the record `text` still has the value that was last imported into the column. */
  isStored(base: Hashes, text: string, column: Column): boolean {
    return decodeFields(base.fields).get(idOf(column))?.endsWith(storedHash(text, column)) === true;
  }

  isFromExport(base: Hashes, exportId: string): boolean {
    return decodeFields(base.fields).get(EXPORT_FIELD) === exportId;
  }

  /**
   * The hashes that follow `base` once the row is imported. Columns that the file lacks keep theirs.
   * @param undecided Conflicts that nobody has decided. They get no hashes, so that the next import reports them again.
   */
  hashesAfter(base: Hashes, exportId?: string, undecided: readonly Column[] = []): Hashes {
    const fields = new Map(decodeFields(base.fields));
    for (const column of this.#columns) {
      const cell = this.#cells[column.index];
      fields.set(idOf(column), [...new Set([cellToText(cell), importedText(cell, column)])].map(fieldHash).join(''));
    }
    for (const column of undecided) fields.delete(idOf(column));
    if (exportId === undefined) fields.delete(EXPORT_FIELD);
    else fields.set(EXPORT_FIELD, exportId);
    return { fields: encodeFields(fields) };
  }

  #isUnchanged(column: Column, hashes = ''): boolean {
    const cell = this.#cells[column.index];
    const number = column.storedNumbers?.get(cellToText(cell));
    if (number !== undefined && hashes.startsWith(fieldHash(number))) return true;
    return hashes.startsWith(fieldHash(cellToText(cell))) || hashes.endsWith(fieldHash(importedText(cell, column)));
  }
}

function storedHash(text: string, column: Column): string {
  return fieldHash(cellToText(storedCell(text, column)));
}

const ids = new WeakMap<Column, string>();

function idOf(column: Column): string {
  const id = ids.get(column) ?? fieldHash(column.name);
  ids.set(column, id);
  return id;
}
