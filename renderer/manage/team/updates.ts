/** Detects members that run a newer release. The app only shows a notice and never updates itself. */
import type { MemberInfo } from '../../../main/contract/index.ts';
import { t } from '../../context/messages.ts';

interface NewerRelease {
  readonly release: string;
  /** "2 of 5 devices run a newer Ringleaf". */
  readonly words: string;
}

export function newerRelease(
  members: readonly Pick<MemberInfo, 'release' | 'status'>[],
  own: string,
): NewerRelease | null {
  const team = members.filter(({ status }) => status !== 'left' && status !== 'removed');
  const newer = team.flatMap(({ release }) => (release !== null && compare(release, own) > 0 ? [release] : []));
  const [newest] = newer.toSorted((a, b) => compare(b, a));
  if (newest === undefined) return null;
  return { release: newest, words: t('newerRelease', { count: newer.length, total: team.length }) };
}

/** Compares version numbers, ignoring prerelease and build suffixes. */
function compare(a: string, b: string): number {
  const [left, right] = [a, b].map((release) => (release.split(/[-+]/)[0] ?? '').split('.').map(Number));
  for (let at = 0; at < 3; at += 1) {
    const by = (left?.[at] ?? 0) - (right?.[at] ?? 0);
    if (by !== 0 && !Number.isNaN(by)) return by;
  }
  return 0;
}
