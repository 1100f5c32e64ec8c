import { formatNames } from '../../client/format-names.ts';
import { compareNames } from '../../ui/format/name-order.ts';
import { t } from './messages.ts';

/**
 * Says which offline devices may have newer changes, or returns an empty string. The tone is calm, because devices are
 * routinely switched off.
 */
export function offlineNotice(names: readonly string[]): string {
  if (names.length === 0) return '';
  return t('mayHaveNewer', { names: formatNames(names.toSorted(compareNames)), count: names.length });
}
