/**
 * Removes the number from a name such as `Plan (2).md` once the plain name is free. The team's changes arrive in any
 * order, so `Jobs/` may need a path while `JOBS/` still has files.
 */
import { foldFileName, pathOfKey } from '../../base/disk/paths.ts';
import type { Entry } from './ledger.ts';
import { findUse } from './locks.ts';
import { RETURN_MS } from './records.ts';
import { perform } from './swaps.ts';
import type { Staged, Workspace } from './workspace.ts';

interface Numbered {
  readonly entry: Entry;
  /** The file, or the folder above it, that has the number. */
  readonly from: string;
  readonly to: string;
}

const NUMBER = / \(\d+\)(?=(?:\.\w+)?$)/;

/** @returns true if a file was renamed. */
export async function removeNumbers(space: Workspace, isDue: (key: string) => boolean): Promise<boolean> {
  const { ledger, tree } = space;
  const numbered = ledger.entries
    .flatMap((entry) => numberedIn(entry) ?? [])
    .filter(({ entry: { key } }) => isDue(key) && ledger.of(key).length === 1);
  if (numbered.length === 0) return false;
  const linked = ledger.entries.map(({ path }) => path);
  const taken = Map.groupBy([...new Set([...tree.found.keys(), ...tree.ignored.keys(), ...linked])], foldFileName);
  const reserved = reservedPaths(space);
  const plans = new Map<string, readonly Staged[]>();
  for (const group of Map.groupBy(numbered, ({ from }) => from).values()) {
    const [first] = group;
    if (first === undefined || reserved.has(foldFileName(first.to))) continue;
    const { from, to } = first;
    if (!(await vacate(space, first, taken.get(foldFileName(to)) ?? []))) continue;
    reserved.add(foldFileName(to));
    for (const { entry: old } of group) {
      const rest = old.path.slice(from.length);
      const path = to + rest;
      if (tree.isWithheld(path) || (rest !== '' && (taken.has(foldFileName(path)) || reserved.has(foldFileName(path)))))
        continue;
      if ((await findUse(space, old.path).catch(() => null)) !== undefined) continue;
      const { modified = '' } = tree.found.get(old.path) ?? {};
      const vacated = rest.split('/').length - 1;
      plans.set(old.key, [{ name: space.newId(), old, next: { ...old, path }, modified, vacated }]);
    }
  }
  await perform(space, plans);
  return plans.size > 0;
}

function numberedIn(entry: Entry): Numbered | undefined {
  const { path, key, role, contentType } = entry;
  if (role !== 'main' || entry.movedFrom !== undefined || path === key || !path.includes(' (')) return undefined;
  const names = path.split('/');
  const plain = pathOfKey(key, contentType).split('/');
  const at = names.findIndex((name, index) => name !== plain[index] && name.replace(NUMBER, '') === plain[index]);
  if (at < 0) return undefined;
  return { entry, from: names.slice(0, at + 1).join('/'), to: [...names.slice(0, at), plain[at]].join('/') };
}

/** The folded paths at which a program may still save another record. */
function reservedPaths({ ledger, team }: Workspace): Set<string> {
  const recent = ledger.settings.deleted.filter(({ at }) => team.moves.clock.wallMs() - at <= RETURN_MS);
  const gone = ledger.gone.filter(({ key, hasDeparted }) => hasDeparted ?? recent.some((one) => one.key === key));
  return new Set(gone.map(({ path }) => foldFileName(path)));
}

/**
 * Returns true if `to` can be used. A folder without documents gets the new spelling, or makes way for a file.
 * @param holders The paths that equal `to` in any letter case.
 */
async function vacate(space: Workspace, { entry, from, to }: Numbered, holders: readonly string[]): Promise<boolean> {
  const { disk, ledger, tree } = space;
  const [holder] = holders;
  if (holder === undefined) return true;
  if (holders.length > 1 || tree.found.get(holder)?.kind !== 'folder') return false;
  const isFolder = from !== entry.path;
  const linked = ledger.entries.filter(({ path }) => path.startsWith(`${holder}/`));
  const prefix = `${entry.key.split('/', to.split('/').length).join('/')}/`;
  if (isFolder && holder === to) return linked.every(({ key }) => key.startsWith(prefix));
  if (linked.length > 0) return false;
  const below = [...tree.found].filter(([path]) => path.startsWith(`${holder}/`));
  if (below.some(([path, { kind }]) => kind !== 'folder' && !tree.rules.isTemporary(path))) return false;
  if (isFolder) {
    // A folder that a program holds keeps its spelling until a later pass.
    if ((await disk.rename(holder, to).catch(() => false)) === false) return false;
    tree.touch();
    await tree.scan();
    return true;
  }
  for (const folder of [holder, ...below.map(([path]) => path)].sort().reverse()) {
    if (!(await disk.removeFolder(folder))) return false;
    tree.note(folder, undefined);
  }
  return true;
}
