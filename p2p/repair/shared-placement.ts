import { LEVEL_BUCKETS } from '../buckets.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import type { Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { toCopiesSetting } from '../ring/scope.ts';
import type { MemberId } from '../types.ts';
import { EMPTY_ROOT, hashOfAll, splitPartitionRuns } from './merkle-hash.ts';

/**
 * Asks whether the peer has this member's placement. A member checks the placement before it compares trees, here
 * those of an empty bucket.
 * @param n Any class that a bucket uses.
 */
export function* sharesPlacement(kernel: Kernel, team: TeamState, peer: MemberId, n: number): Task<boolean> {
  const groups = splitPartitionRuns(team.sharedPartitions(team.self, peer, toCopiesSetting({ n })));
  const reply = yield* ask(kernel, peer, {
    kind: 'tree-top',
    scope: { n, bucket: LEVEL_BUCKETS },
    view: team.placementHash(),
    top: hashOfAll(groups.map((group) => hashOfAll(group.map(() => EMPTY_ROOT)))),
  });
  return reply?.kind === 'tree-top-reply' && reply.verdict !== 'other-view';
}
