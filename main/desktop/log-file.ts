import {
  appendFileSync,
  closeSync,
  existsSync,
  fstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { isMissing } from '../base/disk/local-file.ts';
import { renameWithRetrySync } from '../base/disk/rename.ts';
import { redactedLine } from '../base/engine/log-redaction.ts';

export const LOG_FILE_BYTES_MAX = 1024 * 1024;
export const LOG_FILES_KEPT = 3;
const LINE_CHARS_MAX = 16_384;

/**
 * A rotating log: `ringleaf.log`, then `ringleaf.log.1`, `.2` and so on. It uses at most `(LOG_FILES_KEPT + 1) *
 * bytesMax` bytes. Write errors are ignored.
 */
export class LogFile {
  readonly #file: string;
  readonly #bytesMax: number;
  #bytes: number;

  constructor(file: string, bytesMax = LOG_FILE_BYTES_MAX) {
    this.#file = file;
    this.#bytesMax = bytesMax;
    this.#bytes = sizeOf(file);
    try {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    } catch {
      // `write` tolerates a missing folder.
    }
  }

  get path(): string {
    return this.#file;
  }

  /** Appends one line. The trailing newline is optional. */
  write(line: string): void {
    const text = `${line.replace(/\n+$/, '').slice(0, LINE_CHARS_MAX)}\n`;
    const bytes = Buffer.byteLength(text);
    try {
      if (this.#bytes + bytes > this.#bytesMax) this.#rotate();
      appendFileSync(this.#file, text, { mode: 0o600 });
      this.#bytes += bytes;
    } catch {
      this.#bytes = sizeOf(this.#file);
    }
  }

  /** Returns the lines in the last `bytesMax` bytes of the log, oldest first. */
  tail(bytesMax: number): readonly string[] {
    const now = tailOf(this.#file, bytesMax);
    const left = bytesMax - Buffer.byteLength(now);
    const before = left > 0 ? tailOf(`${this.#file}.1`, left) : '';
    return (before + now).split('\n').filter((line) => line !== '');
  }

  /** Empties all files. Windows would refuse to delete a file that a log viewer holds. */
  clear(): void {
    for (let nth = LOG_FILES_KEPT; nth >= 0; nth -= 1) {
      const file = nth === 0 ? this.#file : `${this.#file}.${nth}`;
      if (sizeOf(file) > 0) truncateSync(file);
    }
    this.#bytes = 0;
  }

  #rotate(): void {
    for (let nth = LOG_FILES_KEPT - 1; nth >= 1; nth -= 1) moved(`${this.#file}.${nth}`, `${this.#file}.${nth + 1}`);
    moved(this.#file, `${this.#file}.1`);
    this.#bytes = 0;
  }
}

function moved(from: string, to: string): void {
  try {
    // A log viewer can hold the file for hours, and waiting would freeze the window at each line.
    renameWithRetrySync(from, to, 0);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

function sizeOf(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.size ?? 0;
}

/** Drops the first line, which may be incomplete, if the file exceeds `bytesMax`. */
function tailOf(file: string, bytesMax: number): string {
  try {
    if (sizeOf(file) <= bytesMax) return readFileSync(file, 'utf8');
    const handle = openSync(file, 'r');
    try {
      const bytes = Buffer.alloc(bytesMax);
      const read = readSync(handle, bytes, 0, bytesMax, fstatSync(handle).size - bytesMax);
      const text = bytes.toString('utf8', 0, read);
      return text.slice(text.indexOf('\n') + 1);
    } finally {
      closeSync(handle);
    }
  } catch {
    return '';
  }
}

/** Splits a text stream into lines. Overlong lines are emitted early. */
export function lineSplitter(onLine: (line: string) => void): (text: string) => void {
  let rest = '';
  return (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) onLine(line);
    if (rest.length <= LINE_CHARS_MAX) return;
    onLine(rest);
    rest = '';
  };
}

const LEVELS = { info: 30, warn: 40, error: 50 } as const;
export type ShellLevel = keyof typeof LEVELS;

/** Merges the logs of the main process and the member, and writes them as JSON lines to stderr and the log file. */
export class ShellLog {
  readonly file: LogFile;
  readonly #cut: (text: string) => void;
  /** This file exists while all log files are redacted, so that a start redacts from its first line. */
  readonly #marker: string;
  #isRedacted: boolean;
  #isMarked: boolean;

  constructor(path: string) {
    this.file = new LogFile(path);
    this.#marker = join(dirname(path), 'redacted');
    this.#isRedacted = this.#isMarked = existsSync(this.#marker);
    this.#cut = lineSplitter((line) => {
      if (!this.#isRedacted) return this.file.write(line);
      const redacted = redactedLine(line);
      const text = typeof redacted === 'string' ? redacted : JSON.stringify(redacted);
      process.stderr.write(`${text}\n`);
      this.file.write(text);
    });
    // The terminal that started the app may have been closed.
    process.stderr.on('error', () => undefined);
  }

  /** A redacted log holds only what the diagnostics would. Earlier lines can hold titles, so they are deleted. */
  setRedacted(isRedacted: boolean): void {
    this.#isRedacted = isRedacted;
    if (isRedacted === this.#isMarked) return;
    try {
      if (isRedacted) {
        this.file.clear();
        writeFileSync(this.#marker, '');
      } else rmSync(this.#marker, { force: true });
      this.#isMarked = isRedacted;
    } catch {
      // The next call retries.
      this.#isRedacted = true;
    }
  }

  /** @param message A constant string. Variable data belongs in `facts`. */
  write(level: ShellLevel, message: string, facts: Readonly<Record<string, unknown>> = {}): void {
    this.append(
      `${JSON.stringify({ level: LEVELS[level], time: Date.now(), pid: process.pid, scope: 'shell', ...facts, msg: message })}\n`,
    );
  }

  /** Appends raw output from the member. */
  append(text: string): void {
    if (!this.#isRedacted) process.stderr.write(text);
    this.#cut(text);
  }
}

/** Serializes an error in pino's format. */
export function errorFacts(error: unknown): Readonly<Record<string, unknown>> {
  if (!(error instanceof Error)) return { err: { type: typeof error, message: String(error) } };
  return { err: { type: error.name, message: error.message, stack: error.stack } };
}
