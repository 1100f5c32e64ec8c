// @tier full: unusual networks, load or rare administration
// @needs namespaces
/**
 * Two routed subnets without mDNS: members that move are found again through one member with a known address. A member
 * detects its own new address and publishes it in its signed record, which a third member relays. Until the record
 * arrives, the DHT can supply the address.
 *
 * With the DHT on, either mechanism may be first. `test/unit/p2p/libp2p/host.test.ts` tests the DHT alone, with a stale
 * record; this file also tests the records alone.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { provideNamespaces } from '../../provide/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, startMemberIn, temporaryDir, until, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { allSeeAll, answered, joinTeamIn, writeToAll } from '../harness/team-steps.ts';

const NAMES = ['m1', 'm2', 'm3'] as const;
const PORT = 4_700;
const LISTEN = ['--no-mdns', '--listen', `/ip4/0.0.0.0/tcp/${PORT}`];

let dir: string;
let lab: NamespaceLab;
let members: SeatedMember[] = [];

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab(NAMES.map((name) => ({ name, subnet: name === 'm3' ? 1 : 0 })));
  members = await joinTeamIn(
    dir,
    NAMES.map((name) => ({ name, prefix: lab.prefix(name) })),
    LISTEN,
  );
}, TIMEOUT);
after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  lab?.destroy();
  await removeDir(dir);
});

describe('a team over two subnets', TIMEOUT, () => {
  test('two members that moved while running find each other', async () => {
    await moveBoth('moved');
  });

  test('after all members move, one known address reunites the team', async () => {
    assert.deepEqual(await Promise.all(members.map((member) => member.stop())), [0, 0, 0]);
    const hub = lab.readdress('m1');
    const peer = ['--peer', `/ip4/${hub}/tcp/${PORT}`];
    lab.readdress('m2');
    lab.readdress('m3');
    const listen = [...LISTEN, '--no-dht'];
    members = await Promise.all(
      NAMES.map((name) =>
        startMemberIn(lab.prefix(name), join(dir, name), name, name === 'm1' ? listen : [...listen, ...peer]),
      ),
    );
    await allSeeAll(members);
    await allTake('restarted');
  });

  test('without the DHT, moved members are found by their records', async () => {
    await moveBoth('moved without DHT');
  });
});

/** Moves m2 and m3 at the same time, and waits until the team sees their new addresses. */
async function moveBoth(key: string): Promise<void> {
  const [first, second, third] = members as [SeatedMember, SeatedMember, SeatedMember];
  const moved = new Map([
    [second.memberId, lab.readdress('m2')],
    [third.memberId, lab.readdress('m3')],
  ]);
  await until('all members are known by their new addresses', async () => {
    for (const member of [first, second, third]) {
      const known: { memberId: string; self: boolean; address: string | null }[] = (
        await member.ask('GET', '/v1/members')
      ).json();
      if (
        !known.every(
          ({ memberId, self, address }) => self || (address ?? '').includes(`/${moved.get(memberId) ?? 'ip4'}/`),
        )
      )
        return false;
    }
    return true;
  });
  await allSeeAll(members);
  await allTake(encodeURIComponent(key));
}

async function allTake(key: string): Promise<void> {
  const [, second, third] = members as [SeatedMember, SeatedMember, SeatedMember];
  const path = `/v1/buckets/b/keys/${key}`;
  const written = await writeToAll(third, path, { body: key });
  assert.equal(written.json().acks, 3, written.text);
  assert.equal((await answered(() => second.ask('GET', path))).text, key);
}
