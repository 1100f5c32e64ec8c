/** Explains what the devices with an older release mean for the team. */
import type { LevelInfo } from '../contract/index.ts';

/** What the levels from 1 on have added. */
const ADDED = ['files', 'identity', 'acts', 'bases'] as const;

export interface OutdatedDevices {
  readonly devices: LevelInfo['behind'];
  /** The team already writes formats that these devices do not understand. Otherwise it waits for them. */
  readonly isTooOld: boolean;
  /** The first formats that one of them lacks. */
  readonly lacks: (typeof ADDED)[number];
}

/** Returns at most two groups, the more urgent one first. */
export function outdatedDevices({ current, behind }: LevelInfo): readonly OutdatedDevices[] {
  return [true, false].flatMap((isTooOld) => {
    const devices = behind.filter(({ understood = 0 }) => understood < current === isTooOld);
    const lacks = ADDED.find((_, level) => devices.some(({ understood = 0 }) => understood === level)) ?? 'bases';
    return devices.length === 0 ? [] : { devices, isTooOld, lacks };
  });
}
