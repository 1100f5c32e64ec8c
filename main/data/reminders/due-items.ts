/** Derives what is due from the declared reminders and the dates in the search index. */
import type {
  ColumnSpec,
  DueItem,
  PeopleList,
  Reminder,
  ReminderCondition,
  TableSchema,
} from '../../contract/index.ts';
import { formerNames } from '../../shared/columns/choices.ts';
import { conditionColumn, intervalColumn, meetsCondition, repeatOfRow } from '../../shared/columns/reminder-rules.ts';
import { stringEntries } from '../../shared/fields/kinds/choice.ts';
import { titleCell } from '../../shared/meaning/rows.ts';
import { titleColumn } from '../../shared/columns/roles.ts';
import { nameResolver } from '../../shared/people/names.ts';
import type { DatedRow, DateQuery } from '../search/protocol.ts';
import { daysBetween, isDay } from './days.ts';
import { addDays } from '../../shared/days.ts';
import { DONE, stateField } from './state-field.ts';

export interface ReminderColumn extends Reminder {
  readonly bucket: string;
  readonly field: string;
  readonly label: string;
  /** The other columns that the reminder reads. */
  readonly reads: Readonly<Record<'interval' | 'condition' | 'title', ColumnSpec | undefined>>;
}

export interface Derived {
  readonly item: DueItem;
  /** Whether the reminder is for `me`, or for everybody. */
  readonly isMine: boolean;
  /** Whether the reminder has begun. */
  readonly isReminding: boolean;
}

export interface Sources extends Pick<PeopleList, 'people' | 'me'> {
  readonly today: string;
  /** The result of each column's `dateQueryOf`. */
  readonly rows: readonly (readonly DatedRow[])[];
}

/** A reminder whose person column was deleted or changed its kind is for everybody. */
export function remindersIn(bucket: string, { columns }: TableSchema): readonly ReminderColumn[] {
  const present = columns.filter(({ deleted }) => deleted !== true);
  return present.flatMap(({ field, label, kind, reminder }) => {
    if (kind !== 'date' || reminder === undefined) return [];
    const { person, ...rest } = reminder;
    const hasPerson = person !== undefined && present.some((one) => one.field === person && one.kind === 'person');
    const reads = {
      interval: intervalColumn(columns, reminder),
      condition: conditionColumn(columns, reminder),
      title: titleColumn(columns),
    };
    return [{ ...rest, ...(hasPerson && { person }), bucket, field, label, reads }];
  });
}

/** Selects the open occurrences up to `days` ahead, and those whose reminder has begun. */
export function dateQueryOf(column: ReminderColumn, today: string, days: number): DateQuery {
  const { bucket, field, daysBefore = 0, repeat, when, reads } = column;
  return {
    bucket,
    field,
    until: addDays(today, Math.max(days, daysBefore)),
    fields: otherFields(column),
    ...(repeat === undefined && { unless: { field: stateField(field), prefix: DONE } }),
    ...(when && reads.condition && { except: failingCells(when, reads.condition) }),
  };
}

/** Lists the occurrences in the rows, earliest first. */
export function dueItems(columns: readonly ReminderColumn[], { today, rows, people, me }: Sources): readonly Derived[] {
  const resolve = nameResolver(people);
  // A reminder goes to everybody if none of its people has a device.
  const known = new Set(people.flatMap(({ name, devices }) => (devices.length > 0 ? name : [])));
  const all = columns.flatMap((column, position) => {
    const { bucket, field, label, daysBefore = 0 } = column;
    const fields = otherFields(column);
    const found = new Map<string, Derived>();
    for (const { key, day, time, values } of rows[position] ?? []) {
      const { names, isMet, ...own } = readRow(column, new Map(fields.map((one, at) => [one, values[at]])));
      if (!isDay(day) || !isMet) continue;
      const reminded = [...new Set(names.map(resolve))].filter((name) => known.has(name));
      const person = reminded.find((name) => name === me) ?? reminded[0] ?? null;
      const whom = { person, ...(reminded.length > 1 && { people: reminded }) };
      const inDays = daysBetween(today, day);
      // Siblings may agree on the date and name different people. Each of them is reminded.
      if (found.get(day + key)?.isMine === true) continue;
      found.set(day + key, {
        item: { bucket, key, field, date: day, ...(time !== '' && { time }), label, inDays, ...whom, ...own },
        isMine: person === null || person === me,
        isReminding: inDays <= daysBefore,
      });
    }
    return [...found.values()];
  });
  return all.sort(({ item: a }, { item: b }) => compare(a, b));
}

function otherFields({ person, reads }: ReminderColumn): readonly string[] {
  return [person, ...Object.values(reads).map((one) => one?.field)].filter((one) => one !== undefined);
}

/** The column's known values that fail the condition. The index omits their rows, such as years of finished tasks. */
function failingCells(when: ReminderCondition, column: ColumnSpec): NonNullable<DateQuery['except']> {
  const values = column.kind === 'boolean' ? [true, false] : [...(column.choices ?? []), ...formerNames(column).keys()];
  return values.filter((value) => !meetsCondition(when, column, value)).map((value) => [column.field, value]);
}

function readRow(
  { person, when, repeat: usual, reads }: ReminderColumn,
  values: ReadonlyMap<string | undefined, unknown>,
): Pick<DueItem, 'title' | 'repeat'> & { readonly names: readonly string[]; readonly isMet: boolean } {
  const repeat = repeatOfRow(usual, values.get(reads.interval?.field));
  const title = reads.title && titleCell([reads.title], { [reads.title.field]: values.get(reads.title.field) });
  return {
    names: stringEntries(values.get(person)) ?? [],
    isMet: !when || !reads.condition || meetsCondition(when, reads.condition, values.get(when.field)),
    ...(repeat && { repeat }),
    ...(title !== undefined && { title }),
  };
}

function compare(a: DueItem, b: DueItem): number {
  const order = (one: string, other: string): number => Number(one > other) - Number(one < other);
  return (
    a.inDays - b.inDays ||
    order(a.time ?? '', b.time ?? '') ||
    order(a.bucket, b.bucket) ||
    order(a.key, b.key) ||
    order(a.field, b.field)
  );
}
