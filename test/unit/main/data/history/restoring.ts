/** Runs the jobs of both restores on an engine that a test provides. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { Jobs } from '../../../../../main/base/runtime/jobs.ts';
import type { RestoreReport } from '../../../../../main/contract/index.ts';
import { Routes } from '../../../../../main/data/folder-moves/routes.ts';
import { type RestoreRequest, Restores } from '../../../../../main/data/history/restore.ts';
import { BackupRestores } from '../../../../../main/exchange/backup/restores.ts';
import { testScope } from '../../../../virtual-time.ts';

const root = mkdtempSync(join(tmpdir(), 'ringleaf-restores-'));
const scope = testScope();
// An `after` hook would end with the first of the test files that share this process.
process.once('exit', () => rmSync(root, { recursive: true, force: true }));

const unused = (): never => assert.fail('the test has no files, archives or daily backups');

export async function restoresOn(engine: Engine) {
  const ready = Promise.resolve();
  const dataDir = mkdtempSync(join(root, 'data-'));
  const jobs = new Jobs(scope, {
    dataDir,
    team: 'T',
    online: ready,
    writable: ready,
    hasLeft: () => false,
    earliestMs: Date.now,
  });
  const ports = {
    engine,
    files: { keep: unused, unreplicated: undefined },
    links: { requireIndex: unused, links: unused, planRelink: unused },
    log: scope.log,
  };
  const restores = await Restores.open(jobs, {
    ...ports,
    folderMoves: { routes: new Routes([]), sourcesOf: () => [] },
    forwarder: { follow: (names) => Promise.resolve(names) },
  });
  const backups = await BackupRestores.open(jobs, {
    roomBytes: () => Promise.resolve(Infinity),
    ...ports,
    teamId: 'team',
    archives: { open: unused, settle: unused },
    daily: { open: unused },
  });
  const ended = (id: string) => jobs.use(id, (job) => job.ended());
  return {
    dataDir,
    jobs,
    restores,
    backups,
    ended,
    undo: (id: string) => jobs.use(id, async (job) => (await job.undo()).ended()),
  };
}

/** Restores as the HTTP route does. */
export async function restoreBucket(
  engine: Engine,
  { dryRun, ...request }: RestoreRequest & { readonly dryRun: boolean },
): Promise<RestoreReport> {
  return (await restoresOn(engine)).restores.restore(request, dryRun);
}

/** Previews a restore as the window does. */
export async function previewRestore(engine: Engine, bucket: string, at: number, keys?: readonly string[]) {
  const { restores, ended, undo } = await restoresOn(engine);
  const id = restores.preview({ bucket, prefix: '', at }, keys);
  const result = async () => {
    const job = await ended(id);
    return job.kind === 'restore' ? { ...job, ...job.details } : assert.fail();
  };
  return {
    ...(await result()),
    changes: await restores.changes(id),
    run() {
      restores.run(id);
      return result();
    },
    undo: () => undo(id),
  };
}
