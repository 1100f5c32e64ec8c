/** The calls for a bucket's rule of expiry. Each can be repeated without harm, so each is retried. */
import type { Connection, Request } from './connection.ts';
import type { BucketExpiry, RetryOptions } from './types.ts';

export function expiryOf(connection: Connection, bucket: string, defaults: RetryOptions): BucketExpiry {
  const path = ['buckets', bucket, 'expiry'];
  const send = <R>(request: Request, { signal, retryForMs = defaults.retryForMs }: RetryOptions): Promise<R> =>
    connection.run({ signal, retryForMs }, (operation) =>
      operation.backoff().retry(() => connection.json<R>(request, operation.signal)),
    );
  return {
    get: (options = {}) => send({ path }, options),
    set(rule, { dryRun, ...options } = {}) {
      const headers = { 'content-type': 'application/json' };
      return send({ method: 'PUT', path, query: { dryRun }, headers, body: JSON.stringify(rule) }, options);
    },
    remove: (options = {}) => send({ method: 'DELETE', path }, options),
    run: ({ dryRun, trustWriteTimes, ...options } = {}) =>
      send({ method: 'POST', path: [...path, 'run'], query: { dryRun, trustWriteTimes } }, options),
  };
}
