/**
 * Handles a disk that refuses writes. After a failed write LevelDB still serves reads, but rejects all writes until it
 * is reopened. The gate records the reason and rejects commits. At most once per interval, a commit probes whether the
 * disk has enough space and only then reopens the database, because a failed reopen would also stop reads.
 */
import { closeSync, fsyncSync, openSync, readdirSync, rmSync, statSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { StoreReadOnlyError } from '../../p2p/ports.ts';
import type { Database } from './database.ts';
import { describeError } from '../base/errors.ts';
import { USUAL_BUFFER_BYTES } from './level.ts';

const PROBE_FILE = 'ringleaf-probe';
const PROBE_CHUNK = Buffer.alloc(1024 * 1024);
/** Space for the manifest that LevelDB writes when it opens. */
const MANIFEST_BYTES = 1024 * 1024;

export interface ReadOnlyOptions {
  readonly dir: string;
  readonly database: Database;
  readonly retryMs: number;
  readonly nowMs: () => number;
  /**
   * Runs while the database is closed.
   * @param isDamage The write failed because of corruption, and would fail again without a repair.
   */
  readonly checkTables: (isDamage: boolean) => Promise<void>;
  /** Reloads the in-memory state from the disk. */
  readonly reload: () => Promise<void>;
}

export class ReadOnlyGate {
  readonly #options: ReadOnlyOptions;
  #reason: string | undefined;
  #triedAtMs = 0;
  #hasRefused = false;
  #isDamage = false;

  constructor(options: ReadOnlyOptions) {
    this.#options = options;
  }

  get reason(): string | undefined {
    return this.#reason;
  }

  /** @throws StoreReadOnlyError */
  async enter(): Promise<void> {
    if (this.#reason === undefined) return;
    const { checkTables, database, nowMs, reload, retryMs } = this.#options;
    if (nowMs() - this.#triedAtMs < retryMs) throw new StoreReadOnlyError(this.#reason);
    this.#triedAtMs = nowMs();
    try {
      probe(this.#options.dir);
      await database.reopen(() => checkTables(this.#isDamage));
      await reload();
      this.#reason = undefined;
    } catch (error) {
      throw this.enterAfterFailure(error);
    }
  }

  /** True if any commit was refused since the open. Its data may exist only on other members. */
  get hasRefused(): boolean {
    return this.#hasRefused;
  }

  /** Makes the store read-only after a failed write, and returns the error to throw. */
  enterAfterFailure(error: unknown): StoreReadOnlyError {
    const { code, message } = describeError(error);
    this.#hasRefused = true;
    this.#isDamage = code === 'LEVEL_CORRUPTION';
    this.#reason = `the disk refuses writes: ${message}`;
    this.#triedAtMs = this.#options.nowMs();
    return new StoreReadOnlyError(this.#reason, { cause: error });
  }
}

/** Returns the disk-full error if there is too little space for LevelDB to open, otherwise `undefined`. */
export function lackOfSpace(dir: string): unknown {
  try {
    probe(dir);
    return undefined;
  } catch (error) {
    return ['ENOSPC', 'EDQUOT'].includes(describeError(error).code) ? error : undefined;
  }
}

/** Free space needed to open LevelDB, which writes the replayed logs to tables, plus a new manifest. */
export function bytesToOpen(dir: string): number {
  const logBytes = readdirSync(dir)
    .filter((name) => /^\d+\.log$/.test(name))
    .reduce((sum, name) => sum + (statSync(join(dir, name), { throwIfNoEntry: false })?.size ?? 0), 0);
  return Math.max(USUAL_BUFFER_BYTES, logBytes) + MANIFEST_BYTES;
}

function probe(dir: string): void {
  const bytes = bytesToOpen(dir);
  const path = join(dir, PROBE_FILE);
  const file = openSync(path, 'w', 0o600);
  try {
    for (let written = 0; written < bytes;) written += writeSync(file, PROBE_CHUNK);
    fsyncSync(file);
  } finally {
    closeSync(file);
    rmSync(path, { force: true });
  }
}
