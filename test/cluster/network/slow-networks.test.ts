// @tier full: unusual networks, load or rare administration
// @needs namespaces
// @serial: the links are emulated by processes, so load on the machine looks like a silent link
/** Slow links in less usual offices. Each test has its own namespaces. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { before, test, type TestContext } from 'node:test';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { removeDir, startMemberIn, temporaryDir, until, type SeatedMember } from '../harness/member-harness.ts';
import { ADDRESS_PLANS, NamespaceLab, type AddressPlan } from '../harness/namespace-lab.ts';
import type { LinkShape } from '../harness/shaped-wire.ts';
import { upload, writeNote } from '../harness/slow-office.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const WIFI: LinkShape = { kbitPerSecond: 2_000, delayMs: 50, jitterMs: 10 };
const FILE_BYTES = 4_000_000;

before(provideNamespaces, TIMEOUT);

test('a laptop joins over a slow link, and receives each file about once', TIMEOUT, async (t) => {
  const { lab, add } = await openLab(t, ['desk', 'other', 'laptop']);
  const desks = [await add('desk'), await add('other')] as const;
  await allSeeAll(desks);
  const { path } = await upload(desks[0], FILE_BYTES);
  for (let note = 0; note < 100; note += 1) assert.notEqual(await writeNote(desks[0]), undefined);
  await lab.shape('laptop', WIFI);
  const laptop = await add('laptop');
  await untilHere([laptop], path, [...desks, laptop]);
  await allSeeAll([...desks, laptop]);
  t.diagnostic(`received ${lab.traffic('laptop').received} bytes`);
  assert.ok(lab.traffic('laptop').received < 1.5 * FILE_BYTES);
});

test('a laptop with two adapters falls back to Wi-Fi when the cable is pulled', TIMEOUT, async (t) => {
  const { lab, add } = await openLab(t, ['desk', 'laptop']);
  await lab.shape('laptop', WIFI);
  const unplug = lab.plugCable('laptop');
  const members = [await add('desk'), await add('laptop')] as const;
  await allSeeAll(members);
  await upload(members[1], FILE_BYTES);
  assert.ok(lab.traffic('laptop').sent < FILE_BYTES, 'the file must be sent over the cable');
  unplug();
  await writeToAll(members[1], '/v1/buckets/b/keys/undocked', { body: 'still here' });
  await untilHere(members, (await upload(members[1], FILE_BYTES)).path);
  lab.plugCable('laptop');
  await writeToAll(members[0], '/v1/buckets/b/keys/docked', { body: 'again' });
  await allSeeAll(members);
});

test('members with IPv6 alone pass a file over a slow link, and follow a new address', TIMEOUT, async (t) => {
  const { lab, add } = await openLab(t, ['desk', 'laptop'], ADDRESS_PLANS['global IPv6']);
  await lab.shape('laptop', WIFI);
  const members = [await add('desk'), await add('laptop')] as const;
  await allSeeAll(members);
  await untilHere(members, (await upload(members[0], FILE_BYTES)).path, members);
  lab.readdress('laptop');
  await writeToAll(members[0], '/v1/buckets/b/keys/moved', { body: 'again' });
});

test('five members share a file while three of them are on slow links', TIMEOUT, async (t) => {
  const laptops = ['l1', 'l2', 'l3'];
  const { lab, add } = await openLab(t, ['desk', 'other', ...laptops]);
  const members: SeatedMember[] = [];
  for (const name of ['desk', 'other', ...laptops]) members.push(await add(name));
  await allSeeAll(members);
  for (const name of laptops) await lab.shape(name, WIFI);
  const [, , writer, reader] = members;
  assert.ok(writer !== undefined && reader !== undefined);
  let isRead = false;
  const passFile = async (): Promise<void> => {
    const { path } = await upload(writer, FILE_BYTES);
    assert.equal((await answered(() => reader.ask('GET', path))).bytes.length, FILE_BYTES);
  };
  const watch = async (): Promise<boolean> => {
    await assertAllAlive(members);
    return isRead;
  };
  await Promise.all([passFile().finally(() => (isRead = true)), until('the file is transferred', watch)]);
});

/** `add` starts a member. The first one creates the team, and the others join it. */
async function openLab(
  t: TestContext,
  names: readonly string[],
  plan?: AddressPlan,
): Promise<{ readonly lab: NamespaceLab; readonly add: (name: string) => Promise<SeatedMember> }> {
  const dir = await temporaryDir();
  const seats = names.map((name) => ({ name, subnet: 0 }));
  const lab = new NamespaceLab(seats, plan);
  const members: SeatedMember[] = [];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    lab.destroy();
    await removeDir(dir);
  });
  lab.useCubic();
  const add = async (name: string): Promise<SeatedMember> => {
    const invited = await members[0]?.ask('POST', '/v1/invites');
    const entry = invited ? ['--join', invited.json().invite] : ['--create-team', 'Test', '--partitions', '64'];
    const member = await startMemberIn(lab.prefix(name), join(dir, name), name, entry);
    members.push(member);
    return member;
  };
  return { lab, add };
}

/** Waits until all `holders` have the whole file. Once it has begun to arrive, `watched` members must suspect nobody. */
async function untilHere(
  holders: readonly SeatedMember[],
  path: string,
  watched: readonly SeatedMember[] = [],
): Promise<void> {
  for (const holder of holders) {
    await until('the file has arrived', async () => {
      const { state, bytesHere } = (await holder.ask('GET', `${path}/local`)).json();
      if (bytesHere > 0) await assertAllAlive(watched);
      return state === 'here';
    });
  }
}

async function assertAllAlive(members: readonly SeatedMember[]): Promise<void> {
  for (const member of members) {
    const known: MemberInfo[] = (await member.ask('GET', '/v1/members')).json();
    const doubted = known.filter(({ liveness }) => liveness !== 'alive').map(({ name }) => name);
    assert.deepEqual(doubted, [], `${member.dataDir} must suspect no peer`);
  }
}
