/**
 * Asks a peer for its roots, and whether its copies are whole. Roots alone cannot tell: under steady writes they always
 * differ, and two standbys that never reached an owner have equal ones.
 *
 * A standby reports its completed pulls as the roots of a reserved bucket, which has no keys.
 */
import { INTERNAL_PREFIX } from '../buckets.ts';
import { toHex } from '../bytes/bytes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import type { Task } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import { LEAF_BYTES } from '../ports.ts';
import { isEmptyAt } from '../repair/merkle-hash.ts';
import type { MemberId, PartitionId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

export const PULLS_BUCKET = `${INTERNAL_PREFIX}pulls`;

export interface Survey {
  readonly peer: MemberId;
  readonly n: number;
  /** Sorted, at most `PARTITIONS_IN_TREE`. */
  readonly partitions: readonly PartitionId[];
}

export interface PeerCopy {
  readonly partition: PartitionId;
  readonly root: string;
  /** The peer owns the partition and has fetched it. */
  readonly isOwned: boolean;
  /** The partition is owned, or the peer has pulled it from a whole copy. */
  readonly isComplete: boolean;
}

/** Returns no copies if the peer does not reply. */
export function* survey(kernel: Kernel, team: TeamState, { peer, n, partitions }: Survey): Task<readonly PeerCopy[]> {
  // The pulls come first, so that the roots include what was pulled.
  const pulls = yield* ask(kernel, peer, { kind: 'tree-roots', scope: { n, bucket: PULLS_BUCKET }, partitions });
  if (pulls?.kind !== 'tree-roots-reply') return [];
  const reply = yield* ask(kernel, peer, { kind: 'tree-roots', scope: { n, bucket: undefined }, partitions });
  if (reply?.kind !== 'tree-roots-reply') return [];
  const pendingOnPeer = new Set(reply.owing);
  return partitions.map((partition, at) => {
    const isOwned = team.isOwner(peer, partition, n) && !pendingOnPeer.has(partition);
    const root = toHex(reply.roots.subarray(at * LEAF_BYTES, (at + 1) * LEAF_BYTES));
    return { partition, root, isOwned, isComplete: isOwned || !isEmptyAt(pulls.roots, at) };
  });
}

export function pullsReply(
  { id, partitions }: MessageOf<'tree-roots'>,
  isPulled: (partition: PartitionId) => boolean,
): MessageOf<'tree-roots-reply'> {
  const roots = new Uint8Array(partitions.length * LEAF_BYTES);
  for (const [at, partition] of partitions.entries()) roots[at * LEAF_BYTES] = Number(isPulled(partition));
  return { kind: 'tree-roots-reply', id, roots, owing: [], isFetching: false };
}
