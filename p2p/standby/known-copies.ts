/**
 * Records which members have a whole copy of the partitions with a long-absent owner. The record is persisted, because
 * a standby may outlive all owners, and because most peers are offline after a start.
 */
import { COPIES_MAX, MEMBER_BYTES_MAX, PARTITIONS_MAX } from '../bounds.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeRow } from '../membership/decode-each.ts';
import type { MemberId, PartitionId } from '../types.ts';
import { flag, struct, uint, wireList, wireText } from '../wire/schema.ts';

const ROW = 'self/known-copies/1';
const COPY = struct({ partition: uint(PARTITIONS_MAX), isComplete: flag });
const SHARES = wireList(
  struct({ member: wireText(MEMBER_BYTES_MAX), n: uint(COPIES_MAX), copies: wireList(COPY, PARTITIONS_MAX) }),
  Number.MAX_SAFE_INTEGER,
);

/** One member's copies of the buckets with the same `n`. */
interface Share {
  readonly member: MemberId;
  readonly n: number;
  readonly copies: Map<PartitionId, boolean>;
}

export class KnownCopies {
  readonly #kernel: Kernel;
  readonly #shares = new Map<string, Share>();
  #isUnsaved = false;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  start(self: MemberId, remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const stored = decodeRow(this.#kernel, self, remembered, ROW, SHARES) ?? [];
    for (const { member, n, copies } of stored)
      for (const { partition, isComplete } of copies) this.set(member, partition, n, isComplete);
    this.#isUnsaved = false;
  }

  /** `undefined` if the member has not reported on the partition. */
  isComplete(member: MemberId, partition: PartitionId, n: number): boolean | undefined {
    return this.#shares.get(`${n} ${member}`)?.copies.get(partition);
  }

  set(member: MemberId, partition: PartitionId, n: number, isComplete: boolean): void {
    const share: Share = this.#shares.get(`${n} ${member}`) ?? { member, n, copies: new Map() };
    this.#isUnsaved ||= share.copies.get(partition) !== isComplete;
    share.copies.set(partition, isComplete);
    this.#shares.set(`${n} ${member}`, share);
  }

  /** Forgets the copies that fail the test, and saves the rest. */
  retain(test: (member: MemberId, partition: PartitionId, n: number) => boolean): void {
    for (const [name, { member, n, copies }] of this.#shares) {
      const { size } = copies;
      for (const partition of copies.keys()) if (!test(member, partition, n)) copies.delete(partition);
      this.#isUnsaved ||= copies.size < size;
      if (copies.size === 0) this.#shares.delete(name);
    }
    this.save();
  }

  save(): void {
    if (!this.#isUnsaved) return;
    this.#isUnsaved = false;
    const shares = [...this.#shares.values()].map((share) => ({
      ...share,
      copies: [...share.copies].map(([partition, isComplete]) => ({ partition, isComplete })),
    }));
    const writer = new ByteWriter();
    SHARES.write(writer, shares);
    this.#kernel.commit([{ kind: 'meta', name: ROW, bytes: writer.finish() }], ({ ok }) => (this.#isUnsaved ||= !ok));
    this.#kernel.notify(() => ({ kind: 'members' }));
  }
}
