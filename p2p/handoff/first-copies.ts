/**
 * A bucket that gets more copies is read while they are made: who is to keep a key now, and has not
 * fetched its partition yet, fetches the key first from those who kept it before, and then answers.
 *
 *     read as a primary ──► owed, as `n` grew ──► the former owners' objects ──► merged, on disk ──► answered
 *                                                       └── too few give it ──► refused
 *
 * Otherwise a quorum of many new owners could not be met before all is transferred. A majority of the
 * former owners has what was acknowledged, as for a whole partition (`pending-transfers.ts`).
 */
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { FormerOwners, PartitionFetcher } from './partition-fetcher.ts';

type Done = (isHere: boolean) => void;

export class FirstCopies {
  readonly #kernel: Kernel;
  readonly #partitionFetcher: PartitionFetcher;
  readonly #replica: Replica;
  /** By key id: who waits for the fetch that is under way. Two members that came to wait for each other would give up in time. */
  readonly #fetches = new Map<string, Done[]>();

  constructor(kernel: Kernel, partitionFetcher: PartitionFetcher, replica: Replica) {
    this.#kernel = kernel;
    this.#partitionFetcher = partitionFetcher;
    this.#replica = replica;
  }

  /** @param done Is told at once where nothing is owed, or nothing can be fetched by the key. */
  have(ref: KeyRef, done: Done): void {
    if (!this.#partitionFetcher.owesKey(ref)) {
      done(true);
      return;
    }
    const underWay = this.#fetches.get(ref.id);
    if (underWay !== undefined) {
      underWay.push(done);
      return;
    }
    const former = this.#partitionFetcher.formerOwners(ref);
    if (former === undefined) done(false);
    else this.#fetch(ref, former, done);
  }

  #fetch(ref: KeyRef, { members, needed }: FormerOwners, done: Done): void {
    const waiting = [done];
    this.#fetches.set(ref.id, waiting);
    let given = 0;
    forEachLimit(
      members,
      members.length,
      (member, next) =>
        this.#take(ref, member, (isTaken) => {
          given += Number(isTaken);
          next();
        }),
      () => {
        this.#fetches.delete(ref.id);
        for (const answer of waiting) answer(given >= needed);
      },
    );
  }

  /** Gives all that this member has of the key, merged here and on disk; also if that is nothing. */
  #take(ref: KeyRef, member: MemberId, done: Done): void {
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
