/** The cells of declared columns are read as typed text. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import { importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { loneMember } from '../../data/columns/lone-member.ts';

const member = await loneMember();

const declare = (bucket: string, spec: Partial<ColumnSpec>) =>
  member.call('setColumns', { bucket, columns: [{ field: 'Item' }, { field: 'v', ...spec }] });

async function take(bucket: string, cells: readonly string[], options: Partial<SheetImport> = {}) {
  const file = Buffer.from(`Item,v\n${cells.map((cell, at) => `r${at},"${cell}"\n`).join('')}`);
  const report = await importSheet(member.engine(), file, {
    bucket,
    contentType: 'text/csv',
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
  assert.deepEqual(report.failures, []);
  const records = await Promise.all(cells.map((_, at) => member.call('get', { bucket, key: `r${at}` })));
  return {
    report,
    values: records.map(({ siblings }) => JSON.parse(siblings[0]?.value ?? '{}').v),
    codes: report.warnings.map(({ code }) => code).toSorted(),
    choices: (await member.call('columns', { bucket })).columns[1]?.choices,
  };
}

test('a column of dates reads short years, spaces and names of months', async () => {
  await declare('dates', { kind: 'date' });
  const cells = ['24.03.26', '15. 2. 2027', '15-Feb-27', '1.1.35', 'soon'];
  const { values, codes } = await take('dates', cells);
  assert.deepEqual(values, ['2026-03-24', '2027-02-15', '2027-02-15', '2035-01-01', 'soon']);
  assert.deepEqual(codes, ['AMBIGUOUS_DATE', 'LEFT_AS_TEXT']);
  const { report } = await take('dates', cells);
  assert.deepEqual([report.written, report.warned], [0, 0]);
  assert.deepEqual((await take('dates', ['1.1.36'])).values, ['2036-01-01']);
});

test('an ambiguous date or number stays text with a warning, and the order of day and month is asked for', async () => {
  for (const bucket of ['either', 'answered']) await declare(bucket, { kind: 'date' });
  const { values, codes, report } = await take('either', ['03/04/26']);
  assert.deepEqual([values, codes, report.columns[1]?.isEitherDate], [['03/04/26'], ['AMBIGUOUS_DATE'], true]);
  const answered = await take('answered', ['03/04/26'], { choices: new Map([['v', { dayOrder: 'month-first' }]]) });
  assert.deepEqual([answered.values, answered.codes], [['2026-03-04'], []]);
  await declare('thousands', { kind: 'number' });
  const number = await take('thousands', ['1,234'], { titles: true });
  assert.deepEqual([number.values, number.codes], [['1,234'], ['AMBIGUOUS_NUMBER', 'NOT_A_NUMBER']]);
});

test('a chosen decimal mark decides in new and in declared columns', async () => {
  for (const decimalMark of ['.', ','] as const) {
    await declare(`declared ${decimalMark} mark`, { kind: 'number' });
    const options = { titles: true, readsAmounts: true, choices: new Map([['v', { decimalMark }]]) };
    for (const column of ['declared', 'new']) {
      const { values, codes } = await take(`${column} ${decimalMark} mark`, ['1,234', '2,500'], options);
      assert.deepEqual([values, codes], [decimalMark === '.' ? [1234, 2500] : [1.234, 2.5], []]);
    }
  }
});

test('a column of ticks reads yes and no', async () => {
  await declare('ticks', { kind: 'boolean' });
  const cells = ['yes', 'No', 'ja', 'maybe'];
  const { values, codes } = await take('ticks', cells);
  assert.deepEqual([values, codes], [[true, false, true, 'maybe'], ['LEFT_AS_TEXT']]);
  assert.equal((await take('ticks', cells)).report.written, 0);
});

test('case and spacing repeat no declared choice', async () => {
  await declare('states', { kind: 'choice', choices: ['Open'] });
  const cells = ['open', 'Open ', 'OPEN', 'Done ', 'Done', 'mW', 'MW'];
  const { values, choices } = await take('states', cells, { titles: true });
  assert.deepEqual(values, ['Open', 'Open', 'Open', 'Done', 'Done', 'mW', 'MW']);
  assert.deepEqual(choices, ['Open', 'Done', 'mW', 'MW']);
  assert.equal((await take('states', cells)).report.written, 0);
});

test("a program's new choices may differ only in case", async () => {
  await declare('units', { kind: 'choice', choices: ['Open'] });
  const { values, choices } = await take('units', ['open', 'Open ', 'OPEN', 'mW', 'MW']);
  assert.deepEqual(values, ['Open', 'Open', 'Open', 'mW', 'MW']);
  assert.deepEqual(choices, ['Open', 'mW', 'MW']);
  await declare('unit lists', { kind: 'choices', choices: ['kW'] });
  assert.deepEqual((await take('unit lists', ['mW, MW, KW'])).values, [['mW', 'MW', 'kW']]);
});

test('each spelling that takes the letter case of a declared choice gets a warning', async () => {
  for (const titles of [false, true])
    for (const kind of ['choice', 'choices'] as const) {
      const bucket = `power ${kind} ${titles}`;
      await declare(bucket, { kind, choices: ['mW', 'Not set'] });
      const { report } = await take(bucket, ['mW ', 'Not  set', 'not set', 'MW', 'MW', 'kW'], { titles });
      assert.deepEqual(
        report.warnings.map(({ row, code }) => `${row} ${code}`),
        ['4 READ_AS_CHOICE', '5 READ_AS_CHOICE'],
      );
      assert.match(report.warnings[1]?.message ?? '', /"MW".*"mW"/);
      const edited = await take(bucket, ['MW'], { titles, keyColumn: 'Item' });
      assert.deepEqual([edited.report.written, edited.codes], [0, ['READ_AS_CHOICE']]);
    }
  assert.deepEqual((await take('power choices true', ['mW, MW'])).codes, ['READ_AS_CHOICE']);
  await declare('both', { kind: 'choice', choices: ['mW', 'MW'] });
  const { values, codes } = await take('both', ['MW', 'mW']);
  assert.deepEqual([values, codes], [['MW', 'mW'], []]);
});

test('a corrected date with a short year stays in its century', async () => {
  await declare('born', { kind: 'date' });
  await take('born', ['1935-01-01', '2035-01-01']);
  assert.deepEqual((await take('born', ['02.01.35', '02.01.35'])).values, ['1935-01-02', '2035-01-02']);
});

test('a date that may begin with its year gets a warning', async () => {
  await declare('hyphens', { kind: 'date' });
  assert.deepEqual((await take('hyphens', ['26-03-24'])).codes, ['AMBIGUOUS_DATE']);
});

test("with titles, a person's name is composed as the names of the team are", async () => {
  for (const titles of [false, true]) {
    await declare(`people ${titles}`, { kind: 'person' });
    const { values } = await take(`people ${titles}`, ['Zoe\u0308'], { titles });
    assert.deepEqual(values, [titles ? 'Zo\u00EB' : 'Zoe\u0308']);
  }
});

test('a choice with a comma stays whole beside a new choice', async () => {
  await declare('tags', { kind: 'choices', choices: ['nuts, bolts'] });
  const { values, choices } = await take('tags', ['nuts, bolts', 'glue, Nuts, bolts']);
  assert.deepEqual(values, [['nuts, bolts'], ['glue', 'nuts, bolts']]);
  assert.deepEqual(choices, ['nuts, bolts', 'glue']);
});

test('a repeated amount is a number, but a program keeps a repeated version', async () => {
  assert.deepEqual((await take('fees', ['0.00', '0.00'])).values, [0, 0]);
  assert.deepEqual((await take('versions', ['1.10', '1.10'])).values, ['1.10', '1.10']);
  assert.deepEqual((await take('prices', ['2.50', '2.50'], { readsAmounts: true })).values, [2.5, 2.5]);
});

test('new and inferred columns read typed spellings only with titles', async () => {
  for (const titles of [false, true]) {
    await declare(`inferred ${titles}`, { kind: 'date', inferredKind: 'date' });
    for (const bucket of [`inferred ${titles}`, `new ${titles}`])
      assert.deepEqual((await take(bucket, ['15-Feb-27'], { titles })).values, [titles ? '2027-02-15' : '15-Feb-27']);
  }
});
