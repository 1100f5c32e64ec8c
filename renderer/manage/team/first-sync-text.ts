/** Describes the progress of the first sync. */
import type { FirstSync } from './first-sync.svelte.ts';
import { t } from './messages.ts';

/** "1,240 notes and records are here. The rest comes from 2 devices, in about 3 minutes." */
export function firstSyncText({
  here,
  sources,
  minutesLeft,
}: Pick<FirstSync, 'here' | 'sources' | 'minutesLeft'>): string {
  const progress = { sources, received: here, minutes: minutesLeft ?? 0 };
  return `${t('syncReceived', { count: here })} ${t(minutesLeft === null ? 'syncSources' : 'syncSourcesWithEstimate', progress)}`;
}
