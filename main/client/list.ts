/** Pages through the keys of a bucket, their values, and the conflicts. */
import type { ConflictPage, KeyPage } from '../contract/index.ts';
import type { Connection, Request } from './connection.ts';
import { newError, staleReadError } from './error-kinds.ts';
import { resolveEntryValue, type Keys } from './keys.ts';
import type { Conflict, ConflictOptions, EntriesOptions, ListedKey, ListedValue, ListOptions } from './types.ts';

const PAGE_KEYS = 1_000;
/** This many keys are read together. Each sibling has up to 1 MiB, because a file is fetched only in its turn. */
const READ_AHEAD_KEYS = 32;

export async function* streamListedKeys(
  connection: Connection,
  bucket: string,
  options: ListOptions,
): AsyncGenerator<ListedKey, void, undefined> {
  for await (const page of keyPages(connection, bucket, options)) yield* rowsUntilAborted(page.keys, options.signal);
}

export async function* streamListedValues<T>(
  keys: Keys<T>,
  options: EntriesOptions<T>,
): AsyncGenerator<ListedValue<T>, void, undefined> {
  const { connection, bucket } = keys;
  const refusesStale = options.allowStale === false;
  for await (const page of keyPages(connection, bucket, { ...options, storedAt: false }, refusesStale)) {
    for (let start = 0; start < page.keys.length; start += READ_AHEAD_KEYS) {
      const names = page.keys.slice(start, start + READ_AHEAD_KEYS).map(({ key }) => key);
      const reads = await connection.run('read', options, (operation) =>
        Promise.allSettled(names.map(async (key) => ({ key, ...(await keys.fetch(key, options, operation)) }))),
      );
      for (const read of reads) {
        if (read.status === 'rejected') throw read.reason;
        const { key, result } = read.value;
        const entry = await connection.run('read', options, (operation) =>
          keys.decodeEntry(key, result, options, operation),
        );
        const value = await resolveEntryValue(key, entry, options.resolve);
        const { context, etag, maybeStale } = entry;
        if (value !== undefined) yield { key, value, context, ...(etag !== undefined && { etag }), maybeStale };
        else if (maybeStale) warnOfStaleList(options);
      }
    }
  }
}

/** @param bucket `undefined` for all buckets. */
export async function* streamConflicts(
  connection: Connection,
  bucket: string | undefined,
  options: ConflictOptions,
): AsyncGenerator<Conflict, void, undefined> {
  for await (const page of pages<ConflictPage>(connection, { path: ['conflicts'], query: { bucket } }, options))
    yield* rowsUntilAborted(page.conflicts, options.signal);
}

function keyPages(
  connection: Connection,
  bucket: string,
  options: ListOptions,
  refusesStale = false,
): AsyncGenerator<KeyPage> {
  const { prefix, storedAt, ownCopy } = options;
  return pages(
    connection,
    { path: ['buckets', bucket, 'keys'], query: { prefix, storedAt, ownCopy } },
    options,
    refusesStale,
  );
}

async function* pages<Page extends KeyPage | ConflictPage>(
  connection: Connection,
  { path, query }: Request,
  options: ListOptions,
  refusesStale = false,
): AsyncGenerator<Page> {
  const readPage = async (after: string | undefined, signal: AbortSignal): Promise<Page> => {
    const page = await connection.json<Page>({ path, query: { ...query, after, limit: PAGE_KEYS } }, signal);
    if (options.allowPartial) return page;
    if (refusesStale && page.maybeStale === true) throw staleReadError();
    if ((page.partial ?? []).length === 0) return page;
    throw newError('QUORUM_UNREACHABLE', 'Some keys have no reachable owner. "allowPartial" skips them.');
  };
  let { after } = options;
  do {
    const page = await connection.retry(options, (signal) => readPage(after, signal));
    if (page.maybeStale === true || page.partial !== undefined) warnOfStaleList(options);
    yield page;
    after = page.next;
  } while (after !== undefined);
}

function* rowsUntilAborted<Row>(rows: readonly Row[], signal: AbortSignal | undefined): Generator<Row> {
  for (const row of rows) {
    signal?.throwIfAborted();
    yield row;
  }
}

function warnOfStaleList(options: ListOptions): void {
  options.onWarning?.({ code: 'MAYBE_STALE', message: 'Devices that are offline may have further keys.' });
}
