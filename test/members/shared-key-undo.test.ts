// @tier ci
/** Undoes the deletion of a key that holds two records, which were created apart. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { openKeys } from '../../main/base/engine/keys.ts';
import { undeleteVersions } from '../../main/data/bulk/undeletion.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const KEY = 'Meetings/Monday.md';
const BOTH = ['ada\n', 'ben\n'];

const read = (device: Device, key = KEY) => device.call('get', { bucket, key, r: 'one' });

async function save(device: Device, value: string, key = KEY, contentType = 'text/markdown'): Promise<void> {
  const { context } = await read(device, key);
  const put = { bucket, key, value, encoding: 'utf8', contentType, fallback: true } as const;
  await device.call('put', { ...put, ...(context !== '' && { context }) });
}

async function setUp(t: TestContext, { hasBirths = true, create = (one: Device) => save(one, `${one.name}\n`) } = {}) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  await team.pass(5_000);
  await team.separate([ben]);
  team.writesBirths = hasBirths;
  for (const device of [ada, ben]) await create(device);
  team.writesBirths = true;
  await team.heal();
  await team.pass(20_000);

  async function finish({ id }: { id: string }): Promise<string> {
    const { state, failures } = await ada.call('awaitJob', { id });
    assert.deepEqual([state, failures], ['done', []]);
    await team.pass(20_000);
    return id;
  }
  return {
    team,
    ada,
    ben,
    remove: async (key = 'Meetings/') =>
      finish(await ada.call('startDeletion', { items: [{ bucket, key, folder: true }] })),
    undo: async (id: string) => finish(await ada.call('undoJob', { id })),
  };
}

/** The values of each key. */
async function valuesAt(device: Device): Promise<string[][]> {
  const { keys } = await device.call('keys', { bucket });
  const reads = await Promise.all(keys.map(({ key }) => read(device, key)));
  const values = reads.map(({ siblings }) => siblings.map(({ value }) => String(value)).toSorted());
  return values.toSorted((a, b) => a.join().localeCompare(b.join()));
}

for (const hasBirths of [true, false])
  test(`two notes ${hasBirths ? 'with' : 'without'} births return as a conflict, each time`, TIMEOUT, async (t) => {
    const { ben, remove, undo } = await setUp(t, { hasBirths });
    const restored = await undo(await remove());
    assert.deepEqual(await valuesAt(ben), [BOTH]);
    const deleted = await undo(restored);
    assert.deepEqual(await valuesAt(ben), []);
    await undo(deleted);
    assert.deepEqual(await valuesAt(ben), [BOTH]);
  });

for (const folder of ['Meetings/', 'Moved/'])
  test(`notes that return in ${folder} each keep their own history`, TIMEOUT, async (t) => {
    const { team, ada, ben, remove, undo } = await setUp(t);
    const key = `${folder}Monday.md`;
    if (key !== KEY)
      await ada.call('move', { from: { bucket, key: 'Meetings/' }, to: { bucket, key: folder }, folder: true });
    await undo(await remove(folder));
    assert.deepEqual(await valuesAt(ben), [BOTH]);
    await ada.call('keepBoth', { bucket, key, dot: (await read(ada, key)).siblings[0]!.dot });
    await team.pass(20_000);
    assert.deepEqual(await valuesAt(ben), [['ada\n'], ['ben\n']]);
    for (const one of (await ben.call('keys', { bucket })).keys) {
      const { versions } = await ben.call('history', { bucket, key: one.key });
      const texts = new Set(versions.map(({ value }) => value));
      assert.deepEqual([...texts], [(await read(ben, one.key)).siblings[0]!.value]);
    }
  });

test('two rows return with their own counts', TIMEOUT, async (t) => {
  const { ben, remove, undo } = await setUp(t, {
    async create(device) {
      await save(device, `{"by":"${device.name}","n":10}`, KEY, 'application/json');
      const add = [{ field: 'n', amount: device.name === 'ada' ? '-1' : '-3' }];
      await device.call('patch', { bucket, key: KEY, fields: [], add, fallback: true });
    },
  });
  await undo(await remove());
  assert.deepEqual(await valuesAt(ben), [['{"by":"ada","n":9}', '{"by":"ben","n":7}']]);
});

for (const hasBirths of [true, false])
  test(`two notes ${hasBirths ? 'with' : 'without'} births return although their key is taken`, TIMEOUT, async (t) => {
    const { ben, remove, undo } = await setUp(t, { hasBirths });
    const id = await remove();
    await save(ben, 'new\n');
    await undo(id);
    assert.deepEqual((await valuesAt(ben)).flat(), [...BOTH, 'new\n']);
    assert.deepEqual(
      (await read(ben)).siblings.map(({ value }) => value),
      ['new\n'],
    );
  });

test('both notes return after their successor was deleted too', TIMEOUT, async (t) => {
  const { ben, remove, undo } = await setUp(t);
  const id = await remove();
  await save(ben, 'new\n');
  await remove();
  await undo(id);
  assert.deepEqual(await valuesAt(ben), [BOTH]);
});

test('a note returns although an edit has kept the other alive', TIMEOUT, async (t) => {
  const { team, ben, remove, undo } = await setUp(t);
  const { siblings } = await ben.call('get', { bucket, key: KEY, contexts: true });
  const context = siblings.find(({ value }) => value === 'ben\n')!.context!;
  await team.separate([ben]);
  const id = await remove();
  const text = { value: 'ben\nmore\n', encoding: 'utf8', contentType: 'text/markdown' } as const;
  await ben.call('put', { bucket, key: KEY, ...text, context, fallback: true });
  await team.heal();
  await team.pass(20_000);
  await undo(id);
  assert.deepEqual(
    (await valuesAt(ben)).flat().filter((value) => value !== 'null'),
    ['ada\n', text.value],
  );
});

test('an undo that was interrupted between the two notes continues', TIMEOUT, async (t) => {
  const { team, ada, ben, remove } = await setUp(t);
  const dots = (await read(ada)).siblings.map(({ dot }) => dot);
  await remove();
  const keys = openKeys(ada.member.dispatch.engine());
  const write = t.mock.fn(keys.write.bind(keys));
  write.mock.mockImplementationOnce(() => Promise.reject(new Error('interrupted')), 1);
  const context = { ports: { ...keys, write }, journal: { replaced: () => Promise.resolve([]) } };
  const undelete = (isResumed: boolean) =>
    team.run(undeleteVersions({ ...context, isResumed }, { bucket, key: KEY }, dots));
  await assert.rejects(undelete(false), /interrupted/);
  await team.pass(20_000);
  assert.equal((await undelete(true)).restored?.length, 2);
  await team.pass(20_000);
  assert.deepEqual(await valuesAt(ben), [BOTH]);
});
