import type { Status } from '../../../main/contract/index.ts';
import { t } from './messages.ts';

/** A renamed team is given with both names, because the invite showed its first one. */
export function joinedText(status: Status | null): string {
  const { name = '', title } = status?.team ?? {};
  return title === undefined ? t('joined', { team: name }) : t('joinedRenamed', { team: title, name });
}
