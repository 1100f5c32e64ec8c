import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lanHosts } from '../../../../../../main/server/api/phone/lan-hosts.ts';

test('phones get private addresses, physical interfaces first', () => {
  const at = (name: string, address: string, internal = false) => ({ name, address, internal });
  assert.deepEqual(
    lanHosts([
      at('lo', '127.0.0.1', true),
      at('docker0', '172.17.0.1'),
      at('wlp3s0', '192.168.1.20'),
      at('wlp3s0', 'fe80::1'),
      at('en7', '203.0.113.9'),
      at('Ethernet 2', '10.0.0.5'),
    ]),
    ['192.168.1.20', '10.0.0.5', '172.17.0.1'],
  );
  assert.deepEqual(lanHosts([]), []);
});
