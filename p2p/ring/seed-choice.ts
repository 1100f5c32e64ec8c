/**
 * Chooses the layout of a joining member's virtual nodes. The joiner tries several seeds and keeps the one that
 * balances the team best, so it mostly takes partitions from overloaded members. The seed is published in its record,
 * so placement remains a function of the records; concurrent joiners merely choose slightly worse. Cassandra allocates
 * tokens the same way (CASSANDRA-7032).
 *
 * Load bounds alone would balance the ring, but when they are active, a join or leave also moves other members' copies.
 * A well-chosen layout rarely activates them.
 */
import type { MemberId } from '../types.ts';
import { fairShares } from './fair-share.ts';
import type { VirtualNode } from './hash-ring.ts';
import { createRing, ownerIndex, walkRing } from './hash-ring.ts';
import { partitionEnd } from './position.ts';
import type { RingMember } from './ring-member.ts';
import { tokenCount, virtualNodes } from './virtual-nodes.ts';

/** Balance is optimized for the default `n`. */
const COPIES = 3;
const SEEDS_TRIED = 512;
/** Most virtual nodes to hash in total, since the search blocks the engine. */
const TOKENS_MAX = 16_384;

/** The last primary on a partition's walk. */
interface Last {
  readonly end: bigint;
  readonly member: MemberId;
  readonly token: bigint;
}

/** @param members The ring's members. The joiner's own record is ignored. */
export function chooseSeed(members: readonly RingMember[], joiner: RingMember, partitions: number): number {
  const others = members.filter(({ member, weight }) => member !== joiner.member && weight > 0);
  if (joiner.weight <= 0 || new Set(others.map(({ machine }) => machine)).size < COPIES) return 0;
  const { loads, lasts } = walkAll(others, partitions);
  const shares = fairShares([...others, joiner], COPIES);
  const fairOf = (member: MemberId): number => (shares.get(member) ?? 0) * partitions;
  let best = { seed: 0, unevenness: Infinity };
  const tries = Math.min(SEEDS_TRIED, Math.max(1, Math.floor(TOKENS_MAX / tokenCount(joiner.weight))));
  for (let seed = 0; seed < tries; seed += 1) {
    const after = new Map(loads).set(joiner.member, 0);
    for (const loser of losers(lasts, createRing(virtualNodes({ ...joiner, seed })))) {
      after.set(loser, (after.get(loser) ?? 0) - 1);
      after.set(joiner.member, (after.get(joiner.member) ?? 0) + 1);
    }
    let unevenness = 0;
    for (const [member, load] of after) unevenness += (load - fairOf(member)) ** 2 / fairOf(member);
    if (unevenness < best.unevenness) best = { seed, unevenness };
  }
  return best.seed;
}

function walkAll(
  others: readonly RingMember[],
  partitions: number,
): { readonly loads: ReadonlyMap<MemberId, number>; readonly lasts: readonly Last[] } {
  const ring = createRing(others.flatMap(virtualNodes));
  const failureDomains = new Map(others.map((member) => [member.member, member]));
  const loads = new Map(others.map(({ member }) => [member, 0]));
  const lasts: Last[] = [];
  for (let partition = 0; partition < partitions; partition += 1) {
    const end = partitionEnd(partition, partitions);
    const met = walkRing(ring, end, failureDomains, COPIES);
    for (const { member } of met) loads.set(member, (loads.get(member) ?? 0) + 1);
    const last = met.at(-1);
    if (last !== undefined) lasts.push({ end, member: last.member, token: last.token });
  }
  return { loads, lasts };
}

/** The members that lose a partition because the joiner precedes them on its walk. */
function losers(lasts: readonly Last[], own: readonly VirtualNode[]): readonly MemberId[] {
  const isMetBefore = ({ end, token }: Last): boolean => {
    const first = own[ownerIndex(own, end)]?.token ?? token;
    // The arc from the partition's end to that member may wrap past zero.
    return end <= token ? end <= first && first < token : end <= first || first < token;
  };
  return lasts.filter(isMetBefore).map(({ member }) => member);
}
