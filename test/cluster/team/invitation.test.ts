// @tier ci
// @needs namespaces
/**
 * Tests joining after the inviter has changed address: other members or mDNS supply the new one. Runs in network
 * namespaces.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { afterEach, beforeEach, test } from 'node:test';
import { provideNamespaces } from '../../provide/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, startMemberIn, temporaryDir, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const NAMES = ['m1', 'm2', 'm3'] as const;
type Name = (typeof NAMES)[number];

let dir: string;
let lab: NamespaceLab;
const members = new Map<Name, SeatedMember>();

beforeEach(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab(NAMES.map((name) => ({ name, subnet: 0 })));
  await start('m1', ['--create-team', 'Test', '--partitions', '8']);
}, TIMEOUT);
afterEach(async () => {
  await Promise.all([...members.values()].map((member) => member.kill()));
  members.clear();
  lab?.destroy();
  await removeDir(dir);
});

// @tier full
test('MB-154 a joiner finds a moved inviter through another member', TIMEOUT, async () => {
  await start('m2', ['--join', await inviteOf('m1')]);
  await allSeeAll([...members.values()]);
  const invite = await inviteOf('m1');
  await move('m1');
  await allSeeAll([...members.values()]);
  await start('m3', ['--no-mdns', '--join', invite]);
  await allSeeAll([...members.values()]);
});

test('MB-154 a joiner finds a moved inviter through mDNS', TIMEOUT, async () => {
  const invite = await inviteOf('m1');
  await move('m1');
  const joined = await start('m2', ['--join', invite]);
  assert.equal(joined.teamId, members.get('m1')?.teamId);
});

async function inviteOf(name: Name): Promise<string> {
  return (await members.get(name)?.ask('POST', '/v1/invites'))?.json().invite;
}

/** Restarts the member at a new address. */
async function move(name: Name): Promise<void> {
  assert.equal(await members.get(name)?.stop(), 0);
  lab.readdress(name);
  await start(name);
}

async function start(name: Name, args: readonly string[] = []): Promise<SeatedMember> {
  const member = await startMemberIn(lab.prefix(name), join(dir, name), name, ['--no-dht', ...args]);
  members.set(name, member);
  return member;
}
