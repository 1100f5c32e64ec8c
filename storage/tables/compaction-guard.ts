/**
 * Has tables checked before LevelDB compacts them. A compaction verifies no checksum and writes new ones, after which a
 * wrong byte cannot be corrected. It cannot be paused either, so the guard watches its causes:
 *
 *   a damaged row     the tables that may contain it are checked again, and then all unchecked ones
 *   lookups           LevelDB compacts a table that many lookups have searched in vain. Halfway there, the
 *                     inputs of that compaction are checked, while reads and writes wait
 *   writes            each waits for a share of the unchecked tables, the upper levels first
 *   a flush           waits for all unchecked tables
 *   a full level      at the open, the inputs that the start's share has left are checked
 *
 * An idle store causes no compaction, and so no check.
 */
import { byLevel, bytesOf, dueInputs, firstTables, inputsOf, seeksMax } from './compactions.ts';
import { type LiveTable, liveTables, manifestVersion, overlaps } from './manifest.ts';
import type { TableChecks } from './table-checks.ts';

/** With this ratio, a GiB is checked before the usual write buffer is full, and 3.5 GiB before that of a load. */
const CHECKED_PER_WRITTEN_BYTE = 64;
/** The most that reads and writes wait for at a time, about 0.3 s. The rest is checked in the background. */
const AWAITED_BYTES_MAX = 128 * 1024 * 1024;
/** Lookups are evaluated in batches, because each evaluation reads the manifest's size. */
const LOOKUPS_PER_BATCH = 16;

export class CompactionGuard {
  /** The check that reads and writes must wait for, if any. It never rejects. */
  blocking: Promise<void> | undefined;
  readonly #dir: string;
  readonly #checks: TableChecks;
  readonly #reopen: () => Promise<void>;
  #manifest: { readonly version: string; readonly tables: readonly LiveTable[] } | undefined;
  /** By table number, an upper bound of the lookups that LevelDB has counted against the table. */
  readonly #seeks = new Map<number, number>();
  readonly #lookups: Buffer[] = [];
  /** The stored keys of damaged rows whose check has not begun. */
  readonly #damaged: Buffer[] = [];
  #creditBytes = 0;
  #correcting = Promise.resolve();
  #reopening = Promise.resolve();
  #background: Promise<void> | undefined;

  /** @param reopen Reopens the database between two commits, if the checks need that. */
  constructor(dir: string, checks: TableChecks, reopen: () => Promise<void>) {
    this.#dir = dir;
    this.#checks = checks;
    this.#reopen = reopen;
    if (checks.hasUnchecked) this.#protect(dueInputs(this.#tables(), 0));
  }

  noteLookup(stored: Buffer): void {
    if (!this.#checks.hasUnchecked || this.#lookups.push(stored) < LOOKUPS_PER_BATCH) return;
    const tables = this.#tables();
    const deepest = tables.at(-1)?.level;
    const upper = tables.filter(({ level }) => level === 0 || level !== deepest);
    for (const key of this.#lookups.splice(0)) {
      const table = upper.find((one) => mayContain(one, key));
      if (table === undefined) continue;
      const seeks = (this.#seeks.get(table.number) ?? 0) + 1;
      const isDue = seeks >= seeksMax(table) / 2;
      this.#seeks.set(table.number, isDue ? 0 : seeks);
      if (isDue) this.#protect(inputsOf(table, tables));
    }
  }

  noteDamage(stored: Buffer): void {
    if (this.#damaged.push(stored) > 1) return;
    this.#correcting = this.#correcting.then(async () => {
      const keys = this.#damaged.splice(0);
      const suspects = this.#tables().filter((table) => keys.some((key) => mayContain(table, key)));
      this.#checks.distrust(suspects);
      await this.#check(suspects, true);
      void this.checkRest();
    });
  }

  /** Resolves once the damaged rows noted so far are readable again, if they can be corrected. */
  async corrected(): Promise<void> {
    await this.#correcting;
    await this.#reopening;
  }

  async beforeWrite(bytes: number): Promise<void> {
    this.#creditBytes += bytes * CHECKED_PER_WRITTEN_BYTE;
    const share = firstTables(this.#unchecked(this.#tables()), this.#creditBytes);
    if (bytesOf(share) > this.#creditBytes) return;
    this.#creditBytes = share.length === 0 ? 0 : this.#creditBytes - bytesOf(share);
    await this.#check(share, true);
  }

  /** Checks the unchecked tables, with pauses for other work. */
  async checkRest(): Promise<void> {
    if (!this.#checks.hasUnchecked) return;
    this.#background ??= this.#check(this.#unchecked(this.#tables()), false).then(() => (this.#background = undefined));
    await this.#background;
  }

  #protect(inputs: readonly LiveTable[]): void {
    const unchecked = this.#unchecked(inputs);
    if (unchecked.length === 0) return;
    const first = firstTables(unchecked, AWAITED_BYTES_MAX);
    const blocking = Promise.all([this.blocking, this.#check(first, true)]).then(() => {
      if (this.blocking === blocking) this.blocking = undefined;
      if (first.length < unchecked.length) void this.checkRest();
    });
    this.blocking = blocking;
  }

  /** A check fails only while the store closes. A failed reopen makes the store read-only, which reports the reason. */
  async #check(tables: readonly LiveTable[], isAwaited: boolean): Promise<void> {
    for (const table of tables) {
      await this.#checks.check([table], isAwaited).catch(() => undefined);
      // The reopen waits for the running commit, which may be waiting for this check.
      if (this.#checks.needsReopen) this.#reopening = this.#reopen().catch(() => undefined);
    }
  }

  #unchecked(tables: readonly LiveTable[]): readonly LiveTable[] {
    return tables.filter((table) => this.#checks.isUnchecked(table));
  }

  #tables(): readonly LiveTable[] {
    const version = manifestVersion(this.#dir);
    if (this.#manifest?.version !== version) this.#manifest = { version, tables: byLevel(liveTables(this.#dir) ?? []) };
    return this.#manifest.tables;
  }
}

const mayContain = (table: LiveTable, key: Buffer): boolean => overlaps(table, { from: key, to: key });
