import { t } from './messages.ts';

/** Formats as "Ben", "Ben and Cleo" or "Ben, Cleo and 2 more". */
export function formatNames(names: readonly string[], max = 3): string {
  if (names.length > max)
    return t('listOfSome', { names: names.slice(0, max - 1).join(', '), count: names.length - max + 1 });
  const last = names.at(-1) ?? t('nobody');
  return names.length < 2 ? last : t('listOfAll', { names: names.slice(0, -1).join(', '), last });
}
