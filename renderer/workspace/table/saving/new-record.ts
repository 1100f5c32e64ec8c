/** Creates records from a table. They get the fields of the last rows and are saved immediately. */
import type { ColumnSpec, KeyName, Params, ReadResult, WriteResult } from '../../../../main/contract/index.ts';
import { fieldsIn, recordTemplate } from '../../../content/forms/record-template.ts';
import { withDefaults } from '../../../content/columns/defaults/new-row.ts';
import { withField } from '../../../../main/shared/fields/record.ts';
import { columnTypeOf } from '../../../../main/shared/fields/column-types.ts';
import { fitsCell, kindIn, parseCell } from '../cell-edit.ts';
import { toTableRow, type TableRow } from '../../../../main/shared/table/rows.ts';
import { rowFieldJson } from '../../editor/saving/field-change.ts';
import { displayMessageOf, type Client } from '../../../client/client.ts';
import { validateName } from '../../../client/key-name.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { deleteWithFallback } from '../../../client/writing.ts';
import type { RecordStep, StepResult } from '../../history/deletion/deleted-records.ts';
import { t } from './messages.ts';
import { shownTitle, storedTitle, visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import type { Preset } from '../adding/presets.ts';
import { titledKey } from '../../../client/typed-keys.ts';

const NEIGHBOURS = 20;

export interface NewRecordPorts {
  readonly read: (name: KeyName) => Promise<ReadResult>;
  readonly put: (params: Params<'put'>) => Promise<WriteResult>;
}

export interface Added {
  readonly rows: readonly TableRow[];
  /** An error message for each record that failed. */
  readonly errors: readonly string[];
}

interface NewRecord {
  readonly key: string;
  readonly text: string;
}

interface Planned {
  readonly records: readonly NewRecord[];
  readonly errors: readonly string[];
  /** The keys that have a hidden suffix because another row has their name. */
  readonly namesakes: readonly string[];
}

/**
 * @param block One row per record: its name, then its cells. A cell that is invalid for its column is stored as text.
 * @param preset Fields that each record starts with.
 */
export function planRecords(table: RecordTable, block: readonly (readonly string[])[], preset: Preset = []): Planned {
  const { columns } = table.schema;
  const like = withDefaults(withBlanks(recordTemplate(table.rows.slice(-NEIGHBOURS)), columns), columns);
  const start = preset.reduce((text, [field, written]) => withField(text, field, written), like);
  const taken = new Set(table.rows.flatMap(({ key }) => [key, storedTitle(shownTitle(key))]));
  const records: NewRecord[] = [];
  const errors: string[] = [];
  const namesakes: string[] = [];
  for (const [name = '', ...cells] of block.filter((row) => row.some((cell) => cell.trim() !== ''))) {
    const wanted = (table.titleColumn === undefined ? storedTitle : titledKey)(name.trim());
    const error = validateName('key', wanted);
    if (error !== null) {
      errors.push(error);
      continue;
    }
    const key = taken.has(wanted) ? titledKey(name.trim()) : wanted;
    if (key !== wanted) namesakes.push(key);
    taken.add(wanted);
    records.push({ key, text: filled(start, table, wanted, [name, ...cells]) });
  }
  return { records, errors, namesakes };
}

/** Writes all records at once, so they must be few. */
export async function addRecords(
  ports: NewRecordPorts,
  table: RecordTable,
  planned: Pick<Planned, 'records' | 'errors'>,
): Promise<Added> {
  const rows: TableRow[] = [];
  const errors = [...planned.errors];
  await Promise.all(
    planned.records.map((record) =>
      addRecord(ports, table.bucket, record).then(
        (row) => rows.push(row),
        (error: unknown) => errors.push(displayMessageOf(error)),
      ),
    ),
  );
  table.showSaved(rows);
  return { rows, errors };
}

/** Gives each declared column its blank value. Formulas and deleted columns get no field. */
function withBlanks(record: string, columns: readonly ColumnSpec[]): string {
  return columns.reduce((text, spec) => {
    const { control, blank } = columnTypeOf(spec);
    return withField(text, spec.field, control === 'none' || spec.deleted === true ? undefined : blank);
  }, record);
}

async function addRecord({ read, put }: NewRecordPorts, bucket: string, { key, text }: NewRecord): Promise<TableRow> {
  const { siblings, context } = await read({ bucket, key });
  if (siblings.some(({ deleted }) => !deleted)) throw new Error(t('nameTaken', { record: visibleTitle(key) }));
  const result = await put({
    bucket,
    key,
    value: text,
    encoding: 'utf8',
    contentType: 'application/json',
    ...(context !== '' && { context }),
  });
  const row = toTableRow({ key, text, context: result.context, siblings: result.siblings });
  if (row === undefined) throw new Error(t('notARecord', { record: visibleTitle(key) }));
  return row;
}

/** The undo step for records that were created together. */
export class CreatedRecords implements RecordStep {
  readonly #ports: NewRecordPorts & { readonly client: Pick<Client, 'get' | 'delete'> };
  readonly #table: RecordTable;
  /** The records that the last undo removed or the last redo created. */
  #rows: readonly TableRow[];

  constructor(
    ports: NewRecordPorts & { readonly client: Pick<Client, 'get' | 'delete'> },
    table: RecordTable,
    rows: readonly TableRow[],
  ) {
    [this.#ports, this.#table, this.#rows] = [ports, table, rows];
  }

  /** Deletes the records, except those whose fields differ from their initial values. */
  async undo(): Promise<StepResult | null> {
    const asked = this.#rows.map(({ key }) => key);
    const { rows, errors } = await deleteRecords(this.#ports.client, this.#table.bucket, this.#rows);
    this.#rows = rows;
    await this.#table.refresh(asked).catch(() => undefined);
    return noticeOf(errors);
  }

  async redo(): Promise<StepResult | null> {
    const records = this.#rows.map(({ key, text = '{}' }) => ({ key, text }));
    const { rows, errors } = await addRecords(this.#ports, this.#table, { records, errors: [] });
    this.#rows = rows;
    return noticeOf(errors);
  }
}

function noticeOf([first]: readonly string[]): StepResult | null {
  return first === undefined ? null : { tone: 'info', text: first };
}

/** @returns the deleted records, and an error message for each one that stays. */
async function deleteRecords(
  client: Pick<Client, 'get' | 'delete'>,
  bucket: string,
  rows: readonly TableRow[],
): Promise<Added> {
  const gone: TableRow[] = [];
  const errors: string[] = [];
  await Promise.all(
    rows.map((row) =>
      deleteIfUnchanged(client, bucket, row).then(
        (isOut) => isOut && gone.push(row),
        (error: unknown) =>
          errors.push(t('recordNotRemoved', { record: visibleTitle(row.key), reason: displayMessageOf(error) })),
      ),
    ),
  );
  return { rows: gone, errors };
}

/** @returns false if the record was already deleted. */
async function deleteIfUnchanged(
  client: Pick<Client, 'get' | 'delete'>,
  bucket: string,
  row: TableRow,
): Promise<boolean> {
  const name = { bucket, key: row.key };
  const { siblings, context } = await readKey(client, name);
  if (siblings.every(({ deleted }) => deleted)) return false;
  const isAsBegun = siblings.every(
    ({ value }) => value !== null && isSame(row, toTableRow({ key: row.key, text: value, context, siblings: 1 })),
  );
  if (!isAsBegun) throw new Error(t('reasonChangedSince'));
  await deleteWithFallback(client, { ...name, context });
  return true;
}

function isSame(a: TableRow, b: TableRow | undefined): boolean {
  return (
    b !== undefined &&
    a.fields.size === b.fields.size &&
    [...a.fields.keys()].every((column) => rowFieldJson(a, column) === rowFieldJson(b, column))
  );
}

/** Counts the non-empty cells to the right of the last column. */
export function cellsBeyond({ columns }: Pick<RecordTable, 'columns'>, block: readonly (readonly string[])[]): number {
  return block.reduce(
    (sum, cells) => sum + cells.slice(Math.max(1, columns.length)).filter((cell) => cell.trim() !== '').length,
    0,
  );
}

/** Fills a template with one row's cells. Imported records repeat their name in a field, so that field is set too. */
function filled(record: string, table: RecordTable, key: string, [name = '', ...cells]: readonly string[]): string {
  const { columns, nameTitle, titleColumn } = table;
  const hasNameField = fieldsIn(record).includes(nameTitle) && columns.every((column) => column.name !== nameTitle);
  const typed = [
    ...(hasNameField ? [[nameTitle, key] as const] : []),
    ...cells.flatMap((cell, at) =>
      columns[at + 1] === undefined || cell === '' ? [] : [[columns[at + 1]?.name ?? '', cell] as const],
    ),
  ];
  const result = typed.reduce((text, [column, cell]) => {
    const kind = kindIn(table, column);
    if (!fitsCell(undefined, kind)) return text;
    const read = parseCell(cell, undefined, kind);
    return withField(text, column, 'fault' in read ? JSON.stringify(cell) : read.written);
  }, record);
  return titleColumn === undefined ? result : withField(result, titleColumn.name, JSON.stringify(name.trim()));
}
