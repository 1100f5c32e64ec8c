/** Parses documents in a worker thread with bounds on time and memory, so that no file can stall or crash the member. */
import { Worker } from 'node:worker_threads';
import type { DocumentKind } from './kinds.ts';

export interface Job {
  readonly kind: DocumentKind;
  /** The buffer is transferred to the thread. */
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export interface Bounds {
  readonly timeMs: number;
  readonly memoryMib: number;
}

/** In the bundle, all scripts are in one folder. */
const SCRIPT = new URL(import.meta.url.endsWith('.ts') ? './worker.ts' : './text-worker.js', import.meta.url);
const BOUNDS: Bounds = { timeMs: 120_000, memoryMib: 768 };
const WATCH_MS = 100;
/** The thread serves a run of documents, and then ends to free its memory. */
const IDLE_MS = 3_000;

export class Extractor {
  readonly #bounds: Bounds;
  #worker: Worker | undefined;
  #idle: NodeJS.Timeout | undefined;

  constructor(bounds = BOUNDS) {
    this.#bounds = bounds;
  }

  /** Call it for one document at a time. @throws Error if the document exceeds a bound, or the extractor is stopped. */
  async extract(job: Job): Promise<string> {
    clearTimeout(this.#idle);
    const worker = (this.#worker ??= this.#start());
    const { promise, resolve, reject } = Promise.withResolvers<string>();
    const exited = (): void => reject(new Error('The thread that reads documents has ended.'));
    worker.on('message', resolve).on('error', reject).on('exit', exited);
    const watch = this.#watch(reject);
    worker.postMessage(job, [job.bytes.buffer]);
    try {
      const text = await promise;
      this.#idle = setTimeout(() => void this.stop(), IDLE_MS).unref();
      return text;
    } catch (error) {
      await this.stop();
      throw error;
    } finally {
      clearInterval(watch);
      worker.off('message', resolve).off('error', reject).off('exit', exited);
    }
  }

  async stop(): Promise<void> {
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.terminate();
  }

  #start(): Worker {
    const resourceLimits = { maxOldGenerationSizeMb: this.#bounds.memoryMib };
    // pdf.js prints warnings, which must not reach the member's output.
    const worker = new Worker(SCRIPT, { resourceLimits, stdout: true, stderr: true });
    worker.stdout.resume();
    worker.stderr.resume();
    // An error between two documents must not end the process.
    worker.on('error', () => void (this.#worker === worker && (this.#worker = undefined)));
    return worker;
  }

  /** The heap limit does not cover buffers, so the growth of the process is watched. Time asleep does not count. */
  #watch(fail: (error: Error) => void): NodeJS.Timeout {
    const { timeMs, memoryMib } = this.#bounds;
    const rssMax = process.memoryUsage.rss() + memoryMib * 1024 ** 2;
    let spentMs = 0;
    return setInterval(() => {
      spentMs += WATCH_MS;
      if (spentMs > timeMs) fail(new Error(`Reading took more than ${timeMs / 1_000} s.`));
      if (process.memoryUsage.rss() > rssMax) fail(new Error(`Reading took more than ${memoryMib} MiB.`));
    }, WATCH_MS);
  }
}
