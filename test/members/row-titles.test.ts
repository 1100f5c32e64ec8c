/** Formulas, queries and links name rows by their titles. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ColumnSpec } from '../../main/contract/index.ts';
import { RowReader } from '../../main/data/queries/row-reader.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const ACME = 'Acme ~0123456789ab';
const NAMESAKE = 'Acme ~ffffffffffff';
const BOLT = 'Bolt ~ba9876543210';
const NORD = 'Nord A\u2215S';
const TITLE: ColumnSpec = { field: 't', label: 'Title', kind: 'text', role: 'title' };

async function stock(t: TestContext) {
  const { ada, team } = await formTeam(t, ['ada']);
  const put = async (bucket: string, key: string, content: object | string): Promise<void> => {
    const { context } = await ada.call('get', { bucket, key }).catch(() => ({ context: '' }));
    const [value, contentType] =
      typeof content === 'string' ? [content, 'text/markdown'] : [JSON.stringify(content), 'application/json'];
    await ada.call('put', { bucket, key, value, contentType, encoding: 'utf8', ...(context !== '' && { context }) });
  };
  const idOf = async (key: string) => (await ada.call('recordIds', { bucket: 'Shops', keys: [key] })).ids[0];
  await ada.call('setColumns', { bucket: 'Shops', columns: [TITLE] });
  await ada.call('setColumns', {
    bucket: 'Parts',
    columns: [
      TITLE,
      { field: 'shop', label: 'Shop', kind: 'link', folder: 'Shops' },
      { field: 'maker', label: 'Maker', kind: 'link', folder: 'Shops' },
      { field: 'line', label: 'Line', kind: 'formula', formula: 'TITLE() & " from " & Shop' },
    ],
  });
  await put('Shops', ACME, { t: 'Acme' });
  await put('Shops', 's2', { t: 'Nord A/S' });
  await put('Parts', BOLT, { t: 'Bolt', shop: await idOf(ACME), maker: await idOf(ACME) });
  await put('Parts', 'p-2', { t: 'Nut', shop: await idOf('s2') });
  const found = async (where: string, bucket = 'Parts') =>
    (await ada.call('queryRecords', { bucket, where })).records.map(({ key }) => key);
  return { team, ada, put, idOf, found };
}

test('formulas and filters read the current titles of a row and of its links', TIMEOUT, async (t) => {
  const { put, found } = await stock(t);
  for (const where of ['Line = "Bolt from Acme"', 'Shop = "Acme"', '"bolt" = Name', 'Shop.Name <> "Nord A/S"'])
    assert.deepEqual(await found(where), [BOLT], where);
  await put('Plain', NORD, { n: 1 });
  for (const title of ['Nord A/S', NORD]) assert.deepEqual(await found(`TITLE() = "${title}"`, 'Plain'), [NORD]);
  await put('Shops', ACME, { t: 'Apex' });
  assert.deepEqual([await found('Shop = "Acme"'), await found('Line = "Bolt from Apex"')], [[], [BOLT]]);
});

test('a filter on keys finds the rows with those keys, and namesakes stay apart', TIMEOUT, async (t) => {
  const { ada, put, idOf, found } = await stock(t);
  const { warnings } = await ada.call('queryRecords', { bucket: 'Parts', where: 'LEN(TITLE()) = 4' });
  assert.match(warnings[0]?.message ?? '', /evaluates to its key/);
  await put('Shops', NAMESAKE, { t: 'Acme' });
  await put('Parts', 'p-2', { t: 'Nut', shop: await idOf(NAMESAKE), maker: await idOf(ACME) });
  for (const where of [`Shop = "${ACME}"`, `TITLE() = "${BOLT}"`, 'Name <> "p-2"', 'Shop = Maker'])
    assert.deepEqual(await found(where), [BOLT], where);
  for (const where of ['LEFT(TITLE(), 2) <> "p-"', 'Name < "p"', 'RIGHT(Shop, 2) = "ab"'])
    assert.deepEqual(await found(where), [BOLT], where);
});

test('in a filter on a link, an exact key wins over the title of another row', TIMEOUT, async (t) => {
  const { ada, put, idOf, found } = await stock(t);
  await put('Shops', ACME, { t: 's2' });
  for (const where of ['Shop = "s2"', '"s2" = Shop', 'Shop = "s" & 2', 'NOT(Shop <> "s2")'])
    assert.deepEqual(await found(where), ['p-2'], where);
  assert.deepEqual([await found('Shop.Title = "s2"'), await found('Shop = "S2"')], [[BOLT], [BOLT, 'p-2']]);

  await put('Parts', 'p-2', { t: 'Nut', shop: await idOf(ACME) });
  assert.deepEqual(await found('Shop = "s2"'), [], 'the exact key must win even if no row links to it');
  const shop = { bucket: 'Shops', key: 's2' };
  await ada.call('delete', { ...shop, context: (await ada.call('get', shop)).context });
  assert.deepEqual(await found('Shop = "s2"'), [BOLT, 'p-2']);

  const title = 'no key '.repeat(200).trim();
  await put('Shops', ACME, { t: title });
  assert.deepEqual(await found(`Shop = "${title}"`), [BOLT, 'p-2']);
});

test('a link finds the only row with its title, and is among its backlinks', TIMEOUT, async (t) => {
  const { ada, put } = await stock(t);
  const note = { bucket: 'Shops', key: 'Plan.md' };
  await put('Shops', note.key, '[[Acme]] [[nord a/s#Terms]] [[/Parts/Nut]] [[Nobody]]');
  const targets = async () => (await ada.call('links', note)).links.map(({ to }) => to?.key);
  const backlinks = async (key: string, bucket = 'Shops') =>
    (await ada.call('links', { bucket, key })).backlinks.map((one) => one.key);
  const resolve = () => ada.call('resolveLinks', { note, targets: [{ kind: 'name', target: 'Acme' }] });
  assert.deepEqual(await targets(), [ACME, 's2', 'p-2', undefined]);
  assert.deepEqual([await backlinks(ACME), await backlinks('p-2', 'Parts')], [[BOLT, note.key], [note.key]]);

  await put('Shops', NAMESAKE, { t: 'Acme' });
  assert.deepEqual(await resolve(), { resolved: [null], complete: true, ambiguous: [0] });
  assert.deepEqual(await backlinks(ACME), [BOLT]);

  const namesake = { bucket: 'Shops', key: NAMESAKE };
  await ada.call('delete', { ...namesake, context: (await ada.call('get', namesake)).context });
  await put('Shops', ACME, { t: 'Apex' });
  assert.equal((await resolve()).resolved[0]?.key, ACME, 'a retitled row keeps the links to its first title');
  assert.deepEqual(await backlinks(ACME), [BOLT, note.key]);
});

test('a link by title is rewritten when its note leaves the table', TIMEOUT, async (t) => {
  const { team, ada, put } = await stock(t);
  const move = { from: { bucket: 'Shops', key: 'Plan.md' }, to: { bucket: 'Notes', key: 'Plan.md' } };
  await put('Notes', 'Plan.md', '[[Acme]]');
  const { sources } = await team.run(ada.member.backend.activeSession.links.planRelink([move]));
  assert.deepEqual(sources, [{ ...move.from, rewrites: [{ kind: 'name', from: 'Acme', to: `/Shops/${ACME}` }] }]);
});

test('neither writing a missing link nor listing backlinks by key scans the table', TIMEOUT, async (t) => {
  const { team, ada, put } = await stock(t);
  await ada.call('setBucket', { bucket: 'Shops', merging: 'auto' });
  const scan = t.mock.method(RowReader.prototype, 'scan');
  await put('Shops', 'Plan.md', '[[Nobody]] [[s2]]');
  await team.pass(10_000);
  assert.equal(scan.mock.callCount(), 0, 'the write must not scan the table');
  const { backlinks } = await ada.call('links', { bucket: 'Shops', key: 's2' });
  assert.deepEqual([backlinks.map(({ key }) => key), scan.mock.callCount()], [['p-2', 'Plan.md'], 0]);
});
