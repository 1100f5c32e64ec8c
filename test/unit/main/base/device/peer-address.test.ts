import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { canBeDialled, peerWarnings } from '../../../../../main/base/device/peer-address.ts';

test('a peer address without a port only causes a warning', () => {
  const peer = '/p2p/12D3KooWKQvw3s1TfE5iMVd2BGZnbuzxBkpQP67TjkHCcxHLpwx6';
  const right = [
    '/ip4/192.168.1.20/tcp/4001',
    `/ip6/fd00::1/tcp/4001${peer}`,
    '/dns4/desk.local/tcp/65535',
    '/ip6zone/eth0/ip6/fe80::1/tcp/4001',
    '/dnsaddr/team.example',
    `/dnsaddr/team.example${peer}`,
  ];
  const wrong = [
    '/ip4/192.168.1.20',
    `/ip4/192.168.1.20${peer}`,
    '/dns4/desk.local',
    '/ip4/192.168.1.20/tcp',
    '/ip4/192.168.1.20/tcp/0',
    '/ip4/192.168.1.20/tcp/99999',
    '/ip4/192.168.1.20/udp/4001',
    '/ip4/192.168.1/tcp/4001',
    '/ip4/192.168.1.20/tcp/04001',
    '/ip6/192.168.1.20/tcp/4001',
    '/ip4/192.168.1.20/tcp/4001/ws',
  ];
  const { peers } = parseStartOptions(
    [...right, ...wrong].flatMap((address) => ['--peer', address]),
    {},
  );
  assert.deepEqual(peers.filter(canBeDialled), right);
  const warnings = peerWarnings(peers);
  assert.deepEqual(
    warnings.map((text) => /"(.*)"/.exec(text)?.[1]),
    wrong,
  );
});
