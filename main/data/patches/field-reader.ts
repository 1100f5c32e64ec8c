/** Compares the names and values of a request with a table's columns, and resolves labels, typed text and titles. */
import * as v from 'valibot';
import type { Engine } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { key as keySchema } from '../../base/formats/schemas.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ColumnSpec, FieldChanges, FieldPatch, FieldWarning, FieldWarnings } from '../../contract/index.ts';
import { isEmptyValue, columnTypeOf, holdsSeveral } from '../../shared/fields/column-types.ts';
import { columnsNamed } from '../../shared/meaning/columns.ts';
import { readValue, valueJson } from '../../shared/meaning/values.ts';
import { english, nameList } from '../../shared/phrases.ts';
import { isRecordId } from '../../shared/record-id.ts';
import { Ids } from '../ids/ids.ts';
import { RowReader } from '../queries/row-reader.ts';
import { readRowTitles } from '../queries/row-titles.ts';
import type { RowCache } from '../records/row-cache.ts';

interface Table {
  readonly engine: Engine;
  readonly rows: RowCache;
  readonly bucket: string;
  readonly columns: readonly ColumnSpec[];
  readonly grant: Grant | undefined;
}

/** Returns a field of the stored record, which is read on first use. */
type Stored = (field: string) => Promise<unknown>;

const WARNINGS_MAX = 100;
const CANDIDATES_MAX = 10;

/** Serves one request, and collects its warnings. */
export class FieldReader {
  readonly #table: Table;
  readonly #columns: readonly ColumnSpec[];
  readonly #ids: Ids;
  readonly #records: RowReader;
  readonly #titles = new Map<string, ReturnType<typeof readRowTitles>>();
  readonly #warnings = new Map<string, FieldWarning>();

  constructor(table: Table) {
    this.#table = table;
    this.#columns = table.columns.filter(({ deleted }) => deleted !== true);
    this.#ids = new Ids(table.engine);
    this.#records = new RowReader(table.engine, table.rows, String);
  }

  get report(): FieldWarnings {
    return this.#warnings.size === 0 ? {} : { warnings: [...this.#warnings.values()].slice(0, WARNINGS_MAX) };
  }

  /**
   * Checks changes that are stored as given.
   * @throws ApiError `BAD_REQUEST` if a change would give the record a second field for a column.
   */
  async check(key: string, { fields, add = [] }: FieldChanges): Promise<void> {
    const stored = this.#storedIn(key);
    for (const { field, to } of [
      ...fields,
      ...add.map((one) => ({ ...one, to: JSON.stringify(Number(one.amount)) })),
    ]) {
      const named = columnsNamed(field, this.#columns);
      const column = named.find((one) => one.field === field);
      if (column !== undefined) this.#checkValue(column, to);
      if (column !== undefined || named.length === 0) continue;
      if (to !== null && (await stored(field)) === undefined) throw secondField(field, named);
      this.#warn(
        'LABEL',
        field,
        `is taken as a separate field. For the column, use ${fieldList(named)} or the option "labels".`,
      );
    }
  }

  /** Returns the changes with fields and stored values. What cannot be resolved stays as given, with a warning. */
  async resolve(key: string, changes: FieldChanges): Promise<Required<FieldChanges>> {
    const stored = this.#storedIn(key);
    const taken = new Set([...changes.fields, ...(changes.add ?? [])].map(({ field }) => field));
    const fields: FieldPatch[] = [];
    for (const change of changes.fields) {
      const column = await this.#resolveColumn(change.field, taken, stored);
      const to = column && change.to !== null ? await this.#coerceValue(column, change.to, stored) : change.to;
      fields.push({ ...change, field: column?.field ?? change.field, to });
    }
    const add = [];
    for (const { field, amount } of changes.add ?? []) {
      const column = await this.#resolveColumn(field, taken, stored);
      if (column !== undefined) this.#checkValue(column, JSON.stringify(Number(amount)));
      add.push({ field: column?.field ?? field, amount });
    }
    return { fields, add };
  }

  /** @throws ApiError `BAD_REQUEST` if `resolve` has found several meanings of a name or value. */
  refuseAmbiguous(): void {
    const found = this.#warnings.values().find(({ code }) => code === 'AMBIGUOUS');
    if (found !== undefined) throw new ApiError('BAD_REQUEST', `${found.message} Nothing was written.`);
  }

  #storedIn(key: string): Stored {
    let reading: Promise<ReadonlyMap<string, unknown>> | undefined;
    return async (field) => (await (reading ??= this.#read(key))).get(field);
  }

  async #read(key: string): Promise<ReadonlyMap<string, unknown>> {
    const json = await this.#records.one({ bucket: this.#table.bucket, key });
    return new Map(Object.entries(JSON.parse(json?.trim() ?? '{}') as Record<string, unknown>));
  }

  /** @param taken The fields that the request names. The result's field is added. */
  async #resolveColumn(name: string, taken: Set<string>, stored: Stored): Promise<ColumnSpec | undefined> {
    const named = columnsNamed(name, this.#columns);
    const [column] = named;
    if (column?.field === name || this.#columns.length === 0) {
      const labelled = this.#columns.filter(({ label }) => label === name);
      if (labelled.length > 0 && column?.label !== name)
        this.#warn('LABEL', name, `is taken as a field. It is also the label of ${fieldList(labelled)}.`);
      return column;
    }
    const isStored = (await stored(name)) !== undefined;
    if (column === undefined) {
      if (!isStored) this.#warn('UNKNOWN_COLUMN', name, 'names no column, and is taken as a separate field.');
    } else if (named.length > 1) this.#warn('AMBIGUOUS', name, `can mean the fields ${fieldList(named)}.`);
    else if (isStored)
      this.#warn('AMBIGUOUS', name, `can mean ${fieldList(named)}, but the record also has a field of this name.`);
    else if (taken.has(column.field)) this.#warn('AMBIGUOUS', name, `names ${fieldList(named)} a second time.`);
    else {
      taken.add(column.field);
      return column;
    }
    return undefined;
  }

  async #coerceValue(column: ColumnSpec, json: string, stored: Stored): Promise<string> {
    const value: unknown = JSON.parse(json.trim());
    // A list of names fits as one name too. A name that the cell already holds is not split.
    const isList = column.kind === 'person' && holdsSeveral(column) && typeof value === 'string';
    if (isList ? value === (await stored(column.field)) : misfitOf(column, value) === undefined) return json;
    const text = typeof value === 'string' ? value : json.trim();
    if (column.kind === 'link') {
      const id = await this.#linkTo(column, text, await stored(column.field));
      return id === null ? json : JSON.stringify(id);
    }
    // A request has no locale, so text whose value depends on one is ambiguous.
    const context = { notation: {}, today: localDay(this.#table.engine.clock.wallMs()) };
    if (column.kind === 'choices' && Array.isArray(value)) {
      const single = { ...column, kind: 'choice' } as const;
      const choices = value.map((one) => (typeof one === 'string' ? valueJson(one, single, context) : undefined));
      if (!choices.includes(undefined)) return `[${[...new Set(choices)].join(',')}]`;
    } else if (typeof value !== 'object' && column.kind !== 'formula') {
      const reading = readValue(text, column, context);
      if ('json' in reading) return reading.json;
      if (reading.problem === 'ambiguous')
        this.#warn('AMBIGUOUS', column.field, `gets ${json}, which can mean ${reading.readings.join(' or ')}.`);
    }
    this.#checkValue(column, json);
    return json;
  }

  /** A query shows a link as a key, so a key is preferred to a title. Returns `null` after a warning. */
  async #linkTo({ field, folder }: ColumnSpec, text: string, current: unknown): Promise<string | null> {
    const mayRead = this.#table.grant?.mayRead ?? (() => true);
    const unlinked = (reason: string): null => {
      this.#warn('MISFIT', field, `gets "${text}" as text, which links to nothing: ${reason}.`);
      return null;
    };
    if (typeof current === 'string') {
      // The linked row may have left the column's folder.
      const target = await unlessUnreachable(this.#ids.resolve(current));
      if (target?.key === text && mayRead(target.bucket)) return current;
    }
    if (folder === undefined || !mayRead(folder)) return unlinked('this request cannot read the linked table');
    const reading = this.#titles.getOrInsertComputed(folder, () => readRowTitles(this.#table, folder));
    const { titles, isComplete } = await reading;
    const isKey = titles.titleOf(text) !== undefined;
    const keys = [...new Set([...(isKey ? [text] : []), ...titles.find(text)])];
    if (keys.length > 1) {
      this.#warn('AMBIGUOUS', field, `gets "${text}", which can mean the rows ${quoted(keys)}. Use a key or an id.`);
      if (!isKey) return unlinked('several rows have this title');
    }
    if (!isComplete && !isKey) this.#warn('MAYBE_STALE', field, 'links to a table of which some rows cannot be read.');
    // A link may also lead to a note or a file, which has only its key.
    const asKey = v.safeParse(keySchema, text);
    const key = keys[0] ?? (asKey.success ? asKey.output : undefined);
    const id = key === undefined ? null : await unlessUnreachable(this.#ids.findOrIssueId({ bucket: folder, key }));
    return id ?? unlinked('no row with this title or key was found');
  }

  #checkValue(column: ColumnSpec, json: string | null): void {
    const reason = json === null ? undefined : misfitOf(column, JSON.parse(json.trim()));
    if (reason !== undefined)
      this.#warn('MISFIT', column.field, `gets a value that does not fit its column: ${reason}.`);
  }

  #warn(code: FieldWarning['code'], field: string, predicate: string): void {
    const id = `${code} ${field}`;
    if (!this.#warnings.has(id)) this.#warnings.set(id, { code, field, message: `"${field}" ${predicate}` });
  }
}

function secondField(name: string, named: readonly ColumnSpec[]): ApiError {
  const fields = named.map(({ field }) => `"${field}"`).join(' or ');
  const option = named.length === 1 ? ', or the option "labels" (--labels)' : '';
  return new ApiError(
    'BAD_REQUEST',
    `"${name}" names a column, but is not its field. Use the field ${fields}${option}. For a separate field, declare a column with that field. Nothing was written.`,
  );
}

/** The reason why the column would not read a value as its own. */
function misfitOf(column: ColumnSpec, value: unknown): string | undefined {
  if (isEmptyValue(value)) return undefined;
  if (column.kind === 'formula') return 'A formula computes this column';
  if (column.kind === 'link' && typeof value === 'string' && !isRecordId(value))
    return 'A link is the id of a row; the option "labels" accepts a title or key';
  if (column.kind === 'person' && Array.isArray(value) && !holdsSeveral(column))
    return 'Several people need a column with "multiple"';
  return columnTypeOf(column).fits(value) ? undefined : columnTypeOf(column).misfit();
}

function fieldList(columns: readonly ColumnSpec[]): string {
  return quoted(columns.map(({ field }) => field));
}

function quoted(names: readonly string[]): string {
  const all = names.map((name) => `"${name}"`);
  return english(nameList(all, CANDIDATES_MAX));
}
