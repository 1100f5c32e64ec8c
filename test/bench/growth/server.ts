/** The interface between the `growth` benchmark and a database. Keys are given by their index (`keys.ts`). */
import { batchesOf } from './keys.ts';

export interface Database {
  /** The name in `--only`, and of its folder in `--dir`. */
  readonly name: string;
  /** Creates the folder if it is missing. Resolves once the server is ready. */
  start(folder: string): Promise<Server>;
  /** Prepares a copy of a stopped server's folder, so that the server treats it as the original. */
  adopt?(folder: string): Promise<void>;
}

/** One running process. Each request rejects if any of its keys fails. */
export interface Server {
  readonly pid: number;
  /** The bytes that the server has received from this client, and has sent to it. */
  traffic(): { readonly received: number; readonly sent: number };
  /** The bytes that compactions have written since the start. */
  compactedBytes(): number;
  putBatch(indexes: readonly number[]): Promise<void>;
  put(index: number): Promise<void>;
  /** @param context The key's context from `read`. */
  overwrite(index: number, context: string): Promise<void>;
  get(index: number): Promise<void>;
  /** Reads one batch, in the order of `indexes`. A missing key is `undefined`. */
  read(indexes: readonly number[]): Promise<readonly (Stored | undefined)[]>;
  stop(): Promise<void>;
  kill(): Promise<void>;
}

export interface Stored {
  readonly values: readonly Buffer[];
  readonly context: string;
}

/** A command prefix that ends the process with the benchmark, so that a killed run leaves no folder locked. */
export const END_WITH_PARENT = ['setpriv', '--pdeathsig', 'KILL'] as const;
const BATCHES_IN_FLIGHT = 2;

/** Runs `work`, and then stops the server cleanly. If `work` fails, the server is killed. */
export async function withServer<S extends Server, T>(
  starting: Promise<S>,
  work: (server: S) => Promise<T>,
): Promise<T> {
  const server = await starting;
  try {
    const result = await work(server);
    await server.stop();
    return result;
  } finally {
    await server.kill();
  }
}

export async function sendAll<T>(
  items: readonly T[],
  inFlight: number,
  send: (item: T) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  const lane = async (): Promise<void> => {
    for (const item of queue) await send(item);
  };
  await Promise.all(Array.from({ length: inFlight }, lane));
}

export function putInBatches(server: Server, indexes: readonly number[]): Promise<void> {
  return sendAll(batchesOf(indexes), BATCHES_IN_FLIGHT, (batch) => server.putBatch(batch));
}

export async function readInBatches(server: Server, indexes: readonly number[]): Promise<(Stored | undefined)[]> {
  const found: (Stored | undefined)[] = [];
  for (const batch of batchesOf(indexes)) found.push(...(await server.read(batch)));
  return found;
}
