import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DoctorFacts, InterfaceFact } from '../../../../../main/contract/status/doctor-facts.ts';
import { diagnose } from '../../../../../main/server/status/diagnose.ts';
import { apart } from './support.ts';

const adapter = (name: string, address: string, prefix = 24) => ({ name, address, prefix, internal: false });
const OFFICE = adapter('en0', '192.168.1.5');
const HOME = adapter('en0', '10.0.0.7');
const IDLE = adapter('utun0', 'fe80::1', 64);
const BRIDGE = adapter('docker0', '172.17.0.1', 16);
const PEER = '192.168.1.20';

/** The system's answer for each of a peer's addresses. `undefined` is no answer. */
type Routes = Readonly<Record<string, string | null | undefined>>;

function factsOf(interfaces: readonly InterfaceFact[], peer: Routes, away = ['ben', 'cleo']): DoctorFacts {
  const addresses = Object.keys(peer).map((ip) => `/ip4/${ip}/tcp/4001`);
  const routes = Object.entries(peer).flatMap(([address, name]) =>
    name === undefined ? [] : { address, interface: name },
  );
  return { ...apart(away, 'timed-out', { addresses, routes, lastHeardMs: 5_000 }), interfaces };
}

const causes = (interfaces: readonly InterfaceFact[], peer: Routes): readonly string[] =>
  diagnose(factsOf(interfaces, peer)).flatMap(({ id }) => (/^(vpn|no-network|other-network)$/.test(id) ? id : []));

test('a link-local adapter is neither a VPN nor a network, except on a direct cable', () => {
  const cable = adapter('en5', '169.254.1.5', 16);
  assert.deepEqual(causes([HOME, IDLE], { [PEER]: undefined }), ['other-network']);
  assert.deepEqual(causes([IDLE, cable], { [PEER]: undefined }), ['no-network']);
  assert.deepEqual(causes([IDLE, cable], { '169.254.1.6': undefined }), []);
});

test('a container bridge hides neither a missing network nor another one', () => {
  const peer = { [PEER]: undefined, [BRIDGE.address]: undefined };
  assert.deepEqual(causes([BRIDGE], peer), ['no-network']);
  assert.deepEqual(causes([BRIDGE], { [PEER]: null }), ['no-network']);
  assert.deepEqual(causes([BRIDGE, HOME], peer), ['other-network']);
  assert.deepEqual(causes([BRIDGE, OFFICE], peer), []);
});

test('a device that has a teammate’s last address still has a network', () => {
  assert.deepEqual(causes([OFFICE], { [OFFICE.address]: undefined }), []);
  assert.ok(!causes([OFFICE], { [OFFICE.address]: undefined, [BRIDGE.address]: 'en0' }).includes('no-network'));
});

test('a prefix of -0 covers every address', () => {
  assert.deepEqual(causes([{ ...HOME, prefix: -0 }], { [PEER]: undefined }), []);
});

test('a VPN that captures the local subnet is named instead of the firewall', () => {
  for (const [platform, name] of [
    ['linux', 'tun0'],
    ['darwin', 'utun4'],
    ['win32', 'Ethernet 3'],
  ] as const)
    for (const away of [['ben', 'cleo'], ['ben']]) {
      const facts = factsOf([OFFICE, IDLE, adapter(name, '10.8.0.2')], { [PEER]: name }, away);
      const found = diagnose({ ...facts, platform }).filter(
        ({ layer, severity }) => severity === 'warning' && (layer === 'vpn' || layer === 'firewall'),
      );
      assert.deepEqual(
        found.map(({ id }) => id),
        ['vpn'],
      );
      assert.equal(found[0]?.seen.at(-1), `Active VPN connection on this device: ${name}.`);
    }
});

test('a VPN is blamed only if it leads to the teammate', () => {
  const tunnel = adapter('wg0', '10.8.0.2');
  assert.deepEqual(causes([HOME, tunnel], { [PEER]: 'wg0' }), ['vpn']);
  assert.deepEqual(causes([HOME, tunnel], { [PEER]: 'en0' }), ['other-network']);
  assert.deepEqual(causes([OFFICE, tunnel], { [PEER]: 'en0', '10.8.0.3': 'wg0' }), []);
  assert.deepEqual(causes([OFFICE, adapter('en7', '192.168.1.6')], { [PEER]: 'en7' }), []);
});
