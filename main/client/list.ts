/** Pages through the keys of a bucket. */
import type { KeyPage } from '../contract/index.ts';
import type { Connection } from './connection.ts';
import { newError } from './error-kinds.ts';
import type { ListedKey, ListOptions } from './types.ts';

const PAGE_KEYS = 1_000;

export async function* streamListedKeys(
  connection: Connection,
  bucket: string,
  options: ListOptions,
): AsyncGenerator<ListedKey, void, undefined> {
  const { prefix, storedAt, ownCopy, allowPartial = false } = options;
  const readPage = async (after: string | undefined, signal: AbortSignal): Promise<KeyPage> => {
    const request = {
      path: ['buckets', bucket, 'keys'],
      query: { prefix, after, storedAt, ownCopy, limit: PAGE_KEYS },
    };
    const page = await connection.json<KeyPage>(request, signal);
    if (allowPartial || (page.partial ?? []).length === 0) return page;
    throw newError('QUORUM_UNREACHABLE', 'Some keys have no reachable owner. "allowPartial" skips them.');
  };
  let { after } = options;
  do {
    const page = await connection.retry(options, (signal) => readPage(after, signal));
    if (page.maybeStale === true || page.partial !== undefined)
      options.onWarning?.({ code: 'MAYBE_STALE', message: 'Devices that are offline may have further keys.' });
    for (const row of page.keys) {
      options.signal?.throwIfAborted();
      yield row;
    }
    after = page.next;
  } while (after !== undefined);
}
