import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { LinkWatch } from '../../../../../main/team/health/link-watch.ts';
import { PATIENCE_MS, TIMEOUT } from '../../../../patience.ts';
import { startPeer, stopPeers } from '../../../p2p/libp2p/harness.ts';

after(stopPeers);

const MIB = 1024 * 1024;

/** Takes one sample a second, in which `bytes` were sent and `backlogBytes` remain. */
function watched() {
  const watch = new LinkWatch();
  let total = 0;
  return (seconds: number, bytes: number, backlogBytes: number, isLagging = false): number | undefined => {
    for (let second = 0; second < seconds; second += 1) {
      total += bytes;
      const sent = [{ bytes: total, backlogBytes }];
      watch.sample([{ member: 'ben', admitted: true, sent, received: [] }], 1_000, isLagging);
    }
    return watch.slowBytesPerSecond('ben');
  };
}

test('a link is slow while a backlog drains slowly, and for a while after', () => {
  const pass = watched();
  assert.equal(pass(3, 250_000, MIB), undefined);
  assert.equal(pass(1, 250_000, MIB), 250_000);
  assert.equal(pass(5, 0, 0), 250_000);
  assert.equal(pass(10, 0, 0), undefined);
});

test('a fast interval or a closed connection clears the evidence', () => {
  for (const bytes of [5 * MIB, -MIB]) {
    const pass = watched();
    pass(10, 250_000, MIB);
    assert.equal(pass(1, bytes, MIB), undefined);
  }
});

test('light traffic, a fast transfer, a stopped peer and a busy process are not a slow link', () => {
  assert.equal(watched()(20, 2_000, 500), undefined);
  assert.equal(watched()(20, 10 * MIB, 8 * MIB), undefined);
  assert.equal(watched()(20, 0, 8 * MIB), undefined);
  assert.equal(watched()(20, 250_000, MIB, true), undefined);
});

// @tier ci: waits for a slow transfer
test('both ends of a throttled connection measure a low rate', TIMEOUT, async (t) => {
  const members = new Set<string>();
  const [sender, receiver] = [await startPeer(members), await startPeer(members)];
  members.add(sender.id).add(receiver.id);
  const port = Number(/tcp\/(\d+)/.exec(receiver.host.addresses()[0] ?? '')?.[1]);
  const proxy = createServer((near) => {
    const far = connect(port, '127.0.0.1');
    for (const socket of [near, far]) socket.on('error', () => undefined);
    far.pipe(near);
    near.on('close', () => far.destroy());
    // 2 Mbit/s.
    near.on('data', (chunk: Buffer) => {
      far.write(chunk);
      near.pause();
      setTimeout(() => near.resume(), chunk.length / 250);
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close());
  const { outcome } = await sender.host.reach(`/ip4/127.0.0.1/tcp/${(proxy.address() as AddressInfo).port}`);
  assert.equal(outcome, 'reached');
  for (let part = 0; part < 20; part += 1) sender.host.transport.send(receiver.id, 'bulk', new Uint8Array(MIB));

  const [out, into] = [new LinkWatch(), new LinkWatch()];
  const rates = () => [out.slowBytesPerSecond(receiver.id), into.slowBytesPerSecond(sender.id)];
  for (const endMs = performance.now() + PATIENCE_MS; rates().includes(undefined);) {
    const startMs = performance.now();
    assert.ok(startMs < endMs, `timed out with the rates ${rates().join()}`);
    await sleep(2_000);
    out.sample(sender.host.connections(), performance.now() - startMs, false);
    into.sample(receiver.host.connections(), performance.now() - startMs, false);
  }
});
