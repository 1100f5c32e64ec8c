/** Converts the local state that earlier releases left in a data folder. It runs before a team's features start. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Store } from '../../p2p/index.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { migrateJobRows } from './job-rows.ts';
import { migrateJobs } from './jobs.ts';

/** Releases before 0.3 cached the parts of files in a subfolder for the team. */
const PART_CACHE_DIR = 'opened';

/**
 * A step that the disk refuses is logged, and repeated at the next start.
 * @returns The value of `JobsInit.checked`.
 */
export async function migrateDataFolder(
  scope: Scope,
  store: Pick<Store, 'meta' | 'commit'>,
  team: string,
): Promise<ReadonlySet<string>> {
  await rm(join(scope.files.dir, PART_CACHE_DIR, team), { recursive: true, force: true }).catch((error: unknown) =>
    scope.log('warn', 'An obsolete cache could not be deleted.', { err: error }),
  );
  await migrateJobRows(scope, store, team);
  return migrateJobs(scope);
}
