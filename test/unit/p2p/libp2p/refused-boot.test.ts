// @tier ci: starts real hosts
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { multiaddr } from '@multiformats/multiaddr';
import { decodeHello, encodeHello } from '../../../../p2p/libp2p/connections/hello.ts';
import { teamSecret } from '../../../../p2p/libp2p/connections/team-proof.ts';
import { createGuestNode } from '../../../../p2p/libp2p/joining/guest-node.ts';
import { TIMEOUT } from '../../../patience.ts';
import { isConnected, newIdentity, type Peer, startPeer, stopPeers, teamOf, until } from './harness.ts';
import { openRawLane } from './raw-lane.ts';

after(stopPeers);

const reach = async (from: Peer, to: Peer): Promise<string> => (await from.host.reach(to.host.addresses()[0]!)).outcome;

test('MB-198 a host sends hello version 2, and admits version 1 as possibly too old', TIMEOUT, async (t) => {
  const identity = await newIdentity();
  const ada = await startPeer(new Set([identity.peerId]));
  const node = await createGuestNode(identity);
  t.after(() => node.stop());
  const connection = await node.dial(multiaddr(ada.host.addresses()[0]));
  for (const name of ['quorum', 'bulk'] as const) {
    const lane = await openRawLane(connection, name, identity.peerId, teamSecret(teamOf('team-1')));
    lane.say(encodeHello({ version: 1, bootNonce: 'boot', credentials: new Uint8Array(3) }));
    assert.equal(decodeHello(await lane.next())?.version, 2);
    lane.say(new Uint8Array());
  }
  await until(() => ada.events.length > 0, 'the peer is connected');
  assert.partialDeepStrictEqual(ada.events, [{ kind: 'connected', mayBeTooOld: true }]);
});

test('MB-199 a refused boot gets no connection and no refusal frame, and the next boot connects', TIMEOUT, async () => {
  const members = new Set<string>();
  const [ada, ben] = await Promise.all([startPeer(members), startPeer(members)]);
  members.add(ada.id).add(ben.id);
  assert.equal(await reach(ben, ada), 'reached');
  await until(() => isConnected(ada, ben.id), 'both are connected');
  assert.ok(!('mayBeTooOld' in ada.events[0]!));

  ada.host.transport.drop(ben.id, true);
  await until(() => !isConnected(ada, ben.id) && !isConnected(ben, ada.id), 'the connection has closed');
  assert.notEqual(await reach(ben, ada), 'reached');
  assert.equal(await reach(ada, ben), 'failed');
  for (const { events, host } of [ada, ben]) {
    const kinds = events.map(({ kind }) => kind).filter((kind) => kind !== 'dial-failed');
    assert.deepEqual([kinds, host.seen().refusals], [['connected', 'disconnected'], []]);
  }

  await ben.host.stop();
  assert.equal(await reach(await startPeer(members, { identity: ben.identity }), ada), 'reached');
});
