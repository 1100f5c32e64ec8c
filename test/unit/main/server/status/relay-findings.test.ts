import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DoctorFacts, RelayFacts } from '../../../../../main/contract/status/doctor-facts.ts';
import { diagnose } from '../../../../../main/server/status/diagnose.ts';
import { apart, changed } from './support.ts';

const OFF = { enabled: false, address: null, port: 4001, localHosts: [], announced: [], reservations: 0, circuits: 0 };
const PUBLIC = '/dns/office.example.org/tcp/4001';
const IN_OFFICE = '/ip4/10.0.0.5/tcp/4001/p2p/x';

const relaying = (over: Partial<RelayFacts> = {}) => ({ relaying: { own: OFF, relays: [], routes: [], ...over } });
const found = (facts: DoctorFacts, layer = 'relay'): readonly string[] =>
  diagnose(facts).flatMap((one) => (one.layer === layer ? `${one.severity} ${one.id}` : []));

test('a missing relay is named only if members may be elsewhere', () => {
  assert.deepEqual(found(apart(['ben'], 'timed-out', { addresses: [IN_OFFICE] }, relaying())), ['note no-relay']);
  assert.deepEqual(found(apart(['ben'], 'timed-out', {}, relaying())), []);
});

test('a relay that is not reached is named, with or without a public address', () => {
  const network = relaying({ relays: [{ member: 'ben', reservation: 'unreached' }] });
  const atHome = (...addresses: string[]) => apart(['ben', 'cleo'], 'timed-out', { addresses }, network);
  assert.deepEqual(found(atHome(IN_OFFICE)), ['warning relay-no-address']);
  assert.deepEqual(found(atHome(PUBLIC, IN_OFFICE)), ['warning relay-unreachable']);
  assert.deepEqual(
    found(atHome(PUBLIC, IN_OFFICE), 'firewall').filter((one) => one.includes('dial-')),
    [],
  );
});

test('a relay names its own missing address and its changed port', () => {
  const own = { ...OFF, enabled: true };
  const reachable = relaying({ own: { ...own, announced: [PUBLIC] } });
  assert.deepEqual(found(changed({}, relaying({ own }))), ['warning relay-no-address']);
  assert.deepEqual(found(changed({ listen: ['/ip4/198.20.0.1/tcp/4001/p2p/ada'] }, relaying({ own }))), []);
  assert.deepEqual(found(changed({}, reachable)), []);
  assert.deepEqual(found(changed({}, { ...reachable, portsLost: [4000] })), ['warning relay-port-changed']);
});

test('with a working relay, a member that is off is only away', () => {
  const network = relaying({ relays: [{ member: 'ben', reservation: 'held' }] });
  const findings = diagnose(apart(['cleo'], 'timed-out', { addresses: [IN_OFFICE] }, network));
  assert.deepEqual(
    findings.map(({ id }) => id),
    ['all-well', 'away'],
  );
});

test('mDNS answers from before leaving the office blame no firewall', () => {
  const mdns = { on: true, heard: 2, lastAgoMs: 20_000, deafOn: [] };
  assert.deepEqual(found(apart(['ben', 'cleo'], 'refused', { lastHeardMs: 15_000 }, { mdns }), 'firewall'), []);
});

test('on Wi-Fi that isolates its clients, the advice is a relay without a public address', () => {
  const adviceOf = (facts: DoctorFacts, id: string) =>
    diagnose(facts)
      .find((one) => one.id === id)!
      .todo.join();
  const blocked = (over?: Partial<RelayFacts>) =>
    adviceOf(apart(['cleo'], 'timed-out', { lastHeardMs: 3_000 }, relaying(over)), 'not-reached-from-here');
  assert.match(blocked(), /firewall.*isolation.*Use this device as a relay/);
  assert.doesNotMatch(blocked({ relays: [{ member: 'ben', reservation: 'held' }] }), /Use this device as a relay/);
  const atRelay = changed({}, relaying({ own: { ...OFF, enabled: true } }));
  assert.match(adviceOf(atRelay, 'relay-no-address'), /doesn’t need a public address/);
  assert.match(adviceOf(apart(['ben', 'cleo'], 'unreachable'), 'dial-unreachable'), /isolation/);
});
