import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ColumnSpec } from '../../../../../../main/contract/index.ts';
import { FormulaError } from '../../../../../../main/shared/formula/formula-error.ts';
import german from '../../../../../../main/shared/formula/messages.de.ts';
import { ENGLISH, useLanguage } from '../../../../../../main/shared/i18n/translator.ts';
import { toShownFormula, toStoredFormula } from '../../../../../../renderer/content/columns/formula/column-names.ts';
import { complete, enclosingFunction } from '../../../../../../renderer/content/columns/formula/completion.ts';
import { computeFormulaPreview } from '../../../../../../renderer/content/columns/formula/preview.ts';
import { rollupOffers } from '../../../../../../renderer/content/columns/formula/rollup-offers.ts';

const COLUMNS: readonly ColumnSpec[] = [
  { field: 'Price', label: 'Cost', kind: 'money' },
  { field: 'Price 2', label: 'Price', kind: 'money' },
  { field: 'n', label: 'In stock', kind: 'count' },
  { field: 's', label: 'Supplier', kind: 'link', folder: 'Suppliers' },
  { field: 'total', label: 'Total', kind: 'formula', formula: '1' },
];
const SUPPLIERS: readonly ColumnSpec[] = [{ field: 'n', label: 'Phone', kind: 'text' }];
const SCOPE = {
  columns: COLUMNS,
  field: 'total',
  columnsOf: () => SUPPLIERS,
  fieldsAt: (links: readonly unknown[]) => (links.length === 0 ? [] : ['n', 'Fax']),
  linked: () => null,
  today: () => '2027-04-03',
};

test('the editor shows labels and stores fields', () => {
  const stored = 'ROUND(Price + [Price 2], n) & "n" & s.n & other';
  assert.equal(toShownFormula(stored, SCOPE), 'ROUND(Cost + [Price], [In stock]) & "n" & Supplier.Phone & other');
  assert.equal(
    toStoredFormula('= cost + Price * [in stock] & [Supplier].[Phone]', SCOPE),
    'Price + [Price 2] * [n] & [s].[n]',
  );
});

test('showing and storing a formula keeps its columns, whatever their labels', async () => {
  const name = fc.constantFrom('a', 'A', 'b', 'TRUE', 'SUM', 'a b', 'a]', '"', '1', 'a.b');
  const column = fc.record({ field: name, label: name, kind: fc.constant('text' as const), deleted: fc.boolean() });
  await fc.assert(
    fc.property(fc.uniqueArray(column, { selector: ({ field }) => field, minLength: 1 }), (columns) => {
      const formula = columns.map(({ field }) => `[${field.replaceAll(']', ']]')}]`).join(' & ');
      const scope = { ...SCOPE, columns };
      assert.equal(toStoredFormula(toShownFormula(formula, scope), scope), formula);
    }),
    { numRuns: 1_000 },
  );
});

test('a name is completed at the caret', () => {
  /** The text after Enter, or `undefined` if Enter would complete nothing. `|` is the caret. */
  const entered = (marked: string): string | undefined => {
    const text = marked.replace('|', '');
    const { span, suggestions, isUnfinished } = complete(text, marked.indexOf('|'), SCOPE);
    const [first] = isUnfinished ? suggestions : [];
    return first && text.slice(0, span.from) + first.insert + text.slice(span.to);
  };
  assert.equal(entered('1 + co|'), '1 + Cost');
  assert.equal(entered('sto| * 2'), '[In stock] * 2');
  assert.equal(entered('2 * in st|'), '2 * [In stock]');
  assert.equal(entered('[In| * [Cost]'), '[In stock] * [Cost]');
  assert.equal(entered('rou|'), 'ROUND(');
  assert.equal(entered('roundu|(1)'), 'ROUNDUP(1)');
  assert.equal(entered('to|'), 'TODAY()');
  assert.equal(entered('ke|'), 'KEY(');
  assert.equal(entered('Supplier.|'), 'Supplier.Phone');
  assert.equal(entered('[Supplier].f|'), '[Supplier].Fax');
  for (const text of ['Cost|', '[Cost]|', '"co|', '1 + |', '1.|', 'tot|', 'ROUND|(1)'])
    assert.equal(entered(text), undefined, text);
  assert.equal(enclosingFunction('if(ABS(1), (2', 13), 'IF');
});

test('the preview has the result for the sample, or the error’s place in the typed text', () => {
  const preview = (text: string): unknown => {
    const { value, span } = computeFormulaPreview(text, 'total', SCOPE, {
      key: 'Bolt',
      values: { Price: 19.99, n: 3 },
    });
    return value instanceof FormulaError ? [value.short, span && text.slice(span.from, span.to)] : value;
  };
  assert.equal(preview('=Cost * [In stock]'), 59.97);
  assert.deepEqual(preview('= [In stock] * Price + RUNDEN(1)'), ['#NAME?', 'RUNDEN']);
  assert.deepEqual(preview('IF(TRUE, Cost, Costs)'), ['#NAME?', 'Costs']);
  assert.deepEqual(preview('[In stock] + Total'), ['#CYCLE!', 'Total']);
  assert.deepEqual(preview('[In stock] +'), ['#SYNTAX!', '']);
  assert.deepEqual(preview('Cost / Price'), ['#DIV/0!', undefined]);
});

test('the preview suggests what was meant, with labels and in the window’s language', (context) => {
  const hints = (text: string) => computeFormulaPreview(text, 'total', SCOPE).hints;
  assert.deepEqual(hints('in stock != 0 and Cost == 1'), ['Suggested formula: AND([in stock] <> 0, Cost = 1)']);
  assert.deepEqual(hints('Cost > 1'), []);
  context.after(() => useLanguage(() => ENGLISH));
  useLanguage(() => ({ tag: 'de', translations: german }));
  assert.deepEqual(hints('=IF(1 < Cost < 3; 1; 0)'), [
    'Vergleiche lassen sich nicht verketten. Verbinden Sie sie mit AND.',
    'Vorschlag: =IF(AND(1 < Cost; Cost < 3); 1; 0)',
  ]);
});

// @tier ci, portable
test('any text can be previewed, and a suggestion needs no further one', async () => {
  const piece = fc.constantFrom(
    ...'( ) , ; < = == ! & - " “ ” [ . 1 and not AND( Cost Total 2027-03-04'.split(' '),
    ' ',
  );
  const suggested = (text: string) =>
    computeFormulaPreview(text, 'total', SCOPE).hints.at(-1)?.split('Suggested formula: ')[1];
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => suggested(suggested(pieces.join('')) ?? '1') === undefined),
    { numRuns: 1_000 },
  );
  for (const unit of ['(', '!', '1<', '1 or ']) suggested(unit.repeat(1_999 / unit.length) + '1');
});

test('a rollup is offered in words, shown with titles and stored with buckets', () => {
  const names = { ...SCOPE, columns: SUPPLIERS, columnsOf: () => COLUMNS, tables: new Map([['Parts', 'Stock']]) };
  const scope = { ...names, rollups: rollupOffers(names, 'Suppliers', 'total') };
  const first = (text: string) => complete(text, text.length, scope).suggestions[0];
  const shown = 'SUM(Stock[Supplier].[In stock])';
  assert.equal(first('')?.name, 'Count of rows in Stock');
  assert.equal(first('sum')?.insert, 'SUM(');
  assert.equal(first('sum of in')?.insert, shown);
  assert.equal(first('SUM(Stock[')?.insert, '[Supplier]');
  assert.equal(first('SUM(Stock[Supplier].c')?.insert, 'Cost');
  assert.equal(toStoredFormula(shown, scope), 'SUM(Parts[s].[n])');
  assert.equal(toShownFormula('SUM(Parts[s].[n])', scope), shown);
  assert.equal(toStoredFormula(toShownFormula('COUNT(Stock[s])', scope), scope), 'COUNT(Stock[s])');
});
