/**
 * Before a member gives up a key, it makes sure that the owners have the key's earlier versions. Merkle trees cover
 * only current state, so a device that received a write and lost power before fetching the history would look complete.
 *
 *     dropping or leaving member ──dots of its versions──► owner ──fetches the missing ones──► replies
 */
import { sameDot } from '../causality/dot.ts';
import { batchesOf } from '../kernel/batches.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import { SupportProbe } from '../repair/support-probe.ts';
import type { VersionTransfer } from '../repair/version-transfer.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_FETCH, VERSIONS_IN_REPLY } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

/** Interval between probes for whether an owner supports offers. Four go unanswered before it is assumed not to. */
const PROBE_EVERY_MS = 3_000;

type OwnersOf = (ref: KeyRef) => readonly MemberId[];

/** @param lacking The owners that did not confirm, or this member if its store query failed. */
type Offered = (lacking: readonly MemberId[]) => void;

export class VersionOffers {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #versions: VersionTransfer;
  readonly #peers: SupportProbe;

  constructor(kernel: Kernel, team: TeamState, versions: VersionTransfer) {
    this.#kernel = kernel;
    this.#team = team;
    this.#versions = versions;
    // Keep repeating the probe: mistaking a busy owner for an older release would lose the leaving member's versions.
    this.#peers = new SupportProbe(kernel, { kind: 'versions-offer', keys: [] }, { repeatMs: PROBE_EVERY_MS });
  }

  /** Call when a peer connects, since it may now run a different release. */
  peerConnected(peer: MemberId): void {
    this.#peers.forget(peer);
  }

  /** Offers the versions of the given keys. */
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

  /**
   * Offers the versions of every key that has any.
   * @param first Owners that failed last time. The others are not contacted until these succeed.
   */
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

  /** An online owner running an older release counts as complete, since it cannot accept offers. */
  #offerTo(owner: MemberId, keys: MessageOf<'versions-offer'>['keys'], done: (isTaken: boolean) => void): void {
    this.#peers.reconsider(owner);
    this.#peers.whenProbed(owner, (isKnown) => {
      if (isKnown)
        requestWithRetry(this.#kernel, owner, { kind: 'versions-offer', keys }, (reply) => done(reply !== undefined));
      else done(this.#team.liveness(owner) === 'alive');
    });
  }

  /** Handles a peer's offer. If we do not reply, the peer keeps its versions and offers them again. */
  answer(from: MemberId, { id, keys }: MessageOf<'versions-offer'>, respond: Answer): void {
    // An empty offer probes for support. Reply without querying the store, so that a stalled disk does not look like an
    // older release.
    if (keys.length === 0) return this.#versions.offered([], from, () => respond({ kind: 'versions-offer-reply', id }));
    const refs = keys.map(({ bucket, key }) => this.#team.keyRef(bucket, key));
    this.#kernel.query({ kind: 'version-dots', refs }, (answer) => {
      const dots = answer?.kind === 'version-dots' ? answer.dots : [];
      const lacking = refs.filter((_, index) =>
        keys[index]?.kept.some((dot) => !dots[index]?.some((here) => sameDot(here, dot))),
      );
      this.#versions.offered(lacking, from, (isWhole) =>
        respond(isWhole ? { kind: 'versions-offer-reply', id } : undefined),
      );
    });
  }
}
