/**
 * The test runner. It installs what the tests need (Chromium, Xvfb, Electron) or reports what is missing, and its
 * summary lists everything that it left out.
 *
 *     npm test                 every tier, without the slow files in runner/plan.ts
 *     npm run test:full        everything
 *     npm run test:changed     the tests affected by the changes since `main`, or since `--base REF`
 *
 * Further arguments limit the run to tiers, folders or files: `npm test -- unit test/e2e/tables/table.test.ts`.
 */
import { parseArgs } from 'node:util';
import { build } from '../main/scripts/build.ts';
import { provideAll } from './provide/index.ts';
import { groupFiles } from './runner/groups.ts';
import { CONCURRENCY, SERIAL, type Tier, TIERS } from './runner/plan.ts';
import { runPool } from './runner/pool.ts';
import { ROOT, updateCache } from './runner/project.ts';
import { type FileResult, runFile, runGroup, type Timing } from './runner/run-file.ts';
import {
  estimateTiming,
  findTests,
  selectChanged,
  selectFull,
  type Selection,
  selectQuick,
  timingKey,
  TIMINGS_FILE,
} from './runner/selection.ts';

const SLOWEST_LISTED = 10;

const results = new Map<string, FileResult>();
const timings = new Map<string, Timing>();

async function main(): Promise<boolean> {
  process.chdir(ROOT);
  const selection = select();
  const tiers = TIERS.filter((tier) => filesOf(tier, selection).length > 0);
  const waiting = tiers.filter(({ usesProcesses }) => usesProcesses);
  const computing = tiers.filter(({ usesProcesses }) => !usesProcesses);
  if (tiers.length > 0) await build(waiting.length > 0 ? {} : { only: ['main'] });
  if (waiting.length > 0) await provideAll();
  // Tiers with real processes mostly wait and the others mostly compute, so the two queues run side by side.
  const queueOf = (group: readonly Tier[]) => group.flatMap((tier) => runsOf(tier, selection)).values();
  const waitingRuns = queueOf(waiting);
  await Promise.all([
    runPool(queueOf(computing), CONCURRENCY.computing, (run) => run()).then(() =>
      runPool(waitingRuns, CONCURRENCY.afterComputing, (run) => run()),
    ),
    runPool(waitingRuns, CONCURRENCY.waiting, (run) => run()),
  ]);
  for (const tier of tiers)
    for (const file of filesOf(tier, selection)) if (SERIAL.includes(file)) await runAlone(file, tier, selection);
  return summarize(selection);
}

function select(): Selection {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      full: { type: 'boolean' },
      changed: { type: 'boolean' },
      base: { type: 'string', default: 'refs/heads/main' },
    },
  });
  const tests = findTests(positionals);
  if (values.changed) return selectChanged(tests, values.base);
  return values.full ? selectFull(tests) : selectQuick(tests, positionals);
}

function filesOf({ name }: Tier, { files }: Selection): readonly string[] {
  return files.filter((file) => file.startsWith(`test/${name}/`));
}

/** One function for each process that runs files of the tier, except those in `SERIAL`. */
function runsOf(tier: Tier, selection: Selection): readonly (() => Promise<void>)[] {
  const { shortened } = selection;
  const files = filesOf(tier, selection);
  const shared = selection.isGrouped && !tier.usesProcesses ? files.filter((file) => !(file in shortened)) : [];
  const alone = files.filter((file) => !shared.includes(file) && !SERIAL.includes(file));
  const secondsOf = (group: readonly string[]): number =>
    group.reduce((sum, file) => sum + estimateTiming(file, file in shortened).wallSeconds, 0);
  // Longest first, so that no long group runs alone at the end.
  const groups = [...groupFiles(shared), ...alone.map((file) => [file])].sort((a, b) => secondsOf(b) - secondsOf(a));
  return groups.map(
    (group) => () => (group.length === 1 ? runAlone(group[0] ?? '', tier, selection) : runTogether(group, tier)),
  );
}

async function runAlone(file: string, { lowPriority }: Tier, { shortened }: Selection): Promise<void> {
  const result = await runFile(file, { shortening: shortened[file], lowPriority });
  const { ok, wallSeconds, cpuSeconds } = result;
  if (ok) saveTiming(timingKey(file, file in shortened), { wallSeconds, cpuSeconds });
  report(file, result);
}

async function runTogether(files: readonly string[], { lowPriority }: Tier): Promise<void> {
  const result = await runGroup(files, lowPriority);
  for (const [file, wallSeconds] of result.secondsByFile) saveTiming(file, { wallSeconds, cpuSeconds: undefined });
  const broken = files.filter((file) => !result.secondsByFile.has(file));
  const group = `the group of ${files.length} files from ${files[0]}`;
  report(broken.length === 0 ? group : `${broken.join(', ')}, in ${group}`, result);
}

function saveTiming(key: string, timing: Timing): void {
  timings.set(key, timing);
  updateCache(TIMINGS_FILE, { [key]: timing });
}

function report(name: string, result: FileResult): void {
  results.set(name, result);
  console.log(`${result.output}\n${result.ok ? '' : '✖ '}${name}: ${formatTiming(result)}`);
}

function summarize({ omissions }: Selection): boolean {
  const slowest = [...timings].sort(([, a], [, b]) => b.wallSeconds - a.wallSeconds).slice(0, SLOWEST_LISTED);
  printList(
    `Slowest files (all timings are in .cache/${TIMINGS_FILE}):`,
    slowest.map(([file, timing]) => `${file}: ${formatTiming(timing)}`),
  );
  printList('Left to `npm run test:full`:', omissions);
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
