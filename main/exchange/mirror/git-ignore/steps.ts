/** The steps of a pass that concern `.gitignore`. */
import { prefixesOf } from '../../../base/disk/git-ignore.ts';
import { placeholderOf } from '../../../base/disk/program-files.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { MirrorProblem } from '../../../contract/index.ts';
import { t } from '../../../shared/messages/ignore.ts';
import { linkIfEqual } from '../equal-files.ts';
import { toMirrorError } from '../problems.ts';
import type { Workspace } from '../workspace.ts';

/** A path without a file stays out for this long, because programs delete such files and write them again. */
const GONE_MS = 30 * 24 * 60 * 60_000;
/** Builds give their files new names all the time. */
const GONE_MAX = 1_000;

/** Saves what the last scan has kept out. It must precede any fetch, which may change the patterns. */
export async function saveKeptOut({ tree, clock }: Workspace): Promise<void> {
  const { keptOut, found, ignored } = tree;
  const nowMs = clock.wallMs();
  const unreadable = [...tree.unreadable.keys()];
  const isHidden = (path: string): boolean => ignored.has(path) || tree.unreadable.has(path);
  for (const row of keptOut.all) {
    const { path, goneAt = nowMs } = row;
    if (isHidden(path) || isHidden(placeholderOf(path))) continue;
    if (prefixesOf(path).some((prefix) => isHidden(prefix.slice(0, -1)))) continue;
    // A folder that is scanned has a row for each of its files, unless a part of it was unreadable.
    if (unreadable.some((other) => other.startsWith(`${path}/`))) continue;
    if (found.has(path) || nowMs - goneAt > GONE_MS) keptOut.delete(path);
    else keptOut.set({ ...row, goneAt });
  }
  const gone = keptOut.all.filter(({ goneAt }) => goneAt !== undefined);
  for (const { path } of gone.toSorted((a, b) => (b.goneAt ?? 0) - (a.goneAt ?? 0)).slice(GONE_MAX))
    keptOut.delete(path);
  await keptOut.save();
}

/**
 * As in git, the team's files sync even if a pattern matches them. Scans the ignored folders that they wait for, and
 * links the files that had the team's content when the mirror first saw them. Returns true if another pass is due.
 */
export async function admitTeamFiles(space: Workspace): Promise<boolean> {
  const { tree, withheld } = space;
  let hasLinked = false;
  for (const [key, path] of withheld)
    if (tree.keptOut.added.delete(path) && (await linkIfEqual(space, key, path, tree.ignored.get(path)))) {
      withheld.delete(key);
      tree.touch(path);
      hasLinked = true;
    }
  const needsScan = withheld
    .values()
    .some((path) => prefixesOf(path).some((prefix) => isExcludedFolder(space, prefix.slice(0, -1))));
  if (needsScan) tree.touch();
  else tree.keptOut.added.clear();
  return needsScan || hasLinked;
}

export function listGitIgnoreProblems({ tree, ledger, withheld }: Workspace): readonly MirrorProblem[] {
  const { git, rules } = tree;
  const taken = new Set(
    [...withheld.values()].filter((path) => git.isRemembered(path) && !tree.ownRules.ignores(path)),
  );
  const keptOut = [...git.excluded].flatMap(([path, cause]) =>
    cause?.isCurrent === false && !taken.has(path) && !rules.isTemporary(path) ? path : [],
  );
  const shared = [...git.stillShared].filter((path) => ledger.at(path)?.role === 'main');
  return [...describe([...taken], 'nameTaken'), ...describe(keptOut, 'keptOut'), ...describe(shared, 'stillShared')];
}

function isExcludedFolder({ tree }: Workspace, path: string): boolean {
  return tree.git.excluded.has(path) && tree.ignored.get(path)?.kind === 'folder';
}

function describe(paths: readonly string[], reason: 'nameTaken' | 'keptOut' | 'stillShared'): readonly MirrorProblem[] {
  if (paths.length === 0) return [];
  const error = toMirrorError(new ApiError('BAD_REQUEST', t.phrase(reason)));
  return paths.toSorted().map((name) => ({ name, ...error }));
}
