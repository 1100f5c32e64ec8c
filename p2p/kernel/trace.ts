/** Typed trace events, consumed by the log, the Activity screen and tests. */
import type {
  BucketName,
  Copy,
  Liveness,
  MachineId,
  MemberId,
  MemberStatus,
  PartitionId,
  WriteQuorumSpec,
} from '../types.ts';
import type { Refusal } from './commands.ts';

/** The state of a write when its coordinator replied. */
export interface WriteEvidence {
  readonly bucket: BucketName;
  readonly key: string;
  readonly w: WriteQuorumSpec;
  /** Machines required to have the write on disk; `acks` counts those that did. */
  readonly needed: number;
  readonly acks: number;
  /** The members with the write on disk. Members on the same machine count as one ack. */
  readonly counted: readonly {
    readonly member: MemberId;
    readonly machine: MachineId;
    readonly role: Copy['role'];
    readonly standsFor?: MemberId;
  }[];
  /** Owners that did not acknowledge. `not asked` means down or unreachable. */
  readonly missing: readonly { readonly member: MemberId; readonly reason: 'not asked' | 'no answer yet' | 'failed' }[];
  /** During a ring change, the required and received acks of the key's pending owners. */
  readonly nextOwners?: { readonly needed: number; readonly acks: number };
}

export type TraceEvent =
  | {
      readonly kind: 'liveness';
      readonly member: MemberId;
      readonly from: Liveness;
      readonly to: Liveness;
      readonly reason: string;
    }
  | { readonly kind: 'member'; readonly member: MemberId; readonly status: MemberStatus; readonly incarnation: number }
  | { readonly kind: 'ring'; readonly version: string; readonly members: number }
  /** This member coordinated a write; the evidence explains the result. */
  | { readonly kind: 'write-acknowledged'; readonly evidence: WriteEvidence }
  | { readonly kind: 'write-refused'; readonly refusal: Refusal['kind']; readonly evidence: WriteEvidence }
  /** Another member coordinated the write, and traces its evidence. */
  | { readonly kind: 'write-forwarded'; readonly to: MemberId; readonly bucket: BucketName; readonly key: string }
  | { readonly kind: 'hint-stored'; readonly target: MemberId; readonly key: string }
  | { readonly kind: 'hint-delivered'; readonly target: MemberId; readonly key: string }
  | { readonly kind: 'read-repair'; readonly key: string; readonly members: readonly MemberId[] }
  | {
      readonly kind: 'exchange';
      readonly peer: MemberId;
      readonly partitions: number;
      readonly differing: number;
      readonly repaired: number;
    }
  /** New transfers became pending; `partitions` is the total left to fetch. */
  | { readonly kind: 'owed'; readonly partitions: number }
  /** Partitions were fetched from or handed off to a peer; `keys` counts the keys transferred. */
  | { readonly kind: 'transfer'; readonly peer: MemberId; readonly partitions: number; readonly keys: number }
  | { readonly kind: 'dropped'; readonly partition: PartitionId; readonly keys: number }
  | { readonly kind: 'refused'; readonly from: MemberId; readonly key: string }
  /** A peer's request was rejected because the peer exceeded its limits. */
  | { readonly kind: 'overloaded'; readonly from: MemberId }
  /** The hint quota is full, so this member declined to act as a fallback for `target`. */
  | { readonly kind: 'hints-full'; readonly from: MemberId; readonly target: MemberId }
  | { readonly kind: 'rejected'; readonly from: MemberId; readonly reason: string }
  /** This store is stale. It fetches data but hands off nothing until `caught-up`. */
  | { readonly kind: 'stale'; readonly reason: string }
  | { readonly kind: 'caught-up' }
  /** Tombstones were collected from this store. */
  | { readonly kind: 'reaped'; readonly keys: number }
  /** This store missed a tombstone collection and is being archived. */
  | { readonly kind: 'behind' }
  /** A clone of this member is running. `alone-again` reports that the clone has stopped. */
  | { readonly kind: 'copied'; readonly reason: string }
  | { readonly kind: 'alone-again' }
  /** A record failed its checksum, and is not served until it is repaired (the `mended` event). */
  | { readonly kind: 'damaged'; readonly key: string }
  | { readonly kind: 'mended'; readonly key: string }
  /** A full scrub finished; `records` is the total checked since startup. */
  | { readonly kind: 'scrubbed'; readonly records: number }
  | { readonly kind: 'store-failed'; readonly message: string };
