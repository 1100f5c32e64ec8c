/** Parses each workbook in a worker thread with bounds, so that no file can stall or crash the member. */
import { deserialize } from 'node:v8';
import { ApiError } from '../../contract/api-error.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { type Bounds, openThread, threadScript } from '../../base/runtime/thread.ts';
import type { PreviewJob, PreviewPages } from './preview/read-preview.ts';
import { revived, type Sheet, type TableRow } from './sheet.ts';
import { t } from '../../shared/messages/sheets.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';

export interface ReadJob {
  readonly bytes: Uint8Array;
  readonly sheet: string | undefined;
}

export interface WorkbookCalls {
  /** Each batch is a serialized array of rows. */
  readonly read: (job: ReadJob) => Promise<{ readonly sheet: Omit<Sheet, 'rows'>; readonly batches: ArrayBuffer[] }>;
  readonly preview: (job: PreviewJob) => Promise<PreviewPages>;
}

const SCRIPT = threadScript(import.meta.url, './workbook-worker.ts', 'workbook-worker');
/** The reader streams the parts and limits cells and characters, so buffers need less than the heap. */
const BOUNDS: Bounds = { heapMib: 1_024, rssMib: 2_048, totalMs: 300_000 };
const PREVIEW_MS_MAX = 120_000;

/** Workbooks are parsed one at a time, so their memory does not add up. */
const parsing = new SerialQueue();

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readWorkbookInWorker(job: ReadJob, bounds?: Partial<Bounds>): Promise<Sheet> {
  const thread = openThread<WorkbookCalls>(SCRIPT, { ...BOUNDS, ...bounds, exceeded });
  const reply = await parsing.run(() => thread.call('read', [job]).finally(() => thread.close()));
  const rows: TableRow[] = [];
  const giveWay = createYielder();
  for (let batch = reply.batches.shift(); batch !== undefined; batch = reply.batches.shift()) {
    await giveWay();
    for (const row of deserialize(new Uint8Array(batch)) as readonly TableRow[])
      rows.push({ ...row, cells: row.cells.map(revived) });
  }
  return { ...reply.sheet, rows };
}

/** The thread takes over the job's bytes. @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export function readPreviewInWorker(job: PreviewJob, signal: AbortSignal): Promise<PreviewPages> {
  const thread = openThread<WorkbookCalls>(SCRIPT, { ...BOUNDS, totalMs: PREVIEW_MS_MAX, exceeded });
  return thread.call('preview', [job], { signal, transfer: [job.bytes.buffer] }).finally(() => thread.close());
}

function exceeded(bound: 'memory' | 'time', limit: number): ApiError {
  return new ApiError(
    'VALUE_TOO_LARGE',
    bound === 'memory' ? t.phrase('outOfMemory', { mib: String(limit) }) : t.phrase('outOfTime', { seconds: limit }),
  );
}
