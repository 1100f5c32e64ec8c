import * as v from 'valibot';
import { defineCalls } from '../../base/engine/call.ts';
import { optionalFlag, hexId, integer, list, optional } from '../../base/formats/schemas.ts';
import { type Inbox, INBOX_ITEMS_MAX } from './inbox.ts';

export interface InboxHost {
  readonly session: { readonly inbox: Pick<Inbox, 'list' | 'markRead' | 'take'> };
}

export const INBOX_CALLS = defineCalls<InboxHost>()({
  inbox: {
    needs: 'reader',
    params: v.strictObject({
      unread: optionalFlag,
      notices: optionalFlag,
      fold: optionalFlag,
      clashes: optionalFlag,
      limit: optional(integer(1, INBOX_ITEMS_MAX)),
    }),
    http: {
      method: 'GET',
      path: '/v1/inbox',
      summary: "List the user's mentions, and the replies in their threads",
      query: { unread: 'boolean', limit: 'number', notices: 'boolean', clashes: 'boolean' },
    },
    phone: true,
    handle: (host, query, phone) => host.session.inbox.list(query, phone),
  },
  markRead: {
    needs: 'reader',
    params: v.strictObject({ ids: list(hexId(32), INBOX_ITEMS_MAX) }),
    http: { method: 'POST', path: '/v1/inbox/read', summary: 'Mark comments as read' },
    phone: true,
    handle: async (host, { ids }, phone) => ({ marked: await host.session.inbox.markRead(ids, phone) }),
  },
  // A phone must not use up the notifications of its computer.
  takeComments: {
    needs: 'reader',
    params: v.strictObject({ notices: optionalFlag }),
    handle: (host, params) => host.session.inbox.take(params),
  },
});
