/** The handle of a bucket. */
import { Readable } from 'node:stream';
import { hasWrites, runClientBatch } from './batch.ts';
import { beginWrite, normalizedKeyId } from './calls.ts';
import type { CallKind, Operation } from './connection.ts';
import type { Contexts } from './contexts.ts';
import { forValue, resolveEntryValue, type Keys } from './keys.ts';
import { streamConflicts, streamListedKeys, streamListedValues } from './list.ts';
import { streamQueriedRecords } from './query.ts';
import { createBucketExpiry, createBucketSettings } from './settings.ts';
import type { Turns } from './turns.ts';
import type { Bucket, BucketOptions, Conditions, StoreBucket, WriteIdentity, WriteOptions, Written } from './types.ts';
import { withListWarnings, withWarnings } from './warnings.ts';
import { streamWatchEvents } from './watch.ts';

export function bucketOf<T>(
  keys: Keys<T>,
  contexts: Contexts,
  turns: Turns,
  defaults: BucketOptions<T>,
): StoreBucket<T> {
  const { connection, bucket, codec } = keys;

  /** The options of a call override the bucket's, unless they are `undefined`. */
  function withDefaults<O extends object>(given: O | undefined, withHandler = withWarnings): O {
    const options: Record<string, unknown> = { ...defaults };
    for (const [name, value] of Object.entries(withHandler(given, defaults) ?? {}))
      if (value !== undefined) options[name] = value;
    return options as O;
  }

  function call<O extends object, R>(
    kind: CallKind,
    given: O | undefined,
    work: (options: O, operation: Operation) => Promise<R>,
  ) {
    const options = withDefaults(given);
    return connection.run(kind, options, (operation) => work(options, operation));
  }

  /**
   * Between the read and the write of an update, an overwrite would leave siblings, so it waits. The handle's other
   * writes wait too, or an earlier overwrite would replace them.
   */
  function callKeyWrite<O extends object, R>(
    key: string,
    given: O | undefined,
    work: (options: O, operation: Operation) => Promise<R>,
  ) {
    if (defaults.overwrite !== true) return call('write', given, work);
    return call('write', given, (options, operation) =>
      turns.runAfterPending(normalizedKeyId(bucket, key), operation.signal, () => work(options, operation)),
    );
  }

  async function write(
    key: string,
    value: Buffer | Readable | undefined,
    options: WriteOptions & WriteIdentity & Conditions,
    operation: Operation,
  ): Promise<Written> {
    const contentType = options.contentType ?? codec.contentType;
    const begun = beginWrite(contexts, bucket, { key, value, contentType }, options);
    let written: Written | undefined;
    try {
      return (written = await keys.write(begun.write, options, operation));
    } finally {
      begun.use.end(written?.context);
    }
  }

  /** Encodes a value for `send`, and closes a stream however `send` ends. */
  async function withBody(value: T, send: (body: Buffer | Readable) => Promise<Written>): Promise<Written> {
    const body = codec.encode(value);
    try {
      return await send(body);
    } finally {
      if (body instanceof Readable) body.destroy();
    }
  }

  return {
    name: bucket,
    settings: createBucketSettings(connection, bucket, defaults),
    expiry: createBucketExpiry(connection, bucket, defaults),
    get: (key, given) =>
      call('read', given, async (options, operation) => {
        const use = contexts.read(normalizedKeyId(bucket, key));
        let seen: string | undefined;
        try {
          const entry = await keys.read(key, forValue(options), operation);
          const value = await resolveEntryValue(key, entry, options.resolve);
          seen = entry.context;
          return value;
        } finally {
          use.end(seen);
        }
      }),
    read: (key, given) => call('read', given, (options, operation) => keys.read(key, options, operation)),
    history: (key, given) => call('read', given, (options, operation) => keys.history(key, options, operation)),
    put: (key, value, given) =>
      withBody(value, (body) => callKeyWrite(key, given, (options, operation) => write(key, body, options, operation))),
    delete: (key, given) => callKeyWrite(key, given, (options, operation) => write(key, undefined, options, operation)),
    patch: (key, patch, given) =>
      callKeyWrite(key, given, (options, operation) => keys.patch(key, patch, options, operation)),
    update: (key, change, given) =>
      call('write', given, (options, operation) =>
        turns.run(normalizedKeyId(bucket, key), operation.signal, async () => {
          const entry = await keys.read(key, forValue(options), operation, options);
          const value = await change(await resolveEntryValue(key, entry, options.resolve));
          if (value === undefined)
            throw new TypeError('The function given to update returned no value. To remove the key, use delete().');
          await withBody(value, (body) => {
            operation.signal.throwIfAborted();
            return write(key, body, { ...options, context: entry.context }, operation);
          });
          return value;
        }),
      ),
    batch: async (batch, given) =>
      call(hasWrites(batch) ? 'write' : 'read', given, (options, operation) =>
        runClientBatch({ keys, contexts, options: forValue(options), operation }, batch),
      ),
    list: (options) =>
      streamListedKeys(connection, bucket, { retryForMs: defaults.retryForMs, ...withListWarnings(options, defaults) }),
    entries: (given) => streamListedValues(keys, forValue(withDefaults(given, withListWarnings))),
    conflicts: (given) => streamConflicts(connection, bucket, withDefaults(given, withListWarnings)),
    query: (options) =>
      streamQueriedRecords(connection, bucket, {
        retryForMs: defaults.retryForMs,
        ...withListWarnings(options, defaults),
      }),
    watch: ((options = {}) =>
      streamWatchEvents(connection, bucket, withListWarnings(options, defaults))) as Bucket<T>['watch'],
  };
}
