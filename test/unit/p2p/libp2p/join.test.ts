import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { after, test } from 'node:test';
import { encodeInvite } from '../../../../p2p/libp2p/joining/invite.ts';
import type { Invite } from '../../../../p2p/libp2p/joining/invite.ts';
import { joinTeam } from '../../../../p2p/libp2p/joining/join.ts';
import type { InviteRedeemer } from '../../../../p2p/libp2p/joining/join.ts';
import { PATIENCE_MS, TIMEOUT } from '../../../patience.ts';
import { introduce, newIdentity, quiet, startPeer, stopPeers } from './harness.ts';
import type { Peer } from './harness.ts';

after(stopPeers);

/** An address on which nothing listens. */
const NOBODY = '/ip4/127.0.0.1/tcp/9';
const ANSWER = new Uint8Array(100_000).fill(3);

interface Desk extends InviteRedeemer {
  readonly redeemed: { joiner: string; payload: Uint8Array }[];
}

function deskFor(inviteId: Uint8Array, secret: Uint8Array, expiresAt: number): Desk {
  const redeemed: Desk['redeemed'] = [];
  return {
    redeemed,
    redeem: async (id, proofCheck, joiner, payload) => {
      const isKnown = Buffer.from(id).equals(inviteId) && Date.now() < expiresAt;
      if (!isKnown || redeemed.length > 0 || !proofCheck(secret)) return undefined;
      redeemed.push({ joiner, payload });
      return ANSWER;
    },
  };
}

async function inviterWith(expiresInMs: number): Promise<{ host: Peer; desk: Desk; invite: Invite }> {
  const inviteId = new Uint8Array(randomBytes(8));
  const secret = new Uint8Array(randomBytes(16));
  const expiresAt = Date.now() + expiresInMs;
  const desk = deskFor(inviteId, secret, expiresAt);
  const host = await startPeer(new Set(), { join: desk });
  const invite = {
    teamId: 'team-1',
    teamName: 'Team',
    inviter: host.id,
    addresses: host.host.addresses(),
    inviteId,
    secret,
    expiresAt,
  };
  return { host, desk, invite };
}

/** @param timeoutMs Pass a short timeout when no reply is expected. */
async function join(invite: Invite, payload = new Uint8Array([7]), timeoutMs = PATIENCE_MS): Promise<Uint8Array> {
  const identity = await newIdentity();
  return joinTeam({ identity, invite: encodeInvite(invite), payload, timeoutMs, mdns: false, log: quiet });
}

async function reachesNobody(invite: Invite): Promise<void> {
  await assert.rejects(join(invite, undefined, 5_000), { code: 'INVITER_UNREACHABLE' });
}

test('SC-3 an invite can be used once', TIMEOUT, async () => {
  const { host, desk, invite } = await inviterWith(60_000);
  const payload = new Uint8Array(64 * 1024).fill(5);
  assert.deepEqual(await join(invite, payload), ANSWER);
  assert.deepEqual(desk.redeemed[0]?.payload, payload);
  await assert.rejects(join(invite), { code: 'INVITE_REFUSED' });
  await host.host.stop();
});

test('wrong secret, team or id and expiry are refused alike', TIMEOUT, async () => {
  const { host, desk, invite } = await inviterWith(60_000);
  const late = await inviterWith(-1);
  const wrong: Invite[] = [
    { ...invite, secret: new Uint8Array(16) },
    { ...invite, teamId: 'team-2' },
    { ...invite, inviteId: new Uint8Array(8) },
    late.invite,
  ];
  for (const one of wrong) {
    const startMs = performance.now();
    await assert.rejects(join(one), { code: 'INVITE_REFUSED' });
    assert.ok(performance.now() - startMs > 240);
  }
  assert.equal(desk.redeemed.length, 0);
  assert.deepEqual(host.events, []);
  await Promise.all([host.host.stop(), late.host.host.stop()]);
});

test('an address with an impostor or no listener is unreachable', TIMEOUT, async () => {
  const { host, invite } = await inviterWith(60_000);
  const other = await startPeer(new Set());
  const address = other.host.addresses()[0]?.split('/p2p/')[0] ?? '';
  for (const addresses of [[address], [NOBODY]]) await reachesNobody({ ...invite, addresses });
  const identity = await newIdentity();
  const bad = {
    identity,
    invite: 'ringleaf://join/x',
    payload: new Uint8Array(),
    timeoutMs: 100,
    mdns: false,
    log: quiet,
  };
  await assert.rejects(joinTeam(bad), { code: 'INVITE_INVALID' });
  await Promise.all([host.host.stop(), other.host.stop()]);
});

test('MB-156 an inviter that hangs up is dialled again', TIMEOUT, async () => {
  const { host, invite } = await inviterWith(60_000);
  const port = Number(/tcp\/(\d+)/.exec(host.host.addresses()[0] ?? '')?.[1]);
  let dials = 0;
  const door = createServer((socket) => {
    dials += 1;
    if (dials === 1) socket.destroy();
    else void pipeline(socket, connect(port, '127.0.0.1'), socket).catch(() => undefined);
  });
  await new Promise<void>((resolve) => door.listen(0, '127.0.0.1', resolve));
  assert.deepEqual(
    await join({ ...invite, addresses: [`/ip4/127.0.0.1/tcp/${(door.address() as AddressInfo).port}`] }),
    ANSWER,
  );
  assert.equal(dials, 2);
  door.close();
  await host.host.stop();
});

test("MB-154 another member supplies the inviter's new address", TIMEOUT, async () => {
  const { host, invite } = await inviterWith(60_000);
  const other = await startPeer(new Set([host.id]));
  introduce(other, host);
  assert.deepEqual(await join({ ...invite, addresses: [NOBODY, ...other.host.addresses()] }), ANSWER);
  await Promise.all([host.host.stop(), other.host.stop()]);
});

test('MB-155 member addresses are revealed only to peers that know the team id', TIMEOUT, async () => {
  const { host, invite } = await inviterWith(60_000);
  const members = new Set([host.id]);
  const other = await startPeer(members);
  introduce(other, host);
  const moved = { ...invite, addresses: [NOBODY, ...other.host.addresses()] };
  await reachesNobody({ ...moved, teamId: 'team-2' });
  members.clear();
  await reachesNobody(moved);
  await Promise.all([host.host.stop(), other.host.stop()]);
});
