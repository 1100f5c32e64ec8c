/** The handle of a bucket. */
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { hasWrites, runClientBatch } from './batch.ts';
import { beginWrite, normalizedKeyId, type Write } from './calls.ts';
import type { CallKind, Operation } from './connection.ts';
import type { ContextMemory } from './contexts.ts';
import { newError } from './error-kinds.ts';
import { forValue, resolveEntryValue, type Keys } from './keys.ts';
import { streamConflicts, streamListedKeys, streamListedValues } from './list.ts';
import { optionsOf, type CallName } from './options.ts';
import { streamQueriedRecords } from './query.ts';
import { createBucketExpiry, createBucketSettings } from './settings.ts';
import type { Turns } from './turns.ts';
import type {
  Bucket,
  BucketOptions,
  GetOptions,
  KeyWriteOptions,
  StoreBucket,
  WatchOptions,
  WriteOptions,
  Written,
} from './types.ts';
import { streamWatchEvents } from './watch.ts';

/** An update fails if other writes overtake it this often. */
const UPDATE_ROUNDS_MAX = 32;

export function bucketOf<T>(
  keys: Keys<T>,
  contexts: ContextMemory,
  turns: Turns,
  defaults: BucketOptions<T>,
): StoreBucket<T> {
  const { connection, bucket, codec } = keys;

  async function call<O extends object, R>(
    name: CallName,
    kind: CallKind,
    given: O | undefined,
    work: (options: O, operation: Operation) => Promise<R>,
  ): Promise<R> {
    const options = optionsOf(name, given, defaults);
    return await connection.run(kind, options, (operation) => work(options, operation));
  }

  /**
   * Between the read and the write of an update, an overwrite would make it start again, so it waits. The other writes
   * of an overwriting handle wait too, or an earlier overwrite would replace them.
   */
  function callKeyWrite<O extends KeyWriteOptions, R>(
    name: CallName,
    key: string,
    given: O | undefined,
    work: (options: O, operation: Operation) => Promise<R>,
  ) {
    if (defaults.overwrite !== true && given?.overwrite !== true) return call(name, 'write', given, work);
    return call(name, 'write', given, (options, operation) =>
      turns.runAfterPending(normalizedKeyId(bucket, key), operation.signal, () => work(options, operation)),
    );
  }

  async function write<R extends Written | undefined>(
    key: string,
    value: Buffer | Readable | undefined,
    options: KeyWriteOptions,
    send: (begun: Write<Buffer | Readable>) => Promise<R>,
  ): Promise<R> {
    const contentType = options.contentType ?? codec.contentType;
    const begun = beginWrite(contexts, bucket, { key, value, contentType }, options);
    let written: R | undefined;
    try {
      return (written = await send(begun.write));
    } finally {
      begun.use.end(written?.context);
    }
  }

  function writeKey(name: CallName, key: string, value: Buffer | Readable | undefined, given?: KeyWriteOptions) {
    return callKeyWrite(name, key, given, (options, operation) =>
      write(key, value, options, (begun) => keys.write(begun, options, operation)),
    );
  }

  async function update(
    key: string,
    change: (value: T | undefined) => T | Promise<T>,
    options: GetOptions<T> & WriteOptions,
    operation: Operation,
  ): Promise<T> {
    // After a refusal, the member briefly reserves the key for this id, so that each contender gets its turn.
    const writeId = randomUUID();
    for (let round = 0; round < UPDATE_ROUNDS_MAX; round += 1) {
      const { used, result } = await keys.fetch(key, forValue(options), operation, options);
      const entry = await keys.decodeEntry(key, result, used, operation);
      const value = await change(await resolveEntryValue(key, entry, options.resolve));
      if (value === undefined)
        throw new TypeError('The function given to update returned no value. To remove the key, use delete().');
      const written = await withBody(value, (body) => {
        operation.signal.throwIfAborted();
        return write(key, body, { ...options, context: entry.context, writeId }, (begun) =>
          keys.writeIfUnchanged(begun, { ...options, r: used.r }, operation),
        );
      });
      if (written !== undefined) return value;
    }
    throw newError('PRECONDITION_FAILED', `Other writes keep changing "${key}". Nothing was written. Try again.`);
  }

  function note(key: string): void {
    contexts.note?.(normalizedKeyId(bucket, key));
  }

  async function* noteEach<Row extends { readonly key: string }>(rows: AsyncIterable<Row>) {
    for await (const row of rows) {
      note(row.key);
      yield row;
    }
  }

  /** Encodes a value for `send`, and closes a stream however `send` ends. */
  async function withBody<R>(value: T, send: (body: Buffer | Readable) => Promise<R>): Promise<R> {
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
      call('get', 'read', given, async (options, operation) => {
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
    read: (key, given) =>
      call('read', 'read', given, (options, operation) => {
        note(key);
        return keys.read(key, options, operation);
      }),
    history: (key, given) =>
      call('history', 'read', given, (options, operation) => keys.history(key, options, operation)),
    put: (key, value, given) => withBody(value, (body) => writeKey('put', key, body, given)),
    delete: (key, given) => writeKey('delete', key, undefined, given),
    patch: (key, patch, given) =>
      callKeyWrite('patch', key, given, async (options, operation) => {
        const patched = await keys.patch(key, patch, options, operation);
        note(key);
        return patched;
      }),
    update: (key, change, given) =>
      call('update', 'write', given, (options, operation) =>
        turns.run(normalizedKeyId(bucket, key), operation.signal, () => update(key, change, options, operation)),
      ),
    batch: async (batch, given) =>
      call('batch', hasWrites(batch) ? 'write' : 'read', given, (options, operation) =>
        runClientBatch({ keys, contexts, options: forValue(options), operation }, batch),
      ),
    list: (given) => streamListedKeys(connection, bucket, optionsOf('list', given, defaults)),
    entries: (given) => noteEach(streamListedValues(keys, forValue(optionsOf('entries', given, defaults)))),
    conflicts: (given) => streamConflicts(connection, bucket, optionsOf('conflicts', given, defaults)),
    query: (given) => noteEach(streamQueriedRecords(connection, bucket, optionsOf('query', given, defaults))),
    // Only its own `retryForMs` ends the reconnections of a watch.
    watch: ((given?: WatchOptions) =>
      streamWatchEvents(
        connection,
        bucket,
        optionsOf('watch', given, { ...defaults, retryForMs: undefined }),
      )) as Bucket<T>['watch'],
  };
}
