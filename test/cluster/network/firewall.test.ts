// @tier full: unusual networks, load or rare administration
// @needs namespaces
/** A firewall silently drops incoming connections, while addresses that exist on every computer refuse them at once. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import type { DoctorReport } from '../../../main/contract/status/doctor-report.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { removeDir, soon, startMemberIn, temporaryDir, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { joinTeamIn, untilNearby } from '../harness/team-steps.ts';

let dir: string;
let lab: NamespaceLab;
let inviter: SeatedMember;
let teammate: SeatedMember;
let guest: SeatedMember;

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab(['m1', 'm2', 'm3'].map((name) => ({ name, subnet: 0 })));
  lab.addContainerBridges();
  const seats = ['m1', 'm2'].map((name) => ({ name, prefix: lab.prefix(name) }));
  [inviter, teammate] = (await joinTeamIn(dir, seats, ['--no-dht'])) as [SeatedMember, SeatedMember];
  await teammate.stop();
  for (const { name } of seats) lab.dropConnections(name);
  const start = (name: string) => startMemberIn(lab.prefix(name), join(dir, name), name, ['--no-dht']);
  [teammate, guest] = await Promise.all([start('m2'), start('m3')]);
}, TIMEOUT);
after(async () => {
  await Promise.all([inviter, teammate, guest].map((member) => member?.kill()));
  lab?.destroy();
  await removeDir(dir);
});

// Run concurrently, because each test waits for a real timeout.
describe('behind a firewall', { concurrency: true }, () => {
  test('joining by link names the firewall', TIMEOUT, async () => {
    const { invite } = (await inviter.ask('POST', '/v1/invites')).json();
    const { code, message } = (await guest.ask('POST', '/v1/join', { body: JSON.stringify({ invite }) })).json();
    assert.equal(code, 'INVITER_UNREACHABLE');
    assert.match(message, /firewall is blocking/);
  });

  test('joining by six words names the firewall', TIMEOUT, async () => {
    await untilNearby(guest, inviter);
    const { code, message } = (
      await guest.ask('POST', `/v1/neighbours/${inviter.memberId}/ask`, { body: '{"confirms":false}' })
    ).json();
    assert.equal(code, 'INVITER_UNREACHABLE');
    assert.match(message, /firewall is blocking/);
  });

  test('connection help names the firewall', TIMEOUT, async () => {
    let causes: DoctorReport['findings'] = [];
    await soon(async () => {
      const { findings }: DoctorReport = (await teammate.ask('GET', '/v1/doctor')).json();
      causes = findings.filter(({ id }) => id.startsWith('dial-'));
      assert.notEqual(causes.length, 0);
    });
    assert.deepEqual(
      causes.map(({ id, layer }) => [id, layer]),
      [['dial-timed-out', 'firewall']],
    );
  });
});
