import type { LevelInfo } from '../contract/index.ts';

/** Whether a device must be updated before it can sync. It may have unsynced changes, so no advice suggests its removal. */
export function isOutdated(level: LevelInfo | undefined, member: string): boolean {
  return level?.behind.some(({ memberId }) => memberId === member) === true;
}
