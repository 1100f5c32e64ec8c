/** Labels, typed values and titles in patches and table changes. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { FieldWarnings } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const BOLT = { bucket: 'parts', key: 'Bolt' };
const ACME = 'Old ~0123456789ab';
const TAKE_TWO = [{ field: 'In stock', amount: '-2' }];

const fieldsOf = (values: object) => Object.entries(values).map(([field, to]) => ({ field, to: JSON.stringify(to) }));
const codesOf = ({ warnings = [] }: FieldWarnings) => warnings.map(({ code, field }) => `${code} ${field}`);

async function workshop(t: TestContext) {
  const { ada } = await formTeam(t, ['ada']);
  const put = (bucket: string, key: string, record: object) =>
    ada.call('put', { bucket, key, value: JSON.stringify(record), encoding: 'utf8', contentType: 'application/json' });
  await ada.call('setColumns', {
    bucket: 'parts',
    columns: [
      { field: 'qty', label: 'In stock', kind: 'count' },
      { field: 'shop', label: 'Supplier', kind: 'link', folder: 'shops' },
      { field: 'due', label: 'Due', kind: 'date', reminder: {} },
      { field: 'tags', label: 'Tags', kind: 'choices', choices: ['Open', 'nuts, bolts'] },
      { field: 'ok', label: 'Checked', kind: 'boolean' },
      { field: 'net', label: 'Price', kind: 'number' },
      { field: 'gross', label: 'Price', kind: 'number' },
    ],
  });
  await ada.call('setColumns', {
    bucket: 'shops',
    columns: [
      { field: 'name', label: 'Name', kind: 'text', role: 'title' },
      { field: 'sum', label: 'Sum', kind: 'formula', formula: 'SUM([parts][shop].[qty])' },
    ],
  });
  await put('parts', 'Bolt', { qty: 10 });
  await put('shops', ACME, { name: 'Acme A/S' });
  for (const key of ['Twin', 'Twin ~ba9876543210']) await put('shops', key, { name: 'Twin' });
  const shown = async (bucket = 'parts') =>
    (await ada.call('queryRecords', { bucket })).records.map(({ values }) => ({ ...values }));
  const set = (values: object, labels = true) =>
    ada.call('patch', { ...BOLT, fields: fieldsOf(values), add: TAKE_TWO, labels });
  return { ada, put, shown, set };
}

test('a patch stores names and values as given, and warns of misfits', TIMEOUT, async (t) => {
  const { ada, shown } = await workshop(t);
  const values = { shop: 'Acme A/S', ok: 'yes', net: 3, other: 1 };
  const patched = await ada.call('patch', { ...BOLT, fields: fieldsOf(values), labels: false });
  assert.deepEqual(codesOf(patched), ['MISFIT shop', 'MISFIT ok']);
  assert.deepEqual(await shown(), [{ ...values, qty: 10 }]);
});

test('a patch by a label makes no second field', TIMEOUT, async (t) => {
  const { ada, shown, set } = await workshop(t);
  await assert.rejects(set({ ok: true }, false), { code: 'BAD_REQUEST', message: /Use the field "qty".*"labels"/ });
  const patch = (values: object) => ada.call('patch', { ...BOLT, fields: fieldsOf(values), labels: false });
  for (const name of ['In stock', 'in STOCK', 'Qty']) await assert.rejects(patch({ [name]: 1 }), /"qty"/);
  await assert.rejects(patch({ Price: 1 }), /"net" or "gross"/);
  assert.deepEqual(await shown(), [{ qty: 10 }]);
});

test('a field that is named like a label can be changed and removed in a record that has it', TIMEOUT, async (t) => {
  const { ada, put, shown } = await workshop(t);
  const nut = { bucket: 'parts', key: 'Nut' };
  await put(nut.bucket, nut.key, { qty: 1, 'In stock': 5 });
  const take = (labels: boolean) => ada.call('patch', { ...nut, fields: [], add: TAKE_TWO, labels });
  assert.deepEqual(codesOf(await take(false)), ['LABEL In stock']);
  await assert.rejects(take(true), /"qty", but the record also has a field of this name/);
  assert.deepEqual(await shown(), [{ qty: 10 }, { qty: 1, 'In stock': 3 }]);
  for (const name of [BOLT, nut])
    await ada.call('patch', { ...name, fields: [{ field: 'In stock', to: null }], labels: false });
  assert.deepEqual(await shown(), [{ qty: 10 }, { qty: 1 }]);
});

test('with labels, a patch resolves names, values and titles', TIMEOUT, async (t) => {
  const { shown, set } = await workshop(t);
  const typed = { Supplier: 'Acme A/S', Due: '24.03.2026', Tags: ['open', 'Nuts, bolts'], checked: 'yes', net: '2,5' };
  assert.deepEqual(codesOf(await set(typed)), []);
  assert.deepEqual(await shown(), [
    { qty: 8, shop: ACME, due: '2026-03-24', tags: ['Open', 'nuts, bolts'], ok: true, net: 2.5 },
  ]);
  assert.equal((await shown('shops'))[0]?.['sum'], 8);
  assert.deepEqual(codesOf(await set({ Supplier: 'Nobody', Stok: 1 })), ['MISFIT shop', 'UNKNOWN_COLUMN Stok']);
});

test('an ambiguous patch names the candidates and writes nothing', TIMEOUT, async (t) => {
  const { shown, set } = await workshop(t);
  await assert.rejects(set({ Price: 1 }), /"net" and "gross"/);
  await assert.rejects(set({ Supplier: 'Twin' }), /"Twin" and "Twin ~ba9876543210"/);
  await assert.rejects(set({ Due: '03/04/2027' }), /(?=.*2027-03-04).*2027-04-03/);
  await assert.rejects(set({ ok: true, Checked: false }), /"ok" a second time/);
  assert.deepEqual(await shown(), [{ qty: 10 }]);
});

test('a link that a query shows stays a link after its row has left the folder', TIMEOUT, async (t) => {
  const { ada, set } = await workshop(t);
  const link = async (shop: string) => JSON.parse((await set({ shop })).text ?? '').shop;
  const id = await link(ACME);
  await ada.call('move', { from: { bucket: 'shops', key: ACME }, to: { bucket: 'former', key: 'Acme' } });
  assert.equal(await link('Acme'), id);
});

test('a table change reads labels as a patch does', TIMEOUT, async (t) => {
  const { ada, shown } = await workshop(t);
  const change = async (values: object, labels: boolean) => {
    const records = [
      { key: 'Bolt', fields: fieldsOf(values) },
      { key: 'Nut', create: JSON.stringify(values) },
    ];
    const started = await ada.call('startTableChange', { bucket: 'parts', records, labels });
    await ada.call('awaitJob', { id: started.id });
    return codesOf(started);
  };
  await assert.rejects(change({ Price: 1 }, true), /"net" and "gross"/);
  assert.deepEqual(await change({ 'In stock': '4', Supplier: 'acme a/s' }, true), []);
  assert.deepEqual(await shown(), [
    { qty: 4, shop: ACME },
    { qty: 4, shop: ACME },
  ]);
  await assert.rejects(change({ Checked: true }, false), /Use the field "ok"/);
  const records = [{ key: 'Pin', create: '{"Checked":true}' }];
  await assert.rejects(ada.call('startTableChange', { bucket: 'parts', records, labels: false }), /"ok"/);
});

test('a reminder and a choice rename take a label, unless two columns have it', TIMEOUT, async (t) => {
  const { ada, set } = await workshop(t);
  await set({ due: '2027-03-04' });
  const occurrence = { ...BOLT, field: 'Due', date: '2027-03-04' };
  assert.equal((await ada.call('markDone', occurrence)).changed, true);
  assert.equal((await ada.call('undoDone', { ...occurrence, field: 'due' })).changed, true);
  const rename = (field: string) =>
    ada.call('renameChoices', { bucket: 'parts', field, renames: [{ from: 'Open', to: 'New' }] });
  await assert.rejects(rename('Price'), /net.*gross/);
  assert.match(JSON.stringify(await rename('Tags')), /"field":"tags"/);
});

test('the checks of a patch follow a change of the columns', TIMEOUT, async (t) => {
  const { ada, set } = await workshop(t);
  await assert.rejects(set({}, false), /"qty"/);
  await ada.call('setColumns', { bucket: 'parts', columns: [{ field: 'qty', label: 'Left', kind: 'count' }] });
  assert.deepEqual(codesOf(await set({}, false)), []);
});
