/** Pages through the results of a query. */
import type { QueryPage } from '../contract/index.ts';
import { bracketName } from '../shared/formula/bracket-name.ts';
import type { Connection } from './connection.ts';
import { newError } from './error-kinds.ts';
import type { QueriedRecord, QueryOptions } from './types.ts';

/** The largest page, because each sorted page scans the whole bucket. */
const PAGE_RECORDS = 1_000;
/** These warnings point to a mistake in the program, so they are shown even without a handler. */
const MISTAKES = /^(DOUBTFUL_FILTER|AMBIGUOUS_COLUMN)$/;

export async function* streamQueriedRecords<Values>(
  connection: Connection,
  bucket: string,
  options: QueryOptions,
): AsyncGenerator<QueriedRecord<Values>, void, undefined> {
  const { view, where, allowPartial = false, onWarning } = options;
  const sort = options.sort?.map((name) =>
    name.startsWith('-') ? `-${bracketName(name.slice(1))}` : bracketName(name),
  );
  const asked = { view, where, sort: sort?.join() || undefined, fields: options.fields?.map(bracketName).join() };
  let left = options.limit ?? Infinity;
  const readPage = async (after: string | undefined, signal: AbortSignal): Promise<QueryPage> => {
    const query = { ...asked, after, limit: Math.min(left, PAGE_RECORDS) };
    const page = await connection.json<QueryPage>({ path: ['buckets', bucket, 'records'], query }, signal);
    const isWhole = page.partial === undefined && page.warnings.every(({ code }) => code !== 'UNREADABLE');
    if (allowPartial || isWhole) return page;
    throw newError('QUORUM_UNREACHABLE', 'Some records have no reachable owner. "allowPartial" skips them.');
  };
  let after: string | undefined;
  do {
    const page = await connection.retry(options, (signal) => readPage(after, signal));
    for (const warning of page.warnings) {
      if (onWarning) onWarning(warning);
      else if (after === undefined && MISTAKES.test(warning.code))
        process.emitWarning(warning.message, { code: warning.code });
    }
    for (const record of page.records) {
      options.signal?.throwIfAborted();
      yield record as QueriedRecord<Values>;
    }
    left -= page.records.length;
    after = page.next;
  } while (after !== undefined && left > 0);
}
