/** Reads the source of an import in a worker thread with bounds, so that no file can stall or crash the member. */
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/imports.ts';
import { openThread, threadScript } from '../../base/runtime/thread.ts';
import type { DataFiles, SharedFiles } from '../../base/runtime/data-files.ts';
import type { PlanSummary } from './plan.ts';
import type { ReadContext } from './reader.ts';
import type { Given } from './sources/source.ts';

export interface ReadJob extends Pick<ReadContext, 'tables' | 'bodies'> {
  readonly given: Given;
  /** A new folder for the plan, beside that of the uploads. */
  readonly folder: string;
  readonly bucket: string;
  readonly prefix: string;
  readonly codePage?: number | undefined;
}

export interface ReadCalls {
  readonly read: (files: SharedFiles, job: ReadJob) => Promise<PlanSummary>;
}

export interface ReadOptions {
  readonly signal: AbortSignal;
  readonly onSteps: (count: number) => void;
  readonly heapMibMax?: number;
}

/** The worker is ended if it reads no byte and yields no item for this long. */
const SILENT_MS_MAX = 120_000;
const HEAP_MIB_MAX = 1_024;
const SCRIPT = threadScript(import.meta.url, './read-worker.ts', 'import-worker');

/** Resolves once the worker has ended. @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`, or the signal's reason. */
export async function readInWorker(files: DataFiles, job: ReadJob, options: ReadOptions): Promise<PlanSummary> {
  const { signal, onSteps, heapMibMax = HEAP_MIB_MAX } = options;
  const thread = openThread<ReadCalls>(SCRIPT, {
    heapMib: heapMibMax,
    silentMs: SILENT_MS_MAX,
    exceeded: (bound, limit) =>
      bound === 'memory'
        ? new ApiError('VALUE_TOO_LARGE', t.phrase('outOfMemory', { mib: limit }))
        : new ApiError('BAD_REQUEST', t.phrase('stalled', { seconds: limit })),
  });
  return thread.call('read', [files.share(), job], { signal, onProgress: onSteps }).finally(() => thread.close());
}
