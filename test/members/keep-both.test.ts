import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'lab';
const NAME = { bucket, key: 'Plate reader' };
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json', fallback: true } as const;

const read = (device: Device, key = NAME.key) => device.call('get', { bucket, key, r: 'one' });
const take = (device: Device, amount: number) =>
  device.call('patch', { ...NAME, fields: [], add: [{ field: 'n', amount: `-${amount}` }], fallback: true });

async function keep(device: Device, room: string) {
  const { dot } = (await read(device)).siblings.find(({ value }) => value?.includes(`"${room}"`))!;
  return (await device.call('keepBoth', { ...NAME, dot })).keys;
}

async function undo(device: Device) {
  const { id } = (await device.call('jobs', { all: true })).jobs.find(({ kind }) => kind === 'keep-both')!;
  await device.call('undoJob', { id });
  const { state, failed, kept = 0 } = await device.call('awaitJob', { id });
  assert.deepEqual([state, failed], ['undone', 0]);
  return kept;
}

/** The conflict as the merge view shows it. */
async function versionsAt(device: Device) {
  const { siblings, base, baseIsOld } = await read(device);
  const versions = siblings.map(({ value, writtenBy, writtenAt }) => `${value} ${writtenBy} ${writtenAt}`);
  return { versions: versions.toSorted(), base: baseIsOld === true ? undefined : base?.value };
}

const keysAt = async (device: Device) => (await device.call('keys', { bucket })).keys.map(({ key }) => key);

async function rowAt(device: Device, key: string): Promise<string> {
  const { siblings } = await read(device, key);
  return siblings.map(({ value }) => Object.values(JSON.parse(value ?? '{}') as object).join(' ')).join();
}

/**
 * Ada and Ben have each added the row and taken from its count, apart. Cleo's device is off.
 * @param deleted A key that is deleted first. Without one, the rows have no births.
 */
async function setUp(t: TestContext, deleted?: string) {
  const hasOrigins = deleted !== undefined;
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  if (deleted !== undefined) {
    await ada.call('put', { bucket, key: deleted, value: '{}', ...JSON_VALUE });
    await ada.call('deleteRecord', { bucket, key: deleted });
  }
  await team.pass(5_000);
  const { context } = await read(ada);
  const creation = { ...NAME, ...JSON_VALUE, ...(context !== '' && { context }) };
  await cleo.stop();
  await team.separate([ada], [ben]);
  team.writesBirths = hasOrigins;
  await ada.call('put', { ...creation, value: '{"room":"A","n":10}' });
  await ben.call('put', { ...creation, value: '{"room":"B","n":50}' });
  team.writesBirths = true;
  await take(ada, 1);
  await take(ben, 2);
  if (hasOrigins) await ben.call('addComment', { ...NAME, text: 'On loan' });
  const ids: string[] = [];
  for (const device of [ada, ben]) ids.push((await device.call('recordIds', { bucket, keys: [NAME.key] })).ids[0]!);
  await team.heal();
  await team.pass(30_000);
  async function expect(rows: readonly string[]): Promise<void> {
    await team.heal();
    await team.pass(30_000);
    await team.until(async () => {
      for (const device of [ada, ben]) {
        const found: string[] = [];
        for (const { key } of (await device.call('keys', { bucket })).keys) found.push(await rowAt(device, key));
        assert.deepEqual([found.toSorted(), device.errors], [rows, []]);
        for (const [at, id] of hasOrigins ? ids.entries() : []) {
          const record = await device.call('findRecord', { id });
          assert.equal(record.state === 'found' && (await rowAt(device, record.key)), rows[at]);
        }
      }
    }, 60_000);
  }
  return { team, ada, ben, cleo, ids, expect };
}

test('a row that is kept beside another takes along its id, comments, history and count', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, 'Scrap');
  const [key = ''] = await keep(ada, 'A');
  assert.equal(await rowAt(ada, NAME.key), 'A 9');
  await expect(['A 9', 'B 48']);
  const commentsAt = async (at: string) => (await ada.call('comments', { bucket, key: at })).comments.length;
  assert.deepEqual([await commentsAt(NAME.key), await commentsAt(key)], [0, 1]);
  const { versions } = await ada.call('history', { bucket, key });
  assert.ok(versions.some(({ value }) => value === '{"room":"B","n":50}'));
  assert.ok(!versions.some(({ value }) => value?.includes('"A"')));
});

// @tier ci, portable
test('rows that are renamed as one key still conflict, and keep their ids', TIMEOUT, async (t) => {
  const { team, ada, expect } = await setUp(t, 'Scrap');
  const other = { bucket, key: 'Reader' };
  await ada.call('move', { from: NAME, to: other });
  await team.pass(30_000);
  assert.deepEqual((await rowAt(ada, other.key)).split(',').toSorted(), ['A 9', 'B 48']);
  await ada.call('move', { from: other, to: NAME });
  await keep(ada, 'A');
  await expect(['A 9', 'B 48']);
  await undo(ada);
  await team.pass(30_000);
  assert.deepEqual(await keysAt(ada), [NAME.key]);
  await keep(ada, 'B');
  await expect(['A 9', 'B 48']);
});

const DELETED = { 'without births': undefined, 'with births': 'Scrap', 'over a deletion': NAME.key };
for (const [when, deleted] of Object.entries(DELETED))
  // @tier ci, portable
  test(`keeping both rows apart makes no third row ${when}`, TIMEOUT, async (t) => {
    const { team, ada, ben, expect } = await setUp(t, deleted);
    await team.separate([ada], [ben]);
    for (const device of [ada, ben]) {
      await keep(device, 'A');
      await take(device, 1);
    }
    await expect(['A 7', 'B 48']);
  });

for (const [when, deleted] of Object.entries(DELETED))
  // @tier ci, portable
  test(`an undo restores the conflict, and both rows can be kept again, ${when}`, TIMEOUT, async (t) => {
    const { team, ada, ben, expect } = await setUp(t, deleted);
    const before = await versionsAt(ada);
    const keys = await keep(ada, 'A');
    await team.pass(30_000);
    assert.equal(await undo(ada), 0);
    await team.pass(120_000);
    for (const device of [ada, ben]) {
      const { versions, base } = await versionsAt(device);
      assert.deepEqual([await keysAt(device), base], [[NAME.key], undefined]);
      // Rows that share an origin are shown with the sum of their movements until they are separated.
      const without = (all: readonly string[]) => all.map((one) => one.replace(/"n":\d+/, ''));
      assert.deepEqual(without(versions), without(before.versions));
    }
    assert.deepEqual(await keep(ben, 'A'), keys);
    assert.deepEqual([await undo(ben), await keysAt(ben)], [0, [NAME.key]]);
    assert.deepEqual(await keep(ben, 'A'), keys);
    await expect(['A 9', 'B 48']);
  });

// @tier ci, portable
test('an undo gives rows that were written without a context no common ancestor', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  for (const device of [ada, ben])
    await device.call('put', { ...NAME, ...JSON_VALUE, value: `{"room":"${device.name}"}` });
  await team.pass(30_000);
  const before = await versionsAt(ada);
  for (let round = 0; round < 2; round += 1) {
    assert.deepEqual(await keep(ada, 'ada'), ['Plate reader (ben)']);
    assert.equal(await undo(ada), 0);
    await team.pass(30_000);
    assert.deepEqual([await versionsAt(ben), await keysAt(ben)], [before, [NAME.key]]);
  }
});

// @tier ci, portable
test('an undo takes a separate row back with its id, comments and later edits', TIMEOUT, async (t) => {
  const { team, ada, ben, ids, expect } = await setUp(t, 'Scrap');
  const [key = ''] = await keep(ada, 'A');
  await team.pass(30_000);
  await ben.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: '-8' }], fallback: true });
  await team.pass(30_000);
  await undo(ada);
  await team.pass(30_000);
  assert.deepEqual((await rowAt(ben, NAME.key)).split(',').toSorted(), ['A 9', 'B 40']);
  for (const id of ids) {
    const record = await ben.call('findRecord', { id });
    assert.equal(record.state === 'found' && record.key, NAME.key);
  }
  assert.equal((await ben.call('comments', NAME)).comments.length, 1);
  assert.deepEqual(await keep(ada, 'A'), [key]);
  await expect(['A 9', 'B 40']);
});

// @tier ci, portable
test('a merge after an undo leaves one row with both ids', TIMEOUT, async (t) => {
  const { team, ada, ben, ids } = await setUp(t, 'Scrap');
  await keep(ada, 'A');
  await undo(ada);
  await ada.call('put', { ...NAME, ...JSON_VALUE, value: '{"room":"C","n":5}', context: (await read(ada)).context });
  await team.pass(60_000);
  assert.deepEqual([await keysAt(ben), await rowAt(ben, NAME.key)], [[NAME.key], 'C 5']);
  for (const id of ids) assert.equal((await ben.call('findRecord', { id })).state, 'found');
});

// @tier ci, portable
test('an edit of the separate row that had not seen the undo follows that row', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, 'Scrap');
  const [key = ''] = await keep(ada, 'A');
  await team.pass(30_000);
  await team.separate([ada], [ben]);
  await undo(ada);
  await ben.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: '-8' }], fallback: true });
  await team.heal();
  await team.pass(60_000);
  assert.deepEqual((await rowAt(ada, NAME.key)).split(',').toSorted(), ['A 9', 'B 40']);
  await keep(ada, 'A');
  await expect(['A 9', 'B 40']);
});

// @tier ci, portable
test('an undo leaves a row that was renamed since', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t, 'Scrap');
  const [key = ''] = await keep(ada, 'A');
  const { id } = await ada.call('startMove', { items: [{ from: { bucket, key }, to: { bucket, key: 'Reader' } }] });
  await ada.call('awaitJob', { id });
  assert.equal(await undo(ada), 1);
  await expect(['A 9', 'B 48']);
});

// @tier ci, portable
test('an undo leaves the copy if the kept row was edited since', TIMEOUT, async (t) => {
  const { ada, expect } = await setUp(t);
  await keep(ada, 'A');
  await take(ada, 1);
  assert.equal(await undo(ada), 2);
  await expect(['A 8', 'B 48']);
});

// @tier ci, portable
test('a refused request leaves no job', TIMEOUT, async (t) => {
  const { ada } = await setUp(t);
  await assert.rejects(ada.call('keepBoth', { ...NAME, dot: 'AAAAAAAAAAA:9' }), { code: 'CHANGED_MEANWHILE' });
  assert.deepEqual((await ada.call('jobs', { all: true })).jobs, []);
});

// @tier ci, portable
test('two people who each give their own row the name, apart, get two rows', TIMEOUT, async (t) => {
  const { team, ada, ben, expect } = await setUp(t, 'Scrap');
  await team.separate([ada], [ben]);
  await keep(ada, 'A');
  await keep(ben, 'B');
  await take(ben, 3);
  await expect(['A 9', 'B 45']);
});

// @tier ci, portable
test('three rows that were added apart each keep their id and count', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  await ada.call('put', { bucket, key: 'Scrap', value: '{}', ...JSON_VALUE });
  await ada.call('deleteRecord', { bucket, key: 'Scrap' });
  await team.pass(5_000);
  await team.separate([ada], [ben], [cleo]);
  const ids: string[] = [];
  for (const [at, device] of [ada, ben, cleo].entries()) {
    await device.call('put', { ...NAME, value: `{"room":"${device.name}","n":10}`, ...JSON_VALUE });
    await take(device, at + 1);
    ids.push((await device.call('recordIds', { bucket, keys: [NAME.key] })).ids[0]!);
  }
  await team.heal();
  await team.pass(30_000);
  const keys = [NAME.key, ...(await keep(ada, 'ada')).toSorted()];
  const rows = ['ada 9', 'ben 8', 'cleo 7'];
  assert.deepEqual(await Promise.all(keys.map((key) => rowAt(ada, key))), rows);
  await team.pass(30_000);
  for (const [at, id] of ids.entries()) {
    const record = await ben.call('findRecord', { id });
    assert.equal(record.state === 'found' && (await rowAt(ben, record.key)), rows[at]);
  }
});

// @tier ci, portable
test('a row that equals the kept row joins it with its id and comments', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  await ada.call('put', { bucket, key: 'Scrap', value: '{}', ...JSON_VALUE });
  await ada.call('deleteRecord', { bucket, key: 'Scrap' });
  await team.pass(5_000);
  await team.separate([ada], [ben], [cleo]);
  const ids: string[] = [];
  for (const device of [ada, ben, cleo]) {
    await device.call('put', { ...NAME, value: `{"room":"${device === ben ? 'B' : 'A'}"}`, ...JSON_VALUE });
    await device.call('addComment', { ...NAME, text: device.name });
    ids.push((await device.call('recordIds', { bucket, keys: [NAME.key] })).ids[0]!);
  }
  await team.heal();
  await team.pass(30_000);
  assert.equal((await keep(ada, 'A')).length, 1);
  await team.pass(30_000);
  const found: string[] = [];
  for (const id of ids) {
    const record = await ben.call('findRecord', { id });
    assert.ok(record.state === 'found');
    const { comments } = await ben.call('comments', { bucket, key: record.key });
    const texts = comments.map(({ text }) => text).toSorted();
    found.push(`${await rowAt(ben, record.key)}: ${texts.join()}`);
  }
  assert.deepEqual(found, ['A: ada,cleo', 'B: ben', 'A: ada,cleo']);
});
