/** DR: a host's network observations, and the outcomes of dialling a user-entered address. */
import assert from 'node:assert/strict';
import { createServer, type Server } from 'node:net';
import { after, test } from 'node:test';
import { classifyDialFailure } from '../../../../p2p/libp2p/dialling/dial-failure.ts';
import type { DialOutcome } from '../../../../p2p/libp2p/dialling/facts.ts';
import { NetworkObservations } from '../../../../p2p/libp2p/dialling/network-observations.ts';
import { TIMEOUT } from '../../../patience.ts';
import { introduce, isConnected, newIdentity, startPeer, teamOf, until, stopPeers } from './harness.ts';

after(stopPeers);

const servers: Server[] = [];
after(() => servers.forEach((server) => server.close()));

/** Returns a local port. Without `onConnection`, nothing listens on it. */
async function port(onConnection?: (server: Server) => void): Promise<number> {
  const server = createServer();
  onConnection?.(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  if (onConnection === undefined) await new Promise((resolve) => server.close(resolve));
  else servers.push(server);
  return typeof address === 'object' && address !== null ? address.port : 0;
}

const coded = (code: string): Error => Object.assign(new Error(code), { code });
const named = (name: string, cause?: unknown): Error => Object.assign(new Error(name, { cause }), { name });

test('network errors become kinds that a person can act on', () => {
  const table: readonly (readonly [unknown, DialOutcome])[] = [
    [coded('ECONNREFUSED'), 'refused'],
    [coded('EHOSTUNREACH'), 'unreachable'],
    [coded('ENETUNREACH'), 'unreachable'],
    [coded('ENOTFOUND'), 'no-such-name'],
    [named('TimeoutError'), 'timed-out'],
    [named('UnexpectedPeerError'), 'other-peer'],
    [named('EncryptionFailedError'), 'not-ringleaf'],
    [new AggregateError([coded('EHOSTUNREACH'), coded('ECONNREFUSED')], 'all failed'), 'refused'],
    [new AggregateError([coded('ECONNREFUSED'), named('X', named('UnexpectedPeerError'))]), 'other-peer'],
    [new Error('anything'), 'failed'],
    ['text', 'failed'],
    [undefined, 'failed'],
    [coded('__proto__'), 'failed'],
  ];
  for (const [error, outcome] of table) assert.equal(classifyDialFailure(error), outcome, String(error));
  const circle: Error & { cause?: unknown } = new Error('a');
  circle.cause = circle;
  assert.equal(classifyDialFailure(circle), 'failed');
});

test('observations are bounded, count failures, and end with an admission', () => {
  let nowMs = 0;
  const encounters = new NetworkObservations(() => nowMs, true);
  for (let at = 0; at < 500; at += 1) {
    nowMs += 1;
    encounters.dialled(
      { key: `k${at}`, member: `m${at}`, addresses: Array.from({ length: 40 }, () => 'a'), byHand: false },
      'refused',
    );
    encounters.discovered(`m${at}`);
    encounters.refused(`m${at}`, 'copy');
    encounters.stranger(`s${at}`);
  }
  const { dials, mdns, refusals, otherTeams } = encounters.seen();
  assert.deepEqual([dials.length, mdns.heard, refusals.length, otherTeams.devices], [64, 64, 64, 64]);
  assert.ok(dials.every(({ addresses }) => addresses.length <= 8));
  const last = { key: 'k499', member: 'm499', addresses: [], byHand: false };
  encounters.dialled(last, 'refused');
  nowMs += 10;
  const about = () => encounters.seen().dials.find(({ member }) => member === 'm499');
  assert.deepEqual([about()?.failures, about()?.agoMs], [2, 10]);
  encounters.dialled(last, 'knocking');
  encounters.closedBeforeAdmission('m499', 'turned-away');
  assert.deepEqual([about()?.outcome, about()?.failures], ['turned-away', 3]);
  encounters.admitted('m499');
  assert.deepEqual([about()?.outcome, about()?.failures], ['reached', 0]);
  assert.equal(
    encounters.seen().refusals.some(({ member }) => member === 'm499'),
    false,
  );
  assert.deepEqual(new NetworkObservations(() => 0, false).seen(), {
    sinceMs: 0,
    mdns: { on: false, heard: 0, lastAgoMs: null, deafOn: [] },
    dials: [],
    refusals: [],
    otherTeams: { devices: 0, lastAgoMs: null },
  });
});

test('a dialled address has one of six outcomes', TIMEOUT, async () => {
  const members = new Set<string>();
  const [here, there] = [await startPeer(members), await startPeer(members)];
  members.add(here.id).add(there.id);
  const stranger = await startPeer(new Set(), { team: teamOf('team-2') });
  const plain = (address = ''): string => address.replace(/\/p2p\/.*/, '');
  const [address = ''] = there.host.addresses();
  const outcome = async (text: string): Promise<DialOutcome> => (await here.host.reach(text)).outcome;

  assert.equal(await outcome(`/ip4/127.0.0.1/tcp/${await port()}`), 'refused');
  assert.equal(await outcome(`${plain(address)}/p2p/${(await newIdentity()).peerId}`), 'other-peer');
  assert.equal(await outcome(plain(stranger.host.addresses()[0])), 'turned-away');
  await until(() => stranger.host.seen().otherTeams.devices === 1, 'the other team has detected the dial');
  assert.equal(
    await outcome(
      `/ip4/127.0.0.1/tcp/${await port((server) => server.on('connection', (socket) => socket.on('error', () => undefined).end('HTTP/1.1 400\r\n\r\n')))}`,
    ),
    'not-ringleaf',
  );
  assert.equal(await outcome(plain(here.host.addresses()[0])), 'self');
  assert.equal(await outcome(here.host.addresses()[0] ?? ''), 'self');
  assert.equal(await outcome('nonsense'), 'no-address');
  assert.deepEqual(await here.host.reach(plain(address)), { outcome: 'reached', member: there.id });
  assert.deepEqual(
    await here.host.reach(address),
    { outcome: 'reached', member: there.id },
    'a connected member must count as reached',
  );
  assert.equal(here.host.seen().dials.find(({ member }) => member === there.id)?.outcome, 'reached');
  const before = here.host.seen().dials.length;
  here.host.forget(plain(stranger.host.addresses()[0]));
  assert.equal(here.host.seen().dials.length, before - 1);
});

// @tier ci: waits for the dial's timeout
test('a peer that accepts the connection and sends nothing is silent', TIMEOUT, async () => {
  const here = await startPeer(new Set());
  const mute = await port((server) =>
    server.on('connection', (socket) => socket.on('error', () => undefined).resume()),
  );
  assert.equal((await here.host.reach(`/ip4/127.0.0.1/tcp/${mute}`)).outcome, 'silent');
});

test('a refused dial is distinguished from a refused admission', TIMEOUT, async () => {
  const [here, there] = [await startPeer(new Set(['x'])), await startPeer(new Set())];
  const gone = await startPeer(new Set());
  const hereMembers = new Set([there.id, gone.id]);
  const asker = await startPeer(hereMembers, { identity: here.identity });
  await gone.host.stop();
  introduce(asker, there, {
    ...gone,
    host: { ...gone.host, addresses: () => [`/ip4/127.0.0.1/tcp/1/p2p/${gone.id}`] },
  });
  const outcomeTo = (id: string) => asker.host.seen().dials.find(({ member }) => member === id)?.outcome;
  await until(
    () => outcomeTo(there.id) === 'turned-away' && outcomeTo(gone.id) === 'refused',
    'both dials have an outcome',
  );
  assert.equal(isConnected(asker, there.id), false);
});
