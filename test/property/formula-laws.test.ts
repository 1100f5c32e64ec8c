import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ColumnSpec } from '../../main/contract/data/tables.ts';
import { FormulaError, type FormulaValue } from '../../main/shared/formula/formula-error.ts';
import { compileFormulas } from '../../main/shared/formula/formulas.ts';
import { FUNCTION_NAMES, functionNamed } from '../../main/shared/formula/functions/all.ts';
import { TEXT_MAX } from '../../main/shared/formula/limits.ts';

const COLUMNS: readonly ColumnSpec[] = [
  { field: 'a', label: 'A a', kind: 'number' },
  { field: 'b', label: 'B', kind: 'text' },
  { field: 'd', label: 'D', kind: 'date' },
  { field: 'l', label: 'L', kind: 'link' },
];
const NAMES = ['a', '[A a]', 'b', 'd', 'l', 'f', 'g', 'x', 'l.a', 'l.l.d', 'l.g', '__proto__', 'l.constructor'];
const OPERATORS = ['+', '-', '*', '/', '^', '&', '=', '<>', '<', '<=', '>', '>='];

const number = fc.oneof(fc.integer({ min: -40, max: 40 }), fc.double({ noNaN: true, noDefaultInfinity: true }));
const isoDay = fc
  .date({ min: new Date('0001-01-01'), max: new Date('9999-12-31'), noInvalidDate: true })
  .map((date) => date.toISOString().slice(0, 10));
const text = fc.oneof(fc.string({ unit: 'binary', maxLength: 8 }), isoDay);

const { expression } = fc.letrec<{ expression: string }>((tie) => ({
  expression: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(
      fc.constantFrom(...NAMES, 'TRUE', 'TODAY()'),
      number.map(String),
      text.map((content) => `"${content.replaceAll('"', '""')}"`),
    ),
    fc.tuple(tie('expression'), fc.constantFrom(...OPERATORS), tie('expression')).map((parts) => `(${parts.join('')})`),
    fc
      .tuple(fc.constantFrom(...FUNCTION_NAMES), fc.array(tie('expression'), { minLength: 4, maxLength: 4 }), fc.nat())
      .map(([name, args, pick]) => {
        const counts = [0, 1, 2, 3, 4].filter((count) => functionNamed(name).accepts(count));
        return `${name}(${args.slice(0, counts[pick % counts.length]).join(',')})`;
      }),
  ),
}));
const tokens = fc
  .array(fc.constantFrom(...NAMES, ...OPERATORS, ...'()[]",;.% 1e', 'IF(', 'SUM('), { maxLength: 30 })
  .map((parts) => parts.join(''));
const record = fc.dictionary(
  fc.constantFrom('a', 'b', 'd', 'l', 'x'),
  fc.oneof(number, text, fc.jsonValue({ maxDepth: 1 })),
);

/** Every link leads to another record with the same values. */
function evaluate(f: string, values: Record<string, unknown> = {}, g = '1'): FormulaValue {
  const columns = [
    ...COLUMNS,
    ...Object.entries({ f, g }).map(([field, formula]): ColumnSpec => ({
      field,
      label: field,
      kind: 'formula',
      formula,
    })),
  ];
  return compileFormulas(columns, {
    columnsOf: () => columns,
    linked: (key) => ({ bucket: 'other', key, values }),
    today: () => '2027-04-03',
  }).valueOf('f', { key: 'key', values });
}

test('any formula gives a valid value for any record', async () => {
  const formula = fc.oneof({ arbitrary: expression, weight: 6 }, tokens, fc.string({ unit: 'binary' }));
  await fc.assert(
    fc.property(formula, expression, record, (f, g, values) => {
      const value = evaluate(f, values, g);
      if (value instanceof FormulaError) {
        assert.notEqual(value.message(), '');
        assert.ok(value.span === undefined || (value.span.from <= value.span.to && value.span.to <= f.length));
      } else if (typeof value === 'number') assert.ok(Number.isFinite(value) && !Object.is(value, -0));
      else if (typeof value === 'string') assert.ok(value.length <= TEXT_MAX && !value.includes('NaN'));
      else assert.ok(value === null || typeof value === 'boolean');
    }),
    { numRuns: 3_000 },
  );
});

test('decimal arithmetic agrees with integers', async () => {
  const decimal = (units: bigint, decimals: number): number => Number(`${units}e-${decimals}`);
  const units = fc.bigInt({ min: -9_999_999n, max: 9_999_999n });
  await fc.assert(
    fc.property(units, units, (cents, mills) => {
      const values = { a: decimal(cents, 2), b: decimal(mills, 3) };
      const product = cents * mills;
      assert.equal(evaluate('a + b', values), decimal(cents * 10n + mills, 3));
      assert.equal(evaluate('a - b', values), decimal(cents * 10n - mills, 3));
      assert.equal(evaluate('a * b', values), decimal(product, 5));
      assert.equal(evaluate('ROUND(b, 2)', values), decimal((mills + (mills < 0n ? -5n : 5n)) / 10n, 2));
      assert.equal(evaluate('ROUNDDOWN(a * b, 2)', values), decimal(product / 1_000n, 2));
      if (mills !== 0n) assert.equal(evaluate('a * b / b', values), values.a);
    }),
    { numRuns: 500 },
  );
});

test('a date survives being taken apart, and days add up', async () => {
  await fc.assert(
    fc.property(isoDay, isoDay, (d, b) => {
      assert.equal(evaluate('DATE(YEAR(d), MONTH(d), DAY(d))', { d }), d);
      assert.equal(evaluate('d - b', { d, b }), (Date.parse(d) - Date.parse(b)) / 86_400_000);
      assert.equal(evaluate('d + DAYS(b, d)', { d, b }), b);
      assert.equal(evaluate('WEEKDAY(d)', { d }), new Date(d).getUTCDay() + 1);
    }),
  );
});
