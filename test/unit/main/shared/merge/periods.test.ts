import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TableSchema } from '../../../../../main/contract/index.ts';
import { needsManualMerge } from '../../../../../main/desktop/member-responses.ts';
import { modelOf, UNDECLARED } from '../../../../../main/shared/merge/merge-model.ts';
import { type Period, periodsOf } from '../../../../../main/shared/merge/periods.ts';
import { columnOf } from '../../../../../main/shared/merge/versions.ts';
import { interleave } from '../../../../../renderer/content/text/interleave.ts';
import { mergeEditorText, type Sides } from '../../../../../renderer/content/text/merge-text.ts';

/** The values of the fields `a`, `b` and `c`. A number is an hour. */
type Row = readonly (number | string | null)[];

const contentType = 'application/json';
const PERIODS = [{ start: 'a', end: 'b' }];
const CALENDAR = { id: 'v', name: 'Calendar', layout: 'calendar', until: 'b' } as const;
const SCHEMA: TableSchema = { columns: [], views: [{ ...CALENDAR, by: 'a' }] };

function textOf(...row: Row): string {
  const [a, b, c] = row.map((one) => (typeof one === 'number' ? `2027-02-01T${String(one).padStart(2, '0')}:00` : one));
  return JSON.stringify({ a, b, c });
}

const versionOf = (value: string) => ({ value, contentType, encoding: 'utf8', deleted: false, dot: value }) as const;

/** The state of each decision, or `paired`. */
function statesOf(periods: readonly Period[], base: Row | undefined, ...rows: Row[]): string {
  const column = (row: Row) => columnOf(versionOf(textOf(...row)), 'json');
  const input = { kind: 'json', columns: rows.map(column), ...(base && { base: column(base) }) } as const;
  const { decisions } = modelOf(input, { ...UNDECLARED, periods });
  return decisions
    .map(({ period, verdict }) => (period && verdict.state === 'choose' ? 'paired' : verdict.state))
    .join();
}

test('a calendar pairs two stored columns', () => {
  const a = { field: 'a', label: 'A', kind: 'date' } as const;
  assert.deepEqual(periodsOf(SCHEMA), PERIODS);
  assert.deepEqual(periodsOf({ columns: [a], views: [CALENDAR] }), PERIODS);
  assert.deepEqual(periodsOf({ ...SCHEMA, columns: [{ ...a, deleted: true }] }), []);
  assert.deepEqual(periodsOf({ ...SCHEMA, columns: [{ ...a, kind: 'formula' }] }), []);
  assert.deepEqual(periodsOf({ columns: [a], views: [{ ...CALENDAR, layout: 'table' }] }), []);
});

test('a start and an end are one question exactly if separate answers could reverse them', () => {
  const hours = [9, 10, 11, 12];
  const rows = hours.flatMap((start) => hours.filter((end) => end >= start).map((end) => [start, end] as const));
  for (const base of rows)
    for (const versions of rows.flatMap((one) => rows.map((other) => [one, other]))) {
      const outcomes = (at: 0 | 1): number[] => {
        const changes = [...new Set(versions.map((row) => row[at]))].filter((hour) => hour !== base[at]);
        return changes.length === 1 ? changes : [...changes, base[at]];
      };
      const canReverse = Math.max(...outcomes(0)) > Math.min(...outcomes(1));
      const expected = canReverse ? 'paired,paired' : statesOf([], base, ...versions);
      assert.equal(statesOf(PERIODS, base, ...versions), expected, JSON.stringify([base, versions]));
    }
});

test('a merge compares dates as the calendar does', () => {
  assert.equal(statesOf(PERIODS, [9, 17], [14, 17], [9, '2027-02-01']), 'auto,auto');
  assert.equal(statesOf(PERIODS, [9, 17], [14, 17], [9, null]), 'auto,auto');
  assert.equal(statesOf(PERIODS, [9], ['2027-02-02'], [9, '2027-02-01']), 'paired,paired');
});

test('versions without a base are paired too', () => {
  assert.equal(statesOf(PERIODS, undefined, [14, 17], [9, 12]), 'paired,paired');
});

test('a period that a user has reversed merges as other fields do', () => {
  assert.equal(statesOf(PERIODS, [9, 17], [18, 17], [9, 12]), 'auto,auto');
});

test('a field of two periods is in one pair, and the third field is asked too', () => {
  const periods = [{ start: 'b', end: 'c' }, ...PERIODS];
  assert.equal(statesOf(periods, [9, 17, 18], [14, 17, 18], [9, 12, 13]), 'paired,paired,choose');
});

test('the editor and desktop notifications see the same conflict as a member', () => {
  const sides = { common: textOf(9, 17), mine: textOf(14, 17), theirs: textOf(9, 12), contentType, periods: PERIODS };
  for (const merge of [mergeEditorText, (edited: Sides) => interleave(edited)?.text]) {
    assert.equal(merge(sides), undefined);
    assert.equal(merge({ ...sides, theirs: textOf(9, 15) }), textOf(14, 15));
  }
  const read = { siblings: [sides.mine, sides.theirs].map(versionOf), base: versionOf(sides.common) };
  assert.equal(needsManualMerge(read, SCHEMA), true);
  assert.equal(needsManualMerge(read, { ...SCHEMA, views: [] }), false);
});
