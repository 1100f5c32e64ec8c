import assert from 'node:assert/strict';
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';
import { SKIP } from '../systems.ts';

const NOTE = { bucket: 'notes', key: 'plan' };
const DAY_MS = 86_400_000;

function write(device: Device, value: string, options: Partial<Params<'put'>> = {}) {
  return device.call('put', { ...NOTE, value, encoding: 'utf8', contentType: 'text/plain', ...options });
}

async function valuesAt(device: Device, options: Partial<Params<'get'>> = {}) {
  return (await device.call('get', { ...NOTE, ...options })).siblings.map(({ value }) => value).sort();
}

test('writes on both sides of a partition conflict after it heals, and a merge resolves them', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  const { context } = await write(ada, 'first', { w: 'all' });
  await team.separate([ada]);
  await assert.rejects(write(ada, 'refused', { key: 'other' }), { code: 'QUORUM_UNREACHABLE' });
  await write(ada, 'alone', { context, w: 'any' });
  await write(ben, 'together', { context });
  assert.deepEqual(await valuesAt(cleo), ['together']);

  await team.heal();
  await team.until(() => assert.ok(cleo.events.some(({ type }) => type === 'conflict')));
  assert.deepEqual(await valuesAt(cleo), ['alone', 'together']);
  await write(cleo, 'merged', { context: (await cleo.call('get', NOTE)).context, w: 'all' });
  for (const device of team.devices) assert.deepEqual([await valuesAt(device), device.errors], [['merged'], []]);
});

test('a member keeps its data over a restart and a crash, and catches up', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo']);
  for (const end of ['stop', 'crash'] as const) {
    const key = `before the ${end}`;
    const { context } = await write(ben, 'old', { key, w: 'all' });
    await ben[end]();
    // Only a shutdown saves the newest activity.
    assert.equal(readFileSync(join(ben.dataDir, 'activity.json'), 'utf8').includes(key), end === 'stop');
    await write(ada, 'new', { key, context });
    await team.separate([ben]);
    await ben.start();
    assert.deepEqual(await valuesAt(ben, { key, r: 'one' }), ['old']);
    await team.heal();
    await team.pass(60_000);
    await team.separate([ben]);
    assert.deepEqual(await valuesAt(ben, { key, r: 'one' }), ['new']);
    await team.heal();
    await team.until(() => write(ben, 'back', { key: 'presence', w: 'all' }));
  }
});

// @tier ci
test('an invite expires while days pass, and the team still works', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo']);
  const short = await ada.call('invite', { expiresInS: (2 * DAY_MS) / 1_000 });
  const long = await ada.call('invite', { expiresInS: (4 * DAY_MS) / 1_000 });
  const startMs = team.clock.wallMs();
  await team.skip(3 * DAY_MS);
  await write(ada, 'later', { w: 'all' });
  const [sibling] = (await ben.call('get', NOTE)).siblings;
  assert.equal(Math.floor((Date.parse(sibling!.writtenAt) - startMs) / DAY_MS), 3);
  const dan = await team.add('dan');
  await assert.rejects(dan.call('join', { invite: short.invite }), { code: 'INVITE_REFUSED' });
  await dan.call('join', { invite: long.invite });
  await team.until(async () => assert.deepEqual(await valuesAt(dan), ['later']));
});

test('one member of five leaves, and another is removed while it is off', TIMEOUT, async (t) => {
  const { team, ada, dan, eve } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
  await write(dan, 'kept', { w: 'all' });
  await dan.call('leave', {});
  await team.until(async () => assert.equal((await dan.call('status', {})).team, null));
  const member = eve.member.backend.memberId;
  await eve.stop();
  await ada.call('removeMember', { member });
  await eve.start();
  await team.until(async () => assert.equal((await eve.call('status', {})).membership?.status, 'removed'));
  await team.until(async () => assert.deepEqual(await valuesAt(ada, { r: 'all' }), ['kept']));
  assert.deepEqual(
    team.devices.flatMap(({ errors }) => errors),
    [],
  );
});

test('unreadable and newer settings are kept and reported until the user deletes them', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const contents = { 'names.json': '{"person":', 'phones.json': '{"version":4}', 'relay.json': '{"version":2}' };
  const pathOf = (name: string): string => join(ada.dataDir, name);
  const reported = async () =>
    (await ada.call('status', {})).warnings.flatMap((warning) => /\w+\.json\S*/.exec(warning)?.[0] ?? []);
  await write(ada, 'logged');
  await ada.stop();
  for (const [name, text] of Object.entries(contents)) writeFileSync(pathOf(name), text);
  await ada.start();
  assert.deepEqual(await reported(), Object.keys(contents));

  await ada.call('rename', { person: 'Ada' });
  await ada.call('setRelay', { enabled: true });
  await ada.stop();
  await ada.start();
  const kept = ['names.json.unreadable-1', 'phones.json', 'relay.json.unreadable-1'];
  assert.deepEqual(await reported(), kept);
  assert.deepEqual(
    kept.map((name) => readFileSync(pathOf(name), 'utf8')),
    Object.values(contents),
  );
  assert.equal(ada.member.backend.person, 'Ada');
  for (const name of kept) rmSync(pathOf(name));
  assert.deepEqual(await reported(), []);
  await t.test('only the owner can read them', { skip: SKIP.withoutFileModes }, () => {
    for (const name of ['names.json', 'relay.json', 'team.charter', 'activity.json'].map(pathOf))
      assert.equal(statSync(name).mode & 0o777, 0o600, name);
  });
});
