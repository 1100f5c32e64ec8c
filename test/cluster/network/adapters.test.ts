// @tier full: unusual networks, load or rare administration
// @needs namespaces
/** The doctor's findings with the kernel's own routes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DoctorReport } from '../../../main/contract/status/doctor-report.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { removeDir, soon, temporaryDir, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { joinTeamIn } from '../harness/team-steps.ts';

test('the doctor finds the adapter that leads to a teammate', TIMEOUT, async (t) => {
  await provideNamespaces();
  const dir = await temporaryDir();
  const lab = new NamespaceLab(['m1', 'm2'].map((name) => ({ name, subnet: 0 })));
  const members: SeatedMember[] = [];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    lab.destroy();
    await removeDir(dir);
  });
  const seats = ['m1', 'm2'].map((name) => ({ name, prefix: lab.prefix(name) }));
  members.push(...(await joinTeamIn(dir, seats, ['--no-dht'])));
  const untilCause = (cause: string, evidence: RegExp) =>
    soon(async () => {
      const { findings }: DoctorReport = (await members[0]!.ask('GET', '/v1/doctor')).json();
      assert.match(findings.find(({ id }) => id === cause)?.seen.join() ?? '', evidence);
    });

  lab.addDeadEnd('m1', 'docker0', '172.17.0.1');
  lab.addDeadEnd('m1', 'corp0', '10.8.0.2', lab.address('m2'));
  await untilCause('vpn', /on this device: corp0\./);
  lab.removeAdapter('m1', 'corp0');
  lab.removeAdapter('m1', 'eth0');
  await untilCause('no-network', /no route/);
});
