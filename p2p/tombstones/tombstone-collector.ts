/**
 * Collects tombstones: the first primary of a deleted key proposes it, once it has had the deletion
 * for `reapAfterDays` and for as long as the bucket keeps history, by its own calendar.
 *
 *     notes of deletions, a page at a time ──► old enough, and ours to propose
 *        └─ hold ──► everybody agrees ── quiet ── seal ──► everybody agrees ──► drop: others, then here
 *
 * Everybody is every member of the team, not the owners alone: stand-ins, former owners and hints
 * may be anywhere. Who is away does not agree, so nothing goes while a member is away for months,
 * and it finds the deletion when it comes back. A drop that reaches only some is undone by the next
 * exchange, and begun again.
 *
 * The pause is not for safety, which `fencing/collection-epoch.ts` gives at any pause: it lets what is under way end,
 * so that the minimum epoch refuses none of it.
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
import type { Consent, ReapQuestion, CollectionVotes } from './collection-votes.ts';
import { teamOf } from './collection-votes.ts';

/** Notes looked at in one step: names and times, no values. */
const PAGE = 256;
const READS_AT_ONCE = 16;
const DROP_TRIES = 3;
/** Others measure the pause by their own clocks. */
const CLOCKS_DIFFER = 1.001;

export interface CollectionSnapshot {
  /** Deletions old enough that this member is to propose, at the last look. */
  readonly waiting: number;
  /** Keys whose deletion was collected here since the start. */
  readonly reaped: number;
  /** Members that did not agree, or are away. */
  readonly blockedBy: readonly MemberId[];
}

type Keys = ReapQuestion['keys'];

export class TombstoneCollector {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #votes: CollectionVotes;
  #waiting = 0;
  #blockedBy: readonly MemberId[] = [];
  /** The highest epoch that anybody told of. */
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

  /** Everybody who has to agree, beside this member. */
  others(): readonly MemberId[] {
    return this.#team.peers();
  }

  /** Page by page through all notes; proposes what fits one question. */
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
    const away = refs.length === 0 ? [] : this.others().filter((member) => this.#team.liveness(member) !== 'alive');
    if (refs.length === 0 || away.length > 0) {
      this.#blockedBy = away;
      done();
      return;
    }
    // Two proposers that met in one epoch do not meet again.
    const pauseMs = this.#kernel.random.uint32() % this.#kernel.config.reapIntervalMs;
    this.#describe(refs, (keys) => this.#kernel.after(pauseMs, () => this.#begin(keys, done)));
  }

  #begin(keys: Keys, done: () => void): void {
    this.#highest = Math.max(this.#highest, this.#fencing.epoch.highest);
    // Nobody would read a later one.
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

  /** The present state of each key; those that are no longer deletions are left out. */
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
        this.#ask(member, phase, epoch, keys, (consent = []) => {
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

  /** Here last, and only what has gone from all others: as long as it is here, it is begun again. */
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
        this.#ask(member, 'drop', epoch, keys, (consent) => {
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
        if (silent.length === 0) this.#ask(this.#team.self, 'drop', epoch, left, done);
        else if (tries > 1) this.#drop(epoch, left, done, silent, tries - 1);
        else done();
      },
    );
  }

  /** `undefined` = no answer. */
  #ask(
    member: MemberId,
    phase: ReapQuestion['phase'],
    epoch: number,
    keys: Keys,
    done: (consent: Consent | undefined) => void,
  ): void {
    const { readEpoch, minEpoch } = this.#fencing.epoch;
    const question: ReapQuestion = { phase, epoch, keys, readEpoch, minEpoch, team: teamOf(this.#team) };
    if (member === this.#team.self) {
      this.#votes.answer(member, question, done);
      return;
    }
    if (phase === 'seal') this.#fencing.epoch.proofs.show(member, 'bulk');
    requestWithRetry(this.#kernel, member, { kind: 'reap', ...question }, (reply) => {
      const answer = reply?.kind === 'reap-reply' ? reply : undefined;
      this.#highest = Math.max(this.#highest, answer?.highest ?? 0);
      done(answer?.agreed);
    });
  }
}
