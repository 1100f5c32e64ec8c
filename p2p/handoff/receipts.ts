/**
 * Records each owner's report on each partition. A report is valid only for the lifetime of the owner's connection,
 * since the owner may reconnect with a different disk.
 */
import type { Scope } from '../ring/scope.ts';
import type { MemberId, PartitionId } from '../types.ts';

export class Receipts<Receipt> {
  readonly #byOwner = new Map<MemberId, Map<string, Receipt>>();

  get(owner: MemberId, scope: Scope, partition: PartitionId): Receipt | undefined {
    return this.#byOwner.get(owner)?.get(partitionName(scope, partition));
  }

  /**
   * Call before asking an owner. Discards its receipts for these partitions, and returns a function that records new
   * ones. That function has no effect once the owner is forgotten.
   */
  expect(
    owner: MemberId,
    scope: Scope,
    partitions: readonly PartitionId[],
  ): (partition: PartitionId, receipt: Receipt) => void {
    const receipts = this.#byOwner.get(owner) ?? new Map<string, Receipt>();
    this.#byOwner.set(owner, receipts);
    for (const partition of partitions) receipts.delete(partitionName(scope, partition));
    return (partition, receipt) => void receipts.set(partitionName(scope, partition), receipt);
  }

  forget(owner: MemberId): void {
    this.#byOwner.delete(owner);
  }

  clear(): void {
    this.#byOwner.clear();
  }
}

export function partitionName({ n }: Scope, partition: PartitionId): string {
  return `${n}/${partition}`;
}
