/**
 * Before a member gives up a key, it makes sure that the owners have the key's earlier versions. Merkle trees cover
 * only current state, so a device that received a write and lost power before fetching the history would look complete.
 *
 *     dropping or leaving member ──dots of its versions──► owner ──fetches the missing ones──► replies
 */
import { sameDot } from '../causality/dot.ts';
import { batchesOf } from '../kernel/batches.ts';
import type { StoreAnswer } from '../kernel/events.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import { mapTasks, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { VersionTransfer } from '../repair/version-transfer.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_FETCH, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

type OwnersOf = (ref: KeyRef) => readonly MemberId[];

export class OfferResult {
  /** The owners that did not confirm, and this member if its store query failed. They get no further offers. */
  readonly lacking = new Set<MemberId>();
}

interface OfferPlan {
  readonly ownersOf: OwnersOf;
  /** Owners that failed last time. They are asked first, so that a repeated failure costs the others nothing. */
  readonly first: ReadonlySet<MemberId>;
  /** Whether too many owners have failed for further offers to be of use. */
  readonly hasFailed: () => boolean;
}

export class VersionOffers {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #versions: VersionTransfer;

  constructor(kernel: Kernel, team: TeamState, versions: VersionTransfer) {
    this.#kernel = kernel;
    this.#team = team;
    this.#versions = versions;
  }

  /** Offers the versions of the given keys, and returns whether every owner has them. */
  *offer(refs: readonly KeyRef[], owners: readonly MemberId[]): Task<boolean> {
    const result = new OfferResult();
    for (const page of batchesOf(refs, KEYS_IN_FETCH)) {
      yield* this.#offerPage(page, () => owners, result);
      if (result.lacking.size > 0) return false;
    }
    return true;
  }

  /** Offers the versions of every key that has any. Returns false if it gave up. */
  *offerAll({ ownersOf, first, hasFailed }: OfferPlan, result: OfferResult): Task<boolean> {
    for (const isFirst of first.size > 0 ? [true, false] : [false]) {
      const recipientsOf: OwnersOf = (ref) => ownersOf(ref).filter((owner) => first.has(owner) === isFirst);
      let refs: readonly KeyRef[] = [];
      do {
        const query = { kind: 'histories', afterId: refs.at(-1)?.id, limit: KEYS_IN_FETCH } as const;
        const answer = yield* wait<StoreAnswer | undefined>((done) => this.#kernel.query(query, done));
        if (answer?.kind !== 'histories') return false;
        refs = answer.rows.map(({ bucket, key }) => this.#team.keyRef(bucket, key));
        yield* this.#offerPage(refs, recipientsOf, result);
        if (result.lacking.has(this.#team.self) || hasFailed()) return false;
      } while (refs.length === KEYS_IN_FETCH);
    }
    return true;
  }

  *#offerPage(refs: readonly KeyRef[], ownersOf: OwnersOf, result: OfferResult): Task {
    const answer = yield* wait<StoreAnswer | undefined>((done) =>
      this.#kernel.query({ kind: 'version-dots', refs }, done),
    );
    if (answer?.kind !== 'version-dots') return void result.lacking.add(this.#team.self);
    const offers = refs.flatMap((ref, index) => {
      const kept = (answer.dots[index] ?? []).slice(-VERSIONS_IN_REPLY);
      return kept.length === 0 ? [] : [{ owners: ownersOf(ref), key: { bucket: ref.bucket, key: ref.key, kept } }];
    });
    const owners = [...new Set(offers.flatMap((offer) => offer.owners))].filter((owner) => !result.lacking.has(owner));
    yield* mapTasks(owners, owners.length, (owner) => {
      const keys = offers.filter((offer) => offer.owners.includes(owner)).map(({ key }) => key);
      return this.#offerTo(owner, keys, result);
    });
  }

  *#offerTo(owner: MemberId, keys: MessageOf<'versions-offer'>['keys'], { lacking }: OfferResult): Task {
    if ((yield* ask(this.#kernel, owner, { kind: 'versions-offer', keys })) === undefined) lacking.add(owner);
  }

  /** Handles a peer's offer. If we do not reply, the peer keeps its versions and offers them again. */
  answer(from: MemberId, { id, keys }: MessageOf<'versions-offer'>, respond: Answer): void {
    const refs = keys.map(({ bucket, key }) => this.#team.keyRef(bucket, key));
    this.#kernel.query({ kind: 'version-dots', refs }, (answer) => {
      const dots = answer?.kind === 'version-dots' ? answer.dots : [];
      const lacking = refs.filter((_, index) =>
        keys[index]?.kept.some((dot) => !dots[index]?.some((local) => sameDot(local, dot))),
      );
      this.#versions.offered(lacking, from, (isComplete) =>
        respond(isComplete ? { kind: 'versions-offer-reply', id } : undefined),
      );
    });
  }
}
