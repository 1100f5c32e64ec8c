/** A record that survives a deletion has the edits that the deletion covered. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { DAY_MS } from '../../main/shared/time-of-day.ts';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import { unpackTeam } from './released-devices.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const CONFIG = { gossipIntervalMs: 10_000, suspectAfterMs: 50_000, downAfterMs: 100_000 };
const read = (device: Device, key: string) => device.call('get', { bucket, key, r: 'one' });
const remove = (device: Device, key = 'N') => device.call('deleteRecord', { bucket, key });
const rename = (device: Device) => device.call('move', { from: { bucket, key: 'N' }, to: { bucket, key: 'M' } });

/** Saves a note that has each word of `words` in a section of its own. */
async function save(device: Device, words: string, key = 'N', seen?: string): Promise<string> {
  const context = seen ?? (await read(device, key)).context;
  const value = words.replaceAll(' ', '\n\n---\n\n');
  const content = { value, encoding: 'utf8', contentType: 'text/markdown', fallback: true } as const;
  return (await device.call('put', { bucket, key, ...content, ...(context !== '' && { context }) })).context;
}

/** The words of each key's siblings, with `-` for a deletion. */
async function notesAt(device: Device): Promise<Record<string, string[]>> {
  const notes: Record<string, string[]> = {};
  for (const { key } of (await device.call('keys', { bucket, here: true })).keys)
    notes[key] = (await read(device, key)).siblings.map(({ value }) => value?.match(/\w+/g)?.join(' ') ?? '-').sort();
  return notes;
}

/** Three devices that have the note `N`, and are all apart. */
async function setUp(t: TestContext, merging: 'auto' | 'people' = 'auto') {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8, config: CONFIG });
  await ada.call('beginBucket', { bucket });
  await ada.call('setBucket', { bucket, merging });
  await save(ada, 'scrap', 'Scrap');
  await remove(ada, 'Scrap');
  await save(ada, 'oak red');
  await team.pass(5_000);
  await team.separate([ada], [ben], [cleo]);
  /** Connects only these devices for a while, and returns the notes that they all show. */
  async function meet(...group: [Device, ...Device[]]): Promise<Record<string, string[]>> {
    await team.pass(5_000);
    await team.separate(group);
    await team.pass(2_000);
    for (const device of group) await device.call('repair', {});
    await team.pass(30_000);
    const found = await notesAt(group[0]);
    for (const device of group) assert.deepEqual([await notesAt(device), device.errors], [found, []]);
    await team.separate([ada], [ben], [cleo]);
    return found;
  }
  /** Cleo receives Ada's current versions, but not the earlier ones. */
  async function meetWithoutHistory(): Promise<void> {
    team.network.loses = (frame, sender) => sender === 'ada' && /versions|history/.test(decodeMessage(frame).kind);
    await meet(ada, cleo);
    team.network.loses = () => false;
  }
  return { team, ada, ben, cleo, meet, meetWithoutHistory };
}

async function restart(device: Device): Promise<void> {
  await device.stop();
  await device.start();
}

test('a deleted edit that clashes becomes a sibling of the renamed note', async (t) => {
  const { ada, ben, meet } = await setUp(t);
  await save(ada, 'ash red');
  await remove(ada);
  await rename(ben);
  await save(ben, 'elm red', 'M');
  assert.deepEqual(await meet(ada, ben), { M: ['ash red', 'elm red'] });
  assert.match((await read(ada, 'M')).base?.value ?? '', /^oak/);
});

// @tier ci, portable
test('a deleted edit that clashes stays until a person resolves the conflict', async (t) => {
  const { ada, ben, cleo, meet } = await setUp(t);
  await save(ada, 'ash red');
  await remove(ada);
  await save(ben, 'elm red');
  assert.deepEqual(await meet(ada, ben), { N: ['-', 'ash red', 'elm red'] });
  await save(ben, 'elm red');
  await remove(cleo);
  assert.deepEqual(await meet(ada, ben, cleo), { N: ['-', 'elm red'] });
});

// @tier ci, portable
test('a recovered edit keeps no note alive, and returns with its undelete', async (t) => {
  const { ada, ben, cleo, meet } = await setUp(t);
  await save(ada, 'ash red');
  await remove(ada);
  await rename(ben);
  await meet(ben, cleo);
  await save(cleo, 'oak blue', 'M');
  await remove(cleo, 'M');
  assert.deepEqual(await meet(ada, ben), { M: ['ash red'] });
  assert.deepEqual(await meet(ada, ben, cleo), {});
  await ben.call('undelete', { bucket, key: 'M' });
  assert.deepEqual(await notesAt(ben), { M: ['ash blue'] });
});

// @tier ci, portable
test('an undelete restores the clashing edits of two deletions as siblings', async (t) => {
  const { ada, ben, meet } = await setUp(t);
  await save(ada, 'ash red');
  await save(ben, 'elm red');
  for (const device of [ada, ben]) await remove(device);
  assert.deepEqual(await meet(ada, ben), {});
  await ben.call('undelete', { bucket, key: 'N' });
  assert.deepEqual(await meet(ada, ben), { N: ['ash red', 'elm red'] });
  const { base, baseIsOld } = await read(ada, 'N');
  assert.deepEqual([base?.value?.slice(0, 3), baseIsOld], ['oak', undefined]);
});

for (const successor of [undefined, 'new'])
  // @tier ci
  test(`only the last deleted version follows, once its device is back: ${successor ?? 'no'} successor`, async (t) => {
    const { ada, ben, cleo, meet, meetWithoutHistory } = await setUp(t);
    await save(ada, 'oak draft');
    await meet(ada, cleo);
    await save(ada, 'ash red');
    await remove(ada);
    if (successor !== undefined) await save(ada, successor);
    await rename(ben);
    await meetWithoutHistory();
    const others = successor === undefined ? {} : { N: [successor] };
    assert.deepEqual(await meet(ben, cleo), { M: ['oak red'], ...others });
    for (const device of [ben, cleo]) await restart(device);
    assert.deepEqual(await meet(ada, ben, cleo), { M: ['ash red'], ...others });
  });

// @tier ci
test('an earlier version does not stand in for a deleted one that has expired', async (t) => {
  const { team, ada, ben, cleo, meet } = await setUp(t);
  await save(ada, 'oak draft');
  await meet(ada, cleo);
  await save(ada, 'ash red');
  await remove(ada);
  await rename(ben);
  for (let round = 0; round < 8; round += 1) {
    team.clock.jump(8 * DAY_MS);
    await team.pass(11_000);
  }
  assert.deepEqual(await meet(ada, ben, cleo), { M: ['oak red'] });
});

// @tier ci
test('an earlier version does not stand in for one that left with a removed device', async (t) => {
  const { ada, ben, cleo, meet, meetWithoutHistory } = await setUp(t);
  const { memberId } = await ada.call('status', {});
  await save(ada, 'oak draft');
  await meet(ada, cleo);
  await save(ada, 'ash red');
  await remove(ada);
  await meetWithoutHistory();
  await cleo.call('removeMember', { member: memberId });
  await rename(ben);
  assert.deepEqual(await meet(ben, cleo), { M: ['oak red'] });
});

// @tier ci
test('a deleted edit follows a note that was renamed while its device was offline', async (t) => {
  const { team, ada, ben, cleo, meet, meetWithoutHistory } = await setUp(t);
  await save(ada, 'ash red');
  await remove(ada);
  await meetWithoutHistory();
  await save(ben, 'oak blue');
  assert.deepEqual(await meet(ben, cleo), { N: ['-', 'oak blue'] });
  await rename(ben);
  await team.heal();
  await team.until(async () => assert.deepEqual(await notesAt(ben), { M: ['ash blue'] }));
});

// @tier ci
test('an undelete has the additions of a version that only an offline device has', async (t) => {
  const { ada, cleo, meet, meetWithoutHistory } = await setUp(t);
  const row = { bucket, key: 'Row', fallback: true };
  await ada.call('put', { ...row, value: '{"n":10}', encoding: 'utf8', contentType: 'application/json' });
  await meet(ada, cleo);
  await ada.call('patch', { ...row, fields: [], add: [{ field: 'n', amount: '-3' }] });
  await remove(ada, 'Row');
  await meetWithoutHistory();
  await cleo.call('undelete', { bucket, key: 'Row' });
  assert.deepEqual((await meet(ada, cleo))['Row'], ['n 7']);
});

// @tier ci
test('a deleted edit under a new note does not wait for a device that never had it', async (t) => {
  const { team, ada, ben, cleo, meet } = await setUp(t);
  await team.heal();
  await (await team.join('dan', ada)).stop();
  await team.separate([ada, ben]);
  await save(ada, 'ash red');
  await meet(ada, ben);
  await remove(ada);
  await save(ada, 'new');
  await rename(cleo);
  assert.deepEqual(await meet(ada, ben, cleo), { M: ['ash red'], N: ['new'] });
});

// @tier ci, portable
test('a read has the deleted edit at once, and further saves keep it', async (t) => {
  const { team, ada, ben, meet } = await setUp(t);
  await team.heal();
  await team.pass(5_000);
  let { context } = await read(ben, 'N');
  await save(ada, 'ash red');
  await remove(ada);
  context = await save(ben, 'oak b', 'N', context);
  assert.deepEqual(await notesAt(ben), { N: ['-', 'ash b'] });
  for (const words of ['oak bl', 'oak blue']) {
    context = await save(ben, words, 'N', context);
    await team.pass(15_000);
  }
  assert.deepEqual(await meet(ada, ben), { N: ['-', 'ash blue'] });
});

// @tier ci, portable
test('text that was emptied from the Trash does not return', async (t) => {
  const { ada, ben, cleo, meet } = await setUp(t);
  await save(ada, 'secret red');
  await meet(ada, cleo);
  await remove(ada);
  await ada.call('emptyTrash', {});
  await rename(ben);
  assert.deepEqual(await meet(ada, ben, cleo), { M: ['oak red'] });
});

// @tier ci
test('a late deletion does not refill an emptied Trash', async (t) => {
  const { ada, ben, meet } = await setUp(t);
  await save(ada, 'ash red');
  await remove(ada);
  await rename(ben);
  await remove(ben, 'M');
  await ben.call('emptyTrash', {});
  assert.deepEqual(await meet(ada, ben), {});
  assert.deepEqual((await ada.call('trashItems', { bucket })).items, []);
});

// @tier ci
test('a bucket that people merge recovers nothing', async (t) => {
  const { ada, ben, meet } = await setUp(t, 'people');
  await save(ada, 'ash red');
  await remove(ada);
  await save(ben, 'oak blue');
  assert.deepEqual(await meet(ada, ben), { N: ['-', 'oak blue'] });
});

// @tier ci
test('a note that 0.7 has settled is not reopened', async (t) => {
  // Ada changed "oak" to "ash", deleted N and created it again. Ben renamed N to M. They met, and M is "oak red".
  const team = await unpackTeam(t, 'settled-b900e349', ['ada', 'ben', 'cleo']);
  await save(await team.open('cleo'), 'oak blue');
  for (const name of ['ada', 'ben']) await team.open(name);
  await team.pass(60_000);
  for (const device of team.devices)
    assert.deepEqual([await notesAt(device), device.errors], [{ M: ['oak blue'], N: ['new'] }, []]);
});
