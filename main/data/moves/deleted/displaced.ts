/**
 * A value is *displaced* if its record was deleted concurrently, and another record has replaced that deletion: Ben
 * edits `Plan` offline, while Ada deletes it and creates a new `Plan`. The new record does not affect whether the value
 * survives.
 */
import { covers, intersection, union, unionOf, type ReadSibling } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { covering, dotOf } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { Acts, type Deletion, type VersionAt, type Writes, writesOf } from '../record/acts.ts';
import { counted, marksFor } from '../record/counted.ts';
import { type Lineage, readKeyHistory } from '../record/lineage.ts';
import { closingMarks, deletionMark, deletionsOf, hasLeftTeam, resumedMark } from '../record/marks.ts';
import { hasDeleted, isDisplaced, staysOf } from '../record/origin.ts';
import { type Deleted, SAME } from '../proofs/proof.ts';
import { replaceVersions } from '../proofs/replace.ts';

/**
 * Marks a displaced value that survives its deletion as undeleted. `followAndSeparate` then moves one record away.
 * @param earlier The key's history.
 * @returns `undefined` if no displaced value survives.
 */
export async function keepDisplaced(
  keys: Keys,
  name: KeyName,
  lineage: Lineage,
  siblings: readonly ReadSibling[],
  earlier: readonly ReadSibling[],
): Promise<'changed' | 'waiting' | undefined> {
  for (const version of siblings.filter((one) => isDisplaced(lineage, one, siblings) && !lineage.departureOf(one))) {
    const deletions = replacedDeletions({ name, context: version.past }, lineage, [...siblings, ...earlier]);
    const fate = await fateUnder(keys, { name, version }, deletions);
    if (fate === 'waiting') return fate;
    if (fate !== 'survives') continue;
    const over = union(covering(siblings), closingMarks(covering(siblings)));
    const record = await counted(keys, name, version, siblings);
    const past = unionOf([
      covering([version]),
      ...staysOf(lineage, version.past).map((stay) => intersection(over, deletionMark(over, stay))),
      ...lineage.arrivalsOf(version.past).map((arrival) => resumedMark(over, arrival)),
      await marksFor(keys, name, version.past, record),
    ]);
    const step = { id: ['displaced', version.dot], past, isCopy: true };
    await replaceVersions(keys, { name, siblings }, record.version, step, SAME);
    return 'changed';
  }
  return undefined;
}

/**
 * Whether a value survives those deletions of its record that other records have replaced.
 * @param stay The key of the deletions, and a context that the record had there.
 * @returns The proof to check if it does not. `waiting` while a move of the record is still arriving.
 */
export async function outlives(keys: Keys, value: VersionAt, stay: Writes) {
  const { history, lineage } = await readKeyHistory(keys, stay.name);
  return fateUnder(keys, value, replacedDeletions(stay, lineage, [...history.siblings, ...history.versions]));
}

async function fateUnder(
  keys: Keys,
  { name, version }: VersionAt,
  by: readonly Deletion[],
): Promise<Deleted | 'survives' | 'waiting'> {
  const acts = await Acts.read(keys, [writesOf(name, version)]);
  if (acts === undefined) return 'waiting';
  return acts.survives(name, version, by) ? 'survives' : { kind: 'deleted', by, evidence: acts.evidence };
}

/** Represents each replaced deletion by the first write over it. Later writes may have seen more of the record. */
function replacedDeletions(
  { name, context }: Writes,
  lineage: Lineage,
  versions: readonly ReadSibling[],
): readonly Deletion[] {
  const stays = staysOf(lineage, context);
  const later = versions.filter((one) => hasDeleted(lineage, one, context));
  const inherits = ({ past }: ReadSibling, from: ReadSibling): boolean =>
    covers(past, dotOf(from.dot)) && stays.every((stay) => deletionsOf(past, stay) === deletionsOf(from.past, stay));
  return later
    .filter((one) => !later.some((other) => other !== one && inherits(one, other)))
    .map((one) => ({ ...writesOf(name, one), hasLeft: stays.some((stay) => hasLeftTeam(one.past, stay)) }));
}
