import { listed } from '../../client/history-messages.ts';
import { compareNames } from '../../ui/name-order.ts';
import { t } from './messages.ts';

/**
 * Says which offline devices may have newer changes, or returns an empty string. The tone is calm, because devices are
 * routinely switched off.
 */
export function awayWords(names: readonly string[]): string {
  if (names.length === 0) return '';
  return t('mayHaveNewer', { names: listed(names.toSorted(compareNames)), count: names.length });
}
