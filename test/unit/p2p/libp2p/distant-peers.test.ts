// @tier ci: waits for real round trips
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { after, describe, test, type TestContext } from 'node:test';
import type { HostInit } from '../../../../p2p/libp2p/host.ts';
import { DIAL_TIMEOUT_MS } from '../../../../p2p/libp2p/limits.ts';
import { TIMEOUT } from '../../../patience.ts';
import { startPeer, stopPeers } from './harness.ts';

after(stopPeers);

const DISTANT = { roundTripMs: 900, stallMs: 0 };

describe('over a slow link', { concurrency: true }, () => {
  test('a teammate connects', TIMEOUT, async (t) => {
    assert.equal(await dialTeammate(t, {}), 'reached');
  });

  test('a handshake may outlast the dial timeout', TIMEOUT, async (t) => {
    assert.equal(await dialTeammate(t, {}, { roundTripMs: 0, stallMs: DIAL_TIMEOUT_MS + 100 }), 'reached');
  });

  test('a teammate whose deadline passes has not turned this device away', TIMEOUT, async (t) => {
    assert.equal(await dialTeammate(t, { limits: { admissionTimeoutMs: 0 } }), 'failed');
  });
});

/** Dials a new teammate through a proxy that delays both directions, and returns the outcome. */
async function dialTeammate(
  t: TestContext,
  init: Partial<HostInit>,
  { roundTripMs, stallMs } = DISTANT,
): Promise<string> {
  const members = new Set<string>();
  const [here, there] = [await startPeer(members), await startPeer(members, init)];
  members.add(here.id).add(there.id);
  const port = Number(/tcp\/(\d+)/.exec(there.host.addresses()[0]!)![1]);
  const proxy = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    forward(near.pause(), far, roundTripMs / 2);
    forward(far, near, roundTripMs / 2);
    setTimeout(() => near.resume(), stallMs);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(async () => {
    await here.host.stop();
    proxy.close();
  });
  return (await here.host.reach(`/ip4/127.0.0.1/tcp/${(proxy.address() as AddressInfo).port}`)).outcome;
}

function forward(from: Socket, to: Socket, delayMs: number): void {
  from.on('data', (bytes) => setTimeout(() => to.write(bytes), delayMs));
  from.on('close', () => setTimeout(() => to.destroy(), delayMs));
  from.on('error', () => undefined);
}
