/** Runs one test file or a group of files in a process, and measures it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { testTimeoutMs } from '../patience.ts';
import { namespacePrefix } from '../provide/namespaces.ts';
import { DECLARED_NEEDS, type Need } from '../provide/need.ts';
import type { Outcome } from './event-reporter.ts';
import { END_OF_FILE, START_OF_FILE } from './groups.ts';
import { CACHE, ROOT } from './project.ts';
import { type Part, titlePattern, WHOLE } from './tiers.ts';
import { Transcript } from './transcript.ts';

export interface Timing {
  readonly wallSeconds: number;
  /** User and system time, including child processes that were waited for. Not measured on Windows. */
  readonly cpuSeconds: number | undefined;
}

export interface FileResult extends Timing {
  readonly ok: boolean;
  /** The tests with their output, followed by the errors. */
  readonly output: string;
  readonly errors: readonly string[];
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
  /** Receives a test's error as soon as the test fails. Default: `console.log`. */
  readonly onFailure?: (text: string) => void;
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
  /** The titles that must run in a file. */
  readonly expectedIn: (file: string) => readonly string[];
}

const ENV = {
  // Read on import, because the Vite build that precedes the tests sets it in this process.
  NODE_ENV: process.env['NODE_ENV'],
  NODE_TEST_CONTEXT: undefined,
  // The default folder of macOS is behind a link, and takes half of the 103 bytes that a socket's path may have.
  ...(process.platform === 'darwin' && { TMPDIR: '/private/tmp' }),
  // A member starts twice as fast from the bundle as from source, and faster still with Node's compile cache.
  TEST_LAUNCHER: join(ROOT, 'dist/main/cli.js'),
  NODE_COMPILE_CACHE: join(CACHE, 'compiled'),
};
const SEED = new URL('../seed.ts', import.meta.url).href;
const REPORTER = new URL('event-reporter.ts', import.meta.url).href;
const IS_AMERICAN = new Intl.NumberFormat().resolvedOptions().locale === 'en-US';
const DEFAULT_LOCALE = new URL('../default-locale.ts', import.meta.url).href;
const GROUP_ENTRY = join(import.meta.dirname, 'group-entry.ts');
/** Simulations and members allocate many short-lived objects; this saves about a tenth of their time. */
const LARGE_YOUNG_GENERATION = '--max-semi-space-size=64';
/** Node does not report a child's CPU time. The shell's `times` does, here on file descriptor 3. */
const TIMED = ['sh', '-c', '"$@" 3>&-; code=$?; times >&3; exit $code', 'sh'];

export async function runFile(file: string, options: FileOptions = {}): Promise<FileResult> {
  const { part = WHOLE, namePatterns } = options;
  const expected = titlesOf(part, 'only');
  const only = namePatterns ?? expected.map(exactPattern);
  const { result } = await run(
    [],
    [file],
    { only, except: titlesOf(part, 'except'), expectedIn: () => expected },
    options,
  );
  return result;
}

/** Runs the files one after another in one process. */
export async function runGroup(files: readonly string[], options: GroupOptions = {}): Promise<GroupResult> {
  const { result, transcript } = await run([GROUP_ENTRY], files, groupFilter(files, options), options);
  const passedFiles = transcript.outcomes.filter(({ type, title, file }) => type === 'passed' && title === file);
  return {
    ...result,
    ok: result.ok && transcript.endedFiles === files.length,
    secondsByFile: new Map(passedFiles.map(({ file, ms }) => [file, Math.round(ms / 100) / 10])),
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
    expectedIn: (file) => titlesOf(partOf(file), 'only'),
  };
}

function titlesOf(part: Part, mode: Part['mode']): readonly string[] {
  return part.mode === mode ? part.titles : [];
}

function exactPattern(title: string): string {
  return `^${titlePattern(title)}$`;
}

async function run(
  entry: readonly string[],
  files: readonly string[],
  filter: Filter,
  options: ProcessOptions,
): Promise<{ readonly result: FileResult; readonly transcript: Transcript }> {
  const { lowPriority = false, needs = [], coverageDir, onFailure = console.log } = options;
  const [program = '', ...args] = [
    ...(process.platform === 'win32' ? [] : [...TIMED, ...(lowPriority ? ['nice'] : [])]),
    ...(needs.includes('namespaces') ? namespacePrefix() : []),
    process.execPath,
    `--test-reporter=${REPORTER}`,
    `--test-timeout=${testTimeoutMs(lowPriority)}`,
    LARGE_YOUNG_GENERATION,
    ...(files.some((file) => readFileSync(file, 'utf8').includes('fast-check')) ? ['--import', SEED] : []),
    ...(IS_AMERICAN ? [] : ['--import', DEFAULT_LOCALE]),
    ...filter.only.map((pattern) => `--test-name-pattern=${String(pattern)}`),
    ...filter.except.map((title) => `--test-skip-pattern=${exactPattern(title)}`),
    ...entry,
    ...files,
  ];
  const startMs = performance.now();
  // V8's coverage of cached code is imprecise.
  const coverage = coverageDir === undefined ? {} : { NODE_V8_COVERAGE: coverageDir, NODE_COMPILE_CACHE: undefined };
  const env = { ...process.env, ...ENV, ...coverage, [DECLARED_NEEDS]: needs.join() };
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
  const transcript = new Transcript(files, onFailure);
  for (const stream of [child.stdout, child.stderr]) if (stream !== null) readLines(stream, transcript);
  const [[code], times] = await Promise.all([
    once(child, 'close'),
    child.stdio[3] instanceof Readable ? text(child.stdio[3]) : '',
  ]);

  const { outcomes } = transcript;
  const count = (type: Outcome['type']): number => outcomes.filter((one) => one.type === type && !one.isSuite).length;
  const gaps = findGaps(files, filter, transcript);
  const errors = [...transcript.failures, ...gaps];
  const result = {
    ok: code === 0 && transcript.ok === true && gaps.length === 0 && outcomes.every(({ type }) => type !== 'failed'),
    output: [...transcript.lines, ...errors].join('\n'),
    errors,
    passed: count('passed'),
    failed: count('failed'),
    skipped: count('skipped'),
    skips: outcomes
      .filter(({ type }) => type === 'skipped')
      .map(({ title, detail = '' }) => ({ title, reason: detail })),
    wallSeconds: Math.round((performance.now() - startMs) / 100) / 10,
    cpuSeconds: parseTimes(times),
  };
  return { result, transcript };
}

/** `node:readline` would also split at U+2028, which JSON does not escape. */
function readLines(stream: Readable, transcript: Transcript): void {
  let rest = '';
  stream.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) transcript.read(line);
  });
  stream.on('end', () => transcript.read(rest));
}

/** Describes what should have run and did not. */
function findGaps(files: readonly string[], { expectedIn }: Filter, { ok, outcomes }: Transcript): readonly string[] {
  if (ok === undefined) return ['✖ the process exited before its tests ended, or has no tests'];
  return files.flatMap((file) =>
    expectedIn(file)
      .filter((title) => !outcomes.some((one) => one.file === file && new RegExp(exactPattern(title)).test(one.title)))
      .map((title) => `✖ ${file}: a declared test did not run: ${title}`),
  );
}

/** Sums the output of `times`, such as `0m1.25s 0m0.10s`. */
function parseTimes(times: string): number | undefined {
  if (times === '') return undefined;
  let total = 0;
  for (const [, minutes, seconds = ''] of times.matchAll(/(\d+)m([\d.,]+)s/g))
    total += Number(minutes) * 60 + Number(seconds.replace(',', '.'));
  return Math.round(total * 10) / 10;
}
