/** Reading parts that are present, missing or unreachable in a fake team. */
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { Files } from '../../../../../main/data/files/files.ts';
import { PART_BYTES } from '../../../../../main/base/formats/manifest.ts';
import { Parts, type PartsEngine } from '../../../../../main/data/files/parts.ts';
import { manifestFor } from './manifests.ts';
import { DEFAULT_SETTINGS, type Command, type Outcome } from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { loneDevice } from '../../../../members/engine-team.ts';

const PARTS = [Buffer.alloc(PART_BYTES, 1), Buffer.alloc(PART_BYTES, 2), Buffer.alloc(10, 3)];
const MANIFEST = manifestFor(PARTS, 'a/b');

function filesWith(answer: (index: number) => Buffer | undefined): { readonly files: Files; readonly asked: number[] } {
  const asked: number[] = [];
  const execute = (command: Command): Promise<Outcome> => {
    assert.ok(command.kind === 'get');
    const index = Number(command.key.split('/')[2]);
    asked.push(index);
    const value = answer(index);
    if (value === undefined)
      return Promise.resolve({ kind: 'unreachable', needed: 1, acks: 0, durable: 0, silent: ['m1', 'm2'] });
    return Promise.resolve({
      kind: 'read',
      context: 'c',
      siblings: [
        { value, contentType: '', dot: 'a:1', writtenBy: 'm1', writtenAt: 0, writeId: '', past: EMPTY_CONTEXT },
      ],
      base: undefined,
      replies: [],
      needed: 1,
      acks: 1,
      isMaybeStale: false,
    });
  };
  const engine: PartsEngine = {
    clock: systemClock,
    partitions: 16,
    execute,
    bucketSettings: () => DEFAULT_SETTINGS,
    nameOf: (member) => ({ m1: 'Front desk', m2: 'NAS' })[member] ?? '',
  };
  return { files: new Files({ engine, roomBytes: () => Promise.resolve(Infinity) }), asked };
}

test('a missing part names the devices that may have it', async () => {
  const { files, asked } = filesWith(() => undefined);
  await assert.rejects(buffer(files.read(MANIFEST)), {
    code: 'QUORUM_UNREACHABLE',
    message: 'Part 1 of 3 of this file is on devices that are offline: Front desk, NAS.',
  });
  assert.deepEqual(asked, [0], 'no other part may be requested before the first arrives');
});

test('a part with wrong bytes is never served', async () => {
  const { files } = filesWith((index) => (index === 1 ? PARTS[0] : PARTS[index]));
  await assert.rejects(buffer(files.read(MANIFEST)), { code: 'QUORUM_UNREACHABLE' });
  assert.equal((await buffer(files.read(MANIFEST, 5, 25))).length, 20);
});

test('a range is read from the parts that it touches', async () => {
  const { files, asked } = filesWith((index) => PARTS[index]);
  const whole = Buffer.concat(PARTS);
  for (const [start, end] of [
    [0, 1],
    [PART_BYTES - 1, PART_BYTES + 1],
    [PART_BYTES, 2 * PART_BYTES],
    [2 * PART_BYTES + 3, MANIFEST.size],
  ] as const) {
    assert.ok((await buffer(files.read(MANIFEST, start, end))).equals(whole.subarray(start, end)));
  }
  assert.deepEqual(asked, [0, 0, 1, 1, 2]);
});

test('an editor’s first two files may set up the bucket of parts at the same time', async () => {
  const { engine } = await loneDevice();
  let settings = DEFAULT_SETTINGS;
  const execute = async (command: Command): Promise<Outcome> => {
    if (command.kind !== 'set-bucket') return engine.execute(command);
    await Promise.resolve();
    if (settings !== DEFAULT_SETTINGS) return { kind: 'forbidden', message: 'Only an administrator may do this.' };
    settings = { ...settings, ...command.settings };
    return { kind: 'settings', settings };
  };
  const parts = new Parts({ ...engine, execute, bucketSettings: () => settings });
  await Promise.all([parts.note('first', {}), parts.note('second', {})]);
  assert.equal(settings.resolution, 'lww');
});
