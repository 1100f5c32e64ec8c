/** The types shared by all of `p2p/`. */

/** A member: its libp2p peer id as a string (base58btc, Ed25519). */
export type MemberId = string;

/** A machine. Several members on one machine count as one copy. */
export type MachineId = string;

/**
 * The author of dots: one boot of one store (8 random bytes as 11 base64url characters). Each boot has a new actor, so
 * a copied disk can never repeat another's dots.
 */
export type ActorId = string;

/** A bucket's name: 1 to 128 bytes of UTF-8. */
export type BucketName = string;

/** Number of a partition, 0 to Q-1. */
export type PartitionId = number;

/** A ring position: 16 bytes, big endian. */
export type Position = Uint8Array;

/** A key and its ring position. `id` is unique across buckets and cheap to compare. */
export interface KeyRef {
  readonly bucket: BucketName;
  readonly key: string;
  readonly position: Position;
  readonly partition: PartitionId;
  /** Merkle leaf of the partition that the position falls in, 0 to LEAVES_PER_PARTITION-1. */
  readonly leaf: number;
  /** `bucket + "\0" + key`. */
  readonly id: string;
}

/** Identifies one write by its actor and counter. */
export interface Dot {
  readonly actor: ActorId;
  readonly counter: number;
}

/** Writes of one actor: all with a higher counter than `after`. */
export interface WritesOfActor {
  readonly actor: ActorId;
  readonly after: number;
}

/** How a bucket treats concurrent writes. */
export type Resolution = 'siblings' | 'lww';

/** `auto`: members merge non-overlapping edits automatically. `people`: users resolve every conflict. */
export type Merging = 'auto' | 'people';

/** A quorum size, as a number or a keyword. */
export type QuorumSpec = number | 'one' | 'quorum' | 'all';
export type WriteQuorumSpec = QuorumSpec | 'any';

export interface BucketSettings {
  /** Copies: a number, or every member. */
  readonly n: number | 'all';
  readonly r: QuorumSpec;
  readonly w: WriteQuorumSpec;
  readonly sloppy: boolean;
  readonly resolution: Resolution;
  /** Earlier versions that each replica keeps per key, 0 to 100. A conflict's base is kept in addition. */
  readonly historyVersions: number;
  /** Days for which a replaced version is kept at most, 1 to 3,650. */
  readonly historyDays: number;
  /** Defaults to `people`. */
  readonly merging?: Merging;
}

/** `admin` also admits, removes, grants and changes settings. `reader` changes nothing. */
export type Access = 'admin' | 'editor' | 'reader';

export type MemberStatus = 'joining' | 'up' | 'leaving' | 'left' | 'removed';
export type Liveness = 'alive' | 'suspect' | 'down';

/** One machine that has a write on disk, and its role. */
export interface Copy {
  readonly member: MemberId;
  readonly role: 'primary' | 'fallback';
  readonly durable: boolean;
}

/** The statuses that a member can declare for itself. */
export type OwnStatus = Exclude<MemberStatus, 'removed'>;

/**
 * A member's signed description of itself, plus any removal signed by another member. See `membership/member-record.ts`
 * for how records merge.
 */
export interface MemberRecord {
  readonly member: MemberId;
  readonly incarnation: number;
  /** The effective status, derived from `said`, `removal` and the admission. Never transmitted. */
  readonly status: MemberStatus;
  /** The status that the member declared. */
  readonly said: OwnStatus;
  readonly name: string;
  /** The device's user name, if set. */
  readonly person?: string;
  readonly machine: MachineId;
  readonly zone: string | undefined;
  /** The member's relative share of the ring. With 0 it stores nothing. */
  readonly weight: number;
  /** Selects the layout of its virtual nodes; chosen on joining (`ring/seed-choice.ts`). Defaults to 0. */
  readonly seed?: number;
  /** Multiaddrs, `/p2p/…` included. */
  readonly addresses: readonly string[];
  readonly admission: Admission;
  /** The encoded fields that a later release has appended. Never empty. */
  readonly unknownFields?: Uint8Array;
  /** Signed by `member`, over all fields above except `status`. */
  readonly signature: Uint8Array;
  /** A removal is permanent. */
  readonly removal: Removal | undefined;
}

/** A signed statement that removes a member from the team. Any other member may sign it. */
export interface Removal {
  readonly by: MemberId;
  /** The signer's wall time in ms. Never earlier than a known admission by the removed member. */
  readonly at: number;
  /** Signed by `by`, over (team id, removed member, at, known). */
  readonly signature: Uint8Array;
  /** Absent if the signer's own membership derives from the removed member (`membership/known-admissions.ts`). */
  readonly known?: KnownAdmissions;
}

/** The members that a removed member is known to have admitted, according to an independent signer. */
export interface KnownAdmissions {
  /** Hashes of member ids, sorted and unique. */
  readonly admitted: readonly Uint8Array[];
  /** The chain of admissions from the removal's signer up to the founder. */
  readonly path: readonly Admission[];
}

/** A member's signed admission of another. The founder admits itself; all other admissions chain back to it. */
export interface Admission {
  readonly by: MemberId;
  /** Wall ms. */
  readonly at: number;
  /** Signed by `by`, over (team id, admitted member, at). */
  readonly signature: Uint8Array;
}

export interface Team {
  /** A hash of the other fields (`membership/team.ts`). */
  readonly id: string;
  readonly name: string;
  /** Q: a power of two, 1 to 65,536, fixed for ever. */
  readonly partitions: number;
  readonly founder: MemberId;
  /** 16 random bytes. */
  readonly nonce: Uint8Array;
}
