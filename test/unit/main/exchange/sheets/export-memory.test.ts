// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { Worker } from 'node:worker_threads';
import { strFromU8, unzipSync } from 'fflate';
import { TIMEOUT } from '../../../../patience.ts';
import type { ExportJob } from './export-worker.ts';

const ROWS = 2_500;
/** The notes alone would take 76 MiB. A group of reads and its garbage take up to half of this. */
const HEAP_MIB_MAX = 64;

test('a workbook is exported without its rows in the heap', TIMEOUT, async () => {
  const job: ExportJob = { rows: ROWS, note: 'ж'.repeat(16_000) };
  const worker = new Worker(new URL('./export-worker.ts', import.meta.url), {
    workerData: job,
    resourceLimits: { maxOldGenerationSizeMb: HEAP_MIB_MAX },
  });
  const [file] = (await once(worker, 'message')) as [Uint8Array];
  const sheet = strFromU8(unzipSync(file)['xl/worksheets/sheet1.xml']!);
  assert.equal(sheet.match(/<row /g)?.length, ROWS + 1);
  assert.match(sheet.slice(-17_000), new RegExp(`<v>${ROWS - 1}</v>.*</worksheet>$`));
});
