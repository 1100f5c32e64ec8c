/** The last known state of the folder on disk. Events only say where to look again. */
import { buffer } from 'node:stream/consumers';
import { GIT_IGNORE, IGNORE_FILE_BYTES_MAX } from '../../base/disk/git-ignore.ts';
import { IGNORE_FILE, parseIgnoreFile, type IgnoreFile, type IgnoreRules } from '../../base/disk/ignore-file.ts';
import { isLockFile } from '../../base/disk/lock-names.ts';
import { evictedPathOf, placeholderOf } from '../../base/disk/program-files.ts';
import { observe, type Observed } from '../../base/disk/saves.ts';
import { MARKER_FILE as BACKUP_MARKER } from '../backup/daily/layout.ts';
import { ApiError } from '../../contract/api-error.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { t as ignoring } from '../../shared/messages/ignore.ts';
import { t } from '../../shared/messages/mirror.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { GitFilter, type FilterPorts } from './git-ignore/filter.ts';
import type { KeptOut } from './git-ignore/kept-out.ts';
import { isIgnored, isWatched, baseNameOf, parentPathOf } from './names.ts';
import type { Disk, Stat } from './ports.ts';

export type Found = Observed<Stat>;

interface Scan {
  readonly found: Map<string, Found>;
  readonly ignored: Map<string, Stat>;
  readonly locks: Map<string, Stat>;
  readonly unreadable: Map<string, unknown>;
  readonly git: GitFilter;
}

/** Beyond this, the system's queue of events may have overflowed. */
const TOUCHED_MAX = 1_000;
const STATS_AT_ONCE = 8;
/** A listing has this character where a name is not valid UTF-8. */
const REPLACEMENT = '\uFFFD';

export class MirrorTree {
  /** Combines `.ringleafignore` with what `.gitignore` keeps out. */
  readonly rules: IgnoreRules = {
    ignores: (path, isFolder) => this.#rules.ignores(path, isFolder) || this.#scan.git.withholds(path),
    isTemporary: (path) => this.#rules.isTemporary(path),
  };
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #onFolder: (path: string, id: string) => void;
  readonly #filterPorts: FilterPorts;
  #scan: Scan;
  #rules = parseIgnoreFile();
  /** `undefined` without an ignore file. */
  #rulesStamp: string | undefined;
  #touched: Set<string> | 'all' = 'all';

  /** @param onFolder Called before a folder is listed, so that a watcher misses no later change. */
  constructor(disk: Disk, clock: Clock, onFolder: (path: string, id: string) => void, filterPorts: FilterPorts) {
    this.#disk = disk;
    this.#clock = clock;
    this.#onFolder = onFolder;
    this.#filterPorts = filterPorts;
    this.#scan = emptyScan(new GitFilter(filterPorts, this.#rules));
  }

  get found(): ReadonlyMap<string, Found> {
    return this.#scan.found;
  }

  /** The lock files, whether or not they are ignored. */
  get locks(): ReadonlyMap<string, Stat> {
    return this.#scan.locks;
  }

  /** The error of each file or folder that could not be examined. */
  get unreadable(): ReadonlyMap<string, unknown> {
    return this.#scan.unreadable;
  }

  /** The patterns of `.ringleafignore`. */
  get ownRules(): IgnoreFile {
    return this.#rules;
  }

  get git(): GitFilter {
    return this.#scan.git;
  }

  get keptOut(): KeptOut {
    return this.#filterPorts.keptOut;
  }

  /** The outermost files and folders that the ignore files exclude. */
  get ignored(): ReadonlyMap<string, Stat> {
    return this.#scan.ignored;
  }

  /** Whether a placeholder stands for the path, or for a package that contains it. */
  isEvicted(path: string): boolean {
    for (let at = path; at !== '' && !this.#scan.found.has(at); at = parentPathOf(at))
      if (this.#scan.found.has(placeholderOf(at))) return true;
    return false;
  }

  /** Whether the mirror must not write a file at this path. */
  isWithheld(path: string): boolean {
    return this.rules.ignores(path) || this.isEvicted(path);
  }

  /** Without a path, the next scan covers everything. */
  touch(path?: string): void {
    if (this.#touched === 'all') return;
    if (path === undefined || this.#touched.size >= TOUCHED_MAX) this.#touched = 'all';
    else this.#touched.add(path);
  }

  /** Whether the scan has proved that no file has this path. An unreadable folder or a link proves nothing. */
  isGone(path: string): boolean {
    if (this.#scan.found.get(path)?.kind === 'file' || this.isWithheld(path)) return false;
    for (let at = path; at !== ''; at = parentPathOf(at))
      if (this.#scan.unreadable.has(at) || this.#scan.found.get(at)?.kind === 'other') return false;
    return true;
  }

  /** Records a change that the mirror has made itself. */
  note(path: string, stat: Stat | undefined): void {
    this.#record(this.#scan, path, stat, false);
    if (isGitIgnoreFile(path)) this.touch();
  }

  /**
   * Returns true if the scan covered everything. Unless `isSharing`, the last rules stand in for unreadable ones.
   * @throws if the root cannot be listed.
   */
  async scan({ isSharing } = { isSharing: true }): Promise<boolean> {
    const touched = this.#touched;
    this.#touched = new Set();
    try {
      const hasNewRules = await (isSharing ? this.#readRules() : this.#readRules().catch(() => false));
      if (!hasNewRules && touched !== 'all' && (await this.#scanFiles(touched))) return false;
      const scan = emptyScan(new GitFilter(this.#filterPorts, this.#rules, this.#scan.git));
      await this.#walk('', (await this.#disk.stat(''))?.id ?? '', scan);
      scan.git.endWalk();
      this.#scan = scan;
      return true;
    } catch (error) {
      this.#touched = 'all';
      throw error;
    }
  }

  /** @returns true if the rules have changed. @throws if they are unreadable, because a pass would share too much. */
  async #readRules(): Promise<boolean> {
    const stat = (await this.#disk.stat(IGNORE_FILE)) ?? (await this.#disk.stat(placeholderOf(IGNORE_FILE)));
    if (stat?.stamp === this.#rulesStamp) return false;
    let bytes: Buffer | undefined;
    try {
      bytes = stat && (await buffer(this.#disk.read(IGNORE_FILE)));
    } catch {
      throw new ApiError('BAD_REQUEST', t.phrase('rulesUnreadable'));
    }
    this.#rules = parseIgnoreFile(bytes);
    this.#rulesStamp = stat?.stamp;
    return true;
  }

  /** Returns false if a folder, a `.gitignore` or the spelling of a name has changed, which needs a walk. */
  async #scanFiles(paths: ReadonlySet<string>): Promise<boolean> {
    const folders = new Set<string>();
    for (const path of paths) {
      const parent = parentPathOf(path);
      if (path.includes(REPLACEMENT) || path.endsWith(BACKUP_MARKER) || isGitIgnoreFile(path)) return false;
      if (
        this.#scan.unreadable.has(path) ||
        this.#scan.unreadable.has(parent) ||
        (parent !== '' && this.#scan.found.get(parent)?.kind !== 'folder')
      )
        return false;
      const stat = await this.#disk.stat(path).catch(() => null);
      if (stat === null || stat?.kind === 'folder' || this.#scan.found.get(path)?.kind === 'folder') return false;
      if (!this.#scan.found.has(path)) folders.add(parent);
      this.#record(this.#scan, path, stat, true);
    }
    for (const folder of folders) if (!(await this.#matchesListing(folder))) return false;
    return true;
  }

  /** Whether a listing shows every known name of the folder. An event may have another spelling of a known name. */
  async #matchesListing(folder: string): Promise<boolean> {
    const names = new Set(await this.#disk.list(folder).catch(() => []));
    return this.#scan.found.keys().every((path) => parentPathOf(path) !== folder || names.has(baseNameOf(path)));
  }

  async #walk(folder: string, id: string, scan: Scan): Promise<void> {
    const { found, unreadable } = scan;
    this.#onFolder(folder, id);
    const names = await this.#disk.list(folder);
    // Each backup would otherwise contain the earlier ones.
    if (names.includes(BACKUP_MARKER)) throw new ApiError('BAD_REQUEST', t.phrase('hasBackups'));
    const prefix = folder === '' ? '' : `${folder}/`;
    if (!(await scan.git.read(this.#disk, prefix, names))) {
      const mib = IGNORE_FILE_BYTES_MAX / 1024 ** 2;
      unreadable.set(prefix + GIT_IGNORE, new ApiError('BAD_REQUEST', ignoring.phrase('unreadableInMirror', { mib })));
    }
    const paths = names.map((name) => prefix + name);
    await eachLimit(paths, STATS_AT_ONCE, async (path) => {
      if (!isWatched(path)) return;
      const stat = await this.#disk
        .stat(path)
        .catch((error: unknown) => void (isIgnored(path) || unreadable.set(path, error)));
      if (stat !== undefined) this.#record(scan, path, stat, true);
      else if (path.includes(REPLACEMENT)) unreadable.set(path, new ApiError('BAD_REQUEST', t.phrase('notUnicode')));
    });
    for (const path of paths) {
      const stat = found.get(path);
      if (stat?.kind === 'folder')
        await this.#walk(path, stat.id, scan).catch((error: unknown) => unreadable.set(path, error));
    }
  }

  /** @param isFiltered False for the mirror's own files, which it links only after it has placed them. */
  #record({ found, ignored, locks, git }: Scan, path: string, stat: Stat | undefined, isFiltered: boolean): void {
    if (isLockFile(path)) {
      if (stat?.kind === 'file') locks.set(path, stat);
      else locks.delete(path);
      if (isIgnored(path)) return;
    }
    // A pattern such as `.*` must not hide the placeholder of a file that it does not match.
    const named = evictedPathOf(path) ?? path;
    ignored.delete(path);
    if (stat === undefined) {
      found.delete(path);
      git.forget(path);
    } else if (this.#rules.ignores(named, stat.kind === 'folder') || (isFiltered && git.excludes(named, stat))) {
      found.delete(path);
      ignored.set(path, stat);
    } else found.set(path, observe(this.#scan.found.get(path), stat, this.#clock.nowMs()));
  }
}

function emptyScan(git: GitFilter): Scan {
  return { found: new Map(), ignored: new Map(), locks: new Map(), unreadable: new Map(), git };
}

function isGitIgnoreFile(path: string): boolean {
  return baseNameOf(evictedPathOf(path) ?? path) === GIT_IGNORE;
}
