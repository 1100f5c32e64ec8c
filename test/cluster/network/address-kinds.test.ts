// @tier full: unusual networks, load or rare administration
// @needs namespaces
/** Members join and reconnect in networks that have no private IPv4 addresses. Each test has its own namespaces. */
import assert from 'node:assert/strict';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { before, describe, test, type TestContext } from 'node:test';
import { decodeInvite } from '../../../p2p/libp2p/joining/invite.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { removeDir, soon, startMemberIn, temporaryDir, type SeatedMember } from '../harness/member-harness.ts';
import { ADDRESS_PLANS, NamespaceLab, type AddressPlan } from '../harness/namespace-lab.ts';
import { allSeeAll, untilNearby } from '../harness/team-steps.ts';

before(provideNamespaces, TIMEOUT);

describe('kinds of address', () => {
  for (const kind of ['public IPv4', 'link-local IPv4', 'global IPv6'] as const) {
    test(`MB-162 members with ${kind} addresses join and reconnect`, TIMEOUT, (t) =>
      joinAndReconnect(t, ADDRESS_PLANS[kind]),
    );
  }
});

async function joinAndReconnect(t: TestContext, plan: AddressPlan): Promise<void> {
  const dir = await temporaryDir();
  const lab = new NamespaceLab(
    ['m1', 'm2', 'm3'].map((name) => ({ name, subnet: 0 })),
    plan,
  );
  const started: SeatedMember[] = [];
  t.after(async () => {
    await Promise.all(started.map((member) => member.kill()));
    lab.destroy();
    await removeDir(dir);
  });
  const start = async (name: string, ...args: readonly string[]): Promise<SeatedMember> => {
    const member = await startMemberIn(lab.prefix(name), join(dir, name), name, ['--no-dht', ...args]);
    started.push(member);
    return member;
  };
  const hostOf = (name: string): string => `/ip${isIP(lab.address(name))}/${lab.address(name)}`;
  const listenOnOneAddress = ['--listen', `${hostOf('m2')}/tcp/0`];

  const [m1, m3] = await Promise.all([start('m1', '--create-team', 'Test', '--partitions', '8'), start('m3')]);
  assert.equal(new Set(m1.listen.map((address) => address.split('/')[4])).size, 1, 'IPv4 and IPv6 share a port');
  const link = await inviteAt(m1, hostOf('m1'));
  const m2 = await start('m2', '--no-mdns', '--join', link, ...listenOnOneAddress);
  await inviteAt(m2, hostOf('m2'));
  await joinByWords(m3, m1);
  await allSeeAll([m1, m2, m3]);

  await Promise.all([m1, m2, m3].map((member) => member.stop()));
  await allSeeAll(
    await Promise.all([
      start('m1', '--no-mdns'),
      start('m2', '--no-mdns', ...listenOnOneAddress),
      start('m3', '--no-mdns'),
    ]),
  );
}

/** Makes an invite, whose first address must be at `host`. */
async function inviteAt(member: SeatedMember, host: string): Promise<string> {
  const answer = await member.ask('POST', '/v1/invites');
  assert.equal(answer.status, 200, answer.text);
  const { invite } = answer.json();
  assert.equal(decodeInvite(invite).addresses[0]?.split('/tcp/')[0], host);
  return invite;
}

async function joinByWords(guest: SeatedMember, host: SeatedMember): Promise<void> {
  await untilNearby(guest, host);
  const asked = await guest.ask('POST', `/v1/neighbours/${host.memberId}/ask`, { body: '{"confirms":false}' });
  assert.equal(asked.status, 200, asked.text);
  await soon(async () =>
    assert.deepEqual((await host.ask('GET', '/v1/door')).json().asking?.words, asked.json().asked.words),
  );
  const answered = await host.ask('POST', '/v1/door/answer', {
    body: JSON.stringify({ member: guest.memberId, isWelcome: true }),
  });
  assert.equal(answered.status, 200, answered.text);
}
