/** Marks an occurrence as done, and reverts that. */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { Api, DoneResult, Occurrence } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { fieldMeant } from '../columns/field-meant.ts';
import { changeSchema, readSchema } from '../columns/schemas.ts';
import { parseRecord, patch } from '../records/patch.ts';
import { repeatOfRow } from '../../shared/columns/reminder-rules.ts';
import { t } from '../../shared/messages/errors.ts';
import { readKey } from '../../shared/reads.ts';
import { clamped, isDay, step, type Repeat } from './days.ts';
import { remindersIn } from './due-items.ts';
import { doneState, nominalOf, nominalState, stateField } from './state-field.ts';
import { dayPart, ISO_DATE, timePart } from '../../shared/time-of-day.ts';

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
  engine: Engine,
  api: Pick<Api, 'get' | 'put'>,
  { bucket, key, field: given, date: occurrence }: Occurrence,
  transition: Transition,
): Promise<DoneResult> {
  const schema = await readSchema(engine, bucket);
  const field = fieldMeant(given, schema);
  const column = remindersIn(bucket, schema).find((one) => one.field === field);
  if (column === undefined) throw new ApiError('BAD_REQUEST', t.phrase('noReminder', { field }));

  const read = await readKey(api, { bucket, key });
  const [only, ...others] = read.siblings;
  if (only === undefined || read.siblings.every(({ deleted }) => deleted))
    throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'), read.movedTo && { movedTo: read.movedTo });
  if (others.length > 0) throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  const written = parseRecord(only.encoding === 'utf8' ? (only.value ?? '') : '')?.fields;
  if (written === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notARecord'));

  const state = stateField(field);
  const stored = textOf(written.get(field)) ?? '';
  const date = dayPart(stored);
  if (!ISO_DATE.test(stored) || !isDay(date)) return { changed: false, date: null };
  const { interval } = column.reads;
  const repeat = repeatOfRow(column.repeat, interval && Number(written.get(interval.field)));
  const next = transition({ date, state: textOf(written.get(state)) }, occurrence, repeat);
  if (next === undefined) return { changed: false, date };

  // Tables, forms and spreadsheets omit a deleted column.
  if (next.state !== undefined && !schema.columns.some((one) => one.field === state))
    await changeSchema(engine, bucket, [{ column: state, set: { label: state, kind: 'text', deleted: true } }]);

  const change = (name: string, to: string | undefined) => ({
    field: name,
    to: to === undefined ? null : JSON.stringify(to),
    ifOneOf: [written.get(name) ?? null],
  });
  const fields = [change(field, next.date + timePart(stored)), change(state, next.state)];
  // Patching the version that was read keeps the two fields consistent.
  const asRead = { get: () => Promise.resolve(read), put: api.put };
  await patch(asRead, { bucket, key, fields, fallback: true, writeId: 'reminder' });
  return { changed: true, date: next.date };
}

function textOf(written: string | undefined): string | undefined {
  return parseJsonOrNull(v.string(), written ?? '') ?? undefined;
}
