/** Handles the files that a scan does not show although nobody has deleted them: ignored and evicted ones. */
import { evictedPathOf, mayBeUserFile } from '../../base/disk/program-files.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import type { Entry } from './ledger.ts';
import type { Stat } from './ports.ts';
import { unlinked } from './records.ts';
import type { Workspace } from './workspace.ts';

/**
 * Forgets files without deleting their keys. The keys get files again unless their paths are ignored, so the other paths
 * remember what they have shown.
 */
export async function unlink(space: Workspace, entries: readonly Entry[]): Promise<void> {
  const { ledger, tree, changed } = space;
  for (const { key } of entries) changed.add(key);
  const mayReturn = ({ role, path }: Entry): boolean => role === 'main' && !tree.rules.ignores(path);
  await ledger.commit(...entries.map((entry) => (mayReturn(entry) ? unlinked(space, entry) : { drop: [entry.path] })));
}

/** The linked files that the ignore file excludes, with their conflict copies. */
export function ignoredEntries({ ledger, tree }: Workspace): readonly Entry[] {
  return ledger.entries
    .filter(({ path, role }) => role !== 'aside' && tree.rules.ignores(path))
    .flatMap((entry) => (entry.role === 'main' ? ledger.of(entry.key) : entry));
}

/** Gives evicted files the ids of their placeholders, so that a renamed placeholder counts as a renamed file. */
export async function trackPlaceholders({ ledger, tree }: Workspace): Promise<void> {
  const set = [...evictedFiles(tree)].flatMap(([path, { id }]) => {
    const entry = ledger.at(path);
    return entry === undefined || entry.id === id ? [] : { ...entry, id, stamp: '' };
  });
  await ledger.commit({ set });
}

/** The placeholders, by the paths that they stand for. */
export function evictedFiles({ found }: Workspace['tree']): ReadonlyMap<string, Stat> {
  const evicted = new Map<string, Stat>();
  for (const [placeholder, stat] of found) {
    const path = evictedPathOf(placeholder);
    if (path !== undefined && !found.has(path)) evicted.set(path, stat);
  }
  return evicted;
}

/** The unlinked files that may be data despite their temporary names. The backup of a linked file is not among them. */
export function possibleData({ ledger, tree }: Workspace): ReadonlySet<string> {
  const paths = [...tree.found.keys()].filter(
    (path) => ledger.at(path) === undefined && mayBeUserFile(path) && tree.rules.isTemporary(path),
  );
  if (paths.length === 0) return new Set();
  const originals = new Set(ledger.entries.flatMap(({ path }) => [path, splitExtension(path)[0]]));
  return new Set(paths.filter((path) => !originals.has(splitExtension(path)[0])));
}

/** The missing files that now have a temporary or an ignored name, or were moved directly into an ignored folder. */
export async function findHidden({ disk, tree }: Workspace, missing: readonly Entry[]): Promise<readonly Entry[]> {
  if (missing.length === 0) return [];
  const sizes = new Map<string, number>();
  const add = (stat: Stat | undefined): void => void (stat?.kind === 'file' && sizes.set(stat.id, stat.size));
  for (const [path, stat] of tree.found) if (tree.rules.isTemporary(path)) add(stat);
  const paths = missing.map(({ path }) => path.split('/'));
  for (const [ignored, stat] of tree.ignored) {
    add(stat);
    if (stat.kind !== 'folder') continue;
    const listed = new Set(await disk.list(ignored).catch(() => []));
    const tails = paths.flatMap((names) =>
      names.flatMap((name, at) => (listed.has(name) ? names.slice(at).join('/') : [])),
    );
    for (const tail of tails) add(await disk.stat(`${ignored}/${tail}`).catch(() => undefined));
  }
  return missing.filter(({ id, size }) => sizes.get(id) === size);
}
