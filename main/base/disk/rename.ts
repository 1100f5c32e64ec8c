/** Renames that retry while another program holds the file. */
import { renameSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { retryingRename, retryingRenameSync } from '../../../p2p/rename.ts';

export const renameWithRetry = retryingRename((from, to) => rename(from, to), sleep);

/** Blocks the thread while it waits. A caller that repeats its own checks before each attempt passes a timeout of 0. */
export const renameWithRetrySync = retryingRenameSync((from, to) => renameSync(from, to));
