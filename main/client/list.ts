/** Pages through the keys of a bucket, their values, and the conflicts. */
import type { ConflictPage, KeyPage } from '../contract/index.ts';
import type { Connection, Request } from './connection.ts';
import { resolveEntryValue, type Keys } from './keys.ts';
import { fetchPage, pageSizeOf, selectRows } from './pages.ts';
import type { Conflict, ConflictOptions, EntriesOptions, ListedKey, ListedValue, ListOptions } from './types.ts';

/** This many keys are read together. Each sibling has up to 1 MiB, because a file is fetched only in its turn. */
const READ_AHEAD_KEYS = 32;

export async function* streamListedKeys(
  connection: Connection,
  bucket: string,
  options: ListOptions,
): AsyncGenerator<ListedKey, void, undefined> {
  const { limit, signal } = options;
  yield* selectRows(keyPages(connection, bucket, options), ({ keys }) => keys, { limit, signal });
}

export async function* streamListedValues<T>(
  keys: Keys<T>,
  options: EntriesOptions<T>,
): AsyncGenerator<ListedValue<T>, void, undefined> {
  const { limit, signal } = options;
  const listed = keyPages(keys.connection, keys.bucket, options);
  yield* selectRows(listed, (page) => readValues(keys, page, options), { limit, signal });
}

async function* readValues<T>(
  keys: Keys<T>,
  page: KeyPage,
  options: EntriesOptions<T>,
): AsyncGenerator<ListedValue<T>, void, undefined> {
  const { connection } = keys;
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

/** @param bucket `undefined` for all buckets. */
export async function* streamConflicts(
  connection: Connection,
  bucket: string | undefined,
  options: ConflictOptions,
): AsyncGenerator<Conflict, void, undefined> {
  const request = { path: ['conflicts'], query: { bucket, limit: pageSizeOf(options) } };
  yield* selectRows(pages<ConflictPage>(connection, request, options), ({ conflicts }) => conflicts, options);
}

function keyPages(connection: Connection, bucket: string, options: ListOptions): AsyncGenerator<KeyPage> {
  const { prefix, limit, storedAt, ownCopy } = options;
  const query = { prefix, storedAt, ownCopy, limit: pageSizeOf({ limit }) };
  return pages(connection, { path: ['buckets', bucket, 'keys'], query }, options);
}

async function* pages<Page extends KeyPage | ConflictPage>(
  connection: Connection,
  { path, query }: Request,
  options: ListOptions,
): AsyncGenerator<Page> {
  let { after } = options;
  do {
    const page = await fetchPage<Page>(connection, { path, query: { ...query, after } }, options);
    if (page.maybeStale === true || page.partial !== undefined) warnOfStaleList(options);
    yield page;
    after = page.next;
  } while (after !== undefined);
}

function warnOfStaleList(options: ListOptions): void {
  options.onWarning?.({ code: 'MAYBE_STALE', message: 'Devices that are offline may have further keys.' });
}
