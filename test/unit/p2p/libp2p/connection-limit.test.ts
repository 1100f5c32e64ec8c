import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { filesForPeers } from '../../../../main/base/runtime/open-files.ts';
import { ConnectionLimiter } from '../../../../p2p/libp2p/connections/connection-limit.ts';
import { DEFAULT_HOST_LIMITS } from '../../../../p2p/libp2p/limits.ts';
import { startPeer, stopPeers } from './harness.ts';

after(stopPeers);

test('WR-25 the connection limit follows the roster, within the limit on open files', async (t) => {
  const { host } = await startPeer(new Set(), { limits: { socketsMax: 1_000 } });
  t.after(() => host.stop());
  for (const [peers, max, isReached] of [
    [400, 832, false],
    [1_000, 1_000, false],
    [1_001, 1_000, true],
    [3, 300, false],
  ] as const) {
    host.transport.introduce(Array.from({ length: peers }, (_, index) => ({ member: `m${index}`, addresses: [] })));
    assert.deepEqual(host.connectionLimit(), { max, isReached });
  }
});

test('WR-25 the limit is also reached when duplicate connections fill it', () => {
  const manager = {
    getConnections: () => Array.from({ length: 300 }),
    getMaxConnections: () => 300,
    setMaxConnections: () => undefined,
  };
  const limiter = new ConnectionLimiter(manager, { ...DEFAULT_HOST_LIMITS, socketsMax: 300 });
  limiter.setPeerCount(200);
  assert.equal(limiter.limit().isReached, true);
});

test('WR-25 peers get the files that the store and HTTP clients leave', () => {
  assert.deepEqual(
    [1_024, 4_096, 20_000, Infinity].map((limit) => filesForPeers(limit)),
    [0, 1_024, 2_592, Infinity],
  );
});
