/** Runs the writes of a batch and then its reads, with the contexts and results of single calls. */
import { sendAll, type Item } from './batch-requests.ts';
import { beginWrite, normalizedKeyId } from './calls.ts';
import type { Operation } from './connection.ts';
import type { ContextMemory, Use } from './contexts.ts';
import { copyOf, keyFailure } from './error-kinds.ts';
import { withDeviceNames } from './gaps.ts';
import { absent, resolveEntryValue, writtenOf, type ReadResponse, type Keys } from './keys.ts';
import { checkBatch } from './options.ts';
import type { Batch, BatchResults, BucketOptions, Conditions, Settled, WriteIdentity, Written } from './types.ts';

export interface BatchRun<T> {
  readonly keys: Keys<T>;
  readonly contexts: ContextMemory;
  readonly options: BucketOptions<T>;
  readonly operation: Operation;
}

type Wanted = WriteIdentity & Conditions & { readonly key: string; readonly value: Buffer | undefined };

export async function runClientBatch<T>(run: BatchRun<T>, batch: Batch<T>): Promise<BatchResults<T>> {
  const { puts = [], deletes = [], gets = [] } = batch;
  // An invalid argument must fail the call before anything is written.
  checkBatch(batch);
  const ids = gets.map((key) => normalizedKeyId(run.keys.bucket, key));
  const { codec } = run.keys;
  if (puts.length > 0 && codec.decodeStream !== undefined)
    throw new TypeError('A batch cannot write streams. Use put.');
  const written = await writeAll(run, [
    ...puts.map((put) => ({ ...put, value: codec.encode(put.value) as Buffer })),
    ...deletes.map((one) => ({ ...(typeof one === 'string' ? { key: one } : one), value: undefined })),
  ]);
  return {
    puts: written.slice(0, puts.length),
    deletes: written.slice(puts.length),
    gets: await getAll(run, gets, ids),
  };
}

export function hasWrites({ puts = [], deletes = [] }: Batch<unknown>): boolean {
  return puts.length + deletes.length > 0;
}

async function writeAll<T>(run: BatchRun<T>, wanted: readonly Wanted[]): Promise<readonly Settled<Written>[]> {
  const { keys, contexts, options, operation } = run;
  const contentType = options.contentType ?? keys.codec.contentType;
  const items: (Item & { readonly use?: Use })[] = [];
  try {
    for (const { key, value, ...given } of wanted) {
      const identity = { ...given, overwrite: options.overwrite };
      const list = value === undefined ? 'deletes' : 'puts';
      try {
        items.push({ list, key, ...beginWrite(contexts, keys.bucket, { key, value, contentType }, identity) });
      } catch (error) {
        items.push({ list, key, answer: keyFailure(error) });
      }
    }
    await sendAll(keys, items, options, operation);
  } finally {
    for (const { use, answer } of items) use?.end((answer as Partial<Written> | undefined)?.context);
  }
  return items.map(({ key, write, answer }) =>
    answer instanceof Error
      ? { key, ok: false, error: keyFailure(write ? copyOf(answer, write.writeId) : answer) }
      : { key, ok: true, ...writtenOf(answer as Written) },
  );
}

async function getAll<T>(
  { keys, contexts, options, operation }: BatchRun<T>,
  names: readonly string[],
  ids: readonly string[],
): Promise<BatchResults<T>['gets']> {
  const items = names.map((key): Item => ({ list: 'gets', key }));
  const uses = new Map([...new Set(ids)].map((id) => [id, contexts.read(id)]));
  const results: BatchResults<T>['gets'][number][] = [];
  const seen = new Map<string | undefined, string>();
  try {
    await sendAll(keys, items, options, operation);
    const unnamed = items.map(({ answer }) => answer);
    const answers = await withDeviceNames(keys.connection, unnamed, operation.signal);
    for (const [index, key] of names.entries()) {
      const answer = answers[index];
      try {
        const entry = await keys.decodeEntry(
          key,
          answer instanceof Error ? absent(answer) : (answer as ReadResponse),
          options,
          operation,
        );
        const { etag, maybeStale } = entry;
        const value = await resolveEntryValue(key, entry, options.resolve);
        results.push({ key, ok: true, value, ...(etag !== undefined && { etag }), ...(maybeStale && { maybeStale }) });
        seen.set(ids[index], entry.context);
      } catch (error) {
        operation.signal.throwIfAborted();
        results.push({ key, ok: false, error: keyFailure(error) });
      }
    }
    return results;
  } finally {
    // If the call fails, the caller sees none of the values.
    for (const [id, use] of uses) use.end(results.length === items.length ? seen.get(id) : undefined);
  }
}
