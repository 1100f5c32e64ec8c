/** The client that the package exports: see docs/reference/client.md. */
import { bucketOf } from './bucket.ts';
import { checkText, CODECS } from './codecs.ts';
import { Connection } from './connection.ts';
import { Contexts, type ContextMemory } from './contexts.ts';
import { EMBEDDER_HOOKS } from './embedder.ts';
import { locatorsOf } from './endpoint.ts';
import { HedgedReads } from './hedged-reads.ts';
import { Joiner } from './joiner.ts';
import { ClientKeyOrder } from './key-order.ts';
import { Keys, type Transport } from './keys.ts';
import { KnownKeys } from './known-keys.ts';
import { streamConflicts } from './list.ts';
import { optionsOf } from './options.ts';
import { tokensOf } from './tokens.ts';
import { Turns } from './turns.ts';
import type { BucketOptions, ConnectOptions, StoreClient, WarningOptions } from './types.ts';

export { RingleafError, type RingleafErrorCode } from './error.ts';
export type * from './types.ts';

/** Connects to a running member. Fails at once if there is none, unless `retryForMs` is given. */
export async function connect(given?: ConnectOptions): Promise<StoreClient> {
  const options = optionsOf('connect', given);
  const connection = new Connection(locatorsOf(options), options);
  try {
    await connection.retry({ signal: options.signal, retryForMs: options.retryForMs ?? 0 }, (signal) =>
      connection.probe(signal),
    );
  } catch (error) {
    connection.close();
    throw error;
  }
  const route = { connection, joiner: new Joiner(connection) };
  const transport = { ...route, reads: new HedgedReads(route), order: new ClientKeyOrder() };
  const client = {
    ...clientOf(transport, new Turns(), new KnownKeys(), { onWarning: options.onWarning }),
    [Symbol.asyncDispose]: async () => connection.close(),
  };
  return Object.defineProperty(client, EMBEDDER_HOOKS, { value: connection });
}

function clientOf(transport: Transport, turns: Turns, contexts: ContextMemory, inherited: WarningOptions): StoreClient {
  const { connection } = transport;
  const bucket = (name: string, given?: BucketOptions<unknown> & { as?: string }) => {
    const { as = 'json', ...defaults } = optionsOf('bucket', given, inherited);
    const codec = CODECS.get(as);
    if (codec === undefined) throw new TypeError('"as" must be "json", "text", "bytes" or "stream".');
    return bucketOf(new Keys(transport, checkText(name, 'bucket'), codec), contexts, turns, defaults);
  };
  return {
    bucket: bucket as StoreClient['bucket'],
    conflicts: (given) => streamConflicts(connection, undefined, optionsOf('client.conflicts', given, inherited)),
    tokens: tokensOf(connection),
    session(given?: object) {
      optionsOf('session', given);
      return clientOf(transport, turns, new Contexts(), inherited);
    },
    close: () => connection.close(),
    // A session owns no connection, and other sessions may be in use.
    [Symbol.asyncDispose]: async () => undefined,
  };
}
