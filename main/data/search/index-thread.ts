/** The member's proxy for the index. Each call is a message to the worker thread. */
import { Worker } from 'node:worker_threads';
import type { IndexCalls, Op, Reply, Request } from './protocol.ts';

export type Index = { readonly [O in Op]: (...args: Parameters<IndexCalls[O]>) => Promise<ReturnType<IndexCalls[O]>> };

interface Waiting {
  readonly resolve: (result: never) => void;
  readonly reject: (error: Error) => void;
}

/** The worker's path differs between the sources and the bundle. */
const SCRIPT = new URL(import.meta.url.endsWith('.ts') ? './worker.ts' : './search-worker.js', import.meta.url);

/** With V8's default limits, garbage takes 60 MB more. The live heap is below 20 MB, since the index is outside it. */
const HEAP = { maxYoungGenerationSizeMb: 6, maxOldGenerationSizeMb: 512 };

/** @param onEnd Called once when the thread exits. Pending and later calls are rejected. */
export function startIndex(file: string, onEnd: (error: Error) => void): Index {
  const waiting = new Map<number, Waiting>();
  let last = 0;
  let ended: Error | undefined;
  const worker = new Worker(SCRIPT, { workerData: { file }, resourceLimits: HEAP });
  // The worker must not keep the process alive.
  worker.unref();
  worker.on('message', (reply: Reply) => {
    const one = waiting.get(reply.id);
    waiting.delete(reply.id);
    if ('error' in reply) one?.reject(new Error(reply.error));
    else one?.resolve(reply.result as never);
  });
  const end = (error: Error): void => {
    if (ended !== undefined) return;
    ended = error;
    for (const { reject } of waiting.values()) reject(error);
    waiting.clear();
    onEnd(error);
  };
  worker.on('error', (error) => end(error instanceof Error ? error : new Error(String(error))));
  worker.on('exit', () => end(new Error('The index has ended.')));
  const ask =
    <O extends Op>(op: O) =>
    (...args: Parameters<IndexCalls[O]>): Promise<ReturnType<IndexCalls[O]>> =>
      new Promise((resolve, reject) => {
        if (ended !== undefined) return reject(ended);
        last += 1;
        waiting.set(last, { resolve, reject });
        worker.postMessage({ id: last, op, args } satisfies Request);
      });
  return {
    sums: ask('sums'),
    compare: ask('compare'),
    add: ask('add'),
    save: ask('save'),
    find: ask('find'),
    explain: ask('explain'),
    scan: ask('scan'),
    resolve: ask('resolve'),
    deletedTargets: ask('deletedTargets'),
    backlinks: ask('backlinks'),
    planRelink: ask('planRelink'),
    attachments: ask('attachments'),
    tags: ask('tags'),
    changed: ask('changed'),
    dated: ask('dated'),
    takeDatedChange: ask('takeDatedChange'),
    close: ask('close'),
  };
}
