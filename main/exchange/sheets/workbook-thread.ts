/** Parses each workbook in a worker thread with a heap limit, so that no file can stall or crash the member. */
import { deserialize } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { ApiError } from '../../contract/api-error.ts';
import type { ApiErrorBody } from '../../contract/error-code.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { revived, type Sheet, type TableRow } from './sheet.ts';
import { t } from '../../shared/messages/sheets.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';

export interface ReadJob {
  readonly bytes: Uint8Array;
  readonly sheet: string | undefined;
}

/** Each batch is a serialized array of rows. */
export type ReadReply =
  | { readonly sheet: Omit<Sheet, 'rows'>; readonly batches: ArrayBuffer[] }
  | { readonly error: ApiErrorBody };

/** In the bundle, all scripts are in one folder. */
const SCRIPT = new URL(
  import.meta.url.endsWith('.ts') ? './workbook-worker.ts' : './workbook-worker.js',
  import.meta.url,
);
/**
 * The heap limit does not cover buffers. The reader bounds those by streaming the parts and limiting cells and
 * characters.
 */
const HEAP_MIB_MAX = 1_024;

/** Workbooks are parsed one at a time, so their memory does not add up. */
const parsing = new SerialQueue();

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readWorkbookInWorker(job: ReadJob, heapMibMax = HEAP_MIB_MAX): Promise<Sheet> {
  const reply = await parsing.run(() => runWorker(job, heapMibMax));
  if ('error' in reply) throw new ApiError(reply.error.code, reply.error.phrase ?? reply.error.message);
  const rows: TableRow[] = [];
  const giveWay = createYielder();
  for (let batch = reply.batches.shift(); batch !== undefined; batch = reply.batches.shift()) {
    await giveWay();
    for (const row of deserialize(new Uint8Array(batch)) as readonly TableRow[])
      rows.push({ ...row, cells: row.cells.map(revived) });
  }
  return { ...reply.sheet, rows };
}

function runWorker(job: ReadJob, heapMibMax: number): Promise<ReadReply> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(SCRIPT, { workerData: job, resourceLimits: { maxOldGenerationSizeMb: heapMibMax } });
    worker.once('message', resolve);
    worker.once('error', (error: NodeJS.ErrnoException) => {
      const isOutOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      reject(
        isOutOfMemory ? new ApiError('VALUE_TOO_LARGE', t.phrase('outOfMemory', { mib: String(heapMibMax) })) : error,
      );
    });
    worker.once('exit', () => reject(new Error('The workbook worker exited without a result.')));
  });
}
