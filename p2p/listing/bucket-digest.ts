/**
 * Proves that this device stores the same versions of a bucket's keys as some other members, by comparing the roots of
 * their Merkle trees. The cost does not depend on the number of keys.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import { batchesOf } from '../kernel/batches.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { classOf, type Scope } from '../ring/scope.ts';
import type { BucketName, MemberId, PartitionId } from '../types.ts';
import { PARTITIONS_IN_TREE } from '../wire/limits.ts';

export interface DigestSource {
  /** See `MerkleTrees.digest`. */
  digest(
    scope: Scope,
    partitions: readonly PartitionId[],
    done: (own: { readonly roots: Uint8Array; readonly digest: bigint } | undefined) => void,
  ): void;
}

/** Roots share their lane with repairs and files. After a timeout, listings do not wait for roots for this long. */
const PAUSE_MS = 2_000;

export class BucketDigest {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #trees: DigestSource;
  #batches: readonly (readonly PartitionId[])[] | undefined;
  #pausedUntilMs = -Infinity;

  constructor(kernel: Kernel, team: TeamState, trees: DigestSource) {
    this.#kernel = kernel;
    this.#team = team;
    this.#trees = trees;
  }

  /** @param done Receives the XOR of the keys' hashes, or `undefined` if a member differs or is slow. */
  agreed(bucket: BucketName, members: readonly MemberId[], done: (digest: bigint | undefined) => void): void {
    const kernel = this.#kernel;
    if (kernel.now.nowMs < this.#pausedUntilMs) return done(undefined);
    const scope = { n: classOf(this.#team.buckets.settings(bucket).n), bucket };
    const peers = members.filter((member) => member !== this.#team.self);
    const batches = (this.#batches ??= batchesOf([...Array(this.#team.partitions).keys()], PARTITIONS_IN_TREE));
    const requestIds: number[] = [];
    const finish = kernel.within<bigint | 'late' | 'differs'>(kernel.config.hedgeAfterMs, 'late', (result) => {
      for (const id of requestIds) kernel.forget(id);
      if (result === 'late') this.#pausedUntilMs = kernel.now.nowMs + PAUSE_MS;
      done(typeof result === 'bigint' ? result : undefined);
    });
    let pending = batches.length * (peers.length + 1);
    let digest = 0n;
    for (const partitions of batches) {
      let first: Uint8Array | undefined;
      const compare = (roots: Uint8Array | undefined): void => {
        if (roots === undefined || (first !== undefined && !bytesEqual(first, roots))) return finish('differs');
        first = roots;
        pending -= 1;
        if (pending === 0) finish(digest);
      };
      for (const peer of peers)
        requestIds.push(
          kernel.request(peer, 'bulk', { kind: 'tree-roots', scope, partitions }, (reply) =>
            compare(reply?.kind === 'tree-roots-reply' && reply.owing.length === 0 ? reply.roots : undefined),
          ),
        );
      this.#trees.digest(scope, partitions, (own) => {
        digest ^= own?.digest ?? 0n;
        compare(own?.roots);
      });
    }
  }
}
