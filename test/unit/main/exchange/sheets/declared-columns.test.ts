/** Spreadsheets and declared columns, at one real member. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import writeWorkbookFile from 'write-excel-file/node';
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import {
  exportTable,
  importSheet,
  withoutKeys,
  writeTable,
  type SheetImport,
} from '../../../../../main/exchange/sheets/index.ts';
import { COLUMNS_BUCKET } from '../../../../../p2p/index.ts';
import { loneMember, putRecord } from '../../data/columns/lone-member.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const member = await loneMember();

const take = (bucket: string, file: string | Buffer, options: Partial<SheetImport> = {}) =>
  importSheet(member.engine(), Buffer.from(file), {
    bucket,
    contentType: 'text/csv',
    dryRun: false,
    onConflict: 'overwrite',
    ...options,
  });
const columnsOf = async (bucket: string) => (await member.call('columns', { bucket })).columns;
const kindsOf = async (bucket: string) =>
  (await columnsOf(bucket)).map(({ field: _, label: __, inferredKind: ___, ...kind }) => kind);
const declare = (bucket: string, columns: readonly Partial<ColumnSpec>[]) =>
  member.call('setColumns', { bucket, columns });
const idOf = async (bucket: string, key: string) => (await member.call('recordIds', { bucket, keys: [key] })).ids[0];
const fileOf = async (bucket: string, format: 'csv' | 'xlsx') =>
  buffer(writeTable((await exportTable(member.engine(), bucket)).rows, format));
const csvOf = async (bucket: string) =>
  String(await fileOf(bucket, 'csv'))
    .slice(1)
    .split('\r\n')
    .slice(0, -1);

async function recordOf(bucket: string, key: string): Promise<Record<string, unknown>> {
  return JSON.parse((await member.call('get', { bucket, key })).siblings[0]?.value ?? 'null');
}

async function assertRoundTrips(bucket: string): Promise<void> {
  const schemaVersion = async () => (await member.call('get', { bucket: COLUMNS_BUCKET, key: bucket })).context;
  const before = await schemaVersion();
  const { rows } = await exportTable(member.engine(), bucket);
  for (const table of [rows, await withoutKeys(rows)])
    for (const format of ['csv', 'xlsx'] as const) {
      const { written, failures, warnings } = await take(bucket, await buffer(writeTable(table, format)));
      assert.deepEqual([written, failures, warnings], [0, [], []], format);
    }
  assert.equal(await schemaVersion(), before);
}

test('12.50 is a number with two decimals, and a number cell in Excel', async () => {
  const file = 'item,price\nsaw,12.50\nglue,3.20\ntape,1.99\n';
  assert.equal((await take('prices', file, { dryRun: true })).declared?.length, 2);
  assert.deepEqual(await columnsOf('prices'), []);
  const { columns } = await take('prices', file);
  assert.deepEqual(columns[1], { name: 'price', kind: 'number' });
  assert.deepEqual(await recordOf('prices', 'saw'), { item: 'saw', price: 12.5 });
  assert.deepEqual(await columnsOf('prices'), [
    { field: 'item', label: 'item', kind: 'text', inferredKind: 'text' },
    { field: 'price', label: 'price', kind: 'number', decimals: 2, inferredKind: 'number' },
  ]);
  assert.equal((await csvOf('prices'))[2], 'saw,saw,12.50');
  const parts = unzipSync(await fileOf('prices', 'xlsx'));
  assert.match(strFromU8(parts['xl/worksheets/sheet1.xml'] ?? assert.fail()), /<c r="C3" s="5"><v>12.5<\/v>/);
  assert.match(strFromU8(parts['xl/styles.xml'] ?? assert.fail()), /numFmtId="165" formatCode="#,##0.00"/);
  assert.equal((await take('prices', file)).written, 0);
  await assertRoundTrips('prices');
});

test('an import proposes money, choices, dates and booleans, and leaves codes and mixed units as text', async () => {
  const rows = ['Shed', 'Van', 'Shed', 'Van', 'Shed'].map(
    (place, at) =>
      `T${at};1.24${at},50 €;${place};2${at}.03.2027;WAHR;1.${at * 5};00${at};${at} ${at < 2 ? 'EUR' : 'CHF'};${at} PCS;$1,25${at}`,
  );
  const file = ['Tool;Price;Place;Due;Own;Version;Code;Mixed;Pack;Cost', ...rows].join('\n');
  await take('tools', file, { readsAmounts: true });
  const text = { kind: 'text' };
  assert.deepEqual(await kindsOf('tools'), [
    text,
    { kind: 'money', currency: 'EUR' },
    { kind: 'choice', choices: ['Shed', 'Van'] },
    { kind: 'date' },
    { kind: 'boolean' },
    ...[text, text, text, text],
    { kind: 'money', currency: 'USD' },
  ]);
  const { Price, Version, Cost } = await recordOf('tools', 'T2');
  assert.deepEqual([Price, Version, Cost], [1242.5, '1.10', 1252]);
  assert.equal((await take('tools', file)).written, 0);
  await assertRoundTrips('tools');
  await take('tools of a program', file);
  assert.equal((await recordOf('tools of a program', 'T2'))['Price'], '1.242,50 €');
});

// @tier ci
test('the number format of a workbook gives the currency and the decimals', async () => {
  const formats = ['#,##0.00\\ [$€-407]', '"£"#,##0', '[$CHF]\\ 0.000', '0.0', '0.0%', '[$R$-416]\\ 0.00', '0.0#'];
  const row = (name: string) => [{ value: name }, ...formats.map((format) => ({ value: 1.5, format }))];
  const head = ['Name', ...formats.map((_, at) => `F${at}`)].map((value) => ({ value }));
  await take('formats', await writeWorkbookFile([head, row('a'), row('b')]).toBuffer());
  const kinds = [
    { kind: 'money', currency: 'EUR' },
    { kind: 'money', currency: 'GBP' },
    { kind: 'money', currency: 'CHF', decimals: 3 },
    { kind: 'number', decimals: 1 },
    { kind: 'number' },
    { kind: 'money', currency: 'BRL' },
    { kind: 'number' },
  ];
  assert.deepEqual((await kindsOf('formats')).slice(1), kinds);
  await take('formats again', await fileOf('formats', 'xlsx'));
  assert.deepEqual((await kindsOf('formats again')).slice(1), kinds);
  await assertRoundTrips('formats');
});

// @tier ci
test('the user can choose any stored kind, and the undo takes the columns back', async () => {
  const kinds = { Stock: 'count', Tags: 'choices', Who: 'person', Cost: 'money' } as const;
  const columns = Object.entries(kinds).map(([name, kind]) => ({ name, kind }));
  const { id } = await member.call('openSheetImport', { name: 'a.csv', bucket: 'chosen', dryRun: false, columns });
  const file = Buffer.from('Item;Stock;Tags;Who;Cost\nsaw;3;red, big;Ada;£4\nglue;7;;;on request\n');
  await member.call('uploadSheet', { id, bytes: file.toString('base64'), isLast: true });
  await member.call('awaitJob', { id });
  assert.deepEqual((await kindsOf('chosen')).slice(1), [
    { kind: 'count' },
    { kind: 'choices', choices: ['red', 'big'] },
    { kind: 'person' },
    { kind: 'money', currency: 'GBP' },
  ]);
  assert.deepEqual(await recordOf('chosen', 'saw'), {
    Item: 'saw',
    Stock: 3,
    Tags: ['red', 'big'],
    Who: 'Ada',
    Cost: 4,
  });
  await assertRoundTrips('chosen');
  await member.call('undoJob', { id });
  await member.call('awaitJob', { id });
  assert.deepEqual(await columnsOf('chosen'), []);
});

test('a folder with records and no declared columns stays as it is', async () => {
  await putRecord(member, 'plain', 'saw', { item: 'saw', price: '12.50' });
  assert.equal((await take('plain', 'item,price\nsaw,12.50\nglue,3.20\n')).written, 1);
  assert.deepEqual([await recordOf('plain', 'glue'), await columnsOf('plain')], [{ item: 'glue', price: '3.20' }, []]);
});

test('headings match labels or fields, and cells are read by the declared kind', async () => {
  await declare('declared', [
    { field: 'name', label: 'Item' },
    { field: 'zip', label: 'Postcode' },
    { field: 'price', label: 'Unit price', kind: 'money', currency: 'EUR' },
    { field: 'n', label: 'Stock', kind: 'count' },
    { field: 'place', kind: 'choice', choices: ['Shed'] },
    { field: 'total', kind: 'formula', formula: 'price * n' },
    { field: 'old', deleted: true },
  ]);
  const head = 'Item;zip;unit  PRICE;Stock;place;total;old;Note';
  const report = await take('declared', `${head}\nsaw;12345;1.249,50 €;2;Van;9;x;new\nglue;54321;$3;007;Shed;9;x;\n`);
  assert.deepEqual(report.leftOut, { columns: ['old'] });
  const saw = { name: 'saw', zip: '12345', price: 1249.5, n: 2, place: 'Van', Note: 'new' };
  assert.deepEqual(await recordOf('declared', 'saw'), saw);
  const { price, n } = await recordOf('declared', 'glue');
  assert.deepEqual([price, n], ['$3', '007']);
  const columns = await columnsOf('declared');
  assert.deepEqual([columns[4]?.choices, columns.at(-1)?.field], [['Shed', 'Van'], 'Note']);
  await take('declared', 'Item,Unit price\nglue,3.10\nsaw,$5\n');
  assert.deepEqual(
    [(await recordOf('declared', 'glue'))['price'], (await recordOf('declared', 'saw'))['price']],
    [3.1, '$5'],
  );
});

// @tier ci
test('a title becomes the id of its record, also within one file, and an unknown title never replaces a link', async () => {
  await putRecord(member, 'suppliers', 'Acme', {});
  await declare('parts', [
    { field: 'part' },
    { field: 'from', kind: 'link', folder: 'suppliers' },
    { field: 'in', kind: 'link', folder: 'parts' },
  ]);
  const file = 'part,from,in\nbolt,Acme,wheel\nwheel,Nobody,cart\ncart,,\n';
  for (const dryRun of [true, false]) {
    const { written, warnings } = await take('parts', file, { dryRun });
    assert.deepEqual([written, warnings.map(({ row, code }) => [row, code])], [3, [[3, 'LINK_NOT_FOUND']]]);
  }
  const bolt = { part: 'bolt', from: await idOf('suppliers', 'Acme'), in: await idOf('parts', 'wheel') };
  assert.deepEqual(await recordOf('parts', 'bolt'), bolt);
  await member.call('move', { from: { bucket: 'suppliers', key: 'Acme' }, to: { bucket: 'former', key: 'Acme Ltd' } });
  assert.deepEqual([(await take('parts', file)).written, await recordOf('parts', 'bolt')], [0, bolt]);
  assert.equal((await csvOf('parts'))[1], 'bolt,bolt,Acme Ltd,wheel');
  await assertRoundTrips('parts');
});

// @tier ci
test('an export has labels, order, formats and formulas, and importing it writes nothing', async () => {
  await putRecord(member, 'rates', 'Full', { rate: 0.25 });
  await declare('rates', [{ field: 'factor', kind: 'formula', formula: '1 + rate' }]);
  await member.call('beginBucket', { bucket: 'stock' });
  const tax = await idOf('rates', 'Full');
  await putRecord(member, 'stock', 'saw', { extra: 1, old: 'x', tags: ['a, b', 'c'], n: 10, price: 12.5, tax });
  await putRecord(member, 'stock', 'glue', { price: 0.125, n: 0, tags: 'odd' });
  await member.call('patch', { bucket: 'stock', key: 'saw', fields: [], add: [{ field: 'n', amount: '-2' }] });
  await declare('stock', [
    { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
    { field: 'n', label: 'Stock', kind: 'count', hidden: true },
    { field: 'old', deleted: true },
    { field: 'tags', label: 'Tags', kind: 'choices', choices: ['a, b', 'c'] },
    { field: 'tax', label: 'Tax', kind: 'link', folder: 'rates' },
    { field: 'f', label: 'Value', kind: 'formula', formula: 'price / n * tax.factor' },
  ]);
  assert.deepEqual(await csvOf('stock'), [
    'key,Price,Stock,Tags,Tax,Value,extra',
    'glue,0.125,0,odd,,#DIV/0!,',
    'saw,12.50,8,"a, b, c",Full,1.953125,1',
  ]);
  await assertRoundTrips('stock');
  assert.equal((await member.call('movements', { bucket: 'stock', key: 'saw' })).movements.length, 1);
});

// @tier ci
test('labels that repeat, swap, or equal another field or "key" survive the round trip', async () => {
  const labels = { a: 'b', b: 'a', c: 'Same', d: 'Same', e: 'other', f: 'key', g: '', h: ' spaced ', key: 'Serial' };
  const record = Object.fromEntries([...Object.keys(labels), 'other'].map((field) => [field, `value of ${field}`]));
  await putRecord(member, 'labels', 'one', record);
  await declare(
    'labels',
    Object.entries(labels).map(([field, label]) => ({ field, label })),
  );
  assert.equal((await csvOf('labels'))[0], 'key,b,a,c,d,e,f,g," spaced ",Serial,other');
  await assertRoundTrips('labels');
});

// @tier ci
test('versions that differ only in a count are exported as their sum, and an import counts nothing twice', async () => {
  const name = { bucket: 'apart', key: 'bolt' };
  await member.call('beginBucket', { bucket: 'apart' });
  await take('apart', 'item,n,note\nbolt,10,\n', { choices: new Map([['n', { kind: 'count' }]]) });
  const { context, siblings } = await member.call('get', name);
  await member.call('patch', { ...name, fields: [], add: [{ field: 'n', amount: '-1' }] });
  await member.call('put', {
    ...name,
    context,
    value: siblings[0]?.value,
    encoding: 'utf8',
    contentType: 'application/json',
  });
  assert.equal((await csvOf('apart'))[1], 'bolt,bolt,9,');
  await assertRoundTrips('apart');
  assert.equal((await take('apart', 'item,n,note\nbolt,9,checked\n')).written, 1);
  assert.deepEqual(await recordOf('apart', 'bolt'), { item: 'bolt', n: 9, note: 'checked' });
});

const textOf = async (bucket: string, key: string) => (await member.call('get', { bucket, key })).siblings[0]?.value;

test('a declared number column keeps a unit, a sign or a zero as text, with a warning', async () => {
  const codes = ['12 PCS', '1.10', '+4930123', '(030)', '10%', '12E3', '007', '192.168.100.200'];
  await declare('codes', [{ field: 'name' }, { field: 'part', kind: 'number' }]);
  await take('codes', 'name,part\na,123\n');
  await declare('counted codes', [{ field: 'name' }, { field: 'part', kind: 'count' }]);
  const cells = [...codes, '-4.5', '1e-7'];
  const file = `name,part\n${cells.map((cell, at) => `r${at},${cell}\n`).join('')}`;
  for (const bucket of ['codes', 'counted codes']) {
    for (const dryRun of [true, false])
      assert.deepEqual(
        (await take(bucket, file, { dryRun })).warnings.map(({ row, code }) => [row, code]),
        codes.map((_, at) => [at + 2, 'NOT_A_NUMBER']),
      );
    const stored = await Promise.all(cells.map(async (_, at) => (await recordOf(bucket, `r${at}`))['part']));
    assert.deepEqual(stored, [...codes, -4.5, 1e-7]);
    const { written, warned } = await take(bucket, file);
    assert.deepEqual([written, warned], [0, 0]);
  }
  assert.deepEqual(
    (await take('codes', 'name,part\na,12 PCS\n')).warnings.map(({ code }) => code),
    ['NOT_A_NUMBER'],
  );
  assert.equal((await recordOf('codes', 'a'))['part'], '12 PCS');
});

test('a number in a column with declared decimals is stored as it is spelled', async () => {
  await take('firmware', 'name,fw\na,1.10\nb,1.11\nc,2.20\n');
  assert.deepEqual(
    (await take('firmware', 'name,fw\nb,1.20\nd,3.10\ne,3.1\nf,"1,250.50"\n')).warnings.map(({ code }) => code),
    [],
  );
  for (const [key, json] of Object.entries({ a: '1.10', b: '1.20', d: '3.10', e: '3.1', f: '1250.50' }))
    assert.equal(/"fw": (\S+)/.exec((await textOf('firmware', key)) ?? '')?.[1], json);
});

test('an empty column stays undeclared, so that the next file decides its kind', async () => {
  await take('blank', 'name,qty,ok,due\na,,,\n');
  await take('blank', 'name,qty,ok,due\nb,5,true,31/12/2026\n');
  assert.deepEqual(await recordOf('blank', 'b'), { name: 'b', qty: 5, ok: true, due: '2026-12-31' });
});

// @tier ci
test('a kind that an import inferred does not bind a later file', async () => {
  await take('inferred', 'name,qty,share,zip,state\na,n/a,0.5,12345,new\nb,5,0.25,54321,new\n');
  const relabel = [{ column: 'qty', set: { label: 'Quantity' } }];
  const { columns } = await member.call('changeSchema', { bucket: 'inferred', changes: relabel });
  const report = await take('inferred', 'name,Quantity,share,zip\na,3,40%,12345\nc,7,,01234\nd,8,,99999\n');
  assert.deepEqual([report.declared, await columnsOf('inferred')], [undefined, columns]);
  assert.deepEqual(
    report.warnings.map(({ code, column }) => [code, column]),
    [
      ['LEFT_AS_TEXT', 'share'],
      ['READ_AS_NUMBER', 'share'],
    ],
  );
  assert.deepEqual(await recordOf('inferred', 'a'), { name: 'a', qty: '3', share: 0.4, zip: 12345, state: 'new' });
  assert.deepEqual(await recordOf('inferred', 'd'), { name: 'd', qty: 8, share: '', zip: '99999' });
  assert.equal((await recordOf('inferred', 'c'))['qty'], 7);
  await assertRoundTrips('inferred');
});

test('a kind binds once somebody chooses it, in a preview, in the table or in a list of columns', async () => {
  const change = (bucket: string, kind: string) =>
    member.call('changeSchema', { bucket, changes: [{ column: 'qty', set: { kind } }] });
  const ways: Record<string, (bucket: string) => Promise<unknown>> = {
    preview: (bucket) => take(bucket, 'name,qty\nb,6\n', { choices: new Map([['qty', { kind: 'text' }]]) }),
    table: (bucket) => change(bucket, 'number').then(() => change(bucket, 'text')),
    list: (bucket) => declare(bucket, [{ field: 'name' }, { field: 'qty' }]),
    // An earlier release keeps the property that it does not know.
    'earlier release': (bucket) => declare(bucket, [{ field: 'name' }, { field: 'qty', inferredKind: 'number' }]),
  };
  for (const [bucket, choose] of Object.entries(ways)) {
    await take(bucket, 'name,qty\na,n/a\n');
    await choose(bucket);
    await take(bucket, 'name,qty\nc,7\n');
    assert.equal((await recordOf(bucket, 'c'))['qty'], '7', bucket);
  }
});

test('a percentage replaces a number as a number, also in a column that 0.3.0 declared, but not a count', async () => {
  await declare('shares', [{ field: 'name' }, { field: 'share', kind: 'number' }, { field: 'n', kind: 'count' }]);
  await take('shares', 'name,share,n\na,0.5,3\n');
  await take('shares', 'name,share,n\na,40%,40%\n');
  assert.deepEqual(await recordOf('shares', 'a'), { name: 'a', share: 0.4, n: '40%' });
});

test('an imported time of day stays when its reminder repeats', async () => {
  const reminder = { repeat: { every: 1, unit: 'month' } } as const;
  await declare('services', [{ field: 'Due', label: 'Due', kind: 'date', reminder }]);
  await take('services', 'Name,Due\nBoiler,2026-01-31 14:30\n');
  const occurrence = { bucket: 'services', key: 'Boiler', field: 'Due', date: '2026-01-31' };
  assert.deepEqual(await member.call('markDone', occurrence), { changed: true, date: '2026-02-28' });
  assert.equal((await recordOf('services', 'Boiler')).Due, '2026-02-28 14:30');
  await member.call('undoDone', occurrence);
  assert.equal((await recordOf('services', 'Boiler')).Due, '2026-01-31 14:30');
});

// @tier ci
test('only a column of dates exports a timestamp as a date cell', async () => {
  await declare('stamps', [
    { field: 'due', label: 'due', kind: 'date' },
    { field: 'note', label: 'note', kind: 'text' },
  ]);
  const stamp = '2026-05-01 12:00';
  const value = JSON.stringify({ due: stamp, note: stamp, undeclared: stamp });
  await member.call('batch', { bucket: 'stamps', puts: [{ key: 'a', value }] });
  const sheet = strFromU8(unzipSync(await fileOf('stamps', 'xlsx'))['xl/worksheets/sheet1.xml'] ?? assert.fail());
  assert.deepEqual(sheet.match(/(?<=>)[^<>]+(?=<)/g)?.slice(-3), ['46143.5', stamp, stamp]);
  await assertRoundTrips('stamps');
});

// @tier ci
test('an export adds up linking rows, as numbers in their currency', async () => {
  for (const key of ['Idle', 'Velo']) await putRecord(member, 'vendors', key, {});
  await putRecord(member, 'taxes', 'Triple', { factor: 3 });
  const links = { from: await idOf('vendors', 'Velo'), tax: await idOf('taxes', 'Triple') };
  for (const price of [10, 2.5]) await putRecord(member, 'goods', `${price}`, { price, ...links });
  await declare('goods', [
    { field: 'price', kind: 'money', currency: 'EUR' },
    { field: 'from', kind: 'link', folder: 'vendors' },
    { field: 'tax', kind: 'link', folder: 'taxes' },
    { field: 'gross', kind: 'formula', formula: 'price * IFERROR(tax.factor, 1)' },
  ]);
  await declare('vendors', [
    { field: 'sum', kind: 'formula', formula: 'SUM(goods[from].gross)' },
    { field: 'wrong', kind: 'formula', formula: 'COUNT([][from])' },
  ]);
  assert.deepEqual(await csvOf('vendors'), ['key,sum,wrong', 'Idle,0,#NAME?', 'Velo,37.5,#NAME?']);
  const workbook = unzipSync(await fileOf('vendors', 'xlsx'));
  assert.match(strFromU8(workbook['xl/worksheets/sheet1.xml']!), /<v>37\.5<\/v>/);
  assert.match(strFromU8(workbook['xl/styles.xml']!), /€|EUR/);
  await assertRoundTrips('vendors');
});

test('a name with a slash finds the row whose title was typed', async () => {
  const key = 'Tube 26\u221528';
  await putRecord(member, 'tubes', key, { n: 1 });
  await declare('tubes', [
    { field: 'n', kind: 'number' },
    { field: 'like', kind: 'link', folder: 'tubes' },
  ]);
  await take('tubes', 'key,n,like\nTube 26/28,2,Tube 26/28\n');
  assert.deepEqual(await recordOf('tubes', key), { n: 2, like: await idOf('tubes', key) });
});

const TYPED = '26\u221528';
const valuesIn = async (bucket: string) => (await csvOf(bucket)).slice(1);

test('an exported typed slash finds the row with a real slash', async () => {
  await putRecord(member, 'rims', '26/28', { n: 1 });
  await declare('rims', [
    { field: 'n', kind: 'number' },
    { field: 'like', kind: 'link', folder: 'rims' },
  ]);
  await take('rims', `key,n,like\n${TYPED},2,${TYPED}\n`);
  assert.deepEqual(await valuesIn('rims'), ['26/28,2,26/28']);
});

// @tier ci
test('rows that differ only in their slash each keep their record', async () => {
  const bucket = 'tyres';
  await member.call('beginBucket', { bucket });
  for (const key of ['26/28', TYPED]) await putRecord(member, bucket, key, { size: '26/28', n: 1 });
  await assertRoundTrips(bucket);
  await take(bucket, String(await fileOf(bucket, 'csv')).replace(/1\r\n$/, '2\r\n'), { findsRespelled: true });
  assert.deepEqual(await valuesIn(bucket), ['26/28,26/28,1', `${TYPED},26/28,2`]);
  const { context } = await member.call('get', { bucket, key: TYPED });
  await member.call('delete', { bucket, key: TYPED, context });
  await take(bucket, `key,n\n${TYPED},3\n`);
  assert.deepEqual(await valuesIn(bucket), ['26/28,26/28,1', `${TYPED},,3`]);
});

test("a formula reads a linked table's former choice as the current one", async () => {
  await declare('jobs', [
    { field: 'state', kind: 'choice', choices: ['Open', 'Done'] },
    { field: 'tags', kind: 'choices', choices: ['Done'] },
  ]);
  await putRecord(member, 'jobs', 'Paint', { state: 'Done', tags: ['Done'], note: 'Done' });
  for (const [field, to] of Object.entries({ state: 'Closed', tags: 'Paid' })) {
    const { id } = await member.call('renameChoices', { bucket: 'jobs', field, renames: [{ from: 'Done', to }] });
    await member.call('awaitJob', { id });
  }
  await putRecord(member, 'clients', 'Miller', {});
  await putRecord(member, 'bills', 'a', { job: await idOf('jobs', 'Paint'), to: await idOf('clients', 'Miller') });
  await declare('clients', [{ field: 'sum', kind: 'formula', formula: 'SUM(bills[to].due)' }]);
  for (const condition of [
    'job.state = "Done"',
    'NOT("done" <> job.state)',
    'SEARCH("Done", job.tags) = 1',
    'ISERROR(SEARCH("Done", job.state))',
    'job.note = "Done"',
  ]) {
    await declare('bills', [
      { field: 'job', kind: 'link', folder: 'jobs' },
      { field: 'to', kind: 'link', folder: 'clients' },
      { field: 'due', kind: 'formula', formula: `IF(${condition}, LEN("Done"), 0)` },
    ]);
    assert.deepEqual(await valuesIn('clients'), ['Miller,4'], condition);
  }
});

test('$ fits a column of HKD or TWD, but not EUR', async () => {
  await declare(
    'dollars',
    ['HKD', 'TWD', 'EUR'].map((currency) => ({ field: currency, kind: 'money', currency })),
  );
  await take('dollars', 'key,HKD,TWD,EUR\nsaw,$5,$6,$7\n');
  assert.deepEqual(await recordOf('dollars', 'saw'), { HKD: 5, TWD: 6, EUR: '$7' });
});
