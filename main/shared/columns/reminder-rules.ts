/**
 * The parts of a reminder that depend on other columns. A part has no effect while its column is deleted or of another
 * kind. Release 0.3 stored any value under these properties, so their shape is checked here.
 */
import type { ColumnSpec, Reminder, ReminderCondition } from '../../contract/data/tables.ts';
import { isPlainNumber } from '../fields/column-types.ts';
import { hasChoices, withCurrentChoices } from './choices.ts';

export const EVERY_MAX = 10_000;

export function canHoldInterval({ kind, deleted }: ColumnSpec): boolean {
  return isPlainNumber(kind) && deleted !== true;
}

export function canHoldCondition(column: ColumnSpec): boolean {
  return (hasChoices(column) || column.kind === 'boolean') && column.deleted !== true;
}

export function intervalColumn(columns: readonly ColumnSpec[], reminder: Reminder | undefined): ColumnSpec | undefined {
  const field = reminder?.repeat?.field;
  return field === undefined ? undefined : columns.find((one) => one.field === field && canHoldInterval(one));
}

export function conditionColumn(
  columns: readonly ColumnSpec[],
  reminder: Reminder | undefined,
): ColumnSpec | undefined {
  const when = reminder?.when;
  if (!when || !Array.isArray(when.values)) return undefined;
  return columns.find((one) => one.field === when.field && canHoldCondition(one));
}

/** @param value The row's value in the interval's column. */
export function repeatOfRow(repeat: Reminder['repeat'], value: unknown): Reminder['repeat'] {
  const isInterval = typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= EVERY_MAX;
  return repeat && isInterval ? { ...repeat, every: value } : repeat;
}

/** @param value The row's value in `column`. */
export function meetsCondition({ values, not }: ReminderCondition, column: ColumnSpec, value: unknown): boolean {
  const held: readonly unknown[] =
    column.kind === 'boolean' ? [String(value === true)] : [withCurrentChoices(column, value)].flat();
  return values.some((one) => held.includes(one)) !== (not === true);
}
