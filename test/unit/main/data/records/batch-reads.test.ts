/** QP-125, QP-133: the waves in which the batch call reads, on a real engine. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../../../../main/base/engine/groups.ts';
import type { WriteHost } from '../../../../../main/data/files/calls.ts';
import { runBatch } from '../../../../../main/data/records/batch.ts';
import { EngineTeam, replaceKey } from '../../../../members/engine-team.ts';

const MIB = 1024 * 1024;
const SMALL = Array.from({ length: 400 }, (_, index) => `small${index}`);

const team = await new EngineTeam().start('ada');
const { engine } = team.device();
const store = (key: string, ...texts: readonly (string | undefined)[]): Promise<void> =>
  replaceKey(engine, { bucket: 'b', key }, texts, 'text/plain');
await Promise.all(SMALL.slice(0, 200).map((key) => store(key, key)));
await Promise.all(SMALL.slice(200).map((key) => store(key, key)));
await store('large', 'x'.repeat(MIB));
await store('deleted', 'x');
await store('deleted', undefined);
await store('conflict', 'one', 'two');

interface Wave {
  keys: number;
  readonly isBounded: boolean;
}

/** A new session, which has measured no bucket. Gets that are in flight together count as a wave. */
function newReader() {
  const waves: Wave[] = [];
  let running = 0;
  const execute: Engine['execute'] = async (command) => {
    if (command.kind !== 'get') return engine.execute(command);
    if (running === 0) waves.push({ keys: 0, isBounded: command.bytesMax !== undefined });
    waves.at(-1)!.keys += 1;
    running += 1;
    return engine.execute(command).finally(() => (running -= 1));
  };
  const host = { engine: () => ({ ...engine, execute }), session: {} } as WriteHost;
  return { waves, read: async (gets: readonly string[]) => (await runBatch(host, { bucket: 'b', gets })).gets };
}

test('QP-133 once values prove small, the rest of a batch and the next batch are one wave each', async () => {
  const { waves, read } = newReader();
  for (let round = 0; round < 2; round += 1)
    assert.deepEqual(
      (await read(SMALL)).map((item) => ('code' in item ? item.code : item.siblings[0]?.value)),
      SMALL,
    );
  assert.deepEqual(waves, [
    { keys: UNSIZED_KEYS, isBounded: false },
    { keys: SMALL.length - UNSIZED_KEYS, isBounded: true },
    { keys: SMALL.length, isBounded: true },
  ]);
});

test('QP-121 QP-133 missing and large keys in a large wave get the answers of small batches, in order', async () => {
  // More keys are refused than are read again at once. The first and last keys of the wave are among them.
  const keys = SMALL.map((key, index) => (index % 4 === 0 ? `missing${index}` : key));
  keys.splice(150, 0, 'large', 'deleted', 'conflict', 'a\nb');
  keys.push('large');
  const expected = [];
  for (let first = 0; first < keys.length; first += UNSIZED_KEYS)
    expected.push(...(await newReader().read(keys.slice(first, first + UNSIZED_KEYS))));
  const { waves, read } = newReader();
  const items = await read(keys);
  assert.deepEqual(new Set(items.map(({ status }) => status)), new Set([200, 300, 400, 404]));
  assert.deepEqual(items, expected);
  assert.ok(waves.some((wave) => wave.isBounded && wave.keys > 4 * UNSIZED_KEYS));
  assert.ok(waves.every((wave) => wave.isBounded || wave.keys <= UNSIZED_KEYS));
});

test('QP-133 waves stay small while most keys are missing', async () => {
  const { waves, read } = newReader();
  await read(SMALL.slice(0, 3 * UNSIZED_KEYS).map((key, index) => (index % 4 === 0 ? key : `missing${index}`)));
  assert.deepEqual(
    waves,
    Array.from({ length: 3 }, () => ({ keys: UNSIZED_KEYS, isBounded: false })),
  );
});

// @tier ci, portable
test('QP-125 QP-133 large values after small ones give a prefix and then 413, never 429', async () => {
  const { waves, read } = newReader();
  const keys = [...SMALL, ...Array.from({ length: 600 }, () => 'large')];
  assert.deepEqual(
    (await read(keys)).map(({ status }) => status),
    keys.map((_, index) => (index < SMALL.length + 32 ? 200 : 413)),
  );
  assert.deepEqual(
    waves.map(({ isBounded }) => isBounded),
    [false, true, false],
    'the keys beyond the limit are not read again',
  );
});
