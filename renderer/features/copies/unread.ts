/** Where a record is that this device cannot show, in words. */
import type { ApiErrorBody } from '../../../main/contract/index.ts';
import { listed } from '../../client/history-messages.ts';
import { t } from './messages.ts';

export interface Unread {
  readonly title: string;
  readonly text: string;
}

/** `undefined` where nobody in particular is missed. */
export function unreadWords(body: ApiErrorBody | null, nameOf: (member: string) => string): Unread | undefined {
  const silent = body?.silent ?? [];
  if (silent.length === 0) return undefined;
  const count = silent.length;
  return { title: t('unreadTitle', { count }), text: t('unreadText', { count, names: listed(silent.map(nameOf)) }) };
}
