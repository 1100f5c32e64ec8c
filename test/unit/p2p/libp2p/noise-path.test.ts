/** The two ends of one TCP connection. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { generateKeyPair } from '@libp2p/crypto/keys';
import type { MessageStream, Upgrader } from '@libp2p/interface';
import { noise } from '@libp2p/noise';
import { tcp } from '@libp2p/tcp';
import { multiaddr } from '@multiformats/multiaddr';
import { coalescingNoise } from '../../../../p2p/libp2p/tuning/coalescing-noise.ts';
import { silentLogger } from '../../../../p2p/libp2p/log.ts';
import { installFastPath } from '../../../../p2p/libp2p/tuning/noise-path.ts';
import { TIMEOUT } from '../../../patience.ts';
import { until } from './harness.ts';

async function rawPair(): Promise<{
  readonly ends: readonly [MessageStream, MessageStream];
  readonly stop: () => Promise<void>;
}> {
  const transport = tcp()({ logger: silentLogger() });
  const come = Promise.withResolvers<MessageStream>();
  const upgrader = {
    upgradeInbound: async (raw: MessageStream) => come.resolve(raw),
    upgradeOutbound: async (raw: MessageStream) => raw,
  } as unknown as Upgrader;
  const listener = transport.createListener({ upgrader });
  await listener.listen(multiaddr('/ip4/127.0.0.1/tcp/0'));
  const [address] = listener.getAddrs();
  assert.ok(address);
  const dialled = (await transport.dial(address, {
    upgrader,
    signal: AbortSignal.timeout(10_000),
  })) as unknown as MessageStream;
  return { ends: [dialled, await come.promise], stop: () => listener.close() };
}

async function componentsOf(): Promise<never> {
  return {
    privateKey: await generateKeyPair('Ed25519'),
    logger: silentLogger(),
    upgrader: { getStreamMuxers: () => new Map() },
  } as never;
}

function collect(stream: MessageStream): Buffer[] {
  const chunks: Buffer[] = [];
  stream.addEventListener('message', ({ data }) => void chunks.push(Buffer.from(data.subarray())));
  return chunks;
}

test('WR-13 the fast path is compatible with stock Noise', TIMEOUT, async () => {
  const {
    ends: [dialled, come],
    stop,
  } = await rawPair();
  const [short, stock] = [coalescingNoise()(await componentsOf()), noise()(await componentsOf())];
  const [a, b] = (await Promise.all([short.secureOutbound(dialled), stock.secureInbound(come)])).map(
    ({ connection }) => connection,
  );
  assert.ok(a && b);
  assert.ok(installFastPath(dialled, a), 'the pinned libp2p has another shape');
  const sizes = [1, 300, 65_519, 65_520, 1_000_000, 2];
  const said = Buffer.concat(sizes.map((size) => Buffer.from(Uint8Array.from({ length: size }, (_, at) => at % 251))));
  const [atA, atB] = [collect(a), collect(b)];
  let from = 0;
  for (const size of sizes) {
    const piece = said.subarray(from, (from += size));
    for (const end of [a, b]) if (!end.send(piece)) await end.onDrain();
  }
  const length = (chunks: readonly Buffer[]): number => chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  await until(() => length(atA) >= said.length && length(atB) >= said.length, 'all bytes');
  assert.ok(Buffer.concat(atA).equals(said) && Buffer.concat(atB).equals(said));
  a.abort(new Error('over'));
  await stop();
});
