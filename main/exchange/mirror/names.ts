/** The names of a mirror's files: which are ignored, which key a new file gets, and which path a new key gets. */
import { isLockFile } from '../../base/disk/lock-names.ts';
import { isLitter } from '../../shared/litter.ts';
import { keyOfPath, pathOfKey, shortenFileName, startOf, UniquePaths } from '../../base/disk/paths.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import type { Entry } from './ledger.ts';
import type { Stat } from './ports.ts';

/** Holds the marker, which is a folder for the files that are on their way in or out. */
export const OWN_FOLDER = '.ringleaf-mirror';

const OWN = /(?:^|\/)\.ringleaf/i;
const COPY = / \(conflict [^/]*[\da-f]{6}\)[^/]*$/;
const WRITER_BYTES_MAX = 12;

/** Whether a path belongs to Ringleaf, the system or an editor. It is never shared. */
export function isIgnored(path: string): boolean {
  return OWN.test(path) || isLitter(path);
}

/** Whether a change of the path concerns the mirror. */
export function isWatched(path: string): boolean {
  return !isIgnored(isLockFile(path) ? parentPathOf(path) : path);
}

export function isCopyName(path: string): boolean {
  return COPY.test(path);
}

/** Returns a path such as `Plan (conflict Ben 3fa9c1).md`. A name from the disk may leave no room for the suffix. */
export function copyPathOf(main: string, writer: string, value: string): string {
  const [stem, extension] = splitExtension(folderOf(main) + shortenFileName(baseNameOf(main)));
  const name = startOf(writer.replaceAll(/[^\p{L}\p{N}]+/gu, ' ').trim(), WRITER_BYTES_MAX).trim();
  const tag = Buffer.from(value, 'base64url').toString('hex', 0, 3);
  return `${stem} (conflict ${name === '' ? '' : `${name} `}${tag})${extension}`;
}

export function parentPathOf(path: string): string {
  return folderOf(path).slice(0, -1);
}

export function baseNameOf(path: string): string {
  return path.slice(folderOf(path).length);
}

/** The prefixes, such as `a/` and `a/b/`, of all folders that contain one of the paths or keys. */
export function foldersAbove(names: readonly string[]): ReadonlySet<string> {
  const prefixes = new Set<string>();
  for (const name of names)
    for (let at = folderOf(name); at !== '' && !prefixes.has(at); at = folderOf(at.slice(0, -1))) prefixes.add(at);
  return prefixes;
}

/** The keys and paths of one pass. A folder keeps the spelling that it has on each side. */
export class Names {
  /** Prefixes of paths by prefixes of keys, and the reverse. */
  readonly #paths = new Map([['', '']]);
  readonly #keys = new Map([['', '']]);
  /** The names in each folder, by its prefix. */
  readonly #names = new Map<string, string[]>();
  readonly #taken = new Map<string, UniquePaths>();

  /** @param found The files and folders on disk that new paths must avoid. */
  constructor(entries: readonly Entry[], found: ReadonlyMap<string, Stat>) {
    for (const { path, key, role, movedFrom = key, movesTo = movedFrom } of entries) {
      if (role === 'aside') continue;
      this.#link(folderOf(movesTo), folderOf(path));
      if (!found.has(path)) this.#add(path);
    }
    for (const [path, { kind }] of found) {
      this.#add(path);
      if (kind === 'folder') this.#link(this.#keyPrefix(`${path}/`), `${path}/`);
    }
    for (const [key, path] of this.#paths) {
      const kind = found.get(path.slice(0, -1))?.kind ?? 'folder';
      if (kind !== 'folder') this.#paths.delete(key);
    }
  }

  keyOf(path: string): string {
    return this.#keyPrefix(folderOf(path)) + keyOfPath(baseNameOf(path));
  }

  /** The key for a renamed file. A file that keeps its name keeps the last segment of its key. */
  keyAfterRename({ path: from, key }: Entry, to: string): string {
    const isSameName = baseNameOf(from).normalize() === baseNameOf(to).normalize();
    return isSameName ? this.#keyPrefix(folderOf(to)) + baseNameOf(key) : this.keyOf(to);
  }

  /** Reserves an unused path for a key. */
  claim(key: string, contentType: string): string {
    return this.claimPath(this.#pathPrefix(folderOf(key)) + baseNameOf(pathOfKey(key, contentType)));
  }

  /** Reserves a path in its folder. It gets a number if the name is taken, in any letter case. */
  claimPath(path: string): string {
    const prefix = folderOf(path);
    let taken = this.#taken.get(prefix);
    if (taken === undefined) {
      this.#taken.set(prefix, (taken = new UniquePaths()));
      for (const name of this.#names.get(prefix) ?? []) taken.claim(name);
    }
    return prefix + taken.claim(baseNameOf(path));
  }

  #add(path: string): void {
    this.#names.getOrInsert(folderOf(path), []).push(baseNameOf(path));
  }

  #link(key: string, path: string): void {
    if (this.#paths.has(key) && this.#keys.has(path)) return;
    if (!this.#paths.has(key)) this.#paths.set(key, path);
    if (!this.#keys.has(path)) this.#keys.set(path, key);
    this.#link(folderOf(key.slice(0, -1)), folderOf(path.slice(0, -1)));
  }

  #keyPrefix(prefix: string): string {
    return this.#keys.get(prefix) ?? `${this.keyOf(prefix.slice(0, -1))}/`;
  }

  #pathPrefix(prefix: string): string {
    const known = this.#paths.get(prefix);
    if (known !== undefined) return known;
    const folder = prefix.slice(0, -1);
    const path = `${this.claimPath(this.#pathPrefix(folderOf(folder)) + baseNameOf(pathOfKey(folder, '')))}/`;
    this.#paths.set(prefix, path);
    return path;
  }
}
