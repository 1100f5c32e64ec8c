/**
 * Computes a member's pending transfers ("debts"): the partitions that it owns but has not fetched yet. They are a pure
 * function of the placement before and after a change (Dynamo, 2007, section 6.2: a node that gains a range takes it
 * over from the previous owners).
 *
 *     gained = owned(after) − owned(before)          owned = primary in the current or the pending ring
 *     source = the primaries of `before`, which have the acknowledged writes
 *
 * If the ring changes again, a pending transfer keeps its source, and partitions that are no longer owned are removed
 * from it. A bucket whose `n` changes gets pending transfers of its own.
 *
 * A partition is complete when a majority of its sources, or all that remain, have sent everything. Sources that are
 * themselves still fetching it count only if no other source is left.
 */
import type { Placement } from '../ring/placement.ts';
import type { Scope } from '../ring/scope.ts';
import { classOf, toCopiesSetting, scopeName } from '../ring/scope.ts';
import type { BucketName, MemberId, PartitionId } from '../types.ts';
import { DEFAULT_SETTINGS } from '../buckets.ts';

/** The rings and bucket classes at one point in time. */
export interface PlacementSnapshot {
  readonly current: Placement;
  readonly pending: Placement;
  /** The class of each bucket with settings of its own. */
  readonly classes: ReadonlyMap<BucketName, number>;
}

export interface PendingTransfer {
  readonly scope: Scope;
  /** The ring whose primaries, at `sourceClass`, are the sources. */
  readonly source: Placement;
  readonly sourceClass: number;
  readonly partitions: ReadonlySet<PartitionId>;
}

export interface FinishedSources {
  /** Sources that sent everything and are complete themselves. */
  readonly complete: ReadonlySet<MemberId>;
  /** Sources that sent everything they had, but are still fetching. */
  readonly partial: ReadonlySet<MemberId>;
}

const DEFAULT_CLASS = classOf(DEFAULT_SETTINGS.n);

/** The partitions that a member owns at this class, in the current or the pending ring. */
export function owned({ current, pending }: PlacementSnapshot, member: MemberId, n: number): ReadonlySet<PartitionId> {
  const copies = toCopiesSetting({ n });
  const partitions = new Set<PartitionId>();
  for (let partition = 0; partition < current.partitions; partition += 1) {
    if (current.isPrimary(member, partition, copies) || pending.isPrimary(member, partition, copies))
      partitions.add(partition);
  }
  return partitions;
}

/** The pending transfers of an empty store: every partition it owns. */
export function transfersOfEmptyStore(snapshot: PlacementSnapshot, member: MemberId): readonly PendingTransfer[] {
  return joined(
    classesOf(snapshot).map((n) => ({
      scope: { n, bucket: undefined },
      source: ringOf(snapshot),
      sourceClass: n,
      partitions: owned(snapshot, member, n),
    })),
  );
}

/**
 * @param isNew The store started empty and has never been complete, so newly learned settings are not treated as
 * changes.
 */
export function grow(
  transfers: readonly PendingTransfer[],
  before: PlacementSnapshot,
  after: PlacementSnapshot,
  member: MemberId,
  isNew = false,
): readonly PendingTransfer[] {
  const carried = transfers.flatMap((transfer) => carry(transfer, before, after, member));
  const gained = classesOf(before).map((n): PendingTransfer => {
    const known = union(carried.filter(({ scope }) => scope.n === n && scope.bucket === undefined));
    const partitions = minus(minus(owned(after, member, n), owned(before, member, n)), known);
    return { scope: { n, bucket: undefined }, source: ringOf(before), sourceClass: n, partitions };
  });
  const moved = movedBuckets(before, after).map(([bucket, from, to]): PendingTransfer => {
    const scope = { n: to, bucket };
    const known = union(carried.filter((transfer) => transfer.scope.bucket === bucket));
    if (isNew)
      return { scope, source: ringOf(after), sourceClass: to, partitions: minus(owned(after, member, to), known) };
    const partitions = minus(minus(owned(after, member, to), owned(before, member, from)), known);
    return { scope, source: ringOf(before), sourceClass: from, partitions };
  });
  return joined([...carried, ...gained, ...moved]);
}

/** The ring that holds the data: the current one, or the pending one if all members are still joining. */
export function ringOf({ current, pending }: Pick<PlacementSnapshot, 'current' | 'pending'>): Placement {
  return current.members.length > 0 ? current : pending;
}

/** Removes completed partitions from a pending transfer. */
export function withoutCompleted(
  transfers: readonly PendingTransfer[],
  transfer: PendingTransfer,
  partitions: ReadonlySet<PartitionId>,
): readonly PendingTransfer[] {
  const left = transfers.map((one) =>
    one === transfer ? { ...one, partitions: minus(one.partitions, partitions) } : one,
  );
  return left.filter((one) => one.partitions.size > 0);
}

/** A partition's sources that are still members of the team. */
export function sourcesOf(
  transfer: PendingTransfer,
  partition: PartitionId,
  member: MemberId,
  isMember: (other: MemberId) => boolean,
): readonly MemberId[] {
  return primariesOf(transfer, partition).filter((other) => other !== member && isMember(other));
}

export function isTransferComplete(
  transfer: PendingTransfer,
  partition: PartitionId,
  sources: readonly MemberId[],
  finished: FinishedSources,
  exempt = 0,
): boolean {
  const complete = sources.filter((source) => finished.complete.has(source)).length;
  if (complete >= sourcesNeeded(transfer, partition, sources, exempt)) return true;
  return sources.every((source) => finished.complete.has(source) || finished.partial.has(source));
}

/**
 * The number of sources required: a majority of the former owners, or all that remain.
 * @param exempt How many former owners count towards the majority without a delivery.
 */
export function sourcesNeeded(
  transfer: PendingTransfer,
  partition: PartitionId,
  sources: readonly MemberId[],
  exempt = 0,
): number {
  return Math.min(Math.floor(primariesOf(transfer, partition).length / 2) + 1 - exempt, sources.length);
}

/** Whether the partition is pending because the bucket's `n` grew, on a member that was not an owner before. */
export function isDueToHigherN(transfer: PendingTransfer, partition: PartitionId, member: MemberId): boolean {
  return transfer.scope.bucket !== undefined && !primariesOf(transfer, partition).includes(member);
}

/** A partition's sources, including former members. */
export function primariesOf({ source, sourceClass }: PendingTransfer, partition: PartitionId): readonly MemberId[] {
  return source.preferenceList(partition, toCopiesSetting({ n: sourceClass })).primaries;
}

/** Carries a pending transfer over a placement change, under the scopes that its keys now belong to. */
function carry(
  transfer: PendingTransfer,
  before: PlacementSnapshot,
  after: PlacementSnapshot,
  member: MemberId,
): readonly PendingTransfer[] {
  const { n, bucket } = transfer.scope;
  const stillOwned = (to: number): ReadonlySet<PartitionId> => {
    const ownedNow = owned(after, member, to);
    return new Set([...transfer.partitions].filter((partition) => ownedNow.has(partition)));
  };
  if (bucket !== undefined) {
    const to = after.classes.get(bucket) ?? DEFAULT_CLASS;
    return [{ ...transfer, scope: { n: to, bucket }, partitions: stillOwned(to) }];
  }
  const moved = movedBuckets(before, after).filter(([, from]) => from === n);
  return [
    { ...transfer, partitions: stillOwned(n) },
    ...moved.map(([name, , to]): PendingTransfer => ({
      ...transfer,
      scope: { n: to, bucket: name },
      partitions: stillOwned(to),
    })),
  ];
}

function movedBuckets(
  before: PlacementSnapshot,
  after: PlacementSnapshot,
): readonly (readonly [BucketName, number, number])[] {
  return [...new Set([...before.classes.keys(), ...after.classes.keys()])].flatMap((bucket) => {
    const from = before.classes.get(bucket) ?? DEFAULT_CLASS;
    const to = after.classes.get(bucket) ?? DEFAULT_CLASS;
    return from === to ? [] : [[bucket, from, to] as const];
  });
}

function classesOf({ classes }: PlacementSnapshot): readonly number[] {
  return [...new Set([DEFAULT_CLASS, ...classes.values()])].sort((a, b) => a - b);
}

export function transferName({ scope, source, sourceClass }: PendingTransfer): string {
  return `${scopeName(scope)}\0${source.version}\0${sourceClass}`;
}

/** Merges transfers with the same scope and source, and drops empty ones. */
export function joined(transfers: readonly PendingTransfer[]): readonly PendingTransfer[] {
  const known = new Map<string, PendingTransfer>();
  for (const transfer of transfers) {
    const name = transferName(transfer);
    const other = known.get(name);
    known.set(
      name,
      other === undefined ? transfer : { ...other, partitions: new Set([...other.partitions, ...transfer.partitions]) },
    );
  }
  return [...known.values()].filter(({ partitions }) => partitions.size > 0);
}

function union(transfers: readonly PendingTransfer[]): ReadonlySet<PartitionId> {
  return new Set(transfers.flatMap(({ partitions }) => [...partitions]));
}

function minus(a: ReadonlySet<PartitionId>, b: ReadonlySet<PartitionId>): ReadonlySet<PartitionId> {
  return new Set([...a].filter((partition) => !b.has(partition)));
}
