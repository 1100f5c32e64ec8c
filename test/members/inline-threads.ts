/** Runs workers on the main thread. Starting one from source costs more than the rest of a member. */
import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import threads, { type WorkerOptions } from 'node:worker_threads';
import { serveThread } from '../../main/base/runtime/thread.ts';
import { openEncryptedIndex } from '../../main/data/search/encrypted-index.ts';
import { openIndex } from '../../main/data/search/index-file.ts';
import type { IndexCalls, IndexInit } from '../../main/data/search/protocol.ts';
import { DataKey } from '../../storage/cipher/data-key.ts';

type Listener = (message: { readonly id: unknown }) => void;

const SEARCH = new URL('../../main/data/search/worker.ts', import.meta.url).href;
const EXCHANGE = new URL('../../main/exchange/', import.meta.url);
const READERS = ['imports/read-worker.ts', 'sheets/workbook-worker.ts'];
/** The port is not restored, so that a member which stops later still gets the replies of its index. */
const REAL = { Worker: threads.Worker };
/** The scripts that now run on the main thread. */
const listeners = new Map<string, Listener>();
/** A script registers its listener only when it is first imported. */
const imported = new Map<string, Listener>();
let lastListener: Listener;
let users = 0;

class InlineWorker extends EventEmitter {
  readonly #listener: Listener;

  constructor(listener: Listener) {
    super();
    this.#listener = listener;
  }

  /** All workers share one port, so a call's id carries the worker that gets the reply. */
  postMessage(message: { readonly id: number }): void {
    setImmediate(this.#listener, { ...structuredClone(message), id: [this, message.id] });
  }

  ref(): void {}
  unref(): void {}
  async terminate(): Promise<void> {}
}

function indexWorker({ file, secret }: IndexInit): InlineWorker {
  const serve = (index: IndexCalls): Listener => {
    serveThread(index);
    return lastListener;
  };
  if (secret === undefined) return new InlineWorker(serve(openIndex(file)));
  const worker: InlineWorker = new InlineWorker((message) => void serving.then((listener) => listener?.(message)));
  const serving = DataKey.from(secret)
    .then((key) => serve(openEncryptedIndex(file, key)))
    .catch((error: unknown) => void worker.emit('error', error));
  return worker;
}

const INLINE = {
  Worker: new Proxy(REAL.Worker, {
    construct(Worker, [script, options]: [URL, WorkerOptions]) {
      if (script.href === SEARCH) return indexWorker(options.workerData as IndexInit);
      const listener = listeners.get(script.href);
      return listener === undefined ? new Worker(script, options) : new InlineWorker(listener);
    },
  }),
  parentPort: {
    on: (_: string, listener: Listener) => (lastListener = listener),
    postMessage: ({ id: [worker, id], ...reply }: { readonly id: [InlineWorker, number] }) =>
      worker.emit('message', { ...structuredClone(reply), id }),
  },
};

/** Returns a function that restores real threads, once all callers have called theirs. */
export function inlineSearch(): () => void {
  const count = (change: number): void => {
    users += change;
    Object.assign(threads, users > 0 ? INLINE : REAL);
    syncBuiltinESMExports();
  };
  count(1);
  return () => count(-1);
}

/** Also runs a worker without state on the main thread. Returns a function that restores its real thread. */
export async function inlineWorker({ href }: URL): Promise<() => void> {
  const restoreThreads = inlineSearch();
  await import(href);
  listeners.set(href, imported.getOrInsert(href, lastListener));
  return () => {
    listeners.delete(href);
    restoreThreads();
  };
}

/** Also runs the readers of imports and workbooks on the main thread, without their bounds on memory. */
export async function inlineReaders(): Promise<() => void> {
  const restores: (() => void)[] = [];
  for (const path of READERS) restores.push(await inlineWorker(new URL(path, EXCHANGE)));
  return () => restores.forEach((restore) => restore());
}
