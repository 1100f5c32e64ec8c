/** The client that the package exports: see docs/reference/client.md. */
import { bucketOf } from './bucket.ts';
import { checkText, CODECS } from './codecs.ts';
import { Connection } from './connection.ts';
import { Contexts } from './contexts.ts';
import { EMBEDDER_HOOKS } from './embedder.ts';
import { locatorsOf } from './endpoint.ts';
import { HedgedReads } from './hedged-reads.ts';
import { Joiner } from './joiner.ts';
import { ClientKeyOrder } from './key-order.ts';
import { Keys, type Transport } from './keys.ts';
import { streamConflicts } from './list.ts';
import { tokensOf } from './tokens.ts';
import { Turns } from './turns.ts';
import type { BucketOptions, ConnectOptions, StoreClient, WarningOptions } from './types.ts';
import { withListWarnings, withWarnings } from './warnings.ts';

export { RingleafError, type RingleafErrorCode } from './error.ts';
export type * from './types.ts';

/** Connects to a running member. Fails at once if there is none, unless `retryForMs` is given. */
export async function connect(options: ConnectOptions = {}): Promise<StoreClient> {
  const connection = new Connection(locatorsOf(options), withWarnings(options, {}));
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
    ...sessionOf(transport, new Turns(), options),
    [Symbol.asyncDispose]: async () => connection.close(),
  };
  return Object.defineProperty(client, EMBEDDER_HOOKS, { value: connection });
}

function sessionOf(transport: Transport, turns: Turns, inherited: WarningOptions): StoreClient {
  const { connection } = transport;
  const contexts = new Contexts();
  const bucket = (name: string, { as = 'json', ...defaults }: BucketOptions<unknown> & { as?: string } = {}) => {
    const codec = CODECS.get(as);
    if (codec === undefined) throw new TypeError('"as" must be "json", "text", "bytes" or "stream".');
    return bucketOf(
      new Keys(transport, checkText(name, 'bucket'), codec),
      contexts,
      turns,
      withWarnings(defaults, inherited),
    );
  };
  return {
    bucket: bucket as StoreClient['bucket'],
    conflicts: (options = {}) => streamConflicts(connection, undefined, withListWarnings(options, inherited)),
    tokens: tokensOf(connection, inherited),
    session: () => sessionOf(transport, turns, inherited),
    close: () => connection.close(),
    // A session owns no connection, and other sessions may be in use.
    [Symbol.asyncDispose]: async () => undefined,
  };
}
