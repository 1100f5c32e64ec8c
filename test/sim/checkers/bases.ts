/** I9: a base that a member finds without asking its peers is the result of a search through all histories. */
import type { CausalContext } from '../../../p2p/causality/causal-context.ts';
import { allLatestCommon, type Base, commonBaseOf } from '../../../p2p/causality/common-base.ts';
import { dotName, sameDot } from '../../../p2p/causality/dot.ts';
import { decodeSibling } from '../../../p2p/causality/object-codec.ts';
import type { StoredSibling } from '../../../p2p/causality/sibling.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/** Checks each search of a process that ends with the first answer of its own store. */
export function watchBases(sim: Simulator, process: string): void {
  const member = sim.process(process);
  if (member?.node === undefined) return;
  const { histories } = member.node.requests;
  const { core } = member.node;
  const { kernel, team } = core;
  /** The search that is about to query its own store. */
  let starting: { isAnswering: boolean } | undefined;
  const query = kernel.query.bind(kernel);
  kernel.query = (asked, done) => {
    const own = starting;
    if (own === undefined) return query(asked, done);
    query(asked, (answer) => {
      own.isAnswering = answer !== undefined;
      done(answer);
      own.isAnswering = false;
    });
  };
  const baseOf = histories.baseOf.bind(histories);
  histories.baseOf = (search, siblings, done) => {
    const { ref } = search;
    const kept = member.disk.versionsOf(ref.id);
    const own = { isAnswering: false };
    starting = own;
    baseOf(search, siblings, (base) => {
      // If the history has changed meanwhile, it is unknown which state the store has read.
      if (own.isAnswering && kept === member.disk.versionsOf(ref.id)) {
        const { primaries } = team.placement.preferenceList(ref.partition, team.buckets.settings(ref.bucket).n);
        const peers = primaries.flatMap((name) => sim.members.get(name) ?? []);
        const contexts = siblings.map(({ seen }) => seen);
        const others = peers.map((peer) => historyOf(peer, ref));
        const complaint = findOtherBase(contexts, base, historyOf(member, ref), others);
        demand(complaint === undefined, 'I9', () => `${process} reads ${ref.key}: ${complaint}`);
      }
      done(base);
    });
    starting = undefined;
  };
}

/**
 * Compares `base` with a full search: through the member's whole history, and then through those of its peers unless
 * the result is not old. Histories are newest first.
 */
export function findOtherBase(
  contexts: readonly CausalContext[],
  base: Base | undefined,
  own: readonly StoredSibling[],
  others: readonly (readonly StoredSibling[])[],
): string | undefined {
  const local = commonBaseOf(contexts, own);
  const all = [own, ...others].flatMap((versions) => allLatestCommon(contexts, versions));
  const full = local?.isOld === false ? local : commonBaseOf(contexts, all);
  // A context does not show which of an actor's counters were used for this key. A peer may therefore keep an ancestor
  // that is concurrent with a later one of its actor. The base is old either way, and only clocks choose among them.
  const isHidden = ({ dot }: StoredSibling): boolean =>
    !own.some((one) => sameDot(one.dot, dot)) &&
    allLatestCommon(contexts, own).some((one) => one.dot.actor === dot.actor && one.dot.counter > dot.counter);
  const expected = full?.isOld === true && allLatestCommon(contexts, all).some(isHidden) ? local : full;
  return nameOf(base) === nameOf(expected)
    ? undefined
    : `the base is ${nameOf(base)}, but a full search finds ${nameOf(expected)}`;
}

function nameOf(base: Base | undefined): string {
  return base === undefined ? 'missing' : `${dotName(base.version.dot)}${base.isOld ? ' (old)' : ''}`;
}

function historyOf({ disk }: SimMember, ref: KeyRef): readonly StoredSibling[] {
  return disk
    .versionsOf(ref.id)
    .map(({ bytes }) => decodeSibling(bytes))
    .toReversed();
}
