// @tier ci
/** Short histories in which three devices edit, move and delete one record apart. None may lose an edit. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shared';
const NOTE = 'one\n\ntwo\n\nthree\n\nfour\n';
/** Enough for connections, handoffs and automatic merges. */
const SETTLE_MS = 60_000;

async function setUp(t: TestContext) {
  const { team, ...devices } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  await devices.ada.call('setBucket', { bucket, merging: 'auto', n: 'all', r: 1, w: 1 });
  await team.pass(SETTLE_MS);
  const separate = async (...groups: readonly (readonly Device[])[]): Promise<void> => {
    await team.pass(SETTLE_MS);
    await team.separate(...groups);
    await team.pass(SETTLE_MS);
  };
  const assertEnding = async (expected: Record<string, string[]>): Promise<void> => {
    await separate();
    await team.until(async () => {
      for (const device of team.devices) assert.deepEqual(await contentAt(device), expected);
    });
  };
  return { ...devices, separate, assertEnding };
}

/** The siblings of each listed key. A deletion is `null`. */
async function contentAt(device: Device): Promise<Record<string, (string | null)[]>> {
  const content: Record<string, (string | null)[]> = {};
  for (const { key } of (await device.call('keys', { bucket })).keys)
    content[key] = (await device.call('get', { bucket, key })).siblings.map(({ value }) => value);
  return content;
}

/** Replaces all that the device has, which resolves a conflict with a deletion. */
async function save(device: Device, key: string, change: (text?: string) => string): Promise<void> {
  const { context, siblings } = await device.call('get', { bucket, key });
  const value = change(siblings.flatMap((sibling) => sibling.value ?? [])[0]);
  const contentType = key.endsWith('.md') ? 'text/markdown' : 'application/json';
  await device.call('put', { bucket, key, value, encoding: 'utf8', contentType, ...(context && { context }) });
}

const create = (device: Device, key: string, text: string) => save(device, key, () => text);

const capitalize = (device: Device, key: string, word: string) =>
  save(device, key, (text = assert.fail(`${key} has no text`)) => text.replace(word, word.toUpperCase()));

const take = (device: Device, key: string, amount: number) =>
  device.call('patch', { bucket, key, fields: [], add: [{ field: 'stock', amount: `${-amount}` }] });

async function remove(device: Device, key: string): Promise<void> {
  await device.call('delete', { bucket, key, context: (await device.call('get', { bucket, key })).context });
}

async function move(device: Device, from: string, to: string): Promise<void> {
  const item = { from: { bucket, key: from }, to: { bucket, key: to }, folder: from.endsWith('/') };
  const { id } = await device.call('startMove', { items: [item] });
  assert.partialDeepStrictEqual(await device.call('awaitJob', { id }), { state: 'done', done: 1, failed: 0 });
}

test('a note that survives its deletion through a rename has the edit that the deletion covered', async (t) => {
  const { ada, ben, separate, assertEnding } = await setUp(t);
  await create(ada, 'N.md', NOTE);
  await separate([ben]);
  await capitalize(ada, 'N.md', 'one');
  await remove(ada, 'N.md');
  await move(ben, 'N.md', 'M.md');
  await assertEnding({ 'M.md': ['ONE\n\ntwo\n\nthree\n\nfour\n'] });
});

test('a note that is kept in a conflict with its deletion has every edit', async (t) => {
  const { ada, ben, cleo, separate, assertEnding } = await setUp(t);
  await create(ada, 'N.md', NOTE);
  await separate([cleo]);
  await capitalize(ada, 'N.md', 'one');
  await separate([ada], [cleo]);
  await capitalize(ada, 'N.md', 'two');
  await capitalize(cleo, 'N.md', 'three');
  await remove(ben, 'N.md');
  await separate([ada]);
  await capitalize(ben, 'N.md', 'four');
  await assertEnding({ 'N.md': ['ONE\n\nTWO\n\nTHREE\n\nFOUR\n'] });
});

test('an edit that was undone stays undone after two moves', async (t) => {
  const { ada, ben, cleo, separate, assertEnding } = await setUp(t);
  await create(ada, 'a/N.json', '{"state":"in"}');
  await separate([cleo]);
  const records = [{ key: 'a/N.json', fields: [{ field: 'state', to: '"lent"' }] }];
  const { id } = await ada.call('startTableChange', { bucket, records });
  assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), { state: 'done', failed: 0 });
  await separate([ada], [cleo]);
  await ada.call('undoJob', { id });
  assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), { state: 'undone', failed: 0 });
  await move(ben, 'a/', 'b/');
  await move(cleo, 'a/N.json', 'a/M.json');
  await separate([ada]);
  await assertEnding({ 'b/M.json': ['{"state":"in"}'] });
});

test('different rows that were created over one deletion keep their own counts', async (t) => {
  const { ada, ben, separate, assertEnding } = await setUp(t);
  await create(ada, 'N.json', '{"name":"Hammer","stock":10}');
  await remove(ada, 'N.json');
  await separate([ben]);
  await create(ada, 'N.json', '{"name":"Drill","stock":10}');
  await create(ben, 'N.json', '{"name":"Saw","stock":10}');
  await move(ada, 'N.json', 'Drill.json');
  await move(ben, 'N.json', 'Saw.json');
  await take(ada, 'Drill.json', 1);
  await take(ben, 'Saw.json', 3);
  await assertEnding({ 'Drill.json': ['{"name":"Drill","stock":9}'], 'Saw.json': ['{"name":"Saw","stock":7}'] });
});
