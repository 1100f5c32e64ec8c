/** Names that the member, the desktop app and the window share for files that are edited in place. */
import type { WorkingCopy } from '../contract/index.ts';

/** The folder of the working copies, inside the data folder. */
export const EDITING_DIR = 'editing';

/** A member announces an open working copy as a window of live typing that has one of these names. */
export const OPEN_WINDOWS = { yes: 'file-open', maybe: 'file-maybe-open' } as const satisfies Partial<
  Record<WorkingCopy['open'], string>
>;
