import { renameSync } from 'node:fs';
import { retryingRenameSync } from '../../p2p/rename.ts';

/** Retries while another program holds the file, and blocks the thread meanwhile. */
export const renameStoreFileSync = retryingRenameSync((from, to) => renameSync(from, to));
