import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ADVERTISED_ADDRESSES_MAX } from '../../../../p2p/bounds.ts';
import { addressesToAdvertise } from '../../../../p2p/membership/listen-addresses.ts';

test('MB-163 many addresses of one kind displace no other kind', () => {
  const bridges = Array.from({ length: 20 }, (_, index) => `/ip4/172.17.${index}.1/tcp/1`);
  const [ipv6, cable] = ['/ip6/2001:db8::1/tcp/1', '/ip4/169.254.7.7/tcp/1'];
  const told = addressesToAdvertise(['/ip4/127.0.0.1/tcp/1', ...bridges, cable, ipv6]);
  assert.deepEqual(told, [bridges[0], ipv6, cable, ...bridges.slice(1, ADVERTISED_ADDRESSES_MAX - 2)]);
  assert.deepEqual(addressesToAdvertise(told), told, 'a restart does not change the record');
});
