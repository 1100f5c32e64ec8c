/**
 * The *base* of an exported row records what each of its cells held, so that an import knows which cells were edited.
 * It is the row's last cell. Format 1 is `base1:` and the base64url of a tag and an encrypted text:
 *
 *     text    EXPORT BUCKET KEY ORIGIN LABELS, then a NUL and NAME VALUE for each field that has a value
 *     LABELS  LABEL NAME for each declared column whose label is not its field's name
 *     VALUE   `~` and the hash of the exported cell, if that is not the stored text, as for a link;
 *             then the JSON, or `#` and the hash of a long text
 *
 * `EXPORT` is random. The other parts are hashes of fixed length. Short values are kept whole, because a spreadsheet
 * may respell or round them. The text is encrypted with a key from the team's id, so that a column which somebody
 * deletes before passing the file on cannot be read from the base.
 */
import { createCipheriv, createHmac, hkdfSync, randomBytes } from 'node:crypto';
import type { ColumnSpec, KeyName } from '../../../contract/index.ts';
import { type Cell, cellToText } from '../../../shared/fields/cell.ts';
import { isRecordId } from '../../../shared/record-id.ts';
import { fieldHash } from '../../import-bases/field-hashes.ts';
import { toExportedCell, cellOfJson, isJsonShown, recordIn, storedCell, fieldNamesOf } from '../record-row.ts';
import { CELL_CHARS_MAX, withDecimals } from '../sheet.ts';
import type { Column } from '../table.ts';
import { matchesText } from '../text-readings.ts';

export const BASE_HEADING = 'Original values (Ringleaf)';

const PREFIX = 'base1:';
/** The tag and the four hashes that begin a text take 43 characters. */
const BASE_CELL = new RegExp(`^${PREFIX}[\\w-]{43,}$`);
const TAG_BYTES = 8;
const HASH_CHARS = fieldHash('').length;
const NAME_CHARS = 4;
/** No spreadsheet reads a longer text as a date, a time or a boolean. */
const VERBATIM_CHARS_MAX = 40;
const LABEL_PAIRS = new RegExp(`.{${2 * NAME_CHARS}}`, 'g');
const NUMERIC = /^[\d.,+-]+$/;

/** A record, and its origin if that is known. */
export type Identity = KeyName & { readonly origin: string | undefined };

/** A base as the file has it, and decrypted. */
interface Opened {
  readonly cell: string;
  readonly text: string;
}

/** Whether the cell has the form of a base, of any team. */
export function isBaseCell(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && BASE_CELL.test(cell.trim());
}

/** Encrypts and authenticates with a synthetic initialization vector, which needs no stored nonce. */
export class BaseCipher {
  readonly #keys: { readonly tag: Buffer; readonly text: Buffer };

  constructor(teamId: string) {
    const keys = Buffer.from(hkdfSync('sha256', teamId, '', 'ringleaf export base 1', 64));
    this.#keys = { tag: keys.subarray(0, 32), text: keys.subarray(32) };
  }

  seal(text: string): string {
    const plain = Buffer.from(text);
    const tag = this.#tag(plain);
    return PREFIX + Buffer.concat([tag, this.#crypt(tag, plain)]).toString('base64url');
  }

  /** Returns `undefined` if the cell is damaged, or belongs to another team or format. */
  open(cell: string): string | undefined {
    if (!cell.startsWith(PREFIX)) return undefined;
    const bytes = Buffer.from(cell.slice(PREFIX.length), 'base64url');
    const tag = bytes.subarray(0, TAG_BYTES);
    const plain = this.#crypt(tag, bytes.subarray(TAG_BYTES));
    return this.#tag(plain).equals(tag) ? plain.toString() : undefined;
  }

  #tag(plain: Buffer): Buffer {
    return createHmac('sha256', this.#keys.tag).update(plain).digest().subarray(0, TAG_BYTES);
  }

  #crypt(tag: Buffer, bytes: Buffer): Buffer {
    return createCipheriv('aes-256-ctr', this.#keys.text, Buffer.concat([tag], 16)).update(bytes);
  }
}

/** Writes the bases of one export. */
export class ExportBases {
  readonly #cipher: BaseCipher;
  readonly #exportId = randomBytes(HASH_CHARS).toString('base64url').slice(0, HASH_CHARS);
  readonly #labels: string;

  /** @param declared The exported columns that are declared. */
  constructor(teamId: string, declared: readonly ColumnSpec[] = []) {
    this.#cipher = new BaseCipher(teamId);
    const labelled = declared.filter(({ label, field }) => label !== field);
    this.#labels = labelled.map(({ label, field }) => labelPair(label, field)).join('');
  }

  /**
   * Returns `null` if the base would not fit into a cell, or if the names of two fields have the same hash.
   * @param cells The exported cells of the record `json`, by field.
   */
  write({ bucket, key, origin }: Identity, json: string, cells: ReadonlyMap<string, Cell>): Cell {
    const fields = (recordIn(json)?.parts ?? []).filter(({ name }) => cells.has(name));
    const entries = new Map(
      fields.map(({ name, value }) => {
        const [stored, exported] = [cellToText(toExportedCell(value, json)), cellToText(cells.get(name))];
        const isKept = stored.length <= VERBATIM_CHARS_MAX || NUMERIC.test(stored) || isRecordId(stored);
        const shown = exported === stored ? '' : `~${textHash(exported)}`;
        return [nameHash(name), shown + (isKept ? json.slice(value.from, value.to) : `#${textHash(stored)}`)];
      }),
    );
    const head = this.#exportId + [bucket, key, origin ?? ''].map(fieldHash).join('') + this.#labels;
    const cell = this.#cipher.seal([head, ...Array.from(entries, (entry) => entry.join(''))].join('\0'));
    return entries.size === fields.length && cell.length <= CELL_CHARS_MAX ? cell : null;
  }
}

/** The bases of an imported file. They are found by record, so a sort that left their column in place does no harm. */
export class FileBases {
  readonly #byOrigin = new Map<string, Opened>();
  readonly #byName = new Map<string, Opened>();
  readonly #byRow = new Map<number, Opened>();
  readonly #rowByName = new Map<string, number>();
  /** The `NAME` of each field that some base has. */
  readonly #fields = new Set<string>();
  /** The `LABELS` of each export that the file has rows of. */
  readonly #labels = new Set<string>();

  add(row: number, base: Opened): void {
    const { name, origin, labels } = headOf(base.text);
    this.#labels.add(labels);
    for (const entry of base.text.split('\0').slice(1)) this.#fields.add(entry.slice(0, NAME_CHARS));
    this.#byRow.set(row, newerOf(this.#byRow.get(row), base));
    this.#byName.set(name, newerOf(this.#byName.get(name), base));
    if (!this.#rowByName.has(name)) this.#rowByName.set(name, row);
    if (origin !== NO_ORIGIN) this.#byOrigin.set(origin, newerOf(this.#byOrigin.get(origin), base));
  }

  /** False for a column that was added to the file, or was empty at the export. */
  hasValuesIn(column: Column): boolean {
    return nameHashesOf(column).some((name) => this.#fields.has(name));
  }

  isInRow(base: RowBase | undefined, row: number): boolean {
    return base !== undefined && this.#byRow.get(row)?.cell === base.cell;
  }

  /** The number of the first row that has the base of this key. */
  rowOfKey({ bucket, key }: KeyName): number | undefined {
    return this.#rowByName.get(fieldHash(bucket) + fieldHash(key));
  }

  /** Gives each column the field that had its heading as a label at the export, if that label has changed since. */
  withExportedFields(columns: readonly Column[], declared: readonly ColumnSpec[]): readonly Column[] {
    const pairs = new Set([...this.#labels].flatMap((labels) => labels.match(LABEL_PAIRS) ?? []));
    // If a label is ambiguous, the export has the field as its heading.
    const absent = declared.filter(({ field }) => !columns.some(({ name }) => name === field));
    return columns.map((column) => {
      const spec = absent.find(({ field }) => pairs.has(labelPair(column.name, field)));
      return spec === undefined || spec.label.trim() === column.name ? column : { ...column, field: spec.field };
    });
  }

  /** The base that was exported from this record, wherever the record is now. */
  ofRecord({ origin, ...name }: Identity): RowBase | undefined {
    const opened = origin === undefined ? undefined : this.#byOrigin.get(fieldHash(origin));
    if (opened !== undefined) return new RowBase(opened);
    const base = this.ofKey(name);
    return base?.hasOrigin === false ? base : undefined;
  }

  /** The base that was exported from this key, whose record may have been deleted or replaced since. */
  ofKey({ bucket, key }: KeyName): RowBase | undefined {
    const opened = this.#byName.get(fieldHash(bucket) + fieldHash(key));
    return opened && new RowBase(opened);
  }
}

/** A base that was imported as a field is among the values that its record's next base has. */
function newerOf(known: Opened | undefined, next: Opened): Opened {
  return known?.text.includes(`#${textHash(next.cell)}`) === true ? known : next;
}

interface Entry {
  /** The hash of the exported cell, if it differs from the stored text. */
  readonly shown: string | undefined;
  /** Either the value, or the hash of its text. */
  readonly json: string | undefined;
  readonly hash: string | undefined;
}

const ENTRY = new RegExp(`^(.{${NAME_CHARS}})(?:~(.{${HASH_CHARS}}))?(?:#(.+)|(.+))$`, 's');
const NO_VALUE: Entry = { shown: undefined, json: undefined, hash: undefined };
const NO_ORIGIN = fieldHash('');

export class RowBase {
  readonly exportId: string;
  readonly hasOrigin: boolean;
  readonly cell: string;
  readonly #origin: string;
  readonly #entries = new Map<string, Entry>();

  constructor({ cell, text }: Opened) {
    const { exportId, origin } = headOf(text);
    this.exportId = exportId;
    this.cell = cell;
    this.#origin = origin;
    this.hasOrigin = origin !== NO_ORIGIN;
    for (const entry of text.split('\0').slice(1)) {
      const [, name = '', shown, hash, json] = ENTRY.exec(entry) ?? [];
      this.#entries.set(name, { shown, json, hash });
    }
  }

  /** Whether this base was exported from the record with this origin. */
  isOf(origin: string): boolean {
    return fieldHash(origin) === this.#origin;
  }

  /** The `textHash` of the exported cell. */
  cellHash(column: Column): string {
    const { shown, json, hash } = this.#entry(column);
    return shown ?? hash ?? textHash(cellToText(cellOfJson(json)));
  }

  editedColumns(columns: readonly Column[], cells: readonly Cell[]): readonly Column[] {
    return columns.filter((column) => !this.isUnedited(column, cells[column.index]));
  }

  /** Whether the cell is the exported one, in any spelling. */
  isUnedited(column: Column, cell: Cell | undefined): boolean {
    const { shown, json, hash } = this.#entry(column);
    if (hash === undefined && isJsonShown(json, cell, column)) return true;
    return (shown ?? hash) !== undefined && [shown, hash].includes(textHash(cellToText(cell)));
  }

  /**
   * Whether the cell is what a spreadsheet with a decimal comma makes of the exported number. It reads `1.249` as a
   * thousand, and `1.5` as the first of May. The user may also have typed that.
   */
  mayBeMisread(column: Column, cell: Cell | undefined): boolean {
    const number = cellOfJson(this.#entry(column).json);
    if (typeof number !== 'number') return false;
    const text = withDecimals(number, column.spec?.decimals);
    const digits = (spelled: string): number => Number(spelled.replaceAll('.', ''));
    const isGrouped = /\.\d{3}$/.test(text) && digits(cellToText(cell)) === digits(text);
    return isGrouped || (text.includes('.') && matchesText(cell, column, text));
  }

  /** Whether the record `text` has another value than at the export. */
  isChangedIn(text: string, column: Column): boolean {
    const { json, hash = textHash(cellToText(cellOfJson(json))) } = this.#entry(column);
    return textHash(cellToText(storedCell(text, column))) !== hash;
  }

  /** The JSON of a record with the exported values of these fields. A long text, which is not kept, is `null`. */
  recordOf(fields: readonly string[]): string {
    const valueOf = (field: string): string => this.#entries.get(nameHash(field))?.json ?? 'null';
    return `{${fields.map((field) => `${JSON.stringify(field)}:${valueOf(field)}`).join()}}`;
  }

  /** Gives unedited link cells their ids, because the linked rows may have other titles now. */
  withLinkIds(columns: readonly Column[], cells: readonly Cell[]): readonly Cell[] {
    const linked = [...cells];
    for (const column of columns.filter(({ spec }) => spec?.kind === 'link')) {
      const id = cellToText(cellOfJson(this.#entry(column).json));
      if (isRecordId(id) && this.isUnedited(column, cells[column.index])) linked[column.index] = id;
    }
    return linked;
  }

  #entry(column: Column): Entry {
    return this.#entries.get(nameHashesOf(column).find((name) => this.#entries.has(name)) ?? '') ?? NO_VALUE;
  }
}

function headOf(text: string): Readonly<Record<'exportId' | 'name' | 'origin' | 'labels', string>> {
  const part = (from: number, to: number): string => text.slice(from * HASH_CHARS, to * HASH_CHARS);
  const [labels = ''] = text.slice(4 * HASH_CHARS).split('\0', 1);
  return { exportId: part(0, 1), name: part(1, 3), origin: part(3, 4), labels };
}

function labelPair(label: string, field: string): string {
  return nameHash(label.trim()) + nameHash(field);
}

const nameHashes = new WeakMap<Column, readonly string[]>();

function nameHashesOf(column: Column): readonly string[] {
  return nameHashes.getOrInsertComputed(column, () => fieldNamesOf(column).map(nameHash));
}

function nameHash(field: string): string {
  return fieldHash(field).slice(0, NAME_CHARS);
}

/** Spreadsheets change the line breaks inside a cell. */
export function textHash(text: string): string {
  return fieldHash(text.replaceAll(/\r\n?/g, '\n'));
}
