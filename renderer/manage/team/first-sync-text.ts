/** Describes the progress of the first sync. */
import type { Status } from '../../../main/contract/index.ts';
import { isOutdated } from '../../../main/shared/outdated-devices.ts';
import { nameList, translated } from '../../../main/shared/phrases.ts';
import { compareNames } from '../../ui/format/name-order.ts';
import type { FirstSync } from './first-sync.svelte.ts';
import { t } from './messages.ts';

/** "1,240 notes and records are here. The rest comes from 2 devices, in about 3 minutes." */
export function firstSyncText({
  here,
  done,
  sources,
  connected,
  minutesLeft,
}: Pick<FirstSync, 'here' | 'done' | 'sources' | 'connected' | 'minutesLeft'>): string {
  const progress = { sources, received: here, minutes: minutesLeft ?? 0 };
  const rest =
    sources === 0 && connected > 0
      ? t('syncConnected', { count: connected })
      : t(minutesLeft === null ? 'syncSources' : 'syncSourcesWithEstimate', progress);
  // Empty partitions fill the bar too, which "Nothing synced yet" would contradict.
  return here === 0 && done > 0 ? rest : `${t('syncReceived', { count: here })} ${rest}`;
}

/** Names the awaited devices, or returns an empty string. Suggests a removal only if it would lose nothing. */
export function awaitedText(
  {
    waitingFor = [],
    caughtUp,
    mayHaveOnlyCopies,
    level,
  }: Pick<Status['transfers'], 'waitingFor' | 'caughtUp' | 'mayHaveOnlyCopies'> & { readonly level?: Status['level'] },
  nameOf: (member: string) => string,
  canRemove: boolean,
): string {
  const count = waitingFor.length;
  if (count === 0) return '';
  const names = translated(nameList(waitingFor.map(nameOf).toSorted(compareNames)));
  const isNeeded = mayHaveOnlyCopies === true || waitingFor.some((member) => isOutdated(level, member));
  return [
    ...(caughtUp ? [t('syncUsable')] : []),
    t('syncAwaits', { names, count }),
    ...(isNeeded ? [] : [t(canRemove ? 'syncRemoveIfLost' : 'syncAskAdminIfLost', { count })]),
  ].join(' ');
}
