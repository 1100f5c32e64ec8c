/**
 * Runs the tests that need only Node and the build: the quick tier without `e2e`, in groups like `npm test`, and every
 * tier of the folders that depend most on the operating system. It works on Linux, macOS and Windows, and under Wine.
 * Arguments limit the run to folders or files; a named file runs whole. `--journal FILE` saves each result, so that an
 * interrupted run can continue.
 *
 *     npm run test:portable
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { groupFiles, usesSharedTeam } from '../runner/groups.ts';
import { CONCURRENCY, FOLDERS } from '../runner/plan.ts';
import { runPool } from '../runner/pool.ts';
import { runFile, runGroup } from '../runner/run-file.ts';
import { declarationsOf, findTests, selectTier } from '../runner/selection.ts';
import { isWine } from '../systems.ts';

const EVERY_TIER = [
  'contract',
  'unit/storage',
  'unit/main/base/disk',
  'test/unit/main/base/runtime/data-files.test.ts',
  'unit/main/cli',
  'unit/main/exchange/backup',
  'unit/main/exchange/mirror',
];

/** An interruption loses the results of the running groups, so a run with a journal splits its groups. */
const JOURNAL_GROUP_FILES_MAX = 16;

/** These load Vite's native module, of which a checkout on Linux has no Windows build. */
const NOT_UNDER_WINE = ['test/unit/main/scripts/strip-spaces.test.ts'];

interface Result {
  readonly files: readonly string[];
  /** The files that failed. */
  readonly broken: readonly string[];
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { journal: { type: 'string' } } });
const { journal } = values;
const saved = journal !== undefined && existsSync(journal) ? readFileSync(journal, 'utf8') : '';
const results = saved
  .split('\n')
  .filter(Boolean)
  .map((line) => JSON.parse(line) as Result);
const finished = new Set(results.flatMap(({ files }) => files));
const named = findTests(positionals).filter((file) => !file.startsWith('test/e2e/'));
const leftOut = named.filter((file) => isWine && NOT_UNDER_WINE.includes(file));
const tests = named.filter((file) => !leftOut.includes(file) && !finished.has(file));
const { parts } = selectTier(tests, 'quick', [...positionals, ...findTests(EVERY_TIER)]);

function isSerial(file: string): boolean {
  return declarationsOf(file).flags.includes('serial');
}

/** The files of each process. The `@serial` files are left out. */
function planGroups(): readonly (readonly string[])[] {
  // Real members mostly wait, so they start first.
  const folders = FOLDERS.toSorted((a, b) => Number(b.usesProcesses ?? false) - Number(a.usesProcesses ?? false));
  return folders.flatMap(({ name, usesProcesses }) => {
    const files = [...parts.keys()].filter((file) => file.startsWith(`test/${name}/`) && !isSerial(file));
    const shared = files.filter(
      (file) => parts.get(file)?.mode === 'except' && (!usesProcesses || usesSharedTeam(file)),
    );
    return [...groupFiles(shared), ...files.filter((file) => !shared.includes(file)).map((file) => [file])];
  });
}

function split(files: readonly string[]): readonly (readonly string[])[] {
  const starts = [...files.keys()].filter((at) => at % JOURNAL_GROUP_FILES_MAX === 0);
  return starts.map((at) => files.slice(at, at + JOURNAL_GROUP_FILES_MAX));
}

async function run(files: readonly string[]): Promise<void> {
  const [first = ''] = files;
  const lowPriority = FOLDERS.find(({ name }) => first.startsWith(`test/${name}/`))?.lowPriority;
  const group =
    files.length > 1 ? await runGroup(files, lowPriority, (file) => parts.get(file)?.titles ?? []) : undefined;
  const { ok, output, wallSeconds, passed, failed, skipped } =
    group ?? (await runFile(first, { part: parts.get(first), lowPriority }));
  const name = group === undefined ? first : `the group of ${files.length} files from ${first}`;
  console.log(`${output}\n${ok ? '' : '✖ '}${name}: ${wallSeconds} s`);
  const unfinished = files.filter((file) => !group?.secondsByFile.has(file));
  const broken = ok ? [] : unfinished.length > 0 ? unfinished : [name];
  const result: Result = { files, broken, passed, failed, skipped };
  results.push(result);
  if (journal !== undefined) appendFileSync(journal, `${JSON.stringify(result)}\n`);
}

await runPool(journal === undefined ? planGroups() : planGroups().flatMap(split), CONCURRENCY.waiting, run);
for (const file of [...parts.keys()].filter(isSerial)) await run([file]);

const broken = results.flatMap((result) => result.broken);
const total = (kind: 'passed' | 'failed' | 'skipped'): number => results.reduce((sum, result) => sum + result[kind], 0);
const fileCount = results.flatMap(({ files }) => files).length;
for (const file of leftOut) console.log(`Left out under Wine: ${file}`);
for (const file of broken) console.log(`✖ ${file}`);
console.log(
  `\n${process.platform}, ${fileCount} files: ${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`,
);
process.exitCode = broken.length === 0 && total('passed') > 0 ? 0 : 1;
