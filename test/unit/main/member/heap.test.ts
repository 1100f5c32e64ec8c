/** V8's flags are no stable interface, so this checks their effect in the Node that the project runs. */
import assert from 'node:assert/strict';
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { test } from 'node:test';
import { GCProfiler } from 'node:v8';
import { tuneHeap } from '../../../../main/member/heap.ts';
import { until } from '../../../cluster/member-harness.ts';

const PARTS = 512;
const PART_BYTES = 512 * 1024;

tuneHeap(200);

test('DM-151 short-lived buffers are freed in frequent minor collections', () => {
  const profiler = new GCProfiler();
  profiler.start();
  for (let part = 0; part < PARTS; part += 1) Buffer.allocUnsafeSlow(PART_BYTES);
  const kinds = profiler.stop().statistics.map(({ gcType }) => gcType);
  const minor = kinds.filter((kind) => kind === 'Scavenge').length;
  assert.ok(minor >= 16 && kinds.length - minor <= 4, kinds.join(' '));
});

test('DM-152 an idle process collects the buffers that a transfer has left', async () => {
  let isThorough = false;
  const observer = new PerformanceObserver((list) => {
    const flags = list.getEntries().map(({ detail }) => (detail as { readonly flags: number }).flags);
    isThorough ||= flags.some((one) => (one & constants.NODE_PERFORMANCE_GC_FLAGS_ALL_AVAILABLE_GARBAGE) !== 0);
  });
  observer.observe({ entryTypes: ['gc'] });
  const isLeft = (): boolean => process.memoryUsage().arrayBuffers > (PARTS / 16) * PART_BYTES;
  const parts = Array.from({ length: PARTS / 8 }, () => Buffer.allocUnsafeSlow(PART_BYTES));
  assert.ok(isLeft());
  parts.length = 0;
  await until('the buffers are collected', () => Promise.resolve(isThorough && !isLeft()));
  observer.disconnect();
});
