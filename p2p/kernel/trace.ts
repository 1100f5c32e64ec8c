/** Events inside a member, typed: the log, the Activity screen and tests read them. */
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

/** The knowledge of a write's coordinator when it answered. */
export interface WriteEvidence {
  readonly bucket: BucketName;
  readonly key: string;
  readonly w: WriteQuorumSpec;
  /** Machines that had to have it on disk, and those that had. */
  readonly needed: number;
  readonly acks: number;
  /** Each has it on disk. Members on one machine are one ack. */
  readonly counted: readonly {
    readonly member: MemberId;
    readonly machine: MachineId;
    readonly role: Copy['role'];
    readonly standsFor?: MemberId;
  }[];
  /** Owners of the key without an ack. `not asked`: down, or not to be reached. */
  readonly missing: readonly { readonly member: MemberId; readonly reason: 'not asked' | 'no answer yet' | 'failed' }[];
  /** Present while the ring changes: the same of those who keep the key afterwards. */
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
  /** This member coordinated a write, and this is why its client was answered so. */
  | { readonly kind: 'write-acknowledged'; readonly evidence: WriteEvidence }
  | { readonly kind: 'write-refused'; readonly refusal: Refusal['kind']; readonly evidence: WriteEvidence }
  /** Another member coordinated the write: it has traced why. */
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
  /** This member has to fetch more: so many partitions until it is complete. */
  | { readonly kind: 'owed'; readonly partitions: number }
  /** Partitions were fetched from a peer, or handed over to it; `keys` of them moved. */
  | { readonly kind: 'transfer'; readonly peer: MemberId; readonly partitions: number; readonly keys: number }
  | { readonly kind: 'dropped'; readonly partition: PartitionId; readonly keys: number }
  | { readonly kind: 'refused'; readonly from: MemberId; readonly key: string }
  /** A peer has too much under way here: a request of it was not taken. */
  | { readonly kind: 'overloaded'; readonly from: MemberId }
  /** Hints have all their room here: this member does not stand in for `target`, as it was asked to. */
  | { readonly kind: 'hints-full'; readonly from: MemberId; readonly target: MemberId }
  | { readonly kind: 'rejected'; readonly from: MemberId; readonly reason: string }
  /** This store is not the newest state of itself: it pulls, and hands nothing on, until `caught-up`. */
  | { readonly kind: 'stale'; readonly reason: string }
  | { readonly kind: 'caught-up' }
  /** Deletions that everybody agreed to forget are gone here. */
  | { readonly kind: 'reaped'; readonly keys: number }
  /** This store is older than a collection of tombstones: it is set aside. */
  | { readonly kind: 'behind' }
  /** Another run of this member goes on beside this one, until `alone-again`. */
  | { readonly kind: 'copied'; readonly reason: string }
  | { readonly kind: 'alone-again' }
  /** A record fails its checksum: it is refused until it is `mended`. */
  | { readonly kind: 'damaged'; readonly key: string }
  | { readonly kind: 'mended'; readonly key: string }
  /** Every record was looked at once more; `records` of them since the start. */
  | { readonly kind: 'scrubbed'; readonly records: number }
  | { readonly kind: 'store-failed'; readonly message: string };
