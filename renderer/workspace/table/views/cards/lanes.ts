/** The lanes of a board. */
import type { Column } from '../../columns.ts';
import type { TableRow } from '../../../../../main/shared/table/rows.ts';
import { t } from './messages.ts';
import { withCurrentChoices } from '../../../../../main/shared/columns/choices.ts';

/** A lane or a day, to which a card can move. */
export interface Place {
  readonly label: string;
  /** The value of the records in this place. `undefined` removes the field. */
  readonly value: string | undefined;
}

export interface Lane extends Place {
  readonly id: string;
  readonly rows: readonly TableRow[];
}

const NO_VALUE = 'none';
/** The lane of the values that are no choices. It accepts no cards. */
export const OTHER_VALUES = 'other';

/** A lane for records without a value, one for each choice, and one for other values if there are any. */
export function lanesOf(column: Pick<Column, 'spec' | 'valueOf'>, rows: readonly TableRow[]): readonly Lane[] {
  const [none, other]: [TableRow[], TableRow[]] = [[], []];
  const byChoice = new Map((column.spec?.choices ?? []).map((choice): [string, TableRow[]] => [choice, []]));
  for (const row of rows) {
    const stored = column.valueOf(row) ?? '';
    const value = column.spec === undefined ? stored : withCurrentChoices(column.spec, stored);
    const lane = value === '' ? none : typeof value === 'string' ? byChoice.get(value) : undefined;
    (lane ?? other).push(row);
  }
  return [
    { id: NO_VALUE, label: t('noValue'), value: undefined, rows: none },
    ...[...byChoice].map(([value, cards]) => ({ id: JSON.stringify(value), label: value, value, rows: cards })),
    ...(other.length === 0 ? [] : [{ id: OTHER_VALUES, label: t('otherValues'), value: undefined, rows: other }]),
  ];
}

/** Omits the lane without a value while it is empty, unless it is the only one. The keyboard still moves a card there. */
export function shownLanes(lanes: readonly Lane[]): readonly Lane[] {
  return lanes.filter(({ id, rows }) => id !== NO_VALUE || rows.length > 0 || lanes.length === 1);
}
