// @tier ci
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { disputedFieldsOf } from '../../main/shared/merge/disputed-fields.ts';
import { TIMEOUT } from '../patience.ts';
import { unpackTeam } from './released-devices.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'jobs';
const NAME = { bucket, key: 'Bench' };
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json', fallback: true } as const;
const FIRST = { price: 420, status: 'Quoted', remarks: '', hours: 3, stock: 10 };
/** The fields that are not disputed, after Ada's and Ben's edits. */
const MERGED = { status: 'Confirmed', remarks: '', hours: 3, stock: 10 };

type Row = Record<string, unknown>;
type Options = Partial<Params<'patch'>>;

const parse = (text: string | null | undefined): Row => JSON.parse(text ?? '{}') as Row;
const fieldsOf = (row: Row) => Object.entries(row).map(([field, value]) => ({ field, to: JSON.stringify(value) }));
const read = (device: Device, name = NAME) => device.call('get', { ...name, r: 'one' });
const set = (device: Device, row: Row, options: Options = {}) =>
  device.call('patch', { ...NAME, fields: fieldsOf(row), fallback: true, ...options });
const amend = (device: Device, row: Row, options: Options = {}) => set(device, row, { inConflict: true, ...options });
const take = (device: Device) => amend(device, {}, { add: [{ field: 'stock', amount: '-1' }] });

async function choose(device: Device, price: number, changes: Row = {}): Promise<void> {
  const { siblings, context } = await read(device);
  const row = siblings.map(({ value }) => parse(value)).find((one) => one['price'] === price);
  await device.call('put', { ...NAME, ...JSON_VALUE, value: JSON.stringify({ ...row, ...changes }), context });
}

/** The author of each value that differs from the base. */
async function authorsOf(device: Device, field: string, name = NAME): Promise<string[]> {
  const { siblings, base } = await read(device, name);
  return siblings
    .filter(({ value }) => parse(value)[field] !== parse(base?.value)[field])
    .map(({ value, writtenByName }) => `${writtenByName} ${String(parse(value)[field])}`)
    .toSorted();
}

/** Apart, Ada has set the price and the status, and Ben only the price. */
async function setUp(t: TestContext, { isAuto = true } = {}) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const cleo = await team.add('cleo');
  await cleo.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await cleo.call('status', {})).membership?.status, 'up'));
  if (isAuto) await ada.call('beginBucket', { bucket });
  await team.pass(10_000);
  await ada.call('put', { ...NAME, ...JSON_VALUE, value: JSON.stringify(FIRST) });
  if (isAuto) await set(ada, {}, { add: [{ field: 'stock', amount: '0' }] });
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await set(ada, { price: 435, status: 'Confirmed' });
  await set(ben, { price: 460 });
  async function meet(): Promise<void> {
    await team.heal();
    await team.pass(60_000);
  }
  await meet();

  /** Checks the row, and that a merge of the read asks only about the disputed fields. */
  async function expect(others: Row, disputed = ['price'], name = NAME): Promise<void> {
    for (const device of [ada, ben]) {
      const [row] = (await device.call('rows', { bucket })).rows;
      assert.deepEqual(row?.disputed?.toSorted(), disputed);
      const merged = Object.entries(parse(row.merged)).filter(([field]) => !disputed.includes(field));
      assert.deepEqual(Object.fromEntries(merged), others);
      const { siblings, base, baseIsOld, ...page } = await device.call('get', { ...name, r: 'one', inConflict: true });
      assert.deepEqual([page.disputed, page.merged, baseIsOld], [row.disputed, row.merged, undefined]);
      assert.deepEqual(disputedFieldsOf(siblings, base!)?.disputed.toSorted(), disputed);
      assert.deepEqual(await authorsOf(device, 'price', name), ['ada 435', 'ben 460']);
      assert.deepEqual(device.errors, []);
    }
  }
  async function expectResolved(row: Row): Promise<void> {
    for (const device of team.devices)
      assert.deepEqual(
        (await read(device)).siblings.map(({ value }) => parse(value)),
        [row],
      );
  }
  const storedSiblings = async () => (await ada.call('keys', { bucket })).keys[0]?.siblings;
  return { team, ada, ben, cleo, meet, expect, expectResolved, storedSiblings };
}

test('only a patch with inConflict changes a row in conflict, and only its other fields', TIMEOUT, async (t) => {
  const { cleo, expect } = await setUp(t);
  await expect(MERGED);
  await assert.rejects(set(cleo, { remarks: 'oak' }), { code: 'HAS_SIBLINGS', facts: {} });
  const refusal = { code: 'HAS_SIBLINGS', facts: { disputed: ['price'] }, message: /price/ };
  await assert.rejects(amend(cleo, { remarks: 'oak', price: 1 }), refusal);
  await assert.rejects(amend(cleo, { remarks: 'oak' }, { add: [{ field: 'price', amount: '1' }] }), refusal);
  await expect(MERGED);
  const { text, disputed } = await amend(
    cleo,
    { remarks: 'oak', hours: 5 },
    { add: [{ field: 'stock', amount: '-1' }] },
  );
  const others = { ...MERGED, remarks: 'oak', hours: 5, stock: 9 };
  assert.deepEqual([{ ...parse(text), price: 0 }, disputed], [{ ...others, price: 0 }, ['price']]);
  await expect(others);
});

for (const price of [435, 460])
  test(`edits, a restored value and counts survive the choice of ${price}`, TIMEOUT, async (t) => {
    const { ada, ben, cleo, meet, expect, expectResolved } = await setUp(t);
    await amend(cleo, { remarks: 'oak', stock: 20 });
    await take(ada);
    await amend(ben, { status: 'Quoted' });
    await take(cleo);
    const others = { ...MERGED, remarks: 'oak', status: 'Quoted', stock: 18 };
    await expect(others);
    await choose(ben, price);
    await meet();
    await expectResolved({ ...others, price });
  });

test("the history names each edit's own author", TIMEOUT, async (t) => {
  const { ada, cleo } = await setUp(t);
  await amend(cleo, { remarks: 'oak' });
  const { versions } = await ada.call('history', { ...NAME, withOlder: true });
  const withoutEdit = versions.filter(({ value }) => parse(value)['remarks'] === '' && parse(value)['price'] !== 420);
  assert.deepEqual(withoutEdit.map((one) => one.writtenByName).toSorted(), ['ada', 'ben']);
  await amend(ada, { remarks: 'ash' });
  const later = (await ada.call('history', { ...NAME, withOlder: true })).versions;
  const oak = later.filter(({ value }) => parse(value)['remarks'] === 'oak');
  assert.deepEqual(
    oak.map((one) => one.writtenByName),
    ['cleo', 'cleo'],
  );
});

for (const isAuto of [true, false])
  test(`siblings stay bounded under many edits apart, ${isAuto ? 'with' : 'without'} merging`, TIMEOUT, async (t) => {
    const { team, ada, ben, cleo, meet, expect, storedSiblings } = await setUp(t, { isAuto });
    for (let round = 1; round <= 3; round += 1) {
      await team.separate([ada], [ben], [cleo]);
      for (let edit = 1; edit <= 15; edit += 1) {
        await amend(ada, { remarks: `${round} ${edit}` });
        await amend(ben, { hours: edit });
        await (isAuto ? take(cleo) : amend(cleo, { stock: 10 - 15 * round }));
      }
      await amend(ben, { hours: 3 });
      await meet();
      await expect({ ...MERGED, remarks: `${round} 15`, stock: 10 - 15 * round });
      if (!isAuto) await amend(ada, { status: 'Confirmed' });
      assert.equal(await storedSiblings(), 2);
    }
  });

test('edits outlive the expiry of the history', TIMEOUT, async (t) => {
  const { team, ada, ben, meet, expect } = await setUp(t);
  await ada.call('setBucket', { bucket, historyVersions: 0 });
  await meet();
  await team.separate([ada], [ben]);
  for (const hours of [4, 5, 6]) await amend(ada, { hours });
  for (const status of ['Done', 'Quoted']) await amend(ben, { status });
  await meet();
  await expect({ ...MERGED, hours: 6, status: 'Quoted' });
});

test('edits of one field apart are a new dispute between their authors', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, meet, expect, storedSiblings } = await setUp(t);
  await team.separate([ada], [ben], [cleo]);
  await amend(ada, { remarks: 'ash' });
  await amend(ben, { remarks: 'elm' });
  await amend(ben, { status: 'Done' });
  await amend(cleo, { remarks: 'oak' });
  await team.separate([ada, ben], [cleo]);
  await team.pass(60_000);
  await meet();
  await expect({ status: 'Done', hours: 3, stock: 10 }, ['price', 'remarks']);
  assert.deepEqual(await authorsOf(ada, 'remarks'), ['ada ash', 'ben elm', 'cleo oak']);
  assert.equal(await storedSiblings(), 5);

  await team.separate([ada], [ben], [cleo]);
  for (const device of [ben, cleo]) await amend(device, { hours: 2 });
  await meet();
  await expect({ status: 'Done', stock: 10 }, ['hours', 'price', 'remarks']);
  assert.deepEqual(await authorsOf(ada, 'hours'), ['ben 2', 'cleo 2']);
  assert.equal(await storedSiblings(), 7);
});

test('lists that are extended apart again and again leave no siblings behind', TIMEOUT, async (t) => {
  const { team, ada, ben, meet, expect, storedSiblings } = await setUp(t);
  for (const round of [1, 2, 3]) {
    await team.separate([ada], [ben]);
    await amend(ada, { parts: { left: round } });
    await amend(ben, { parts: { right: round } });
    await meet();
    await expect({ ...MERGED, parts: { left: round, right: round } });
    assert.equal(await storedSiblings(), 4);
    await amend(ada, { parts: {} });
    await meet();
  }
});

for (const isEditedAgain of [false, true])
  test(
    `two resolutions of an amended row stay a question${isEditedAgain ? ', beside a late edit' : ''}`,
    TIMEOUT,
    async (t) => {
      const { team, ada, ben, cleo, meet } = await setUp(t);
      await amend(ada, { hours: 4 });
      await team.pass(5_000);
      await team.separate([ada], [ben], [cleo]);
      await choose(ada, 435);
      await choose(ben, 460);
      if (isEditedAgain) await amend(cleo, { remarks: 'oak' });
      await meet();
      const { siblings, base, baseIsOld } = await read(ada);
      const original = baseIsOld ? undefined : parse(base?.value)['price'];
      const prices = siblings.map(({ value }) => parse(value)['price']).filter((price) => price !== original);
      assert.deepEqual(new Set(prices), new Set([435, 460]));
    },
  );

test('a rival of a restored value locks the row, and loses neither', TIMEOUT, async (t) => {
  const { team, ada, ben, meet } = await setUp(t);
  await team.separate([ada], [ben]);
  await amend(ada, { status: 'Quoted' });
  await amend(ben, { status: 'Done' });
  await meet();
  const { siblings, baseIsOld } = await read(ada);
  assert.deepEqual(new Set(siblings.map(({ value }) => parse(value)['status'])), new Set(['Quoted', 'Done']));
  assert.equal(baseIsOld, true);
  await assert.rejects(amend(ada, { hours: 1 }), { code: 'HAS_SIBLINGS', facts: {} });
});

for (const price of [435, 460])
  test(`edits made apart join the resolution with ${price}`, TIMEOUT, async (t) => {
    const { team, ada, ben, meet, expectResolved } = await setUp(t);
    await team.separate([ada], [ben]);
    for (let hours = 1; hours <= 15; hours += 1) await amend(ada, { hours });
    await amend(ada, { status: 'Quoted' });
    await take(ada);
    await choose(ben, price, { status: 'Confirmed', remarks: 'agreed' });
    await meet();
    await expectResolved({ price, status: 'Quoted', remarks: 'agreed', hours: 15, stock: 9 });
  });

test('an edit that is concurrent with one after the resolution is a dispute', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, meet } = await setUp(t);
  await team.separate([cleo], [ben]);
  await amend(cleo, { remarks: 'oak', hours: 4 });
  await choose(ben, 435, { remarks: 'elm' });
  await meet();
  const [row] = (await ada.call('rows', { bucket })).rows;
  assert.deepEqual([row?.disputed, parse(row?.merged)['price'], parse(row?.merged)['hours']], [['remarks'], 435, 4]);
  assert.deepEqual(await authorsOf(ada, 'remarks'), ['ben elm', 'cleo oak']);
});

test('a patch that ends after its first write is completed by the others', TIMEOUT, async (t) => {
  const { cleo, meet, expect } = await setUp(t);
  const { engine } = cleo.member.backend.activeSession;
  const execute = engine.execute.bind(engine);
  let writes = 0;
  t.mock.method(engine, 'execute', (command: Parameters<typeof execute>[0]) =>
    command.kind === 'put' && (writes += 1) > 1 ? Promise.reject(new Error('killed')) : execute(command),
  );
  await assert.rejects(amend(cleo, { status: 'Quoted', hours: 4 }, { writeId: 'one' }));
  await cleo.crash();
  const others = { ...MERGED, status: 'Quoted', hours: 4 };
  await expect(others);
  await cleo.start();
  await meet();
  await amend(cleo, { status: 'Quoted', hours: 4 }, { writeId: 'one' });
  await expect(others);
});

test('a retry undoes no later edit, at any member, also after the resolution', TIMEOUT, async (t) => {
  const { ada, ben, cleo, meet, expect, expectResolved } = await setUp(t);
  const attempt = (device: Device) =>
    amend(device, { remarks: 'oak' }, { writeId: 'one', add: [{ field: 'stock', amount: '-1' }] });
  for (const device of [cleo, cleo, ben]) await attempt(device);
  await amend(ada, { remarks: 'elm' });
  for (const device of [cleo, ben]) await attempt(device);
  const others = { ...MERGED, status: 'Confirmed', remarks: 'elm', stock: 9 };
  await expect(others);
  await choose(ada, 435);
  await attempt(cleo);
  await meet();
  await expectResolved({ ...others, price: 435 });
});

test('a retry is recognized after eight further writes, without any history', TIMEOUT, async (t) => {
  const { ada, ben, cleo, meet, expect, expectResolved } = await setUp(t);
  await ada.call('setBucket', { bucket, historyVersions: 0 });
  await meet();
  const attempt = (device: Device, hours: number) => amend(device, { hours }, { writeId: `hours-${hours}` });
  for (let hours = 1; hours <= 20; hours += 1) {
    await attempt(cleo, hours);
    if (hours > 8) assert.equal(parse((await attempt(ben, hours - 8)).text)['hours'], hours);
  }
  await expect({ ...MERGED, hours: 20 });
  await choose(ada, 435);
  await attempt(cleo, 13);
  await meet();
  await expectResolved({ ...MERGED, price: 435, hours: 20 });
});

test('a retry is recognized if its first attempt preceded the conflict', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, meet } = await setUp(t);
  await choose(ada, 435);
  await amend(cleo, { hours: 0 }, { writeId: 'one' });
  await meet();
  await team.separate([ada], [ben]);
  await set(ada, { price: 1 });
  await set(ben, { price: 2 });
  await meet();
  for (let hours = 1; hours <= 6; hours += 1) await amend(ada, { hours });
  assert.equal(parse((await amend(cleo, { hours: 0 }, { writeId: 'one' })).text)['hours'], 6);
});

test('a retry at another member applies a patch that never arrived', TIMEOUT, async (t) => {
  const { ada, cleo, expect } = await setUp(t);
  for (let hours = 1; hours <= 9; hours += 1) await amend(ada, { hours });
  await amend(cleo, { remarks: 'oak' }, { writeId: 'one', failover: 1, add: [{ field: 'stock', amount: '-1' }] });
  await expect({ ...MERGED, remarks: 'oak', hours: 9, stock: 9 });
});

test('a row merges again after a resolution that had not seen an edit', TIMEOUT, async (t) => {
  const { team, ada, ben, meet, expectResolved } = await setUp(t);
  const { context } = await read(ada);
  // A write of another key leaves a gap in Ben's counters for this one.
  await ben.call('put', { bucket: 'other', key: 'Chair', ...JSON_VALUE, value: '{}' });
  await amend(ben, { remarks: 'oak' });
  await ada.call('put', { ...NAME, ...JSON_VALUE, value: JSON.stringify({ price: 435, ...MERGED }), context });
  await meet();
  await team.separate([ada], [ben]);
  await set(ada, { hours: 4 });
  await set(ben, { status: 'Done' });
  await meet();
  await expectResolved({ ...MERGED, price: 435, remarks: 'oak', hours: 4, status: 'Done' });
});

test('an undo applies only while the field has its value, and a stale edit becomes a dispute', TIMEOUT, async (t) => {
  const { ada, ben, cleo, meet, expect } = await setUp(t);
  const undo = { fields: [{ field: 'remarks', to: '""', ifOneOf: ['"oak"'] }] };
  await amend(cleo, { remarks: 'oak' });
  assert.deepEqual((await amend(cleo, {}, undo)).applied, ['remarks']);
  await expect(MERGED);
  const [row] = (await cleo.call('rows', { bucket })).rows;
  await amend(ada, { remarks: 'elm' });
  assert.deepEqual((await amend(cleo, {}, undo)).applied, []);
  const seen = { text: row!.merged!, context: row!.context };
  await amend(cleo, {}, { fields: [{ field: 'remarks', to: '"ash"', ifOneOf: ['""'] }], seen });
  await meet();
  await expect({ status: 'Confirmed', hours: 3, stock: 10 }, ['price', 'remarks']);
  assert.deepEqual(await authorsOf(ben, 'remarks'), ['ada elm', 'cleo ash']);
});

test('a row beside a deletion or without a base is locked', TIMEOUT, async (t) => {
  const { team, ada, ben, meet } = await setUp(t);
  const other = { bucket, key: 'Chair' };
  await team.separate([ada], [ben]);
  await amend(ada, { remarks: 'oak' });
  await ben.call('delete', { ...NAME, context: (await read(ben)).context, fallback: true });
  for (const [at, device] of [ada, ben].entries())
    await device.call('put', { ...other, ...JSON_VALUE, value: `{"price":${at}}` });
  await meet();
  const { rows } = await ada.call('rows', { bucket });
  assert.deepEqual(
    rows.map((row) => [row.siblings > 1, row.disputed]),
    [
      [true, undefined],
      [true, undefined],
    ],
  );
  for (const name of [NAME, other]) await assert.rejects(amend(ada, { hours: 1 }, name), { code: 'HAS_SIBLINGS' });
});

for (const isAuto of [true, false])
  test(
    `keeping both rows, and its undo, keep edits made apart, ${isAuto ? 'with' : 'without'} merging`,
    TIMEOUT,
    async (t) => {
      const { team, ada, ben, meet, expect, storedSiblings } = await setUp(t, { isAuto });
      await team.separate([ada], [ben]);
      await amend(ada, { hours: 4 });
      await amend(ben, { remarks: 'oak' });
      await (isAuto ? take(ben) : amend(ben, { stock: 9 }));
      await team.heal();
      await team.until(async () => assert.equal(await storedSiblings(), 4));
      const { dot } = (await read(ada)).siblings.find(({ value }) => parse(value)['price'] === 435)!;
      const { job } = await ada.call('keepBoth', { ...NAME, dot });
      await meet();
      const edited = { ...MERGED, remarks: 'oak', hours: 4, stock: 9 };
      assert.deepEqual(
        (await ben.call('rows', { bucket })).rows.map(({ key, text, siblings }) => [key, parse(text), siblings]),
        [
          ['Bench', { ...edited, price: 435 }, 1],
          ['Bench (ben)', { ...edited, price: 460, status: 'Quoted' }, 1],
        ],
      );
      await ada.call('awaitJob', { id: (await ada.call('undoJob', { id: job })).id });
      await meet();
      await expect(edited);
    },
  );

const MOVED = { bucket, key: 'Table' };

test('a move takes the dispute and its edits along', TIMEOUT, async (t) => {
  const { ada, cleo, meet, expect } = await setUp(t);
  await amend(cleo, { hours: 4 });
  await take(cleo);
  await ada.call('move', { from: NAME, to: MOVED });
  await meet();
  await expect({ ...MERGED, hours: 4, stock: 9 }, ['price'], MOVED);
  await amend(cleo, { hours: 3 }, MOVED);
  await expect({ ...MERGED, stock: 9 }, ['price'], MOVED);
});

test('edits made apart follow a move', TIMEOUT, async (t) => {
  const { team, ada, cleo, meet, expect } = await setUp(t);
  await team.separate([ada], [cleo]);
  await ada.call('move', { from: NAME, to: MOVED });
  await amend(cleo, { hours: 4, status: 'Quoted' });
  await take(cleo);
  await meet();
  await expect({ ...MERGED, hours: 4, status: 'Quoted', stock: 9 }, ['price'], MOVED);
});

test('edits made apart join a resolution that followed a move', TIMEOUT, async (t) => {
  const { team, ada, cleo, meet } = await setUp(t);
  await team.separate([ada], [cleo]);
  await ada.call('move', { from: NAME, to: MOVED });
  const { context } = await read(ada, MOVED);
  await ada.call('put', { ...MOVED, ...JSON_VALUE, value: JSON.stringify({ price: 460, ...MERGED }), context });
  await amend(cleo, { hours: 4 });
  await take(cleo);
  await meet();
  const rows = (await read(ada, MOVED)).siblings.map(({ value }) => parse(value));
  assert.deepEqual(rows, [{ ...MERGED, price: 460, hours: 4, stock: 9 }]);
});

test('a resolution that 0.5 has made offline keeps a later edit of another field', TIMEOUT, async (t) => {
  // Ada had set the price to 435, and Ben to 460. Ben has chosen his.
  const team = await unpackTeam(t, 'resolved-b5f3b76e', ['ada', 'ben']);
  const name = { bucket: 'shop', key: 'Bench' };
  await amend(await team.open('ada'), { hours: 4 }, name);
  await team.open('ben');
  await team.pass(60_000);
  for (const device of team.devices) {
    const rows = (await read(device, name)).siblings.map(({ value }) => parse(value));
    assert.deepEqual([rows, device.errors], [[{ price: 460, hours: 4 }], []]);
  }
});
