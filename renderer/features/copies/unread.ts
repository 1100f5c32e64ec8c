/** Where a record is that this device cannot show, in words. */
import type { ApiErrorBody } from '../../../main/contract/index.ts';
import { listed } from '../../client/history-messages.ts';

export interface Unread {
  readonly title: string;
  readonly text: string;
}

/** `undefined` where nobody in particular is missed. */
export function unreadWords(body: ApiErrorBody | null, nameOf: (member: string) => string): Unread | undefined {
  const silent = body?.silent ?? [];
  if (silent.length === 0) return undefined;
  const [on, are, back] =
    silent.length === 1 ? ['another device', 'is', 'that device is'] : ['other devices', 'are', 'one of them is'];
  return {
    title: `This is on ${on}`,
    text: `It is kept on ${listed(silent.map(nameOf))}, which ${are} off or out of reach. It opens by itself when ${back} back.`,
  };
}
