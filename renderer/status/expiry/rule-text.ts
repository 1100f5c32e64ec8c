import type { Expiry } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { t } from './messages.ts';

export const DAY_S = 86_400;
const WARNINGS = { LABEL: 'isLabel', NO_FIELD: 'noField', MILLISECONDS: 'milliseconds', NO_TIME: 'noTime' } as const;

export function ruleText(rule: Expiry): string {
  return rule.siblings === true ? `${timeText(rule)} ${t('withConflicts')}` : timeText(rule);
}

function timeText({ field, label = field, afterS }: Expiry): string {
  if (label !== undefined) return t('byDate', { column: visible(label) });
  if (afterS === undefined) return t('noRule');
  return afterS % DAY_S === 0 ? t('byDays', { count: afterS / DAY_S }) : t('bySeconds', { count: afterS });
}

/** Says why the rule is paused, or finds no dates. */
export function problemTexts({ paused, warnings = [] }: Expiry): readonly string[] {
  return [
    ...(paused === undefined ? [] : [t('paused', { reason: paused })]),
    ...warnings.map(({ code }) => t(WARNINGS[code])),
  ];
}
