/**
 * Finds the key that a link leads to, in Obsidian's order: the exact path, the path from the note's folder, the end of
 * a path, and an alias. Letter case and `.md` do not count, and a slash also matches a slash within a title.
 *
 * An address tries the note's folder first, as in any Markdown file, and accepts the end of a path only if no other
 * key ends that way.
 */
import type { KeyName, ResolvedLink, WrittenTarget } from '../../contract/index.ts';
import { percentDecode, isExternal, joined } from './targets.ts';
import { keyId } from '../same-key.ts';
import { bucketsCalled, type FolderTitles } from '../folder-titles.ts';
import { RowTitles, shownTitle, TITLE_SLASH, withSlashes } from '../meaning/rows.ts';

export interface Title {
  readonly key: string;
  /** The `folded` key or alias. */
  readonly path: string;
  readonly isAlias: boolean;
}

export interface TitledRow extends KeyName {
  readonly title: string;
}

export interface Catalogue {
  /** The rows that a link can name by their titles. */
  readonly rows?: LinkableRows | undefined;
  /** Without it, an absolute link finds a folder only by its bucket name. */
  readonly folders?: FolderTitles | undefined;
  /** In these buckets, only paths resolve: the catalogue may lack the key that a short name or an alias means. */
  readonly pathsOnly?: ReadonlySet<string> | undefined;
  /** Returns at least the bucket's keys and aliases whose `titleKey` is `title`. */
  titled(bucket: string, title: string): readonly Title[];
}

export type Step = 'exact' | 'folder' | 'ending' | 'alias' | 'title';

/** One way to divide a target into a path and a fragment. Both are as written. */
export interface Split {
  readonly written: string;
  readonly fragment: string;
}

export interface Attempt extends Split {
  readonly step: Step;
  readonly bucket: string;
  readonly path: string;
}

export interface Resolved extends ResolvedLink {
  readonly step: Step;
  /** The part of the target that names the key, as written. */
  readonly written: string;
  /** False if other keys end the same way or have the same alias. */
  readonly isUnique: boolean;
}

/** The most `#` characters of a target that are tried as the start of its fragment. */
const SPLITS_MAX = 8;

export function resolveWrittenTarget(link: WrittenTarget, note: KeyName, catalogue: Catalogue): Resolved | undefined {
  for (const attempt of attemptsOf(link, note, catalogue.folders)) {
    const { step, bucket, path, written } = attempt;
    const fragment = fragmentOf(link, attempt);
    if (written === '') return { bucket, key: path, fragment, step, written, isUnique: true };
    const keys = matching(attempt, catalogue);
    const isPath = step === 'exact' || step === 'folder';
    if (!isPath && catalogue.pathsOnly?.has(bucket) === true) continue;
    const isUnique = isPath || keys.length === 1;
    const key = isPath ? closestSpelling(keys, path) : nearest(keys, bucket === note.bucket ? folderOf(note.key) : '');
    if (key !== undefined && (isUnique || link.kind === 'name'))
      return { bucket, key, fragment, step, written, isUnique };
  }
  const [row, rival] = rowsMeant(link, note, catalogue);
  return rival === undefined ? row : undefined;
}

/** Finds rows by title, or else by the title in their keys, which a retitled row keeps. */
export class LinkableRows {
  readonly all: readonly TitledRow[];
  readonly #tables = new Map<string, readonly RowTitles[]>();

  constructor(all: readonly TitledRow[]) {
    this.all = all;
  }

  find(bucket: string, text: string): readonly string[] {
    return (
      this.#table(bucket)
        .map((titles) => titles.find(text))
        .find(({ length }) => length > 0) ?? []
    );
  }

  titlesOf({ bucket, key }: KeyName): readonly string[] {
    return this.#table(bucket).flatMap((titles) => titles.titleOf(key) ?? []);
  }

  #table(bucket: string): readonly RowTitles[] {
    const known = this.#tables.get(bucket);
    if (known !== undefined) return known;
    const rows = this.all.filter((row) => row.bucket === bucket);
    const table = [
      new RowTitles(rows.map(({ key, title }) => [key, title])),
      new RowTitles(rows.map(({ key }) => [key, shownTitle(key)])),
    ];
    this.#tables.set(bucket, table);
    return table;
  }
}

/** The rows that a `[[link]]` can mean by their titles. */
export function rowsMeant(
  link: WrittenTarget,
  note: KeyName,
  { rows, folders }: Pick<Catalogue, 'rows' | 'folders'>,
): readonly Resolved[] {
  if (link.kind !== 'name' || rows === undefined) return [];
  for (const attempt of attemptsOf(link, note, folders).filter(({ step }) => step === 'exact')) {
    const { bucket, path, written } = attempt;
    const keys = rows.find(bucket, path);
    const fragment = fragmentOf(link, attempt);
    if (keys.length > 0)
      return keys.map((key) => ({ bucket, key, fragment, step: 'title', written, isUnique: keys.length === 1 }));
  }
  return [];
}

/** Lists the look-ups for a link in order. The list is empty for a web or mail address. */
export function attemptsOf(link: WrittenTarget, note: KeyName, folders: FolderTitles = []): readonly Attempt[] {
  if (isExternal(link)) return [];
  return splitsOf(link).flatMap((split): readonly Attempt[] => {
    const at = (step: Step, path: string, bucket = note.bucket): Attempt => ({ ...split, step, bucket, path });
    if (split.written === '') return [at('exact', note.key)];
    const path = (link.kind === 'address' ? percentDecode(split.written) : split.written).normalize('NFC');
    if (path.startsWith('/')) {
      const [, name, key = path] = /^\/([^/]+)\/(.+)$/s.exec(path) ?? [];
      const buckets = name === undefined ? [note.bucket] : bucketsCalled(folders, name);
      // Other programs write a leading slash for the top of their own folder.
      return [...buckets.map((bucket) => at('exact', key, bucket)), at('exact', path.slice(1))];
    }
    const exact = at('exact', path);
    const folder = at('folder', joined(note.key, path));
    if (/^\.\.?\//.test(path)) return link.kind === 'name' ? [exact, folder] : [folder];
    return link.kind === 'name'
      ? [exact, folder, at('ending', path), at('alias', path)]
      : [folder, exact, at('ending', path)];
  });
}

/** A `#` can be part of a key or start a fragment. The longest path comes first. */
export function splitsOf({ target }: WrittenTarget): readonly Split[] {
  const splits = [{ written: target.trim(), fragment: '' }];
  for (let at = target.indexOf('#'); at >= 0 && splits.length <= SPLITS_MAX; at = target.indexOf('#', at + 1))
    splits.splice(1, 0, { written: target.slice(0, at).trim(), fragment: target.slice(at + 1) });
  return splits;
}

/** The keys that a link names by their full path. They can be read without a catalogue. */
export function exactNamesOf(link: WrittenTarget, note: KeyName, folders?: FolderTitles): readonly ResolvedLink[] {
  const names = attemptsOf(link, note, folders)
    .filter(({ step, path }) => (step === 'exact' || step === 'folder') && path !== '')
    .flatMap((attempt) => {
      const { bucket, path } = attempt;
      const keys = /\.md$/i.test(path) ? [path] : [path, `${path}.md`];
      return keys.map((key) => ({ bucket, key, fragment: fragmentOf(link, attempt) }));
    });
  return [...new Map(names.map((name) => [keyId(name), name])).values()];
}

/** The key to create for a link that leads nowhere. A `#` next to a space is part of the title, as in `C# notes`. */
export function newNameOf(
  { kind, target }: WrittenTarget,
  note: KeyName,
  bucketOf = (folder: string) => folder,
): KeyName | undefined {
  const attempts = attemptsOf({ kind, target: target.replace(/(?<!\s)#\S.*/s, '') }, note);
  const first = attempts.find(({ path }) => !/^\.\.?\//.test(path));
  return first === undefined || first.written === '' || first.path === ''
    ? undefined
    : { bucket: /^\/[^/]+\/./.test(first.written) ? bucketOf(first.bucket) : first.bucket, key: first.path };
}

export function catalogueOf(keys: readonly (KeyName & { readonly aliases?: readonly string[] })[]): Catalogue {
  const titles = new Map<string, Title[]>();
  for (const { bucket, key, aliases = [] } of keys)
    for (const [at, name] of [key, ...aliases].entries()) {
      const id = keyId({ bucket, key: titleKey(name) });
      const same = titles.get(id) ?? [];
      same.push({ key, path: foldLinkPath(name), isAlias: at > 0 });
      titles.set(id, same);
    }
  return { titled: (bucket, title) => titles.get(keyId({ bucket, key: title })) ?? [] };
}

/** Normalizes a path for comparison. */
export function foldLinkPath(path: string): string {
  return withSlashes(path)
    .normalize('NFC')
    .toLowerCase()
    .replace(/(?<=[^/])\.md$/, '');
}

/** The folded text after the last slash, which a link has in common with every key that it can lead to. */
export function titleKey(path: string): string {
  return foldLinkPath(path.slice(withSlashes(path).lastIndexOf('/') + 1));
}

/** Includes the trailing slash; empty at the top of a bucket. */
export function folderOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/') + 1);
}

/** The parent folder, or `''` at the top level. */
export function parentOf(folder: string): string {
  return folderOf(folder.slice(0, -1));
}

function fragmentOf({ kind }: WrittenTarget, { fragment }: Split): string {
  return kind === 'address' ? percentDecode(fragment) : fragment.trim();
}

function matching({ step, bucket, path }: Attempt, catalogue: Catalogue): readonly string[] {
  const wanted = step === 'ending' ? `/${foldLinkPath(path)}` : foldLinkPath(path);
  const titles = catalogue
    .titled(bucket, titleKey(path))
    .filter((one) => one.isAlias === (step === 'alias'))
    .filter((one) => (step === 'ending' ? endsWithSegments(one, wanted) : one.path === wanted));
  return [...new Set(titles.map(({ key }) => key))];
}

/** The ending must begin after a folder: `[[27]]` does not lead to "Salaries 2026/27". */
function endsWithSegments({ key, path }: Title, ending: string): boolean {
  if (!path.endsWith(ending)) return false;
  if (!key.includes(TITLE_SLASH)) return true;
  const slashes = [...key].filter((sign) => sign === '/' || sign === TITLE_SLASH);
  return slashes.at(1 - ending.split('/').length) === '/';
}

function closestSpelling(keys: readonly string[], path: string): string | undefined {
  return [path, `${path}.md`].find((key) => keys.includes(key)) ?? keys.toSorted()[0];
}

/** Prefers keys in or below the folder, then short paths. Code unit order breaks ties alike on every device. */
function nearest(keys: readonly string[], folder: string): string | undefined {
  const below = keys.filter((key) => key.startsWith(folder));
  let [best, least]: [string | undefined, number] = [undefined, Infinity];
  for (const key of below.length > 0 ? below : keys) {
    const depth = key.split('/').length;
    if (depth < least || (depth === least && key < (best ?? ''))) {
      best = key;
      least = depth;
    }
  }
  return best;
}
