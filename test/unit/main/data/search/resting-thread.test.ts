/** The thread's calls run directly on a real index file. */
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { OpenWindows } from '../../../../../main/base/runtime/open-windows.ts';
import type { Thread } from '../../../../../main/base/runtime/thread.ts';
import { openEncryptedIndex } from '../../../../../main/data/search/encrypted-index.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import { INDEX_DAMAGED, type IndexCalls } from '../../../../../main/data/search/protocol.ts';
import { IDLE_MS, RestingThread, STARTS } from '../../../../../main/data/search/resting-thread.ts';
import { DATA_KEY_SECRET_BYTES, DataKey } from '../../../../../storage/cipher/data-key.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

const KEY = await DataKey.from(new Uint8Array(DATA_KEY_SECRET_BYTES));

function setUp(t: TestContext, key?: DataKey) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-resting-'));
  const file = join(dir, 'team.sqlite');
  const clock = new VirtualClock();
  const windows = new OpenWindows();
  const counts = { starts: 0, ends: 0, losses: 0 };
  /** Runs before each call of the index. */
  const before = t.mock.fn((_name: string): unknown => undefined);
  const open = (): Thread<IndexCalls> => {
    counts.starts += 1;
    const index = key === undefined ? openIndex(file) : openEncryptedIndex(file, key);
    return {
      async call(name, args): Promise<never> {
        await before(name);
        return Reflect.apply(index[name], index, args) as never;
      },
      close: async () => void (counts.ends += 1),
    };
  };
  const thread = new RestingThread({ open, clock, windows, onLoss: () => void (counts.losses += 1) });
  t.after(async () => {
    await thread.close();
    rmSync(dir, { recursive: true, force: true });
  });
  const add = (key: string, day = '2026-01-05'): Promise<void> => {
    const values = [{ bytes: Buffer.from(JSON.stringify({ text: 'walnut', day })), contentType: 'application/json' }];
    return thread.call('add', [[{ bucket: 'b', key, partition: 0, leaf: 0, hash: new Uint8Array(8), values }]]);
  };
  const find = async (): Promise<readonly string[]> =>
    (await thread.call('find', [{ words: [['walnut']], from: 0, limit: 9 }])).keys.map(({ key }) => key).toSorted();
  return { file, clock, windows, counts, before, thread, add, find };
}

for (const key of [undefined, KEY]) {
  const kind = key === undefined ? 'a plain' : 'an encrypted';

  test(`${kind} index ends its idle thread, and keeps unsaved keys and watched dates`, async (t) => {
    const { clock, counts, thread, add, find } = setUp(t, key);
    await add('a');
    await thread.call('dated', [{ bucket: 'b', field: 'day', until: '2027-01-01', fields: [] }]);
    await clock.advance(IDLE_MS - 1);
    assert.equal(counts.ends, 0);
    await clock.advance(1);
    assert.deepEqual(counts, { starts: 1, ends: 1, losses: 0 });
    assert.deepEqual(await find(), ['a']);
    assert.equal(await thread.call('takeDatedChange', []), false);
    await add('a', '2026-01-06');
    await clock.advance(IDLE_MS);
    assert.equal(await thread.call('takeDatedChange', []), true);
    assert.deepEqual(counts, { starts: 3, ends: 2, losses: 0 });
  });

  test(`${kind} index that is damaged while it rests answers nothing until it is compared again`, async (t) => {
    const { file, clock, counts, thread, add, find } = setUp(t, key);
    await add('a');
    await clock.advance(IDLE_MS);
    writeFileSync(file, Buffer.alloc(8_192, 1));
    await Promise.all([find(), find()].map((found) => assert.rejects(found, { message: INDEX_DAMAGED })));
    assert.equal(counts.losses, 1);
    assert.equal((await thread.call('sums', [])).size, 0);
    await add('a');
    assert.deepEqual(await find(), ['a']);
  });
}

test('the thread stays while any window is connected, and sets no timer', async (t) => {
  const { clock, windows, counts, add } = setUp(t);
  const [first, second] = [new EventEmitter(), new EventEmitter()];
  await add('a');
  windows.track(first);
  windows.track(second);
  first.emit('close');
  assert.equal(clock.pending, 0);
  second.emit('close');
  await clock.advance(IDLE_MS);
  assert.equal(counts.ends, 1);
});

test('the thread stays during a long call', async (t) => {
  const { clock, counts, before, add, find } = setUp(t);
  before.mock.mockImplementationOnce(() => clock.sleep(2 * IDLE_MS));
  const adding = add('a');
  await find();
  await clock.advance(2 * IDLE_MS);
  await adding;
  assert.equal(counts.ends, 0);
});

test('calls that arrive while the thread ends go to the next one, in their order', async (t) => {
  const { clock, counts, before, add, find } = setUp(t);
  await add('a');
  before.mock.mockImplementationOnce(() => clock.sleep(1));
  await clock.advance(IDLE_MS);
  const calls = Promise.all([find(), add('b'), find()]);
  await clock.advance(1);
  assert.deepEqual(await calls, [['a'], undefined, ['a', 'b']]);
  assert.deepEqual(counts, { starts: 2, ends: 1, losses: 0 });
});

test('calls at intervals start few threads', async (t) => {
  const { clock, counts, find } = setUp(t);
  for (let ms = 0; ms < STARTS.withinMs; ms += 2 * IDLE_MS) {
    await find();
    await clock.advance(2 * IDLE_MS);
  }
  assert.deepEqual(counts, { starts: STARTS.max, ends: STARTS.max, losses: 0 });
});

test('a failed save before a rest is reported, and the thread stays', async (t) => {
  const { clock, counts, before, add } = setUp(t);
  await add('a');
  before.mock.mockImplementationOnce(() => Promise.reject(new Error('ENOSPC')));
  await clock.advance(IDLE_MS);
  assert.deepEqual(counts, { starts: 1, ends: 0, losses: 1 });
});

test('closing a resting index starts no thread, and later calls fail', async (t) => {
  const { clock, counts, thread, add, find } = setUp(t);
  await add('a');
  await clock.advance(IDLE_MS);
  await thread.close();
  await assert.rejects(find(), /closed/);
  assert.deepEqual([counts.starts, clock.pending], [1, 0]);
});
