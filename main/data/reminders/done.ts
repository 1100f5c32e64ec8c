/** Marks an occurrence as done, and reverts that. */
import { ApiError } from '../../contract/api-error.ts';
import type { Api, ColumnSpec, DoneResult, KeyName, Occurrence, Params, ReadResult } from '../../contract/index.ts';
import { engineOf } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { fieldMeant } from '../columns/field-meant.ts';
import { changeSchema, readSchema } from '../columns/schemas.ts';
import type { WriteHost } from '../files/calls.ts';
import { recordApi } from '../records/calls.ts';
import { decidePatch, parseRecord } from '../records/patch.ts';
import type { Decision } from '../records/updates/decision.ts';
import { type Stored, updateKey } from '../records/updates/update-key.ts';
import { type AutoContext, doneFields, doneValue } from '../../shared/columns/auto-values.ts';
import { meetsCondition, repeatOfRow } from '../../shared/columns/reminder-rules.ts';
import { t } from '../../shared/messages/errors.ts';
import { clamped, isDay, step, type Repeat } from './days.ts';
import { doneChangesBetween, changesInHistory, type Fields, reverted, parseWrittenValue } from './done-fields.ts';
import { type ReminderColumn, remindersIn } from './due-items.ts';
import { doneState, nominalOf, nominalState, stateField } from './state-field.ts';
import { dayPart, ISO_DATE, timePart } from '../../shared/time-of-day.ts';

/** The record's date and its state field. */
interface Dated {
  readonly date: string;
  readonly state: string | undefined;
}

/** Returns the new date and state, or `undefined` if there is nothing to change. */
type Transition = (now: Dated, occurrence: string, repeat: Repeat | undefined) => Dated | undefined;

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

/** A record as it was read, with the reminder of one of its dates. */
interface Target {
  readonly name: KeyName;
  readonly read: ReadResult;
  readonly record: Fields;
  readonly columns: readonly ColumnSpec[];
  readonly column: ColumnSpec;
  readonly reminder: ReminderColumn;
  /** This row's interval. */
  readonly repeat: Repeat | undefined;
  /** The other fields that Done sets. */
  readonly others: readonly string[];
}

/** The fields that a record should have, or the answer if nothing is to change. */
type Change = Fields | DoneResult;

/** @throws ApiError `BAD_REQUEST` if the column has no reminder, `NOT_FOUND`, or `HAS_SIBLINGS`. */
export async function markDone(
  host: WriteHost,
  occurrence: Occurrence,
  readContext: () => Promise<AutoContext>,
): Promise<DoneResult> {
  const { target, changes, ...result } = await update(host, occurrence, async (read) =>
    fieldsWhenDone(read, occurrence, await readContext()),
  );
  return { ...result, ...(overwrites(target) && result.changed && changes && { changes }) };
}

/** Fields that somebody has changed since keep their values. Throws like `markDone`. */
export async function undoDone(host: WriteHost, params: Params<'undoDone'>): Promise<DoneResult> {
  const { changed, date } = await update(host, params, (target) => fieldsBeforeDone(recordApi(host), target, params));
  return { changed, date };
}

function fieldsWhenDone(target: Target, occurrence: Occurrence, context: AutoContext): Change {
  const { record, columns, column, repeat } = target;
  const now = datedIn(record, column.field);
  if (now === undefined || !isOpen(target, record, occurrence.date)) return { changed: false, date: now?.date ?? null };
  const others = new Map(doneFields(column, columns, context));
  const start = isFromDone(target) ? { date: context.today, state: undefined } : now;
  // If a status ends the reminder, it needs no state, and starts again when somebody changes the status back.
  const next = endsByCondition(target, new Map([...record, ...others])) ? now : MARK_DONE(start, start.date, repeat);
  return new Map([...fieldsOf(target, next), ...others]);
}

async function fieldsBeforeDone(
  api: Pick<Api, 'history'>,
  target: Target,
  params: Params<'undoDone'>,
): Promise<Change> {
  const { name, record, columns, repeat, others } = target;
  const { field } = target.column;
  const now = datedIn(record, field);
  if (now === undefined) return { changed: false, date: null };
  const sought = {
    isOpen: (version: Fields) => isOpen(target, version, params.date),
    fields: [field, stateField(field), ...others],
  };
  const changes =
    params.changes ?? (overwrites(target) ? await changesInHistory(api, name, record, sought) : undefined);
  const fields = changes ? reverted(record, changes, columns) : fieldsOf(target, UNDO_DONE(now, params.date, repeat));
  if (datedIn(new Map([...record, ...fields]), field)?.date !== params.date) return { changed: false, date: now.date };
  return fields;
}

function update(
  host: WriteHost,
  occurrence: Occurrence,
  change: (target: Target) => Change | Promise<Change>,
): Promise<DoneResult & { readonly target: Target }> {
  const engine = engineOf(host);
  const decide = async ({ show }: Stored): Promise<Decision<DoneResult & { readonly target: Target }>> => {
    const target = await targetIn(engine, occurrence, await show());
    const wanted = await change(target);
    const { writes, result } =
      'changed' in wanted ? { writes: [], result: wanted } : await prepare(engine, target, wanted);
    return { writes, result: { ...result, target } };
  };
  return updateKey(host, { ...occurrence, fallback: true }, async (run) => (await run({ decide })).result);
}

async function targetIn(engine: Engine, { bucket, key, field: given }: Occurrence, read: ReadResult): Promise<Target> {
  const schema = await readSchema(engine, bucket);
  const { columns } = schema;
  const field = fieldMeant(given, schema);
  const reminder = remindersIn(bucket, schema).find((one) => one.field === field);
  const column = columns.find((one) => one.field === field);
  if (reminder === undefined || column === undefined)
    throw new ApiError('BAD_REQUEST', t.phrase('noReminder', { field }));

  const [only, rival] = read.siblings;
  if (only === undefined || read.siblings.every(({ deleted }) => deleted))
    throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'), read.movedTo && { movedTo: read.movedTo });
  if (rival !== undefined) throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  const record = parseRecord(only.encoding === 'utf8' ? (only.value ?? '') : '')?.fields;
  if (record === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notARecord'));

  const { interval } = reminder.reads;
  const repeat = repeatOfRow(reminder.repeat, interval && Number(record.get(interval.field)));
  const others = columns.flatMap((other) => (doneValue(column, other) === undefined ? [] : other.field));
  return { name: { bucket, key }, read, record, columns, column, reminder, repeat, others };
}

/**
 * The write id depends only on the new text and the version that it replaces. Two devices that enter the same values
 * apart therefore make the same write.
 */
async function prepare(engine: Engine, target: Target, wanted: Fields): Promise<Decision<DoneResult>> {
  const { name, read, record, columns, column } = target;
  const state = stateField(column.field);
  // Tables, forms and spreadsheets omit a deleted column.
  if (typeof wanted.get(state) === 'string' && !columns.some(({ field }) => field === state))
    await changeSchema(engine, name.bucket, [{ column: state, set: { label: state, kind: 'text', deleted: true } }]);

  const changes = doneChangesBetween(record, wanted, wanted.keys());
  const fields = changes.map(({ field, from, to }) => ({ field, to, ifOneOf: [from] }));
  const { writes } = decidePatch({ ...name, fields, writeId: 'reminder' }, read);
  const date = datedIn(new Map([...record, ...wanted]), column.field)?.date ?? null;
  return { writes, result: { changed: changes.length > 0, date, changes } };
}

/** Whether Done replaces values that an undo cannot compute. */
function overwrites(target: Target): boolean {
  return target.others.length > 0 || isFromDone(target);
}

function isFromDone({ reminder, repeat }: Target): boolean {
  return repeat !== undefined && reminder.fromDone === true;
}

function isOpen(target: Target, record: Fields, occurrence: string): boolean {
  const now = datedIn(record, target.column.field);
  if (now?.date !== occurrence) return false;
  return target.repeat !== undefined || (now.state !== doneState(occurrence) && !endsByCondition(target, record));
}

/** Whether a field that Done sets keeps a single reminder from being due. */
function endsByCondition({ reminder: { when, reads }, repeat, others }: Target, record: Fields): boolean {
  if (repeat !== undefined || !when || !reads.condition || !others.includes(when.field)) return false;
  return !meetsCondition(when, reads.condition, parseWrittenValue(record.get(when.field)));
}

function datedIn(record: Fields, field: string): Dated | undefined {
  const stored = textOf(record.get(field)) ?? '';
  const date = dayPart(stored);
  return ISO_DATE.test(stored) && isDay(date) ? { date, state: textOf(record.get(stateField(field))) } : undefined;
}

/** The date keeps its time of day. */
function fieldsOf({ record, column: { field } }: Target, next: Dated | undefined): Fields {
  if (next === undefined) return new Map();
  return new Map([
    [field, JSON.stringify(next.date + timePart(textOf(record.get(field)) ?? ''))],
    [stateField(field), next.state === undefined ? null : JSON.stringify(next.state)],
  ]);
}

function textOf(written: string | null | undefined): string | undefined {
  const value = parseWrittenValue(written);
  return typeof value === 'string' ? value : undefined;
}
