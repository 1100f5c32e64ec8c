/** Devices whose changes may not have come yet, in words: calm, since somebody is off each evening. */
import { listed } from '../../client/history-messages.ts';
import { compareNames } from '../../ui/name-order.ts';
import { t } from './messages.ts';

/** Empty where nobody is missed. */
export function awayWords(names: readonly string[]): string {
  if (names.length === 0) return '';
  return t('mayHaveNewer', { names: listed(names.toSorted(compareNames)), count: names.length });
}
