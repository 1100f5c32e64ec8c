/** Collects the events and the output of one test process. */
import { EVENT_PREFIX, type Outcome, type RunEvent } from './event-reporter.ts';
import { END_OF_FILE, START_OF_FILE } from './groups.ts';

const SYMBOLS = { passed: '✔', failed: '✖', skipped: '﹣' };

export class Transcript {
  /** The tests and suites that have ended, without the steps that a group adds. */
  readonly outcomes: (Outcome & { readonly file: string })[] = [];
  /** The files of a group that have run to their end. */
  endedFiles = 0;
  /** Node's verdict. It is missing if the process exits early. */
  ok: boolean | undefined;
  readonly #lines: string[] = [];
  readonly #failures: string[] = [];
  readonly #files: readonly string[];
  readonly #onFailure: (text: string) => void;
  /** The heading of the latest test, which is printed only if a subtest follows. */
  #heading: string | undefined;

  constructor(files: readonly string[], onFailure: (text: string) => void) {
    this.#files = files;
    this.#onFailure = onFailure;
  }

  /** The tests with their output. */
  get lines(): readonly string[] {
    return this.#lines;
  }

  /** The errors of the failed tests. */
  get failures(): readonly string[] {
    return this.#failures;
  }

  read(line: string): void {
    // A test's output need not end with a line break.
    const [output = '', json] = line.split(EVENT_PREFIX);
    if (output !== '') this.#lines.push(output);
    if (json === undefined) return;
    try {
      this.#add(JSON.parse(json) as RunEvent);
    } catch {
      // A process that exits can cut its last event short.
      this.ok = false;
      this.#failures.push(`✖ an event cannot be read: ${json}`);
    }
  }

  #add(event: RunEvent): void {
    if (event.type === 'end') {
      this.ok ??= event.ok;
      return;
    }
    const indent = '  '.repeat(event.nesting);
    if ('title' in event) this.#addOutcome(event, indent);
    else if (event.type === 'diagnostic') this.#lines.push(`${indent}ℹ ${event.text}`);
    else {
      if (this.#heading !== undefined) this.#lines.push(this.#heading);
      this.#heading = `${indent}▶ ${event.text}`;
    }
  }

  #addOutcome(outcome: Outcome, indent: string): void {
    const { type, title, ms, detail } = outcome;
    const file = this.#files[this.endedFiles] ?? 'after the last file';
    this.#heading = undefined;
    if (title === END_OF_FILE) this.endedFiles += 1;
    if (title === START_OF_FILE || (title === END_OF_FILE && type === 'passed')) return;
    this.outcomes.push({ ...outcome, file });
    const reason = type === 'skipped' ? ` # ${detail}` : '';
    this.#lines.push(`${indent}${SYMBOLS[type]} ${title} (${ms.toFixed(1)}ms)${reason}`);
    if (type !== 'failed' || detail === undefined) return;
    const failure = `✖ ${title === file ? file : `${file}: ${title}`}\n${detail.replaceAll(/^/gm, '  ')}`;
    this.#failures.push(failure);
    this.#onFailure(failure);
  }
}
