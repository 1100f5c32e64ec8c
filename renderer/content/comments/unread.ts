import type { Api } from '../../../main/contract/index.ts';

/** The most items that the member lists. */
export const ITEMS_MAX = 1_000;

export async function unreadIds(client: Pick<Api, 'inbox'>, withNotices = false): Promise<ReadonlySet<string>> {
  const { items, notices = [] } = await client.inbox({ unread: true, limit: ITEMS_MAX, notices: withNotices });
  return new Set([...items, ...notices].map(({ id }) => id));
}
