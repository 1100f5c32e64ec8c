/** Reminders: the dates in columns that have a `reminder`. Days are ISO 8601, in the time zone of the member's device. */
import type { KeyName, Unindexed } from '../data/records.ts';
import type { Reminder } from '../data/tables.ts';

export interface ReminderCalls {
  /** Lists the dates that are overdue, due today or coming, earliest first. */
  due: (params: DueQuery) => DueList;
  /** Moves a repeating date to its next occurrence, or ends a single reminder. Repeating the call changes nothing. */
  markDone: (params: Occurrence) => DoneResult;
  /** Reverts `markDone` for the same occurrence, unless the date has changed since. */
  undoDone: (
    params: Occurrence & {
      /** From the result of `markDone`. Default: the earlier values come from the record's history. */
      readonly changes?: readonly DoneChange[];
    },
  ) => DoneResult;
  /** Returns the reminders that this device has not shown yet, and records them as shown. The event `due` prompts it. */
  takeReminders: (params: Record<string, never>) => NewReminders;
}

export interface DueQuery {
  /** Default: `me`, the reminders for this device's user and those for everybody. */
  readonly for?: 'me' | 'all';
  /** How far to look ahead. Default: 30. A date whose reminder has begun is always listed. */
  readonly days?: number;
  /** Default: 200. */
  readonly limit?: number;
}

/** One date of one record. */
export interface Occurrence extends KeyName {
  readonly field: string;
  readonly date: string;
}

export interface DueItem extends Occurrence {
  /** The time of day, such as `14:30`, if the record has one. `date` is always only the day. */
  readonly time?: string;
  /** The row's text in the table's title column, if it has one. */
  readonly title?: string;
  /** The column's label. */
  readonly label: string;
  /** The days from today to `date`: negative if overdue. */
  readonly inDays: number;
  /** `null` if everybody is reminded. Of several people, it is the member's user or else the first. */
  readonly person: string | null;
  /** All who are reminded, if the row names several. */
  readonly people?: readonly string[];
  /** `every` is this row's interval. */
  readonly repeat?: NonNullable<Reminder['repeat']>;
}

export interface DueList extends Unindexed {
  readonly today: string;
  readonly items: readonly DueItem[];
  /** The number of items, including those beyond `limit`. */
  readonly total: number;
  /** The number of items whose reminder has begun: overdue, due today, or within `daysBefore`. */
  readonly reminding: number;
  /** Whether any column of the team has a reminder. */
  readonly hasReminders: boolean;
  /** False while the index is catching up. */
  readonly complete: boolean;
  /** The buckets whose reminders may be missing, because no owner answered for some keys. */
  readonly partial: readonly string[];
  /** This member was removed, and knows only what it stored until then. */
  readonly maybeStale?: true;
}

export interface DoneResult {
  /** False if the record no longer had the expected date, or was in the requested state already. */
  readonly changed: boolean;
  /** The record's day after the call. `null` if the field holds no date. */
  readonly date: string | null;
  /** The values that `markDone` wrote, if the column has `onDone` or `reminder.fromDone`. */
  readonly changes?: readonly DoneChange[];
}

/** The values are JSON texts. `null` means that the field is absent. */
export interface DoneChange {
  readonly field: string;
  readonly from: string | null;
  readonly to: string | null;
}

export interface NewReminders {
  readonly count: number;
  /** The earliest three. */
  readonly items: readonly DueItem[];
}
