/** The call that queries the records of a bucket. */
import * as v from 'valibot';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { bucket, optional, pageLimit, prefix, text } from '../../base/formats/schemas.ts';
import type { PeopleHost } from '../people/calls.ts';
import type { RowsHost } from '../records/row-cache.ts';

/** Node's limit for the head of a request. */
const parameter = optional(text(16_384));

export const QUERY_CALLS = defineCalls<EngineHost & PeopleHost & RowsHost>()({
  queryRecords: {
    needs: 'reader',
    params: v.strictObject({
      bucket,
      prefix: optional(prefix),
      view: parameter,
      where: parameter,
      sort: parameter,
      fields: parameter,
      limit: optional(pageLimit),
      after: parameter,
    }),
    http: {
      method: 'GET',
      path: '/v1/buckets/:bucket/records',
      summary: 'Query records by a saved view or a formula',
      query: {
        prefix: 'text',
        view: 'text',
        where: 'text',
        sort: 'text',
        fields: 'text',
        limit: 'number',
        after: 'text',
      },
    },
    scoped: true,
    async handle(host, params, _phone, grant, signal) {
      // Loaded on first use, so that the member starts faster.
      const { queryRecords } = await import('./query-page.ts');
      const { me } = await host.session.people.list();
      return queryRecords(
        { engine: engineOf(host), rows: host.session.rows },
        params,
        { me, mayRead: grant?.mayRead },
        signal,
      );
    },
  },
});
