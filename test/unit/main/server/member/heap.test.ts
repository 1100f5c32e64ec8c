/** V8's flags and Node's FFI are no stable interfaces, so this checks their effect in the Node that the project runs. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { constants, performance, PerformanceObserver } from 'node:perf_hooks';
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

/** Counts the collections that `tuneHeap` requests. Those that V8 starts by itself have other flags. */
function countCollections(): { count: number } & Disposable {
  const sinceMs = performance.now();
  const counter = { count: 0, [Symbol.dispose]: () => observer.disconnect() };
  const observer = new PerformanceObserver((list) => {
    for (const entry of list.getEntries().filter(({ startTime }) => startTime >= sinceMs)) {
      const { kind, flags } = Reflect.get(entry, 'detail') as { readonly kind: number; readonly flags: number };
      const isRequested = flags === constants.NODE_PERFORMANCE_GC_FLAGS_ALL_AVAILABLE_GARBAGE;
      if (kind === constants.NODE_PERFORMANCE_GC_MAJOR && isRequested) counter.count += 1;
    }
  });
  observer.observe({ entryTypes: ['gc'] });
  return counter;
}

async function untilCollected(isFreed: () => boolean): Promise<void> {
  using collections = countCollections();
  await until('the garbage is collected', () => Promise.resolve(collections.count > 0 && isFreed()));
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

test('a thread that uses the processor is not collected, although its event loop reports no load', async (t) => {
  t.mock.method(performance, 'eventLoopUtilization', () => ({ idle: 0, active: 0, utilization: 0 }));
  let reads = 0;
  t.mock.method(process, 'threadCpuUsage', () => ({ user: (reads += 1) * 3_600e6, system: 0 }));
  using collections = countCollections();
  const garbage = Buffer.allocUnsafeSlow(8 * MIB);
  await until('several checks have run', () => Promise.resolve(reads > 4 || collections.count > 0));
  assert.deepEqual([collections.count, garbage.length], [0, 8 * MIB]);
});

test('V8 gets only flags that it knows', () => {
  const flagsOn = (version: string): string => {
    const input = `
      import v8 from 'node:v8';
      import { syncBuiltinESMExports } from 'node:module';
      const { setFlagsFromString } = v8;
      v8.setFlagsFromString = (flag) => (console.log(flag), setFlagsFromString(flag));
      syncBuiltinESMExports();
      Object.defineProperty(process.versions, 'v8', { value: '${version}' });
      (await import("${import.meta.resolve('../../../../../main/server/member/heap.ts')}")).tuneHeap();`;
    const { stdout, stderr } = spawnSync(process.execPath, ['--input-type=module'], { input, encoding: 'utf8' });
    assert.equal(stderr, '');
    return stdout;
  };
  assert.match(flagsOn(process.versions.v8), /heap-growing[^]*pretenuring/);
  assert.doesNotMatch(flagsOn('16.0.141.32-electron.0'), /pretenuring/);
});
