/**
 * Who gives a key up first sees to it that its owners have what it saw replaced. Trees compare what is current alone: a
 * device that got a key by a write, and lost its power before it had asked for the versions, looks as if it had all.
 *
 *     dropping, or leaving ──the writes of its versions──► owner ──asks for those that it lacks──► answers
 */
import { sameDot } from '../causality/dot.ts';
import { batchesOf } from '../kernel/batches.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import { KnownQuestion } from '../repair/known-question.ts';
import type { VersionTransfer } from '../repair/version-transfer.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_FETCH, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

/** Whether an owner knows offers is asked four times before its silence counts. */
const ASK_AGAIN_MS = 3_000;

type OwnersOf = (ref: KeyRef) => readonly MemberId[];

/** @param lacking Owners that have not said that they have all, or this member if its disk does not say what there is. */
type Offered = (lacking: readonly MemberId[]) => void;

export class VersionOffers {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #versions: VersionTransfer;
  readonly #peers: KnownQuestion;

  constructor(kernel: Kernel, team: TeamState, versions: VersionTransfer) {
    this.#kernel = kernel;
    this.#team = team;
    this.#versions = versions;
    // There is time: versions would be lost with a leaver that took a busy owner for one of an earlier release.
    this.#peers = new KnownQuestion(kernel, { kind: 'versions-offer', keys: [] }, { repeatMs: ASK_AGAIN_MS });
  }

  /** It has connected, perhaps with another release. */
  met(peer: MemberId): void {
    this.#peers.forget(peer);
  }

  /** Of some keys. */
  offer(refs: readonly KeyRef[], ownersOf: OwnersOf, done: Offered): void {
    let lacking: readonly MemberId[] = [];
    const run = (page: readonly KeyRef[], next: () => void): void => {
      if (lacking.length > 0) next();
      else
        this.#offerPage(page, ownersOf, (lackingOfPage) => {
          lacking = lackingOfPage;
          next();
        });
    };
    forEachLimit(batchesOf(refs, KEYS_IN_FETCH), 1, run, () => done(lacking));
  }

  /** Of all keys that have any here. @param first Those who did not take them last time: while they do not, others are spared. */
  offerAll(ownersOf: OwnersOf, first: readonly MemberId[], done: Offered): void {
    const toOthers = (): void =>
      this.#offerFrom(undefined, (ref) => ownersOf(ref).filter((owner) => !first.includes(owner)), done);
    if (first.length === 0) return toOthers();
    this.#offerFrom(
      undefined,
      (ref) => ownersOf(ref).filter((owner) => first.includes(owner)),
      (lacking) => (lacking.length > 0 ? done(lacking) : toOthers()),
    );
  }

  #offerFrom(afterId: string | undefined, ownersOf: OwnersOf, done: Offered): void {
    this.#kernel.query({ kind: 'histories', afterId, limit: KEYS_IN_FETCH }, (answer) => {
      if (answer?.kind !== 'histories') {
        done([this.#team.self]);
        return;
      }
      const refs = answer.rows.map(({ bucket, key }) => this.#team.keyRef(bucket, key));
      this.#offerPage(refs, ownersOf, (lacking) => {
        if (lacking.length === 0 && refs.length === KEYS_IN_FETCH) this.#offerFrom(refs.at(-1)?.id, ownersOf, done);
        else done(lacking);
      });
    });
  }

  #offerPage(refs: readonly KeyRef[], ownersOf: OwnersOf, done: Offered): void {
    this.#kernel.query({ kind: 'version-dots', refs }, (answer) => {
      const dots = answer?.kind === 'version-dots' ? answer.dots : [];
      const offers = refs.flatMap((ref, index) => {
        const kept = (dots[index] ?? []).slice(-VERSIONS_IN_REPLY);
        return kept.length === 0 ? [] : [{ owners: ownersOf(ref), key: { bucket: ref.bucket, key: ref.key, kept } }];
      });
      const owners = [...new Set(offers.flatMap((offer) => offer.owners))];
      const lacking = answer?.kind === 'version-dots' ? [] : [this.#team.self];
      forEachLimit(
        owners,
        owners.length,
        (owner, next) => {
          const keys = offers.filter((offer) => offer.owners.includes(owner)).map(({ key }) => key);
          this.#offerTo(owner, keys, (isTaken) => {
            if (!isTaken) lacking.push(owner);
            next();
          });
        },
        () => done(lacking),
      );
    });
  }

  /** One of an earlier release has what it asked for. */
  #offerTo(owner: MemberId, keys: MessageOf<'versions-offer'>['keys'], done: (isTaken: boolean) => void): void {
    this.#peers.reconsider(owner);
    this.#peers.whenHeard(owner, (isKnown) => {
      if (isKnown)
        requestWithRetry(this.#kernel, owner, { kind: 'versions-offer', keys }, (reply) => done(reply !== undefined));
      else done(this.#team.liveness(owner) === 'alive');
    });
  }

  /** Our part of another member's offer. Without an answer it keeps what it has, and offers it again. */
  answer(from: MemberId, { id, keys }: MessageOf<'versions-offer'>, say: Answer): void {
    // It asks whether this release knows offers: a disk that hangs must not say no.
    if (keys.length === 0) return this.#versions.offered([], from, () => say({ kind: 'versions-offer-reply', id }));
    const refs = keys.map(({ bucket, key }) => this.#team.keyRef(bucket, key));
    this.#kernel.query({ kind: 'version-dots', refs }, (answer) => {
      const dots = answer?.kind === 'version-dots' ? answer.dots : [];
      const lacking = refs.filter((_, index) =>
        keys[index]?.kept.some((dot) => !dots[index]?.some((here) => sameDot(here, dot))),
      );
      this.#versions.offered(lacking, from, (isWhole) =>
        say(isWhole ? { kind: 'versions-offer-reply', id } : undefined),
      );
    });
  }
}
