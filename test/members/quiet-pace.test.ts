// @tier ci
/** Whole members reach the quiet pace of gossip, despite their own background work and the tray's calls. */
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { test } from 'node:test';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const snapshotsOf = ({ member }: Device) => member.backend.activeSession.engine.members();

/** The device's gossip rounds per minute. No member may be suspected meanwhile. */
async function paceOf(team: VirtualTeam, device: Device, minutes: number): Promise<number> {
  const heartbeat = (): number => snapshotsOf(device).find(({ record }) => record.name === device.name)!.heartbeat;
  const before = heartbeat();
  for (let second = 0; second < minutes * 60; second += 1) {
    if (second % 300 === 0) await Promise.all([device.call('status', {}), device.call('conflicts', { limit: 200 })]);
    await team.pass(1_000);
    assert.ok(team.devices.flatMap(snapshotsOf).every(({ liveness }) => liveness === 'alive'));
  }
  return (heartbeat() - before) / minutes;
}

test('MB-194 a member is quiet only while its window is hidden and no program is connected', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo']);
  const { attendance } = ada.member.backend;
  assert.ok((await paceOf(team, ada, 1)) >= 59);
  attendance.setHidden(true);
  const connection = new EventEmitter();
  attendance.track(connection);
  assert.ok((await paceOf(team, ada, 1)) >= 59);
  connection.emit('close');
  const pace = await paceOf(team, ada, 10);
  t.diagnostic(`${pace} rounds a minute`);
  assert.ok(pace < 15);
  attendance.setHidden(false);
  assert.ok((await paceOf(team, ada, 1)) >= 59);
});
