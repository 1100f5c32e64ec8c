import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readinessOf } from '../../main/server/status/readiness.ts';
import { type Device, formTeam } from './virtual-team.ts';

const statusOf = (device: Device): string => readinessOf(device.member.backend).status;

/** Checks the status, and that a put and a get with sloppy quorums succeed only if the member is ready. */
async function assertStatus(device: Device, status: string): Promise<void> {
  assert.equal(statusOf(device), status);
  const name = { bucket: 'probes', key: 'probe', sloppy: true };
  const requests = device
    .call('put', { ...name, value: 'x', encoding: 'utf8', contentType: 'text/plain' })
    .then(() => device.call('get', name));
  await (status === 'ready' ? requests : assert.rejects(requests, { code: /^QUORUM/ }));
}

test('a team of one is ready, also at once after a crash', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await assertStatus(ada, 'ready');
  await ada.crash();
  await ada.start();
  await assertStatus(ada, 'ready');
});

// @tier ci, portable
test('a promoted reader is not ready until it accepts writes', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben']);
  await ada.call('enableAccess', { enabled: true });
  const cleo = await team.join('cleo', ada, { access: 'reader' });
  await team.until(() => assert.equal(statusOf(cleo), 'ready'));
  const { memberId, activeSession } = cleo.member.backend;
  await ada.call('setAccess', { memberId, access: 'editor' });
  await team.until(() =>
    assert.deepEqual([activeSession.engine.standing().access, statusOf(cleo)], ['editor', 'ready']),
  );
  await assertStatus(cleo, 'ready');
});

test('a member is ready only in a team and with a quorum', async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  assert.equal(statusOf(await team.add('dan')), 'no-team');
  await cleo.crash();
  await team.until(async () => assert.equal((await ada.call('status', {})).counts.alive, 2));
  await assertStatus(ada, 'ready');

  await ben.crash();
  await team.until(() => assert.equal(statusOf(ada), 'no-quorum'));
  await assertStatus(ada, 'no-quorum');
  await ada.stop();
  await ada.start();
  await assertStatus(ada, 'no-quorum');

  await ben.start();
  await team.until(() => assert.equal(statusOf(ada), 'ready'));
  await assertStatus(ada, 'ready');
  await ada.call('removeMember', { member: ben.member.backend.memberId });
  await team.until(() => assert.equal(statusOf(ben), 'removed'));
});

// @tier ci, portable
test('fallbacks count towards readiness while each partition has a live owner', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve']);
  const [ids = []] = (await ada.call('ring', {})).owners;
  const owners = team.devices.filter(({ member }) => ids.includes(member.backend.memberId));
  const other = team.devices.find((device) => !owners.includes(device))!;
  await team.separate(owners.slice(1));
  await team.until(async () => assert.equal((await other.call('status', {})).counts.alive, 3));
  await assertStatus(other, 'ready');
  await team.separate(owners);
  await team.until(() => assert.equal(statusOf(other), 'no-quorum'));
});

// @tier ci, portable
test('the metrics have the time of the last repair round', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben']);
  const { metrics, activeSession: session } = ada.member.backend;
  await team.until(() => assert.ok(session.engine.antiEntropy().lastRoundMs));
  const seconds = session.engine.antiEntropy().lastRoundMs! / 1_000;
  assert.ok((await metrics.text()).includes(`\nringleaf_last_repair_timestamp_seconds ${seconds}\n`));
});
