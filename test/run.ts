/**
 * `npm test`: everything, tier by tier. It provides what it needs (Chromium, Xvfb,
 * a real Electron) or says in one line what is missing, and never skips in silence.
 *
 *     node test/run.ts [tier …]
 */
import { spawn } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
import { build, DESKTOP_APP } from '../main/scripts/build.ts';
import { provideAll } from './provide/index.ts';

interface Tier {
  readonly name: string;
  readonly files: string;
  /** Test files at once: more than cores where they mostly wait. Each has its own ports, folders, displays and namespaces. */
  readonly atOnce: number;
  /** Files that take longest, begun before the others: at the end all hands have work. */
  readonly long?: readonly string[];
  /** Files that run one by one behind the others: what they measure another would spoil, or they it. */
  readonly alone?: readonly string[];
  readonly needsProvisions: boolean;
  /** It only calculates, in time of its own: real processes beside it get the processor first, and are not late for each other. */
  readonly givesWay?: boolean;
}

const TIERS: readonly Tier[] = [
  { name: 'unit', files: 'test/unit/**/*.test.ts', atOnce: 2, needsProvisions: false },
  { name: 'property', files: 'test/property/**/*.test.ts', atOnce: 2, needsProvisions: false, givesWay: true },
  { name: 'contract', files: 'test/contract/**/*.test.ts', atOnce: 2, needsProvisions: false },
  { name: 'scenarios', files: 'test/scenarios/**/*.test.ts', atOnce: 2, needsProvisions: false, givesWay: true },
  { name: 'sim', files: 'test/sim/**/*.test.ts', atOnce: 2, needsProvisions: false, givesWay: true },
  {
    name: 'cluster',
    files: 'test/cluster/**/*.test.ts',
    atOnce: 3,
    needsProvisions: true,
    long: ['copies', 'departures', 'subnets', 'ring-change'],
    alone: ['flooding-peer', 'large-team'],
  },
  {
    name: 'e2e',
    files: 'test/e2e/**/*.test.ts',
    atOnce: 3,
    needsProvisions: true,
    long: ['installing', 'states', 'trust', 'screens', 'electron-shell', 'doctor', 'transfer', 'packed-app'],
  },
];

/** Members start with half the work as built, and with less again when what Node compiled is kept. */
const ENV = {
  ...process.env,
  TEST_LAUNCHER: join(DESKTOP_APP, 'cli.js'),
  NODE_COMPILE_CACHE: join(import.meta.dirname, '../.cache/compiled'),
};

const SEED = new URL('./seed.ts', import.meta.url).href;

const SUMMARY = /^ℹ (tests|suites|pass|fail|skipped|cancelled|todo|duration_ms) ([\d.]+)$/;

interface Totals {
  passed: number;
  failed: number;
  skipped: number;
  /** Files that did not end with 0. */
  readonly broken: string[];
}

async function main(): Promise<number> {
  const wanted = process.argv.slice(2);
  const unknown = wanted.filter((name) => !TIERS.some((tier) => tier.name === name));
  if (unknown.length > 0) {
    console.error(`no such tier: ${unknown.join(', ')}; there are ${TIERS.map(({ name }) => name).join(', ')}`);
    return 1;
  }
  const tiers = TIERS.filter(({ name }) => wanted.length === 0 || wanted.includes(name));
  const hasWindows = tiers.some(({ needsProvisions }) => needsProvisions);
  await build(hasWindows ? {} : { only: ['main'] });
  if (hasWindows) await provideAll();
  const totals: Totals = { passed: 0, failed: 0, skipped: 0, broken: [] };
  // Real processes mostly wait, and the other tiers mostly calculate: side by side they take less time.
  const waiting = tiers.filter(({ needsProvisions }) => needsProvisions);
  const calculating = tiers.filter(({ needsProvisions }) => !needsProvisions);
  await Promise.all(
    [calculating, waiting].map(async (some) => {
      for (const tier of some) await runTier(tier, totals);
    }),
  );
  for (const file of totals.broken) console.log(`✖ ${file}`);
  console.log(`\n${totals.passed} passed, ${totals.failed} failed, ${totals.skipped} skipped`);
  return totals.broken.length > 0 || totals.failed > 0 || totals.passed === 0 ? 1 : 0;
}

async function runTier(
  { name, files: pattern, atOnce, long = [], alone = [], givesWay = false }: Tier,
  totals: Totals,
): Promise<void> {
  const files = globSync(pattern).sort();
  if (files.length === 0) throw new Error(`the tier ${name} has no tests`);
  const called = (names: readonly string[]): readonly string[] => names.map((one) => pattern.replace('**/*', one));
  const first = called(long);
  const last = called(alone);
  const strangers = [...first, ...last].filter((file) => !files.includes(file));
  if (strangers.length > 0) throw new Error(`the tier ${name} has no ${strangers.join(', ')}`);
  console.log(`\n# ${name}: ${files.length} files`);
  const beganMs = performance.now();
  const run = (file: string): Promise<void> => runFile(file, totals, givesWay);
  await eachOf([...first, ...files.filter((file) => !first.includes(file) && !last.includes(file))], atOnce, run);
  await eachOf(last, 1, run);
  console.log(`# ${name}: ${seconds(beganMs)}`);
}

async function eachOf(files: readonly string[], atOnce: number, run: (file: string) => Promise<void>): Promise<void> {
  const left = [...files];
  const hand = async (): Promise<void> => {
    for (let file = left.shift(); file !== undefined; file = left.shift()) await run(file);
  };
  await Promise.all(Array.from({ length: atOnce }, hand));
}

/** In a process of its own. What it says is shown when it has ended, so that two do not mix. */
function runFile(file: string, totals: Totals, givesWay: boolean): Promise<void> {
  const beganMs = performance.now();
  const seeding = readFileSync(file, 'utf8').includes('fast-check') ? ['--import', SEED] : [];
  const child = spawn(process.execPath, ['--test-reporter=spec', ...seeding, file], {
    env: ENV,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  if (givesWay && child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (said += text));
  return new Promise((resolve) => {
    child.once('close', (code) => {
      if (code !== 0) totals.broken.push(file);
      const lines = said.split('\n').filter((line) => line !== '' && !isSummary(line, totals));
      console.log(`${lines.join('\n')}\n${code === 0 ? '' : '✖ '}${file}: ${seconds(beganMs)}`);
      resolve();
    });
  });
}

/** Counts what it says. */
function isSummary(line: string, totals: Totals): boolean {
  const [, kind, number] = SUMMARY.exec(line) ?? [];
  if (kind === 'pass') totals.passed += Number(number);
  if (kind === 'fail' || kind === 'cancelled') totals.failed += Number(number);
  if (kind === 'skipped' || kind === 'todo') totals.skipped += Number(number);
  return kind !== undefined;
}

function seconds(sinceMs: number): string {
  return `${((performance.now() - sinceMs) / 1_000).toFixed(1)} s`;
}

process.exitCode = await main();
