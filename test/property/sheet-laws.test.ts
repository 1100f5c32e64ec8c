/** Exports random tables as the window does, edits them as in a spreadsheet, and imports them again. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ColumnSpec, DeclaredKind } from '../../main/contract/index.ts';
import { exportTable, withoutKeys, writeTable } from '../../main/exchange/sheets/index.ts';
import { importNow } from '../../main/exchange/sheets/sheet-job.ts';
import { CalendarDate, cellToText, type Cell } from '../../main/shared/fields/cell.ts';
import { isEmptyValue } from '../../main/shared/fields/column-types.ts';
import { hiddenSuffix, shownTitle, storedTitle } from '../../main/shared/meaning/rows.ts';
import { loneMember, putRecord } from '../unit/main/data/columns/lone-member.ts';
import { useInlineWorkers } from '../members/use-inline-workers.ts';

await useInlineWorkers();

/** Each import of a workbook starts a thread. */
const RUNS = { csv: 10, xlsx: 2 };
const TITLE: ColumnSpec = { field: 'name', label: 'Name', kind: 'text', role: 'title' };
const TITLES = ['Bolt', 'bolt', 'DMEM/F-12', 'Total', '007', '=Nut', 'Säge, "fein"', 'v1.2', '2026-03-04', '😀', 'yes'];
const CHOICES = ['Open', 'nuts', 'bolts', 'nuts, bolts', '1'];

const member = await loneMember();
const SHOPS = { 'Acme ~0123456789ab': 'Nord A/S', 'Other ~ba9876543210': 'Acme', Plain: '12' };
await member.call('setColumns', { bucket: 'shops', columns: [TITLE] });
for (const [key, name] of Object.entries(SHOPS)) await putRecord(member, 'shops', key, { name });
const { ids } = await member.call('recordIds', { bucket: 'shops', keys: Object.keys(SHOPS) });

/** A stored value, and the cell that a person enters for it. */
type Sample = readonly [value: unknown, cell: Cell];
const plain = (...cells: Cell[]): Sample[] => cells.map((cell) => [cell, cell]);
const KINDS: Record<DeclaredKind | 'body', readonly [Partial<ColumnSpec>, readonly Sample[]]> = {
  text: [{}, plain('a', 'A', '0042', '1.10', 'no', '=1+1', "'x", 'a;b,"c"', ' padded ', '24.03.26', 'two\nlines')],
  body: [{ kind: 'text', role: 'body', hidden: true }, plain('# Plan\n\n- [ ] "a"\n', '- b\\c')],
  // A CSV cell such as `1.234` is left out: an import reports it as ambiguous.
  number: [{}, plain(0, -2, 1.5, 1.2345, 1234, 0.001, 123_456_789.25)],
  money: [{ currency: 'EUR' }, plain(0, 2.5, -4.99, 1200)],
  count: [{}, plain(0, 3, -1, 1000)],
  date: [{}, ['2027-03-04', '2027-04-03', '1999-12-31', '2027-03-04T14:30'].map((iso) => [iso, new CalendarDate(iso)])],
  boolean: [{}, [...plain(true, false), [true, 'yes']]],
  choice: [{ choices: CHOICES }, [...plain(...CHOICES), ['Open', 'OPEN ']]],
  choices: [
    { choices: CHOICES },
    [
      [['1'], '1'],
      [['nuts, bolts'], 'nuts, bolts'],
      [['nuts', 'bolts'], 'nuts; bolts'],
      [['Open', 'nuts, bolts'], 'open, nuts, bolts'],
    ],
  ],
  person: [{}, plain('Ada', 'Lee, Ben')],
  link: [{ folder: 'shops' }, Object.values(SHOPS).map((title, at) => [ids[at], title])],
  file: [{}, plain('[a b.pdf](files/a%20b.pdf)', '![](a.png)')],
  formula: [{ formula: 'TITLE() & " from " & link' }, []],
};
const COLUMNS = Object.entries(KINDS).map(([field, [spec]]) => ({ field, label: `My ${field}`, kind: field, ...spec }));

const samples = Object.fromEntries(
  Object.entries(KINDS).map(([field, [, all]]) => [field, fc.constantFrom(...all, ...plain(null))]),
);
const anyTitle = fc.constantFrom(...TITLES);
const anyRow = fc.record({
  title: anyTitle,
  /** `undefined` for a row that is added in the spreadsheet. */
  stored: fc.option(fc.record(samples), { nil: undefined, freq: 3 }),
  changed: fc.option(fc.record(samples, { requiredKeys: [] }), { nil: {} }),
  retitled: fc.option(anyTitle, { nil: undefined, freq: 2 }),
  place: fc.nat(),
});
type Row = typeof anyRow extends fc.Arbitrary<infer Value> ? Value : never;
type Values = Record<string, unknown>;

const filled = (values: Values): Values =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => !isEmptyValue(value)));
const valuesOf = (row: Partial<Record<string, Sample>>): Values =>
  Object.fromEntries(Object.entries(row).map(([field, sample]) => [field, sample?.[0]]));
const inOrder = (rows: readonly Values[]): string[] =>
  rows.map((row) => JSON.stringify(filled(row), Object.keys(row).sort())).sort();

let tables = 0;

async function assertReturnsAsEdited(rows: readonly Row[], format: 'csv' | 'xlsx', isTitled: boolean): Promise<void> {
  const bucket = `table${(tables += 1)}`;
  const { columns } = await member.call('setColumns', { bucket, columns: isTitled ? [TITLE, ...COLUMNS] : COLUMNS });
  const keyOf = (row: Row): string =>
    storedTitle(row.title) + (isTitled ? hiddenSuffix(String(rows.indexOf(row)).padStart(12, 'a')) : '');
  const old = rows.filter(({ stored }) => stored !== undefined);
  const only = old.map(keyOf);
  for (const row of old)
    await putRecord(
      member,
      bucket,
      keyOf(row),
      filled({ ...(isTitled && { name: row.title }), ...valuesOf(row.stored ?? {}) }),
    );

  const sheet = await withoutKeys((await exportTable(member.engine(), bucket, { only, titles: true })).rows);
  const [heading = [], ...lines] = sheet;
  assert.doesNotMatch(lines.flat().map(cellToText).join(), /\u2215| ~[\da-f]{12}/);
  const importOf = async (body: readonly (readonly Cell[])[]): Promise<number> => {
    const file = await buffer(writeTable({ ...sheet, [Symbol.iterator]: () => [heading, ...body].values() }, format));
    const options = {
      bucket,
      contentType: '',
      dryRun: false,
      titles: true,
      keepsLater: true,
      totalRow: 'keep',
      onConflict: 'overwrite',
    } as const;
    const { failures, written } = await importNow(
      { engine: member.engine(), runner: member.session().sheets },
      file,
      '',
      options,
    );
    assert.deepEqual(failures, []);
    return written;
  };
  assert.equal(await importOf(lines), 0, 'an unedited export changes nothing');

  // Without a title column, a title is a key, so a new title must be free.
  const titleOf = (row: Row): string => {
    const { title, retitled = title } = row;
    const isTaken = rows.some((other) => other !== row && [other.title, other.retitled].includes(retitled));
    return isTitled || !isTaken ? retitled : `${retitled} no. ${rows.indexOf(row)}`;
  };
  const idsOf = async (keys: string[]) =>
    keys.length === 0 ? [] : (await member.call('recordIds', { bucket, keys })).ids;
  const oldIds = await idsOf(only);
  const edited = rows
    .toSorted((a, b) => a.place - b.place)
    .map((row) => {
      const cells = [...(lines[old.indexOf(row)] ?? heading.map(() => null))];
      cells[isTitled ? heading.indexOf(TITLE.label) : 0] = titleOf(row);
      for (const [field, sample] of Object.entries<Sample | undefined>(row.changed))
        cells[heading.indexOf(`My ${field}`)] = sample?.[1] ?? null;
      return cells;
    });
  await importOf(edited);

  const found: Values[] = [];
  for (const { key } of (await member.call('keys', { bucket })).keys)
    for (const { value } of (await member.call('get', { bucket, key })).siblings)
      found.push({
        key: only[oldIds.indexOf((await idsOf([key]))[0] ?? '')] ?? null,
        ...(!isTitled && { name: shownTitle(key) }),
        ...JSON.parse(value ?? ''),
      });
  const wanted = rows.map((row) => ({
    key: row.stored && keyOf(row),
    name: titleOf(row),
    ...valuesOf({ ...row.stored, ...row.changed }),
  }));
  assert.deepEqual(inOrder(found), inOrder(wanted));
  assert.deepEqual((await member.call('columns', { bucket })).columns, columns);
}

for (const format of ['csv', 'xlsx'] as const)
  for (const isTitled of [true, false])
    // @tier ci, portable
    test(`an edited ${format} export returns as edited, ${isTitled ? 'with' : 'without'} a title column`, async () => {
      const size = { minLength: format === 'csv' ? 1 : 8, maxLength: 10 };
      const table = isTitled
        ? fc.array(anyRow, size)
        : fc.uniqueArray(anyRow, { ...size, selector: ({ title }) => title });
      await fc.assert(
        fc.property(table, (rows) => assertReturnsAsEdited(rows, format, isTitled)),
        { seed: 1, numRuns: RUNS[format], endOnFailure: true },
      );
    });

test('a link cell has the current title, and for programs the key and a warning', async () => {
  await member.call('setColumns', { bucket: 'parts', columns: COLUMNS.filter(({ kind }) => kind === 'link') });
  await putRecord(member, 'parts', 'DMEM\u2215F-12', { link: ids[0] });
  const exportOf = async (titles: boolean) => {
    const { rows, hasStoredNames } = await exportTable(member.engine(), 'parts', { titles });
    return [[...rows][1]?.slice(0, 2), hasStoredNames];
  };
  assert.deepEqual(await exportOf(true), [['DMEM/F-12', 'Nord A/S'], undefined]);
  assert.deepEqual(await exportOf(false), [['DMEM\u2215F-12', 'Acme ~0123456789ab'], true]);
});
