/**
 * The test runner. It installs what the tests need (Chromium, Xvfb, Electron) or reports what is missing, and its
 * summary lists everything that it left out.
 *
 *     npm test                 the quick tier
 *     npm run test:ci          the ci tier, which CI runs after the quick tier
 *     npm run test:full        everything
 *     npm run test:changed     the tests affected by the changes since `main`, or since `--base REF`
 *
 * Further arguments limit the run to folders or files: `npm test -- unit test/e2e/tables/table.test.ts`.
 */
import { parseArgs } from 'node:util';
import { build } from '../main/scripts/build.ts';
import { provideAll } from './provide/index.ts';
import { groupFiles, usesSharedTeam } from './runner/groups.ts';
import { CONCURRENCY, type Folder, FOLDERS } from './runner/plan.ts';
import { runPool } from './runner/pool.ts';
import { ROOT, updateCache } from './runner/project.ts';
import { type FileResult, runFile, runGroup, type Timing } from './runner/run-file.ts';
import {
  declarationsOf,
  estimateTiming,
  findTests,
  selectChanged,
  selectFull,
  type Selection,
  selectTier,
  timingKey,
  TIMINGS_FILE,
} from './runner/selection.ts';
import { WHOLE } from './runner/tiers.ts';

const SLOWEST_LISTED = 10;

const results = new Map<string, FileResult>();
const timings = new Map<string, Timing>();
const cpuSecondsByFolder = new Map<string, number>();

async function main(): Promise<boolean> {
  process.chdir(ROOT);
  const selection = select();
  const folders = FOLDERS.filter((folder) => filesOf(folder, selection).length > 0);
  const waiting = folders.filter(({ usesProcesses }) => usesProcesses);
  const computing = folders.filter(({ usesProcesses }) => !usesProcesses);
  if (folders.length > 0) await build(waiting.length > 0 ? {} : { only: ['main'] });
  if (waiting.length > 0) await provideAll();
  // Folders with real processes mostly wait and the others mostly compute, so the two queues run side by side.
  const queueOf = (group: readonly Folder[]) => group.flatMap((folder) => runsOf(folder, selection)).values();
  const waitingRuns = queueOf(waiting);
  await Promise.all([
    runPool(queueOf(computing), CONCURRENCY.computing, (run) => run()).then(() =>
      runPool(waitingRuns, CONCURRENCY.afterComputing, (run) => run()),
    ),
    runPool(waitingRuns, CONCURRENCY.waiting, (run) => run()),
  ]);
  for (const folder of folders)
    for (const file of filesOf(folder, selection)) if (isSerial(file)) await runAlone(file, folder, selection);
  return summarize(selection);
}

function select(): Selection {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      ci: { type: 'boolean' },
      full: { type: 'boolean' },
      changed: { type: 'boolean' },
      base: { type: 'string', default: 'refs/heads/main' },
    },
  });
  const tests = findTests(positionals);
  if (values.changed) return selectChanged(tests, values.base);
  return values.full ? selectFull(tests) : selectTier(tests, values.ci ? 'ci' : 'quick', positionals);
}

function filesOf({ name }: Folder, { parts }: Selection): readonly string[] {
  return [...parts.keys()].filter((file) => file.startsWith(`test/${name}/`));
}

function isSerial(file: string): boolean {
  return declarationsOf(file).flags.includes('serial');
}

/** One function for each process that runs files of the folder, except the `@serial` files. */
function runsOf(folder: Folder, selection: Selection): readonly (() => Promise<void>)[] {
  const partOf = (file: string) => selection.parts.get(file) ?? WHOLE;
  const files = filesOf(folder, selection);
  // Node filters a suite before its file is imported, so a group can leave out tests but cannot select them.
  const canShare = (file: string): boolean =>
    partOf(file).mode === 'except' && !isSerial(file) && (!folder.usesProcesses || usesSharedTeam(file));
  const shared = selection.isGrouped ? files.filter(canShare) : [];
  const alone = files.filter((file) => !shared.includes(file) && !isSerial(file));
  const secondsOf = (group: readonly string[]): number =>
    group.reduce((sum, file) => sum + estimateTiming(file, partOf(file)).wallSeconds, 0);
  // Longest first, so that no long group runs alone at the end.
  const groups = [...groupFiles(shared), ...alone.map((file) => [file])].sort((a, b) => secondsOf(b) - secondsOf(a));
  return groups.map(
    (group) => () =>
      group.length === 1 ? runAlone(group[0] ?? '', folder, selection) : runTogether(group, folder, selection),
  );
}

async function runAlone(file: string, folder: Folder, { parts }: Selection): Promise<void> {
  const part = parts.get(file) ?? WHOLE;
  const result = await runFile(file, { part, lowPriority: folder.lowPriority });
  const { ok, wallSeconds, cpuSeconds } = result;
  if (ok) saveTiming(timingKey(file, part), { wallSeconds, cpuSeconds });
  report(file, folder, result);
}

async function runTogether(files: readonly string[], folder: Folder, { parts }: Selection): Promise<void> {
  const result = await runGroup(files, folder.lowPriority, (file) => parts.get(file)?.titles ?? []);
  for (const [file, wallSeconds] of result.secondsByFile)
    saveTiming(timingKey(file, parts.get(file) ?? WHOLE), { wallSeconds, cpuSeconds: undefined });
  const broken = files.filter((file) => !result.secondsByFile.has(file));
  const group = `the group of ${files.length} files from ${files[0]}`;
  report(broken.length === 0 ? group : `${broken.join(', ')}, in ${group}`, folder, result);
}

function saveTiming(key: string, timing: Timing): void {
  timings.set(key, timing);
  updateCache(TIMINGS_FILE, { [key]: timing });
}

function report(name: string, folder: Folder, result: FileResult): void {
  results.set(name, result);
  if (result.cpuSeconds !== undefined)
    cpuSecondsByFolder.set(folder.name, (cpuSecondsByFolder.get(folder.name) ?? 0) + result.cpuSeconds);
  console.log(`${result.output}\n${result.ok ? '' : '✖ '}${name}: ${formatTiming(result)}`);
}

function summarize({ omissions }: Selection): boolean {
  printList('Left out:', omissions);
  const slowest = [...timings].sort(([, a], [, b]) => b.wallSeconds - a.wallSeconds).slice(0, SLOWEST_LISTED);
  printList(
    `Slowest files (all timings are in .cache/${TIMINGS_FILE}):`,
    slowest.map(([file, timing]) => `${file}: ${formatTiming(timing)}`),
  );
  const cpuSeconds = [...cpuSecondsByFolder.values()].reduce((sum, seconds) => sum + seconds, 0);
  printList(
    `Processor time of the tests, ${cpuSeconds.toFixed(0)} s in all:`,
    [...cpuSecondsByFolder].map(([name, seconds]) => `${name}: ${seconds.toFixed(0)} s`),
  );
  const broken = [...results].filter(([, { ok }]) => !ok).map(([file]) => `✖ ${file}`);
  printList('Failed files:', broken);
  const total = (kind: 'passed' | 'failed' | 'skipped'): number =>
    [...results.values()].reduce((sum, result) => sum + result[kind], 0);
  console.log(`\n${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`);
  return broken.length === 0 && (results.size === 0 || total('passed') > 0);
}

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(['', heading, ...lines.map((line) => `  ${line}`)].join('\n'));
}

function formatTiming({ wallSeconds, cpuSeconds }: Timing): string {
  return `${wallSeconds.toFixed(1)} s${cpuSeconds === undefined ? '' : ` (CPU ${cpuSeconds.toFixed(1)} s)`}`;
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
