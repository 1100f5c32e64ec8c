/** Expiry of keys that have siblings. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { readRule } from '../../main/data/expiry/rules.ts';
import { Scan } from '../../main/data/expiry/scan.ts';
import { storedRows } from '../../main/base/engine/every-key.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'sessions';
const field = 'until';
const EARLIER = '2025-05-01T00:00:00Z';
const PAST = '2025-06-01T00:00:00Z';
const FUTURE = '2030-06-01T00:00:00Z';
const SMALL = { partitions: 8 };

/** Adds a sibling, unless `more` has a context. Returns the context of that version alone. */
async function put(device: Device, key: string, until: unknown, more = {}): Promise<string> {
  const value = { value: JSON.stringify({ until }), encoding: 'utf8', contentType: 'application/json' } as const;
  return (await device.call('put', { bucket, key, ...value, fallback: true, ...more })).context;
}

const keysOn = async (device: Device) => (await device.call('keys', { bucket })).keys.map(({ key }) => key);
const run = (device: Device) => device.call('runExpiry', { bucket });

async function timesOn(device: Device, key: string, name = bucket): Promise<readonly string[]> {
  const { siblings } = await device.call('get', { bucket: name, key });
  return siblings.map(({ value }) => String(JSON.parse(value ?? '{}').until)).toSorted();
}

for (const merging of ['people', 'auto'] as const) {
  test(`a key expires once all siblings are due, and returns whole, with merging ${merging}`, TIMEOUT, async (t) => {
    const { ada } = await formTeam(t, ['ada'], SMALL);
    await ada.call('setBucket', { bucket, merging });
    const keys = { due: [PAST, EARLIER], later: [FUTURE, PAST], never: ['soon', PAST], signedOut: [PAST] };
    for (const [key, times] of Object.entries(keys)) {
      const context = await put(ada, key, 0);
      for (const until of times) await put(ada, key, until, { context });
      if (key === 'signedOut') await ada.call('delete', { bucket, key, context });
    }
    const preview = (siblings: boolean) => ada.call('setExpiry', { bucket, field, siblings, dryRun: true });
    assert.partialDeepStrictEqual(await preview(false), { preview: { deleted: 0, conflicts: 4 } });
    assert.partialDeepStrictEqual(await preview(true), {
      siblings: true,
      preview: { deleted: 2, conflicts: 0 },
      warnings: [{ code: 'NO_TIME' }],
    });
    await ada.call('setExpiry', { bucket, field, siblings: true });
    await run(ada);
    assert.deepEqual(await keysOn(ada), ['later', 'never']);
    await ada.call('undelete', { bucket, key: 'due' });
    await run(ada);
    assert.deepEqual(await timesOn(ada, 'due'), [EARLIER, PAST]);
  });

  // @tier ci
  test(`the undo of a move brings back every expired sibling, with merging ${merging}`, TIMEOUT, async (t) => {
    const { team, ada } = await formTeam(t, ['ada'], SMALL);
    const from = { bucket: 'archive', key: 'a' };
    for (const name of [bucket, from.bucket]) await ada.call('setBucket', { bucket: name, merging });
    const context = await put(ada, 'a', 0, from);
    for (const until of [EARLIER, PAST]) await put(ada, 'a', until, { ...from, context });
    await ada.call('setExpiry', { bucket, field, siblings: true });
    const { job } = await ada.call('move', { from, to: { bucket, key: 'a' } });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    await ada.call('undoJob', { id: job });
    await team.until(async () => assert.deepEqual(await timesOn(ada, 'a', from.bucket), [EARLIER, PAST]));
  });

  // @tier ci
  test(`a late renewal meets every sibling that it had not seen, with merging ${merging}`, TIMEOUT, async (t) => {
    const { team, ada } = await formTeam(t, ['ada'], SMALL);
    await ada.call('setBucket', { bucket, merging });
    const context = await put(ada, 'a', 0);
    for (const until of [EARLIER, PAST]) await put(ada, 'a', until, { context });
    await ada.call('setExpiry', { bucket, field, siblings: true });
    await team.until(async () => assert.deepEqual(await keysOn(ada), []));
    await put(ada, 'a', FUTURE, { context });
    await team.until(async () => assert.deepEqual(await timesOn(ada, 'a'), [EARLIER, PAST, FUTURE]));
  });
}

// @tier ci
test('an undelete leaves out a value that had expired earlier', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], SMALL);
  await ada.call('setExpiry', { bucket, field, siblings: true });
  for (const times of [['2025-04-01'], [EARLIER, PAST]]) {
    for (const until of times) await put(ada, 'a', until);
    await team.pass(1_000);
    await run(ada);
    assert.deepEqual(await keysOn(ada), []);
  }
  await ada.call('undelete', { bucket, key: 'a' });
  assert.deepEqual(await timesOn(ada, 'a'), [EARLIER, PAST]);
});

// @tier ci
test('each sibling gets its full period, with more members than copies and across a restart', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], SMALL);
  await ada.call('setExpiry', { bucket, afterS: 60, siblings: true });
  for (const key of ['left', 'renewed']) for (const [at, by] of [ada, ben].entries()) await put(by, key, at);
  await team.pass(40_000);
  await ben.crash();
  await ben.start();
  await put(ada, 'renewed', 2);
  await team.pass(55_000);
  assert.deepEqual(await keysOn(ada), ['renewed']);
  assert.deepEqual(await timesOn(ada, 'renewed'), ['0', '1', '2']);
  await team.until(async () => assert.deepEqual(await keysOn(ben), []));
});

// @tier ci
test('a sibling that was replaced after the key was listed keeps the key', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], SMALL);
  const ports = ada.member.backend.activeSession.expiry;
  const context = await put(ada, 'a', 0);
  await put(ada, 'a', 1);
  await ada.call('setExpiry', { bucket, afterS: 60, siblings: true });
  await team.pass(30_000);
  const rule = (await team.run(readRule(ports.engine, bucket)))!;
  const scan = await team.run(Scan.open(ports, bucket, rule, {}));
  const rows = await team.run(storedRows(ports.store, bucket, ''));
  await put(ada, 'a', 2, { context });
  await team.pass(45_000);
  await team.run(scan.check(rows));
  assert.deepEqual(await timesOn(ada, 'a'), ['1', '2']);
});

// @tier ci
test('a linked file and an edit of a moved key stay, whichever sibling is the newest', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], SMALL);
  for (const key of ['linked.png', 'loose.png']) {
    await put(ada, key, 0, { contentType: 'image/png' });
    await team.pass(1_000);
    await put(ada, key, 1);
  }
  const context = await put(ada, 'moved', 0);
  await ada.call('move', { from: { bucket, key: 'moved' }, to: { bucket: 'archive', key: 'moved' } });
  await put(ada, 'moved', 1, { context });
  await ada.call('setExpiry', { bucket, afterS: 60, siblings: true });
  await team.pass(40_000);
  await put(ada, 'note.md', 0, { value: '![](linked.png)', contentType: 'text/markdown' });
  await team.pass(40_000);
  assert.equal((await run(ada)).conflicts, 1);
  assert.deepEqual(await keysOn(ada), ['linked.png', 'moved', 'note.md']);
});

// @tier ci
test('the option is in a backup, ends with its rule, and does not allow last-writer-wins', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], SMALL);
  const rule = { bucket, afterS: 60, siblings: true };
  await ada.call('setExpiry', rule);
  await assert.rejects(ada.call('setBucket', { bucket, resolution: 'lww' }), { code: 'BAD_REQUEST' });
  await ada.call('setBucket', { bucket: 'cache', resolution: 'lww' });
  await assert.rejects(ada.call('setExpiry', { ...rule, bucket: 'cache' }), { code: 'BAD_REQUEST' });
  await ada.call('setBackups', { dir: join(team.dir, 'backups') });
  const { file } = (await ada.call('runBackup', {})).last!;
  await ada.call('setExpiry', { bucket, afterS: 60 });
  await ada.call('restoreBackup', { file, bringBack: true });
  assert.deepEqual(await ada.call('expiry', { bucket }), { bucket, afterS: 60 });

  const eve = await team.add('eve');
  await eve.call('createTeam', { name: 'Other', ...SMALL });
  await eve.call('restoreBackup', { file });
  assert.deepEqual(await eve.call('expiry', { bucket }), { ...rule, paused: 'imported' });
});

// @tier ci
test('a late edit brings back no sibling that was deleted before the key expired', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], SMALL);
  const context = await put(ada, 'a', 0);
  const older = await put(ada, 'a', PAST, { context });
  await team.pass(1_000);
  await ada.call('delete', { bucket, key: 'a', context: await put(ada, 'a', 'deleted', { context }) });
  await ada.call('setExpiry', { bucket, field, siblings: true });
  await run(ada);
  assert.deepEqual(await keysOn(ada), []);
  await put(ada, 'a', FUTURE, { context: older });
  await team.pass(130_000);
  assert.deepEqual(await timesOn(ada, 'a'), [FUTURE]);
});
