/** The calls for a bucket's settings and its rule of expiry. Each can be repeated without harm, so each is retried. */
import type { BucketInfo } from '../contract/index.ts';
import { JSON_HEADERS, type Connection, type Request } from './connection.ts';
import { optionsOf, type CallName } from './options.ts';
import type { BucketExpiry, BucketSettings, RetryOptions, StoreBucket } from './types.ts';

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
    get: async (options) => withoutName(await send('settings.get', { path }, options)),
    set: async (changes, options) => {
      const request = { method: 'PUT', path, headers: JSON_HEADERS, body: JSON.stringify(changes) } as const;
      return withoutName(await send('settings.set', request, options));
    },
  };
}

export function createBucketExpiry(connection: Connection, bucket: string, defaults: RetryOptions): BucketExpiry {
  const path = ['buckets', bucket, 'expiry'];
  const send = senderOf(connection, defaults);
  return {
    get: (options) => send('expiry.get', { path }, options),
    set: (rule, options) => {
      const query = { dryRun: options?.dryRun };
      return send(
        'expiry.set',
        { method: 'PUT', path, query, headers: JSON_HEADERS, body: JSON.stringify(rule) },
        options,
      );
    },
    remove: (options) => send('expiry.remove', { method: 'DELETE', path }, options),
    run: (options) => {
      const query = { dryRun: options?.dryRun, trustWriteTimes: options?.trustWriteTimes };
      return send('expiry.run', { method: 'POST', path: [...path, 'run'], query }, options);
    },
  };
}

function senderOf(connection: Connection, defaults: RetryOptions) {
  return async <R>(call: CallName, request: Request, given: RetryOptions | undefined): Promise<R> =>
    connection.run(request.method === undefined ? 'read' : 'write', optionsOf(call, given, defaults), (operation) =>
      operation.backoff().retry(() => connection.json<R>(request, operation.signal)),
    );
}
