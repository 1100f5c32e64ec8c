/**
 * Searches for copies of a key beyond the owners that replied. A write accepted while owners were offline stays on
 * fallbacks until handoff, and an owner that is still fetching may already have it. Finding a copy proves that the key
 * exists; finding none proves nothing.
 */
import { decodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { KeyRef, MemberId } from '../types.ts';

/** In a large team, only the first members of the preference list are queried. */
const ASKED_MAX = 16;

export interface StrayCopy {
  readonly member: MemberId;
  readonly object: KeyObject;
}

export interface StraySearch {
  readonly ref: KeyRef;
  readonly isExcluded: (member: MemberId) => boolean;
  /** Lifts the limit on the number of members. */
  readonly asksAll: boolean;
  readonly withinMs: number;
  /** Called for each reply, with `undefined` if the member has no copy. */
  readonly onReply: (member: MemberId, object: KeyObject | undefined) => void;
  readonly done: () => void;
}

/** @returns A function that cancels the search without calling `done`. */
export function findStrayCopies(
  kernel: Kernel,
  team: TeamState,
  fencing: Fencing,
  { ref, isExcluded, asksAll, withinMs, onReply, done }: StraySearch,
): () => void {
  const waiting = new Set(membersToAsk(team, ref, isExcluded).slice(0, asksAll ? undefined : ASKED_MAX));
  const requestIds: number[] = [];
  const stop = (): void => {
    waiting.clear();
    kernel.timers.cancel(timer);
    for (const id of requestIds) kernel.forget(id);
  };
  const finish = (): void => {
    stop();
    done();
  };
  const timer = kernel.after(waiting.size === 0 ? 0 : withinMs, finish);
  const query = { kind: 'read', bucket: ref.bucket, key: ref.key, digest: false, asPrimary: false } as const;
  for (const member of waiting) {
    const id = kernel.request(member, 'quorum', query, (reply) => {
      if (!waiting.delete(member)) return;
      // A copy read before tombstone collection may contain a deleted value.
      const isUsable = reply?.kind === 'read-reply' && !reply.refused && !fencing.epoch.isBefore(reply.readEpoch);
      const isLast = waiting.size === 0;
      if (isUsable) onReply(member, reply.object && decodeObject(reply.object));
      if (isLast) finish();
    });
    requestIds.push(id);
  }
  return stop;
}

function membersToAsk(team: TeamState, ref: KeyRef, isExcluded: (member: MemberId) => boolean): readonly MemberId[] {
  const { n } = team.buckets.settings(ref.bucket);
  const { fallbacks } = team.placement.preferenceList(ref.partition, n);
  const inOrder = new Set([...team.holdersOf(ref.partition, n), ...fallbacks, ...team.peers()]);
  return [...inOrder].filter(
    (member) => member !== team.self && !isExcluded(member) && team.liveness(member) === 'alive',
  );
}
