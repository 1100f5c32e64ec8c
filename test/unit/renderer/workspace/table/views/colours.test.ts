import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec, SavedView, TableSchema } from '../../../../../../main/contract/index.ts';
import { withRenamedReferences } from '../../../../../../main/data/columns/choice-references.ts';
import { compileFormulas } from '../../../../../../main/shared/formula/formulas.ts';
import { colourRules } from '../../../../../../main/shared/table/colour-rules.ts';
import { undeclaredColumn } from '../../../../../../main/shared/table/columns.ts';
import { pastFormula, soonFormula } from '../../../../../../main/shared/table/colour-formulas.ts';
import { gridWidths } from '../../../../../../renderer/workspace/table/columns.ts';

test('settings of another shape have no effect, and survive the rename of a choice', () => {
  for (const value of ['red', 7, {}, [null, 1, { name: 'a', colour: 'red', filter: { field: 'a', kind: 'values' } }]]) {
    const column = { field: 'a', label: 'a', kind: 'choice', default: value, onDone: value } as unknown as ColumnSpec;
    const view = { id: 'v', name: 'v', layout: 'table', colours: value } as unknown as SavedView;
    const schema: TableSchema = { columns: [column], views: [view] };
    assert.deepEqual(colourRules(view), []);
    assert.deepEqual(withRenamedReferences(schema, column, new Map([['red', 'rose']])), schema);
  }
});

test('conditions on dates include whole days, and no empty cell', () => {
  const dates = [null, '2027-03-31T23:00', '2027-04-01', '2027-04-01T14:30', '2027-04-08T23:00', '2027-04-09'];
  const meeting = (formula: string) => {
    const columns: ColumnSpec[] = [
      { field: 'Use by', label: 'Use by', kind: 'date' },
      { field: 'rule', label: 'rule', kind: 'formula', formula },
    ];
    const formulas = compileFormulas(columns, { today: () => '2027-04-01', columnsOf: () => [], linked: () => null });
    return dates.filter((date) => formulas.valueOf('rule', { key: 'a', values: { 'Use by': date } }) === true);
  };
  assert.deepEqual(meeting(pastFormula('Use by')), dates.slice(1, 2));
  assert.deepEqual(meeting(soonFormula('Use by', 0)), dates.slice(2, 4));
  assert.deepEqual(meeting(soonFormula('Use by', 7)), dates.slice(2, 5));
});

test('columns shrink only if the table then fits, and never after the user resized them', () => {
  const column = { ...undeclaredColumn({ name: 'a', isNumeric: false, widthPx: 300 }), compactPx: 100 };
  const columns = [column, column, { ...column, isResized: true }];
  assert.deepEqual(gridWidths(columns, [], 900), [300, 300, 300]);
  assert.deepEqual(gridWidths(columns, [], 650), [250, 100, 300]);
  assert.deepEqual(gridWidths(columns, [], 390), [300, 300, 300]);
});
