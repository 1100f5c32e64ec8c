/**
 * What a client of this member can ask of the core, and what it hears back. An expected failure
 * is an outcome, never an exception.
 */
import type { IndexEntry } from '../ports.ts';
import type { BucketName, BucketSettings, Copy, MemberId, PartitionId, QuorumSpec, WriteQuorumSpec } from '../types.ts';

export type Command =
  | {
      readonly kind: 'get';
      readonly bucket: BucketName;
      readonly key: string;
      readonly r?: QuorumSpec;
      readonly sloppy?: boolean;
      readonly timeoutMs?: number;
      /** Answers at once with this device's copy, if it holds a value: whoever asks so reads again for what others wrote. */
      readonly isHere?: boolean;
      /**
       * Says that nothing is there also where a write may have been acknowledged by devices that are away alone. By
       * default so in buckets where one copy is enough.
       */
      readonly acceptsMiss?: boolean;
    }
  | {
      readonly kind: 'put';
      readonly bucket: BucketName;
      readonly key: string;
      /** `undefined` deletes. */
      readonly value: Uint8Array | undefined;
      readonly contentType: string;
      /** The token of a read. Without one the write adds a sibling. */
      readonly context?: string;
      /** The same for every retry of one write: it then makes one sibling, not two. */
      readonly writeId?: string;
      readonly w?: WriteQuorumSpec;
      readonly sloppy?: boolean;
      readonly timeoutMs?: number;
    }
  | {
      readonly kind: 'list';
      readonly bucket: BucketName;
      readonly prefix: string;
      readonly after?: string;
      readonly limit: number;
      /** Keys of which only deletions are left, too. */
      readonly withDeleted?: boolean;
      /** Asks a majority of owners at least, and everybody who is there: for a backup. */
      readonly isThorough?: boolean;
      /** Lists what this device holds, if it keeps the whole bucket. */
      readonly isHere?: boolean;
    }
  /** `isHere`: as of a list. */
  | {
      readonly kind: 'conflicts';
      readonly bucket?: BucketName;
      readonly after?: RowName;
      readonly limit: number;
      readonly isHere?: boolean;
    }
  | { readonly kind: 'buckets' }
  /** `withOlder`: also versions beyond the number that the bucket keeps, as far as they are there. */
  | {
      readonly kind: 'history';
      readonly bucket: BucketName;
      readonly key: string;
      readonly r?: QuorumSpec;
      readonly timeoutMs?: number;
      readonly withOlder?: boolean;
    }
  | { readonly kind: 'placement'; readonly bucket: BucketName; readonly key: string }
  /** Hand over and go. `force`: at once, whatever others lack. */
  | { readonly kind: 'leave'; readonly force: boolean }
  | { readonly kind: 'remove-member'; readonly member: MemberId }
  /** This device, and who works at it, are called so from now on. */
  | { readonly kind: 'rename'; readonly name: string; readonly person: string | undefined }
  | { readonly kind: 'set-bucket'; readonly bucket: BucketName; readonly settings: Partial<BucketSettings> }
  /** All of a key, for a backup: read from every primary that is there, and from a majority at least, or with `acceptsStale` from whoever has it. */
  | { readonly kind: 'export'; readonly bucket: BucketName; readonly key: string; readonly acceptsStale?: boolean }
  /** Writes what a key lacks of its backup, and never takes anything back. */
  | {
      readonly kind: 'import';
      readonly bucket: BucketName;
      readonly key: string;
      /** Context of the backup: it covers `siblings`. */
      readonly context: string;
      readonly siblings: readonly BackupSibling[];
      /** Says what would be written, and writes nothing. */
      readonly dryRun: boolean;
      /** Where too few owners are there, the key is compared with what can be had, and written as far as it goes. */
      readonly acceptsStale?: boolean;
      /** A list has just told that nobody keeps anything of the key: it is not read once more. */
      readonly isNew?: boolean;
    }
  /** Settings of a backup: taken where the bucket has none of its own. */
  | {
      readonly kind: 'import-bucket';
      readonly bucket: BucketName;
      readonly settings: BucketSettings;
      readonly dryRun: boolean;
    }
  /** A person at this device merges this key now, or no more: told to the others. */
  | { readonly kind: 'say-merging'; readonly bucket: BucketName; readonly key: string; readonly isOn: boolean }
  /** A window of this device has a key open, and has typed `unsaved`; `undefined`: it has closed it. */
  | {
      readonly kind: 'say-typing';
      readonly bucket: BucketName;
      readonly key: string;
      readonly window: string;
      readonly unsaved: string | undefined;
    }
  /** Compares everything, or one bucket, with everybody who is alive, now. Takes as long as it takes. */
  | { readonly kind: 'repair'; readonly bucket?: BucketName };

/** A window that has a key open, or all keys of a bucket. */
export interface OpenWindow {
  /** `''`: all. */
  readonly key: string;
  readonly member: MemberId;
  /** Chosen by the window. */
  readonly window: string;
  /** Unsaved text, as windows write it; may be empty. */
  readonly unsaved: string;
}

export interface ReadSibling {
  /** `undefined` = deleted. */
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
  /** `actor:counter`. */
  readonly dot: string;
  readonly writtenBy: MemberId;
  /** Wall ms of the writer. */
  readonly writtenAt: number;
  /** Its writer had seen nothing under this key. */
  readonly isFirst?: true;
  /** Merged by a member without asking anybody, or taken apart again by a person; absent = written as any. */
  readonly origin?: 'merged' | 'apart';
}

/** A sibling with all that makes it the same sibling elsewhere. */
export interface BackupSibling extends ReadSibling {
  /** The same for every retry of one write; empty when it is not known. */
  readonly writeId: string;
  /** The token of what its writer had seen; empty for nothing. */
  readonly seen: string;
  /** Its place among the writes of a last-writer-wins bucket; absent = by `writtenAt`. */
  readonly stamp?: number;
}

export interface ReplyFrom {
  readonly member: MemberId;
  readonly role: 'primary' | 'fallback';
}

/** Why a command was not carried out. */
export type Refusal =
  | { readonly kind: 'bad-request'; readonly code: 'BAD_REQUEST' | 'CONTEXT_MISMATCH'; readonly message: string }
  | { readonly kind: 'too-large'; readonly message: string }
  | { readonly kind: 'overloaded'; readonly message: string }
  | { readonly kind: 'read-only'; readonly message: string }
  /** Another device runs with a copy of this one's data folder. */
  | { readonly kind: 'quarantined'; readonly message: string }
  /** `durable` > 0: the write may survive all the same. `silent`, of a read: owners that did not answer, and may have the key. */
  | {
      readonly kind: 'unreachable';
      readonly needed: number;
      readonly acks: number;
      readonly durable: number;
      readonly silent?: readonly MemberId[];
    };

/** Why a command about members, or any from outside the team, was not carried out. */
export type MemberRefusal =
  /** This device has left its team, or was removed from it. */
  { readonly kind: 'no-team'; readonly message: string } | { readonly kind: 'not-found'; readonly message: string };

export interface ReadOutcome {
  readonly kind: 'read';
  readonly context: string;
  readonly siblings: readonly ReadSibling[];
  /** The latest version that is kept anywhere of those that all siblings come from. */
  readonly base: ReadSibling | undefined;
  /** All or some of them have a later one in common: nothing may be merged by this one. */
  readonly isBaseOld?: boolean;
  /** Where only some have, and each such version is known: how all are merged, one round after the other. */
  readonly rounds?: readonly MergeRound[];
  readonly replies: readonly ReplyFrom[];
  readonly needed: number;
  readonly acks: number;
  /** Less evidence than `needed`, or so many owners away that they may have a later write. */
  readonly isMaybeStale: boolean;
  /** Those owners. */
  readonly away?: readonly MemberId[];
}

export interface MergeRound {
  /** Dots of what is merged. What comes of it takes the place of the first in later rounds. */
  readonly of: readonly string[];
  readonly base: ReadSibling;
}

export interface EarlierVersion extends ReadSibling {
  /** Wall ms until which it was the current one; absent where nobody knows. */
  readonly until?: number;
}

export interface HistoryOutcome {
  readonly kind: 'history';
  /** Covers the current siblings, none of which is among the versions. */
  readonly context: string;
  /** Newest first. */
  readonly versions: readonly EarlierVersion[];
  /** So many of the newest follow each other up to the current ones: no version is missing between, not even a deletion. */
  readonly unbroken: number;
  /** The members that told what is current. */
  readonly replies: readonly ReplyFrom[];
  /** Replicas that were asked for versions and did not answer: they may hold more. */
  readonly silent: readonly MemberId[];
  /** False when a replica holds more than fits its answer. */
  readonly isWhole: boolean;
  /** Owners that are away, if they are so many that they may have a later write. */
  readonly away?: readonly MemberId[];
  /** The versions from which a member merged the current one by itself, if all of them are still kept. `context` covers them, and not the merge. */
  readonly merge?: {
    readonly versions: readonly ReadSibling[];
    readonly base: ReadSibling;
    readonly isBaseOld?: boolean;
    readonly context: string;
  };
}

export interface WriteOutcome {
  readonly kind: 'written';
  readonly context: string;
  readonly copies: readonly Copy[];
  readonly needed: number;
  readonly acks: number;
  readonly siblings: number;
  /** `w=any` was asked and only fallbacks or this device hold it. */
  readonly hereOnly: boolean;
}

export interface ListOutcome {
  readonly kind: 'listed';
  /** By the key's UTF-8 bytes; those with `live` 0 only when they were asked for. */
  readonly entries: readonly IndexEntry[];
  readonly next: string | undefined;
  readonly partial: readonly PartitionId[];
  /** Fewer owners of some partition answered than a read needs: keys that only others have are missing. */
  readonly isMaybeStale?: boolean;
  /** Owners that did not answer, and are so many that they may have acknowledged a write alone. */
  readonly away?: readonly MemberId[];
}

/** A row's place among those of all buckets. */
export interface RowName {
  readonly bucket: BucketName;
  readonly key: string;
}

export interface ConflictsOutcome {
  readonly kind: 'conflicts';
  /** By bucket, then by key. */
  readonly entries: readonly { readonly bucket: BucketName; readonly entry: IndexEntry }[];
  readonly next: RowName | undefined;
  readonly partial: readonly PartitionId[];
}

export interface BucketsOutcome {
  readonly kind: 'buckets';
  /** Buckets that were written to. */
  readonly buckets: readonly BucketName[];
  /** Buckets that have settings of their own. */
  readonly configured: readonly { readonly bucket: BucketName; readonly settings: BucketSettings }[];
  readonly partial: readonly PartitionId[];
  /** This device has not fetched all that it is to keep, and too few others are there: an export can only have what is here. */
  readonly isMaybeStale?: boolean;
}

/** No siblings: nothing is stored under the key. */
export interface ExportOutcome {
  readonly kind: 'exported';
  readonly context: string;
  /** Every one that is stored: retries that a read shows as one, and deletions, too. */
  readonly siblings: readonly BackupSibling[];
  /** Owners that did not answer, and are so many that they may have acknowledged a write alone. */
  readonly away?: readonly MemberId[];
}

/** Siblings of the backup, by what became of them. */
export interface ImportOutcome {
  readonly kind: 'imported';
  readonly written: number;
  readonly present: number;
  /** Replaced since the backup by writes that had seen them. */
  readonly superseded: number;
  /** Changed in the backup, and no later than what is there, where the latest counts. */
  readonly changed: number;
  /** Owners that did not answer, and are so many that they may have acknowledged a write alone: it was not compared with. */
  readonly away?: readonly MemberId[];
}

export interface PlacementOutcome {
  readonly kind: 'placed';
  readonly partition: PartitionId;
  /** 32 hex digits. */
  readonly position: string;
  readonly primaries: readonly MemberId[];
  readonly fallbacks: readonly MemberId[];
  readonly holders: readonly {
    readonly member: MemberId;
    readonly dots: readonly string[];
    readonly durable: boolean;
  }[];
  /** All dots that the holders have together, without those that one of them knows to be replaced. */
  readonly dots: readonly string[];
  /** Asked, and did not answer: they may have it or not. */
  readonly silent: readonly MemberId[];
  /** A write of the key that this device made since its start has reached no other machine. */
  readonly hereOnly?: true;
}

export interface RepairOutcome {
  readonly kind: 'repaired';
  /** Partitions of this member that were compared with somebody, each counted once a class of `n`. */
  readonly partitions: number;
  /** Comparisons of a partition with a peer. */
  readonly exchanged: number;
  /** Keys that were not the same, and those of them that are now. */
  readonly differing: number;
  readonly repaired: number;
  /** Members that were alive and not compared with, or not in everything: they exchanged with others, or did not answer. */
  readonly leftOut?: readonly MemberId[];
}

export type Outcome =
  | ReadOutcome
  | WriteOutcome
  | ListOutcome
  | ConflictsOutcome
  | BucketsOutcome
  | ExportOutcome
  | ImportOutcome
  | { readonly kind: 'bucket-imported'; readonly isTaken: boolean }
  | HistoryOutcome
  | PlacementOutcome
  | RepairOutcome
  | { readonly kind: 'settings'; readonly settings: BucketSettings }
  /** Other members that merge this key. */
  | { readonly kind: 'merging'; readonly by: readonly MemberId[] }
  /** The other windows that have the key open. */
  | { readonly kind: 'typing'; readonly windows: readonly OpenWindow[] }
  /** The leave has begun; the member's own record says how far it is. */
  | { readonly kind: 'departing' }
  | { readonly kind: 'removed'; readonly member: MemberId }
  | { readonly kind: 'renamed' }
  | Refusal
  | MemberRefusal;

/** News that the core tells its listeners, unasked. */
export type Notice =
  | {
      readonly kind: 'put' | 'delete' | 'conflict' | 'resolved';
      readonly bucket: BucketName;
      readonly key: string;
      /** The token of what is there now: made for whoever wants it, since every write passes here. */
      readonly context: () => string;
      /** The writer of the latest version that is there now, and the wall time by that writer's clock, ms. */
      readonly by: MemberId;
      readonly writtenAt: number;
      /** That version was merged by the rules alone: nobody chose it. */
      readonly isMergedByItself?: true;
    }
  | {
      readonly kind: 'copies';
      readonly bucket: BucketName;
      readonly key: string;
      /** The write. Each of the copies has it, or one that replaced it; what else the context covers may be missing there. */
      readonly dot: string;
      /** Made for whoever wants it, as above. */
      readonly context: () => string;
      readonly copies: readonly Copy[];
      readonly needed: number;
    }
  /** Another member began to merge a key, or has stopped. */
  | { readonly kind: 'merging'; readonly bucket: BucketName; readonly key: string; readonly by: readonly MemberId[] }
  /** Somebody types in a key that is open here; `undefined`: that window has closed it. */
  | {
      readonly kind: 'typing';
      readonly bucket: BucketName;
      readonly key: string;
      readonly member: MemberId;
      readonly window: string;
      readonly unsaved: string | undefined;
    }
  | { readonly kind: 'members' };
