/**
 * Looks for copies of a key outside the owners that answered. A write that was taken while owners were
 * away is with stand-ins until it is handed over, and an owner that still fetches its partition may have
 * the record already. A copy that is found proves that the key exists; that none is found proves nothing.
 */
import { decodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { KeyRef, MemberId } from '../types.ts';

/** In a large team those next on the preference list, who stand in first. */
const ASKED_MAX = 16;

export interface StrayCopy {
  readonly member: MemberId;
  readonly object: KeyObject;
}

export interface StraySearch {
  readonly ref: KeyRef;
  readonly hasAnswered: (member: MemberId) => boolean;
  readonly withinMs: number;
  readonly done: (found: readonly StrayCopy[]) => void;
}

/** @returns Gives up; `done` is not called then. */
export function findStrayCopies(
  kernel: Kernel,
  team: TeamState,
  fencing: Fencing,
  { ref, hasAnswered, withinMs, done }: StraySearch,
): () => void {
  const waiting = new Set(membersToAsk(team, ref, hasAnswered));
  const found: StrayCopy[] = [];
  const requestIds: number[] = [];
  const stop = (): void => {
    waiting.clear();
    kernel.timers.cancel(timer);
    for (const id of requestIds) kernel.forget(id);
  };
  const finish = (): void => {
    stop();
    done(found);
  };
  const timer = kernel.after(waiting.size === 0 ? 0 : withinMs, finish);
  const question = { kind: 'read', bucket: ref.bucket, key: ref.key, digest: false, asPrimary: false } as const;
  for (const member of waiting) {
    const id = kernel.request(member, 'quorum', question, (reply) => {
      if (!waiting.delete(member)) return;
      // A copy from before a collection may be of what was deleted since.
      const isUsable = reply?.kind === 'read-reply' && !reply.refused && !fencing.epoch.isBefore(reply.readEpoch);
      if (isUsable && reply.object !== undefined) found.push({ member, object: decodeObject(reply.object) });
      if (waiting.size === 0) finish();
    });
    requestIds.push(id);
  }
  return stop;
}

function membersToAsk(team: TeamState, ref: KeyRef, hasAnswered: (member: MemberId) => boolean): readonly MemberId[] {
  const { n } = team.buckets.settings(ref.bucket);
  const { fallbacks } = team.placement.preferenceList(ref.partition, n);
  const inOrder = new Set([...team.ownersOf(ref.partition, n), ...fallbacks, ...team.peers()]);
  return [...inOrder]
    .filter((member) => member !== team.self && !hasAnswered(member) && team.liveness(member) === 'alive')
    .slice(0, ASKED_MAX);
}
