/** The worker thread that parses one workbook. */
import { serialize } from 'node:v8';
import { type Caller, serveThread } from '../../base/runtime/thread.ts';
import type { WorkbookCalls } from './workbook-thread.ts';
import { readPreview } from './preview/read-preview.ts';
import { readWorkbook } from './read-workbook.ts';

/** The member deserializes a batch in a few milliseconds, and serves requests in between. */
const BATCH_CELLS = 20_000;

serveThread<WorkbookCalls>({
  async read(this: Caller, { bytes, sheet: wanted }) {
    const { rows, ...sheet } = await readWorkbook(bytes, wanted);
    const batchRows = Math.ceil(BATCH_CELLS / (sheet.columns?.length ?? 1));
    const batches: ArrayBuffer[] = [];
    for (let from = 0; from < rows.length; from += batchRows)
      batches.push(new Uint8Array(serialize(rows.slice(from, from + batchRows))).buffer);
    this.transfer.push(...batches);
    return { sheet, batches };
  },
  async preview(this: Caller, job) {
    const preview = await readPreview(job);
    this.transfer.push(...preview.pages);
    return preview;
  },
});
