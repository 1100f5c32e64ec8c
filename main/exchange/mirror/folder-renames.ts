/** Recognizes the renamed files that have moved with their folder. */
import { pathOfKey } from '../../base/disk/paths.ts';
import { mergesAutomatically } from '../../base/engine/keys.ts';
import type { Entry } from './ledger.ts';
import { baseNameOf, foldersAbove, parentPathOf } from './names.ts';
import type { Workspace } from './workspace.ts';

interface Prefixes {
  readonly from: string;
  readonly to: string;
}

interface FolderRename extends Prefixes {
  /** The main files of all keys under `from`. One without `movesTo` is missing, and not yet renamed or deleted. */
  readonly entries: readonly Entry[];
}

/** The outermost folders that have gone from the disk, and whose files all have one new folder. */
export function findFolderRenames(space: Workspace, renamed: readonly Entry[]): readonly FolderRename[] {
  const { bucket, team, ledger, tree, folders } = space;
  if (!mergesAutomatically(team.moves, bucket)) return [];
  const { remaining } = folders;
  const candidates = new Map<string, Prefixes & { readonly entries: Entry[] }>();
  for (const { from, to } of renamed.flatMap(({ key, movesTo = key }) => prefixesOf(key, movesTo)))
    if (!candidates.has(from) && !remaining.has(from) && !tree.found.has(pathOfKey(from.slice(0, -1), '')))
      candidates.set(from, { from, to, entries: [] });
  if (candidates.size === 0) return [];
  for (const entry of ledger.entries.filter(({ role }) => role === 'main')) {
    const { key, path, movesTo, pending } = entry;
    for (const from of foldersAbove([key])) {
      const folder = candidates.get(from);
      if (folder === undefined) continue;
      const fits = movesTo === undefined ? tree.isGone(path) : movesTo === folder.to + key.slice(from.length);
      if (fits && pending === undefined) folder.entries.push(entry);
      else candidates.delete(from);
    }
  }
  return [...candidates.values()].filter(
    ({ from }) => ![...foldersAbove([from.slice(0, -1)])].some((outer) => candidates.has(outer)),
  );
}

/** Each move of a folder that would take a key to `to`. */
function prefixesOf(from: string, to: string): readonly Prefixes[] {
  const [source, target] = [parentPathOf(from), parentPathOf(to)];
  if (baseNameOf(from) !== baseNameOf(to) || source === '' || target === '') return [];
  return [{ from: `${source}/`, to: `${target}/` }, ...prefixesOf(source, target)];
}
