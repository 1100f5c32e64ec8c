/** Applies the `.gitignore` and `.ringleafignore` files of a source. */
import { basename } from 'node:path/posix';
import { buffer } from 'node:stream/consumers';
import { GIT_IGNORE, IGNORE_FILE_BYTES_MAX, isGitIgnored } from '../../../base/disk/git-ignore.ts';
import { parseGitIgnore, type Patterns } from '../../../base/disk/git-ignore.ts';
import { IGNORE_FILE, parseIgnoreFile, type IgnoreFile } from '../../../base/disk/ignore-file.ts';
import { evictedPathOf } from '../../../base/disk/program-files.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { isLitter } from '../../../shared/litter.ts';
import { t } from '../../../shared/messages/ignore.ts';
import { MANIFEST_NAME } from '../../exports/manifest.ts';
import { ArchiveError } from './archives.ts';
import type { Entry } from './entry.ts';

interface Folder {
  readonly prefix: string;
  /** The folder is ignored, but a `!` pattern names a path in it. */
  readonly isIgnored: boolean;
  /** The nearest `.ringleafignore`, and the prefix of its folder. */
  readonly own: IgnoreFile;
  readonly ownPrefix: string;
}

/**
 * Replaces the ignored entries by the outermost ignored files and folders. Ringleaf's own export keeps all its files.
 * @param entries Their paths are in NFC, and have no empty segment.
 * @throws ApiError `BAD_REQUEST` if an ignore file is unreadable.
 */
export async function withoutIgnored(entries: readonly Entry[], onProgress: () => void): Promise<readonly Entry[]> {
  const pathOf = ({ path }: Entry): string => evictedPathOf(path) ?? path;
  if (!entries.some((entry) => [GIT_IGNORE, IGNORE_FILE].includes(basename(pathOf(entry))))) return entries;
  const patterns = new Map<string, Patterns>();
  const skipped = new Set<Entry>();
  const leftOut: Entry[] = [];

  async function filter(inside: readonly Entry[], outer: Folder): Promise<void> {
    const { prefix } = outer;
    const byPath = Map.groupBy(inside, (entry) => {
      const end = entry.path.indexOf('/', prefix.length);
      return end < 0 ? pathOf(entry) : entry.path.slice(0, end + 1);
    });
    if (byPath.has(prefix + MANIFEST_NAME)) return;
    const gitBytes = await readIgnoreFile(byPath.get(prefix + GIT_IGNORE));
    if (gitBytes !== undefined) patterns.set(prefix, parseGitIgnore(gitBytes));
    const ownBytes = await readIgnoreFile(byPath.get(prefix + IGNORE_FILE));
    const folder = ownBytes === undefined ? outer : { ...outer, own: parseIgnoreFile(ownBytes), ownPrefix: prefix };
    for (const [name, below] of byPath) {
      onProgress();
      const isFolder = name.endsWith('/');
      const path = isFolder ? name.slice(0, -1) : name;
      if (isLitter(path)) continue;
      const { own, ownPrefix } = folder;
      const relative = path.slice(ownPrefix.length);
      const isIgnored =
        !own.shares(relative, isFolder, folder.isIgnored) &&
        (folder.isIgnored || isGitIgnored(patterns, path, isFolder));
      const isOwn = name === prefix + IGNORE_FILE;
      if (isOwn || own.ignores(relative, isFolder) || (isIgnored && !(isFolder && own.sharesBelow(relative)))) {
        for (const entry of below) skipped.add(entry);
        leftOut.push({ path, leftOut: isOwn ? 'system' : 'ignored' });
      } else if (isFolder) await filter(below, { ...folder, prefix: name, isIgnored });
    }
  }

  await filter(entries, { prefix: '', isIgnored: false, own: parseIgnoreFile(), ownPrefix: '' });
  return entries.filter((entry) => !skipped.has(entry)).concat(leftOut);
}

/**
 * Like git, it follows no link.
 * @param entries The file and its placeholder. An archive may repeat a name, and its last entry counts.
 */
async function readIgnoreFile(entries: readonly Entry[] = []): Promise<Buffer | undefined> {
  const entry = entries.findLast(({ path }) => evictedPathOf(path) === undefined) ?? entries[0];
  if (entry === undefined || ('leftOut' in entry && entry.leftOut !== 'damaged')) return undefined;
  const evicted = evictedPathOf(entry.path);
  const refuse = (cause?: unknown): never => {
    if (cause instanceof ArchiveError) throw cause;
    const facts = { name: evicted ?? entry.path, mib: IGNORE_FILE_BYTES_MAX / 1024 ** 2 };
    throw new ApiError('BAD_REQUEST', t.phrase('unreadableInImport', facts));
  };
  if ('leftOut' in entry || evicted !== undefined || entry.size > IGNORE_FILE_BYTES_MAX) return refuse();
  return buffer(entry.chunks()).catch(refuse);
}
