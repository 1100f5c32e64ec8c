/**
 * Transfers earlier versions along with their key. A member that receives a new key, or a state that follows writes it
 * missed, fetches the history from peers. Otherwise histories and deleted records would be lost with the devices that
 * stored them.
 *
 *     repair fetches a key ──► fetch its versions ──► commit both in one batch
 *     repair or a hint delivers a key ──► commit ──► fetch its versions ──► acknowledge
 *     a write delivers a key ──► its versions are fetched shortly afterwards
 */
import type { CausalContext } from '../causality/causal-context.ts';
import { hasHistory } from '../causality/key-object.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_FETCH, OBJECTS_AT_ONCE } from '../wire/limits.ts';
import { PendingVersions } from './pending-versions.ts';
import { type Arrival, VersionGathering } from './version-gathering.ts';
import { VersionSources } from './version-sources.ts';

/**
 * How long to delay a source's acknowledgement while its versions make no progress. It is below the source's timeout,
 * or a source too busy to send them would never finish.
 */
const SOURCE_WAIT_MS = 5_000;
/** Delay for keys delivered by writes, which come in bursts. */
const LATER_MS = 500;
const WAITING_MAX = 10_000;

interface Waiting extends Arrival {
  /** The key's source, or `undefined` if a write delivered it. */
  readonly from: MemberId | undefined;
  readonly done: FetchDone;
}

/** `isComplete` is true if all of the source's versions of the key are stored here. */
type FetchDone = (isComplete: boolean) => void;

export class VersionTransfer {
  readonly gathering: VersionGathering;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #replica: Replica;
  readonly #isTransferPending: (ref: KeyRef) => boolean;
  readonly #sources: VersionSources;
  readonly #pending: PendingVersions;
  /** By key and source. */
  readonly #waiting = new Map<string, Waiting>();
  /**
   * Fetches that failed, in this boot or an earlier one, because the source did not reply or the local disk refused.
   */
  readonly #missed = new Map<string, Waiting>();
  #timer: ReturnType<Kernel['after']> | undefined;
  #isWorking = false;

  constructor(
    kernel: Kernel,
    team: TeamState,
    fencing: Fencing,
    replica: Replica,
    isTransferPending: (ref: KeyRef) => boolean,
  ) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#replica = replica;
    this.#isTransferPending = isTransferPending;
    this.#pending = new PendingVersions(kernel, team);
    this.#sources = new VersionSources(kernel, (peer) => this.#retryMissed(peer));
    this.gathering = new VersionGathering(kernel, team, this.#sources, (source, refs) => this.#miss(source, refs));
  }

  /** Call after the roster is loaded and before any peer connects. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    for (const { ref, from } of this.#pending.start(remembered))
      this.#missed.set(nameOf(ref, from), { ref, seen: [], isNew: false, from, done: () => undefined });
  }

  peerConnected(peer: MemberId): void {
    this.#sources.resume(peer);
  }

  /** Requeues the fetches that failed for this peer. Those of an offline peer wait for its return. */
  #retryMissed(peer: MemberId): void {
    if (!this.#team.detector.isConnected(peer)) return;
    for (const [name, one] of this.#missed) {
      if (one.from !== peer || this.#replica.reserve.wasRefused(name)) continue;
      this.#missed.delete(name);
      if (!this.#waiting.has(name)) this.#wait(one);
    }
  }

  /** Handles a write that delivered a new key, or a state that follows missed writes. */
  arrived(ref: KeyRef, object: KeyObject, isNew: boolean): void {
    if (this.#waiting.size >= WAITING_MAX || !this.mayHaveHistory(ref, object) || !this.#ownsKey(ref)) return;
    // A key whose contexts show no history may still have one on its former owners.
    if (hasHistory(object) || this.#isTransferPending(ref))
      this.#wait({ ref, seen: siblingSeenContexts(object), isNew, from: undefined, done: () => undefined });
  }

  /**
   * Handles an object that a peer delivered and that is now stored. The peer may be about to drop its copy or leave.
   * @param done Called once the peer's versions are stored too, or a retry is persisted.
   */
  onDelivered(ref: KeyRef, object: KeyObject, from: MemberId, done: () => void): void {
    if (!this.#ownsKey(ref) || !this.mayHaveHistory(ref, object)) {
      done();
      return;
    }
    const finished = this.#withDeadline(from, (isComplete) => {
      if (isComplete) done();
      else this.#pending.add(from, [ref], done);
    });
    this.#take({ ref, seen: siblingSeenContexts(object) }, from, finished);
  }

  /**
   * Handles a peer's offer of versions that are missing here.
   * @param done Called once they are stored, or the attempt has failed.
   */
  offered(refs: readonly KeyRef[], from: MemberId, done: FetchDone): void {
    if (this.#sources.isPaused(from)) this.#sources.resume(from);
    this.fetch(refs, from, done);
  }

  /** Fetches the peer's versions of keys that are already stored here. */
  fetch(refs: readonly KeyRef[], from: MemberId, done: FetchDone): void {
    if (refs.length === 0) {
      done(true);
      return;
    }
    // Check that the disk is writable first, or a full disk would download the versions again with every offer.
    this.#fencing.epoch.flush((isWritable) => {
      let isComplete = isWritable;
      forEachLimit(
        isWritable ? refs : [],
        refs.length,
        (ref, next) =>
          this.#take({ ref, seen: [] }, from, (isFetched) => {
            isComplete &&= isFetched;
            next();
          }),
        () => done(isComplete),
      );
    });
  }

  #take({ ref, seen }: Omit<Arrival, 'isNew'>, from: MemberId, done: FetchDone): void {
    if (this.#ownsKey(ref)) this.#wait({ ref, seen, isNew: false, from, done });
    else done(false);
  }

  /** Wraps `done` so that it is called once, at the latest when the source has waited too long. */
  #withDeadline(peer: MemberId, done: FetchDone): FetchDone {
    const startMs = this.#kernel.now.nowMs;
    let timer: ReturnType<Kernel['after']> | undefined;
    let isDone = false;
    const finish: FetchDone = (isComplete) => {
      this.#kernel.timers.cancel(timer);
      if (!isDone) done(isComplete);
      isDone = true;
    };
    const checkDeadline = (): void => {
      const leftMs = Math.max(startMs, this.#kernel.lastProgressMs(peer)) + SOURCE_WAIT_MS - this.#kernel.now.nowMs;
      if (leftMs > 0) timer = this.#kernel.after(leftMs, checkDeadline);
      else finish(false);
    };
    checkDeadline();
    return finish;
  }

  /** In a last-writer-wins bucket, contexts do not show what was replaced. */
  mayHaveHistory({ bucket }: KeyRef, object: KeyObject): boolean {
    return this.#team.isLatestOnly(bucket)
      ? this.#team.buckets.settings(bucket).historyVersions > 0
      : hasHistory(object);
  }

  /**
   * Schedules a retry for the versions. The keys themselves are stored without waiting, since their source may never
   * return.
   */
  #miss(source: MemberId, refs: readonly KeyRef[]): void {
    if (refs.length > 0) this.#sources.retryLater(source);
    this.#pending.add(source, refs);
    for (const ref of refs) {
      const [oldest] = this.#missed.keys();
      // Evict the oldest, so that a peer that never replies cannot crowd out others.
      if (this.#missed.size >= WAITING_MAX && oldest !== undefined) this.#missed.delete(oldest);
      this.#missed.set(nameOf(ref, source), { ref, seen: [], isNew: false, from: source, done: () => undefined });
    }
  }

  #wait(one: Waiting): void {
    const name = nameOf(one.ref, one.from);
    if (this.#replica.reserve.wasRefused(name)) return one.done(false);
    const before = this.#waiting.get(name);
    const done: FetchDone = (isComplete) => {
      before?.done(isComplete);
      one.done(isComplete);
    };
    this.#missed.delete(name);
    // If the key is already queued, clear `seen`: a history that is complete for one received copy may be incomplete
    // for the other.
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

  /** Processes one source's keys at a time. Keys from writes come last, since nothing waits for them. */
  #work(): void {
    this.#isWorking = true;
    const all = [...this.#waiting.values()];
    const peer = all.find(({ from }) => from !== undefined)?.from;
    const batch = all.filter(({ from }) => from === peer).slice(0, KEYS_IN_FETCH);
    for (const { ref } of batch) this.#waiting.delete(nameOf(ref, peer));
    const { readEpoch } = this.#fencing.epoch;
    this.gathering.gather(
      batch.filter(({ ref }) => this.#ownsKey(ref)),
      peer,
      (found, left, small) => {
        for (const one of batch) if (left.has(one.ref.id)) this.#wait(one);
        const keep = ({ ref, done }: Waiting, next: () => void): void =>
          this.#replica.keepVersions(ref, found.get(ref.id) ?? [], readEpoch, (result) => {
            const isKept = result.ok;
            if (!result.ok && result.isReserve) this.#replica.reserve.noteRefused(nameOf(ref, peer));
            if (!isKept && peer !== undefined) this.#miss(peer, [ref]);
            const isComplete = isKept && !this.#missed.has(nameOf(ref, peer));
            if (isComplete && peer !== undefined) this.#pending.remove({ ref, from: peer });
            done(isComplete);
            next();
          });
        const gathered = batch.filter(({ ref }) => !left.has(ref.id));
        const together = gathered.filter(({ ref }) => small.has(ref.id));
        const others = gathered.filter(({ ref }) => !small.has(ref.id));
        // Commits that start together share a sync, but each holds its object in memory.
        forEachLimit(together, KEYS_IN_FETCH, keep, () =>
          forEachLimit(others, OBJECTS_AT_ONCE, keep, () => {
            this.#isWorking = false;
            if (this.#waiting.size > 0) this.#workLater(0);
          }),
        );
      },
    );
  }

  #ownsKey({ bucket, partition }: KeyRef): boolean {
    const { isCopyOnly, self, buckets } = this.#team;
    return isCopyOnly || this.#team.holdersOf(partition, buckets.settings(bucket).n).includes(self);
  }
}

export const siblingSeenContexts = ({ siblings }: KeyObject): readonly CausalContext[] =>
  siblings.map(({ seen }) => seen);
const nameOf = ({ id }: KeyRef, from: MemberId | undefined): string => `${from ?? ''} ${id}`;
