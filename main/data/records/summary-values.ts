/** The values with which a list shows a record. The window formats them, because it knows the user's locale. */
import type { Summary } from '../../contract/data/summary.ts';

const FIELDS_MAX = 60;
const ENTRIES_MAX = 8;
/** Room for the link to a file. */
const CHARS_MAX = 400;

type Values = NonNullable<Summary['values']>;

/** Omits empty and nested values, and shortens long ones. */
export function summaryValues(record: object): Values {
  const entries = Object.entries(record).flatMap(([field, value]: [string, unknown]) => {
    const short = field.length > CHARS_MAX ? undefined : shortValue(value);
    return short === undefined ? [] : [[field, short] as const];
  });
  return entries.slice(0, FIELDS_MAX).map(([field, value]) => ({ field, value }));
}

function shortValue(value: unknown): Values[number]['value'] | undefined {
  if (typeof value === 'number' || typeof value === 'boolean') return value;
  if (typeof value === 'string') return value.trim() === '' ? undefined : cut(value);
  if (!Array.isArray(value) || value.length === 0) return undefined;
  return value.every((entry) => typeof entry === 'string') ? value.slice(0, ENTRIES_MAX).map(cut) : undefined;
}

function cut(text: string): string {
  return text.slice(0, CHARS_MAX).toWellFormed();
}
