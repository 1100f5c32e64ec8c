import * as v from 'valibot';
import { defineCalls } from '../../base/engine/call.ts';
import { optionalFlag, optional, pageLimit, prefix, userBucket } from '../../base/formats/schemas.ts';
import type { Feed } from './feed.ts';

export interface ChangesHost {
  readonly session: { readonly feed: Feed };
}

export const CHANGE_CALLS = defineCalls<ChangesHost>()({
  changes: {
    needs: 'reader',
    params: v.strictObject({
      bucket: optional(userBucket),
      prefix: optional(prefix),
      since: optional(v.string()),
      cursor: optional(v.string()),
      after: optional(v.string()),
      limit: optional(pageLimit),
      partial: optionalFlag,
    }),
    http: {
      method: 'GET',
      path: '/v1/changes',
      summary: 'List the keys that changed on this member after a cursor',
      query: {
        bucket: 'text',
        prefix: 'text',
        since: 'text',
        cursor: 'text',
        after: 'text',
        limit: 'number',
        partial: 'boolean',
      },
      errors: ['CURSOR_EXPIRED', 'PARTIAL_FEED'],
    },
    scoped: true,
    handle: (host, query, _phone, grant) => host.session.feed.page(query, grant),
  },
});
