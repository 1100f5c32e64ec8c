/** The two ends of one TCP connection. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { generateKeyPair } from '@libp2p/crypto/keys';
import type { MessageStream, Upgrader } from '@libp2p/interface';
import { noise, type ICryptoInterface } from '@libp2p/noise';
import { defaultCrypto } from '@libp2p/noise/crypto';
import { tcp } from '@libp2p/tcp';
import { multiaddr } from '@multiformats/multiaddr';
import * as fc from 'fast-check';
import { Uint8ArrayList } from 'uint8arraylist';
import { noiseCipher } from '../../../../p2p/libp2p/tuning/noise-cipher.ts';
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
  assert.ok(installFastPath(dialled, a), 'the internals of the pinned libp2p have changed');
  const sizes = [1, 300, 65_519, 65_520, 1_000_000, 2];
  const said = Buffer.concat(sizes.map((size) => Buffer.from(Uint8Array.from({ length: size }, (_, at) => at % 251))));
  const [atA, atB] = [collect(a), collect(b)];
  let from = 0;
  for (const size of sizes) {
    const piece = said.subarray(from, (from += size));
    for (const end of [a, b]) if (!end.send(piece)) await end.onDrain();
  }
  const length = (chunks: readonly Buffer[]): number => chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  await until(() => length(atA) >= said.length && length(atB) >= said.length, 'all bytes have arrived');
  assert.ok(Buffer.concat(atA).equals(said) && Buffer.concat(atB).equals(said));
  a.abort(new Error('over'));
  await stop();
});

/** The fast path on a socket that keeps the written buffers, as a full socket does, until `take` is called. */
function withHeldWrites(cipher: ICryptoInterface): {
  readonly send: (plain: Uint8Array) => void;
  readonly take: () => Buffer;
  readonly receive: (chunk: Buffer) => void;
  readonly received: () => Buffer;
} {
  const [key, nonce, ad, empty] = [new Uint8Array(32), new Uint8Array(12), new Uint8Array(), { byteLength: 0 }];
  const held: { readonly bytes: Uint8Array; readonly done: (() => void) | undefined }[] = [];
  const received = new Uint8ArrayList();
  const raw = {
    socket: { write: (bytes: Uint8Array, done?: () => void) => held.push({ bytes, done }) < 0 },
    readBuffer: empty,
    writeBuffer: empty,
    writeStatus: 'writable',
    onData: (_: Buffer): void => assert.fail(),
  };
  const secured = {
    handshake: {
      encrypt: (plain: Uint8ArrayList) => cipher.chaCha20Poly1305Encrypt(plain, nonce, ad, key),
      decrypt: (sealed: Uint8Array, into: Uint8Array) => cipher.chaCha20Poly1305Decrypt(sealed, nonce, ad, key, into),
    },
    decoder: { buffer: empty },
    onData: (plain: Uint8Array | Uint8ArrayList) => received.append(plain),
    sendData: (_: Uint8ArrayList): void => assert.fail(),
    abort: assert.ifError,
  };
  assert.ok(installFastPath(raw as unknown as MessageStream, secured as unknown as MessageStream));
  return {
    send: (plain) => secured.sendData(new Uint8ArrayList(plain.subarray(0, 7), plain.subarray(7))),
    take: () => {
      const wire = Buffer.concat(held.map(({ bytes }) => bytes));
      for (const { done } of held.splice(0)) done?.();
      return wire;
    },
    receive: (chunk) => raw.onData(chunk),
    received: () => Buffer.from(received.subarray()),
  };
}

for (const [name, cipher] of [
  ['native', noiseCipher()],
  ['stock', defaultCrypto],
] as const) {
  // @tier ci, portable
  test(`WR-21 reused buffers never change waiting or received bytes (${name} cipher)`, async () => {
    const size = fc.oneof(fc.integer({ min: 1, max: 300_000 }), fc.constantFrom(1, 65_519, 65_520, 262_076, 262_077));
    const cut = fc.oneof(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 65_500, max: 65_540 }), size);
    const holds = (sizes: readonly number[], cuts: readonly number[]): void => {
      const path = withHeldWrites(cipher);
      const sent = sizes.map((length) => randomBytes(length));
      const expected = Buffer.concat(sent);
      for (const plain of sent) path.send(plain);
      let wire = path.take();
      for (const length of [...cuts, wire.length]) {
        path.receive(Buffer.from(wire.subarray(0, length)));
        wire = wire.subarray(length);
      }
      assert.ok(path.received().equals(expected) && Buffer.concat(sent).equals(expected));
    };
    await fc.assert(fc.property(fc.array(size, { maxLength: 4 }), fc.array(cut), holds));
  });
}
