/** Tells rows with the same title apart without their keys, which may differ only in a random suffix. */
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { titleColumn } from '../../../main/shared/columns/roles.ts';
import { columnTypeOf, isTypable } from '../../../main/shared/fields/column-types.ts';
import { bodyFieldOf } from '../../../main/shared/merge/body-field.ts';
import { isRecordId } from '../../../main/shared/record-id.ts';
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import type { LinkedRecord } from './linked-records.svelte.ts';
import { t } from './messages.ts';

type Row = Pick<LinkedRecord, 'key' | 'values'>;

const VALUES_MAX = 2;
const VALUE_CHARS_MAX = 60;

/**
 * Names the first values in which `row` differs from its namesakes. If these are not enough, its name or number follows.
 * @param namesakes The rows with the same title, including `row`.
 */
export function namesakeDetail(row: Row, namesakes: readonly Row[], columns: readonly ColumnSpec[]): string {
  const parts: string[] = [];
  let alike = namesakes.filter(({ key }) => key !== row.key);
  for (const spec of comparableColumns(columns)) {
    const text = textOf(row, spec);
    const equal = alike.filter((other) => textOf(other, spec) === text);
    if (equal.length === alike.length || text.length > VALUE_CHARS_MAX || isRecordId(text)) continue;
    parts.push(`${spec.label}: ${text || '–'}`);
    alike = equal;
    if (parts.length === VALUES_MAX) break;
  }
  return (alike.length === 0 ? parts : [...parts, nameOrNumber(row, alike)]).join(' · ');
}

function comparableColumns(columns: readonly ColumnSpec[]): readonly ColumnSpec[] {
  const omitted = new Set([titleColumn(columns)?.field, bodyFieldOf(columns)]);
  return columns.filter(({ field, kind, deleted }) => deleted !== true && !omitted.has(field) && isTypable(kind));
}

function textOf({ values }: Row, spec: ColumnSpec): string {
  return columnTypeOf(spec).format(Object.hasOwn(values, spec.field) ? values[spec.field] : undefined);
}

function nameOrNumber(row: Row, others: readonly Row[]): string {
  const name = shownTitle(row.key);
  if (others.every(({ key }) => shownTitle(key) !== name)) return name;
  const keys = [...new Set([row, ...others].map(({ key }) => key))].toSorted();
  return t('namesake', { place: keys.indexOf(row.key) + 1, count: keys.length });
}
