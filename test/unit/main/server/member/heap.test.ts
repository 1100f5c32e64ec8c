/** V8's flags and Node's FFI are no stable interfaces, so this checks their effect in the Node that the project runs. */
import assert from 'node:assert/strict';
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { test } from 'node:test';
import { getHeapStatistics } from 'node:v8';
import { tuneHeap } from '../../../../../main/server/member/heap.ts';
import { until } from '../../../../cluster/harness/member-harness.ts';

const MIB = 1024 * 1024;
const { header } = process.report.getReport() as { readonly header: object };
const WITH_GLIBC = { skip: !('glibcVersionRuntime' in header) && 'only glibc keeps freed memory until it is trimmed' };

const warnings: string[] = [];
process.on('warning', ({ message }) => warnings.push(message));
tuneHeap(200);

/** Waits for a collection that `tuneHeap` has requested. Those that V8 starts by itself have other flags. */
async function untilCollected(isFreed: () => boolean): Promise<void> {
  let isRequested = false;
  const observer = new PerformanceObserver((list) => {
    const details = list
      .getEntries()
      .map((entry) => Reflect.get(entry, 'detail') as { readonly kind: number; readonly flags: number });
    isRequested ||= details.some(
      ({ kind, flags }) =>
        kind === constants.NODE_PERFORMANCE_GC_MAJOR &&
        flags === constants.NODE_PERFORMANCE_GC_FLAGS_ALL_AVAILABLE_GARBAGE,
    );
  });
  observer.observe({ entryTypes: ['gc'] });
  await until('the garbage is collected', () => Promise.resolve(isRequested && isFreed()));
  observer.disconnect();
}

test('an idle process collects the buffers that a transfer has left', async () => {
  const isFreed = (): boolean => process.memoryUsage().arrayBuffers < 16 * MIB;
  const parts = Array.from({ length: 64 }, () => Buffer.allocUnsafeSlow(MIB / 2));
  assert.ok(!isFreed());
  parts.length = 0;
  await untilCollected(isFreed);
});

test('an idle process shrinks a heap that has grown without buffers', async () => {
  const arrays = Array.from({ length: 1_024 }, () => new Array<number>(8_192).fill(0.5));
  const grownBytes = getHeapStatistics().total_physical_size;
  arrays.length = 0;
  await untilCollected(() => getHeapStatistics().total_physical_size < grownBytes - 32 * MIB);
});

test('an idle process returns freed memory that lies between live buffers, without a warning', WITH_GLIBC, async () => {
  // These buffers are too small to get mappings of their own.
  let buffers = Array.from({ length: 2_048 }, () => Buffer.allocUnsafeSlow(MIB / 16).fill(1));
  const grownBytes = process.memoryUsage.rss();
  buffers = buffers.filter((_, at) => at % 64 === 63);
  await until('the memory is returned', () => Promise.resolve(process.memoryUsage.rss() < grownBytes - 96 * MIB));
  assert.equal(buffers.length, 32);
  assert.deepEqual(
    warnings.filter((message) => message.includes('FFI')),
    [],
  );
});
