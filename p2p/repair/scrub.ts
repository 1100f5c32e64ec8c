/**
 * Continuously verifies every record, a page at a time, like the scrubs of Cassandra and ZFS. Otherwise damage could go
 * unnoticed for years, until the other copies were damaged too.
 *
 *     page ── damaged records ───────────────► corruption repair: fetched from other owners
 *          ── intact records, no index row ──► index rows rewritten
 *          ── mismatched leaves ─────────────► recounted, so that anti-entropy sees what is missing
 *
 * Peers drop their copies based on our leaves. After a loss, partitions are therefore checked before they are compared.
 *
 * Progress survives restarts, so a laptop that runs an hour a day also completes a pass. During foreground activity the
 * scrub runs at a quarter of its speed.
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

/** Records checked per step. */
const PAGE = 64;
/** Slowdown factor during foreground activity. */
const BUSY_SLOWDOWN = 4;
/** Pages between checkpoints, and thus the most that a restart repeats. */
const CHECKPOINT_EVERY = 60;
export const SCRUB_ROW = 'self/scrub';
/** Sentinels for the stored finish time: no scrub has finished yet, or none since rows were lost. */
const [NEVER, LOST] = [-1, -2];

export interface ScrubParts {
  readonly replica: Replica;
  readonly corruptionRepair: CorruptionRepair;
  readonly trees: MerkleTrees;
}

export class Scrub {
  /** Wall time (ms) at which the last full scrub finished, if any has. */
  finishedMs: number | undefined;
  /** Records checked since startup. */
  records = 0;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: ScrubParts;
  #place: LeafPlace | undefined;
  #pages = 0;
  #foreground = 0;
  #timer: ReturnType<Kernel['after']> | undefined;
  /** A scan query is in flight. */
  #isScanning = false;
  /** Rows were lost while that query was in flight. */
  #isOutdated = false;
  /** After a loss, the partitions already checked for an exchange. `undefined` if there is no unresolved loss. */
  #checked: Set<PartitionId> | undefined;
  /** The first is in progress. */
  readonly #checks: (() => void)[] = [];

  constructor(kernel: Kernel, team: TeamState, parts: ScrubParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const row = remembered.find(({ name }) => name === SCRUB_ROW);
    if (row !== undefined) this.#restore(row.bytes);
    if (this.#kernel.identity.hasLost ?? false) {
      this.restart();
      return;
    }
    const { scrubIntervalMs, scrubPauseMs } = this.#kernel.config;
    const elapsedMs = this.#kernel.now.wallMs - (this.finishedMs ?? -Infinity);
    const isDue = this.#place !== undefined || elapsedMs < 0 || elapsedMs >= scrubPauseMs;
    this.#later(isDue ? scrubIntervalMs : scrubPauseMs - elapsedMs);
  }

  /**
   * Restarts the scrub from the beginning to find lost rows. The restart is persisted, since a scrub may outlast the
   * process.
   */
  restart(): void {
    [this.#place, this.finishedMs] = [undefined, undefined];
    this.#checked = new Set();
    this.#checkpoint();
    if (this.#isScanning) this.#isOutdated = true;
    else this.#later(this.#kernel.config.scrubIntervalMs);
  }

  /**
   * Makes these partitions' leaves match their records.
   * @param done `isVerified` is false if the scan or the correcting commit failed.
   */
  check(partitions: readonly PartitionId[], done: (isVerified: boolean) => void): void {
    if (this.#checked === undefined) return done(true);
    // Run checks in sequence, so that a later check can skip the partitions that an earlier one verified.
    this.#checks.push(
      this.#kernel.reservations.held(() => {
        this.#checkAll(partitions, (isVerified) => {
          this.#checks.shift();
          done(isVerified);
          this.#checks[0]?.();
        });
      }),
    );
    if (this.#checks.length === 1) this.#checks[0]?.();
  }

  #checkAll(partitions: readonly PartitionId[], done: (isVerified: boolean) => void): void {
    const checked = this.#checked;
    let isVerified = true;
    forEachLimit(
      partitions,
      1,
      (partition, next) => {
        if (checked === undefined || checked.has(partition) || !isVerified) return next();
        this.#check({ partition, leaf: 0 }, checked, (isChecked) => {
          isVerified = isChecked;
          next();
        });
      },
      // A loss during the check could affect any of the partitions.
      () => done(isVerified && (checked === this.#checked || this.#checked === undefined)),
    );
  }

  #check(from: LeafPlace, checked: Set<PartitionId>, done: (isChecked: boolean) => void): void {
    this.#kernel.query({ kind: 'scan', from, recordsMax: PAGE }, (answer) => {
      if (answer?.kind !== 'scan') return done(false);
      this.#repair(answer, (isCounted) => {
        if (!isCounted) return done(false);
        if (answer.next?.partition === from.partition) return this.#check(answer.next, checked, done);
        // A page may extend into later partitions, or through all of them in a small store.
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
    if (isBusy) this.#timer = this.#kernel.after((BUSY_SLOWDOWN - 1) * config.scrubIntervalMs, () => this.#page());
    else this.#page();
  }

  #page(): void {
    const { scrubIntervalMs, scrubPauseMs } = this.#kernel.config;
    this.#isScanning = true;
    this.#kernel.query({ kind: 'scan', from: this.#place, recordsMax: PAGE }, (answer) => {
      const isOutdated = this.#isOutdated;
      [this.#isScanning, this.#isOutdated] = [false, false];
      if (answer?.kind !== 'scan') {
        this.#later(scrubIntervalMs);
        return;
      }
      this.records += answer.records;
      this.#pages += 1;
      this.#repair(answer, () => undefined);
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
      if (answer.next === undefined || this.#pages % CHECKPOINT_EVERY === 0) this.#checkpoint();
      this.#later(answer.next === undefined ? scrubPauseMs : scrubIntervalMs);
    });
  }

  /** @param counted Receives whether the leaves are now correct. They are not if the disk refuses writes. */
  #repair({ damaged, unlisted, miscounted }: ScanPage, counted: (isCounted: boolean) => void): void {
    for (const ref of damaged) if (this.#matchesPosition(ref)) this.#parts.corruptionRepair.found(ref);
    for (const ref of unlisted) if (this.#matchesPosition(ref)) this.#list(ref);
    if (miscounted.length === 0) return counted(true);
    const batch = miscounted.map(({ partition, leaf }): Mutation => ({ kind: 'recount', partition, leaf }));
    this.#kernel.commit(batch, ({ ok }) => {
      for (const leaf of miscounted) this.#parts.trees.changed(leaf);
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

  /** Whether the key's name matches its position. A damaged name denotes no key, or the wrong one. */
  #matchesPosition({ bucket, key, partition, leaf }: KeyRef): boolean {
    const ref = this.#team.keyRef(bucket, key);
    return ref.partition === partition && ref.leaf === leaf;
  }

  /** Persists the scrub's position. */
  #checkpoint(): void {
    const { partition = 0, leaf = 0 } = this.#place ?? {};
    const bytes = new ByteWriter()
      .u8(this.#place === undefined ? 0 : 1)
      .varint(partition)
      .varint(leaf)
      .f64(this.finishedMs ?? (this.#checked === undefined ? NEVER : LOST))
      .finish();
    this.#kernel.commit([{ kind: 'meta', name: SCRUB_ROW, bytes }], () => undefined);
  }

  #restore(bytes: Uint8Array): void {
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
