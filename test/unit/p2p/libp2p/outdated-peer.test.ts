// @tier ci: starts real hosts
/** A host and a mock that speaks the team proof and sends a hello of a chosen version. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, test, type TestContext } from 'node:test';
import { noise } from '@libp2p/noise';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import { decodeHello, encodeHello } from '../../../../p2p/libp2p/connections/hello.ts';
import { LANE_PROTOCOLS } from '../../../../p2p/libp2p/connections/links.ts';
import { TeamProof, teamSecret } from '../../../../p2p/libp2p/connections/team-proof.ts';
import { DIAL_BACKOFF_MIN_MS } from '../../../../p2p/libp2p/limits.ts';
import { TIMEOUT } from '../../../patience.ts';
import { fakeGate, isConnected, newIdentity, quiet, startPeer, stopPeers, teamOf, until } from './harness.ts';
import { openRawLane, type RawLane, rawLane } from './raw-lane.ts';

after(stopPeers);

const SECRET = teamSecret(teamOf('team-1'));

const helloOf = (version: number): Uint8Array =>
  encodeHello({ version, bootNonce: 'boot', credentials: new Uint8Array(3) });

/** Sends hello version 1, and returns the number of bytes that arrive until the lane closes. */
async function sendOutdatedHello(lane: RawLane): Promise<number> {
  let received = 0;
  lane.stream.addEventListener('message', ({ data }) => (received += data.byteLength));
  const closed = once(lane.stream, 'close');
  lane.say(helloOf(1));
  await closed;
  return received;
}

/** Ada is a host, and ben a mock. She has a proof of his removal, which counts once he is not in `members`. */
async function setUp(t: TestContext) {
  const { peerId: id, privateKey } = await newIdentity();
  const members = new Set([id]);
  const logged: string[] = [];
  const record = (_: object, message: string): void => void logged.push(message);
  const gate = { ...fakeGate(members), verdict: () => Uint8Array.of(1) };
  const ada = await startPeer(members, { gate, log: { ...quiet, info: record, warn: record } });
  const ben = await createLibp2p({
    privateKey,
    addresses: { listen: ['/ip4/127.0.0.1/tcp/0'] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    connectionMonitor: { enabled: false },
  });
  t.after(() => ben.stop());
  const dial = () => ben.dial(multiaddr(ada.host.addresses()[0]), { force: true });
  const knock = async () => sendOutdatedHello(await openRawLane(await dial(), 'quorum', id, SECRET));
  return { ada, ben, id, members, logged, dial, knock };
}

test('MB-198 a host sends hello version 3, refuses version 1, and admits version 2', TIMEOUT, async (t) => {
  const { ada, id, dial, knock } = await setUp(t);
  assert.equal(await knock(), 0);
  assert.deepEqual(ada.events, [{ kind: 'outdated', member: id }]);

  const connection = await dial();
  for (const name of ['quorum', 'bulk'] as const) {
    const lane = await openRawLane(connection, name, id, SECRET);
    lane.say(helloOf(2));
    assert.equal(decodeHello(await lane.next())?.version, 3);
    lane.say(new Uint8Array());
  }
  await until(() => isConnected(ada, id), 'the peer is connected');

  // An old copy of the connected member's data folder.
  assert.equal(await knock(), 0);
  assert.deepEqual([ada.events.map(({ kind }) => kind), isConnected(ada, id)], [['outdated', 'connected'], true]);
});

test('MB-199 a removed peer with hello version 1 gets no refusal frame either', TIMEOUT, async (t) => {
  const { ada, members, knock } = await setUp(t);
  members.clear();
  assert.equal(await knock(), 0);
  assert.deepEqual(ada.events, []);
});

test('MB-199 a host backs off from a peer with hello version 1, and logs nothing', TIMEOUT, async (t) => {
  const { ada, ben, id, logged } = await setUp(t);
  const dials: { readonly atMs: number; readonly answerBytes: number }[] = [];
  await ben.handle(LANE_PROTOCOLS.quorum, async (stream) => {
    const lane = rawLane(stream);
    const proof = new TeamProof(SECRET, { dialler: ada.id, listener: id }, 'listener');
    lane.say(proof.take(await lane.next()).send ?? assert.fail());
    proof.take(await lane.next());
    await lane.next();
    dials.push({ answerBytes: await sendOutdatedHello(lane), atMs: performance.now() });
  });
  const startMs = performance.now();
  ada.host.transport.introduce([{ member: id, addresses: ben.getMultiaddrs().map(String) }]);
  await until(() => dials.length >= 4, 'the peer has been dialled four times');

  // The pause doubles, and jitter takes up to half of it.
  assert.ok(dials[3]!.atMs - startMs >= (DIAL_BACKOFF_MIN_MS * (1 + 2 + 4)) / 2);
  assert.deepEqual(new Set(dials.map(({ answerBytes }) => answerBytes)), new Set([0]));
  assert.deepEqual(new Set(ada.events.map(({ kind }) => kind)), new Set(['outdated']));
  await until(() => ada.host.seen().dials[0]?.outcome === 'failed', 'the dial counts as failed, not as turned away');
  assert.deepEqual(logged, []);
});
