/** Records which sources have sent each partition of a transfer. A delivery counts only for that transfer's ring. */
import { MEMBER_BYTES_MAX, PARTITIONS_MAX } from '../bounds.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { MEMBERS_IN_LIST } from '../wire/limits.ts';
import { ascending, type Decoded, struct, wireList, wireText } from '../wire/schema.ts';
import { type FinishedSources, type PendingTransfer, transferName } from './pending-transfers.ts';

const partitions = ascending(PARTITIONS_MAX, PARTITIONS_MAX);
/** For each transfer in order, the partitions that each source has sent. */
export const SAVED_DELIVERIES = wireList(
  wireList(struct({ source: wireText(MEMBER_BYTES_MAX), complete: partitions, partial: partitions }), MEMBERS_IN_LIST),
  Number.MAX_SAFE_INTEGER,
);

type Saved = Decoded<typeof SAVED_DELIVERIES>;
type Kind = keyof FinishedSources;

const KINDS: readonly Kind[] = ['complete', 'partial'];
const NONE: FinishedSources = { complete: new Set(), partial: new Set() };

export class Deliveries {
  #transfers = new Map<string, Map<PartitionId, Record<Kind, Set<MemberId>>>>();

  of(transfer: PendingTransfer, partition: PartitionId): FinishedSources {
    return this.#transfers.get(transferName(transfer))?.get(partition) ?? NONE;
  }

  /** Call once the delivered keys are durable. Returns false if the delivery was known. */
  add(transfer: PendingTransfer, partition: PartitionId, source: MemberId, kind: Kind): boolean {
    if (this.of(transfer, partition)[kind].has(source)) return false;
    const delivered =
      this.#transfers.get(transferName(transfer)) ?? new Map<PartitionId, Record<Kind, Set<MemberId>>>();
    const sources = delivered.get(partition) ?? { complete: new Set(), partial: new Set() };
    sources[kind].add(source);
    this.#transfers.set(transferName(transfer), delivered.set(partition, sources));
    return true;
  }

  /** Forgets all other partitions, because their keys may be dropped before they are gained again. */
  retain(transfers: readonly PendingTransfer[]): void {
    const kept = transfers.map((transfer) => {
      const delivered = [...(this.#transfers.get(transferName(transfer)) ?? [])];
      return [transferName(transfer), new Map(delivered.filter(([one]) => transfer.partitions.has(one)))] as const;
    });
    this.#transfers = new Map(kept);
  }

  clear(): void {
    this.#transfers.clear();
  }

  save(transfers: readonly PendingTransfer[]): Saved {
    return transfers.map((transfer) => {
      const rows = new Map<MemberId, { source: MemberId } & Record<Kind, PartitionId[]>>();
      for (const partition of [...transfer.partitions].sort((a, b) => a - b))
        for (const kind of KINDS)
          for (const source of this.of(transfer, partition)[kind]) {
            const row = rows.get(source) ?? { source, complete: [], partial: [] };
            row[kind].push(partition);
            rows.set(source, row);
          }
      return [...rows.values()];
    });
  }

  restore(transfers: readonly PendingTransfer[], saved: Saved): void {
    for (const [index, transfer] of transfers.entries())
      for (const row of saved[index] ?? [])
        for (const kind of KINDS) for (const partition of row[kind]) this.add(transfer, partition, row.source, kind);
  }
}
