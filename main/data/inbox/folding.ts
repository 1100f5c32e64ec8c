/** Folds the notices of one person's consecutive merges, whether a job, a window or a program made them. */
import type { InboxNotice } from '../../contract/index.ts';
import { MINUTE_MS } from '../../shared/time-of-day.ts';

const PAUSE_MS_MAX = MINUTE_MS;

/** @param notices Newest first. */
export function foldNotices(notices: readonly InboxNotice[]): readonly InboxNotice[] {
  const groups: [InboxNotice, ...InboxNotice[]][] = [];
  const open = new Map<string, InboxNotice[]>();
  for (const notice of notices) {
    const group = notice.reason === 'overruled' ? open.get(notice.by) : undefined;
    const last = group?.at(-1);
    if (last !== undefined && Date.parse(last.at) - Date.parse(notice.at) <= PAUSE_MS_MAX) group?.push(notice);
    else {
      const next: [InboxNotice] = [notice];
      groups.push(next);
      if (notice.reason === 'overruled') open.set(notice.by, next);
    }
  }
  return groups.map((group) => {
    const lead = group.find(({ choice }) => choice !== undefined) ?? group[0];
    return group.length === 1 ? lead : { ...lead, more: group.filter((one) => one !== lead) };
  });
}
