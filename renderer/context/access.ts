/**
 * Decides which commands the window offers. Palette commands, menu items, shortcuts and dialogs declare the
 * access that they need; other controls check `App.isReader` or `App.isAdmin`. The member enforces access either way.
 */
import type { Access, Status } from '../../main/contract/index.ts';

export interface Restricted {
  /** The lowest access that is offered this. Absent if readers have it too. */
  readonly needs?: Exclude<Access, 'reader'> | undefined;
}

/** A read-only phone and a removed device are readers. While access is off, every other device is an administrator. */
export function accessOf(status: Status | null): Access {
  if (status?.membership?.status === 'removed') return 'reader';
  return status?.teamAccess?.own ?? 'admin';
}

export function isAllowed(access: Access, { needs }: Restricted): boolean {
  return needs === undefined || access === 'admin' || access === needs;
}
