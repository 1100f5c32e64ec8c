// @tier full: unusual networks, load or rare administration
// @needs namespaces
/** Two members in network namespaces, without mDNS. The first address that each advertises drops packets. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { provideNamespaces } from '../../provide/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, startMemberIn, temporaryDir, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { allSeeAll, joinTeamIn } from '../harness/team-steps.ts';

const NAMES = ['m1', 'm2'] as const;
const ARGS = ['--no-mdns', '--no-dht'];

let dir: string;
let lab: NamespaceLab;
let members: SeatedMember[] = [];

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab(NAMES.map((name) => ({ name, subnet: 0 })));
}, TIMEOUT);
after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  lab?.destroy();
  await removeDir(dir);
});

test('MB-151 an address that drops packets does not block the others', TIMEOUT, async () => {
  const silent = NAMES.map((name) => lab.addSilentAddress(name));
  members = await joinTeamIn(
    dir,
    NAMES.map((name) => ({ name, prefix: lab.prefix(name) })),
    ARGS,
  );
  for (const [index, { listen }] of members.entries())
    assert.ok(
      listen[0]?.includes(`/${silent[index]}/`) === true || listen[1]?.includes(`/${silent[index]}/`) === true,
      listen.join(),
    );
  assert.deepEqual(await Promise.all(members.map((member) => member.stop())), [0, 0]);
  members = await Promise.all(NAMES.map((name) => startMemberIn(lab.prefix(name), join(dir, name), name, ARGS)));
  await allSeeAll(members);
});
