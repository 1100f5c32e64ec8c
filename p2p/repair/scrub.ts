/**
 * Looks at every record again and again, a page at a time, because nobody may read a damaged one
 * for years (Cassandra's scrub, ZFS's): by then the other copies may be damaged too.
 *
 *     page ── damaged records ──────────────► corruption repair: fetched from their other owners
 *          ── good ones without index row ──► their rows are written anew
 *          ── leaves that count otherwise ──► counted anew; an exchange then sees what is lacking
 *
 * Others give their copies up on the word of the leaves. So after a loss, partitions that somebody compares are looked at first.
 *
 * Where it is and when it was through outlive a restart, so a laptop that is switched on for an hour
 * a day gets through as well. While people's requests come in, it goes at a quarter of its pace.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { LeafPlace, Mutation, ScanPage } from '../ports.ts';
import type { Replica } from '../replica/replica.ts';
import type { KeyRef, PartitionId } from '../types.ts';
import type { CorruptionRepair } from './corruption-repair.ts';
import type { MerkleTrees } from './merkle-trees.ts';

/** Records looked at in one step. */
const PAGE = 64;
/** The pace is divided by this while requests come in. */
const MAKES_WAY = 4;
/** Pages between two notes of the place: what a restart looks at again at most. */
const NOTED_EVERY = 60;
export const SCRUB_ROW = 'self/scrub';
/** In the place of a time: no pass has ended yet, or none since rows were lost. */
const [NEVER, LOST] = [-1, -2];

export interface ScrubParts {
  readonly replica: Replica;
  readonly corruptionRepair: CorruptionRepair;
  readonly trees: MerkleTrees;
}

export class Scrub {
  /** Wall ms at which all records had been looked at last; `undefined` = not yet. */
  finishedMs: number | undefined;
  /** Looked at since the start of this member. */
  records = 0;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: ScrubParts;
  #place: LeafPlace | undefined;
  #pages = 0;
  #foreground = 0;
  #timer: ReturnType<Kernel['after']> | undefined;
  /** A page is awaited. */
  #isLooking = false;
  /** Rows were lost since it was asked for. */
  #isOutdated = false;
  /** Partitions that were looked at for somebody who compares them, while rows may be lost; `undefined` = none are. */
  #checked: Set<PartitionId> | undefined;
  /** The first is under way. */
  readonly #checks: (() => void)[] = [];

  constructor(kernel: Kernel, team: TeamState, parts: ScrubParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const row = remembered.find(({ name }) => name === SCRUB_ROW);
    if (row !== undefined) this.#recall(row.bytes);
    if (this.#kernel.identity.hasLost ?? false) {
      this.beginAnew();
      return;
    }
    const { scrubIntervalMs, scrubRestMs } = this.#kernel.config;
    const rested = this.#kernel.now.wallMs - (this.finishedMs ?? -Infinity);
    const isDue = this.#place !== undefined || rested < 0 || rested >= scrubRestMs;
    this.#later(isDue ? scrubIntervalMs : scrubRestMs - rested);
  }

  /** Rows were lost: one pass finds which. Noted, because this run may not live to see its end. */
  beginAnew(): void {
    [this.#place, this.finishedMs] = [undefined, undefined];
    this.#checked = new Set();
    this.#note();
    if (this.#isLooking) this.#isOutdated = true;
    else this.#later(this.#kernel.config.scrubIntervalMs);
  }

  /** Lets the leaves of these partitions count what is there. @param done `isSure`: false if the disk did not say, or takes no writes. */
  check(partitions: readonly PartitionId[], done: (isSure: boolean) => void): void {
    if (this.#checked === undefined) return done(true);
    // One after another: who asks again, or beside others, finds most of it looked at.
    this.#checks.push(
      this.#kernel.reservations.held(() => {
        this.#checkAll(partitions, (isSure) => {
          this.#checks.shift();
          done(isSure);
          this.#checks[0]?.();
        });
      }),
    );
    if (this.#checks.length === 1) this.#checks[0]?.();
  }

  #checkAll(partitions: readonly PartitionId[], done: (isSure: boolean) => void): void {
    const checked = this.#checked;
    let isSure = true;
    forEachLimit(
      partitions,
      1,
      (partition, next) => {
        if (checked === undefined || checked.has(partition) || !isSure) return next();
        this.#check({ partition, leaf: 0 }, checked, (isChecked) => {
          isSure = isChecked;
          next();
        });
      },
      // What is lost meanwhile may be in any of them.
      () => done(isSure && (checked === this.#checked || this.#checked === undefined)),
    );
  }

  #check(from: LeafPlace, checked: Set<PartitionId>, done: (isChecked: boolean) => void): void {
    this.#kernel.query({ kind: 'scan', from, recordsMax: PAGE }, (answer) => {
      if (answer?.kind !== 'scan') return done(false);
      this.#mend(answer, (isCounted) => {
        if (!isCounted) return done(false);
        if (answer.next?.partition === from.partition) return this.#check(answer.next, checked, done);
        // A page goes on into the next partitions, and in a small store through all of them.
        const end = answer.next?.partition ?? this.#team.partitions;
        for (let partition = from.partition; partition < end; partition += 1) checked.add(partition);
        done(true);
      });
    });
  }

  #later(delayMs: number): void {
    if (this.#timer !== undefined) this.#kernel.timers.cancel(this.#timer);
    this.#timer = this.#kernel.after(delayMs, () => this.#turn());
  }

  #turn(): void {
    const { foreground, config } = this.#kernel;
    const isBusy = foreground !== this.#foreground;
    this.#foreground = foreground;
    if (isBusy) this.#timer = this.#kernel.after((MAKES_WAY - 1) * config.scrubIntervalMs, () => this.#page());
    else this.#page();
  }

  #page(): void {
    const { scrubIntervalMs, scrubRestMs } = this.#kernel.config;
    this.#isLooking = true;
    this.#kernel.query({ kind: 'scan', from: this.#place, recordsMax: PAGE }, (answer) => {
      const isOutdated = this.#isOutdated;
      [this.#isLooking, this.#isOutdated] = [false, false];
      if (answer?.kind !== 'scan') {
        this.#later(scrubIntervalMs);
        return;
      }
      this.records += answer.records;
      this.#pages += 1;
      this.#mend(answer, () => undefined);
      if (isOutdated) {
        this.#later(scrubIntervalMs);
        return;
      }
      this.#place = answer.next;
      if (answer.next === undefined) {
        this.finishedMs = this.#kernel.now.wallMs;
        this.#checked = undefined;
        this.#kernel.emit({ kind: 'trace', event: { kind: 'scrubbed', records: this.records } });
      }
      if (answer.next === undefined || this.#pages % NOTED_EVERY === 0) this.#note();
      this.#later(answer.next === undefined ? scrubRestMs : scrubIntervalMs);
    });
  }

  /** @param counted Whether the leaves count what is there: a disk that takes no writes leaves them as they are. */
  #mend({ damaged, unlisted, miscounted }: ScanPage, counted: (isCounted: boolean) => void): void {
    for (const ref of damaged) if (this.#isWhole(ref)) this.#parts.corruptionRepair.found(ref);
    for (const ref of unlisted) if (this.#isWhole(ref)) this.#list(ref);
    if (miscounted.length === 0) return counted(true);
    const batch = miscounted.map(({ partition, leaf }): Mutation => ({ kind: 'recount', partition, leaf }));
    this.#kernel.commit(batch, ({ ok }) => {
      for (const { partition } of miscounted) this.#parts.trees.changed(partition);
      counted(ok);
    });
  }

  #list(ref: KeyRef): void {
    this.#parts.replica.mutate({
      ref,
      onDamage: 'fail',
      change: (object) => ({ object, also: 'rows', hintTargets: [] }),
      done: () => undefined,
    });
  }

  /** A name that is damaged itself names no key, or another one. */
  #isWhole({ bucket, key, partition, leaf }: KeyRef): boolean {
    const ref = this.#team.keyRef(bucket, key);
    return ref.partition === partition && ref.leaf === leaf;
  }

  /** @see NOTED_EVERY */
  #note(): void {
    const { partition = 0, leaf = 0 } = this.#place ?? {};
    const bytes = new ByteWriter()
      .u8(this.#place === undefined ? 0 : 1)
      .varint(partition)
      .varint(leaf)
      .f64(this.finishedMs ?? (this.#checked === undefined ? NEVER : LOST))
      .finish();
    this.#kernel.commit([{ kind: 'meta', name: SCRUB_ROW, bytes }], () => undefined);
  }

  #recall(bytes: Uint8Array): void {
    try {
      const reader = new ByteReader(bytes);
      const [isUnderWay, partition, leaf, finishedMs] = [reader.flag(), reader.varint(), reader.varint(), reader.f64()];
      reader.end();
      this.#place = isUnderWay ? { partition, leaf } : undefined;
      this.finishedMs = finishedMs < 0 ? undefined : finishedMs;
      if (finishedMs === LOST) this.#checked = new Set();
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
    }
  }
}
