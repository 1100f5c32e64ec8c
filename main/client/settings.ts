/** The calls for a bucket's settings and its rule of expiry. Each can be repeated without harm, so each is retried. */
import type { BucketInfo } from '../contract/index.ts';
import { JSON_HEADERS, type Connection, type Request } from './connection.ts';
import type { BucketExpiry, BucketSettings, RetryOptions, StoreBucket } from './types.ts';
import { withWarnings } from './warnings.ts';

export function createBucketSettings(
  connection: Connection,
  bucket: string,
  defaults: RetryOptions,
): StoreBucket<unknown>['settings'] {
  const path = ['buckets', bucket];
  const send = senderOf(connection, defaults);
  // Without the bucket's name, the settings of one bucket can be given to another.
  const withoutName = ({ bucket: _, ...settings }: BucketInfo): BucketSettings => settings;
  return {
    get: async (options = {}) => withoutName(await send({ path }, options)),
    set: async (changes, options = {}) =>
      withoutName(await send({ method: 'PUT', path, headers: JSON_HEADERS, body: JSON.stringify(changes) }, options)),
  };
}

export function createBucketExpiry(connection: Connection, bucket: string, defaults: RetryOptions): BucketExpiry {
  const path = ['buckets', bucket, 'expiry'];
  const send = senderOf(connection, defaults);
  return {
    get: (options = {}) => send({ path }, options),
    set: (rule, { dryRun, ...options } = {}) =>
      send({ method: 'PUT', path, query: { dryRun }, headers: JSON_HEADERS, body: JSON.stringify(rule) }, options),
    remove: (options = {}) => send({ method: 'DELETE', path }, options),
    run: ({ dryRun, trustWriteTimes, ...options } = {}) =>
      send({ method: 'POST', path: [...path, 'run'], query: { dryRun, trustWriteTimes } }, options),
  };
}

function senderOf(connection: Connection, defaults: RetryOptions) {
  return <R>(request: Request, options: RetryOptions): Promise<R> => {
    const { signal, retryForMs = defaults.retryForMs } = withWarnings(options, defaults);
    return connection.run(request.method === undefined ? 'read' : 'write', { signal, retryForMs }, (operation) =>
      operation.backoff().retry(() => connection.json<R>(request, operation.signal)),
    );
  };
}
