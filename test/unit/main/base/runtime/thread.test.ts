import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { openThread, type ThreadOptions } from '../../../../../main/base/runtime/thread.ts';
import type { SampleCalls } from './sample-worker.ts';

function sample(t: TestContext, options?: Partial<ThreadOptions>) {
  const thread = openThread<SampleCalls>(new URL('./sample-worker.ts', import.meta.url), { heapMib: 64, ...options });
  t.after(() => thread.close());
  return thread;
}

test('a call transfers buffers, reports progress and passes errors on, and the thread stays', async (t) => {
  const thread = sample(t);
  const id = await thread.call('id', []);
  const bytes = Uint8Array.of(1, 2, 3);
  const progress: number[] = [];
  const options = { transfer: [bytes.buffer], onProgress: (done: number) => progress.push(done) };
  assert.deepEqual(await thread.call('reverse', [bytes], options), Uint8Array.of(3, 2, 1));
  assert.deepEqual([bytes.length, progress], [0, [3]]);
  await assert.rejects(thread.call('fail', [true]), { name: 'ApiError', code: 'NOT_FOUND', message: 'no such sheet' });
  await assert.rejects(thread.call('fail', [false]), { name: 'RangeError', message: 'a bug' });
  assert.equal(await thread.call('id', []), id);
});

// @tier ci
test('an abort or an exit rejects the pending calls, and only closing rejects later ones', async (t) => {
  const thread = sample(t);
  const stop = new AbortController();
  const onProgress = (): void => stop.abort(new Error('stopped'));
  const calls = [thread.call('stall', [0]), thread.call('stall', [1], { signal: stop.signal, onProgress })];
  await Promise.all(calls.map((call) => assert.rejects(call, /stopped/)));
  await assert.rejects(thread.call('exit', []), /has exited/);
  await thread.close();
  await assert.rejects(thread.call('id', []), /is closed/);
});

// @tier ci
test('progress postpones the bound on silence', async (t) => {
  const bounds = { silentMs: Infinity };
  const thread = openThread<SampleCalls>(
    new URL('./sample-worker.ts', import.meta.url),
    Object.assign(bounds, { heapMib: 64 }),
  );
  t.after(() => thread.close());
  // The start of the thread may be slow, so the bound is set afterwards.
  await thread.call('id', []);
  bounds.silentMs = 500;
  let steps = 0;
  await assert.rejects(thread.call('stall', [14], { onProgress: (done) => (steps = done) }), /more than 0.5 s/);
  assert.equal(steps, 14);
});

// @tier ci
test('buffers count towards the bound on memory', async (t) => {
  await assert.rejects(sample(t, { rssMib: 100 }).call('hoard', [250]), /more than 100 MiB/);
});
