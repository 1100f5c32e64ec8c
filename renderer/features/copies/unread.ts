/** Explains why a record cannot be read on this device. */
import type { ApiErrorBody } from '../../../main/contract/index.ts';
import { listed } from '../../client/history-messages.ts';
import { t } from './messages.ts';

export interface Unread {
  readonly title: string;
  readonly text: string;
}

/** Returns `undefined` unless the error names unreachable replicas. */
export function unreadWords(body: ApiErrorBody | null, nameOf: (member: string) => string): Unread | undefined {
  const silent = body?.silent ?? [];
  if (silent.length === 0) return undefined;
  const count = silent.length;
  return { title: t('unreadTitle', { count }), text: t('unreadText', { count, names: listed(silent.map(nameOf)) }) };
}
