/** How the driver classifies failures of a real store. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { decodeObject, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { decodeMessage, encodeMessage } from '../../../../p2p/wire/codec.ts';
import type { Transport } from '../../../../p2p/ports.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { openStore } from '../../../../storage/index.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { PARTITIONS, startDriver } from './real-driver.ts';

const REF = keyRef('b', 'k', PARTITIONS);

test('AE-8 a store without file handles does not lose its records', async () => {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-driver-'));
  let isOutOfHandles = false;
  const store = await openStore({
    dir: join(root, 'store'),
    createLevel: (dir) => {
      const level = createLevel(dir);
      const getSync = level.getSync.bind(level);
      const failing = (key: Buffer): Buffer | undefined => {
        if (isOutOfHandles) throw Object.assign(new Error('IO error: Too many open files'), { code: 'LEVEL_IO_ERROR' });
        return getSync(key);
      };
      return Object.assign(level, { getSync: failing });
    },
  });
  const { driver, clock } = await startDriver(store, ['ben']);
  let receive: (from: string, frame: Uint8Array) => void = () => undefined;
  let told: (message: Message) => void = () => undefined;
  const transport: Transport = {
    send: (_, __, frame) => told(decodeMessage(Buffer.concat([frame].flat()))),
    broadcast: () => undefined,
    drop: () => undefined,
    introduce: () => undefined,
    onPeer: (handler) => handler({ kind: 'connected', member: 'ben', address: 'x' }),
    onFrame: (handler) => {
      receive = handler;
    },
  };
  driver.attach(transport, []);
  const replicate = (actor: string, id: number): Promise<boolean> =>
    new Promise((resolve) => {
      told = (message) => {
        if (message.kind === 'replicate-reply' && message.id === id) resolve(message.durable);
      };
      const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
        dot: { actor, counter: 1 },
        value: new TextEncoder().encode(actor),
        contentType: 't',
        writtenBy: 'ben',
        writtenAt: 1,
        writeId: '',
      });
      receive(
        'ben',
        encodeMessage({
          kind: 'replicate',
          id,
          bucket: 'b',
          key: 'k',
          object: encodeObject(object),
          standsFor: undefined,
          asPrimary: false,
          readEpoch: 0,
        }),
      );
    });
  try {
    assert.equal(await replicate('AAAAAAAAAAA', 1), true);
    isOutOfHandles = true;
    assert.equal(await replicate('BBBBBBBBBBB', 2), false);
    isOutOfHandles = false;
    assert.equal(driver.scrub().found, 0);
    assert.equal(store.counts().readOnly, undefined, 'a failed read must not make the store read-only');
    assert.equal(await replicate('CCCCCCCCCCC', 3), true);
    const kept = decodeObject((await store.read(REF)) ?? new Uint8Array()).siblings.map(({ dot }) => dot.actor);
    assert.deepEqual(kept.sort(), ['AAAAAAAAAAA', 'CCCCCCCCCCC']);
  } finally {
    driver.stop();
    clock.stop();
    await store.close();
    await rm(root, { recursive: true });
  }
});
