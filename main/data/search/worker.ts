/** Runs the index in its own thread, so that neither queries nor indexing delay writes. */
import { parentPort, workerData } from 'node:worker_threads';
import { openIndex } from './index-file.ts';
import type { IndexCalls, Reply, Request } from './protocol.ts';

const index = openIndex((workerData as { readonly file: string }).file);

parentPort?.on('message', ({ id, op, args }: Request) => {
  parentPort?.postMessage(answer(id, op, args));
  if (op === 'close') parentPort?.close();
});

function answer(id: number, op: keyof IndexCalls, args: readonly unknown[]): Reply {
  try {
    return { id, result: (index[op] as (...given: readonly unknown[]) => unknown)(...args) };
  } catch (error) {
    return { id, error: error instanceof Error ? error.message : String(error) };
  }
}
