/** Runs one test file or a group of files in a process, and measures it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { TIMEOUT } from '../patience.ts';
import { namespacePrefix } from '../provide/namespaces.ts';
import { DECLARED_NEEDS, type Need } from '../provide/need.ts';
import { END_OF_FILE, START_OF_FILE } from './groups.ts';
import { CACHE, ROOT } from './project.ts';
import { type Part, titlePattern, WHOLE } from './tiers.ts';

export interface Timing {
  readonly wallSeconds: number;
  /** User and system time, including child processes that were waited for. Not measured on Windows. */
  readonly cpuSeconds: number | undefined;
}

export interface FileResult extends Timing {
  readonly ok: boolean;
  /** The reporter's output without its summary. */
  readonly output: string;
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
  readonly skips: readonly { readonly title: string; readonly reason: string }[];
}

export interface GroupResult extends FileResult {
  /** The duration of each file that passed. */
  readonly secondsByFile: ReadonlyMap<string, number>;
}

export interface RunOptions {
  /** Only the tests that match one of these run. They cannot be combined with a part whose mode is `only`. */
  readonly namePatterns?: readonly RegExp[] | undefined;
  /** The folder into which V8 writes its coverage. */
  readonly coverageDir?: string | undefined;
}

interface ProcessOptions extends RunOptions {
  readonly lowPriority?: boolean | undefined;
  readonly needs?: readonly Need[];
}

export interface FileOptions extends ProcessOptions {
  readonly part?: Part | undefined;
}

export interface GroupOptions extends ProcessOptions {
  readonly partOf?: (file: string) => Part;
}

interface Filter {
  /** Patterns of the tests to run. Without any, all tests run. */
  readonly only: readonly (string | RegExp)[];
  /** Titles of the tests to leave out. */
  readonly except: readonly string[];
  /** Titles that must appear in the output. */
  readonly expected: readonly string[];
}

const ENV = {
  // Read on import, because the Vite build that precedes the tests sets it in this process.
  NODE_ENV: process.env['NODE_ENV'],
  NODE_TEST_CONTEXT: undefined,
  // Node 24.2 warns about type stripping on stderr, which some tests compare.
  ...(process.versions.node.startsWith('24.2.') && { NODE_NO_WARNINGS: '1' }),
  // The default folder of macOS is behind a link, and takes half of the 103 bytes that a socket's path may have.
  ...(process.platform === 'darwin' && { TMPDIR: '/private/tmp' }),
  // A member starts twice as fast from the bundle as from source, and faster still with Node's compile cache.
  TEST_LAUNCHER: join(ROOT, 'dist/main/cli.js'),
  NODE_COMPILE_CACHE: join(CACHE, 'compiled'),
};
const SEED = new URL('../seed.ts', import.meta.url).href;
const TEST_CONTEXT = new URL('test-context.ts', import.meta.url).href;
const IS_AMERICAN = new Intl.NumberFormat().resolvedOptions().locale === 'en-US';
const DEFAULT_LOCALE = new URL('../default-locale.ts', import.meta.url).href;
const GROUP_ENTRY = join(import.meta.dirname, 'group-entry.ts');
/** Simulations allocate many short-lived objects; this saves a tenth of their time. */
const LARGE_YOUNG_GENERATION = '--max-semi-space-size=64';
const PASSED_SUITE = /^✔ (.+) \(([\d.]+)ms\)$/gm;
const SKIPPED_TEST = /^ *﹣ (.+) \([\d.]+ms\) # (.+)$/gm;
const SUMMARY_LINE = /^ℹ (?:tests|suites|pass|fail|skipped|cancelled|todo|duration_ms) [\d.]+$/;
/** Node does not report a child's CPU time. The shell's `times` does, here on file descriptor 3. */
const TIMED = ['sh', '-c', '"$@" 3>&-; code=$?; times >&3; exit $code', 'sh'];

export function runFile(file: string, options: FileOptions = {}): Promise<FileResult> {
  const { part = WHOLE, namePatterns } = options;
  const expected = titlesOf(part, 'only');
  return run(
    [file],
    { only: namePatterns ?? expected.map(exactPattern), except: titlesOf(part, 'except'), expected },
    options,
  );
}

/** Runs the files one after another in one process. */
export async function runGroup(files: readonly string[], options: GroupOptions = {}): Promise<GroupResult> {
  const result = await run([GROUP_ENTRY, ...files], groupFilter(files, options), options);
  const lines = result.output.split('\n').filter((line) => !line.includes(START_OF_FILE));
  const kept = lines.filter((line) => !line.startsWith(`✔ ${END_OF_FILE} (`));
  const ended = lines.length - kept.length;
  const output = kept.join('\n');
  return {
    ...result,
    // A file that exits the process must not hide the files after it. Node 24.2 exits with 0 if a file cannot load.
    ok: result.ok && ended === files.length && !/^✖ /m.test(output),
    output,
    passed: Math.max(result.passed - ended, 0),
    secondsByFile: new Map(
      [...output.matchAll(PASSED_SUITE)].map(([, file = '', ms]) => [file, Math.round(Number(ms) / 100) / 10]),
    ),
  };
}

/** Each file is a suite. Node matches a pattern with a test's title, also with the names of its suites in front. */
function groupFilter(files: readonly string[], { partOf = () => WHOLE, namePatterns }: GroupOptions): Filter {
  const anyFile = `(?:${files.map(titlePattern).join('|')})`;
  const ignoringFileName = ({ source, flags }: RegExp) =>
    new RegExp(`^(?:${anyFile} |(?!${anyFile})).*(?:${source})`, flags);
  const patternOf = (file: string): string => {
    const { mode, titles } = partOf(file);
    if (mode === 'except') return exactPattern(file);
    return `^${titlePattern(file)} (?:.* )?(?:${titles.map(titlePattern).join('|')})$`;
  };
  return {
    only: [START_OF_FILE, END_OF_FILE, ...(namePatterns?.map(ignoringFileName) ?? files.map(patternOf))],
    except: files.flatMap((file) => titlesOf(partOf(file), 'except').map((title) => `${file} ${title}`)),
    expected: files.flatMap((file) => titlesOf(partOf(file), 'only')),
  };
}

function titlesOf(part: Part, mode: Part['mode']): readonly string[] {
  return part.mode === mode ? part.titles : [];
}

function exactPattern(title: string): string {
  return `^${titlePattern(title)}$`;
}

async function run(files: readonly string[], filter: Filter, options: ProcessOptions): Promise<FileResult> {
  const { lowPriority, needs = [], coverageDir } = options;
  const [program = '', ...args] = [
    ...(process.platform === 'win32' ? [] : [...TIMED, ...(lowPriority ? ['nice'] : [])]),
    ...(needs.includes('namespaces') ? namespacePrefix() : []),
    process.execPath,
    '--test-reporter=spec',
    `--test-timeout=${TIMEOUT.timeout}`,
    `--import=${TEST_CONTEXT}`,
    ...(lowPriority ? [LARGE_YOUNG_GENERATION] : []),
    ...(files.some((file) => readFileSync(file, 'utf8').includes('fast-check')) ? ['--import', SEED] : []),
    ...(IS_AMERICAN ? [] : ['--import', DEFAULT_LOCALE]),
    ...filter.only.map((pattern) => `--test-name-pattern=${String(pattern)}`),
    ...filter.except.map((title) => `--test-skip-pattern=${exactPattern(title)}`),
    ...files,
  ];
  const startMs = performance.now();
  // V8's coverage of cached code is imprecise.
  const coverage = coverageDir === undefined ? {} : { NODE_V8_COVERAGE: coverageDir, NODE_COMPILE_CACHE: undefined };
  const env = { ...process.env, ...ENV, ...coverage, [DECLARED_NEEDS]: needs.join() };
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  const [[code], times] = await Promise.all([
    once(child, 'close'),
    child.stdio[3] instanceof Readable ? text(child.stdio[3]) : '',
  ]);

  const count = (kind: string): number => Number(new RegExp(`^ℹ ${kind} (\\d+)$`, 'm').exec(output)?.[1] ?? 0);
  const lines = output.split('\n').filter((line) => line !== '' && !SUMMARY_LINE.test(line));
  const unmatched = filter.expected.filter((title) => !new RegExp(titlePattern(title)).test(output));
  const failed = count('fail') + count('cancelled');
  return {
    ok: code === 0 && failed === 0 && unmatched.length === 0,
    output: [...lines, ...unmatched.map((title) => `✖ a declared test did not run: ${title}`)].join('\n'),
    passed: count('pass'),
    failed,
    skipped: count('skipped') + count('todo'),
    skips: [...output.matchAll(SKIPPED_TEST)].map(([, title = '', reason = '']) => ({ title, reason })),
    wallSeconds: Math.round((performance.now() - startMs) / 100) / 10,
    cpuSeconds: parseTimes(times),
  };
}

/** Sums the output of `times`, such as `0m1.25s 0m0.10s`. */
function parseTimes(times: string): number | undefined {
  if (times === '') return undefined;
  let total = 0;
  for (const [, minutes, seconds = ''] of times.matchAll(/(\d+)m([\d.,]+)s/g))
    total += Number(minutes) * 60 + Number(seconds.replace(',', '.'));
  return Math.round(total * 10) / 10;
}
