// @tier ci, portable
/** Finds the sibling that descends from a device's last save, with more members than copies. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { SavedBy } from '../../main/contract/index.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAME = { bucket: 'lab', key: 'Plan' };

/** Cleo has continued Anna's version, and Ben has saved his own last. */
async function dispute(t: TestContext) {
  const formed = await formTeam(t, ['anna', 'ben', 'cleo', 'dan'], { partitions: 8 });
  const { team, anna, ben, cleo } = formed;
  const put = async (device: Device, value: string, context = '') => {
    await team.pass(100);
    const write = { ...NAME, value, encoding: 'utf8', contentType: 'text/markdown', w: 'all' } as const;
    return device.call('put', { ...write, ...(context !== '' && { context }) });
  };
  const find = async (start: string) =>
    (await anna.call('get', { ...NAME, contexts: true })).siblings.find(({ value }) => value?.startsWith(start)) ??
    assert.fail(start);
  const edit = async (device: Device, start: string, word: string) =>
    put(device, `${start} ${word}`, (await find(start)).context);
  // A history always keeps the first versions after a disconnection.
  let context = '';
  for (const day of ['Saturday', 'Sunday', 'Monday']) ({ context } = await put(anna, day, context));
  await put(anna, 'Tuesday', context);
  await put(ben, 'Friday', context);
  const { dot, writtenAt, writtenBy: member } = await find('Tuesday');
  await edit(cleo, 'Tuesday', 'noon');
  await edit(ben, 'Friday', 'night');
  const annasVersions = async (known?: SavedBy['known'], name = NAME) => {
    const savedBy = { member, ...(known && { known }) };
    const { siblings } = await anna.call('get', { ...name, contexts: true, savedBy });
    return siblings.filter(({ hasLastSave }) => hasLastSave).map(({ value }) => value);
  };
  return { ...formed, edit, annasVersions, known: { dot, atMs: Date.parse(writtenAt) } };
}

test('the history identifies the version, after a restart and after renames', async (t) => {
  const { team, anna, ben, annasVersions } = await dispute(t);
  await anna.stop();
  await anna.start();
  await team.pass(10_000);
  assert.deepEqual(await annasVersions(), ['Tuesday noon']);
  const [second, third] = [
    { ...NAME, key: 'Agenda' },
    { ...NAME, key: 'Minutes' },
  ];
  await ben.call('move', { from: NAME, to: second });
  assert.deepEqual(await annasVersions(undefined, second), ['Tuesday noon']);
  await anna.call('move', { from: second, to: third });
  assert.deepEqual(await annasVersions(undefined, third), ['Tuesday noon']);
});

test('a known save outlasts the history, and yields to a later save', async (t) => {
  const { anna, ben, cleo, edit, annasVersions, known } = await dispute(t);
  for (let save = 1; save <= 15; save += 1) await edit(cleo, 'Tuesday', `${save}`);
  assert.deepEqual(await annasVersions(), []);
  assert.deepEqual(await annasVersions(known), ['Tuesday 15']);
  await edit(anna, 'Friday', 'morning');
  await edit(ben, 'Friday', 'evening');
  assert.deepEqual(await annasVersions(known), ['Friday evening']);
});
