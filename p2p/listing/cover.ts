/**
 * Chooses few members to query so that enough owners of every partition reply. This is set multicover, solved greedily
 * (Chvátal, 1979): the member that covers the most partitions is picked next. Riak's coverage plans query one owner per
 * partition; this queries a read quorum, so that listings agree with reads.
 *
 *     partition   0  1  2  3        with 1 reply needed: A covers 0 to 2
 *     owners      AB AC AD BD       chosen: A (covers 3 partitions), then B or D (covers 1)
 *
 * Invariants: a fallback is chosen only if too few primaries are available; a slow primary only if too few are prompt.
 */
import type { MemberId } from '../types.ts';
import { append } from '../maps.ts';

/** One partition of the buckets with a given `n`. */
export interface Slot {
  readonly primaries: readonly MemberId[];
  readonly fallbacks: readonly MemberId[];
  /** Replies still needed. */
  readonly lacking: number;
}

/**
 * @param canAsk Whether a member is online and not yet queried.
 * @returns The additional members to query, most useful first.
 */
export function extendCover(
  slots: readonly Slot[],
  canAsk: (member: MemberId) => boolean,
  isSlow: (member: MemberId) => boolean = () => false,
): readonly MemberId[] {
  const lacking = slots.map((slot) => slot.lacking);
  const helpers = slots.map((slot) => helpersOf(slot, canAsk, isSlow));
  const helped = new Map<MemberId, number[]>();
  for (const [index, members] of helpers.entries()) {
    for (const member of members) {
      append(helped, member, index);
    }
  }
  const gains = new Map([...helped].map(([member, indexes]) => [member, indexes.length]));
  const chosen: MemberId[] = [];
  for (let member = mostHelpful(gains); member !== undefined; member = mostHelpful(gains)) {
    chosen.push(member);
    gains.delete(member);
    for (const index of helped.get(member) ?? []) {
      const left = (lacking[index] ?? 0) - 1;
      lacking[index] = left;
      // The slot is covered, so it adds nothing to other members' gains.
      if (left === 0) lower(gains, helpers[index] ?? []);
    }
  }
  return chosen;
}

function lower(gains: Map<MemberId, number>, members: readonly MemberId[]): void {
  for (const member of members) {
    const gain = gains.get(member);
    if (gain !== undefined) gains.set(member, gain - 1);
  }
}

function mostHelpful(gains: ReadonlyMap<MemberId, number>): MemberId | undefined {
  let best: MemberId | undefined;
  let most = 0;
  for (const [member, gain] of gains) {
    if (gain <= most) continue;
    best = member;
    most = gain;
  }
  return best;
}

function helpersOf(
  { primaries, fallbacks, lacking }: Slot,
  canAsk: (member: MemberId) => boolean,
  isSlow: (member: MemberId) => boolean,
): readonly MemberId[] {
  if (lacking <= 0) return [];
  const able = primaries.filter(canAsk);
  const prompt = able.filter((member) => !isSlow(member));
  if (prompt.length >= lacking) return prompt;
  return able.length >= lacking ? able : [...able, ...fallbacks.filter(canAsk).slice(0, lacking - able.length)];
}
