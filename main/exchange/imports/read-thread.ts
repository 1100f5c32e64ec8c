/** Reads the source of an import in a worker thread with bounds, so that no file can stall or crash the member. */
import { Worker } from 'node:worker_threads';
import { ApiError } from '../../contract/api-error.ts';
import type { ApiErrorBody } from '../../contract/index.ts';
import { t } from '../../shared/messages/imports.ts';
import type { PlanSummary } from './plan.ts';
import type { Given } from './sources/source.ts';

export interface ReadJob {
  readonly given: Given;
  /** A new folder for the plan, beside that of the uploads. */
  readonly folder: string;
  readonly bucket: string;
  readonly prefix: string;
}

export type ReadMessage =
  | { readonly steps: number }
  | { readonly summary: PlanSummary }
  | { readonly error: ApiErrorBody };

export interface ReadOptions {
  readonly signal: AbortSignal;
  readonly onSteps: (count: number) => void;
  readonly heapMibMax?: number;
}

/** The worker is ended if it reads no byte and yields no item for this long. */
const SILENT_SECONDS_MAX = 120;
/** In the bundle, all scripts are in one folder. */
const SCRIPT = new URL(import.meta.url.endsWith('.ts') ? './read-worker.ts' : './import-worker.js', import.meta.url);

/** Resolves once the worker has ended. @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`, or the signal's reason. */
export async function readInWorker(job: ReadJob, options: ReadOptions): Promise<PlanSummary> {
  const { signal, onSteps, heapMibMax = 1_024 } = options;
  signal.throwIfAborted();
  const worker = new Worker(SCRIPT, { workerData: job, resourceLimits: { maxOldGenerationSizeMb: heapMibMax } });
  const { promise, resolve, reject } = Promise.withResolvers<PlanSummary>();
  const abort = (): void => reject(signal.reason);
  // Ticks are counted instead of time, so that a suspended laptop does not count as silence.
  let silentSeconds = 0;
  const timer = setInterval(() => {
    silentSeconds += 1;
    if (silentSeconds > SILENT_SECONDS_MAX)
      reject(new ApiError('BAD_REQUEST', t.phrase('stalled', { seconds: SILENT_SECONDS_MAX })));
  }, 1_000);
  signal.addEventListener('abort', abort);
  worker.on('message', (message: ReadMessage) => {
    silentSeconds = 0;
    if ('steps' in message) onSteps(message.steps);
    else if ('summary' in message) resolve(message.summary);
    else reject(new ApiError(message.error.code, message.error.phrase ?? message.error.message));
  });
  worker.on('error', (error: NodeJS.ErrnoException) => {
    const isOutOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
    reject(isOutOfMemory ? new ApiError('VALUE_TOO_LARGE', t.phrase('outOfMemory', { mib: heapMibMax })) : error);
  });
  worker.once('exit', () => reject(new Error('The import worker exited without a result.')));
  try {
    return await promise;
  } finally {
    clearInterval(timer);
    signal.removeEventListener('abort', abort);
    await worker.terminate();
  }
}
