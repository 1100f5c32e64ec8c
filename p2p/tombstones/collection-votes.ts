/**
 * This member's vote on tombstone collection (`tombstone-collector.ts` asks): does it hold nothing of the key but the very
 * deletion that is to go, and no hint of it?
 *
 *     hold   watch the key, look at it, raise the epoch and sign that     nothing older is here
 *            purge the store                                              nor below, in older tables
 *     seal   still watched: look again, raise the minimum epoch           nothing older came meanwhile, nor will
 *     drop   if it is still the same: gone, with its history
 *
 * Anything that happens to the key in between takes the consent back: a write, an older copy, a hint, a restart. So what is
 * read of it with the new epoch is the deletion or nothing, and what was read before is refused by the minimum epoch
 * (`fencing/collection-epoch.ts`): nobody can bring back what the deletion had replaced.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import { EMPTY_OBJECT } from '../causality/key-object.ts';
import { clockHash } from '../causality/object-codec.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Mutation } from '../ports.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { HASH_BYTES } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';
import { StorePurges } from './store-purges.ts';
import type { Watch } from './store-purges.ts';

export type ReapQuestion = Omit<MessageOf<'reap'>, 'kind' | 'id'>;

/** The keys, by their numbers in the question, of which it may go on. */
export type Consent = readonly number[];

interface Vote {
  readonly hash: Uint8Array;
  readonly by: MemberId;
  readonly epoch: number;
  /** Hash of the team at that time: a later member has not raised its epoch, and may be below the minimum. */
  readonly team: Uint8Array;
  readonly heldMs: number;
  /** Valid as long as nothing happens to the key, also from one question to the next. */
  readonly watch: Watch;
  isHeld: boolean;
  isSealed: boolean;
}

const LOOKS_AT_ONCE = 16;
/** Keys watched at once; the oldest give way. */
const VOTES_MAX = 4_096;

export class CollectionVotes {
  /** Keys whose deletion was collected here since the start. */
  reaped = 0;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #replica: Replica;
  readonly #owesKey: (ref: KeyRef) => boolean;
  readonly #votes = new Map<string, Vote>();
  readonly #purges: StorePurges;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, replica: Replica, owesKey: (ref: KeyRef) => boolean) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#replica = replica;
    this.#owesKey = owesKey;
    this.#purges = new StorePurges(kernel, () => this.#unpurged());
    kernel.onBatch = (batch) => this.#watch(batch);
  }

  answer(from: MemberId, question: ReapQuestion, done: (consent: Consent) => void): void {
    if (!this.#isFit(question)) {
      done([]);
      return;
    }
    switch (question.phase) {
      case 'hold':
        return this.#hold(from, question, done);
      case 'seal':
        return this.#seal(from, question, done);
      case 'drop':
        return this.#drop(from, question, done);
    }
  }

  /** Whoever is behind, fetches, or sees another team has no say; neither has a proposer who is. */
  #isFit({ team, readEpoch, minEpoch }: ReapQuestion): boolean {
    const { departed } = this.#team;
    const { clones } = this.#fencing;
    const isHere = departed === undefined && !this.#fencing.isQuarantined && !clones.isStale;
    return (
      isHere &&
      !this.#fencing.epoch.isBefore(readEpoch) &&
      minEpoch <= this.#fencing.epoch.readEpoch &&
      bytesEqual(team, teamOf(this.#team))
    );
  }

  #hold(from: MemberId, question: ReapQuestion, done: (consent: Consent) => void): void {
    const { now } = this.#kernel;
    const { epoch: readEpoch } = this.#fencing;
    const { epoch, keys } = question;
    if (epoch <= readEpoch.highest) {
      done([]);
      return;
    }
    for (const key of keys) {
      const { id } = this.#refOf(key);
      const before = this.#votes.get(id);
      const watch = before?.isHeld === true && bytesEqual(before.hash, key.hash) ? before.watch : { isPurged: false };
      this.#votes.delete(id);
      this.#votes.set(id, {
        hash: key.hash.slice(),
        by: from,
        epoch,
        team: question.team.slice(),
        heldMs: now.nowMs,
        watch,
        isHeld: false,
        isSealed: false,
      });
    }
    this.#bound();
    // Hints that were on their way to the disk when the watch began are there once this is.
    readEpoch.flush((isFlushed) => {
      const all = isFlushed ? this.#standing(from, question, () => true) : [];
      this.#look(question, all, (found) => {
        if (found.length === 0 || epoch <= readEpoch.highest) done([]);
        else {
          readEpoch.raise(epoch, (isDurable) => {
            const consent = isDurable ? this.#mark(from, question, found, 'isHeld') : [];
            readEpoch.proofs.showOwn(from);
            this.#purges.later();
            done(consent);
          });
        }
      });
    });
  }

  #seal(from: MemberId, question: ReapQuestion, done: (consent: Consent) => void): void {
    const { now, config } = this.#kernel;
    const { epoch } = this.#fencing;
    const quiet = this.#standing(from, question, ({ isHeld, watch, heldMs, team }) => {
      return isHeld && watch.isPurged && now.nowMs - heldMs >= config.reapQuietMs && bytesEqual(team, question.team);
    });
    // Else a store that is put back later could not be shown that it was there.
    if (quiet.length === 0 || !epoch.proofs.coverTeam(question.epoch)) {
      done([]);
      return;
    }
    epoch.seal(question.epoch, (isDurable) => {
      this.#look(question, isDurable ? quiet : [], (found) => done(this.#mark(from, question, found, 'isSealed')));
    });
  }

  #unpurged(): readonly Watch[] {
    return [...this.#votes.values()].flatMap(({ isHeld, watch }) => (isHeld && !watch.isPurged ? [watch] : []));
  }

  #drop(from: MemberId, question: ReapQuestion, done: (consent: Consent) => void): void {
    const gone: number[] = [];
    let keys = 0;
    const mayGo = new Set(this.#standing(from, question, (vote) => this.mayGo(vote)));
    forEachLimit(
      [...question.keys.entries()],
      LOOKS_AT_ONCE,
      ([number, key], next) => {
        const answered = (isDropped: boolean, isGone: boolean): void => {
          if (isGone) gone.push(number);
          keys += Number(isDropped);
          next();
        };
        const [ref, hash] = [this.#refOf(key), key.hash.slice()];
        if (mayGo.has(number)) this.dropKey(ref, hash, answered);
        // Whoever dropped it before, and whose answer was lost, has no vote any more.
        else this.#replica.drop(ref, { hash, isKept: () => true, alsoDamaged: false }, answered);
      },
      () => {
        this.reaped += keys;
        if (keys > 0) this.#kernel.emit({ kind: 'trace', event: { kind: 'reaped', keys } });
        done(gone.sort((a, b) => a - b));
      },
    );
  }

  /** The store may have changed: whatever was looked at has to be read again. */
  forgetAll(): void {
    this.#votes.clear();
  }

  mayGo({ isSealed }: Vote): boolean {
    return isSealed;
  }

  /**
   * `isGone` also when nothing was here. A record that was damaged since it was looked at is the deletion all the
   * same, as long as the vote stands. Were it left, nobody else would have it to mend it from.
   */
  dropKey(ref: KeyRef, hash: Uint8Array, done: (isDropped: boolean, isGone: boolean) => void): void {
    const isKept = (): boolean => !this.#votes.has(ref.id);
    this.#replica.drop(ref, { hash, isKept, alsoDamaged: true }, (isDropped, isGone) => {
      this.#votes.delete(ref.id);
      done(isDropped, isGone);
    });
  }

  /** Numbers of keys whose consent stands. */
  #standing(from: MemberId, { keys, epoch }: ReapQuestion, holds: (vote: Vote) => boolean): Consent {
    return [...keys.entries()].flatMap(([number, key]) => {
      const vote = this.#votes.get(this.#refOf(key).id);
      const isSame = vote !== undefined && vote.by === from && vote.epoch === epoch && bytesEqual(vote.hash, key.hash);
      return isSame && holds(vote) ? [number] : [];
    });
  }

  #mark(from: MemberId, question: ReapQuestion, found: Consent, mark: 'isHeld' | 'isSealed'): Consent {
    const standing = new Set(this.#standing(from, question, () => true));
    const marked = found.filter((number) => standing.has(number));
    for (const number of marked) {
      const key = question.keys[number];
      const vote = key && this.#votes.get(this.#refOf(key).id);
      if (vote !== undefined) vote[mark] = true;
    }
    return marked;
  }

  /** Looks at each key in its turn among the mutations of the key, and for hints of it. */
  #look({ keys }: ReapQuestion, numbers: Consent, done: (found: Consent) => void): void {
    const found: number[] = [];
    forEachLimit(
      numbers,
      LOOKS_AT_ONCE,
      (number, next) => {
        const key = keys[number];
        const ref = key && this.#refOf(key);
        if (key === undefined || ref === undefined || this.#owesKey(ref) || !this.#isPast(ref, key.stamp)) {
          next();
          return;
        }
        this.#isClear(ref, key.hash, (isClear) => {
          if (isClear) found.push(number);
          next();
        });
      },
      () => done(found.sort((a, b) => a - b)),
    );
  }

  #isClear(ref: KeyRef, hash: Uint8Array, done: (isClear: boolean) => void): void {
    this.#replica.mutate({
      ref,
      onDamage: 'fail',
      change: () => undefined,
      done: ({ ok }, { object }) => {
        if (!ok || (object !== EMPTY_OBJECT && !bytesEqual(clockHash(ref, object), hash))) done(false);
        else
          this.#kernel.query({ kind: 'is-hinted', ref }, (answer) =>
            done(answer?.kind === 'is-hinted' && !answer.isHinted),
          );
      },
    });
  }

  /** The next write here has to be later than the deletion, also where that lives on a while. */
  #isPast({ bucket }: KeyRef, stamp: number): boolean {
    return !this.#team.isLatestOnly(bucket) || this.#kernel.clock.promisePast(stamp);
  }

  #watch(batch: readonly Mutation[]): void {
    if (this.#votes.size === 0) return;
    for (const mutation of batch) {
      if (mutation.kind === 'hint') this.#votes.delete(mutation.ref.id);
      if (mutation.kind !== 'object') continue;
      const vote = this.#votes.get(mutation.ref.id);
      if (vote !== undefined && !bytesEqual(mutation.summary.hash, vote.hash)) this.#votes.delete(mutation.ref.id);
    }
  }

  #bound(): void {
    for (const id of this.#votes.keys()) {
      if (this.#votes.size <= VOTES_MAX) return;
      this.#votes.delete(id);
    }
  }

  #refOf({ bucket, key }: { readonly bucket: string; readonly key: string }): KeyRef {
    return this.#team.keyRef(bucket, key);
  }
}

/** Names all members: two that see different ones may not know who holds a copy. */
export function teamOf(team: TeamState): Uint8Array {
  const writer = new ByteWriter();
  for (const member of [team.self, ...team.peers()].sort()) writer.text(member);
  return sha256(writer.finish()).slice(0, HASH_BYTES);
}
