import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import * as v from 'valibot';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import { PROGRESS } from '../../../../../main/base/runtime/job-progress.ts';
import { Jobs } from '../../../../../main/base/runtime/jobs.ts';
import { Scope } from '../../../../../main/base/runtime/scope.ts';
import { folderWith } from '../../exchange/imports/folders.ts';

test('a folder whose name is not a job id is kept, and reported only if it holds a record', async (t) => {
  const dataDir = folderWith(t);
  const root = join(dataDir, 'jobs', 'deletion');
  for (const name of ['0123456789abcdef', '@eaDir', 'copy']) mkdirSync(join(root, name), { recursive: true });
  writeFileSync(join(root, 'copy', 'job.json'), '{}');
  const files = new DataFiles(dataDir);
  const scope = new Scope({ files, clock: systemClock, emit: () => undefined, log: () => undefined });
  t.after(() => scope.stop());
  const ready = Promise.resolve();
  const init = { dataDir, team: 'team', online: ready, writable: ready, hasLeft: () => false, earliestMs: () => 0 };
  const { unreadable } = await new Jobs(scope, init).open({
    name: 'deletion',
    version: 1,
    schema: v.object(PROGRESS),
    describe: () => undefined,
    run: () => ready,
  });
  assert.deepEqual(unreadable, [join(root, 'copy')]);
  assert.deepEqual(readdirSync(root).sort(), ['@eaDir', 'copy']);
});
