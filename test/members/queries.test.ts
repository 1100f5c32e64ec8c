/** Queries among whole members: errors, pages, offline owners, and buckets that the caller may not read. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeManifest, storedTypeOf } from '../../main/base/formats/manifest.ts';
import type { ColumnSpec, Params, QueryPage } from '../../main/contract/index.ts';
import { queryRecords } from '../../main/data/queries/query-page.ts';
import { comparatorOf, sorted } from '../../main/data/queries/ranking.ts';
import { RowCache } from '../../main/data/records/row-cache.ts';
import { exportTable } from '../../main/exchange/sheets/index.ts';
import { TIMEOUT } from '../patience.ts';
import { manifestFor } from '../unit/main/data/files/manifests.ts';
import { type Device, formTeam } from './virtual-team.ts';

type Asked = Omit<Params<'queryRecords'>, 'bucket'>;

const bucket = 'Stock';
const column = (field: string, kind: ColumnSpec['kind'], more = {}): ColumnSpec => ({
  field,
  label: field,
  kind,
  ...more,
});
const formula = (field: string, text: string): ColumnSpec => column(field, 'formula', { formula: text });
const keysOf = ({ records }: QueryPage): string[] => records.map(({ key }) => key);
const codesOf = ({ warnings }: QueryPage): string[] => warnings.map(({ code }) => code);
const query = (device: Device, asked: Asked = {}) => device.call('queryRecords', { bucket, ...asked });
const engineOf = (device: Device) => device.member.backend.activeSession.engine;

async function put(device: Device, records: Readonly<Record<string, object>>, into = bucket): Promise<void> {
  const contentType = 'application/json';
  const puts = Object.entries(records).map(([key, values]) => ({ key, value: JSON.stringify(values), contentType }));
  for (const { status } of (await device.call('batch', { bucket: into, puts })).puts) assert.equal(status, 200);
}

const numbered = (count: number, values: (at: number) => object): Record<string, object> =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`r${1_000 + at}`, values(at)]));

async function allPages(device: Device, asked: Asked): Promise<readonly string[][]> {
  const pages = [await query(device, asked)];
  for (let after = pages[0]?.next; after !== undefined && pages.length < 20; after = pages.at(-1)?.next)
    pages.push(await query(device, { ...asked, after }));
  return pages.map(keysOf);
}

test('a prefix selects the rows of every page, but not those of other queries', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await put(ada, { 'a/1': { n: 4 }, 'b/1': { n: 3 }, 'b/2': { n: 2 }, 'b/3': { n: 1 }, 'c/1': { n: 0 } });
  assert.equal((await query(ada)).records.length, 5);
  assert.deepEqual(await allPages(ada, { prefix: 'b/', limit: 2 }), [['b/1', 'b/2'], ['b/3']]);
  assert.deepEqual(await allPages(ada, { prefix: 'b/', limit: 2, sort: 'n' }), [['b/3', 'b/2'], ['b/1']]);
  assert.deepEqual(keysOf(await query(ada, { prefix: 'none' })), []);
  assert.equal((await query(ada)).records.length, 5);
});

test('bad input is refused with its name', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const columns = [column('n', 'number'), column('old', 'text', { label: 'Former', deleted: true })];
  await ada.call('setColumns', { bucket, columns });
  const view = (id: string, field: string) =>
    ({ id, name: 'Twice', layout: 'table', filters: [{ field, kind: 'values', values: ['1'] }] }) as const;
  await ada.call('setViews', { bucket, views: [view('deleted', 'old'), view('absent', 'lost'), view('kind', 'n')] });
  await assert.rejects(
    query(ada, { where: 'NOPE(n)' }),
    /Unknown function NOPE/,
    'the filter must be rejected even without records',
  );
  assert.deepEqual(await query(ada, { where: 'lost' }), { records: [], warnings: [] });
  await put(ada, { a: { n: 1 }, b: { n: 2 } });
  const { next = '' } = await query(ada, { sort: 'n', limit: 1 });
  const cases: readonly (readonly [Asked, RegExp])[] = [
    [{ where: '[n] <' }, /^where: A value is missing here\. See character 6 of \[n\] <$/],
    [{ where: '' }, /^where: A value is missing/],
    [{ where: 'IFERROR(Typo, TRUE)' }, /^where: .*“Typo”/],
    [{ where: 'IF(n > 1, COUNT(Nowhere[x]))' }, /^where: .*“Nowhere”/],
    [{ where: 'n.x' }, /“n” isn’t a link/],
    [{ where: 'old' }, /^where: .*“old”/],
    [{ sort: 'n,-Typo' }, /^sort: .*“Typo”/],
    [{ sort: 'n,n,n,n,n,n' }, /^sort: At most 5/],
    [{ fields: 'Typo', limit: 1 }, /^fields: .*“Typo”/],
    [{ fields: 'n,' }, /^fields: .*“”/],
    [{ view: 'Typo' }, /^view: .*“Typo”/],
    [{ view: 'twice' }, /IDs: deleted, absent, kind$/],
    [{ view: 'deleted' }, /column “Former”/],
    [{ view: 'absent' }, /column “lost”/],
    [{ view: 'kind' }, /column “n”/],
    [{ after: 'a' }, /^after: /],
    [{ sort: '-n', after: next }, /^after: /],
  ];
  for (const [asked, message] of cases)
    await assert.rejects(query(ada, asked), { code: 'BAD_REQUEST', message }, JSON.stringify(asked));
});

// @tier ci
test('pages have each record once, and are bounded in size', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await put(ada, { ...numbered(300, (at) => ({ n: at % 3 })), z: { n: 0, late: 1 } });
  const keys = Object.keys(numbered(300, () => ({})));
  const having = (n: number): string[] => keys.filter((_, at) => at % 3 === n);
  assert.deepEqual(await allPages(ada, { where: 'n = 1', limit: 50 }), [having(1).slice(0, 50), having(1).slice(50)]);
  const descending = await allPages(ada, { sort: 'n,-key', fields: 'late', limit: 70 });
  assert.deepEqual(descending.flat(), ['z', ...[0, 1, 2].flatMap((n) => having(n).reverse())]);
  const late = await query(ada, { where: 'Late = 1' });
  assert.equal(late.records[0]?.context, (await ada.call('get', { bucket, key: 'z' })).context);
  assert.deepEqual([keysOf(late), codesOf(late)], [['z'], ['FORMULA_ERROR']]);
  assert.equal((await query(ada, { fields: 'late', limit: 1 })).records.length, 1);

  const context = 'x'.repeat(900_000);
  await put(
    ada,
    numbered(6, () => ({ context })),
    'Large',
  );
  const first = await ada.call('queryRecords', { bucket: 'Large', sort: 'context' });
  const second = await ada.call('queryRecords', { bucket: 'Large', sort: 'context', after: first.next ?? '' });
  assert.deepEqual([first.records.length, keysOf(second), second.next], [4, ['r1004', 'r1005'], undefined]);
  assert.ok(first.records[0]?.values['context'] === context, 'a field is not packed as a token');
});

// @tier ci
test('the steps of all formulas in a request are bounded', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const columns = Array.from({ length: 200 }, (_, at) => formula(`f${at}`, `IF(TRUE,1,${'1+'.repeat(990)}1)`));
  await ada.call('setColumns', { bucket, columns });
  await put(
    ada,
    numbered(300, () => ({})),
  );
  await assert.rejects(query(ada, { limit: 300 }), /exceed the limit of 100,000,000 steps/);
});

// @tier ci
test('a query reports what offline owners hide, and an export fails', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket, n: 1, r: 1, w: 1 });
  await ada.call('setColumns', { bucket, columns: [column('n', 'number')] });
  const mine = { field: 'n', kind: 'numbers', from: 10, to: null } as const;
  await ada.call('setViews', { bucket, views: [{ id: 'v', name: 'V', layout: 'table', filters: [mine] }] });
  await team.pass(5_000);
  await put(
    ada,
    numbered(40, (n) => ({ n })),
  );
  const whole = await query(ada, { view: 'v' });
  assert.deepEqual([whole.records.length, whole.partial, whole.warnings], [30, undefined, []]);
  const self = ada.member.backend.memberId;
  const owned = keysOf(whole).filter((key) => engineOf(ada).ownersOf(bucket, key).includes(self));
  assert.ok(owned.length > 0 && owned.length < 30);

  await ben.stop();
  await team.pass(60_000);
  const part = await query(ada, { view: 'v', fields: 'n,maybe' });
  assert.deepEqual(keysOf(part), owned);
  assert.ok((part.partial ?? []).length > 0);
  assert.deepEqual(
    keysOf(part),
    (await ada.call('rows', { bucket })).rows.map(({ key }) => key).filter((key) => key >= 'r1010'),
  );
  await assert.rejects(team.run(exportTable(engineOf(ada), bucket, { view: 'v' })), { code: 'QUORUM_UNREACHABLE' });
  const { rows, isMaybeStale } = await team.run(exportTable(engineOf(ada), bucket, { view: 'v', fallback: true }));
  assert.deepEqual([[...rows].slice(1).map(([key]) => key), isMaybeStale], [owned, true]);

  await ben.start();
  await team.until(async () => assert.deepEqual(await query(ada, { view: 'v' }), whole));
});

test('a record with siblings has its newest values, and an unreadable one is reported', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await put(ada, { a: { n: 1 }, b: { n: 2 } });
  await team.pass(1_000);
  await put(ada, { a: { n: 3 } });
  const [record] = (await query(ada, { where: 'n = 3' })).records;
  const { context } = await ada.call('get', { bucket, key: 'a' });
  assert.deepEqual({ ...record, values: { ...record?.values } }, { key: 'a', values: { n: 3 }, context, siblings: 2 });

  const engine = engineOf(ada);
  const execute: typeof engine.execute = (command) => {
    if (command.kind === 'scan') return Promise.resolve({ kind: 'scanned', values: [] });
    return command.kind === 'get' && command.key === 'b'
      ? Promise.resolve({ kind: 'unreachable', needed: 1, acks: 0, durable: 0 })
      : engine.execute(command);
  };
  const failing = { ...engine, execute };
  const rows = new RowCache(ada.member.backend.scope, {
    engine: failing,
    store: { list: () => assert.fail() },
    ownership: { ownsAll: () => false },
  });
  const page = await team.run(queryRecords({ engine: failing, rows }, { bucket }, { me: null }));
  assert.deepEqual([keysOf(page), codesOf(page)], [['a'], ['UNREADABLE']]);
  assert.match(page.warnings[0]?.message ?? '', /“b”/);
});

// @tier ci
test('no word of a bucket that the caller may not read appears', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const idOf = async (folder: string, key: string) =>
    (await ada.call('recordIds', { bucket: folder, keys: [key] })).ids[0];
  await put(ada, { HiddenKey: { word: 'HiddenWord', price: 4_711 } }, 'HiddenBucket');
  const hidden = await idOf('HiddenBucket', 'HiddenKey');
  await put(ada, { a: { n: 1, link: hidden }, b: { n: 2 } });
  await put(ada, { o: { item: await idOf(bucket, 'a'), link: hidden } }, 'Orders');
  await put(ada, { HiddenRow: { item: await idOf(bucket, 'a') } }, 'HiddenBucket');
  const item = column('item', 'link', { folder: bucket });
  const link = column('link', 'link', { folder: 'HiddenBucket' });
  await ada.call('setColumns', {
    bucket: 'HiddenBucket',
    columns: [item, column('price', 'money', { currency: 'CHF' })],
  });
  await ada.call('setColumns', { bucket: 'Orders', columns: [item, link] });
  const derived = [
    formula('word', 'IFERROR(link.word, "none")'),
    formula('price', 'link.price'),
    formula('rows', 'COUNT(HiddenBucket[item])'),
    formula('deep', 'SUM(Orders[item].link.price)'),
    formula('again', 'deep'),
    formula('orders', 'COUNT(Orders[item])'),
  ];
  await ada.call('setColumns', { bucket, columns: [column('n', 'number'), link, ...derived] });
  const views = [
    { id: 'search', search: 'HiddenWord' },
    { id: 'filter', filters: [{ field: 'link', kind: 'values', values: ['x'] }] },
    { id: 'group', groupBy: 'price' },
  ] as const;
  await ada.call('setViews', { bucket, views: views.map((view) => ({ ...view, name: view.id, layout: 'table' })) });
  const valuesOf = ({ records }: QueryPage) => records.map(({ values }) => ({ ...values }));
  assert.deepEqual(valuesOf(await query(ada, { limit: 1 })), [
    { n: 1, link: 'HiddenKey', word: 'HiddenWord', price: 4_711, rows: 1, deep: 4_711, again: 4_711, orders: 1 },
  ]);

  const mayRead = (name: string): boolean => name !== 'HiddenBucket';
  const scoped = (asked: Asked) =>
    team.run(queryRecords(ada.member.backend.activeSession, { bucket, ...asked }, { me: null, mayRead }));
  const page = await scoped({ where: 'orders >= 0' });
  assert.deepEqual(valuesOf(page), [
    { n: 1, orders: 1 },
    { n: 2, word: null, price: null, deep: 0, again: 0, orders: 0 },
  ]);
  assert.deepEqual(codesOf(page), ['CELLS_LEFT_OUT']);
  const exported = await team.run(exportTable(engineOf(ada), bucket, { mayRead }));
  assert.deepEqual([...exported.rows][1], ['a', 1, hidden, null, null, null, null, null, 1]);
  assert.equal(exported.hasCellsLeftOut, true);
  assert.doesNotMatch(JSON.stringify([page, [...exported.rows], exported.rows.formats]), /Hidden|4711|CHF/);

  const forbidden = { code: 'FORBIDDEN', message: /^(?!.*Hidden)/ };
  const wheres = ['link = "x"', 'ISERROR(link.word)', 'again > 1', 'COUNT(HiddenBucket[typo])'];
  for (const asked of [...wheres.map((where) => ({ where })), { sort: 'link' }, { sort: 'rows' }])
    await assert.rejects(scoped(asked), forbidden, JSON.stringify(asked));
  for (const { id: view } of views) {
    await assert.rejects(scoped({ view }), forbidden, view);
    await assert.rejects(team.run(exportTable(engineOf(ada), bucket, { view, mayRead })), forbidden, view);
  }
});

test('an export sorts many rows as one sort would', async () => {
  const compare = comparatorOf([{ column: 'n', isDown: true }]);
  const rows = Array.from({ length: 5_000 }, (_, at) => ({
    key: `r${at}`,
    positions: [{ rank: 0, key: (at * 7_919) % 613 }],
  }));
  assert.deepEqual(await sorted(rows, compare), rows.toSorted(compare));
});

for (const settings of [{ n: 'all', w: 2 }, { n: 'all', w: 2, r: 1 }, { n: 3 }] as const)
  // @tier ci
  test(`a device that has returned finds what it missed, with ${JSON.stringify(settings)}`, TIMEOUT, async (t) => {
    let isBehind = false;
    const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], {
      adapt: (parts, device) => ({
        ...parts,
        async openStore(dir) {
          const store = await parts.openStore(dir);
          // The disk drops what cleo fetches, so that she never catches up.
          const isDropping = (): boolean => isBehind && device === 'cleo';
          return {
            ...store,
            commit: (batch) => store.commit(batch.filter(({ kind }) => kind === 'meta' || !isDropping())),
          };
        },
      }),
    });
    for (const name of [bucket, 'Shops']) await ada.call('setBucket', { bucket: name, ...settings });
    await put(ada, { acme: { n: 0 } }, 'Shops');
    const [shop] = (await ada.call('recordIds', { bucket: 'Shops', keys: ['acme'] })).ids;
    const link = column('shop', 'link', { folder: 'Shops' });
    await ada.call('setColumns', { bucket, columns: [link, formula('due', 'FALSE')] });
    await put(ada, { edited: { n: 0 }, linking: { n: 0, shop } });
    await team.pass(5_000);
    await cleo.stop();
    const added = numbered(30, () => ({ n: 1 }));
    await put(ada, added);
    for (const name of [
      { bucket, key: 'edited' },
      { bucket: 'Shops', key: 'acme' },
    ]) {
      const { context } = await ada.call('get', name);
      await ada.call('put', { ...name, context, value: '{"n":1}', encoding: 'utf8', contentType: 'application/json' });
    }
    await ada.call('setColumns', { bucket, columns: [link, formula('due', 'n + shop.n = 1')] });

    isBehind = true;
    await team.separate([cleo]);
    await cleo.start();
    assert.deepEqual(codesOf(await query(cleo, { where: 'due' })), ['MAYBE_STALE']);
    await team.heal();
    await team.until(() =>
      assert.ok(
        engineOf(cleo)
          .members()
          .every(({ liveness }) => liveness === 'alive'),
      ),
    );
    const page = await query(cleo, { where: 'due' });
    assert.deepEqual([keysOf(page), codesOf(page)], [['edited', 'linking', ...Object.keys(added)], []]);
  });

test('ISBLANK finds the records that lack an undeclared field', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await put(ada, { a: { done: 1 }, b: { done: null }, c: {} });
  for (const [where, keys] of [
    ['ISBLANK(done)', ['b', 'c']],
    ['ISBLANK(TRIM(Done))', ['b', 'c']],
    ['NOT(ISBLANK(done))', ['a']],
    ['ISBLANK(done + 1)', []],
    ['ISERROR(done)', ['c']],
    ['ISBLANK(IFERROR(done, 1))', ['b']],
  ] as const) {
    const page = await query(ada, { where });
    assert.deepEqual([keysOf(page), codesOf(page)], [keys, []], where);
  }
  await assert.rejects(query(ada, { where: 'ISBLANK(typo)' }), /“typo”/);
});

test('JSON that is stored as a file is reported', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const putFile = (key: string, type: string) => {
    const manifest = manifestFor([Buffer.alloc(10)], type);
    const stored = { value: encodeManifest(manifest), contentType: storedTypeOf(manifest) };
    return team.run(engineOf(ada).execute({ kind: 'put', bucket, key, ...stored }));
  };
  await put(ada, { a: { n: 1 } });
  await putFile('film', 'video/mp4');
  assert.deepEqual(codesOf(await query(ada)), []);
  await putFile('large', 'application/json');
  const page = await query(ada, { fields: 'onlyInLarge' });
  assert.deepEqual([keysOf(page), codesOf(page)], [['a'], ['TOO_LARGE']]);
  assert.match(page.warnings[0]?.message ?? '', /“large”/);
  await ada.call('setViews', { bucket, views: [{ id: 'v', name: 'V', layout: 'table' }] });
  assert.equal((await team.run(exportTable(engineOf(ada), bucket, { view: 'v' }))).leftOut, 1);
});

test('an empty list of fields returns keys without values', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await put(ada, { a: { n: 1 } });
  const { records } = await query(ada, { fields: '' });
  assert.deepEqual(
    records.map(({ key, values }) => [key, { ...values }]),
    [['a', {}]],
  );
});

test('linked records do not wait for a teammate whose disk has stalled', TIMEOUT, async (t) => {
  const stall = Promise.withResolvers<void>();
  let isStalled = false;
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo'], {
    adapt: (parts, device) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        const read: typeof store.read = async (ref) => {
          if (isStalled && device === 'cleo' && ref.bucket === 'Shops') await stall.promise;
          return store.read(ref);
        };
        return { ...store, read };
      },
    }),
  });
  await ada.call('setBucket', { bucket: 'Shops', n: 'all', w: 2 });
  await put(ada, { acme: { n: 1 } }, 'Shops');
  const [shop] = (await ada.call('recordIds', { bucket: 'Shops', keys: ['acme'] })).ids;
  await ada.call('setColumns', { bucket, columns: [column('shop', 'link', { folder: 'Shops' })] });
  await put(ada, { bolt: { shop } });
  // The restart empties cleo's cache.
  await team.devices[2]?.stop();
  await team.devices[2]?.start();
  await team.pass(5_000);

  isStalled = true;
  const startedMs = team.clock.nowMs();
  const page = await query(ada, { where: 'shop.n = 1' });
  const tookMs = team.clock.nowMs() - startedMs;
  stall.resolve();
  assert.deepEqual([keysOf(page), codesOf(page)], [['bolt'], []]);
  assert.ok(tookMs < 1_000, `the query took ${tookMs} ms`);
});

test('a view keeps its name when the tab All gets colour rules', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await put(ada, { bolt: { n: 1 }, nut: { n: 2 } });
  await ada.call('changeSchema', { bucket, changes: [{ view: '@all', set: { name: 'All', colours: [] } }] });
  assert.deepEqual(keysOf(await query(ada, { view: 'All' })), ['bolt', 'nut']);
  await ada.call('changeSchema', { bucket, changes: [{ view: 'own', set: { name: 'ALL', search: 'nut' } }] });
  for (const view of ['All', 'all']) assert.deepEqual(keysOf(await query(ada, { view })), ['nut']);
});
