import type { Api } from '../../../main/contract/index.ts';

/** The most items that the member lists. */
export const ITEMS_MAX = 1_000;

export async function unreadIds(client: Pick<Api, 'inbox'>): Promise<ReadonlySet<string>> {
  const { items } = await client.inbox({ unread: true, limit: ITEMS_MAX });
  return new Set(items.map(({ id }) => id));
}
