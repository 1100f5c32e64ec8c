/** Prints the progress of a run, and its summary. */
import { updateCache } from './project.ts';
import type { FileResult, Timing } from './run-file.ts';
import type { Omission } from './selection.ts';
import { TIMINGS_CACHE } from './timings.ts';

const SLOWEST_LISTED = 10;
/** Without `--verbose`, an omission names this many files or tests. */
const NAMES_LISTED = 3;
/** The summary repeats this much of a failed file's errors, because a CI service may keep only the end of a log. */
const ERROR_LINES_REPEATED = 25;

/** The outcome of one process. */
export interface Entry {
  readonly name: string;
  readonly folder: string;
  readonly files: readonly string[];
  readonly result: FileResult;
}

export interface Ending {
  /** Tests that this machine cannot run. */
  readonly unmet: readonly Omission[];
  /** Tests that belong to another run. */
  readonly unselected: readonly Omission[];
  readonly substitute: string | undefined;
  /** Whether an unmet need or a skipped test fails the run. */
  readonly isStrict: boolean;
}

export class Report {
  readonly #results = new Map<string, FileResult>();
  readonly #timings = new Map<string, Timing>();
  readonly #cpuSecondsByFolder = new Map<string, number>();
  readonly #files: number;
  readonly #isVerbose: boolean;
  #finishedFiles = 0;

  constructor(files: number, isVerbose: boolean) {
    this.#files = files;
    this.#isVerbose = isVerbose;
  }

  saveTiming(key: string, timing: Timing): void {
    this.#timings.set(key, timing);
    updateCache(TIMINGS_CACHE, { [key]: timing });
  }

  add({ name, folder, files, result }: Entry): void {
    this.#results.set(name, result);
    this.#finishedFiles += files.length;
    if (result.cpuSeconds !== undefined)
      this.#cpuSecondsByFolder.set(folder, (this.#cpuSecondsByFolder.get(folder) ?? 0) + result.cpuSeconds);
    if (this.#isVerbose || !result.ok) console.log(result.output);
    const progress = `${this.#finishedFiles}`.padStart(`${this.#files}`.length);
    console.log(`[${progress}/${this.#files}] ${result.ok ? '✔' : '✖'} ${name}: ${formatTiming(result)}`);
  }

  /** @returns whether the run has passed. */
  summarize({ unmet, unselected, substitute, isStrict }: Ending): boolean {
    const results = [...this.#results.values()];
    this.#printTimes();
    const skips = results.flatMap((result) => result.skips);
    const skipped = [...Map.groupBy(skips, ({ reason }) => reason)].map(([reason, tests]) => ({
      summary: `Skipped: ${reason}.`,
      names: tests.map(({ title }) => title),
    }));
    printList(
      'Left out:',
      [...unmet, ...skipped, ...unselected].flatMap((omission) => this.#describe(omission)),
    );
    if (substitute !== undefined) console.log(`\nThe desktop tests used a substitute: ${substitute}.`);
    const broken = [...this.#results].filter(([, { ok }]) => !ok);
    printList(
      'Failed files:',
      broken.flatMap(([name, { errors }]) => [`✖ ${name}`, ...firstLinesOf(errors)]),
    );
    const total = (kind: 'passed' | 'failed' | 'skipped'): number => results.reduce((sum, one) => sum + one[kind], 0);
    const isIncomplete = isStrict && unmet.length + total('skipped') > 0;
    if (isIncomplete) console.log('\n✖ With --provide, every selected test must run.');
    const isEmpty = results.length > 0 && total('passed') === 0;
    if (isEmpty && broken.length === 0) console.log('\n✖ No test ran.');
    console.log(`\n${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`);
    return broken.length === 0 && !isIncomplete && !isEmpty;
  }

  #describe({ summary, names, advice }: Omission): readonly string[] {
    const listed = this.#isVerbose ? names : names.slice(0, NAMES_LISTED);
    const rest = listed.length < names.length ? `, and ${names.length - listed.length} more` : '';
    return [summary, `  ${listed.join(', ')}${rest}`, ...(advice === undefined ? [] : [`  ${advice}`])];
  }

  #printTimes(): void {
    if (this.#isVerbose)
      printList(
        `Slowest files (all timings are in .cache/${TIMINGS_CACHE}):`,
        [...this.#timings]
          .sort(([, a], [, b]) => b.wallSeconds - a.wallSeconds)
          .slice(0, SLOWEST_LISTED)
          .map(([file, timing]) => `${file}: ${formatTiming(timing)}`),
      );
    const byFolder = [...this.#cpuSecondsByFolder];
    const cpuSeconds = byFolder.reduce((sum, [, seconds]) => sum + seconds, 0);
    const shares = byFolder.map(([name, seconds]) => `${name} ${seconds.toFixed(0)}`).join(', ');
    if (byFolder.length > 0) console.log(`\nProcessor time: ${cpuSeconds.toFixed(0)} s (${shares})`);
  }
}

function firstLinesOf(errors: readonly string[]): readonly string[] {
  const lines = errors.flatMap((error) => error.split('\n'));
  return lines.slice(0, ERROR_LINES_REPEATED).map((line) => `  ${line}`);
}

function printList(heading: string, lines: readonly string[]): void {
  if (lines.length > 0) console.log(['', heading, ...lines.map((line) => `  ${line}`)].join('\n'));
}

function formatTiming({ wallSeconds, cpuSeconds }: Timing): string {
  return `${wallSeconds.toFixed(1)} s${cpuSeconds === undefined ? '' : ` (CPU ${cpuSeconds.toFixed(1)} s)`}`;
}
