/** Finds the versions that a merge does not take. */
import { asLastChanged, type CausalContext, covers, isExpiry } from '../../../p2p/index.ts';
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { hasLastChange, isByMember } from '../../../p2p/write-id.ts';
import type { ColumnSpec } from '../../contract/index.ts';
import { dotOf, isLive } from '../../base/formats/versions.ts';
import { isDeparture } from '../moves/moving/writes.ts';
import type { Content } from './addressees.ts';
import { hasSameBytes, losesChange } from './lost-changes.ts';

interface Overruling {
  readonly read: ReadOutcome;
  /** The key's earlier versions, newest first. Needed only if a sibling `isDerived`. */
  readonly earlier: readonly ReadSibling[];
  readonly result: Content;
  readonly seen: CausalContext;
  readonly columns: readonly ColumnSpec[];
}

/** Whether a member, or the undo of a merge, wrote the version. Its writer is then not its author. */
export function isDerived(version: ReadSibling): boolean {
  // A copy, a link rewrite and a merge of amendments name their author.
  return version.origin === 'apart' || (isByMember(version) && !hasLastChange(version));
}

/** Returns each dropped version as its author wrote it, with the sibling that carried it. */
export function overruledVersions({
  read,
  earlier,
  result,
  seen,
  columns,
}: Overruling): readonly { readonly version: ReadSibling; readonly sibling: ReadSibling }[] {
  const replaced = read.siblings.filter((one) => covers(seen, dotOf(one.dot)) && !isDeparture(one) && !isExpiry(one));
  if (replaced.length < 2) return [];
  return replaced.flatMap((sibling) => {
    const others = replaced.filter((one) => one !== sibling);
    const isLost = (mine: ReadSibling): boolean =>
      basesOf(sibling, read).some((base) => losesChange({ base, mine, others, result }, columns));
    if (!isLost(sibling)) return [];
    const versions = isDerived(sibling) ? sourcesOf(sibling, others, earlier).filter(isLost) : [sibling];
    return versions.map((version) => ({ version: asLastChanged(version), sibling }));
  });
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
