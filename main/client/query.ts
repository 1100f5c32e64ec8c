/** Pages through the results of a query. */
import type { QueryPage } from '../contract/index.ts';
import { bracketName } from '../shared/formula/bracket-name.ts';
import type { Connection } from './connection.ts';
import { fetchPage, pageSizeOf, selectRows } from './pages.ts';
import type { QueriedRecord, QueryOptions } from './types.ts';

/** These warnings point to a mistake in the program, so they are shown even without a handler. */
const MISTAKES = /^(DOUBTFUL_FILTER|AMBIGUOUS_COLUMN)$/;

export function streamQueriedRecords<Values>(
  connection: Connection,
  bucket: string,
  options: QueryOptions,
): AsyncGenerator<QueriedRecord<Values>, void, undefined> {
  const recordsOf = ({ records }: QueryPage) => records as readonly QueriedRecord<Values>[];
  return selectRows(queryPages(connection, bucket, options), recordsOf, options);
}

async function* queryPages(connection: Connection, bucket: string, options: QueryOptions): AsyncGenerator<QueryPage> {
  const { view, where, onWarning } = options;
  const sort = options.sort?.map((name) =>
    name.startsWith('-') ? `-${bracketName(name.slice(1))}` : bracketName(name),
  );
  const asked = { view, where, sort: sort?.join() || undefined, fields: options.fields?.map(bracketName).join() };
  let after: string | undefined;
  do {
    const query = { ...asked, after, limit: pageSizeOf(options) };
    const page: QueryPage = await fetchPage(connection, { path: ['buckets', bucket, 'records'], query }, options);
    for (const warning of page.warnings) {
      if (onWarning) onWarning(warning);
      else if (after === undefined && MISTAKES.test(warning.code))
        process.emitWarning(warning.message, { code: warning.code });
    }
    yield page;
    after = page.next;
  } while (after !== undefined);
}
