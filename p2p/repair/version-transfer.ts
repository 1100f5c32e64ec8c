/**
 * Earlier versions go with their key: who gets a key that it did not have, or a state of it that comes after writes it has
 * missed, asks others for what they saw replaced. Else histories and the texts of deleted records would end with the devices
 * that saw them.
 *
 *     repair takes a key ──► its versions ──► both in one batch: whoever has the key has them
 *     repair or a hint gives a key ──► on disk ──► its versions ──► only then it is said to be here
 *     a write brings a key ──► its versions are asked for a moment later
 *
 * Members of releases without this drop the question. So each peer is asked for nothing first, and left out if it is silent.
 */
import type { CausalContext } from '../causality/causal-context.ts';
import { hasPast } from '../causality/key-object.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_FETCH, OBJECTS_AT_ONCE } from '../wire/limits.ts';
import { KnownQuestion } from './known-question.ts';
import { OwedVersions } from './owed-versions.ts';
import { type Arrival, VersionGathering } from './version-gathering.ts';

/** A giver waits for so long while nothing of its versions gets on, which is less than it is patient: one that is too busy to give them would never be done. */
const GIVER_WAITS_MS = 5_000;
/** Keys wait for it to be heard whether a peer knows the question: one that is busy is asked again later. */
const KNOWN_WITHIN_MS = 2_000;
/** Keys that came by writes: they come in bursts. */
const LATER_MS = 500;
const WAITING_MAX = 10_000;

interface Waiting extends Arrival {
  /** Who gave it; `undefined`: it came by a write. */
  readonly from: MemberId | undefined;
  readonly done: Taken;
}

/** `isWhole`: what the giver keeps of the key is on disk here. */
type Taken = (isWhole: boolean) => void;

export class VersionTransfer {
  readonly gathering: VersionGathering;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #replica: Replica;
  readonly #owesKey: (ref: KeyRef) => boolean;
  readonly #peers: KnownQuestion;
  readonly #owed: OwedVersions;
  /** By key and giver. */
  readonly #waiting = new Map<string, Waiting>();
  /** The same of keys that came without what the giver saw replaced, because it went or did not answer, or this disk refused them, in this run or an earlier one. */
  readonly #missed = new Map<string, Waiting>();
  #timer: ReturnType<Kernel['after']> | undefined;
  #isWorking = false;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, replica: Replica, owesKey: (ref: KeyRef) => boolean) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#replica = replica;
    this.#owesKey = owesKey;
    this.#owed = new OwedVersions(kernel, team);
    this.#peers = new KnownQuestion(
      kernel,
      { kind: 'versions', keys: [] },
      {
        withinMs: KNOWN_WITHIN_MS,
        heard: (peer, isKnown) => {
          if (isKnown) this.#remember(peer);
          else this.#peers.askLater(peer);
        },
      },
    );
    this.gathering = new VersionGathering(kernel, team, this.#peers, (source, refs) => this.#miss(source, refs));
  }

  /** Once the members are known, and before one of them is met. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    for (const { ref, from } of this.#owed.start(remembered))
      this.#missed.set(nameOf(ref, from), { ref, seen: [], isNew: false, from, done: () => undefined });
  }

  /** It has connected, perhaps with another release: if that knows the question, what is missing is asked for. */
  met(peer: MemberId): void {
    this.#peers.forget(peer);
    if ([...this.#missed.values()].some(({ from }) => from === peer)) this.#peers.ask(peer);
  }

  /** What it was asked for in vain. */
  #remember(peer: MemberId): void {
    for (const [name, one] of this.#missed) {
      if (one.from !== peer || this.#replica.reserve.wasRefused(name)) continue;
      this.#missed.delete(name);
      if (!this.#waiting.has(name)) this.#wait(one);
    }
  }

  /** A write has brought a key that was not here, or one that comes after writes that were missed. */
  arrived(ref: KeyRef, object: KeyObject, isNew: boolean): void {
    if (this.#waiting.size >= WAITING_MAX || !this.#isOurs(ref) || !this.mayHavePast(ref, object)) return;
    // One that no write says anything of had a past if others kept it before this member.
    if (hasPast(object) || this.#owesKey(ref))
      this.#wait({ ref, seen: seenBy(object), isNew, from: undefined, done: () => undefined });
  }

  /**
   * Another device gave an object that is on disk now. It may be about to drop its own, or to leave the team.
   * @param done Called once what it saw replaced is here as well, or is sure to be asked for again.
   */
  given(ref: KeyRef, object: KeyObject, from: MemberId, done: () => void): void {
    if (!this.#isOurs(ref) || !this.mayHavePast(ref, object)) {
      done();
      return;
    }
    const told = this.#inTime(from, (isWhole) => {
      if (isWhole) done();
      else this.#owed.add(from, [ref], done);
    });
    this.#take({ ref, seen: seenBy(object) }, from, told);
  }

  /** Another device names versions that are not here, of keys that are. @param done Called once they are on disk, or will not come for now. */
  offered(refs: readonly KeyRef[], from: MemberId, done: Taken): void {
    this.#peers.learn(from);
    if (refs.length === 0) {
      done(true);
      return;
    }
    // Versions for which a full disk has no room would cross the network with each offer.
    this.#fencing.epoch.flush((isWritable) => {
      let isWhole = isWritable;
      forEachLimit(
        isWritable ? refs : [],
        refs.length,
        (ref, next) =>
          this.#take({ ref, seen: [] }, from, (isTaken) => {
            isWhole &&= isTaken;
            next();
          }),
        () => done(isWhole),
      );
    });
  }

  #take({ ref, seen }: Omit<Arrival, 'isNew'>, from: MemberId, done: Taken): void {
    if (this.#isOurs(ref)) this.#wait({ ref, seen, isNew: false, from, done });
    else done(false);
  }

  /** `done`, called once: at the latest when the giver has waited for long enough. */
  #inTime(giver: MemberId, done: Taken): Taken {
    const startMs = this.#kernel.now.nowMs;
    let timer: ReturnType<Kernel['after']> | undefined;
    let isDone = false;
    const finish: Taken = (isWhole) => {
      this.#kernel.timers.cancel(timer);
      if (!isDone) done(isWhole);
      isDone = true;
    };
    const look = (): void => {
      const leftMs = Math.max(startMs, this.#kernel.movingMs(giver)) + GIVER_WAITS_MS - this.#kernel.now.nowMs;
      if (leftMs > 0) timer = this.#kernel.after(leftMs, look);
      else finish(false);
    };
    look();
    return finish;
  }

  /** Where the latest write wins, none says what it replaced. */
  mayHavePast({ bucket }: KeyRef, object: KeyObject): boolean {
    return this.#team.isLatestOnly(bucket) ? this.#team.buckets.settings(bucket).historyVersions > 0 : hasPast(object);
  }

  /** The records themselves are kept without delay: their giver may never be back. */
  #miss(source: MemberId, refs: readonly KeyRef[]): void {
    if (refs.length > 0) this.#peers.askLater(source);
    this.#owed.add(source, refs);
    for (const ref of refs) {
      const [oldest] = this.#missed.keys();
      // Those of a device that never answers are not to keep others out.
      if (this.#missed.size >= WAITING_MAX && oldest !== undefined) this.#missed.delete(oldest);
      this.#missed.set(nameOf(ref, source), { ref, seen: [], isNew: false, from: source, done: () => undefined });
    }
  }

  #wait(one: Waiting): void {
    const name = nameOf(one.ref, one.from);
    if (this.#replica.reserve.wasRefused(name)) return one.done(false);
    const before = this.#waiting.get(name);
    const done: Taken = (isWhole) => {
      before?.done(isWhole);
      one.done(isWhole);
    };
    this.#missed.delete(name);
    // What explains the one may not explain the other.
    this.#waiting.set(name, { ...one, seen: before === undefined ? one.seen : [], done });
    this.#workLater(one.from === undefined ? LATER_MS : 0);
  }

  #workLater(delayMs: number): void {
    if (this.#isWorking || (this.#timer !== undefined && delayMs > 0)) return;
    this.#kernel.timers.cancel(this.#timer);
    this.#timer = this.#kernel.after(delayMs, () => {
      this.#timer = undefined;
      this.#work();
    });
  }

  /** Keys of one giver at a time; those of writes, for which nobody waits, come last. */
  #work(): void {
    this.#isWorking = true;
    const all = [...this.#waiting.values()];
    const giver = all.find(({ from }) => from !== undefined)?.from;
    const batch = all.filter(({ from }) => from === giver).slice(0, KEYS_IN_FETCH);
    for (const { ref } of batch) this.#waiting.delete(nameOf(ref, giver));
    const { readEpoch } = this.#fencing.epoch;
    this.gathering.gather(
      batch.filter(({ ref }) => this.#isOurs(ref)),
      giver,
      (found, left) => {
        for (const one of batch) if (left.has(one.ref.id)) this.#wait(one);
        const keep = ({ ref, done }: Waiting, next: () => void): void =>
          this.#replica.keepVersions(ref, found.get(ref.id) ?? [], readEpoch, (result) => {
            const isKept = result.ok;
            if (!result.ok && result.isReserve) this.#replica.reserve.noteRefused(nameOf(ref, giver));
            if (!isKept && giver !== undefined) this.#miss(giver, [ref]);
            const isWhole = isKept && !this.#missed.has(nameOf(ref, giver));
            if (isWhole && giver !== undefined) this.#owed.over({ ref, from: giver });
            done(isWhole);
            next();
          });
        forEachLimit(
          batch.filter(({ ref }) => !left.has(ref.id)),
          OBJECTS_AT_ONCE,
          keep,
          () => {
            this.#isWorking = false;
            if (this.#waiting.size > 0) this.#workLater(0);
          },
        );
      },
    );
  }

  #isOurs({ bucket, partition }: KeyRef): boolean {
    return this.#team.isOwner(this.#team.self, partition, this.#team.buckets.settings(bucket).n);
  }
}

export const seenBy = ({ siblings }: KeyObject): readonly CausalContext[] => siblings.map(({ seen }) => seen);
const nameOf = ({ id }: KeyRef, from: MemberId | undefined): string => `${from ?? ''} ${id}`;
