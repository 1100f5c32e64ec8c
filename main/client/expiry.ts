/** The calls for a bucket's rule of expiry. Each can be repeated without harm, so each is retried. */
import { JSON_HEADERS, type Connection, type Request } from './connection.ts';
import type { BucketExpiry, RetryOptions } from './types.ts';

export function createBucketExpiry(connection: Connection, bucket: string, defaults: RetryOptions): BucketExpiry {
  const path = ['buckets', bucket, 'expiry'];
  const send = <R>(request: Request, { signal, retryForMs = defaults.retryForMs }: RetryOptions): Promise<R> =>
    connection.retry({ signal, retryForMs }, (own) => connection.json<R>(request, own));
  return {
    get: (options = {}) => send({ path }, options),
    set: (rule, { dryRun, ...options } = {}) =>
      send({ method: 'PUT', path, query: { dryRun }, headers: JSON_HEADERS, body: JSON.stringify(rule) }, options),
    remove: (options = {}) => send({ method: 'DELETE', path }, options),
    run: ({ dryRun, trustWriteTimes, ...options } = {}) =>
      send({ method: 'POST', path: [...path, 'run'], query: { dryRun, trustWriteTimes } }, options),
  };
}
