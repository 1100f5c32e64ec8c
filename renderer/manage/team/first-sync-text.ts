/** Describes the progress of the first sync. */
import type { FirstSync } from './first-sync.svelte.ts';
import { t } from './messages.ts';

/** "1,240 notes and records are here. The rest comes from 2 devices, in about 3 minutes." */
export function firstSyncText({
  here,
  done,
  sources,
  minutesLeft,
}: Pick<FirstSync, 'here' | 'done' | 'sources' | 'minutesLeft'>): string {
  const progress = { sources, received: here, minutes: minutesLeft ?? 0 };
  const rest = t(minutesLeft === null ? 'syncSources' : 'syncSourcesWithEstimate', progress);
  // Empty partitions fill the bar too, which "Nothing synced yet" would contradict.
  return here === 0 && done > 0 ? rest : `${t('syncReceived', { count: here })} ${rest}`;
}
