/** The last known state of the folder on disk. Events only say where to look again. */
import { MARKER_FILE as BACKUP_MARKER } from '../backup/daily/layout.ts';
import { ApiError } from '../../contract/api-error.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { t } from '../../shared/messages/mirror.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { isIgnored, nameOf, parentOf } from './names.ts';
import type { Disk, Stat } from './ports.ts';

export interface Found extends Stat {
  /** Monotonic time at which a scan first saw this stamp. */
  readonly sinceMs: number;
}

/** Beyond this, the system's queue of events may have overflowed. */
const TOUCHED_MAX = 1_000;
const STATS_AT_ONCE = 8;
/** A listing has this character where a name is not valid UTF-8. */
const REPLACEMENT = '\uFFFD';

/**
 * Returns a `stat` that finds a path only in the spelling that listings show. The disk's own `stat` may ignore letter
 * case and Unicode form. The result lists each folder once, so it suits one step of a pass.
 */
export function exactStat(disk: Disk): Disk['stat'] {
  const listings = new Map<string, ReadonlySet<string>>();
  return async (path) => {
    const stat = await disk.stat(path);
    for (let at = path; stat !== undefined && at !== ''; at = parentOf(at)) {
      const names = listings.get(parentOf(at)) ?? new Set(await disk.list(parentOf(at)));
      listings.set(parentOf(at), names);
      if (!names.has(nameOf(at))) return undefined;
    }
    return stat;
  };
}

export class Tree {
  readonly #disk: Disk;
  readonly #clock: Clock;
  readonly #onFolder: (path: string, id: string) => void;
  #found = new Map<string, Found>();
  #unreadable = new Map<string, unknown>();
  #touched: Set<string> | 'all' = 'all';

  /** @param onFolder Called before a folder is listed, so that a watcher misses no later change. */
  constructor(disk: Disk, clock: Clock, onFolder: (path: string, id: string) => void) {
    this.#disk = disk;
    this.#clock = clock;
    this.#onFolder = onFolder;
  }

  get found(): ReadonlyMap<string, Found> {
    return this.#found;
  }

  /** The error of each file or folder that could not be examined. */
  get unreadable(): ReadonlyMap<string, unknown> {
    return this.#unreadable;
  }

  /** Without a path, the next scan covers everything. */
  touch(path?: string): void {
    if (this.#touched === 'all') return;
    if (path === undefined || this.#touched.size >= TOUCHED_MAX) this.#touched = 'all';
    else this.#touched.add(path);
  }

  /** Whether the scan has proved that no file has this path. An unreadable folder or a link proves nothing. */
  isGone(path: string): boolean {
    if (this.#found.get(path)?.kind === 'file') return false;
    for (let at = path; at !== ''; at = parentOf(at))
      if (this.#unreadable.has(at) || this.#found.get(at)?.kind === 'other') return false;
    return true;
  }

  /** Records a change that the mirror has made itself. */
  note(path: string, stat: Stat | undefined): void {
    if (stat === undefined) this.#found.delete(path);
    else this.#found.set(path, this.#withTime(path, stat));
  }

  /** @returns true if the scan covered everything. @throws if the root cannot be listed. */
  async scan(): Promise<boolean> {
    const touched = this.#touched;
    this.#touched = new Set();
    try {
      if (touched !== 'all' && (await this.#scanFiles(touched))) return false;
      const found = new Map<string, Found>();
      const unreadable = new Map<string, unknown>();
      await this.#walk('', (await this.#disk.stat(''))?.id ?? '', found, unreadable);
      this.#found = found;
      this.#unreadable = unreadable;
      return true;
    } catch (error) {
      this.#touched = 'all';
      throw error;
    }
  }

  /** Returns false if a folder or the spelling of a name has changed, which needs a walk. */
  async #scanFiles(paths: ReadonlySet<string>): Promise<boolean> {
    const folders = new Set<string>();
    for (const path of paths) {
      const parent = parentOf(path);
      if (path.includes(REPLACEMENT) || path.endsWith(BACKUP_MARKER)) return false;
      if (
        this.#unreadable.has(path) ||
        this.#unreadable.has(parent) ||
        (parent !== '' && this.#found.get(parent)?.kind !== 'folder')
      )
        return false;
      const stat = await this.#disk.stat(path).catch(() => null);
      if (stat === null || stat?.kind === 'folder' || this.#found.get(path)?.kind === 'folder') return false;
      if (stat !== undefined && !this.#found.has(path)) folders.add(parent);
      this.note(path, stat);
    }
    for (const folder of folders) if (!(await this.#matchesListing(folder))) return false;
    return true;
  }

  /** Whether a listing shows every known name of the folder. A new name may be another spelling of a known one. */
  async #matchesListing(folder: string): Promise<boolean> {
    const names = new Set(await this.#disk.list(folder).catch(() => []));
    return [...this.#found.keys()].every((path) => parentOf(path) !== folder || names.has(nameOf(path)));
  }

  async #walk(folder: string, id: string, found: Map<string, Found>, unreadable: Map<string, unknown>): Promise<void> {
    this.#onFolder(folder, id);
    const names = await this.#disk.list(folder);
    // Each backup would otherwise contain the earlier ones.
    if (names.includes(BACKUP_MARKER)) throw new ApiError('BAD_REQUEST', t.phrase('hasBackups'));
    const paths = names.map((name) => (folder === '' ? name : `${folder}/${name}`));
    await eachLimit(paths, STATS_AT_ONCE, async (path) => {
      if (isIgnored(path)) return;
      const stat = await this.#disk.stat(path).catch((error: unknown) => void unreadable.set(path, error));
      if (stat !== undefined) found.set(path, this.#withTime(path, stat));
      else if (path.includes(REPLACEMENT)) unreadable.set(path, new ApiError('BAD_REQUEST', t.phrase('notUnicode')));
    });
    for (const path of paths) {
      const stat = found.get(path);
      if (stat?.kind === 'folder')
        await this.#walk(path, stat.id, found, unreadable).catch((error: unknown) => unreadable.set(path, error));
    }
  }

  #withTime(path: string, stat: Stat): Found {
    const known = this.#found.get(path);
    return known?.stamp === stat.stamp ? known : { ...stat, sinceMs: this.#clock.nowMs() };
  }
}
