/** Marks an occurrence as done, and reverts that. */
import { ApiError } from '../../contract/api-error.ts';
import type { Api, DoneResult, Occurrence, SchemaChange, TableSchema } from '../../contract/index.ts';
import { patch } from '../records/patch.ts';
import { readRecord } from '../../shared/fields/record.ts';
import { parseSource } from '../../shared/merge/json-source.ts';
import { t } from '../../shared/messages/errors.ts';
import { readKey } from '../../shared/reads.ts';
import { clamped, isDay, step, type Repeat } from './days.ts';
import { remindersIn } from './due-items.ts';
import { doneState, nominalOf, nominalState, stateField } from './state-field.ts';

export interface DonePorts {
  readonly api: Pick<Api, 'get' | 'put'>;
  readonly readSchema: (bucket: string) => Promise<TableSchema>;
  readonly changeSchema: (bucket: string, changes: readonly SchemaChange[]) => Promise<unknown>;
}

/** The record's date and its state field. */
interface Dated {
  readonly date: string;
  readonly state: string | undefined;
}

/** Returns the new date and state, or `undefined` if there is nothing to change. */
export type Transition = (now: Dated, occurrence: string, repeat: Repeat | undefined) => Dated | undefined;

/** A repeating date advances by one occurrence, however late it is, so that none is skipped. */
export const MARK_DONE: Transition = ({ date, state }, occurrence, repeat) => {
  if (date !== occurrence) return undefined;
  if (repeat === undefined) return state === doneState(date) ? undefined : { date, state: doneState(date) };
  const next = step(nominalOf(date, state), repeat, 1);
  if (next === undefined) throw new ApiError('BAD_REQUEST', t.phrase('noNextDate'));
  return { date: clamped(next), state: nominalState(next) };
};

export const UNDO_DONE: Transition = ({ date, state }, occurrence, repeat) => {
  if (date === occurrence) return state === doneState(date) ? { date, state: undefined } : undefined;
  const previous = repeat && step(nominalOf(date, state), repeat, -1);
  if (previous === undefined || clamped(previous) !== occurrence) return undefined;
  return { date: occurrence, state: nominalState(previous) };
};

/**
 * The new text depends only on the record, and the write id only on the version that it replaces. Two devices that do
 * this apart therefore make the same write.
 *
 * @throws ApiError `BAD_REQUEST` if the column has no reminder, `NOT_FOUND`, or `HAS_SIBLINGS`.
 */
export async function applyToOccurrence(
  { api, readSchema, changeSchema }: DonePorts,
  { bucket, key, field, date: occurrence }: Occurrence,
  transition: Transition,
): Promise<DoneResult> {
  const schema = await readSchema(bucket);
  const column = remindersIn(bucket, schema).find((one) => one.field === field);
  if (column === undefined) throw new ApiError('BAD_REQUEST', t.phrase('noReminder', { field }));

  const read = await readKey(api, { bucket, key });
  const [only, ...others] = read.siblings;
  if (only === undefined || read.siblings.every(({ deleted }) => deleted))
    throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'), read.movedTo && { movedTo: read.movedTo });
  if (others.length > 0) throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  const written = fieldsOf(only.encoding === 'utf8' ? (only.value ?? '') : '');

  const state = stateField(field);
  const date = textOf(written.get(field));
  if (date === undefined || !isDay(date)) return { changed: false, date: null };
  const next = transition({ date, state: textOf(written.get(state)) }, occurrence, column.repeat);
  if (next === undefined) return { changed: false, date };

  // Tables, forms and spreadsheets omit a deleted column.
  if (next.state !== undefined && !schema.columns.some((one) => one.field === state))
    await changeSchema(bucket, [{ column: state, set: { label: state, kind: 'text', deleted: true } }]);

  const change = (name: string, to: string | undefined) => ({
    field: name,
    to: to === undefined ? null : JSON.stringify(to),
    ifOneOf: [written.get(name) ?? null],
  });
  const fields = [change(field, next.date), change(state, next.state)];
  // Patching the version that was read keeps the two fields consistent.
  const asRead = { get: () => Promise.resolve(read), put: api.put };
  await patch(asRead, { bucket, key, fields, fallback: true, writeId: 'reminder' });
  return { changed: true, date: next.date };
}

/** The JSON text of each field. */
function fieldsOf(text: string): ReadonlyMap<string, string> {
  const parsed = parseSource(text);
  const fields = 'root' in parsed ? readRecord(text, parsed.root) : undefined;
  if (fields === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notARecord'));
  return new Map(fields.map(({ name, written }) => [name, written]));
}

function textOf(written: string | undefined): string | undefined {
  return written?.startsWith('"') === true ? (JSON.parse(written) as string) : undefined;
}
