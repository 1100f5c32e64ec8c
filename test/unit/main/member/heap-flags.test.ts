/** V8's flags are no stable interface, so this checks their effect in the Node that the project runs. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { GCProfiler } from 'node:v8';
import { setHeapFlags } from '../../../../main/member/heap-flags.ts';

const PARTS = 512;
const PART_BYTES = 512 * 1024;

test('DM-151 short-lived buffers are freed in frequent minor collections', () => {
  setHeapFlags();
  const profiler = new GCProfiler();
  profiler.start();
  for (let part = 0; part < PARTS; part += 1) Buffer.allocUnsafeSlow(PART_BYTES);
  const kinds = profiler.stop().statistics.map(({ gcType }) => gcType);
  const minor = kinds.filter((kind) => kind === 'Scavenge').length;
  assert.ok(minor >= 16 && kinds.length - minor <= 4, kinds.join(' '));
});
