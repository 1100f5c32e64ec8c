/**
 * Which of its partitions this member has, and which it still has to fetch: see `pending-transfers.ts`
 * for the arithmetic. It fetches by exchange, a few sources at a time, so a transfer that breaks
 * off goes on where it was, with another source or after a crash.
 *
 *     ring or n changes ──► debts grow ──► kept in the store
 *     a source gave all it had of a partition ──► enough of them? ──► paid ──► on disk ──► announced
 *     owed: reads as a primary are refused, writes are taken
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { AntiEntropy, PartitionOutcome } from '../repair/anti-entropy.ts';
import type { DiskReserve } from '../replica/disk-reserve.ts';
import type { Scope } from '../ring/scope.ts';
import { classOf } from '../ring/scope.ts';
import type { KeyRef, MemberId, PartitionId } from '../types.ts';
import { decodeLedger, encodeLedger } from './pending-transfers-codec.ts';
import type { PendingTransfer, PlacementSnapshot } from './pending-transfers.ts';
import {
  debtsOfNothing,
  enoughOf,
  grow,
  isOfMoreCopies,
  isPaid,
  paid,
  ringOf,
  sourcesOf,
} from './pending-transfers.ts';

/** The meta row that it keeps. */
export const OWNERSHIP_ROW = 'ownership/ledger';
/** Between looks for something to fetch: also how late a source that came back is asked. */
const WORK_EVERY_MS = 1_000;
/** Sources fetched from at once. */
const SOURCES_AT_ONCE = 3;
/** Partitions asked of one source at a time: what a break costs at most. */
const PARTITIONS_AT_ONCE = 64;
/** A source that owes a partition itself is asked again after this. */
const ASK_AGAIN_MS = 5_000;
/** One that has not given it, after this: at the next look it is another's turn. */
const ASK_OTHERS_MS = 2 * WORK_EVERY_MS;
/** Replaces `ASK_OTHERS_MS` for a partition with keys that this disk has no space for. */
const ASK_WHILE_LOW_MS = 60_000;
/** Nothing has come for so long: fetching is at a standstill, and others may as well send what they have. */
const STANDSTILL_MS = 15_000;

/** A transfer that goes on now. */
export interface Transfer {
  readonly peer: MemberId;
  readonly direction: 'in' | 'out';
  readonly partitions: number;
}

/** The owners that a key had before this member was to keep it. */
export interface FormerOwners {
  readonly members: readonly MemberId[];
  /** So many of them have, together, what was acknowledged. */
  readonly needed: number;
}

interface SourceProgress {
  readonly whole: Set<MemberId>;
  readonly partial: Map<MemberId, number>;
  /** Members that were asked and gave nothing, and when: others are asked first. */
  readonly silent: Map<MemberId, number>;
  /** The last comparison found keys that did not arrive. */
  isIncomplete?: boolean;
}

export class PartitionFetcher {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #antiEntropy: AntiEntropy;
  readonly #reserve: DiskReserve;
  readonly #settled: () => void;
  readonly #hearings = new Map<string, SourceProgress>();
  /** By source: what is being fetched from it. */
  readonly #fetching = new Map<MemberId, ReadonlySet<string>>();
  #stand: PlacementSnapshot | undefined;
  #revision = 0;
  /** When the debts last grew, or a source last gave something. */
  #progressMs = 0;
  #debts: readonly PendingTransfer[] = [];
  #isNew = false;
  #isUnsaved = false;
  #isSaving = false;

  /** @param settled Called whenever nothing is owed, and the disk knows. */
  constructor(
    kernel: Kernel,
    team: TeamState,
    fencing: Fencing,
    { antiEntropy, reserve }: { readonly antiEntropy: AntiEntropy; readonly reserve: DiskReserve },
    settled: () => void,
  ) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#antiEntropy = antiEntropy;
    this.#reserve = reserve;
    this.#settled = settled;
  }

  /** After the roster and the settings are known. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const row = remembered.find(({ name }) => name === OWNERSHIP_ROW);
    if (
      row === undefined ||
      this.#fencing.epoch.wasRestored ||
      this.#fencing.clones.isStale ||
      !this.#recall(row.bytes)
    )
      this.lost();
    this.#tick();
  }

  /** The store does not have what it had, or never had anything: everything is to be fetched. */
  lost(): void {
    this.#stand = this.#standNow();
    this.#revision = this.#team.buckets.revision;
    this.#debts = debtsOfNothing(this.#stand, this.#team.self);
    this.#isNew = true;
    this.#hearings.clear();
    this.#grown();
  }

  /** Is something of this scope lacking here? Of a class: its own debts; of a bucket: also its class's. */
  owes(scope: Scope, partition: PartitionId): boolean {
    // Out of the team there is nobody to fetch from: what is here is all there is.
    if (this.#team.departed !== undefined) return false;
    this.#refresh();
    return this.#debts.some((debt) => isIn(debt, scope, partition));
  }

  owesKey({ bucket, partition }: KeyRef): boolean {
    if (this.#team.departed !== undefined || (this.#debts.length === 0 && !this.#isStale())) return false;
    return this.owes({ n: classOf(this.#team.buckets.settings(bucket).n), bucket }, partition);
  }

  /** The former owners of a key that is owed; `undefined` where more is lacking than copies that its bucket did not have before. */
  formerOwners({ bucket, partition }: KeyRef): FormerOwners | undefined {
    const scope = { n: classOf(this.#team.buckets.settings(bucket).n), bucket };
    const [debt, ...others] = this.#debts.filter((one) => isIn(one, scope, partition));
    if (debt === undefined || others.length > 0 || !isOfMoreCopies(debt, partition, this.#team.self)) return undefined;
    const members = this.#sources(debt, partition);
    return { members, needed: enoughOf(debt, partition, members) };
  }

  /** Nothing is owed. */
  get isSettled(): boolean {
    this.#refresh();
    return this.#debts.length === 0;
  }

  /** Owed partitions are on their way, because this member asked for them. */
  get isFetching(): boolean {
    const progressMs = Math.max(
      this.#progressMs,
      ...[...this.#fetching.keys()].map((peer) => this.#kernel.movingMs(peer)),
    );
    return this.#debts.length > 0 && this.#kernel.now.nowMs - progressMs < STANDSTILL_MS;
  }

  /** Partitions owed, each counted once a scope, also those that a change of the ring brought since the last look. */
  get owed(): number {
    return countOf(
      this.#stand !== undefined && this.#isStale() ? this.#debtsAfter(this.#stand, this.#standNow()) : this.#debts,
    );
  }

  transfers(): readonly Transfer[] {
    return [...this.#fetching].map(([peer, { size }]) => ({ peer, direction: 'in', partitions: size }));
  }

  /** Somebody came, or something changed: look for something to fetch at once. */
  work(): void {
    if (this.#team.departed !== undefined) return;
    this.#refresh();
    this.#settle();
    for (const peer of this.#team.alivePeers()) {
      if (this.#fetching.size >= SOURCES_AT_ONCE) break;
      if (!this.#fetching.has(peer)) this.#fetch(peer);
    }
  }

  #tick(): void {
    this.work();
    this.#save();
    this.#kernel.after(WORK_EVERY_MS, () => this.#tick());
  }

  #isStale(): boolean {
    const { placement, pendingPlacement, buckets } = this.#team;
    return (
      this.#stand?.current !== placement ||
      this.#stand.pending !== pendingPlacement ||
      this.#revision !== buckets.revision
    );
  }

  #refresh(): void {
    if (!this.#isStale() || this.#stand === undefined) return;
    const before = this.#stand;
    this.#stand = this.#standNow();
    this.#revision = this.#team.buckets.revision;
    const hadBefore = countOf(this.#debts);
    if (this.#debts.length === 0 && this.#sawAllCome(before)) this.#isNew = false;
    this.#debts = this.#debtsAfter(before, this.#stand);
    // Partitions that nobody can give are no longer owed at once: until the next look, reads would be refused.
    this.#payUp();
    if (countOf(this.#debts) > hadBefore) this.#grown();
    else this.#isUnsaved = true;
  }

  #debtsAfter(before: PlacementSnapshot, after: PlacementSnapshot): readonly PendingTransfer[] {
    return this.#isForgotten(before)
      ? debtsOfNothing(after, this.#team.self)
      : grow(this.#debts, before, after, this.#team.self, this.#isNew);
  }

  /**
   * A store that began empty and alone, and finds a team in which others are up already: they have
   * not come, they have been there, and what this device had is gone.
   */
  #isForgotten(before: PlacementSnapshot): boolean {
    return (
      this.#isNew &&
      this.#othersIn(before).size === 0 &&
      this.#team.placement.members.some(({ member }) => member !== this.#team.self)
    );
  }

  /** Those who are up joined while this member was there and owed nothing: what there is, they have from it. */
  #sawAllCome(before: PlacementSnapshot): boolean {
    const known = this.#othersIn(before);
    const others = this.#team.placement.members.filter(({ member }) => member !== this.#team.self);
    return others.length > 0 && others.every(({ member }) => known.has(member));
  }

  #othersIn({ current, pending }: PlacementSnapshot): ReadonlySet<MemberId> {
    const known = new Set([...current.members, ...pending.members].map(({ member }) => member));
    known.delete(this.#team.self);
    return known;
  }

  #standNow(): PlacementSnapshot {
    const { placement, pendingPlacement, buckets } = this.#team;
    return {
      current: placement,
      pending: pendingPlacement,
      classes: new Map(buckets.all().map(({ bucket, settings }) => [bucket, classOf(settings.n)])),
    };
  }

  #grown(): void {
    this.#progressMs = this.#kernel.now.nowMs;
    this.#isUnsaved = true;
    this.#save();
    this.#kernel.emit({ kind: 'trace', event: { kind: 'owed', partitions: countOf(this.#debts) } });
  }

  /** One batch of partitions that this peer can give, and that no other is giving: two would send the same keys. */
  #fetch(peer: MemberId): void {
    const underWay = new Set([...this.#fetching.values()].flatMap((names) => [...names]));
    for (const debt of this.#debts) {
      const partitions = [...debt.partitions]
        .filter((partition) => !underWay.has(nameOf(debt.scope, partition)) && this.#isToAsk(debt, partition, peer))
        .slice(0, PARTITIONS_AT_ONCE);
      if (partitions.length === 0) continue;
      partitions.sort((a, b) => a - b);
      const { scope } = debt;
      const outcomes: PartitionOutcome[] = [];
      this.#fetching.set(peer, new Set(partitions.map((partition) => nameOf(scope, partition))));
      this.#antiEntropy.sync(
        { peer, scope, partitions, onPartition: (outcome) => outcomes.push(outcome) },
        (result, isComplete) => {
          this.#fetching.delete(peer);
          for (const outcome of outcomes) this.#heard(scope, peer, outcome);
          const given = new Set(outcomes.filter(({ isTaken }) => isTaken).map(({ partition }) => partition));
          for (const partition of partitions)
            if (!given.has(partition)) this.#hearing(scope, partition).silent.set(peer, this.#kernel.now.nowMs);
          this.#kernel.emit({
            kind: 'trace',
            event: { kind: 'transfer', peer, partitions: outcomes.length, keys: result.repaired },
          });
          this.#settle();
          // The next look asks again for whatever did not come.
          if (isComplete && outcomes.some(({ isTaken }) => isTaken)) this.work();
        },
      );
      return;
    }
  }

  #isToAsk(debt: PendingTransfer, partition: PartitionId, peer: MemberId): boolean {
    if (!this.#sources(debt, partition).includes(peer)) return false;
    const hearing = this.#hearings.get(nameOf(debt.scope, partition));
    if (hearing?.whole.has(peer) === true) return false;
    const isRefused = hearing?.isIncomplete === true && this.#reserve.level !== 'ample';
    return (
      this.#isOver(hearing?.partial.get(peer), ASK_AGAIN_MS) &&
      this.#isOver(hearing?.silent.get(peer), isRefused ? ASK_WHILE_LOW_MS : ASK_OTHERS_MS)
    );
  }

  #isOver(sinceMs: number | undefined, forMs: number): boolean {
    return sinceMs === undefined || this.#kernel.now.nowMs - sinceMs >= forMs;
  }

  #sources(debt: PendingTransfer, partition: PartitionId): readonly MemberId[] {
    return sourcesOf(debt, partition, this.#team.self, (member) => this.#team.roster.isMember(member));
  }

  #heard(scope: Scope, peer: MemberId, { partition, isTaken, isOwing }: PartitionOutcome): void {
    const hearing = this.#hearing(scope, partition);
    hearing.isIncomplete = !isTaken;
    if (!isTaken) return;
    this.#progressMs = this.#kernel.now.nowMs;
    if (isOwing) hearing.partial.set(peer, this.#kernel.now.nowMs);
    else hearing.whole.add(peer);
  }

  #hearing(scope: Scope, partition: PartitionId): SourceProgress {
    const name = nameOf(scope, partition);
    const known = this.#hearings.get(name);
    if (known !== undefined) return known;
    const hearing: SourceProgress = { whole: new Set(), partial: new Map(), silent: new Map() };
    this.#hearings.set(name, hearing);
    return hearing;
  }

  #settle(): void {
    this.#payUp();
    if (this.#debts.length === 0) this.#settledAll();
  }

  #payUp(): void {
    const before = this.#debts;
    for (const debt of before) {
      const done = new Set<PartitionId>();
      for (const partition of debt.partitions) {
        const hearing = this.#hearings.get(nameOf(debt.scope, partition));
        const heard = { whole: hearing?.whole ?? new Set<MemberId>(), partial: new Set(hearing?.partial.keys()) };
        if (isPaid(debt, partition, this.#sources(debt, partition), heard)) done.add(partition);
      }
      if (done.size > 0) this.#debts = paid(this.#debts, this.#debts.find((one) => one === debt) ?? debt, done);
    }
    this.#isUnsaved ||= this.#debts !== before;
  }

  /**
   * Nobody hears that this member has everything before its disk knows: started again it would owe it,
   * and those it took it from may be away.
   */
  #settledAll(): void {
    this.#hearings.clear();
    if (this.#isNew) {
      const { placement: current, pendingPlacement: pending, self, roster } = this.#team;
      // Where it knows of nobody, it cannot tell whether there was nothing to fetch or nobody to fetch it from.
      if (roster.all().length <= 1) return;
      // If those it knew are gone it goes on alone, and owes everything to others who turn out to have been there.
      if (ringOf({ current, pending }).members.some(({ member }) => member !== self)) {
        this.#isNew = false;
        this.#isUnsaved = true;
      }
    }
    if (this.#isUnsaved) this.#save();
    else if (!this.#isSaving) this.#settled();
  }

  #recall(bytes: Uint8Array): boolean {
    try {
      const { stand, debts, isNew } = decodeLedger(bytes, this.#team.partitions);
      this.#stand = stand;
      this.#revision = -1;
      this.#debts = debts;
      this.#isNew = isNew;
      return true;
    } catch (error) {
      if (error instanceof MalformedError) return false;
      throw error;
    }
  }

  #save(): void {
    if (!this.#isUnsaved || this.#isSaving || this.#stand === undefined) return;
    this.#isUnsaved = false;
    this.#isSaving = true;
    const bytes = encodeLedger({ stand: this.#stand, debts: this.#debts, isNew: this.#isNew });
    this.#kernel.commit([{ kind: 'meta', name: OWNERSHIP_ROW, bytes }], (result) => {
      this.#isSaving = false;
      this.#isUnsaved ||= !result.ok;
      // The next look tries again if the disk refuses.
      if (!result.ok) return;
      this.#refresh();
      if (this.#debts.length === 0) this.#settledAll();
    });
  }
}

function isIn({ scope, partitions }: PendingTransfer, { n, bucket }: Scope, partition: PartitionId): boolean {
  return (
    scope.n === n &&
    (scope.bucket === undefined || bucket === undefined || scope.bucket === bucket) &&
    partitions.has(partition)
  );
}

function countOf(debts: readonly PendingTransfer[]): number {
  return debts.reduce((sum, { partitions }) => sum + partitions.size, 0);
}

function nameOf({ n, bucket }: Scope, partition: PartitionId): string {
  return `${n}\0${partition}\0${bucket ?? ''}`;
}
