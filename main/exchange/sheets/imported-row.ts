/**
 * Compares a row with its base (`import-bases/bases.ts`). The base has a hash of each cell's text, followed by a hash of
 * the imported value if that differs. A cell is unchanged if either matches, so saving a file in another format is no
 * edit.
 */
import type { ReadSibling } from '../../../p2p/index.ts';
import { type Cell, cellToText } from '../../shared/fields/cell.ts';
import type { Hashes } from '../import-bases/bases.ts';
import { decodeFields, encodeFields, fieldHash, type FieldHashes, HASH_CHARS } from '../import-bases/field-hashes.ts';
import { importedText, matchesRecord, recordIn, toExportedCell, valueForColumn } from './record-row.ts';
import type { Column } from './table.ts';

/** Stands for a field in a base, whose value is the id of the imported export. No column has an empty name. */
const EXPORT_FIELD = fieldHash('');
const EMPTY = fieldHash('');

/** The result of importing a row. */
interface Outcome {
  /** The record's JSON. `before` is absent if the record is new. */
  readonly before: string | undefined;
  readonly after: string;
  /** Set if the row has the base of an export. */
  readonly exportId: string | undefined;
  /** Ambiguous cells that nobody has decided. They get no hashes, so that the next import reports them again. */
  readonly undecided?: readonly Column[];
}

/** A cell and its field, compared with the row's last import. */
interface SinceImport {
  /** The cell is as in the last import. */
  readonly isRepeated: boolean;
  /** The field has the value that an import wrote. */
  readonly isIntact: boolean;
  /** That value was this cell's, which is now read differently. */
  readonly isReread: boolean;
}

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

  /** Compares cells with `base`, and their fields in the record `text` with what imports wrote. */
  sinceImport(base: Hashes, text: string): (column: Column) => SinceImport {
    const [fields, written, stored] = [decodeFields(base.fields), writtenHashes(base), storedTexts(text)];
    return (column) => {
      const [hashes, hash] = [entryOf(fields, column), entryOf(written, column) ?? ''];
      const [isRepeated, isIntact] = [this.#isUnchanged(column, hashes), hash === fieldHash(stored(column))];
      const isReread = isRepeated && isIntact && hashes?.endsWith(hash) === true;
      return { isRepeated, isIntact, isReread };
    };
  }

  /** For each import in `edits` that wrote the column, whether it wrote this row's cell. */
  matchesEdits(edits: readonly FieldHashes[], column: Column): readonly boolean[] {
    const id = fieldIdOf(column);
    return edits.filter((fields) => fields.has(id)).map((fields) => this.#isUnchanged(column, fields.get(id)));
  }

  /** The hashes that follow `base` once the row is imported. Columns that the file lacks keep theirs. */
  hashesAfter(base: Hashes, { before, after, exportId, undecided = [] }: Outcome): Hashes {
    const fields = new Map(decodeFields(base.fields));
    const [written, edits] = [writtenHashes(base), new Map<string, string>()];
    const was = storedTexts(before);
    const is = after === before ? was : storedTexts(after);
    for (const column of this.#columns) {
      const cell = this.#cells[column.index];
      const [id, texts] = [idOf(column), [...new Set([cellToText(cell), importedText(cell, column)])]];
      const [hashes, stored] = [texts.map(fieldHash).join(''), is(column)];
      fields.set(id, hashes);
      // The first import of an empty cell has nothing to write, and later ones may fill its field all the same.
      const initial = stored === '' && hashes === EMPTY ? EMPTY : '';
      if (before !== undefined && was(column) === stored) written.set(id, entryOf(written, column) ?? initial);
      else {
        written.set(id, stored === texts.at(-1) ? hashes.slice(-HASH_CHARS) : fieldHash(stored));
        edits.set(fieldIdOf(column), hashes);
      }
    }
    for (const column of undecided) fields.delete(idOf(column));
    if (exportId !== undefined)
      return {
        fields: encodeFields(fields.set(EXPORT_FIELD, exportId)),
        ...(edits.size > 0 && { edits: { exportId, fields: encodeFields(edits) } }),
      };
    fields.delete(EXPORT_FIELD);
    const others = [...written].filter(([id, hash]) => hash !== (fields.get(id) ?? '').slice(-HASH_CHARS));
    return { fields: encodeFields(fields), ...(others.length > 0 && { written: encodeFields(new Map(others)) }) };
  }

  #isUnchanged(column: Column, hashes = ''): boolean {
    const cell = this.#cells[column.index];
    const number = column.storedNumbers?.get(cellToText(cell));
    if (number !== undefined && hashes.startsWith(fieldHash(number))) return true;
    return hashes.startsWith(fieldHash(cellToText(cell))) || hashes.endsWith(fieldHash(importedText(cell, column)));
  }
}

/** The base of a row whose import wrote these texts. */
export function hashesOfTexts(texts: ReadonlyMap<Column, string>): Hashes {
  return { fields: encodeFields(new Map(Array.from(texts, ([column, text]) => [idOf(column), fieldHash(text)]))) };
}

/** Parses a record once, and returns the text of each column's field. */
export function storedTexts(text = ''): (column: Column) => string {
  const members = new Map(recordIn(text)?.parts.map(({ name, value }) => [name, value]));
  return (column) => {
    const node = valueForColumn(members, column);
    return node === undefined ? '' : cellToText(toExportedCell(node, text));
  };
}

/** The hash of the value that an import last wrote to each field. The cells of an export are people's edits instead. */
function writtenHashes(base: Hashes): Map<string, string> {
  const fields = decodeFields(base.fields);
  const lastOf = (hashes: string): string => (fields.has(EXPORT_FIELD) ? '' : hashes.slice(-HASH_CHARS));
  return new Map([
    ...Array.from(fields, ([id, hashes]) => [id, lastOf(hashes)] as const),
    ...decodeFields(base.written),
  ]);
}

/** A file may head a column by its new label, and its last import by the field. */
function entryOf(fields: FieldHashes, column: Column): string | undefined {
  return fields.get(idOf(column)) ?? fields.get(fieldIdOf(column));
}

const ids = new WeakMap<Column, readonly [heading: string, field: string]>();

function idsOf(column: Column): readonly [heading: string, field: string] {
  return ids.getOrInsertComputed(column, () => [fieldHash(column.name), fieldHash(column.field ?? column.name)]);
}

function idOf(column: Column): string {
  return idsOf(column)[0];
}

function fieldIdOf(column: Column): string {
  return idsOf(column)[1];
}
