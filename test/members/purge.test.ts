// @tier ci
/** Searches the bytes of data folders for text that was emptied from the Trash while a member stays away. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { withDiskStores } from './disk-stores.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'notes';
/** No four letters occur twice, so LevelDB's compression leaves the words whole. */
const [FIRST, LAST, KEPT] = ['qzjxvkwpfhgbmd', 'xwqkzvjgpbhfdm', 'vjqwxzkhbpmgfd'];
const MINUTE_MS = 60_000;

/** The top-level entries of the data folder that contain the word's end. The index omits shared beginnings. */
function placesOf({ dataDir }: Device, word: string): readonly string[] {
  const places = readdirSync(dataDir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== 'LOCK')
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => readFileSync(path).includes(word.slice(4)))
    .map((path) => relative(dataDir, path).split(/[\\/]/)[0]!);
  return [...new Set(places)].sort();
}

async function save(device: Device, key: string, value: string): Promise<void> {
  const { context } = await device.call('get', { bucket, key });
  const text = { value, encoding: 'utf8', contentType: 'text/markdown' } as const;
  await device.call('put', { bucket, key, ...text, ...(context !== '' && { context }) });
}

/** Ada writes and Ben deletes, so Ada's hint for Cleo has the text. */
async function emptyWithoutCleo(t: TestContext) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { adapt: withDiskStores });
  const hits = async (device: Device, q: string) => (await device.call('search', { q })).hits.map(({ key }) => key);
  await ada.call('beginBucket', { bucket });
  await cleo.stop();
  await team.pass(30_000);
  for (const [key, word] of [
    ['Kept', KEPT],
    ['Plan', FIRST],
    ['Plan', LAST],
  ] as const) {
    await save(ada, key, `${word} #${word} [[${word}]]`);
    for (const device of [ada, ben]) await team.until(async () => assert.deepEqual(await hits(device, word), [key]));
  }
  await ben.call('deleteRecord', { bucket, key: 'Plan' });
  await ben.call('emptyTrash', {});
  await team.pass(10_000);
  for (const device of [ada, ben])
    for (const word of [FIRST, LAST]) assert.deepEqual(placesOf(device, word), ['search', 'store']);

  async function assertPurged(): Promise<void> {
    await team.pass(6 * MINUTE_MS);
    for (const device of [ada, ben]) {
      assert.deepEqual([placesOf(device, FIRST), placesOf(device, LAST)], [[], []], device.name);
      assert.deepEqual(placesOf(device, KEPT), ['search', 'store']);
      assert.deepEqual(await hits(device, KEPT), ['Kept']);
      assert.ok((await team.run(device.store.deletions(undefined, 100))).some(({ key }) => key === 'Plan'));
    }
  }
  return { team, ada, ben, cleo, assertPurged };
}

test('emptied text leaves the store and the search index, and its deletion still arrives', TIMEOUT, async (t) => {
  const { team, cleo, assertPurged } = await emptyWithoutCleo(t);
  await assertPurged();
  await cleo.start();
  await team.until(async () => assert.equal((await cleo.call('emptying', {})).emptying, null));
  await team.until(async () => {
    const { keys } = await cleo.call('keys', { bucket, here: true });
    assert.deepEqual(
      keys.map(({ key }) => key),
      ['Kept'],
    );
  });
  assert.deepEqual([placesOf(cleo, FIRST), placesOf(cleo, LAST)], [[], []]);
});

test('a purge survives a restart and a failure, and is not repeated afterwards', TIMEOUT, async (t) => {
  const { team, ada, ben, assertPurged } = await emptyWithoutCleo(t);
  const restart = async (device: Device) => {
    await device.stop();
    await device.start();
    return t.mock.method(device.store, 'purge').mock;
  };
  await restart(ben);
  (await restart(ada)).mockImplementationOnce(() => Promise.reject(new Error('the disk has too little room')));
  await team.pass(6 * MINUTE_MS);
  await assertPurged();
  const purge = await restart(ada);
  await team.pass(6 * MINUTE_MS);
  assert.equal(purge.callCount(), 0);
});
