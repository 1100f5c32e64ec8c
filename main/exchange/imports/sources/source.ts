/**
 * Turns the given files and folders into the `Source` that readers see:
 *
 *     list ─► open archives, if nothing else was given ─► drop a wrapping folder ─► filter ─► sort
 */
import { realpath, stat } from 'node:fs/promises';
import { basename, join, sep } from 'node:path';
import { allDataDirs } from '../../../base/device/team-list.ts';
import type { LeftOutFile } from '../../../contract/index.ts';
import { isLitter } from '../../../shared/litter.ts';
import { isMissing } from '../../../base/disk/local-file.ts';
import { evictedPathOf, isDisposable } from '../../../base/disk/program-files.ts';
import { walkFolderTree } from '../../../base/disk/walk.ts';
import { splitExtension } from '../../../base/formats/name-type.ts';
import { type DataFiles, PLAIN_FILES } from '../../../base/runtime/data-files.ts';
import { t } from '../../../shared/messages/imports.ts';
import { MANIFEST_NAME } from '../../exports/manifest.ts';
import type { ReadContext } from '../reader.ts';
import { ArchiveError, gunzipped, listTar, listZip, refuseBomb, type Archive } from './archives.ts';
import { diskEntry, unreadableFileError, type Entry, type FileEntry } from './entry.ts';
import { withoutIgnored } from './ignored.ts';
import { formatOfFile } from './recognize.ts';
import type { ZipNames } from './zip-names.ts';

export interface Upload {
  /** The path that the client gave. */
  readonly path: string;
  readonly onDisk: string;
  readonly size: number;
  readonly modifiedMs: number | undefined;
}

/** The data folder is left out, because it holds this device's key and token. */
export type Given =
  | { readonly paths: readonly string[]; readonly dataDir: string }
  | { readonly uploads: readonly Upload[]; readonly unreadable?: readonly string[] };

export interface Listing {
  readonly files: readonly FileEntry[];
  readonly leftOut: readonly LeftOutFile[];
}

interface Ports extends Pick<ReadContext, 'spool'> {
  readonly files: DataFiles;
  readonly zipNames: ZipNames;
  readonly onProgress: () => void;
}

const ARCHIVE_NAME = /\.(?:zip|tar|jex|tgz|tar\.gz)$/i;
const ZIP_NAME = /\.zip$/i;

/** @throws ApiError `BAD_REQUEST` or `VALUE_TOO_LARGE`, with the cause. */
export async function listSource(given: Given, ports: Ports): Promise<Listing> {
  const entries = await listEntries(given, ports);
  const isSafe = ({ path }: Entry): boolean => segmentsOf(path).length > 0 && !segmentsOf(path).includes('..');
  const unsafe = entries.filter((entry) => !isSafe(entry));
  const normalized = entries.filter(isSafe).map((entry) => ({ ...entry, path: segmentsOf(entry.path).join('/') }));
  const { files, leftOut } = checked(await withoutIgnored(normalized, ports.onProgress));
  return { files, leftOut: unsafe.map(({ path }): LeftOutFile => ({ name: path, reason: 'name' })).concat(leftOut) };
}

async function listEntries(given: Given, ports: Ports): Promise<readonly Entry[]> {
  if ('uploads' in given) {
    const entries = given.uploads.map(({ path, onDisk, size, modifiedMs }) =>
      diskEntry(ports.files, path, onDisk, size, modifiedMs),
    );
    const unread = new Set(given.unreadable);
    const all = [
      ...entries.filter(({ path }) => !unread.has(path)),
      ...Array.from(unread, (path): Entry => ({ path, leftOut: 'damaged' })),
    ];
    return (await opened(all, ports)) ?? all;
  }
  const dataDirs = await Promise.all(allDataDirs(given.dataDir).map((dir) => realpath(dir).catch(() => dir)));
  const isPrivate = (path: string): boolean => dataDirs.some((dir) => (path + sep).startsWith(dir + sep));
  const entries: Entry[] = [];
  for (const path of given.paths)
    try {
      const found = await stat(path);
      const real = await realpath(path);
      const name = basename(path);
      if (isPrivate(real)) entries.push({ path: name, leftOut: 'system' });
      else if (found.isDirectory()) {
        const folder = given.paths.length === 1 ? '' : `${name}/`;
        for await (const entry of entriesBelow(real, isPrivate)) {
          entries.push({ ...entry, path: folder + entry.path });
          ports.onProgress();
        }
        if (folder === '') return entries;
      } else if (found.isFile()) entries.push(diskEntry(PLAIN_FILES, name, path, found.size, found.mtimeMs));
      else entries.push({ path: name, leftOut: 'unsupported' });
    } catch (error) {
      if (given.paths.length === 1 || isMissing(error)) throw unreadableFileError(path, error);
      entries.push({ path: basename(path), leftOut: 'damaged' });
    }
  return (await opened(entries, ports)) ?? entries;
}

async function* entriesBelow(root: string, isPrivate: (path: string) => boolean): AsyncGenerator<Entry, void> {
  const skips = (path: string): boolean => isLitter(path) || isPrivate(join(root, path));
  for await (const { path, kind, size, modifiedMs } of walkFolderTree(root, skips))
    if (kind === 'file') yield diskEntry(PLAIN_FILES, path, join(root, path), size, modifiedMs);
    else if (kind === 'unreadable') yield { path, leftOut: 'damaged' };
    else yield { path, leftOut: kind === 'link' ? 'link' : skips(path) ? 'system' : 'unsupported' };
}

/** Returns `undefined` unless all files are archives, such as the parts of one export, or there is one document. */
async function opened(entries: readonly Entry[], ports: Ports): Promise<readonly Entry[] | undefined> {
  const isAlone = entries.length === 1;
  const contents: (readonly Entry[])[] = [];
  const isCandidate = ({ path }: Entry): boolean => !path.includes('/') && (isAlone || ARCHIVE_NAME.test(path));
  if (!entries.every(isCandidate)) return undefined;
  for (const entry of entries) {
    if ('leftOut' in entry || entry.onDisk === undefined) return undefined;
    const { path: name, onDisk, size } = entry;
    const format = await formatOfFile(onDisk, ports.files).catch((error: unknown) => {
      throw unreadableFileError(name, error);
    });
    if (isAlone && (format === 'docx' || format === 'enex'))
      return [{ ...entry, path: name.toLowerCase().endsWith(`.${format}`) ? name : `${name}.${format}` }];
    const archive = { name, onDisk, files: ports.files, packedBytes: size, onProgress: ports.onProgress };
    if (format === 'tar') contents.push(await listTar(archive));
    else if (format === 'tgz') {
      const { spooled } = await ports.spool(gunzipped(archive));
      contents.push(await listTar({ ...archive, onDisk: spooled }));
    } else if (format === 'zip' || ZIP_NAME.test(name)) contents.push(await listZips(archive, ports));
    else if (ARCHIVE_NAME.test(name)) contents.push(await listTar(archive));
    else return undefined;
  }
  return unwrapped(contents.flat());
}

/** Lists a zip archive, or the archives in it if it holds nothing else, as an export of Notion does. */
async function listZips(archive: Archive, { spool, zipNames }: Ports): Promise<readonly Entry[]> {
  const { name, packedBytes } = archive;
  const outer = await listZip(archive, zipNames);
  refuseBomb(name, sizeOf(outer), packedBytes);
  const zips = onlyZips(outer);
  if (zips.length === 0) return outer;
  let entries: readonly Entry[] = [];
  for (const zip of zips) {
    const inner = await listZip({ ...archive, name: zip.path, onDisk: (await spool(zip.chunks())).spooled }, zipNames);
    if (onlyZips(inner).length > 0) throw new ArchiveError('BAD_REQUEST', t.phrase('nested', { name }));
    entries = entries.concat(inner);
    refuseBomb(name, sizeOf(entries), packedBytes);
  }
  return entries;
}

function onlyZips(entries: readonly Entry[]): readonly FileEntry[] {
  const files = entries.filter((entry): entry is FileEntry => 'size' in entry && !isLitter(entry.path));
  return files.every(({ path }) => ZIP_NAME.test(path)) ? files : [];
}

function sizeOf(entries: readonly Entry[]): number {
  return entries.reduce((sum, entry) => sum + ('size' in entry ? entry.size : 0), 0);
}

/** Removes a single top folder, so that the archive of a folder gives the same keys as the folder. */
function unwrapped(entries: readonly Entry[]): readonly Entry[] {
  const split = entries.map((entry) => ({ entry, names: segmentsOf(entry.path) }));
  // A folder such as `.obsidian` at the top shows that the top is the vault.
  const tops = split
    .filter(({ names }) => !names.includes('..') && names[0] !== '__MACOSX')
    .filter(({ names }) => names.length > 1 || !isLitter(names.join('/')))
    .map(({ names }) => (names.length > 1 ? names[0] : undefined));
  const [top] = tops;
  if (top === undefined || isLitter(top) || tops.some((other) => other !== top)) return entries;
  return split.map(({ entry, names }) => (names[0] === top ? { ...entry, path: names.slice(1).join('/') } : entry));
}

function segmentsOf(path: string): readonly string[] {
  return path
    .normalize()
    .split('/')
    .filter((name) => name !== '' && name !== '.');
}

/** Leaves out litter, lock files and placeholders, and numbers equal names. */
function checked(entries: readonly Entry[]): Listing {
  const leftOut: LeftOutFile[] = [];
  const litter = new Set<string>();
  const files = new Map<string, FileEntry>();
  const repeated: FileEntry[] = [];
  // In an export of Ringleaf, any such name was a key.
  const isExport = entries.some(({ path }) => basename(path) === MANIFEST_NAME);
  for (const entry of entries) {
    const { path } = entry;
    const evicted = isExport ? undefined : evictedPathOf(path);
    if (isLitter(path)) litter.add(litterIn(path.split('/')));
    else if ('leftOut' in entry) leftOut.push({ name: path, reason: entry.leftOut });
    else if (evicted !== undefined) leftOut.push({ name: evicted, reason: 'placeholder' });
    else if (!isExport && isDisposable(basename(path))) litter.add(path);
    else if (files.has(path)) repeated.push(entry);
    else files.set(path, entry);
  }
  const numbers = new Map<string, number>();
  for (const entry of repeated) {
    const [stem, extension] = splitExtension(entry.path);
    let number = numbers.get(entry.path) ?? 2;
    while (files.has(`${stem} (${number})${extension}`)) number += 1;
    numbers.set(entry.path, number);
    const path = `${stem} (${number})${extension}`;
    files.set(path, { ...entry, path });
  }
  return {
    files: [...files.values()].sort((a, b) => (a.path < b.path ? -1 : 1)),
    leftOut: leftOut.concat([...litter].map((name) => ({ name, reason: 'system' }))),
  };
}

/** The outermost litter on a path, so that `.git` is reported once. */
function litterIn(names: readonly string[]): string {
  const end = names.findIndex((_, at) => isLitter(names.slice(0, at + 1).join('/')));
  return names.slice(0, end + 1).join('/');
}
