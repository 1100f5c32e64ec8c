/**
 * Serves reads while a bucket's `n` is being increased. A new primary that has not yet fetched its partition fetches
 * the requested key from the former owners before it replies.
 *
 *     read as a primary ──► transfer pending ──► fetch from former owners ──► merge, commit ──► reply
 *                                                       └── too few replies ──► refuse
 *
 * Otherwise a quorum that needs many new owners could not be met until the whole transfer finished. As with whole
 * partitions (`pending-transfers.ts`), a majority of the former owners has every acknowledged write.
 */
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { PreviousOwners, PartitionFetcher } from './partition-fetcher.ts';

type Done = (isFetched: boolean) => void;

export class FirstCopies {
  readonly #kernel: Kernel;
  readonly #partitionFetcher: PartitionFetcher;
  readonly #replica: Replica;
  /** Callbacks waiting for a running fetch, by key id. The fetch timeout breaks any deadlock between two members. */
  readonly #fetches = new Map<string, Done[]>();

  constructor(kernel: Kernel, partitionFetcher: PartitionFetcher, replica: Replica) {
    this.#kernel = kernel;
    this.#partitionFetcher = partitionFetcher;
    this.#replica = replica;
  }

  /** @param done Called immediately if no transfer is pending, or if the key cannot be fetched individually. */
  ensureFetched(ref: KeyRef, done: Done): void {
    if (!this.#partitionFetcher.isKeyPending(ref)) {
      done(true);
      return;
    }
    const inFlight = this.#fetches.get(ref.id);
    if (inFlight !== undefined) {
      inFlight.push(done);
      return;
    }
    const previous = this.#partitionFetcher.previousOwners(ref);
    if (previous === undefined) done(false);
    else this.#fetch(ref, previous, done);
  }

  #fetch(ref: KeyRef, { members, needed }: PreviousOwners, done: Done): void {
    const waiting = [done];
    this.#fetches.set(ref.id, waiting);
    let fetched = 0;
    forEachLimit(
      members,
      members.length,
      (member, next) =>
        this.#fetchFrom(ref, member, (isFetched) => {
          fetched += Number(isFetched);
          next();
        }),
      () => {
        this.#fetches.delete(ref.id);
        for (const answer of waiting) answer(fetched >= needed);
      },
    );
  }

  /** Fetches the key from one member, then merges and commits it. Also succeeds if the member does not have the key. */
  #fetchFrom(ref: KeyRef, member: MemberId, done: Done): void {
    const { bucket, key } = ref;
    const id = this.#kernel.request(
      member,
      'quorum',
      { kind: 'read', bucket, key, digest: false, asPrimary: true },
      (reply) => {
        this.#kernel.timers.cancel(timer);
        if (reply?.kind !== 'read-reply' || reply.refused) done(false);
        else if (reply.object === undefined) done(true);
        else this.#replica.merge(ref, reply.object, { readEpoch: reply.readEpoch }, ({ ok }) => done(ok));
      },
    );
    const timer = this.#kernel.after(this.#kernel.config.requestTimeoutMs / 2, () => {
      this.#kernel.forget(id);
      done(false);
    });
  }
}
