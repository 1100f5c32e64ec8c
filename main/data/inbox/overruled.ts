/** Finds the versions that a merge does not take. */
import { asLastChanged, covers, hasKnownParents } from '../../../p2p/index.ts';
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { hasLastChange, isByMember, writeKind } from '../../../p2p/write-id.ts';
import type { ColumnSpec } from '../../contract/index.ts';
import { dotOf, isLive } from '../../base/formats/versions.ts';
import { Authorship } from '../../shared/merge/authorship.ts';
import type { ChangePlace } from '../../shared/merge/change-places.ts';
import { listParents } from '../reads/parents.ts';
import { hasSameBytes, lostChanges, parseContent } from './lost-changes.ts';
import { type Resolution, resolvedSides } from './resolved-sides.ts';

/** Whether the undo of a merge wrote the version, or a member has copied such a version. */
export function isRestored(version: ReadSibling): boolean {
  return writeKind(version) === 'apart';
}

/** Whether a member, or the undo of a merge, wrote the version. Its writer is then not its author. */
function isDerived(version: ReadSibling): boolean {
  // A copy, a link rewrite and a merge of amendments name their author.
  return isRestored(version) || (isByMember(version) && !hasLastChange(version));
}

function isCopy(version: ReadSibling): boolean {
  return isRestored(version) || isByMember(version);
}

/** Returns the versions that made the dropped changes, newest first, each with the sibling that carried it. */
export async function overruledVersions(
  resolution: Resolution,
): Promise<readonly { readonly version: ReadSibling; readonly sibling: ReadSibling }[]> {
  const { read, readHistory, columns } = resolution;
  const sides = await resolvedSides(resolution);
  const replaced = sides.map(({ sibling }) => sibling);
  const losers = sides.flatMap(({ sibling, result }) => {
    const others = replaced.filter((one) => one !== sibling);
    const lostIn = (mine: ReadSibling): readonly ChangePlace[] =>
      basesOf(sibling, read).flatMap((base) => lostChanges({ base, mine, others, result }, columns));
    const places = lostIn(sibling);
    return places.length === 0 ? [] : [{ sibling, others, lostIn, places }];
  });
  if (losers.every(({ sibling }) => isOnlyEdit(sibling, read)))
    return losers.map(({ sibling }) => ({ version: asLastChanged(sibling), sibling }));
  const { current, versions } = listParents(await readHistory());
  const authorship = authorshipOf(replaced, [...current, ...versions], columns);
  return losers.flatMap(({ sibling, others, lostIn, places }) => {
    const writersOf = (version: ReadSibling): readonly ReadSibling[] =>
      (isDerived(version)
        ? sourcesOf(version, others, versions).filter((one) => lostIn(one).length > 0)
        : [version]
      ).map(asLastChanged);
    const last = writersOf(sibling);
    const authors = authorship
      .sourcesOf(asLastChanged(sibling), places)
      .flatMap(({ version, isAuthor }) => (isAuthor ? [version] : writersOf(version)))
      // The last writer's version also has their later work.
      .map((version) => last.find(({ writtenBy }) => writtenBy === version.writtenBy) ?? version);
    return (authors.length > 0 ? authors : last).map((version) => ({ version, sibling }));
  });
}

/** @param history Newest first, and with parents. */
export function authorshipOf(
  siblings: readonly ReadSibling[],
  history: readonly ReadSibling[],
  columns: readonly ColumnSpec[],
): Authorship<ReadSibling> {
  return new Authorship({
    siblings: siblings.map(asLastChanged),
    // The last change of a restored version leads to its original.
    history: history.map((one) => (isRestored(one) ? asLastChanged(one) : one)),
    contentOf: (version) => parseContent(version, columns),
    isCopy,
  });
}

/** Whether the sibling directly follows the base, so that its writer made all of its changes. */
function isOnlyEdit(sibling: ReadSibling, { base }: ReadOutcome): boolean {
  const known = base === undefined ? [] : [{ dot: dotOf(base.dot), seen: base.past }];
  return !isCopy(sibling) && hasKnownParents({ seen: sibling.past }, known);
}

/** The versions against which a sibling's changes show. Against an old base alone, a revert looks like no change. */
function basesOf({ dot }: ReadSibling, { base, isBaseOld, rounds }: ReadOutcome): readonly (ReadSibling | undefined)[] {
  return isBaseOld === true ? [base, rounds?.find(({ of }) => of.includes(dot))?.base] : [base];
}

function sourcesOf(
  sibling: ReadSibling,
  others: readonly ReadSibling[],
  earlier: readonly ReadSibling[],
): readonly ReadSibling[] {
  const edits = earlier.filter((one) => isLive(one) && !isDerived(one));
  const before = edits.filter((one) => follows(sibling, one));
  if (sibling.origin === 'apart') {
    const { writtenBy } = asLastChanged(sibling);
    // Up to release 0.6, a restored version did not name its author.
    const own = hasLastChange(sibling) ? edits.filter((one) => asLastChanged(one).writtenBy === writtenBy) : before;
    return own.filter((one) => hasSameBytes(one, sibling)).slice(-1);
  }
  return before.filter((one) => ![...others, ...before].some((later) => follows(later, one)));
}

function follows({ past }: ReadSibling, { dot }: ReadSibling): boolean {
  return covers(past, dotOf(dot));
}
