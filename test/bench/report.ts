/**
 * `npm run bench -- report [NAME…]` runs the named benchmarks of `report/runs.ts`, or all short ones, and writes their
 * tables into docs/benchmarks.md and the README. `short`, `long` and `counts` each name all benchmarks of that kind.
 * Options after the names go to each benchmark. The pages are written after each benchmark.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, release, tmpdir, totalmem, type } from 'node:os';
import { join } from 'node:path';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { isFromOtherMachine, readResults, readTables, saveResults } from './report/pages.ts';
import { RUNS, tablesOf, type Run } from './report/runs.ts';
import { figure, type Table, TABLES_FILE } from './results.ts';

const KILOHERTZ_MAX = '/sys/devices/system/cpu/cpu0/cpufreq/cpuinfo_max_freq';
const CPU_INFO = '/proc/cpuinfo';

/** Node reports Linux's current clock, which differs between runs, and 0 in a virtual machine. */
function megahertz(): number {
  if (existsSync(KILOHERTZ_MAX)) return Number(readFileSync(KILOHERTZ_MAX, 'utf8')) / 1_000;
  const fixed = existsSync(CPU_INFO) ? /^cpu MHz\s*: (.+)$/m.exec(readFileSync(CPU_INFO, 'utf8'))?.[1] : undefined;
  return Number(fixed ?? cpus()[0]?.speed ?? 0);
}

function describeMachine(): string {
  const [cpu] = cpus();
  return [
    `${cpu?.model.replaceAll(/\((?:R|TM)\)/g, '').trim()} at ${figure(megahertz())} MHz`,
    `${availableParallelism()} cores`,
    `${figure(totalmem() / 2 ** 30)} GiB`,
    `${type()} ${release().split('.', 2).join('.')}`,
    `Node ${process.versions.node}`,
  ].join(', ');
}

function lacksFigure(table: Table): boolean {
  return /\bNaN\b|\bundefined\b/.test(JSON.stringify(table));
}

/** @returns why the run failed, or `undefined` once its tables are saved. */
async function measure(run: Run, options: readonly string[], machine: string): Promise<string | undefined> {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-report-'));
  const file = join(dir, 'tables.jsonl');
  writeFileSync(file, '');
  try {
    const [script = '', ...args] = run.command.split(' ');
    const child = spawn(process.execPath, [join(PROJECT_ROOT, 'test', script, 'run.ts'), ...args, ...options], {
      cwd: PROJECT_ROOT,
      stdio: 'inherit',
      env: { ...process.env, ...run.env, [TABLES_FILE]: file, TEST_LAUNCHER: join(PROJECT_ROOT, 'dist/main/cli.js') },
    });
    await once(child, 'exit');
    if (child.exitCode !== 0) return child.signalCode ?? `exit code ${child.exitCode}`;
    const tables = readTables(file).filter(({ name }) => tablesOf(run).includes(name));
    if (new Set(tables.map(({ name }) => name)).size < tablesOf(run).length) return 'a table is missing';
    if (tables.some(lacksFigure)) return 'a figure is missing';
    saveResults(tables.map((table) => (run.kind === 'counts' ? table : { ...table, machine })));
    return undefined;
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

async function main(args: readonly string[]): Promise<number> {
  const firstOption = args.findIndex((word, at) => at > 0 && word.startsWith('--'));
  const names = firstOption < 0 ? args : args.slice(0, firstOption);
  const options = args.slice(names.length);
  const runsOf = (word: string): Run[] => RUNS.filter(({ name, kind }) => word === name || word === kind);
  const unknown = names.find((name) => runsOf(name).length === 0);
  if (unknown !== undefined) {
    console.error(`The report has no benchmark "${unknown}". It has: ${RUNS.map(({ name }) => name).join(', ')}`);
    return 1;
  }
  const runs = new Set(names.flatMap(runsOf));
  const machine = describeMachine();
  const failures: string[] = [];
  console.error(`Machine: ${machine}`);
  await build();
  for (const run of runs) {
    console.error(`\n# ${run.name} (about ${run.minutes} min): ${[run.command, ...options].join(' ')}`);
    const beganMs = performance.now();
    const failure = await measure(run, options, machine);
    if (failure !== undefined) failures.push(`${run.name} (${failure})`);
    console.error(`# ${run.name}: ${failure ?? 'written'} after ${figure((performance.now() - beganMs) / 1_000)} s`);
  }
  const results = readResults();
  const others = [...results.values()].filter((result) => isFromOtherMachine(result, results));
  if (others.length > 0)
    console.error(`\nLabelled as from another machine: ${others.map(({ name }) => name).join(', ')}`);
  if (failures.length > 0) console.error(`\nFailed: ${failures.join(', ')}`);
  return failures.length > 0 ? 1 : 0;
}

process.exitCode = await main(process.argv.length > 2 ? process.argv.slice(2) : ['short']);
