/** The parts that lists and queries share: fetching a page, and selecting its rows. */
import type { ReadMarks } from '../shared/read-gaps.ts';
import type { Connection, Request } from './connection.ts';
import { requireWhole, retryRead } from './gaps.ts';
import type { RangeOptions } from './types.ts';

/** The largest page, because each page of a sorted query scans the whole bucket. */
const PAGE_ROWS = 1_000;

/** @throws RingleafError if the page may be stale or incomplete, and the options do not accept that. */
export function fetchPage<Page extends ReadMarks>(
  connection: Connection,
  request: Request,
  options: RangeOptions,
): Promise<Page> {
  // With `allowPartial`, `allowStale: false` applies only to the values of `entries`.
  const accepted = options.allowPartial === true ? { allowPartial: true } : options;
  return connection.run('read', options, (operation) =>
    retryRead(connection, operation, async () =>
      requireWhole(await connection.json<Page>(request, operation.signal), accepted),
    ),
  );
}

/** The number of rows to request for `selectRows` with these options. */
export function pageSizeOf({ prefix, limit = Infinity }: RangeOptions): number {
  return prefix ? PAGE_ROWS : Math.min(limit, PAGE_ROWS);
}

/** Yields the first `limit` rows whose keys begin with `prefix`, and fetches no page beyond them. */
export async function* selectRows<Page, Row extends { readonly key: string }>(
  pages: AsyncIterable<Page>,
  rowsOf: (page: Page) => Iterable<Row> | AsyncIterable<Row>,
  { prefix = '', limit = Infinity, signal }: RangeOptions,
): AsyncGenerator<Row, void, undefined> {
  const start = prefix.normalize('NFC');
  let left = limit;
  if (left === 0) return;
  for await (const page of pages)
    for await (const row of rowsOf(page)) {
      signal?.throwIfAborted();
      if (!row.key.startsWith(start)) continue;
      yield row;
      left -= 1;
      if (left === 0) return;
    }
}
