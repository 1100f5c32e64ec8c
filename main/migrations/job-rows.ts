/** Release 0.3 saved each running move or deletion as one row of the store. This gives each a job's folder. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import type { Store } from '../../p2p/index.ts';
import { makeFolder, syncFolder } from '../base/disk/durable.ts';
import { NO_PROGRESS } from '../base/runtime/job-progress.ts';
import { JOB_LAYOUT, type JobRecord } from '../base/runtime/job.ts';
import { placeOfJobs } from '../base/runtime/jobs.ts';
import { savedRows } from '../base/runtime/saved.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { BULK_PLAN, BULK_STATE, type BulkState, planFile } from '../data/bulk/plan.ts';

const ROW = v.pipe(
  v.looseObject({}),
  v.transform((row): unknown => ({ request: row, plan: row, undoes: row['undoes'] })),
  v.object({ request: BULK_STATE.entries.request, plan: BULK_PLAN, undoes: v.optional(v.string()) }),
);

export async function migrateJobRows(scope: Scope, store: Pick<Store, 'meta' | 'commit'>, team: string): Promise<void> {
  const rows = savedRows(store, 'move-job/1/', { schema: ROW });
  for (const [id, row] of await rows.all()) {
    if (!('value' in row)) {
      scope.log('warn', 'The record of a job cannot be read.', { id, problem: row.problem });
      continue;
    }
    try {
      await saveJob(scope, team, id, row.value);
      await rows.remove(id);
    } catch (error) {
      scope.log('warn', 'A job could not be migrated.', { id, err: error });
    }
  }
}

/** The record comes last. If it exists, the job may have run since, and stays as it is. */
async function saveJob(
  { files, clock }: Scope,
  team: string,
  id: string,
  { request, plan, undoes }: v.InferOutput<typeof ROW>,
): Promise<void> {
  const { root, fileName } = placeOfJobs(files.dir, request.kind === 'move' ? 'move' : 'deletion');
  const folder = join(root, id);
  if (!existsSync(join(folder, fileName))) {
    const record: JobRecord<BulkState> = {
      format: 1,
      layout: JOB_LAYOUT,
      team,
      startedAt: clock.wallMs(),
      status: 'running',
      state: {
        ...NO_PROGRESS,
        total: plan.steps.length,
        request,
        relinked: 0,
        ...(undoes !== undefined && { undoes }),
      },
    };
    await makeFolder(folder, 0o700);
    await planFile({ files, folder }).write(plan);
    await files.replace(join(folder, fileName), `${JSON.stringify(record)}\n`);
  }
  for (const parent of [root, dirname(root), files.dir]) await syncFolder(parent);
}
