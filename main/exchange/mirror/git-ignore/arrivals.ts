/** Holds new files back while a `.gitignore` that excludes them may be on its way, as during a copy or a checkout. */
import { GIT_FOLDER, GIT_IGNORE, prefixesOf } from '../../../base/disk/git-ignore.ts';
import { SETTLE_MS, SLOW_SETTLE_MS } from '../../../base/disk/saves.ts';
import { exactStat } from '../../../base/disk/spelling.ts';
import type { Stat } from '../ports.ts';
import type { Found } from '../tree.ts';
import { isStored, type Workspace } from '../workspace.ts';

/** No file waits for longer, and no sign of a copy counts for longer. A log grows for good, and a lock may be stale. */
const WAIT_MAX_MS = 5 * 60_000;
/** Git has this file while it changes its working tree. */
const GIT_LOCK = `${GIT_FOLDER}/index.lock`;

/** Stands for the files in the root and in new top-level folders, whose copy may reach any folder. */
const ROOT = '';

/** New files that have changed in close succession. */
interface Run {
  readonly beganMs: number;
  lastMs: number;
  readonly files: Set<string>;
}

/** All times are monotonic. */
export class Arrivals {
  readonly #space: Workspace;
  /** When each file without a key was first seen. */
  #firstMs = new Map<string, number>();
  /** When each `.git` and each lock was first seen, by path. A `.git` of the first scan has no `id`. */
  readonly #signs = new Map<string, { readonly sinceMs: number; readonly id?: string }>();
  /** The latest run in `ROOT`, and in each top-level folder that already syncs. */
  readonly #runs = new Map<string, Run>();
  /** Those folders in this pass. */
  #syncedFolders: ReadonlySet<string> | undefined;
  /** The end of the first scan. What that scan has found was there before. */
  #startedMs: number | undefined;
  #passMs = 0;
  /** The results of this pass, by the prefix of a folder. */
  readonly #due = new Map<string, number>();

  constructor(space: Workspace) {
    this.#space = space;
  }

  /** Lets the next scan count as the first. It must cover everything. */
  restart(): void {
    this.#startedMs = undefined;
  }

  /** Call this after the scan. @param passMs The time before the scan, up to which the tree is current. */
  update(passMs: number): void {
    const { tree, ledger, clock } = this.#space;
    this.#passMs = passMs;
    this.#due.clear();
    this.#syncedFolders = undefined;
    if (this.#startedMs === undefined) {
      for (const path of tree.git.repositories) this.#signs.set(path, { sinceMs: -Infinity });
      this.#runs.clear();
    }
    const startedMs = (this.#startedMs ??= clock.nowMs());
    const firstMs = new Map<string, number>();
    for (const [path, { kind, sinceMs }] of tree.found) {
      if (kind !== 'file' || ledger.at(path) !== undefined || tree.rules.isTemporary(path)) continue;
      const first = this.#firstMs.get(path) ?? sinceMs;
      firstMs.set(path, first);
      const area = this.#areaOf(path);
      const latest = this.#runs.get(area) ?? newRun(-Infinity);
      if (sinceMs >= first + WAIT_MAX_MS || sinceMs <= latest.lastMs - SETTLE_MS) continue;
      // A scan takes time, but the files that the first one finds have not arrived one after another.
      const atMs = Math.max(sinceMs, startedMs);
      const run = atMs >= quietMs(latest) ? newRun(atMs) : latest;
      run.lastMs = Math.max(run.lastMs, atMs);
      run.files.add(path);
      this.#runs.set(area, run);
    }
    this.#firstMs = firstMs;
  }

  /** Returns the time at which to ask again, or `undefined` if the new file may be shared. */
  async holdsUntil(path: string, key: string, { sinceMs }: Found): Promise<number | undefined> {
    const times = [sinceMs + SETTLE_MS];
    const own = this.#areaOf(path);
    for (const [area, run] of this.#runs) if (own === ROOT || area === ROOT || area === own) times.push(quietMs(run));
    const folders = prefixesOf(path);
    for (const folder of folders) {
      if (!this.#due.has(folder)) this.#due.set(folder, await this.#dueIn(folder));
      times.push(this.#due.get(folder) ?? -Infinity);
    }
    for (const [at, prefix] of prefixesOf(key).entries()) times.push(this.#dueFromTeam(prefix, folders[at] ?? ''));
    const dueMs = Math.min(Math.max(...times), sinceMs + WAIT_MAX_MS);
    return this.#passMs < dueMs ? dueMs : undefined;
  }

  #areaOf(path: string): string {
    this.#syncedFolders ??= new Set(this.#space.ledger.entries.map((entry) => topFolderOf(entry.path)));
    return this.#syncedFolders.has(topFolderOf(path)) ? topFolderOf(path) : ROOT;
  }

  async #dueIn(prefix: string): Promise<number> {
    const { disk, tree, ledger, clock } = this.#space;
    const path = prefix + GIT_IGNORE;
    const found = tree.found.get(path);
    const known = found ?? tree.ignored.get(path);
    const pollMs = clock.nowMs() + SETTLE_MS;
    // A network drive reports no changes.
    const stamp = (await this.#stat(path))?.stamp;
    if (stamp !== known?.stamp && (stamp === undefined || (await exactStat(disk)(path)) !== undefined)) {
      tree.touch(path);
      return pollMs;
    }
    const entry = ledger.at(path);
    if (known === undefined && entry !== undefined) return pollMs;
    // No event reports what happens in `.git`, which a copy in alphabetical order takes between `.env` and `.gitignore`.
    const isNewRepository = await this.#isNew(prefix + GIT_FOLDER);
    if ((isNewRepository && known === undefined) || (await this.#isNew(prefix + GIT_LOCK))) return pollMs;
    if (found === undefined || entry?.stamp === found.stamp) return -Infinity;
    const isUnwritten = found.size === 0 && found.sinceMs > (this.#startedMs ?? Infinity);
    return found.sinceMs + (isUnwritten ? SLOW_SETTLE_MS.mirror : SETTLE_MS);
  }

  /** Waits for a teammate's patterns, unless a `.gitignore` on this disk is in the way. */
  #dueFromTeam(keyPrefix: string, prefix: string): number {
    const space = this.#space;
    const { changed, unfetched, ledger, tree, clock } = space;
    const key = keyPrefix + GIT_IGNORE;
    if (!changed.has(key)) return -Infinity;
    const entries = ledger.of(key);
    const isComing =
      entries.length === 0
        ? !tree.found.has(prefix + GIT_IGNORE)
        : !unfetched.all.has(key) && entries.every((entry) => isStored(space, entry));
    return isComing ? clock.nowMs() + SETTLE_MS : -Infinity;
  }

  async #isNew(path: string): Promise<boolean> {
    const nowMs = this.#space.clock.nowMs();
    const id = (await this.#stat(path))?.id;
    const known = this.#signs.get(path);
    if (id === undefined) this.#signs.delete(path);
    else if (known === undefined || (known.id ?? id) !== id) this.#signs.set(path, { sinceMs: nowMs, id });
    return nowMs < (this.#signs.get(path)?.sinceMs ?? -Infinity) + WAIT_MAX_MS;
  }

  #stat(path: string): Promise<Stat | undefined> {
    return this.#space.disk.stat(path).catch(() => undefined);
  }
}

function newRun(atMs: number): Run {
  return { beganMs: atMs, lastMs: atMs, files: new Set() };
}

/** The time from which a run is over. The longer a copy has taken, the longer it may stall. */
function quietMs({ beganMs, lastMs, files }: Run): number {
  return lastMs + Math.max(SETTLE_MS, files.size > 1 ? Math.min(lastMs - beganMs, SLOW_SETTLE_MS.mirror) : 0);
}

function topFolderOf(path: string): string {
  return path.slice(0, path.indexOf('/') + 1);
}
