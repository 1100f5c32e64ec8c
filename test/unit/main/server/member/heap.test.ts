/** V8's flags are no stable interface, so this checks their effect in the Node that the project runs. */
import assert from 'node:assert/strict';
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { test } from 'node:test';
import { GCProfiler } from 'node:v8';
import { heapFlags, tuneHeap } from '../../../../../main/server/member/heap.ts';
import { until } from '../../../../cluster/harness/member-harness.ts';

const PARTS = 512;
const PART_BYTES = 512 * 1024;
const IS_V8_13 = process.versions.v8.startsWith('13.');
const WITH_SCAVENGER_FLAG = { skip: !IS_V8_13 && 'needs a flag that only the V8 of Node 24 has' };
/** The full collections that V8 starts by itself have other flags. */
const REQUESTED_FLAGS = IS_V8_13 ? 0 : constants.NODE_PERFORMANCE_GC_FLAGS_ALL_AVAILABLE_GARBAGE;

/** The limit of the old generation follows from the live objects, of which a member has about this many bytes. */
const live = Array.from({ length: (24 * 1024 * 1024) / 8 }, () => 0.5);

tuneHeap(200);

test('short-lived buffers are freed in frequent minor collections', WITH_SCAVENGER_FLAG, () => {
  const profiler = new GCProfiler();
  profiler.start();
  for (let part = 0; part < PARTS; part += 1) Buffer.allocUnsafeSlow(PART_BYTES);
  const kinds = profiler.stop().statistics.map(({ gcType }) => gcType);
  const minor = kinds.filter((kind) => kind === 'Scavenge').length;
  assert.ok(minor >= 8 && kinds.length - minor < minor, kinds.join(' '));
  assert.ok(live.length > 0);
});

test('V8 15 gets all flags but the one that it has dropped', () => {
  assert.deepEqual(heapFlags(13), ['--scavenger-max-new-space-capacity-mb=3', ...heapFlags(15)]);
});

test('an idle process collects the buffers that a transfer has left', async () => {
  let isRequested = false;
  const observer = new PerformanceObserver((list) => {
    const details = list
      .getEntries()
      .map((entry) => Reflect.get(entry, 'detail') as { readonly kind: number; readonly flags: number });
    isRequested ||= details.some(
      ({ kind, flags }) => kind === constants.NODE_PERFORMANCE_GC_MAJOR && flags === REQUESTED_FLAGS,
    );
  });
  observer.observe({ entryTypes: ['gc'] });
  const isLeft = (): boolean => process.memoryUsage().arrayBuffers > (PARTS / 16) * PART_BYTES;
  const parts = Array.from({ length: PARTS / 8 }, () => Buffer.allocUnsafeSlow(PART_BYTES));
  assert.ok(isLeft());
  parts.length = 0;
  await until('the buffers are collected', () => Promise.resolve(isRequested && !isLeft()));
  observer.disconnect();
});
