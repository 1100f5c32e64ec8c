// @tier ci
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { removeDir, temporaryDir } from '../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../patience.ts';
import { compileProgram } from '../../../replay/compile.ts';

test('doubles of `connect` compile without the disposable lib, and `await using` with it', TIMEOUT, async (t) => {
  const project = await temporaryDir();
  t.after(() => removeDir(project));
  for (const name of ['doubles-0.6', 'use-0.7'])
    assert.deepEqual(await compileProgram(join(import.meta.dirname, '../../../..'), project, name), { errors: [] });
});
