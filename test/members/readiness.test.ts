import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readinessOf } from '../../main/server/status/readiness.ts';
import { type Device, formTeam } from './virtual-team.ts';

const statusOf = (device: Device): string => readinessOf(device.member.backend).status;

test('a member is ready only in a team and with a quorum', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  assert.equal(statusOf(await team.add('dan')), 'no-team');
  await cleo.crash();
  await team.until(async () => assert.equal((await ada.call('status', {})).counts.alive, 2));
  assert.equal(statusOf(ada), 'ready');

  await ben.crash();
  await team.until(() => assert.equal(statusOf(ada), 'no-quorum'));
  await ada.stop();
  await ada.start();
  assert.equal(statusOf(ada), 'no-quorum');

  await ben.start();
  await team.until(() => assert.equal(statusOf(ada), 'ready'));
  await ada.call('removeMember', { member: ben.member.backend.memberId });
  await team.until(() => assert.equal(statusOf(ben), 'removed'));
});

test('fallbacks count towards readiness while each partition has a live owner', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
  const [ids = []] = (await ada.call('ring', {})).owners;
  const owners = team.devices.filter(({ member }) => ids.includes(member.backend.memberId));
  const other = team.devices.find((device) => !owners.includes(device))!;
  await team.separate(owners.slice(1));
  await team.until(async () => assert.equal((await other.call('status', {})).counts.alive, 3));
  assert.equal(statusOf(other), 'ready');
  await team.separate(owners);
  await team.until(() => assert.equal(statusOf(other), 'no-quorum'));
});

test('the metrics have the time of the last repair round', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben']);
  const { metrics, activeSession: session } = ada.member.backend;
  await team.until(() => assert.ok(session.engine.antiEntropy().lastRoundMs));
  const seconds = session.engine.antiEntropy().lastRoundMs! / 1_000;
  assert.ok((await metrics.text()).includes(`\nringleaf_last_repair_timestamp_seconds ${seconds}\n`));
});
