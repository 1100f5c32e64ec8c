import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { groupFiles } from '../../runner/groups.ts';
import { TIERS } from '../../runner/plan.ts';
import { runFile, runGroup } from '../../runner/run-file.ts';
import { findTests, selectQuick } from '../../runner/selection.ts';

const dir = mkdtempSync(join(tmpdir(), 'ringleaf-runner-'));
const file = join(dir, 'sample.mjs');
writeFileSync(
  file,
  `import { test } from 'node:test';
  test('passes (1+1)', () => {});
  test('fails', () => { throw new Error('expected'); });`,
);
after(() => rmSync(dir, { recursive: true }));

test('a failing test fails its file and is counted', async () => {
  const { ok, passed, failed } = await runFile(file);
  assert.deepEqual({ ok, passed, failed }, { ok: false, passed: 1, failed: 1 });
});

test('a shortened file runs only the named tests', async () => {
  const { ok, passed, failed } = await runFile(file, { shortening: { reason: '', only: ['passes (1+1)'] } });
  assert.deepEqual({ ok, passed, failed }, { ok: true, passed: 1, failed: 0 });
});

test('a title that matches no test fails the file', async () => {
  const { ok, output } = await runFile(file, { shortening: { reason: '', only: ['passes', 'renamed'] } });
  assert.equal(ok, false);
  assert.match(output, /missing test: renamed/);
});

function sample(name: string, body: string): string {
  const path = join(dir, `${name}.mjs`);
  writeFileSync(path, `import { beforeEach, test } from 'node:test';\n${body}`);
  return path;
}

test('a group counts its tests, limits hooks to their file and continues after failures', async () => {
  const hooked = sample('hooked', `beforeEach(() => { throw new Error('hook'); }); test('a', () => {});`);
  const unloadable = sample('unloadable', `throw new Error('load');`);
  const good = sample('good', `test('b', () => {});`);
  const { ok, passed, failed, secondsByFile } = await runGroup([file, hooked, unloadable, good]);
  assert.deepEqual({ ok, passed, failed }, { ok: false, passed: 2, failed: 2 });
  assert.deepEqual([...secondsByFile.keys()], [good]);
  assert.equal((await runGroup([unloadable, good])).ok, false);
  assert.equal((await runGroup([good])).ok, true);
});

test('a file that exits the process fails its group', async () => {
  assert.equal((await runGroup([sample('exits', 'process.exit(0);'), file])).ok, false);
});

test('each file is in exactly one group, and alone if it changes the process', () => {
  const tests = findTests(['unit']);
  const groups = groupFiles(tests);
  assert.deepEqual(groups.flat().sort(), tests);
  assert.ok(groups.length < tests.length / 4);
  assert.equal(groups.find((group) => group.includes('test/unit/renderer/app/app.test.ts'))?.length, 1);
});

test('an unknown tier or file is an error', () => {
  assert.throws(() => findTests(['unit', 'test/unit/missing.test.ts']), /no tests in test\/unit\/missing/);
});

test('the quick run covers every tier and reports every file that it leaves out', () => {
  const tests = findTests([]);
  const { files, omissions } = selectQuick(tests, []);
  for (const { name } of TIERS)
    assert.ok(
      files.some((path) => path.startsWith(`test/${name}/`)),
      name,
    );
  const reported = omissions.join(' ').split(/[\s,]+/);
  const unreported = tests.filter((path) => !files.includes(path) && !reported.includes(path.slice(5, -8)));
  assert.deepEqual(unreported, []);
});
