/**
 * Schedules the table checks and keeps their state in a file next to the store.
 *
 *   on each open        a bounded share of the tables, so that startup stays fast: the inputs of the compactions
 *                       that are due, and then the tables that follow the previous check
 *   after a crash       that share of the newest tables, which the crash may have damaged
 *   after two in a row  all tables, since a damaged block or an unreadable sector may be the cause
 *   before a scrub      all tables, a share in each of its first pages, while LevelDB is open; it is reopened after
 *                       damage
 *   before a repair by  the tables that this run has not checked yet, in the same way, because a compaction
 *   the scrub, a purge  or a repair would make correctable damage permanent
 *   on demand           the tables of a damaged row, and those that LevelDB may soon compact (`compaction-guard.ts`)
 *   on a reopen         all tables, if corruption made the database refuse writes
 *
 * Nothing is written until it is certain that no other process has the store open.
 */
import { closeSync, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { mayHaveObjects } from '../base/keyspace.ts';
import { type Access, WHILE_CLOSED, fenceTables, hollowTables, whileOpen } from './check-tables.ts';
import { dueInputs, firstTables } from './compactions.ts';
import { type LiveTable, liveTables, overlaps } from './manifest.ts';
import type { ReadAt } from './read-table.ts';
import { ALL_ROWS, type RowSpan } from './table-format.ts';
import { renameStoreFileSync } from '../base/rename.ts';

/** About 0.3 s of CPU time at a measured 450 MB/s. */
const AT_OPENING_BYTES = 128 * 1024 * 1024;
/** The share of a scrub's page, which takes a second or more. */
const WITH_PAGE_BYTES = 1024 * 1024;
const UNCLEAN_ENDS_MAX = 2;
/** Further warnings are dropped. */
const WARNINGS_MAX = 20;

interface CheckState {
  /** The number of the table with which the next open or scrub page continues. */
  readonly next: number;
  /** The number of consecutive opens without a clean close, including the current one. */
  readonly uncleanEnds: number;
  /** True if blocks were removed or fenced since the last scrub began, so records may be missing undetected. */
  readonly hasLost: boolean;
  /** True if the removed blocks may have contained objects. */
  readonly hasGaps: boolean;
  /** The key ranges of lost blocks whose stale rows have not been invalidated yet. */
  readonly lostRows: readonly RowSpan[];
  /**
   * True if no table can contain a split row (`snapshots.ts`): the store is newer than that fix or was purged since.
   */
  readonly hasOneState: boolean;
  /** Warnings since the last clean close. An interrupted run may not have shown them. */
  readonly warnings: readonly string[];
}

const NOTHING: CheckState = {
  next: 0,
  uncleanEnds: 0,
  hasLost: false,
  hasGaps: false,
  lostRows: [],
  hasOneState: false,
  warnings: [],
};

export class TableChecks {
  /** Called before damaged blocks are removed. */
  onLoss: () => void = () => undefined;
  /** Called after a check has corrected or fenced blocks. */
  onDamage: () => void = () => undefined;
  /** Messages for the user about the damage found. */
  readonly warnings: string[] = [];
  readonly #dir: string;
  readonly #file: string;
  readonly #openingBytes: number;
  readonly #readAt: ReadAt | undefined;
  #state = NOTHING;
  /** The numbers of the tables checked since the open, or since the scrub began. */
  #checked = new Set<number>();
  /** Those that existed at that time, and are still unchecked. Later tables have just been written. */
  #unchecked = new Set<number>();
  /** The number of checks that a read or a write is waiting for. */
  #awaited = 0;
  /** The bytes that the scrub's next page may check. Negative after a table that exceeded its share. */
  #creditBytes = 0;
  /** The running check of the open database. Checks run one at a time. */
  #running: Promise<unknown> = Promise.resolve();
  #isStopped = false;
  /** Tables fenced while the database was open, and not hollowed out yet. */
  #fenced: readonly LiveTable[] = [];
  /** True if a table was changed while the database was open. LevelDB may have cached its damaged block. */
  #isPatched = false;
  /** True if the state file is up to date. */
  #isSaved = false;

  constructor(dir: string, openingBytes = AT_OPENING_BYTES, readAt?: ReadAt) {
    this.#dir = dir;
    this.#file = `${dir}.checked`;
    this.#openingBytes = openingBytes;
    this.#readAt = readAt;
  }

  get hasLost(): boolean {
    return this.#state.hasLost;
  }

  get hasGaps(): boolean {
    return this.#state.hasGaps;
  }

  get lostRows(): readonly RowSpan[] {
    return this.#state.lostRows;
  }

  get hasOneState(): boolean {
    return this.#state.hasOneState;
  }

  get hasUnchecked(): boolean {
    return this.#unchecked.size > 0;
  }

  isUnchecked({ number }: LiveTable): boolean {
    return this.#unchecked.has(number);
  }

  /** No process may have the store open. */
  async beforeOpening(): Promise<void> {
    this.#state = loadState(this.#file);
    const { next, uncleanEnds, hasOneState, lostRows, warnings } = this.#state;
    this.warnings.push(...warnings);
    const tables = liveTables(this.#dir) ?? [];
    const bytesMax = uncleanEnds >= UNCLEAN_ENDS_MAX ? Infinity : this.#openingBytes;
    const isRotating = uncleanEnds === 0;
    const inOrder = isRotating ? rotated(tables, next) : tables.toReversed();
    // The first table keeps the rotation moving. The open writes the log to a new table.
    const share = firstTables([...new Set([...inOrder.slice(0, 1), ...dueInputs(tables, 1), ...inOrder])], bytesMax);
    this.#unchecked = new Set(tables.map(({ number }) => number));
    const skipped = inOrder.find((table) => !share.includes(table));
    this.#save({
      next: isRotating ? (skipped?.number ?? (inOrder.at(-1)?.number ?? -1) + 1) : next,
      uncleanEnds: uncleanEnds + 1,
      hasOneState: hasOneState || tables.length === 0,
    });
    // The previous run may have ended between fencing a block and hollowing it out.
    const fenced = tables.filter((table) => lostRows.some((rows) => overlaps(table, rows)));
    await this.#hollowOut(await this.#fence([...new Set([...share, ...fenced])], WHILE_CLOSED));
  }

  /** Checks all tables while LevelDB is closed after a corruption error. */
  async beforeReopening(): Promise<void> {
    [this.#fenced, this.#isPatched] = [[], false];
    await this.#hollowOut(await this.#fence(liveTables(this.#dir) ?? [], WHILE_CLOSED));
  }

  /** @param isAnew Also check the tables that this run has checked before. */
  checkAll(isAnew: boolean): Promise<void> {
    const tables = liveTables(this.#dir) ?? [];
    const numbers = tables.map(({ number }) => number);
    this.#checked = new Set(isAnew ? [] : numbers.filter((number) => this.#checked.has(number)));
    this.#unchecked = new Set(numbers.filter((number) => this.#unchecked.has(number)));
    return this.check(tables, false);
  }

  /**
   * Checks those of the tables that have not been checked. Concurrent calls take turns after each table.
   * @param isAwaited A read or a write is waiting.
   */
  async check(tables: readonly LiveTable[], isAwaited: boolean): Promise<void> {
    this.#awaited += Number(isAwaited);
    try {
      for (const table of tables)
        await this.#inTurn(() => this.#fenceWhileOpen(this.#checked.has(table.number) ? [] : [table]));
    } finally {
      this.#awaited -= Number(isAwaited);
    }
  }

  /** Makes the next check of these tables read them again. */
  distrust(tables: readonly LiveTable[]): void {
    for (const { number } of tables) this.#checked.delete(number);
  }

  /**
   * Checks the next share of the tables before a scrub reads its records.
   * @param isFirst Begins with the oldest table, and takes the share of an open, which covers a small store.
   * @returns true if no table is left.
   */
  beforeScrub(isFirst: boolean): Promise<boolean> {
    return this.#inTurn(async () => {
      const tables = liveTables(this.#dir) ?? [];
      if (isFirst) {
        [this.#checked, this.#creditBytes] = [new Set(), 0];
        this.#unchecked = new Set(tables.map(({ number }) => number));
      }
      const next = isFirst ? 0 : this.#state.next;
      const left = tables.filter(({ number }) => number >= next && this.#unchecked.has(number));
      this.#creditBytes += Math.min(this.#openingBytes, isFirst ? Infinity : WITH_PAGE_BYTES);
      const share = this.#creditBytes > 0 ? firstTables(left, this.#creditBytes) : [];
      await this.#fenceWhileOpen(share);
      for (const { size } of share) this.#creditBytes -= size;
      const last = share.at(-1);
      if (last !== undefined) this.#save({ next: last.number + 1 });
      return share.length === left.length;
    });
  }

  /** Stops the running check. Call this before closing, since another process may then open the store. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running.catch(() => undefined);
  }

  /**
   * If true, close the database soon and call `hollowFenced`: a compaction that reaches a fenced block makes LevelDB
   * refuse writes, and its cache may hide a correction.
   */
  get needsReopen(): boolean {
    return this.#isPatched || this.#fenced.length > 0;
  }

  /** LevelDB must be closed. If the disk refuses the change, the blocks stay fenced until their table's next check. */
  async hollowFenced(): Promise<void> {
    const fenced = this.#fenced;
    [this.#fenced, this.#isPatched] = [[], false];
    await this.#hollowOut(fenced).catch(() => undefined);
  }

  /**
   * Clears the loss flags, since the scrub will find the missing records.
   * @param isNoted Whether the scrub's restart has been saved durably.
   */
  scrubBegins(isNoted: boolean): void {
    if (isNoted && this.hasLost) this.#save({ hasLost: false, hasGaps: false });
  }

  /**
   * Records that the store was rebuilt from files that may be incomplete.
   * @param hasGaps Some blocks were unreadable.
   */
  rebuilt(hasGaps: boolean): void {
    this.#save({ hasLost: true, hasGaps, lostRows: [ALL_ROWS], next: 0 });
  }

  /** Records that the stale rows in the lost ranges have been invalidated. */
  staleRowsInvalidated(): void {
    if (this.lostRows.length > 0) this.#save({ lostRows: [] });
  }

  /** Records that all tables were compacted. */
  purged(): void {
    if (!this.hasOneState) this.#save({ hasOneState: true });
  }

  /**
   * Durably saves a state that holds for both the store and its converted copy. Stale rows must have been invalidated.
   * @param hasSkipped The copy lacks unreadable rows.
   * @throws If the disk refuses the change.
   */
  converted(hasSkipped: boolean): void {
    const [hasLost, hasGaps] = [this.hasLost || hasSkipped, this.hasGaps || hasSkipped];
    this.#state = { ...this.#state, hasLost, hasGaps, lostRows: [], next: 0, uncleanEnds: 0 };
    replaceFile(this.#file, textOf(this.#state), true);
  }

  /** Records a clean close. The warnings were shown during this run, so they are cleared. */
  closed(): void {
    this.#save({ uncleanEnds: 0, warnings: [] });
  }

  #inTurn<T>(check: () => Promise<T>): Promise<T> {
    const running = this.#running.then(check, check);
    this.#running = running;
    return running;
  }

  async #fenceWhileOpen(tables: readonly LiveTable[]): Promise<void> {
    const access = whileOpen(
      () => this.#isStopped,
      () => this.#awaited > 0,
    );
    // After the close, another process may own the store and its state file.
    await access.claim(this.#dir);
    // One table at a time, so that a close keeps the findings so far.
    for (const table of tables) {
      const lost = await this.#fence([table], access);
      this.#fenced = [...this.#fenced, ...lost];
    }
  }

  async #fence(tables: readonly LiveTable[], access: Access): Promise<readonly LiveTable[]> {
    const { lost, lostRows, warnings } = await fenceTables(this.#dir, tables, access, this.#readAt);
    this.warnings.push(...warnings.slice(0, Math.max(WARNINGS_MAX - this.warnings.length, 0)));
    for (const { number } of tables) {
      this.#checked.add(number);
      this.#unchecked.delete(number);
    }
    if (lost.length === 0 && warnings.length === 0) return lost;
    if (access !== WHILE_CLOSED) this.#isPatched = true;
    this.onDamage();
    this.#save({
      hasLost: this.hasLost || lost.length > 0,
      hasGaps: this.hasGaps || lostRows.some(mayHaveObjects),
      lostRows: [...this.lostRows, ...lostRows],
      warnings: this.warnings,
    });
    return lost;
  }

  /**
   * Hollows out the tables, unless their loss could not be recorded; then they stay fenced.
   * @throws If the disk refuses the change.
   */
  async #hollowOut(tables: readonly LiveTable[]): Promise<void> {
    if (!this.#isSaved || tables.length === 0) return;
    this.onLoss();
    await hollowTables(this.#dir, tables, this.#readAt);
  }

  #save(changes: Partial<CheckState>): void {
    this.#state = { ...this.#state, ...changes };
    try {
      replaceFile(this.#file, textOf(this.#state), this.hasLost);
      this.#isSaved = true;
    } catch {
      // The disk is full. The progress is not saved, so the next open checks the same tables again.
      this.#isSaved = false;
    }
  }
}

/** Replaces the file atomically. Only a recorded loss needs a sync; the other fields may be lost in a power cut. */
function replaceFile(path: string, text: string, isDurable: boolean): void {
  const next = `${path}.next`;
  const file = openSync(next, 'w', 0o600);
  try {
    writeSync(file, text);
    if (isDurable) fsyncSync(file);
  } finally {
    closeSync(file);
  }
  renameStoreFileSync(next, path);
  // Directories cannot be synced on Windows.
  if (isDurable && process.platform !== 'win32') syncFolder(dirname(path));
}

function syncFolder(path: string): void {
  const folder = openSync(path, 'r');
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/** Orders the tables from number `next` onward, wrapping around. */
function rotated(tables: readonly LiveTable[], next: number): readonly LiveTable[] {
  return [...tables.filter(({ number }) => number >= next), ...tables.filter(({ number }) => number < next)];
}

/** The state as it is saved, with keys in hex. */
type Written = Omit<CheckState, 'lostRows'> & {
  readonly lostRows: readonly { readonly from: string; readonly to: string }[];
};

function textOf(remembered: CheckState): string {
  const lostRows = remembered.lostRows.map(({ from, to }) => ({ from: from.toString('hex'), to: to.toString('hex') }));
  return JSON.stringify({ ...remembered, lostRows } satisfies Written);
}

function loadState(file: string): CheckState {
  try {
    const {
      next,
      uncleanEnds,
      hasLost,
      hasGaps,
      lostRows = [],
      hasOneState,
      warnings,
    } = JSON.parse(readFileSync(file, 'utf8')) as Partial<Written>;
    const texts = (Array.isArray(warnings) ? warnings : []).filter((text) => typeof text === 'string');
    const rows = lostRows.map(({ from, to }) => ({ from: Buffer.from(from, 'hex'), to: Buffer.from(to, 'hex') }));
    return {
      next: countIn(next),
      uncleanEnds: countIn(uncleanEnds),
      hasLost: hasLost === true,
      hasGaps: hasGaps === true,
      lostRows: rows,
      hasOneState: hasOneState === true,
      warnings: texts,
    };
  } catch {
    // The file is missing or truncated. Starting from the first table is safe.
    return NOTHING;
  }
}

const countIn = (value: unknown): number =>
  typeof value === 'number' && Number.isSafeInteger(value) ? Math.max(value, 0) : 0;
