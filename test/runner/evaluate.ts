/** Measures how many of the tests that past commits edited `test:changed` would have picked. See README.md. */
import { execFileSync } from 'node:child_process';
import { median } from '../bench/ratios.ts';
import { sum } from '../../main/shared/sum.ts';
import { isTest } from './affected.ts';
import { estimateSeconds } from './estimates.ts';
import { type Commit, followRenames, git, readChangedLines, readCommits } from './git.ts';
import { CHANGED_BUDGET_SECONDS, FOLDERS } from './plan.ts';
import { ROOT } from './project.ts';
import { pickWithinBudget, rankTests } from './relevance.ts';
import { changedPartOf } from './selection.ts';
import { parseDeclarations } from './tiers.ts';

const COMMITS = 30;
/** Every third commit is measured. The others are for tuning. */
const STRIDE = 3;
/** A larger commit is a sweeping rename or cleanup. */
const COMMIT_FILES_MAX = 40;
/** Declarations that only past commits have. */
const FORMER_FLAG = /^\/\/ @(?:slow|ordered).*\n/gm;
const SOURCE = /^(?:p2p|storage|main|renderer)\/.*(?<!\.md)$/;
const MODULE_ENTRY = /blob (\w+)\t((?:p2p|storage|main|renderer|test)\/.*\.(?:ts|js|svelte))$/gm;

const folderOf = (file: string): string => file.split('/')[1] ?? '';
const isOutsideUnit = (file: string): boolean => folderOf(file) !== 'unit';
const isRunnable = (file: string): boolean => isTest(file) && FOLDERS.some(({ name }) => name === folderOf(file));

function editedTestsOf({ files }: Commit): readonly string[] {
  return files.filter(({ status, path }) => status === 'M' && isTest(path)).map(({ path }) => path);
}

function isEligible(commit: Commit): boolean {
  return (
    commit.files.length <= COMMIT_FILES_MAX &&
    commit.files.some(({ path }) => SOURCE.test(path)) &&
    editedTestsOf(commit).some((file) => isOutsideUnit(file) && folderOf(file) !== 'windows')
  );
}

function readModules(ref: string): ReadonlyMap<string, string> {
  const entries = [...git('ls-tree', '-r', ref).matchAll(MODULE_ENTRY)];
  const input = entries.map(([, id]) => id).join('\n');
  const blobs = execFileSync('git', ['cat-file', '--batch=%(objectsize)'], { input, maxBuffer: Infinity });
  const modules = new Map<string, string>();
  let offset = 0;
  for (const [, , path = ''] of entries) {
    const start = blobs.indexOf('\n', offset) + 1;
    const end = start + Number(blobs.toString('utf8', offset, start));
    modules.set(path, blobs.toString('utf8', start, end));
    offset = end + 1;
  }
  return modules;
}

/** Selects tests from the commit's source changes, with the tests and the history of its parent. */
function replay(commit: Commit) {
  const parent = `${commit.id}^`;
  const sources = readModules(parent);
  const paths = new Set(commit.files.flatMap(({ path, formerPath }) => [path, formerPath]));
  const files = [...paths].filter((path) => SOURCE.test(path));
  const lines = readChangedLines(parent, commit.id, '--', ...files);
  const ranked = [...rankTests(sources, { files, lines }, followRenames(readCommits(parent)))];
  const declarationsOf = (file: string) =>
    parseDeclarations(file, (sources.get(file) ?? '').replaceAll(FORMER_FLAG, ''));
  const partOf = (file: string) => changedPartOf(declarationsOf(file));
  const secondsOf = (file: string): number => estimateSeconds(file, declarationsOf(file), partOf(file));
  const picked = pickWithinBudget(
    new Map(ranked.filter(([file]) => isRunnable(file))),
    secondsOf,
    CHANGED_BUDGET_SECONDS,
  );
  const edited = editedTestsOf(commit).map((file) => ({
    file,
    isPicked: picked.includes(file),
    isPartial: partOf(file).titles.length > 0,
  }));
  for (const { file, isPicked } of edited) console.log(`${commit.id.slice(0, 9)} ${isPicked ? '✔' : '✖'} ${file}`);
  return { edited, files: picked.length, seconds: sum(picked.map(secondsOf)) };
}

process.chdir(ROOT);
const commits = readCommits(process.argv[2] ?? 'HEAD')
  .filter(isEligible)
  .filter((_, index) => index % STRIDE === 0)
  .slice(0, COMMITS);
if (commits.length < COMMITS) throw new Error('The history is too short. Run: git fetch --unshallow');
const results = commits.map(replay);

function printRecall(label: string, includes: (file: string) => boolean): void {
  const tests = results.flatMap(({ edited }) => edited).filter(({ file }) => includes(file));
  const picked = tests.filter(({ isPicked }) => isPicked);
  const partial = picked.filter(({ isPartial }) => isPartial);
  if (tests.length > 0)
    console.log(`${label}: ${picked.length} of ${tests.length} picked, ${partial.length} without their full tier`);
}

console.log();
for (const { name } of FOLDERS) printRecall(name, (file) => folderOf(file) === name);
printRecall('Outside unit', isOutsideUnit);
const medianOf = (key: 'files' | 'seconds'): number => median(results.map((result) => result[key]));
console.log(`Median: ${medianOf('files')} files, an estimated ${medianOf('seconds')} s of processor time`);
