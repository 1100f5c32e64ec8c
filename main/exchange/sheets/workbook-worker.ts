/** The worker thread that parses one workbook. */
import { serialize } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';
import { errorWithPhrase } from '../../contract/api-error.ts';
import type { ReadJob, ReadReply } from './workbook-thread.ts';
import { readWorkbook } from './read-workbook.ts';

/** The member deserializes a batch in a few milliseconds, and serves requests in between. */
const BATCH_CELLS = 20_000;

async function read({ bytes, sheet: wanted }: ReadJob): Promise<ReadReply> {
  try {
    const { rows, ...sheet } = await readWorkbook(bytes, wanted);
    const batchRows = Math.ceil(BATCH_CELLS / (sheet.columns?.length ?? 1));
    const batches: ArrayBuffer[] = [];
    for (let from = 0; from < rows.length; from += batchRows)
      batches.push(new Uint8Array(serialize(rows.slice(from, from + batchRows))).buffer);
    return { sheet, batches };
  } catch (error) {
    return { error: errorWithPhrase(error) };
  }
}

const reply = await read(workerData as ReadJob);
parentPort?.postMessage(reply, 'batches' in reply ? reply.batches : []);
