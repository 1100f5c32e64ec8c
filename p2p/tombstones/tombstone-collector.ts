/**
 * Collects tombstones. A deleted key's first primary proposes it once the tombstone is older than both `reapAfterDays`
 * and the bucket's history period, by the local calendar.
 *
 *     scan deletion marks ──► old enough, and ours to propose
 *        └─ hold ──► all agree ── pause ── seal ──► all agree ──► drop: peers first, then here
 *
 * Every member votes, not just the owners, because fallbacks, former owners and hints can be anywhere. An offline
 * member blocks collection, even for months, and so still finds the tombstone when it returns. A drop that reaches only
 * some members is undone by anti-entropy and proposed again.
 *
 * Safety comes from `fencing/collection-epoch.ts`, not from the pause. The pause only lets requests in flight finish,
 * so that the new minimum epoch rejects none of them.
 */
import { EPOCH_MAX } from '../bounds.ts';
import { clockHash } from '../causality/object-codec.ts';
import { latestStamp } from '../causality/stamp.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { DeletionNote } from '../ports.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { KEYS_IN_REAP } from '../wire/limits.ts';
import type { Consent, CollectionProposal, CollectionVotes } from './collection-votes.ts';
import { memberListHash } from './collection-votes.ts';

/** Deletion marks scanned per step. They contain no values. */
const PAGE = 256;
const READS_AT_ONCE = 16;
const DROP_TRIES = 3;
/** Margin for clock drift, since peers measure the pause on their own clocks. */
const CLOCKS_DIFFER = 1.001;

/** A member that nobody has seen for so long that it holds up collection. */
export interface LongAbsence {
  readonly member: MemberId;
  readonly name: string;
  readonly days: number;
}

export interface CollectionSnapshot {
  /** Expired tombstones that this member must propose, as of the last scan. */
  readonly waiting: number;
  /** Tombstones collected here since startup. */
  readonly reaped: number;
  /** Members that did not agree, or are offline. */
  readonly blockedBy: readonly MemberId[];
  readonly absent?: readonly LongAbsence[];
}

type Keys = CollectionProposal['keys'];

export class TombstoneCollector {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #votes: CollectionVotes;
  #waiting = 0;
  #blockedBy: readonly MemberId[] = [];
  /** Highest epoch reported by any peer. */
  #highest = 0;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, votes: CollectionVotes) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#votes = votes;
  }

  start(): void {
    this.#kernel.after(this.#kernel.config.reapIntervalMs, () => this.#walk(undefined, [], 0));
  }

  snapshot(): CollectionSnapshot {
    return { waiting: this.#waiting, reaped: this.#votes.reaped, blockedBy: this.#blockedBy };
  }

  /** The peers that must agree. */
  others(): readonly MemberId[] {
    return this.#team.peers();
  }

  /** Scans all deletion marks, then proposes as many as fit in one request. */
  #walk(afterId: string | undefined, due: readonly KeyRef[], waiting: number): void {
    this.#kernel.query({ kind: 'deletions', afterId, limit: PAGE }, (answer) => {
      if (answer?.kind !== 'deletions') {
        this.start();
        return;
      }
      const { notes } = answer;
      const found = notes
        .filter((note) => this.#isDue(note))
        .map(({ bucket, key }) => this.#team.keyRef(bucket, key))
        .filter((ref) => this.#isOurs(ref));
      const all = [...due, ...found].slice(0, KEYS_IN_REAP);
      const last = notes.at(-1);
      if (last !== undefined && notes.length === PAGE) {
        this.#kernel.after(this.#kernel.config.historySweepIntervalMs, () =>
          this.#walk(`${last.bucket}\0${last.key}`, all, waiting + found.length),
        );
        return;
      }
      this.#waiting = waiting + found.length;
      this.#propose(all, () => this.start());
    });
  }

  #isDue({ bucket, notedAt }: DeletionNote): boolean {
    const { reapAfterDays, dayMs } = this.#kernel.config;
    const days = Math.max(reapAfterDays, this.#team.buckets.settings(bucket).historyDays);
    return this.#kernel.calendar.earliestMs - notedAt >= days * dayMs;
  }

  #isOurs({ bucket, partition }: KeyRef): boolean {
    const { n } = this.#team.buckets.settings(bucket);
    return this.#team.placement.preferenceList(partition, n).primaries[0] === this.#team.self;
  }

  #propose(refs: readonly KeyRef[], done: () => void): void {
    const away = this.others().filter((member) => this.#team.liveness(member) !== 'alive');
    const offline = refs.length === 0 ? [] : [...away, ...this.#team.handingOver()];
    if (refs.length === 0 || offline.length > 0) {
      this.#blockedBy = offline;
      done();
      return;
    }
    // Random jitter keeps two proposers from colliding repeatedly.
    const pauseMs = this.#kernel.random.uint32() % this.#kernel.config.reapIntervalMs;
    this.#describe(refs, (keys) => this.#kernel.after(pauseMs, () => this.#begin(keys, done)));
  }

  #begin(keys: Keys, done: () => void): void {
    this.#highest = Math.max(this.#highest, this.#fencing.epoch.highest);
    // Decoders reject higher epochs.
    if (this.#highest >= EPOCH_MAX) return done();
    this.#highest += 1;
    const epoch = this.#highest;
    this.askAll('hold', epoch, keys, (held) => {
      if (held.length === 0) {
        done();
        return;
      }
      this.#kernel.after(this.#kernel.config.reapQuietMs * CLOCKS_DIFFER, () =>
        this.askAll('seal', epoch, held, (sealed) => this.#drop(epoch, sealed, done)),
      );
    });
  }

  /** Reads each key's current state, and skips keys that are no longer deleted. */
  #describe(refs: readonly KeyRef[], done: (keys: Keys) => void): void {
    const keys: Keys[number][] = [];
    forEachLimit(
      refs,
      READS_AT_ONCE,
      (ref, next) => {
        this.#kernel.read(ref, (bytes) => {
          const object = bytes && decodeStored(bytes);
          const isDeleted = object !== undefined && object.siblings.every(({ value }) => value === undefined);
          if (isDeleted)
            keys.push({
              bucket: ref.bucket,
              key: ref.key,
              hash: clockHash(ref, object),
              stamp: latestStamp(object.siblings),
            });
          next();
        });
      },
      () => done(keys),
    );
  }

  /** Calls back with the keys that this member and all others agree to. */
  askAll(phase: 'hold' | 'seal', epoch: number, keys: Keys, done: (agreed: Keys) => void): void {
    if (keys.length === 0) {
      done([]);
      return;
    }
    let agreed = new Set(keys.keys());
    const refusing: MemberId[] = [];
    const members = [this.#team.self, ...this.others()];
    forEachLimit(
      members,
      members.length,
      (member, next) => {
        this.#requestVote(member, phase, epoch, keys, (consent = []) => {
          if (consent.length === 0) refusing.push(member);
          agreed = new Set(consent.filter((number) => agreed.has(number)));
          next();
        });
      },
      () => {
        this.#blockedBy = refusing.filter((member) => member !== this.#team.self);
        done(keys.filter((_, number) => agreed.has(number)));
      },
    );
  }

  /**
   * Drops the tombstones on peers first, then locally only those that every peer dropped. A tombstone that remains here
   * is proposed again.
   */
  #drop(epoch: number, keys: Keys, done: () => void, asked = this.others(), tries = DROP_TRIES): void {
    if (keys.length === 0) {
      done();
      return;
    }
    const silent: MemberId[] = [];
    const keeping: MemberId[] = [];
    let gone = new Set(keys.keys());
    forEachLimit(
      asked,
      Math.max(1, asked.length),
      (member, next) => {
        this.#requestVote(member, 'drop', epoch, keys, (consent) => {
          if (consent === undefined) silent.push(member);
          else {
            if (consent.length < keys.length) keeping.push(member);
            gone = new Set(consent.filter((number) => gone.has(number)));
          }
          next();
        });
      },
      () => {
        this.#blockedBy = [...silent, ...keeping];
        const left = keys.filter((_, number) => gone.has(number));
        if (silent.length === 0) this.#requestVote(this.#team.self, 'drop', epoch, left, done);
        else if (tries > 1) this.#drop(epoch, left, done, silent, tries - 1);
        else done();
      },
    );
  }

  /** Yields `undefined` if there is no reply. */
  #requestVote(
    member: MemberId,
    phase: CollectionProposal['phase'],
    epoch: number,
    keys: Keys,
    done: (consent: Consent | undefined) => void,
  ): void {
    const { readEpoch, minEpoch } = this.#fencing.epoch;
    const proposal: CollectionProposal = { phase, epoch, keys, readEpoch, minEpoch, team: memberListHash(this.#team) };
    if (member === this.#team.self) {
      this.#votes.answer(member, proposal, done);
      return;
    }
    if (phase === 'seal') this.#fencing.epoch.proofs.sendAll(member, 'bulk');
    requestWithRetry(this.#kernel, member, { kind: 'reap', ...proposal }, (reply) => {
      const answer = reply?.kind === 'reap-reply' ? reply : undefined;
      this.#highest = Math.max(this.#highest, answer?.highest ?? 0);
      done(answer?.agreed);
    });
  }
}
