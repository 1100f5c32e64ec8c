/**
 * Calls functions in a worker thread with bounds on time and memory, so that no input can stall or crash the member.
 * The worker's script calls `serveThread`. A thread runs in real time, so its bounds use the system's clock.
 */
import { parentPort, Worker } from 'node:worker_threads';
import { ApiError, errorWithPhrase } from '../../contract/api-error.ts';
import type { ApiErrorBody } from '../../contract/index.ts';
import { type Cancel, every, systemClock } from './clock.ts';

export interface Bounds {
  readonly heapMib: number;
  /** How much the process may grow during a call. Unlike `heapMib`, this covers buffers. */
  readonly rssMib?: number;
  /** How long a call may run without reporting progress. */
  readonly silentMs?: number;
  readonly totalMs?: number;
}

export interface ThreadOptions extends Bounds {
  /** The error for an exceeded bound, given in MiB or seconds. */
  readonly exceeded?: (bound: 'memory' | 'time', limit: number) => Error;
  /** The thread ends after this long without a call, to free its memory. */
  readonly idleMs?: number;
  /** The size of V8's young generation. */
  readonly youngMib?: number;
  /** Discards what the thread prints. */
  readonly isMuted?: boolean;
  readonly workerData?: unknown;
}

export interface CallOptions {
  /** Aborting ends the thread, and the call rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: (done: number) => void;
  /** Buffers in the arguments that move to the thread instead of being copied. */
  readonly transfer?: readonly ArrayBuffer[];
}

/** The `this` of a handler. */
export interface Caller {
  readonly progress: (done: number) => void;
  /** Buffers in the result that move to the caller instead of being copied. */
  readonly transfer: ArrayBuffer[];
}

type Handlers<Api> = { readonly [Name in keyof Api]: (this: Caller, ...args: never[]) => unknown };

export interface Thread<Api extends Handlers<Api>> {
  /** Starts the thread if necessary. An exceeded bound or a crash ends the thread and rejects all pending calls. */
  call<Name extends keyof Api>(
    name: Name,
    args: Parameters<Api[Name]>,
    options?: CallOptions,
  ): Promise<Awaited<ReturnType<Api[Name]>>>;
  /** Resolves when the thread has ended. Pending and later calls are rejected. */
  close(): Promise<void>;
}

type Reply = { readonly id: number } & (
  | { readonly done: number }
  | { readonly result: unknown }
  | { readonly refusal: ApiErrorBody }
  | { readonly error: unknown }
);

interface Pending {
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
  readonly onProgress: (done: number) => void;
}

const WATCH_MS = 100;

/**
 * Locates a worker's script. In the bundle, all scripts are in one folder.
 * @param base The caller's `import.meta.url`.
 * @param bundle The script's entry name in `main/scripts/build.ts`.
 */
export function threadScript(base: string, source: string, bundle: string): URL {
  return new URL(base.endsWith('.ts') ? source : `./${bundle}.js`, base);
}

export function openThread<Api extends Handlers<Api>>(script: URL, options: ThreadOptions): Thread<Api> {
  const { heapMib, youngMib, idleMs, isMuted = false, workerData, exceeded = boundError } = options;
  const pending = new Map<number, Pending>();
  let worker: Worker | undefined;
  let ended: Promise<unknown> | undefined;
  let closed: Error | undefined;
  let cancelIdle: Cancel | undefined;
  let lastId = 0;

  const end = (error?: unknown): void => {
    if (worker !== undefined) ended = Promise.all([ended, worker.terminate()]).then(() => undefined);
    worker = undefined;
    for (const { reject } of pending.values()) reject(error);
  };

  const start = (): Worker => {
    const resourceLimits = { maxOldGenerationSizeMb: heapMib, maxYoungGenerationSizeMb: youngMib };
    const started = new Worker(script, { workerData, resourceLimits, stdout: isMuted, stderr: isMuted });
    if (isMuted) for (const stream of [started.stdout, started.stderr]) stream.resume();
    const fail = (error: Error): void => void (worker === started && end(error));
    return started
      .on('message', (reply: Reply) => deliver(reply, pending.get(reply.id)))
      .on('error', (error: NodeJS.ErrnoException) =>
        fail(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? exceeded('memory', heapMib) : error),
      )
      .on('exit', () => fail(new Error('The worker thread has exited.')));
  };

  return {
    async call(name, args, { signal, onProgress, transfer } = {}) {
      if (closed !== undefined) throw closed;
      signal?.throwIfAborted();
      cancelIdle?.();
      const running = (worker ??= start());
      const id = (lastId += 1);
      const watch = watchBounds(options, end);
      const abort = (): void => end(signal?.reason);
      signal?.addEventListener('abort', abort);
      try {
        return await new Promise<never>((resolve, reject) => {
          const progressed = (done: number): void => {
            watch.progressed();
            onProgress?.(done);
          };
          pending.set(id, { resolve, reject, onProgress: progressed });
          running.ref();
          running.postMessage({ id, name, args }, transfer);
        });
      } finally {
        pending.delete(id);
        watch.cancel();
        signal?.removeEventListener('abort', abort);
        if (pending.size === 0 && worker !== undefined) {
          worker.unref();
          if (idleMs !== undefined) cancelIdle = systemClock.after(idleMs, end);
        }
        // An ended thread may still hold memory and files.
        if (worker !== running) await ended;
      }
    },
    async close() {
      end((closed ??= new Error('The worker thread is closed.')));
      await ended;
    },
  };
}

/** Answers the calls of `openThread`. An `ApiError` keeps its code and its phrase. */
export function serveThread<Api extends Handlers<Api>>(handlers: Api): void {
  const post = (reply: Reply, transfer: ArrayBuffer[] = []): void => parentPort?.postMessage(reply, transfer);
  const answer = async (id: number, name: keyof Api, args: never[]): Promise<void> => {
    const caller: Caller = { progress: (done) => post({ id, done }), transfer: [] };
    try {
      post({ id, result: await handlers[name].apply(caller, args) }, caller.transfer);
    } catch (error) {
      post(error instanceof ApiError ? { id, refusal: errorWithPhrase(error) } : { id, error });
    }
  };
  parentPort?.on('message', (call: { id: number; name: keyof Api; args: never[] }) => {
    void answer(call.id, call.name, call.args);
  });
}

function deliver(reply: Reply, call: Pending | undefined): void {
  if ('done' in reply) call?.onProgress(reply.done);
  else if ('result' in reply) call?.resolve(reply.result as never);
  else if ('error' in reply) call?.reject(reply.error);
  else call?.reject(new ApiError(reply.refusal.code, reply.refusal.phrase ?? reply.refusal.message));
}

/** Counts ticks instead of time, so that the time that a laptop is suspended does not count. */
function watchBounds(options: ThreadOptions, fail: (error: Error) => void): { progressed(): void; cancel: Cancel } {
  const { rssMib, silentMs = Infinity, totalMs = Infinity, exceeded = boundError } = options;
  const rssBefore = rssMib === undefined ? 0 : process.memoryUsage.rss();
  let spentMs = 0;
  let progressMs = 0;
  return {
    progressed: () => void (progressMs = spentMs),
    cancel: every(systemClock, WATCH_MS, () => {
      spentMs += WATCH_MS;
      if (spentMs > totalMs) fail(exceeded('time', totalMs / 1_000));
      else if (spentMs - progressMs > silentMs) fail(exceeded('time', silentMs / 1_000));
      else if (rssMib !== undefined && process.memoryUsage.rss() - rssBefore > rssMib * 1024 ** 2)
        fail(exceeded('memory', rssMib));
    }),
  };
}

function boundError(bound: 'memory' | 'time', limit: number): Error {
  return new Error(`The worker thread took more than ${limit} ${bound === 'memory' ? 'MiB' : 's'}.`);
}
