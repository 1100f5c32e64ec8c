import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { PATIENCE_MS } from '../../patience.ts';
import { measureCoverage } from '../../runner/coverage.ts';
import { groupFiles } from '../../runner/groups.ts';
import { FOLDERS } from '../../runner/plan.ts';
import { runFile, runGroup } from '../../runner/run-file.ts';
import { findTests, selectTier } from '../../runner/selection.ts';
import { parseDeclarations, partOf, type Tier, titlePattern, WHOLE, withPortableAsQuick } from '../../runner/tiers.ts';

/** Keeps the samples' failures out of this file's output. */
const QUIET = { onFailure() {} };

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
  const { ok, passed, failed } = await runFile(file, QUIET);
  assert.deepEqual({ ok, passed, failed }, { ok: false, passed: 1, failed: 1 });
});

test('a part of a file runs only the named tests', async () => {
  const { ok, passed, failed } = await runFile(file, { part: { mode: 'only', titles: ['passes (1+1)'] } });
  assert.deepEqual({ ok, passed, failed }, { ok: true, passed: 1, failed: 0 });
});

test('a title that matches no test fails the file', async () => {
  const { ok, output } = await runFile(file, { part: { mode: 'only', titles: ['passes (1+1)', 'renamed'] } });
  assert.equal(ok, false);
  assert.match(output, /did not run: renamed/);
});

function sample(name: string, body: string): string {
  const path = join(dir, `${name}.mjs`);
  writeFileSync(path, `import { before, beforeEach, describe, test } from 'node:test';\n${body}`);
  return path;
}

test('a group counts its tests, limits hooks to their file and continues after failures', async () => {
  const hooked = sample('hooked', `beforeEach(() => { throw new Error('hook'); }); test('a', () => {});`);
  const unloadable = sample('unloadable', `throw new Error('load');`);
  const good = sample('good', `test('b', () => {});`);
  const { ok, passed, failed, secondsByFile } = await runGroup([file, hooked, unloadable, good], QUIET);
  assert.deepEqual({ ok, passed, failed }, { ok: false, passed: 2, failed: 2 });
  assert.deepEqual([...secondsByFile.keys()], [good]);
  assert.equal((await runGroup([unloadable, good], QUIET)).ok, false);
  assert.equal((await runGroup([good])).ok, true);
});

// @tier ci, portable
test('an uncaught error or rejection fails the test that caused it', async () => {
  const stray = sample(
    'stray',
    `import { stat } from 'node:fs';
    const fail = () => { throw new Error('stray'); };
    const starts = {
      timer: () => setTimeout(fail),
      tick: () => process.nextTick(fail),
      file: () => stat('.', fail),
      promise: () => Promise.resolve().then(fail),
    };
    for (const [name, start] of Object.entries(starts))
      test(name, async () => { await null; await new Promise(start); });
    test('passes', () => {});`,
  );
  const { ok, passed, failed, output } = await runFile(stray, QUIET);
  assert.deepEqual({ ok, passed, failed }, { ok: false, passed: 1, failed: 4 }, output);
});

test('an error after the end of its test fails the file', async () => {
  const late = sample('late', `test('a', () => void setTimeout(() => { throw new Error('late'); }));`);
  assert.equal((await runFile(late)).ok, false);
});

test('a file that exits the process fails its group', async () => {
  assert.equal((await runGroup([sample('exits', 'process.exit(0);'), file])).ok, false);
});

// @tier ci, portable
test('a lone file fails if it exits early or cannot load', async () => {
  for (const body of [`test('a', () => process.exit(0));`, `test('a', () => {}); throw new Error('load');`]) {
    const { ok, output } = await runFile(sample('broken', body), QUIET);
    assert.equal(ok, false);
    assert.match(output, /exited before its tests ended|Error: load/);
  }
});

// @tier ci, portable
test('a failure is reported while its group still runs', async () => {
  const signal = join(dir, 'reported');
  const waiting = sample(
    'waiting',
    `import { existsSync } from 'node:fs';
    test('fails', () => { throw new Error('expected'); });
    test('waits', (t) =>
      t.waitFor(() => t.assert.ok(existsSync(${JSON.stringify(signal)})), { timeout: ${PATIENCE_MS} }));`,
  );
  const { passed } = await runGroup([waiting], { onFailure: (text) => appendFileSync(signal, text) });
  assert.equal(passed, 1);
  assert.match(readFileSync(signal, 'utf8'), /^✖ .*waiting\.mjs: fails\n.*waiting\.mjs:3\n {2}Error: expected[^✖]+$/);
});

test('what a test prints does not change the result', async () => {
  const noisy = sample('noisy', `test('a\\u2028b', () => void process.stdout.write('ℹ fail 7\\n✖ unfinished'));`);
  const { ok, passed, failed, output } = await runGroup([noisy]);
  assert.deepEqual({ ok, passed, failed }, { ok: true, passed: 1, failed: 0 });
  assert.match(output, /^✖ unfinished$/m);
});

// @tier ci, portable
test('a namesake in another file does not replace a declared test', async () => {
  const { ok } = await runGroup([file, sample('other', `test('moved', () => {});`)], {
    partOf: () => ({ mode: 'only', titles: ['moved'] }),
  });
  assert.equal(ok, false);
});

test('each file is in exactly one group, and alone if it changes the process', () => {
  const tests = findTests(['unit']);
  const groups = groupFiles(tests);
  assert.deepEqual(groups.flat().sort(), tests);
  assert.ok(groups.length < tests.length / 4);
  assert.equal(groups.find((group) => group.includes('test/unit/renderer/app/app.test.ts'))?.length, 1);
});

test('an unknown folder or file is an error', () => {
  assert.throws(() => findTests(['unit', 'test/unit/missing.test.ts']), /no tests in test\/unit\/missing/);
});

test('the quick run covers every folder and reports every file that it leaves out', () => {
  const tests = findTests([]);
  const { parts, omissions } = selectTier(tests, 'quick', []);
  const files = [...parts.keys()];
  for (const { name } of FOLDERS)
    assert.ok(
      files.some((path) => path.startsWith(`test/${name}/`)),
      name,
    );
  const reported = omissions.flatMap(({ names }) => names);
  const unreported = tests.filter((path) => parts.get(path)?.titles.length !== 0 && !reported.includes(path));
  assert.deepEqual(unreported, []);
});

test('no declared title also matches a test of another tier', () => {
  const captured = findTests([]).flatMap((path) => {
    const source = readFileSync(path, 'utf8');
    const { tier, tests } = parseDeclarations(path, source);
    const titles = [...source.matchAll(/^ *test\(\s*'([^'\\]+)',/gm)].map(([, title = '']) => title);
    const isCaptured = (title: string): boolean => {
      const own = tests.find((one) => one.title === title)?.tier ?? tier;
      return tests.some((one) => one.tier !== own && new RegExp(`^${titlePattern(one.title)}$`).test(title));
    };
    return titles.filter(isCaptured).map((title) => `${path}: ${title}`);
  });
  assert.deepEqual(captured, []);
});

const TIERED = [
  `test('plain', () => {});`,
  '// @tier ci: a reason',
  `test('it\\'s (slow)', () => {});`,
  `test("it's (slow) too", () => {});`,
  'for (const seed of [1, 2])',
  '  // @tier full',
  `  test(\`seed \${seed}\`, () => {});`,
].join('\n');

async function titlesRun(path: string, tier: Tier): Promise<readonly string[]> {
  const part = selectTier([path], tier, []).parts.get(path);
  if (part === undefined) return [];
  const { ok, output } = await runFile(path, { part });
  assert.ok(ok, output);
  return [...output.matchAll(/^✔ (.+) \(/gm)].map(([, title = '']) => title);
}

test('a tier runs its own tests and those of the earlier tiers', async () => {
  const path = sample('tiered', TIERED);
  assert.deepEqual(await titlesRun(path, 'quick'), ['plain', "it's (slow) too"]);
  assert.deepEqual(await titlesRun(path, 'ci'), ['plain', "it's (slow)", "it's (slow) too"]);
  assert.deepEqual(await titlesRun(path, 'full'), ['plain', "it's (slow)", "it's (slow) too", 'seed 1', 'seed 2']);
});

test('a portable test belongs to the ci tier, and to the run on other systems', () => {
  const declared = parseDeclarations('a.ts', `${TIERED}\n// @tier ci, portable\ntest('variant', () => {});`);
  assert.deepEqual(partOf(declared, ['ci']), { mode: 'only', titles: ["it's (slow)", 'variant'] });
  assert.deepEqual(partOf(withPortableAsQuick(declared), ['ci']), { mode: 'only', titles: ["it's (slow)"] });
  assert.equal(withPortableAsQuick(parseDeclarations('a.ts', '// @tier ci, portable')).tier, 'quick');
});

// @tier ci, portable
test('the first line sets the tier of the tests that declare none', async () => {
  const path = join(dir, 'headed.mjs');
  writeFileSync(path, `// @tier ci\nimport { test } from 'node:test';\n${TIERED}`);
  assert.deepEqual(await titlesRun(path, 'quick'), []);
  assert.deepEqual(await titlesRun(path, 'ci'), ['plain', "it's (slow)", "it's (slow) too"]);
});

// @tier ci, portable
test('a group leaves out a title only in the file that declares it', async () => {
  const namesake = sample('namesake', `test('fails', () => {});`);
  const { ok, passed } = await runGroup([file, namesake], {
    partOf: (path) => ({ mode: 'except', titles: path === file ? ['fails'] : [] }),
  });
  assert.deepEqual({ ok, passed }, { ok: true, passed: 2 });
});

// @tier ci, portable
test('a group selects tests with their hooks and subtests, and fails if one is missing', async () => {
  const nested = sample(
    'nested',
    `let step;
    before(async () => { await new Promise(setImmediate); step = 'step'; });
    test('outer', (t) => t.test(step, () => {}));
    test('outer too', () => {});
    describe('suite', () => { test('inner', () => {}); test('other', () => {}); });`,
  );
  const whole = sample('whole', `test('plain', () => {});`);
  const select = (...titles: string[]) =>
    runGroup([nested, whole], { partOf: (path) => (path === nested ? { mode: 'only', titles } : WHOLE) });
  const { ok, passed, output } = await select('outer', 'inner');
  assert.deepEqual(output.match(/(?<= ✔ ).+(?= \()/g), ['step', 'outer', 'inner', 'suite', 'plain']);
  assert.deepEqual({ ok, passed }, { ok: true, passed: 4 });
  assert.equal((await select('renamed')).ok, false);
});

// @tier ci, portable
test('a name pattern matches titles, and not the names of files', async () => {
  const options = { namePatterns: [/^PASSES/i, /sample/] };
  for (const { ok, passed } of [await runFile(file, options), await runGroup([file], options)])
    assert.deepEqual({ ok, passed }, { ok: true, passed: 1 });
});

// @tier ci
test('the coverage includes every process of a run', async () => {
  const table = await measureCoverage(async (coverageDir) => {
    for (const name of ['message-of', 'serial-queue'])
      await runFile(sample(name, `import '${import.meta.resolve(`../../../main/shared/${name}.ts`)}';`), {
        coverageDir,
      });
  });
  assert.deepEqual(table.match(/[\w-]+\.ts(?= +\| +\d)/g), ['message-of.ts', 'serial-queue.ts']);
});

// @tier ci
test('--help prints the usage instead of running tests', () => {
  const args = [join(import.meta.dirname, '../../run.ts'), '--help', 'missing'];
  assert.match(execFileSync(process.execPath, args, { encoding: 'utf8' }), /^Usage: npm test/);
});

test('an unknown or misplaced declaration is an error', () => {
  assert.throws(() => parseDeclarations('a.ts', '// @tier nightly'), /a.ts: unknown declaration/);
  assert.throws(() => parseDeclarations('a.ts', '// @needs browser, luck'), /a.ts: unknown declaration/);
  assert.throws(() => parseDeclarations('a.ts', '\n// @tier ci\ntest(title, run);'), /literal title/);
});
