// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Hosts on loopback that know only the relay's address, so that they can meet only through it. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { after, test, type TestContext } from 'node:test';
import { multiaddr } from '@multiformats/multiaddr';
import type { HostInit } from '../../../../p2p/libp2p/host.ts';
import { createGuestNode } from '../../../../p2p/libp2p/joining/guest-node.ts';
import type { Invite } from '../../../../p2p/libp2p/joining/invite.ts';
import { circuitAddress } from '../../../../p2p/libp2p/relay/circuit-addresses.ts';
import { openCircuitTransport } from '../../../../p2p/libp2p/relay/circuits.ts';
import { requestPass } from '../../../../p2p/libp2p/relay/guest-pass.ts';
import { requestRelayReservation } from '../../../../p2p/libp2p/relay/reservations.ts';
import { relayMark } from '../../../../p2p/membership/listen-addresses.ts';
import { PATIENCE_MS } from '../../../patience.ts';
import { introduce, newIdentity, quiet, startPeer, until, type Peer, stopPeers } from './harness.ts';

after(stopPeers);

const SECRET = randomBytes(16);
const isInviteOpen: HostInit['isInviteOpen'] = async (_id, proofCheck) => proofCheck(SECRET);

async function relayedTeam(t: TestContext, init: Partial<HostInit> = {}) {
  const [knownToRelay, members] = [new Set<string>(), new Set<string>()];
  const [relay, ada, ben] = await Promise.all([
    startPeer(knownToRelay, init),
    startPeer(members, init),
    startPeer(members, init),
  ]);
  t.after(() => Promise.all([relay, ada, ben].map(({ host }) => host.stop())));
  for (const set of [knownToRelay, members]) for (const { id } of [relay, ada, ben]) set.add(id);
  relay.host.setRelay(true);
  const known = [
    { member: relay.id, addresses: [...relay.host.addresses(), relayMark(relay.id)] },
    ...[ada, ben].map(({ id }) => ({ member: id, addresses: [] })),
  ];
  for (const { host } of [ada, ben]) host.transport.introduce(known);
  const isRelayed = (): boolean =>
    ada.host.routes().get(ben.id) === relay.id && ben.host.routes().get(ada.id) === relay.id;
  await until(() => isRelayed() && relay.host.relayLoad().reservations === 2, 'a circuit is open');
  return { knownToRelay, relay, ada, ben, isRelayed };
}

/** A device outside the team that is connected to the relay. */
async function visit(t: TestContext, relay: Peer) {
  const identity = await newIdentity();
  const node = await createGuestNode(identity);
  t.after(() => node.stop());
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const connection = await node.dial(multiaddr(relay.host.addresses()[0]));
  const transport = await openCircuitTransport(node.services.addresses.components, () => connection);
  return {
    reserve: () => requestRelayReservation(connection),
    dial: (to: Peer) => transport.dial(circuitAddress(connection, to.id), signal),
    requestPass: (inviter: Peer, secret: Uint8Array) => {
      const unread = { teamName: '', addresses: [], inviteId: randomBytes(8), expiresAt: 0 };
      const invite: Invite = { ...unread, teamId: 'team-1', inviter: inviter.id, secret };
      return requestPass(connection, invite, identity.peerId, signal);
    },
  };
}

const losses = ({ events }: Peer): number => events.filter(({ kind }) => kind === 'disconnected').length;

test('RL-3 a circuit outlasts renewals', async (t) => {
  let granted = 0;
  const debug = (_facts: unknown, line: string): void => void (granted += Number(line.includes('reservation')));
  const { ada, ben } = await relayedTeam(t, { limits: { reservationMs: 2_000 }, log: { ...quiet, debug } });
  await until(() => granted >= 20, 'each reservation was renewed ten times');
  ada.host.transport.send(ben.id, 'quorum', Uint8Array.of(7));
  await until(() => ben.frames.length === 1, 'the frame has arrived');
  assert.equal(losses(ada), 0);
});

test('RL-4 a direct connection replaces the circuit, and broadcasts follow it', async (t) => {
  const { relay, ada, ben } = await relayedTeam(t);
  introduce(ada, ben);
  await until(() => relay.host.relayLoad().circuits === 0, 'the circuit closes');
  assert.deepEqual([ada.host.routes().get(ben.id), ben.host.routes().get(ada.id)], [null, null]);
  assert.deepEqual([losses(ada), losses(ben)], [0, 0]);
  await relay.host.stop();
  await until(() => {
    ada.host.transport.broadcast(randomBytes(8));
    return ben.frames.length > 0;
  }, 'a broadcast has arrived');
});

test('RL-4 switching the relay off ends its circuits, and switching it on restores them', async (t) => {
  const { relay, ada, ben, isRelayed } = await relayedTeam(t);
  relay.host.setRelay(false);
  await until(() => !ada.host.routes().has(ben.id), 'the circuit closes');
  relay.host.setRelay(true);
  await until(isRelayed, 'a new circuit is open');
});

test('RL-6 a stranger gets no reservation and no circuit', async (t) => {
  const { relay, ada } = await relayedTeam(t, { isInviteOpen });
  const stranger = await visit(t, relay);
  await assert.rejects(stranger.reserve());
  await assert.rejects(stranger.dial(ada));
  assert.equal(await stranger.requestPass(ada, randomBytes(16)), 'refused');
  await assert.rejects(stranger.dial(ada));
  assert.equal(relay.host.relayLoad().reservations, 2);
});

test('RL-5 a pass allows one circuit, to the inviter, and no reservation', async (t) => {
  const { relay, ada, ben } = await relayedTeam(t, { isInviteOpen });
  const [guest, straying, staying] = await Promise.all([visit(t, relay), visit(t, relay), visit(t, relay)]);
  for (const one of [guest, straying, staying]) assert.equal(await one.requestPass(ada, SECRET), 'granted');
  assert.equal((await guest.dial(ada)).remotePeer.toString(), ada.id);
  await assert.rejects(guest.dial(ada));
  await assert.rejects(straying.dial(ben));
  await assert.rejects(staying.reserve());
});

test('RL-6 the relay ends the circuits of a removed member that the other end still trusts', async (t) => {
  const { knownToRelay, relay, ada, ben } = await relayedTeam(t);
  knownToRelay.delete(ben.id);
  relay.host.transport.introduce([]);
  await until(() => relay.host.relayLoad().reservations === 1, 'the reservation ends');
  assert.equal(relay.host.relayLoad().circuits, 0);
  await until(() => !ben.host.routes().has(ada.id), 'the circuit closes');
});
