/** Decides during a scan which files and folders `.gitignore` keeps out. Each walk of the folder has its own filter. */
import { buffer } from 'node:stream/consumers';
import { GIT_FOLDER, GIT_IGNORE, IGNORE_FILE_BYTES_MAX, isGitIgnored } from '../../../base/disk/git-ignore.ts';
import { parseGitIgnore, prefixesOf, type Patterns } from '../../../base/disk/git-ignore.ts';
import type { IgnoreFile } from '../../../base/disk/ignore-file.ts';
import { foldFileName } from '../../../base/disk/paths.ts';
import { placeholderOf } from '../../../base/disk/program-files.ts';
import type { MirrorLedger } from '../ledger.ts';
import { baseNameOf, foldersAbove, parentPathOf } from '../names.ts';
import type { Disk, Stat } from '../ports.ts';
import type { KeptOut, KeptPath } from './kept-out.ts';

export interface FilterPorts {
  readonly ledger: MirrorLedger;
  readonly keptOut: KeptOut;
  /** The paths that keys of the team wait for, by key. */
  readonly withheld: ReadonlyMap<string, string>;
}

interface Cause {
  /** The path itself, or a folder above it. */
  readonly matched: string;
  /** False if no pattern matches any longer. */
  readonly isCurrent: boolean;
}

export class GitFilter {
  /** The outermost paths that stay out. The cause is `undefined` below an unreadable `.gitignore`. */
  readonly excluded = new Map<string, Cause | undefined>();
  /** The linked files that a pattern matches. */
  readonly stillShared = new Set<string>();
  /** The paths of the `.git` folders. */
  readonly repositories: string[] = [];
  readonly #ports: FilterPorts;
  readonly #own: IgnoreFile;
  /** The prefixes of the folders that have files of the team. */
  readonly #needed: ReadonlySet<string>;
  /** The ignored folders that are scanned all the same. */
  readonly #entered = new Map<string, Cause>();
  /** The linked paths of the files and folders that sync although they are ignored, by id. */
  readonly #exempt: Map<string, string>;
  /** By the prefix of their folder. */
  readonly #patterns = new Map<string, Patterns>();
  readonly #stamps = new Map<string, string>();
  readonly #unreadable = new Set<string>();
  #lastPatterns: ReadonlyMap<string, Patterns>;
  readonly #lastStamps: ReadonlyMap<string, string>;

  constructor(ports: FilterPorts, own: IgnoreFile, last?: GitFilter) {
    const { ledger, withheld } = ports;
    this.#ports = ports;
    this.#own = own;
    this.#needed = foldersAbove([...ledger.entries.map(({ path }) => path), ...withheld.values()]);
    const exempt = last === undefined ? [] : [...last.#exempt];
    this.#exempt = new Map(exempt.filter(([, path]) => this.#isNeeded(path, false) || this.#isNeeded(path, true)));
    this.#lastPatterns = last === undefined ? new Map() : last.#patterns;
    this.#lastStamps = last === undefined ? new Map() : last.#stamps;
  }

  /** Reads a folder's `.gitignore`. Returns false if it is unreadable. Like git, it follows no link. */
  async read(disk: Disk, prefix: string, names: readonly string[]): Promise<boolean> {
    if (names.includes(GIT_FOLDER)) this.repositories.push(prefix + GIT_FOLDER);
    const isRead = names.includes(GIT_IGNORE)
      ? await this.#readPatterns(disk, prefix).catch(() => false)
      : !names.includes(placeholderOf(GIT_IGNORE));
    if (!isRead) this.#unreadable.add(prefix);
    return isRead;
  }

  /** Returns true if the path stays out, and remembers that. The folder above it must have been decided. */
  excludes(path: string, stat: Stat): boolean {
    this.forget(path);
    const isFolder = stat.kind === 'folder';
    const cause = this.#causeOf(path, stat);
    if (cause === undefined && !this.#isUndecided(path)) return false;
    const isNeeded = this.#isNeeded(path, isFolder);
    if (!isNeeded && !this.#hasMoved(path, stat) && !(isFolder && this.#own.sharesBelow(path))) {
      this.excluded.set(path, cause);
      if (cause !== undefined) this.#remember(path, stat, cause);
      return true;
    }
    if (cause === undefined) return false;
    if (isNeeded) this.#exempt.set(stat.id, path);
    if (isFolder) this.#entered.set(path, cause);
    else if (cause.isCurrent) this.stillShared.add(path);
    return false;
  }

  /** After the walk, only the current patterns keep further files out. */
  endWalk(): void {
    this.#lastPatterns = new Map();
    for (const [path, { isCurrent }] of this.#entered) if (!isCurrent) this.#entered.delete(path);
  }

  forget(path: string): void {
    this.excluded.delete(path);
    this.stillShared.delete(path);
  }

  /** Whether a file of the team must not take the path. An editor could save a private file over it. */
  withholds(path: string): boolean {
    if (this.#ports.ledger.at(path) !== undefined) return false;
    return this.excluded.has(path) || this.isInExcludedFolder(path) || this.isRemembered(path);
  }

  isInExcludedFolder(path: string): boolean {
    return this.excluded.size > 0 && prefixesOf(path).some((prefix) => this.excluded.has(prefix.slice(0, -1)));
  }

  /** Whether the path has been kept out, and no `!` shares it. */
  isRemembered(path: string): boolean {
    const kept = this.#unreleased(this.#ports.keptOut.at(path));
    return kept !== undefined && !this.#own.shares(path, false, kept.matched !== kept.path);
  }

  async #readPatterns(disk: Disk, prefix: string): Promise<boolean> {
    const path = prefix + GIT_IGNORE;
    const stat = await disk.stat(path);
    if (stat?.kind !== 'file') return true;
    if (stat.size > IGNORE_FILE_BYTES_MAX) return false;
    const unchanged = this.#lastStamps.get(prefix) === stat.stamp ? this.#lastPatterns.get(prefix) : undefined;
    this.#patterns.set(prefix, unchanged ?? parseGitIgnore(await buffer(disk.read(path))));
    this.#stamps.set(prefix, stat.stamp);
    return true;
  }

  #causeOf(path: string, { kind, id }: Stat): Cause | undefined {
    const isFolder = kind === 'folder';
    const inherited = this.#entered.get(parentPathOf(path));
    const kept = this.#unreleased(this.#ports.keptOut.find(path, id));
    const matched = kept !== undefined && path.startsWith(`${kept.matched}/`) ? kept.matched : path;
    if (this.#own.shares(path, isFolder, inherited !== undefined || matched !== path)) return undefined;
    if (inherited !== undefined) return inherited;
    if (isGitIgnored(this.#patterns, path, isFolder)) return { matched: path, isCurrent: true };
    if (kept !== undefined) return { matched, isCurrent: false };
    // The file may have been saved before the mirror fetched a teammate's change of the patterns.
    return isGitIgnored(this.#lastPatterns, path, isFolder) ? { matched: path, isCurrent: false } : undefined;
  }

  /** A `!` that shares a folder also shares the files that were kept out with it. */
  #unreleased(kept: KeptPath | undefined): KeptPath | undefined {
    return kept !== undefined && kept.matched !== kept.path && this.#own.shares(kept.matched, true) ? undefined : kept;
  }

  #isUndecided(path: string): boolean {
    return this.#unreadable.size > 0 && prefixesOf(path).some((prefix) => this.#unreadable.has(prefix));
  }

  #isNeeded(path: string, isFolder: boolean): boolean {
    return isFolder ? this.#needed.has(`${path}/`) : this.#ports.ledger.at(path) !== undefined;
  }

  /** A file that syncs although it is ignored goes on when its folder is renamed. */
  #hasMoved(path: string, { id }: Stat): boolean {
    const from = this.#exempt.get(id);
    return from !== undefined && from !== path && foldFileName(baseNameOf(from)) === foldFileName(baseNameOf(path));
  }

  #remember(path: string, { id }: Stat, { matched }: Cause): void {
    const { keptOut } = this.#ports;
    const isNew = keptOut.find(path, id) === undefined;
    if (isNew && (keptOut.at(matched) === undefined || keptOut.added.has(matched))) keptOut.added.add(path);
    keptOut.set({ path, id, matched });
  }
}
