/**
 * Sorts the files of a Notion export. A page is `Title ID.md` or `.html`, and a database is `Title ID.csv`, with 32 hex
 * digits as the id. Their subpages, rows and attachments lie in a folder beside them.
 */
import { posix } from 'node:path';
import { folderOf, parentOf } from '../../../../shared/links/resolve.ts';
import type { Source, SourceFile } from '../../reader.ts';

const NAMED = /^(?:(.*) )?([0-9a-f]{32})(_all)?\.(md|html|csv)$/s;
const UUID = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
/** The folders of the archive and of its parts. Links do not name them. */
const WRAPPERS = new RegExp(`(?<=^|/)(?:${UUID}_)?Export(?:Block)?-${UUID}[^/]*/`, 'g');

/** A page or a database. */
export interface Block {
  readonly id: string;
  /** The title as the file's name has it: shortened, and without some characters. */
  readonly name: string;
  /** The folder of its files. */
  readonly folder: string;
  page?: SourceFile;
  /** `_all.csv` if there is one, which has all rows and columns. */
  csv?: SourceFile;
}

export interface Layout {
  /** By id, in the order of their paths. */
  readonly blocks: ReadonlyMap<string, Block>;
  /** The block that each folder belongs to. */
  readonly owners: ReadonlyMap<string, Block>;
  /** By path. */
  readonly attachments: ReadonlyMap<string, SourceFile>;
  /** The site map, the views of databases, and repeated files. */
  readonly redundant: readonly SourceFile[];
}

/** Paths in the layout are relative to the top of the workspace. */
export function buildNotionLayout({ files }: Source): Layout {
  const paths = withoutCommonFolder(files.map(({ path }) => path.replaceAll(WRAPPERS, '')));
  const blocks = new Map<string, Block>();
  const attachments = new Map<string, SourceFile>();
  const redundant: SourceFile[] = [];
  for (const [at, file] of files.entries()) {
    const path = paths[at] ?? '';
    const [, name = '', id, all, extension] = NAMED.exec(posix.basename(path)) ?? [];
    if (id === undefined) {
      if (path === 'index.html' || attachments.has(path)) redundant.push(file);
      else attachments.set(path, file);
      continue;
    }
    const block = blocks.getOrInsertComputed(id, () => ({ id, name, folder: folderOf(path) }));
    const slot = extension === 'csv' ? 'csv' : 'page';
    const before = block[slot];
    if (before === undefined || all !== undefined) block[slot] = file;
    if (before !== undefined) redundant.push(all === undefined ? file : before);
  }
  return { blocks, owners: ownersOf([...blocks.values()], paths), attachments, redundant };
}

function withoutCommonFolder(paths: readonly string[]): readonly string[] {
  let common = folderOf(paths[0] ?? '');
  for (const path of paths) while (!path.startsWith(common)) common = parentOf(common);
  return paths.map((path) => path.slice(common.length));
}

/** A folder is `Title ID`. Newer exports call it `Title`, and add both ends of the id if that is taken. */
function ownersOf(blocks: readonly Block[], paths: readonly string[]): ReadonlyMap<string, Block> {
  const folders = new Set(paths.flatMap((path) => foldersAbove(path)));
  const owners = new Map<string, Block>();
  const databasesFirst = blocks.toSorted((a, b) => Number(a.csv === undefined) - Number(b.csv === undefined));
  for (const block of databasesFirst) {
    const { id, name, folder } = block;
    const own = [`${name} ${id}`, id, `${name} ${id.slice(0, 4)}-${id.slice(-4)}`, name, name.replace(/[. ]+$/, '')]
      .map((one) => `${folder}${one}/`)
      .find((one) => folders.has(one) && !owners.has(one));
    if (own !== undefined) owners.set(own, block);
  }
  return owners;
}

export function foldersAbove(path: string): readonly string[] {
  const folders: string[] = [];
  for (let folder = folderOf(path); folder !== ''; folder = parentOf(folder)) folders.push(folder);
  return folders;
}

/** The id of the page or database that a path or an address at Notion names. */
export function idIn(target: string): string | undefined {
  const isWeb = /^https?:\/\/(?:[\w-]+\.)?notion\.(?:so|site|com)\//i.test(target) || target.startsWith('/');
  if (isWeb) return /[?&]p=([0-9a-f]{32})/.exec(target)?.[1] ?? /([0-9a-f]{32})(?:[?#]|$)/.exec(target)?.[1];
  return isUrl(target) ? undefined : /([0-9a-f]{32})(?:_all)?\.(?:md|html|csv)(?:#[\w-]*)?$/.exec(target)?.[1];
}

export function isUrl(target: string): boolean {
  return /^[a-z][a-z\d+.-]*:/i.test(target);
}
