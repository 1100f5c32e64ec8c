/**
 * Runs a plan in six phases:
 *
 *     safety     run the operations and faults, checking the invariants that must always hold
 *     progress   in some runs, heal all but one direction and check that requests still succeed
 *     liveness   heal everything; the team must converge within a bound of virtual time
 *     judgement  read every key on every member: nothing is lost, revived or left in flight
 *     background surplus copies go; in some runs, repair and handoff must also end under steady writes
 *     deaths     in some runs, members die and are never removed; their copies must return
 */
import { keyRef } from '../../p2p/ring/position.ts';
import type { KeyRef } from '../../p2p/types.ts';
import { Forgers } from './access/forgers.ts';
import { Grants } from './access/grants.ts';
import { judgeAccess } from './access/judge.ts';
import { decoded } from './checkers/decoded.ts';
import { checkKept, findOtherAccess } from './checkers/access.ts';
import { checkAcknowledged } from './checkers/acknowledged.ts';
import { checkAnnounced } from './checkers/announced.ts';
import { checkBackgroundWork, checkSurplusGoes } from './checkers/background.ts';
import { watchBases } from './checkers/bases.ts';
import { Bounds, checkAtRest } from './checkers/bounds.ts';
import { Closing } from './checkers/closing.ts';
import { SafeToClose } from './checkers/safe-to-close.ts';
import { findUnconfirmed } from './checkers/confirmed.ts';
import { findDifference } from './checkers/convergence.ts';
import { checkNotice } from './checkers/copies.ts';
import { checkReading } from './checkers/corruption.ts';
import { checkDeaths } from './checkers/deaths.ts';
import { checkDeletions, Deletions } from './checkers/deletions.ts';
import { watchDeparture } from './checkers/departures.ts';
import { Drops } from './checkers/drops.ts';
import { checkNoticeUnforged, checkStoredUnforged } from './checkers/forged.ts';
import { findForgotten } from './checkers/kept.ts';
import { checkLooks } from './checkers/looks.ts';
import { checkProgressUnderCut, Progress } from './checkers/progress.ts';
import { checkMerged, findUnmerged } from './checkers/merged.ts';
import type { Shown } from './checkers/shown.ts';
import { checkSiblings } from './checkers/siblings.ts';
import { ArchiveRestorer } from './clients/archive-restorer.ts';
import { churn } from './world/churn.ts';
import { Clients } from './clients/clients.ts';
import { Faults } from './world/faults.ts';
import { Goings } from './world/goings.ts';
import type { WriteRecord } from './checkers/history.ts';
import { History } from './checkers/history.ts';
import type { SimMember } from './world/member.ts';
import { Merging } from './clients/merging.ts';
import { Simulator } from './world/simulator.ts';
import type { Plan, Step } from './plans/step.ts';
import type { Tamper } from './mutants/tamper.ts';
import type { TraceMode } from './world/trace.ts';
import { demand, Violation } from './checkers/violation.ts';
import { writeKind } from '../../p2p/write-id.ts';

/** Limit on the virtual time from healing until all primaries hold the same bytes and no hint is left. */
const CONVERGED_WITHIN_MS = 120_000;
/** Members scan for missed conflicts every ten minutes. */
const MERGED_WITHIN_MS = 11 * 60_000;
const LOOK_EVERY_MS = 500;
/** Time for requests that are in flight when the faults end to finish, since they may still write. */
const ENDING_MS = 8_000;
const READING_MS = 6_000;
/** Fewer than the requests that a member admits. Only large runs have more keys. */
const READS_AT_ONCE = 200;

export interface RunResult {
  readonly violation: Violation | undefined;
  /** A hash of the trace. Identical runs have the same hash. */
  readonly hash: number;
  readonly steps: number;
  readonly writes: number;
  /** How many of the writes were auto-merges. */
  readonly merges: number;
  /** The number of keys whose tombstone was collected. */
  readonly reaped: number;
  /** Virtual ms from healing to convergence. */
  readonly convergedMs: number;
  readonly virtualMs: number;
  /** The number of requests that were required to succeed. */
  readonly demanded: number;
  readonly peaks: Bounds['peaks'];
  /** The last lines of the trace, if it was kept. */
  readonly tail: string;
}

/** A simulated team with all its checkers. */
export class Run {
  readonly sim: Simulator;
  readonly history = new History(
    (keyId, dot, byMs) => this.sim.isForgotten(keyId, dot, byMs),
    (process) => this.sim.isProcessBehind(process),
    () => this.sim.queue.nowMs,
  );
  readonly faults: Faults;
  readonly grants: Grants;
  readonly forgers: Forgers;
  readonly goings: Goings;
  readonly clients: Clients;
  readonly bounds: Bounds;
  readonly progress: Progress;
  readonly merging: Merging;
  convergedMs = 0;
  /** The number of requests for the keys under Merkle leaves. */
  keyComparisons = 0;
  readonly #deletions = new Deletions(this.history);
  readonly #drops = new Drops();
  readonly #closing: Closing;
  readonly #safeToClose: SafeToClose;
  readonly #archiveRestorer: ArchiveRestorer;

  constructor(options: Plan['options'], tamper: Tamper = {}, mode: TraceMode = 'off') {
    const { history } = this;
    this.sim = new Simulator(
      options,
      {
        object: (process, ref, bytes, isHint) => {
          const object = decoded(bytes);
          checkStoredUnforged(process, ref, object);
          history.durable(process, ref, object);
          if (!isHint) this.#drops.durable(process, ref, object, this.sim.queue.nowMs);
          // A reader's copy may lag behind a collection, and reverts to the team's state where it kept a change.
          if (this.sim.process(process)?.team?.isCopyOnly === true) this.#deletions.lost(process, undefined);
          else if (!isHint) this.#deletions.durable(process, ref, object);
        },
        loss: (process, keyId) => {
          this.#deletions.lost(process, keyId);
          this.#closing.lost(process, keyId);
        },
        drop: (process, keyId) => {
          // A write that was under way at a demotion may be acknowledged after its key was kept and dropped.
          if (this.sim.process(process)?.team?.isCopyOnly !== true) history.gaveUp(process, keyId);
          this.#deletions.lost(process, keyId);
        },
        takenAway: (keyId, known, isElsewhere) => history.takenAway(keyId, known, isElsewhere),
        aside: (process, records) => this.#archiveRestorer.offered(process, records),
        notice: (process, notice) => {
          checkNoticeUnforged(process, notice);
          if (notice.kind === 'members') this.forgers.stirred(process);
          this.merging.noticed(process, notice);
          if (notice.kind === 'copies')
            checkNotice(history, keyRef(notice.bucket, notice.key, options.partitions), notice);
        },
        sent: (process, to, message) => {
          if (message.kind === 'tree-entries') this.keyComparisons += 1;
          this.forgers.sent(process, to, message);
        },
        retiring: (member) => this.#checkKept(member),
        started: (process) => {
          this.merging.started(process);
          this.#safeToClose.started(process);
          checkAnnounced(this.sim, process);
          this.#drops.watch(this.sim, process);
          watchDeparture(this.sim, history, process);
          watchBases(this.sim, process);
        },
        stepped: (process, effects) => this.bounds.stepped(process, effects),
      },
      tamper,
      mode,
    );
    this.merging = new Merging(this.sim, history, tamper);
    this.faults = new Faults(this.sim);
    this.grants = new Grants(this.sim, () => this.faults.noticeChange());
    this.forgers = new Forgers(this.sim, history, this.grants.forgers);
    this.goings = new Goings(this.sim, this.grants);
    this.progress = new Progress(this.sim, this.faults);
    this.clients = new Clients(this.sim, history, this.progress);
    this.bounds = new Bounds(this.sim);
    this.#closing = new Closing(this.sim, history);
    this.#safeToClose = new SafeToClose(this.sim, history);
    this.#archiveRestorer = new ArchiveRestorer(this.sim, history);
  }

  /** Starts all members and the periodic checkers. */
  start(): void {
    this.sim.startAll();
    this.bounds.start();
    this.#closing.start();
    this.#safeToClose.start();
  }

  schedule(steps: readonly Step[]): void {
    const { queue, toDemote } = this.sim;
    for (const step of steps) {
      queue.at(step.atMs, () => this.perform(step));
      if (step.type === 'access' && step.kind === 'grant' && step.access === 'reader')
        toDemote.set(step.member, step.force || toDemote.get(step.member) === true);
    }
  }

  /** Heals all faults and runs the progress, liveness and judgement phases. */
  judge(): void {
    const { sim, history, faults, clients } = this;
    clients.isStopped = this.grants.isStopped = true;
    faults.heal();
    if (sim.options.lastingCut !== undefined) checkProgressUnderCut(sim, clients, sim.options.lastingCut);
    const healedMs = sim.queue.nowMs;
    sim.run(ENDING_MS);
    // Each batch has a deadline (`member.ts`), which bounds this wait.
    while (clients.hasBatches) sim.run(ENDING_MS);
    this.forgers.isStopped = true;
    this.agree(healedMs, '');
    this.convergedMs = sim.queue.nowMs - healedMs;
    if (sim.hasAccess) judgeAccess(this);
    for (const member of sim.members.values()) this.#checkKept(member);
    this.#merge();
    const all = withoutRepeats(this.#readAll());
    this.#remember(all);
    for (const shown of all) {
      checkMerged(history, shown);
      checkAcknowledged(history, shown);
      checkDeletions(history, shown);
      checkSiblings(history, shown, (bucket) => sim.running()[0]?.node?.core.team.isLatestOnly(bucket) === true);
    }
    // Wait for convergence again: the reads trigger read repair, which may restore a tombstone that was being
    // collected.
    this.agree(sim.queue.nowMs, 'the replicas diverged after reads: ');
    checkAtRest(sim);
  }

  /** Waits until non-conflicting versions are merged and the result has reached every member. */
  #merge(): void {
    const sinceMs = this.sim.queue.nowMs;
    for (
      let left = findUnmerged(this.sim, this.history);
      left !== undefined;
      left = findUnmerged(this.sim, this.history)
    ) {
      const complaint = left;
      demand(this.sim.queue.nowMs - sinceMs < MERGED_WITHIN_MS, 'I9', () => complaint);
      this.sim.run(LOOK_EVERY_MS);
    }
    this.merging.stop();
    if (this.sim.queue.nowMs > sinceMs) this.agree(sinceMs, 'the replicas diverged after merges: ');
  }

  /** Waits for earlier versions, which may arrive after their keys. */
  #remember(all: readonly Shown[]): void {
    if (this.faults.hadLosses) return;
    this.waitUntil('I5', () =>
      all.map((shown) => findForgotten(this.sim, this.history, shown)).find((lost) => lost !== undefined),
    );
  }

  /** Runs until `find` has no complaint, for as long as the team may take to converge. */
  waitUntil(invariant: string, find: () => string | undefined): void {
    const sinceMs = this.sim.queue.nowMs;
    for (let found = find(); found !== undefined; found = find()) {
      const complaint = found;
      demand(this.sim.queue.nowMs - sinceMs < CONVERGED_WITHIN_MS, invariant, () => complaint);
      this.sim.run(LOOK_EVERY_MS);
    }
  }

  #checkKept(member: SimMember): void {
    checkKept(this.sim, this.history, member, this.grants.forced.has(member.name));
  }

  /** Waits until the team has converged. `how` begins the complaint. */
  agree(sinceMs: number, how: string): void {
    if (this.sim.hasAccess) this.waitUntil('A3', () => findOtherAccess(this.sim));
    for (;;) {
      const difference =
        findDifference(this.sim, this.history) ?? findUnconfirmed(this.sim) ?? this.#archiveRestorer.findLeft;
      if (difference === undefined) return;
      const tookMs = this.sim.queue.nowMs - sinceMs;
      demand(tookMs < CONVERGED_WITHIN_MS, 'I2', () => `after ${tookMs} ms ${how}${difference}`);
      this.sim.run(LOOK_EVERY_MS);
    }
  }

  /** Performs a step immediately, ignoring its `atMs`. */
  perform(step: Step): void {
    if (this.clients.isStopped) return;
    switch (step.type) {
      case 'operation':
        // Changing n changes the bucket's owners, and the new owners must fetch their copies.
        if (step.verb === 'set-bucket') this.faults.noticeChange();
        return this.clients.perform(step);
      case 'fault':
        return this.faults.begin(step);
      case 'access':
        return this.grants.perform(step);
      case 'churn':
        this.faults.noticeChange();
        return churn(this, step);
    }
  }

  /** Reads every key on every member. With all faults healed, every read must succeed. */
  #readAll(): readonly Shown[] {
    const { sim, history } = this;
    const refs = [...history.keys.values()];
    const all = new Map([...sim.members.keys()].map((name) => [name, new Map<string, readonly WriteRecord[]>()]));
    let first = 0;
    do this.#read(refs.slice(first, (first += READS_AT_ONCE)), all);
    while (first < refs.length);
    const shown = [...all.values()];
    checkLooks(sim, history, shown[0] ?? new Map());
    return shown;
  }

  /** Adds to `all` what each member shows of these keys. */
  #read(refs: readonly KeyRef[], all: ReadonlyMap<string, Map<string, readonly WriteRecord[]>>): void {
    const { sim, history } = this;
    let left = 0;
    for (const [name, shown] of all) {
      for (const ref of refs) {
        left += 1;
        sim
          .member(name)
          .execute({ kind: 'get', bucket: ref.bucket, key: ref.key, r: 'all', sloppy: false }, (outcome) => {
            left -= 1;
            demand(
              outcome?.kind === 'read',
              'I7',
              () => `${name} cannot read ${ref.key} after all faults ended: ${outcome?.kind}`,
            );
            shown.set(ref.id, checkReading(history, ref, outcome));
          });
      }
    }
    sim.run(READING_MS);
    demand(left === 0, 'replies', () => `${left} reads were left unanswered`);
  }
}

/** Removes duplicates, so that members that show the same state are checked once. */
function withoutRepeats(all: readonly Shown[]): readonly Shown[] {
  const textOf = (shown: Shown): string =>
    [...shown]
      .map(([key, writes]) => JSON.stringify([key, ...writes.map(({ id }) => id)]))
      .sort()
      .join();
  return [...new Map(all.map((shown) => [textOf(shown), shown])).values()];
}

export function runPlan({ options, steps }: Plan, tamper: Tamper = {}, mode: TraceMode = 'off'): RunResult {
  let violation: Violation | undefined;
  const run = new Run(options, tamper, mode);
  try {
    run.start();
    run.schedule(steps);
    run.sim.run(options.safetyMs);
    run.judge();
    checkSurplusGoes(run);
    if (options.steadyWriteMs > 0) checkBackgroundWork(run);
    if (options.standbyAfterMs > 0) checkDeaths(run);
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    violation = error;
  }
  const { sim, history, bounds, progress, convergedMs } = run;
  return {
    violation,
    convergedMs,
    hash: sim.trace.hash,
    steps: sim.trace.count,
    writes: history.writes.size,
    merges: [...history.writes.keys()].filter((writeId) => writeKind({ writeId }) === 'merge').length,
    reaped: sim.forgotten.size,
    virtualMs: sim.queue.nowMs,
    demanded: progress.demanded,
    peaks: bounds.peaks,
    tail: sim.trace.tail(60),
  };
}
