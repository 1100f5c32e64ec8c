import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test, type TestContext } from 'node:test';
import { type Need, Unavailable } from '../../provide/need.ts';
import { leaveOutUnmet } from '../../runner/needs.ts';
import { ROOT } from '../../runner/project.ts';
import { type Ending, Report } from '../../runner/report.ts';
import { type FileResult, runFile } from '../../runner/run-file.ts';
import { selectTier } from '../../runner/selection.ts';
import type { Tier } from '../../runner/tiers.ts';

const dir = mkdtempSync(join(tmpdir(), 'ringleaf-needs-'));
after(() => rmSync(dir, { recursive: true }));

function sample(name: string, lines: readonly string[]): string {
  const path = join(dir, `${name}.mjs`);
  writeFileSync(path, [...lines, `import { test } from 'node:test';`].join('\n'));
  return path;
}

const mixed = sample('mixed', [
  `test('plain', () => {});`,
  '// @needs browser',
  `test('window', () => {});`,
  '// @tier ci',
  '// @needs history, curl',
  `test('release', () => {});`,
]);
const desktop = sample('desktop', ['// @serial', '// @needs electron', `test('app', () => {});`]);

function select(tier: Tier, ...missing: readonly Need[]) {
  const unmet = new Map(missing.map((need) => [need, new Unavailable(`no ${need}`, `get ${need}`)]));
  return leaveOutUnmet(selectTier([mixed, desktop], tier, []).parts, unmet);
}

function summaryOf(t: TestContext, result: FileResult, ending: Partial<Ending>) {
  const log = t.mock.method(console, 'log', () => {});
  const report = new Report(1, false);
  report.add({ name: 'sample', folder: 'unit', files: ['sample'], result });
  const ok = report.summarize({ unmet: [], unselected: [], substitute: undefined, isStrict: false, ...ending });
  log.mock.restore();
  return { ok, text: log.mock.calls.map((call) => call.arguments.join()).join('\n') };
}

test('an unmet need leaves out only the tests that declare it', async () => {
  const { parts } = select('quick', 'browser', 'electron');
  assert.deepEqual([...parts.keys()], [mixed]);
  const { output } = await runFile(mixed, { part: parts.get(mixed) });
  assert.deepEqual(output.match(/(?<=^✔ )\w+/gm), ['plain']);
  assert.deepEqual(select('ci', 'browser').parts.get(mixed), { mode: 'except', titles: ['window'] });
  assert.deepEqual(select('ci', 'curl').parts.get(mixed), { mode: 'except', titles: ['release'] });
});

test('the summary names what was left out, why, and the remedy', async (t) => {
  const { omissions } = select('quick', 'electron', 'history');
  const result = await runFile(mixed);
  const { ok, text } = summaryOf(t, result, { unmet: omissions, substitute: 'Electron 1' });
  assert.ok(ok);
  assert.ok(
    text.includes(`Left out:\n  Desktop tests: no electron.\n    ${desktop}\n    To provide it: get electron\n`),
  );
  assert.doesNotMatch(text, /history/);
  assert.match(text, /used a substitute: Electron 1\./);
  assert.equal(summaryOf(t, result, { unmet: omissions, isStrict: true }).ok, false);
  assert.equal(summaryOf(t, result, { isStrict: true }).ok, true);
});

test('the summary repeats the error of a failed file', async (t) => {
  const file = sample('fails', [`test('a', () => { throw new Error('out of luck'); });`]);
  const { ok, text } = summaryOf(t, await runFile(file, { onFailure() {} }), {});
  assert.equal(ok, false);
  assert.match(text, /Failed files:\n {2}✖ sample\n.*fails.*: a\n.*\n +Error: out of luck/);
});

test('a skipped test is listed with its reason, and fails a strict run', async (t) => {
  const result = await runFile(
    sample('skips', [`test('a', () => {});`, `test('b', { skip: 'needs luck' }, () => {});`]),
  );
  const { ok, text } = summaryOf(t, result, {});
  assert.ok(ok);
  assert.match(text, /Skipped: needs luck\.\n {4}b\n/);
  assert.equal(summaryOf(t, result, { isStrict: true }).ok, false);
});

// @tier ci, portable
test('a test that uses an undeclared need fails', async () => {
  const file = sample('undeclared', [
    `import { assertDeclared } from '${import.meta.resolve('../../provide/need.ts')}';`,
    `test('window', () => assertDeclared('browser'));`,
  ]);
  assert.match((await runFile(file, { onFailure() {} })).output, /lacks the comment "\/\/ @needs browser"/);
  assert.ok((await runFile(file, { needs: ['browser'] })).ok);
});

// @tier ci, portable
test('a machine without git passes, unless --provide is given', () => {
  const file = 'test/cluster/releases/rolling-upgrade.test.ts';
  const env = { SystemRoot: process.env['SystemRoot'], PATH: dir };
  const run = (...options: readonly string[]) =>
    spawnSync(process.execPath, [join(ROOT, 'test/run.ts'), file, ...options], { env, encoding: 'utf8' });
  const plain = run();
  assert.equal(plain.status, 0, plain.stderr);
  assert.match(
    plain.stdout,
    /Tests with earlier releases: git.* cannot be found\.\n {4}test\/cluster\/releases\/rolling-upgrade/,
  );
  const strict = run('--provide');
  assert.equal(strict.status, 1);
  assert.match(strict.stdout, /every selected test must run/);
});
