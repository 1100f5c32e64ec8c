/** The client and the commands refuse a member before 0.11, which would ignore the options that it does not know. */
import type { ApiErrorBody } from '../contract/index.ts';

export function isTooOld(version: string): boolean {
  return /^0\.(?:\d|10)\./.test(version);
}

/** @param place The member's address or data folder. */
export function needsUpdate(place: string): ApiErrorBody {
  return {
    code: 'NEEDS_UPDATE',
    message: `The member on ${place} is older than 0.11. Update Ringleaf there, and restart it.`,
  };
}
