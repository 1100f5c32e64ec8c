/**
 * The proposer's side of a round of tombstone collection (`collection-votes.ts` answers). A round has many pages, each
 * with its own epoch, and one pause, in which every member purges its store.
 *
 *     hold each page ── pause ── seal each page ──► drop each page: peers first, then here
 *
 * Every member votes, not just the owners, because fallbacks, former owners and hints can be anywhere. A drop that
 * reaches only some members is undone by anti-entropy and proposed again.
 *
 * Safety comes from `fencing/collection-epoch.ts`, not from the pause. The pause only lets requests in flight finish,
 * so that the new minimum epoch rejects none of them.
 */
import { EPOCH_MAX } from '../bounds.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { batchesOf } from '../kernel/batches.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { ask } from '../kernel/request-with-retry.ts';
import { mapTasks, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { KEYS_IN_PROPOSAL } from '../wire/limits.ts';
import type { CollectionProposal, CollectionVotes, Approval } from './collection-votes.ts';
import { memberListHash } from './collection-votes.ts';
import type { Tombstone } from './tombstone-scan.ts';

const HOLD_TRIES = 4;
const DROP_TRIES = 3;
/** The longest first backoff after two proposers chose the same epoch, as a fraction of `collectionIntervalMs`. */
const FIRST_BACKOFF = 0.01;
/** Margin for clock drift, since peers measure the pause on their own clocks. */
const CLOCKS_DIFFER = 1.001;

type Phase = CollectionProposal['phase'];

interface Page {
  readonly epoch: number;
  readonly keys: readonly Tombstone[];
}

interface Reply {
  readonly member: MemberId;
  /** `undefined` if the member did not reply. */
  readonly agreed: Approval | undefined;
  readonly highest: number;
}

export interface RoundResult {
  /** The number of keys that every member held. */
  readonly held: number;
  /** The held keys that were not sealed, for example because a purge outlasted the pause. */
  readonly unsealed: readonly Tombstone[];
}

export class CollectionRounds {
  /** The peers that refused a page or did not reply in the latest round. */
  readonly refusing = new Set<MemberId>();
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #votes: CollectionVotes;
  /** Highest epoch proposed here or reported by any peer. */
  #highest = 0;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, votes: CollectionVotes) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#votes = votes;
  }

  /** The peers that must agree. */
  others(): readonly MemberId[] {
    return this.#team.peers();
  }

  /** Each phase skips its remaining pages once a member does not reply. */
  *run(tombstones: readonly Tombstone[]): Task<RoundResult> {
    this.refusing.clear();
    const held = yield* this.#hold(tombstones);
    if (held.length > 0) yield* this.#sleep(this.#kernel.config.collectionQuietMs * CLOCKS_DIFFER);
    const sealed = yield* this.seal(held);
    for (const page of sealed) if (!(yield* this.#drop(page))) break;
    const heldKeys = held.flatMap(({ keys }) => keys);
    const sealedKeys = new Set(sealed.flatMap(({ keys }) => keys));
    return { held: heldKeys.length, unsealed: heldKeys.filter((key) => !sealedKeys.has(key)) };
  }

  *#hold(tombstones: readonly Tombstone[]): Task<readonly Page[]> {
    const held: Page[] = [];
    for (const keys of batchesOf(tombstones, KEYS_IN_PROPOSAL)) {
      const page = yield* this.#holdPage(keys);
      if (page === undefined) break;
      if (page.keys.length > 0) held.push(page);
    }
    return held;
  }

  /** Retries with a higher epoch if another proposer took this one. */
  *#holdPage(keys: readonly Tombstone[]): Task<Page | undefined> {
    const { config, random } = this.#kernel;
    for (let tries = 1; ; tries += 1) {
      const epoch = Math.max(this.#highest, this.#fencing.epoch.highest) + 1;
      // Decoders reject higher epochs.
      if (epoch > EPOCH_MAX) return undefined;
      this.#highest = epoch;
      const replies = yield* this.#askEach(this.#voters(), 'hold', { epoch, keys });
      const isEpochUsed = replies.some(({ agreed, highest }) => agreed?.length === 0 && highest >= epoch);
      if (!isEpochUsed || tries === HOLD_TRIES) return this.#tally({ epoch, keys }, replies);
      yield* this.#sleep(random.uint32() % Math.ceil(config.collectionIntervalMs * FIRST_BACKOFF * 2 ** (tries - 1)));
    }
  }

  /** Seals in rising order and before any drop, because readers restart their alignment at each new minimum epoch. */
  *seal(held: readonly Page[]): Task<readonly Page[]> {
    const sealed: Page[] = [];
    for (const proposed of held) {
      const page = this.#tally(proposed, yield* this.#askEach(this.#voters(), 'seal', proposed));
      if (page === undefined) break;
      if (page.keys.length > 0) sealed.push(page);
    }
    return sealed;
  }

  /**
   * Drops the tombstones on peers first, then locally only those that every peer dropped. A tombstone that remains here
   * is proposed again. Returns whether every peer replied.
   */
  *#drop(sealed: Page): Task<boolean> {
    let page = sealed;
    let pending = this.others();
    for (let tries = 0; tries < DROP_TRIES && pending.length > 0 && page.keys.length > 0; tries += 1) {
      const replies = yield* this.#askEach(pending, 'drop', page);
      for (const { member, agreed } of replies)
        if (agreed !== undefined && agreed.length < page.keys.length) this.refusing.add(member);
      pending = replies.filter(({ agreed }) => agreed === undefined).map(({ member }) => member);
      page = keepAgreed(page, replies);
    }
    for (const member of pending) this.refusing.add(member);
    if (pending.length > 0) return false;
    if (page.keys.length > 0) yield* this.#ask(this.#team.self, 'drop', page);
    return true;
  }

  /** Returns the part of the page that all agreed to, or `undefined` if a member did not reply. */
  #tally(page: Page, replies: readonly Reply[]): Page | undefined {
    for (const { member, agreed = [] } of replies)
      if (agreed.length === 0 && member !== this.#team.self) this.refusing.add(member);
    return replies.some(({ agreed }) => agreed === undefined) ? undefined : keepAgreed(page, replies);
  }

  #voters(): readonly MemberId[] {
    return [this.#team.self, ...this.others()];
  }

  #askEach(members: readonly MemberId[], phase: Phase, page: Page): Task<Reply[]> {
    return mapTasks(members, Infinity, (member) => this.#ask(member, phase, page));
  }

  *#ask(member: MemberId, phase: Phase, page: Page): Task<Reply> {
    const { readEpoch, minEpoch, proofs } = this.#fencing.epoch;
    const proposal: CollectionProposal = { phase, ...page, readEpoch, minEpoch, team: memberListHash(this.#team) };
    if (member === this.#team.self) {
      const agreed = yield* wait<Approval>((done) => this.#votes.answer(member, proposal, done));
      return { member, agreed, highest: this.#fencing.epoch.highest };
    }
    if (phase === 'seal') proofs.sendAll(member, 'bulk');
    const reply = yield* ask(this.#kernel, member, { kind: 'reap', ...proposal });
    if (reply?.kind !== 'reap-reply') return { member, agreed: undefined, highest: 0 };
    this.#highest = Math.max(this.#highest, reply.highest);
    return { member, agreed: reply.agreed, highest: reply.highest };
  }

  #sleep(ms: number): Task {
    return wait((done) => this.#kernel.after(ms, done));
  }
}

/** Keeps the keys that all members that replied agreed to. */
function keepAgreed({ epoch, keys }: Page, replies: readonly Reply[]): Page {
  const approvals = replies.flatMap(({ agreed }) => (agreed === undefined ? [] : [new Set(agreed)]));
  return { epoch, keys: keys.filter((_, index) => approvals.every((approval) => approval.has(index))) };
}
