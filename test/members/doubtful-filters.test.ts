/** A query says when its filter cannot be meant, and what was probably meant. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec, Params } from '../../main/contract/index.ts';
import { importSheet } from '../../main/exchange/sheets/index.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'Stock';
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'due', label: 'Due', kind: 'date' },
  { field: 'ok', label: 'Ok', kind: 'boolean' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'n', label: 'In stock', kind: 'number' },
  { field: 'state', label: 'State', kind: 'choice', choices: ['Open', 'Done'] },
  { field: 'shop', label: 'Shop', kind: 'link', folder: 'Shops' },
  { field: 'next', label: 'Next', kind: 'formula', formula: 'due + 7' },
  { field: 'a', label: 'Note', kind: 'text' },
  { field: 'b', label: 'Note', kind: 'text' },
];

async function stock(t: TestContext, columns = COLUMNS) {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('setColumns', { bucket, columns });
  await ada.call('setColumns', { bucket: 'Shops', columns: [{ field: 'o', label: 'Online', kind: 'boolean' }] });
  const puts = Object.entries({
    bolt: { due: '2027-03-04', ok: true, price: 2, n: 5, state: 'Open' },
    nut: { due: '2027-03-25', ok: false, price: 9, n: 0, state: 'Done' },
  }).map(([key, values]) => ({ key, value: JSON.stringify(values), contentType: 'application/json' }));
  await ada.call('batch', { bucket, puts });
  const query = async (asked: Omit<Params<'queryRecords'>, 'bucket'>) => {
    const { records, warnings } = await ada.call('queryRecords', { bucket, ...asked });
    const said = new Map(warnings.map(({ code, message }) => [code, message]));
    return { keys: records.map(({ key }) => key).join(), said };
  };
  return { team, ada, query };
}

const meantIn = (message = ''): string | undefined => message.split('Suggested formula: ')[1];

for (const columns of [COLUMNS, []])
  // @tier ci, portable
  test(`a doubtful filter keeps its result and warns, with ${columns.length} declared columns`, TIMEOUT, async (t) => {
    const { query } = await stock(t, columns);
    for (const [where, found, meant] of [
      ['Due = 2027-03-04', '', 'Due = "2027-03-04"'],
      ['Ok = "yes"', '', 'Ok = TRUE'],
      ['1 < Price < 3', 'bolt,nut', 'AND(1 < Price, Price < 3)'],
      ['"25.03.2027" > Due', '', '"2027-03-25" > Due'],
      ['Due <> 3/25/2027', 'bolt,nut', 'Due <> "2027-03-25"'],
      ['2027-03-01 < Due < 2027-03-09', '', 'AND("2027-03-01" < Due, Due < "2027-03-09")'],
      ['AND(Ok = "ja"; 1 < Price < 3)', '', 'AND(Ok = TRUE; AND(1 < Price; Price < 3))'],
      ['State = "Open" & Price = 2', '', 'AND(State = "Open", Price = 2)'],
      ['AND(Ok, Price < 2,5)', '', 'AND(Ok, Price < 2.5)'],
    ] as const) {
      const { keys, said } = await query({ where });
      assert.deepEqual([keys, meantIn(said.get('DOUBTFUL_FILTER'))], [found, meant], where);
      assert.deepEqual(await query({ where: meant }), { keys: 'bolt', said: new Map() }, meant);
    }
  });

test('a value is judged by the kind of its column, and an ambiguous one gets no suggestion', TIMEOUT, async (t) => {
  const { ada, query } = await stock(t);
  for (const [where, message] of [
    ['Shop.Online = "no"', /Shop\.Online = FALSE$/],
    ['Next = "25.3.2027"', /Next = "2027-03-25"$/],
    ['State = "Open "', /State = "Open"$/],
    ['"In stock" = 5', /\[In stock\] = 5$/],
    ['State = "Closed"', /Valid choices: Open, Done\.$/],
    ['Due = "03/04/2027"', /is a date.*"2027-12-31"\.$/],
    ['Due = 2027', /is a date.*"2027-12-31"\.$/],
    ['Price = "1.000"', /is a number.*1234\.5\.$/],
  ] as const)
    assert.match((await query({ where })).said.get('DOUBTFUL_FILTER') ?? '', message, where);
  const sound = ['Due = ""', 'Ok = 1', 'Price > 1 = Ok', 'Price = "2 €"', 'State = "open"', 'n < 2027 - 3 - 4'];
  for (const where of [...sound, 'Due - TODAY() < 7', 'IF(n>1,5,0)', 'Due < "2027-03-04" + 1', 'a = "Price"'])
    assert.deepEqual((await query({ where })).said, new Map(), where);
  const filters = [{ field: 'price', kind: 'numbers', from: 3, to: 1 }] as const;
  await ada.call('setViews', { bucket, views: [{ id: 'v', name: 'V', layout: 'table', filters }] });
  assert.match((await query({ view: 'V' })).said.get('DOUBTFUL_FILTER') ?? '', /“Price” ends before it starts/);
});

test('a filter reads a time with a zone as a date', TIMEOUT, async (t) => {
  const { ada, query } = await stock(t, []);
  const value = JSON.stringify({ at: '2026-01-25T11:00:00.000Z' });
  const puts = ['a', 'b'].map((key) => ({ key, value, contentType: 'application/json' }));
  await ada.call('batch', { bucket, puts });
  for (const where of ['at = DATE(2026, 1, 25)', 'at = "2026-01-25"', 'at > "2026-01-25T11:30+01:00"']) {
    const { keys, said } = await query({ where });
    assert.deepEqual([keys, said.get('DOUBTFUL_FILTER')], ['a,b', undefined], where);
  }
  const { said } = await query({ where: 'at = "25.01.2026"' });
  assert.equal(meantIn(said.get('DOUBTFUL_FILTER')), 'at = "2026-01-25"');
});

// @tier ci
test('a comparison with two readings keeps its result, and suggests the other reading', TIMEOUT, async (t) => {
  const { ada, query } = await stock(t, [
    ...COLUMNS,
    { field: 'at', label: 'At', kind: 'text' },
    { field: 'customer', label: 'Customer', kind: 'link', folder: 'Customers' },
  ]);
  const put = (table: string, key: string, values: object) =>
    ada.call('batch', {
      bucket: table,
      puts: [{ key, value: JSON.stringify(values), contentType: 'application/json' }],
    });
  const title = { field: 'f', label: 'Firm', kind: 'text', role: 'title' } as const;
  await ada.call('setColumns', {
    bucket: 'Customers',
    columns: [title, { field: 'name', label: 'Name', kind: 'text' }],
  });
  const customers = ['Meier', 'Meier (2)'];
  for (const key of customers) await put('Customers', key, { f: 'Meier', name: 'Eva' });
  for (const key of ['Meier', 'Meier ~0123456789ab']) await put('Shops', key, {});
  const { ids } = await ada.call('recordIds', { bucket: 'Customers', keys: customers });
  const { ids: shops } = await ada.call('recordIds', { bucket: 'Shops', keys: ['Meier', 'Meier ~0123456789ab'] });
  await put(bucket, 'x', { customer: ids[0], shop: shops[0], at: '2026-01-30T10:00:00.000Z', a: '2026-01-31' });
  await put(bucket, 'y', { customer: ids[1], shop: shops[1], at: '2026-01-31T10:00:00.000Z', a: '2026-01-31' });
  for (const key of ['bolt', 'nut']) await ada.call('deleteRecord', { bucket, key });

  for (const [where, found, meant, foundByMeant] of [
    ['customer = "Meier"', 'x', 'customer.[f] = "Meier"', 'x,y'],
    ['"Meier" <> (Customer)', 'y', '"Meier" <> (Customer.[f])', ''],
    ['Shop = "Meier"', 'x', 'Shop.[Name] = "Meier"', 'x,y'],
    ['at <= "2026-01-31"', 'x', 'at <= DATE(2026, 1, 31)', 'x,y'],
    ['"2026-01-31" < at', 'y', 'DATE(2026, 1, 31) < at', ''],
    ['at <= a', 'x', 'at <= (a) + 0', 'x,y'],
    ['AND(at > "2026-01-30"; at <= "2026-01-31")', 'x', 'AND(at > DATE(2026; 1; 30); at <= DATE(2026; 1; 31))', 'y'],
  ] as const) {
    const { keys, said } = await query({ where });
    assert.deepEqual([keys, meantIn(said.get('DOUBTFUL_FILTER'))], [found, meant], where);
    assert.deepEqual(await query({ where: meant }), { keys: foundByMeant, said: new Map() }, meant);
  }
  const clear = ['KEY(customer) = "Meier"', 'customer = "Meier (2)"', 'at >= "2026-01-31"', 'at < "2026-01-31"'];
  for (const where of [...clear, 'at <= "2026-02-01"'])
    assert.deepEqual((await query({ where })).said, new Map(), where);
});

test('a refused filter is answered with the formula that was probably meant', TIMEOUT, async (t) => {
  const { query } = await stock(t);
  for (const [where, meant] of [
    ['Price == 2', 'Price = 2'],
    ['Price != 9', 'Price <> 9'],
    ['Price > 1 and Price =< 3', 'AND(Price > 1, Price <= 3)'],
    ['State = “Open”', 'State = "Open"'],
    ['State = „Open“ und a <> "x == y and z"', 'AND(State = "Open", a <> "x == y and z")'],
    ["Ok == 'yes'", 'Ok = TRUE'],
    ['n > 9 || Ok && !(n = 0 or n = 1)', 'OR(n > 9, AND(Ok, NOT((OR(n = 0, n = 1)))))'],
    ['IF(Ok AND (n > 1); 1; 0)', 'IF(AND(Ok; (n > 1)); 1; 0)'],
    ['In stock ≥ 1', '[In stock] >= 1'],
    ['Due < 25.03.2027', 'Due < "2027-03-25"'],
    ['State = Open', 'State = "Open"'],
    ['Ok = yes', 'Ok = TRUE'],
    ['Price < Typo', undefined],
  ] as const) {
    const message = await query({ where }).then(
      () => assert.fail(where),
      (error: Error) => error.message,
    );
    assert.equal(meantIn(message), meant, where);
    if (meant !== undefined) assert.deepEqual(await query({ where: meant }), { keys: 'bolt', said: new Map() });
  }
  await assert.rejects(query({ where: 'State == "Closed"' }), /Suggested formula: State = "Closed"$/);
});

test('a name that several columns have is reported with their fields', TIMEOUT, async (t) => {
  const { team, ada, query } = await stock(t);
  for (const asked of [{ where: 'Note = ""' }, { sort: 'note' }, { fields: 'Note' }])
    assert.match((await query(asked)).said.get('AMBIGUOUS_COLUMN') ?? '', /\[a\], \[b\]/);
  await assert.rejects(ada.call('setExpiry', { bucket, field: 'note', dryRun: true }), /"a" or "b"/);
  const request = { bucket, contentType: 'text/csv', dryRun: true };
  const report = await team.run(importSheet(ada.member.dispatch.engine(), Buffer.from('key,Note\nbolt,x\n'), request));
  assert.match(report.warnings?.find(({ code }) => code === 'AMBIGUOUS_COLUMN')?.message ?? '', /a, b/);
});
