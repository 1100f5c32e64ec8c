/** Finds the file that a link leads to by Obsidian's rules, which are stricter than those of `shared/links`. */
import type { WrittenTarget } from '../../contract/index.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { isExternal, joined } from '../../shared/links/targets.ts';
import { append } from '../../../p2p/maps.ts';

export class Vault {
  /** Paths by their file name in lower case. */
  readonly #byName = new Map<string, string[]>();

  add(path: string): void {
    const name = nameOf(path.toLowerCase());
    append(this.#byName, name, path);
  }

  /** The files that match a link in the note at `from`. Obsidian opens the first. Aliases do not count. */
  find(link: WrittenTarget, from: string): readonly string[] {
    const written = isExternal(link) ? '' : pathIn(link).normalize().toLowerCase();
    if (written === '') return [];
    const hasExtension = nameOf(written).includes('.') && this.#byName.has(nameOf(written));
    const wanted = hasExtension ? written : `${written}.md`;
    const named = this.#byName.get(nameOf(wanted)) ?? [];
    const ending = /^\.\.?\//.test(wanted) ? joined(from.toLowerCase(), wanted) : wanted.replace(/^\//, '');
    const matches = named.filter((path) => path.toLowerCase().endsWith(ending));
    const exact = matches.filter((path) => path.toLowerCase() === ending);
    if (exact.length > 0 || wanted.startsWith('/')) return exact;
    const distance = (path: string): number => (isNear(path, from) ? 0 : 1);
    return matches.sort((a, b) => distance(a) - distance(b) || a.length - b.length);
  }
}

/** Obsidian prefers a path that begins like the folder of the note at `from`, in any letter case. */
export function isNear(path: string, from: string): boolean {
  return path.toLowerCase().startsWith(folderOf(from).slice(0, -1).toLowerCase());
}

/** The part of a target before its fragment, as written. */
export function writtenPathOf({ target }: WrittenTarget): string {
  return target.split('#', 1)[0]?.trim() ?? '';
}

/** Encodes a path for `[label](address)`. `decodeURI` would not restore reserved characters such as `&`, so they stay. */
export function addressOfPath(path: string): string {
  return path.replaceAll(/[\s%<>()[\]^`{}"'*!]/gu, (sign) =>
    [...Buffer.from(sign)].map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join(''),
  );
}

function pathIn(link: WrittenTarget): string {
  try {
    return link.kind === 'address' ? decodeURI(writtenPathOf(link)).trim() : writtenPathOf(link);
  } catch {
    return writtenPathOf(link);
  }
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
