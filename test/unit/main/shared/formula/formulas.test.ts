import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../../../main/contract/data/tables.ts';
import { FormulaError, type FormulaValue } from '../../../../../main/shared/formula/formula-error.ts';
import { compileFormulas, type FormulaSources } from '../../../../../main/shared/formula/formulas.ts';
import { FUNCTION_NAMES, signatureOf } from '../../../../../main/shared/formula/functions/all.ts';
import { CHAIN_MAX, DEPTH_MAX, LENGTH_MAX } from '../../../../../main/shared/formula/limits.ts';
import german from '../../../../../main/shared/formula/messages.de.ts';
import { ENGLISH, useLanguage } from '../../../../../main/shared/i18n/translator.ts';
import { SPREADSHEET_CASES } from './spreadsheet-cases.ts';

type Values = Record<string, unknown>;

const formulaColumn = (field: string, formula: string): ColumnSpec => ({
  field,
  label: field,
  kind: 'formula',
  formula,
});

const PARTS: readonly ColumnSpec[] = [
  { field: 'price', label: 'Unit price', kind: 'money' },
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'due', label: 'Due', kind: 'date' },
  { field: 'note', label: 'Size [mm]', kind: 'text' },
  { field: 'tags', label: 'Tags', kind: 'choices' },
  { field: 'old', label: 'Old', kind: 'number', deleted: true },
  { field: 'supplier', label: 'Supplier', kind: 'link', folder: 'Suppliers' },
];
const SUPPLIERS: readonly ColumnSpec[] = [
  { field: 'tel', label: 'Phone', kind: 'text' },
  { field: 'parent', label: 'Parent', kind: 'link', folder: 'Suppliers' },
  formulaColumn('path', 'IF(ISBLANK(parent), "", IFERROR(parent.path, "?") & "/") & TITLE()'),
];
const LINKED = new Map([
  ['acme', { bucket: 'Suppliers', key: 'Acme', values: { tel: '555', parent: 'group', Fax: '556' } }],
  ['group', { bucket: 'Suppliers', key: 'Group', values: { tel: '100' } }],
  ['loop', { bucket: 'Suppliers', key: 'Loop', values: { parent: 'loop' } }],
  ['gone', null],
]);
const SOURCES: FormulaSources = {
  columnsOf: () => SUPPLIERS,
  linked: (id) => LINKED.get(id),
  today: () => '2027-04-03',
};

function evaluate(formula: string, values: Values = {}, others: readonly ColumnSpec[] = []): FormulaValue {
  const columns = [...PARTS, ...others, formulaColumn('result', formula)];
  return compileFormulas(columns, SOURCES).valueOf('result', { key: 'Bolt', values });
}

function errorOf(...args: Parameters<typeof evaluate>): FormulaError {
  const value = evaluate(...args);
  assert.ok(value instanceof FormulaError, `${args[0]} must evaluate to an error`);
  return value;
}

test('operators and functions give the results of a spreadsheet, with either separator', () => {
  for (const [formula, expected] of SPREADSHEET_CASES)
    for (const written of [formula, ` = ${formula.replaceAll(';', ', ')}`]) {
      const value = evaluate(written);
      assert.equal(value instanceof FormulaError ? value.short : value, expected, written);
    }
  assert.equal(evaluate('"abc" = "ABC"'), true);
  assert.equal(evaluate('"a" = "ä"'), false);
  assert.equal(evaluate('CEILING(-2.5, 2) & FLOOR(-2.5, 2)'), '-2-4');
  assert.equal(evaluate('VALUE("1.234,5 €") + VALUE("1.000", ",")'), 2234.5);
  assert.equal(evaluate('CEILING(-2.5, -2) & FLOOR(-2.5, -2)'), '-4-2');
  assert.equal(errorOf('SQRT(-1)').short, '#NUM!');
  assert.equal(evaluate(' = '), null);
});

test('a date may have a time of day', () => {
  const cases = {
    'YEAR(Due)': 2027,
    'HOUR(Due) & ":" & MINUTE(Due)': '14:30',
    'Due + 1': '2027-04-04 14:30',
    'Due + 10 / 24': '2027-04-04T00:30',
    'Due - 0.75': '2027-04-02T20:30',
    '(Due - start) * 24': 5.5,
    'DAYS(Due, TODAY())': 0,
    'AND(Due = TODAY(), Due > start)': true,
    'MIN(Due, start)': '2027-04-03T09:00',
  };
  for (const [formula, expected] of Object.entries(cases))
    assert.equal(evaluate(formula, { due: '2027-04-03 14:30', start: '2027-04-03T09:00' }), expected, formula);
});

test('a time with a zone has the day and hour that it states, and is an instant beside another one', () => {
  const cases = {
    'AND(at = DATE(2026, 1, 5), at = "2026-01-05", at <= DATE(2026, 1, 5), at < TODAY())': true,
    'AND(at > "2026-01-05", "2026-01-05" < at, at < "2026-01-06", NOT(at > DATE(2026, 1, 5)))': true,
    'AND(Due = DATE(2026, 1, 5), Due > "2026-01-05T23:00", Due < "2026-01-05 23:45")': true,
    'DAY(Due) & " " & HOUR(Due) & ":" & MINUTE(Due)': '5 23:30',
    'AND(at = "2026-01-05T11:00Z", at = "2026-01-05 12:00:00+01", at = "2026-01-05T16:30+0530")': true,
    'AND(Due > "2026-01-06T04:00Z", at < "2026-01-05T11:00:00.5Z")': true,
    'AND(at < "2026-01-05T11:00:00.000000001Z", at <> "2026-01-05T11:00:00.0000001Z")': true,
    '(Due - at) * 24': 17.5,
    'Due + 1': '2026-01-06T23:30:00-05:00',
    'at + 0.75': '2026-01-06T05:00Z',
    'MAX(Due, "2026-01-06T04:00Z")': '2026-01-05T23:30:00-05:00',
    'MIN(at, Due)': '2026-01-05T11:00:00.000Z',
    'at & ""': '2026-01-05T11:00:00.000Z',
    'AND(at > "2026-01", Due < "2027", at > "")': true,
    'ISERROR(DAY("2026-01-05Z")) & ISERROR(DAY("2026-01-05T11:00+24:00"))': 'TRUETRUE',
  };
  const values = { at: '2026-01-05T11:00:00.000Z', due: '2026-01-05T23:30:00-05:00' };
  for (const [formula, expected] of Object.entries(cases)) assert.equal(evaluate(formula, values), expected, formula);
});

test('money is decimal', () => {
  assert.equal(evaluate('price * stock', { price: 19.99, stock: 3 }), 59.97);
  assert.equal(evaluate('1000000.1 - 1000000'), 0.1);
  assert.equal(evaluate('MOD(0.3, 0.1)'), 0);
  assert.equal(evaluate('0 * -1'), 0);
});

test('a name is a field, then a label, in any letter case', () => {
  const values = { price: 2, stock: 5, note: 'M8', tags: ['a', 'b'], Extra: 7 };
  assert.equal(evaluate('[Unit price] * [IN STOCK] + PRICE + extra', values), 19);
  assert.equal(evaluate('[Size [mm]]] & Tags & TITLE() & Name', values), 'M8a, bBoltBolt');
  assert.equal(evaluate('price', { ...values, other: 9 }, [{ field: 'other', label: 'price', kind: 'number' }]), 2);
  assert.equal(evaluate('net * 2', values, [formulaColumn('net', 'price * stock')]), 20);
});

test('a formula reads the columns of linked records', () => {
  const values = { supplier: 'acme' };
  assert.equal(evaluate('Supplier & [Supplier].[Phone] & supplier.Fax & Supplier.Parent.tel', values), 'Acme555556100');
  assert.equal(evaluate('Supplier.path', values), 'Group/Acme');
  assert.equal(evaluate('Supplier.Parent.Phone'), null);
});

test('KEY gives the key of the record or of a linked one, and fails as reading the link does', () => {
  const title: ColumnSpec = { field: 'name', label: 'Name', kind: 'text', role: 'title' };
  const values = { supplier: 'acme', name: 'M8' };
  const formula = 'TITLE() & KEY() & key(Supplier) & KEY(Supplier.Parent)';
  assert.equal(evaluate(formula, values, [title]), 'M8BoltAcmeGroup');
  for (const empty of [{}, { supplier: 'group' }]) assert.equal(evaluate('KEY(Supplier.Parent)', empty), null);
  for (const supplier of ['gone', 'unloaded', ['acme', 'group']]) {
    const [key, link] = [errorOf('KEY(Supplier)', { supplier }), errorOf('Supplier', { supplier })];
    assert.deepEqual([key.code, key.message()], [link.code, link.message()]);
  }
  assert.equal(errorOf('KEY(Supplier.Phone)', values).short, '#VALUE!');
  const mistakes = {
    'KEY(price)': '#VALUE!',
    'KEY(nothing)': '#NAME?',
    'KEY(old)': '#REF!',
    'KEY("acme")': '#VALUE!',
    'KEY(Supplier, Supplier)': '#ARGS!',
  };
  for (const [call, short] of Object.entries(mistakes))
    assert.equal(errorOf(`IFERROR(${call}, 0)`, values).short, short, call);
});

test('a column or field named key keeps its meaning', () => {
  assert.equal(evaluate('key & KEY & [KEY] & KEY()', { key: 'F#' }), 'F#F#F#Bolt');
  assert.equal(evaluate('KEY & KEY(KEY)', { k: 'acme' }, [{ field: 'k', label: 'KEY', kind: 'link' }]), 'AcmeAcme');
  assert.equal(errorOf('KEY').short, '#NAME?');
});

test('an empty cell counts as zero or no text, but an empty date stays empty', () => {
  assert.equal(evaluate('price + 1 & note'), '1');
  assert.equal(evaluate('AND(price = 0, note = "", Due = "", ISBLANK(Due))'), true);
  assert.equal(evaluate('AVERAGE(price, stock)', { stock: 4 }), 4);
  for (const formula of ['Due + 365', 'EDATE(Due, 6)', 'ROUND((TODAY() - Due) / 7)', 'MAX(Due, Due)'])
    assert.equal(evaluate(formula), null, formula);
  assert.equal(evaluate('OR(Due < TODAY(), Due - TODAY() < 7)'), false);
  assert.equal(evaluate('AND(Due < TODAY(), Due - TODAY() = -2, Due = "2027-04-01")', { due: '2027-04-01' }), true);
});

test('each failure is a named error with a message', () => {
  const cases: readonly (readonly [string, Values, string, string])[] = [
    ['Prise * 2', {}, '#NAME?', 'There is no column “Prise”.'],
    ['WENN(1, 2)', {}, '#NAME?', 'Unknown function WENN.'],
    ['IFERROR(ROUND(), 0)', {}, '#ARGS!', 'Wrong number of arguments. Use ROUND(number, [decimals]).'],
    ['price / stock', { price: 1 }, '#DIV/0!', 'The formula divides by zero.'],
    ['price * 2', { price: 'ask' }, '#VALUE!', '“ask” is not a number.'],
    ['price * 2', { price: '1.000' }, '#VALUE!', '“1.000” is not a number.'],
    ['price > 2', { price: 'ask' }, '#VALUE!', '“ask” cannot be compared with “2”.'],
    ['YEAR(Due)', { due: '2027-02-30' }, '#VALUE!', '“2027-02-30” is not a date.'],
    ['price', { price: { net: 1 } }, '#VALUE!', '“Unit price” contains nested data, which a formula cannot use.'],
    ['TODAY() + 1e9', {}, '#NUM!', 'The date is outside the years 1 to 9999.'],
    ['old + 1', { old: 1 }, '#REF!', 'The column “Old” was deleted.'],
    ['Supplier.Phone', { supplier: 'gone' }, '#REF!', 'The row linked in “Supplier” was deleted.'],
    ['Supplier', { supplier: 'later' }, '#N/A', 'The row linked in “Supplier” isn’t available yet.'],
    ['Supplier.Mail', { supplier: 'acme' }, '#NAME?', 'There is no column “Mail”.'],
  ];
  for (const [formula, values, short, message] of cases) {
    const error = errorOf(formula, values);
    assert.deepEqual([error.short, error.message()], [short, message]);
  }
});

test('a message follows the language', (context) => {
  const error = errorOf('1/0');
  context.after(() => useLanguage(() => ENGLISH));
  useLanguage(() => ({ tag: 'de', translations: german }));
  assert.equal(error.message(), 'Die Formel teilt durch null.');
});

test('an error in the text has its place', () => {
  const cases = [
    ['1 +', 3, 'A value is missing here.'],
    ['SUM(1,,2)', 6, 'A value is missing here.'],
    ['SUM(1 2)', 6, 'Unexpected “2”.'],
    ['2 * (1 + 3', 4, 'Missing closing parenthesis.'],
    ['1 & "a""', 4, 'Missing closing quotation mark.'],
    ['[In stock', 0, 'Missing closing bracket after the column name.'],
    ['price * 1,19', 9, 'Use a decimal point, as in 1.5.'],
    ['SUM(1,5; 2)', 5, 'Separate arguments with either commas or semicolons, and use a decimal point in numbers.'],
    ['1 + price.net', 4, '“Unit price” isn’t a link column.'],
  ] as const;
  for (const [formula, from, message] of cases) {
    const error = errorOf(formula);
    assert.deepEqual([error.span?.from, error.message()], [from, message], formula);
  }
});

test('a cycle is named, also through links, and IFERROR does not hide it', () => {
  const others = [formulaColumn('a', 'IFERROR(b, 0)'), formulaColumn('b', 'result + 1')];
  assert.equal(errorOf('1 + a', {}, others).message(), 'Circular reference: result → a → b → result.');
  assert.equal(errorOf('a', {}, [formulaColumn('a', 'a')]).code, 'cycle');
  assert.equal(errorOf('Supplier.path', { supplier: 'loop' }).code, 'cycle');
});

test('names of JavaScript are names like any other', () => {
  for (const name of ['constructor', '__proto__', 'toString', 'globalThis', 'this', 'Supplier.constructor'])
    assert.equal(errorOf(name, { supplier: 'acme' }).code, 'unknown-column', name);
  assert.equal(errorOf('constructor("1")').code, 'unknown-function');
  assert.equal(errorOf('"a".length').code, 'syntax');
  assert.equal(evaluate('valueOf', {}, [{ field: 'valueOf', label: 'v', kind: 'text' }]), null);
  assert.equal(evaluate('__proto__ + 1', JSON.parse('{"__proto__": 1}') as Values), 2);
});

test('length, depth, chains, steps and text are bounded', () => {
  const nested = (depth: number, inner: string): string => `${'-ABS('.repeat(depth)}${inner}${')'.repeat(depth)}`;
  const chain = (length: number, formula: (next: string) => string): ColumnSpec[] =>
    Array.from({ length }, (_, at) => formulaColumn(`c${at}`, at === length - 1 ? '1' : formula(`c${at + 1}`)));
  const limitOf = (...args: Parameters<typeof evaluate>): string => errorOf(...args).message();

  assert.equal(evaluate(`1${'+1'.repeat(LENGTH_MAX / 2 - 1)}`), LENGTH_MAX / 2);
  assert.match(limitOf('1'.repeat(LENGTH_MAX + 1)), /characters/);
  assert.match(limitOf(nested(DEPTH_MAX + 1, '1')), /levels/);
  assert.equal(
    evaluate(
      'c0',
      {},
      chain(CHAIN_MAX - 1, (next) => nested(DEPTH_MAX, next)),
    ),
    -1,
  );
  assert.match(
    limitOf(
      'c0',
      {},
      chain(5_000, (next) => next),
    ),
    /chain/,
  );
  assert.match(
    limitOf(
      'IFERROR(c0, 0)',
      {},
      chain(18, (next) => Array(9).fill(next).join('+')),
    ),
    /steps/,
  );
  assert.match(limitOf('LEN(note)', { note: 'a'.repeat(1e6) }), /steps/);
  assert.match(limitOf('SUBSTITUTE(note, "a", note)', { note: 'a'.repeat(50_000) }), /Text in a formula is limited/);
  assert.match(limitOf('note & note', { note: 'a'.repeat(6_000) }), /Text in a formula is limited/);
});

test('the reference lists exactly the functions, with their parameters', async () => {
  const page = await readFile(new URL('../../../../../docs/reference/formulas.md', import.meta.url), 'utf8');
  const listed = Array.from(page.matchAll(/^\| `([A-Z]+\(.*?\))` \|/gm), ([, signature]) => signature);
  assert.deepEqual(listed, FUNCTION_NAMES.map(signatureOf));
});
