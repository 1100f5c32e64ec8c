/** Explains why a record cannot be read on this device. */
import type { ApiErrorBody } from '../../../main/contract/index.ts';
import { formatNames } from '../../client/format-names.ts';
import { t } from './messages.ts';

export interface Unreadable {
  readonly title: string;
  readonly text: string;
}

/** Returns `undefined` unless the error names unreachable replicas. */
export function unreadableText(body: ApiErrorBody | null, nameOf: (member: string) => string): Unreadable | undefined {
  const silent = body?.silent ?? [];
  if (silent.length === 0) return undefined;
  const count = silent.length;
  return {
    title: t('unreadTitle', { count }),
    text: t('unreadText', { count, names: formatNames(silent.map(nameOf)) }),
  };
}
