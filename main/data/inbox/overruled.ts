/** Finds the versions that a merge does not take. */
import { asLastChanged, type CausalContext, covers, isExpiry } from '../../../p2p/index.ts';
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import type { ColumnSpec } from '../../contract/index.ts';
import { dotOf, isLive } from '../../base/formats/versions.ts';
import { isRepetition } from '../moves/disputes/field-marks.ts';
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

/** Whether an automatic merge, or the undo of a merge, wrote the version. Its writer is then not its author. */
export function isDerived(version: ReadSibling): boolean {
  // A merge of amendments names the author of its side.
  return version.origin === 'apart' || (version.origin === 'merged' && !isRepetition(version));
}

/** Returns each dropped version as its author wrote it, with the sibling that carried it. */
export function overruledVersions({
  read,
  earlier,
  result,
  seen,
  columns,
}: Overruling): readonly { readonly version: ReadSibling; readonly sibling: ReadSibling }[] {
  const { base } = read;
  const replaced = read.siblings.filter((one) => covers(seen, dotOf(one.dot)) && !isDeparture(one) && !isExpiry(one));
  if (replaced.length < 2) return [];
  return replaced.flatMap((sibling) => {
    const others = replaced.filter((one) => one !== sibling);
    const isLost = (mine: ReadSibling): boolean => losesChange({ base, mine, others, result }, columns);
    if (!isLost(sibling)) return [];
    const versions = isDerived(sibling) ? sourcesOf(sibling, others, earlier).filter(isLost) : [sibling];
    return versions.map((version) => ({ version: asLastChanged(version), sibling }));
  });
}

function sourcesOf(
  sibling: ReadSibling,
  others: readonly ReadSibling[],
  earlier: readonly ReadSibling[],
): readonly ReadSibling[] {
  const before = earlier.filter((one) => isLive(one) && !isDerived(one) && follows(sibling, one));
  if (sibling.origin === 'apart') return before.filter((one) => hasSameBytes(one, sibling)).slice(-1);
  return before.filter((one) => ![...others, ...before].some((later) => follows(later, one)));
}

function follows({ past }: ReadSibling, { dot }: ReadSibling): boolean {
  return covers(past, dotOf(dot));
}
