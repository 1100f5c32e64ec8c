import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import * as limits from '../../../../p2p/libp2p/limits.ts';
import { relayMark } from '../../../../p2p/membership/listen-addresses.ts';
import { startPeer, until, type Peer, stopPeers } from './harness.ts';

after(stopPeers);

const MEMBERS = 50;
/** All hosts share one thread, so more handshakes at once would time out. */
const DIALS_AT_ONCE = 7;

test('RL-7 the limits admit 50 members that all dial each other at once', () => {
  const others = MEMBERS - 1;
  // Each member needs one more stream to renew its reservation.
  assert.ok(limits.CIRCUITS_PER_MEMBER_MAX >= others + 1);
  assert.ok(limits.CIRCUITS_MAX >= MEMBERS * (others + 1));
  // Lanes, gossip, identify and the DHT share the connection to the relay.
  assert.ok(limits.STREAMS_PER_CONNECTION_MAX >= limits.CIRCUITS_PER_MEMBER_MAX + 32);
  assert.ok(limits.CONNECTIONS_MIN >= 2 * MEMBERS);
  for (const max of [limits.RESERVATIONS_MAX, limits.INBOUND_PENDING_MAX, limits.INBOUND_CONNECTIONS_PER_SECOND_MAX])
    assert.ok(max >= MEMBERS);
});

// @tier full: opens 1,225 circuits
test('RL-7 one relay connects every pair of 50 members', async (t) => {
  const members = new Set<string>();
  const relay = await startPeer(members);
  const peers: Peer[] = [];
  t.after(() => Promise.all([relay, ...peers].map(({ host }) => host.stop())));
  members.add(relay.id);
  relay.host.setRelay(true);
  const relayRecord = { member: relay.id, addresses: [...relay.host.addresses(), relayMark(relay.id)] };
  while (peers.length < MEMBERS) {
    const peer = await startPeer(members);
    members.add(peer.id);
    const earlier = peers.map(({ id }) => ({ member: id, addresses: [] }));
    peers.push(peer);
    peer.host.transport.introduce([relayRecord]);
    await until(() => relay.host.relayLoad().reservations === peers.length, 'each peer has a reservation');
    for (let known = 0; known < earlier.length; known += DIALS_AT_ONCE) {
      const wanted = earlier.slice(0, known + DIALS_AT_ONCE);
      peer.host.transport.introduce([relayRecord, ...wanted]);
      await until(() => peer.host.routes().size > wanted.length, `member ${peers.length} has its circuits`);
    }
  }
  const relayedOf = ({ host }: Peer): number => [...host.routes().values()].filter((via) => via === relay.id).length;
  await until(() => peers.every((peer) => relayedOf(peer) === MEMBERS - 1), 'all pairs are connected');
});
