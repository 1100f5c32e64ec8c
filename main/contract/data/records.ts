/** Records, their lists and their buckets. */
import type { ApiErrorBody } from '../error-code.ts';
import type { Summary } from './summary.ts';
import type { TypingWindow, Unsaved } from '../collaboration/typing.ts';

export interface RecordCalls {
  get: (
    params: KeyName &
      ReadOptions & {
        /** Adds `disputed` and `merged` for a record in conflict. For the window. Not in HTTP. */
        readonly inConflict?: boolean;
        /** In a conflict, gives each sibling a `context` with which a write replaces only that sibling. */
        readonly contexts?: boolean;
        /** With `contexts`: the context of an earlier read or write, for `continues`. For the window. Not in HTTP. */
        readonly ownContext?: string;
        /** With `contexts`: the device for `hasLastSave`. For the window. Not in HTTP. */
        readonly savedBy?: SavedBy;
      },
  ) => ReadResult;
  /** Without `context` or a condition, adds a sibling instead of overwriting. */
  put: (
    params: KeyName &
      WriteOptions &
      Conditions &
      Widening & {
        readonly value: string;
        readonly encoding: Encoding;
        readonly contentType: string;
        readonly context?: string;
        /** If the write replaces a sibling whose `origin` is `apart`, it keeps that origin. */
        readonly keepApart?: boolean;
      },
  ) => WriteResult;
  /** Needs `context` or a condition. */
  delete: (
    params: KeyName &
      WriteOptions &
      Conditions &
      Widening & {
        readonly context?: string;
        /** As in `startDeletion`. */
        readonly withPictures?: boolean;
      },
  ) => WriteResult;
  /** Writes, deletes and then reads up to 1,000 keys. Not atomic: each key has the result of a single request. */
  batch: (params: BatchParams) => BatchResult;
  /** Lists keys in the order of their bytes. A page may be short or empty and still have `next`. */
  keys: (params: {
    readonly bucket: string;
    readonly prefix?: string;
    readonly after?: string;
    readonly limit?: number;
    /** Includes deleted keys, unless they were emptied from the Trash. */
    readonly deleted?: boolean;
    /** Lists from the local store if the bucket has `n: 'all'`. */
    readonly here?: boolean;
    /** Like `here`, but fails with `OVERLOADED` instead of omitting the member's own keys. For the change feed. */
    readonly ownCopy?: boolean;
    /** Adds `storedAt`, for which the member reads each key. Over HTTP, a short list of local keys has it by default. */
    readonly storedAt?: boolean;
    /** Unless `storedAt` is given, adds that field to a short list of local keys. */
    readonly storedAtIfCheap?: boolean;
  }) => KeyPage;
  /** Like `keys`, but includes the values of JSON records. `only` reads just the given keys. */
  rows: (params: {
    readonly bucket: string;
    /** Adds each row's `origin`. */
    readonly origins?: boolean;
    readonly prefix?: string;
    readonly after?: string;
    readonly limit?: number;
    readonly only?: readonly string[];
  }) => RecordPage;
  /** Returns a one-line preview of each record. Previews may be stale. */
  summaries: (params: { readonly bucket: string; readonly keys: readonly string[] }) => {
    readonly summaries: readonly Summary[];
  };
  /** Counts the copies of each record. */
  copies: (params: { readonly bucket: string; readonly keys: readonly string[] }) => {
    readonly copies: readonly KeyCopies[];
  };
  /**
   * Reads the record that had `context` at this key, wherever it is now. `found` is absent if the record is deleted,
   * cannot be traced, or shares its key with another record.
   */
  followRecord: (params: KeyName & { readonly context: string }) => {
    readonly found?: { readonly name: KeyName; readonly read: ReadResult };
  };
  /** Asks each holder now, and repairs nothing. `vectors` adds the version vectors, which cost a read of the history. */
  placement: (params: KeyName & { readonly vectors?: boolean }) => Placement;
  conflicts: (params: { readonly bucket?: string; readonly after?: string; readonly limit?: number }) => ConflictPage;
  /**
   * Merges a key's siblings now, if the bucket allows it and they do not overlap. `isOne` is true if one version
   * remains.
   */
  mergeItself: (params: KeyName) => { readonly isOne: boolean };
  /** Lists the keys that other members are merging. */
  merging: (params: Record<string, never>) => readonly MergingKey[];
  /**
   * Announces that this window starts or stops merging a key, and returns who else is merging it. Expires after 35 s
   * unless repeated.
   */
  sayMerging: (params: KeyName & { readonly isOn: boolean }) => MergingKey;
  /**
   * Publishes the unsaved text of a key that is open in `window`; `null` closes the key. Returns the other windows that
   * have it open, and subscribes to their `typing` events. Expires after 25 s unless repeated, so repeat it every
   * 10 s. The key `''` means all keys of the bucket. Nothing is stored.
   */
  sayTyping: (
    params: KeyName & { readonly window: string; readonly unsaved: Unsaved | null },
  ) => readonly TypingWindow[];
  buckets: (params: Record<string, never>) => BucketPage;
  /** Answers without the disk or other members, so a client can tell a hung member from a slow request. */
  teamId: (params: Record<string, never>) => { readonly teamId: string };
  getBucket: (params: { readonly bucket: string }) => BucketInfo;
  setBucket: (params: { readonly bucket: string } & Partial<Omit<BucketInfo, 'bucket'>>) => BucketInfo;
  /** Call before a window's first write to a bucket. A new bucket gets a copy on every device and automatic merging. */
  beginBucket: (params: { readonly bucket: string }) => BucketInfo;
  /** Lists the buckets created in a window, which are shown even when empty, and those deleted in one. */
  madeFolders: (params: Record<string, never>) => {
    readonly folders: readonly string[];
    readonly removed?: readonly string[];
    /** Buckets in which members have reported keys. A new name means that `buckets` has changed. */
    readonly reported?: readonly string[];
  };
  /** Adds a bucket to `madeFolders`, or removes it with `isKept: false`. */
  keepFolder: (params: { readonly bucket: string; readonly isKept: boolean }) => Record<string, never>;
  /** Offers to replicate buckets to every device. `null` if there are none, or if the team has already decided. */
  everywhere: (params: Record<string, never>) => EverywhereOffer | null;
  /** Accepts or declines, for the whole team, the offer to replicate folders to every device. */
  answerEverywhere: (params: { readonly isWanted: boolean }) => Record<string, never>;
  /** Changes fields of a JSON record. */
  patch: (
    params: KeyName &
      WriteOptions &
      Conditions &
      LabelOption & {
        readonly fields: readonly FieldPatch[];
        /** Adds to numbers, after `fields` were changed. Concurrent additions all count. */
        readonly add?: readonly FieldAddition[];
        /**
         * Also changes a record in conflict, in all its siblings, unless a field is disputed or the row is locked. The
         * conflict stays.
         */
        readonly inConflict?: boolean;
        /** The version that the user edited. A field that has changed since is then written as a sibling, not skipped. */
        readonly seen?: { readonly text: string; readonly context: string };
      },
  ) => PatchResult;
}

export interface KeyName {
  readonly bucket: string;
  readonly key: string;
}

export type Encoding = 'utf8' | 'base64';

export interface Sibling {
  /** `null` for a deletion. */
  readonly value: string | null;
  readonly encoding: Encoding;
  readonly contentType: string;
  /** The decoded text, if the value is text but not valid UTF-8. `value` then holds the raw bytes. */
  readonly text?: TextReading;
  readonly deleted: boolean;
  /** A rule of expiry wrote this deletion. */
  readonly expired?: true;
  /** `actor:counter`. */
  readonly dot: string;
  /**
   * With `contexts`, in a conflict: covers this sibling and no other. Absent for a deletion, and if the value includes
   * counts or patches of other siblings.
   */
  readonly context?: string;
  /** @internal With `ownContext`: this sibling is that version, or has replaced it. */
  readonly continues?: true;
  /** @internal With `savedBy`: this sibling is that device's last save, or descends from it. */
  readonly hasLastSave?: true;
  /** Member id. */
  readonly writtenBy: string;
  readonly writtenByName: string;
  /** The writing device's current user name; `null` if unset or unknown. */
  readonly writtenByPerson: string | null;
  /** ISO 8601, by the writer's clock. Outside a history, a move or a rewritten link keeps the earlier time and author. */
  readonly writtenAt: string;
  /** The time of the write that put this version under its key, which may be a move or an import. */
  readonly storedAt?: string;
  /**
   * `merged`: written by an automatic merge. `apart`: an automatic merge was undone, and people must merge by hand.
   * `moved`: the copy or the deletion that a move wrote.
   */
  readonly origin?: 'merged' | 'apart' | 'moved';
  /** In a history: the key that the version was written under, if the record has moved since. */
  readonly at?: KeyName;
  /** In a history: the version belongs to a deleted record that had this key before. Such versions come last. */
  readonly otherRecord?: true;
  /** In a history with `parents`: the dots of the latest listed versions that the writer had seen. A merge has several. */
  readonly parents?: readonly string[];
  /** In a history with `parents`: the writer had seen a version that is not listed, and is newer than `parents`. */
  readonly skipsVersions?: true;
  /** In a history with `parents`: the writer only carried an edit after a move, rewrote links, or undid a merge. */
  readonly derived?: true;
  /**
   * Present for a file. `value` and `contentType` then describe its manifest; writing these to another key copies the
   * file.
   */
  readonly file?: FileInfo;
}

export interface SavedBy {
  readonly member: string;
  /** One of the device's saves of this key, which the history may no longer have. */
  readonly known?: { readonly dot: string; readonly atMs: number };
}

export interface TextReading {
  /** Without a byte order mark. */
  readonly value: string;
  /** A WHATWG encoding name, such as `utf-16le` or `windows-1252`. */
  readonly charset: string;
  /** True if neither a byte order mark nor the content type names the charset. */
  readonly isGuess: boolean;
}

export interface FileInfo {
  readonly size: number;
  readonly contentType: string;
}

export interface Reply {
  readonly member: string;
  readonly role: 'primary' | 'fallback';
}

export interface CopyInfo extends Reply {
  readonly durable: boolean;
}

export interface ReadOptions {
  /** The number of replies to wait for. Default: the bucket's setting. */
  readonly r?: number | QuorumWord;
  /** Lets fallbacks stand in for offline owners. Default: the bucket's setting. */
  readonly sloppy?: boolean;
  /** Default: 5,000. */
  readonly timeoutMs?: number;
  /**
   * Returns the local copy immediately if it holds a value. The value may be stale, so read again without this option.
   */
  readonly here?: boolean;
  /** Returns the local copy if there is one, or fails with `OVERLOADED` if it cannot be read. For the change feed. */
  readonly ownCopy?: boolean;
  /** `false` omits `base` and `baseIsOld`, which makes a read of siblings cheaper. Default: `true`. */
  readonly base?: boolean;
  /** Reports a missing key without waiting for slow devices. For the window, before it creates the key. Not in HTTP. */
  readonly skipsSlow?: boolean;
}

/**
 * A record in conflict whose other fields a patch with `inConflict` can change. Both are absent if the row is locked: its
 * siblings have no usable base, or include a deletion or another record.
 */
export interface DisputedFields {
  /** The fields that a user has to decide. Empty if the siblings merge without a question. */
  readonly disputed: readonly string[];
  /** The record's JSON with the merged values of the other fields. Disputed fields are those of the newest sibling. */
  readonly merged: string;
}

export interface ReadResult {
  /** @internal With `inConflict`: see `DisputedFields`. */
  readonly disputed?: readonly string[];
  /** @internal With `inConflict`: see `DisputedFields`. */
  readonly merged?: string;
  /** Covers exactly `siblings`. Empty when nothing was ever written. */
  readonly context: string;
  /** Includes deletions. Empty if the key was never written; only deletions means "not found". */
  readonly siblings: readonly Sibling[];
  /** The entity tag, with its quotes, for `ifMatch`. Absent unless the key has exactly one version, which is a value. */
  readonly etag?: string;
  /** Newest retained version that all siblings descend from. */
  readonly base?: Sibling;
  /** Some siblings share a later ancestor than `base`. Compared with `base`, a reverted change looks like no change. */
  readonly baseIsOld?: true;
  /** With `baseIsOld`: the siblings are different resolutions of one conflict, and `base` is one of its versions. */
  readonly hasResolutions?: true;
  /** The record has moved to this key. A value among `siblings` is a late edit that is about to follow it. */
  readonly movedTo?: KeyName;
  /** Two people moved the record at the same time, and this was the other key. `keepTitle` or a move decides. */
  readonly otherTitle?: KeyName;
  readonly replies: readonly Reply[];
  readonly needed: number;
  readonly acks: number;
  /** Too few owners replied, so a newer write may exist. Sent as `X-Maybe-Stale: true` over HTTP. */
  readonly maybeStale?: true;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
  /** With `maybeStale`: how many devices own the key. */
  readonly owners?: number;
  /** The read has its quorum, and has `maybeStale` only because the key is changing owners. */
  readonly ownersChanging?: true;
  /** With `maybeStale`: the bucket allows sloppy quorums, so any device may hold a write. */
  readonly sloppy?: true;
}

export interface WriteOptions {
  /** The number of copies on disk to wait for. Default: the bucket's setting. */
  readonly w?: number | QuorumWord | 'any';
  /** Lets fallbacks stand in for offline owners. Default: the bucket's setting. */
  readonly sloppy?: boolean;
  /** Default: 5,000. */
  readonly timeoutMs?: number;
  /**
   * A random id of 1 to 64 letters, digits, `-` or `_`. Retries with the same id create only one sibling; never reuse
   * it for another write. Sent as `Idempotency-Key` over HTTP.
   */
  readonly writeId?: string;
  /** If no quorum answers, repeat the write with `w: 'any'` under the same write id. */
  readonly fallback?: boolean;
  /** For a retry at another member: how often the client has changed its member since the first attempt. */
  readonly failover?: number;
}

/** If a condition is false, the write fails with `PRECONDITION_FAILED`. Writes through other members can still race. */
export interface Conditions {
  /** The value must have one of these entity tags, written as in `If-Match`. `*` matches any value. */
  readonly ifMatch?: string;
  /** The value must have none of these entity tags, written as in `If-None-Match`. */
  readonly ifNoneMatch?: string;
  /** The key must have no value. The same as `ifNoneMatch: '*'`. */
  readonly ifAbsent?: boolean;
}

export interface Widening {
  /** If the member reads newer versions, it refuses the write, and returns their `context`. Not for a retry. */
  readonly widen?: boolean;
  /** With `widen`: the quorum of that read. */
  readonly r?: number | QuorumWord;
}

export interface WriteResult {
  readonly context: string;
  /** After a conditional put, or a conditional patch without `add`: the entity tag of the written version. */
  readonly etag?: string;
  /** No majority answered, so the condition was compared with the reachable copies, which may lack a later write. */
  readonly maybeStale?: true;
  readonly acks: number;
  readonly needed: number;
  readonly copies: readonly CopyInfo[];
  /** Siblings of the key after this write, as its coordinator saw it. */
  readonly siblings: number;
  /**
   * True if a `w=any` write reached no other primary, or a part of the file has too few copies. HTTP then responds with
   * 202.
   */
  readonly hereOnly: boolean;
}

export interface BatchParams extends Omit<WriteOptions, 'writeId'>, Pick<ReadOptions, 'r' | 'base'> {
  readonly bucket: string;
  readonly puts?: readonly BatchPut[];
  readonly deletes?: readonly BatchDelete[];
  /** Read after the writes have ended. */
  readonly gets?: readonly string[];
}

export interface BatchPut extends Conditions {
  readonly key: string;
  readonly value: string;
  /** Defaults to `utf8`. */
  readonly encoding?: Encoding;
  /** Defaults to the type of the key's extension, or to `application/octet-stream`. */
  readonly contentType?: string;
  readonly context?: string;
  readonly writeId?: string;
}

export interface BatchDelete extends Conditions {
  readonly key: string;
  /** Without a context or a condition, the key fails with `CONTEXT_REQUIRED`. */
  readonly context?: string;
  readonly writeId?: string;
}

/** Each list is in the order of the request. An item has failed if it has a `code`. */
export interface BatchResult {
  readonly puts: readonly (BatchWritten | BatchFailure)[];
  readonly deletes: readonly (BatchWritten | BatchFailure)[];
  readonly gets: readonly (BatchRead | BatchFailure)[];
}

export interface BatchWritten extends Omit<WriteResult, 'hereOnly'> {
  /** As it was given, without normalization. */
  readonly key: string;
  /** 202 stands for `hereOnly`. */
  readonly status: 200 | 202;
}

export interface BatchRead extends ReadResult {
  readonly key: string;
  /** 300 if there are several siblings. */
  readonly status: 200 | 300;
}

/** Includes a get of a missing or deleted key, as `NOT_FOUND`. */
export interface BatchFailure extends ApiErrorBody {
  readonly key: string;
  /** The HTTP status of the error. */
  readonly status: number;
}

export interface KeyRow {
  readonly key: string;
  readonly siblings: number;
  readonly contentType: string;
  readonly size: number;
  readonly writtenBy: string;
  readonly writtenAt: string;
  /** In a list of keys: the latest `storedAt` of the key's values. Absent if the key was not read. */
  readonly storedAt?: string;
  /** All siblings are deletions. */
  readonly deleted?: true;
  /** With `deleted`: the key was moved away. */
  readonly moved?: true;
  /** With `deleted`: the bucket's rule of expiry deleted the key. */
  readonly expired?: true;
  /** The value is a large file stored in parts. `contentType` and `size` describe the file. */
  readonly isFile?: true;
}

export interface KeyPage {
  readonly keys: readonly KeyRow[];
  /** Pass as `after` to get the next page. Absent on the last page. */
  readonly next?: string;
  /** Partitions with no reachable owner. */
  readonly partial?: readonly number[];
  /** Too few owners of some partition replied, so newer writes may be missing. */
  readonly maybeStale?: true;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
}

export interface ConflictRow extends KeyRow {
  readonly bucket: string;
}

export interface ConflictPage {
  /** Sorted by bucket, then by key. */
  readonly conflicts: readonly ConflictRow[];
  /** Pass as `after` to get the next page. Absent on the last page. */
  readonly next?: string;
  readonly partial?: readonly number[];
  /** Conflicts may be missing, because this member was removed or a demoted one has keys to hand over. */
  readonly maybeStale?: true;
}

/** A key that other members are merging. This is advisory: it locks nothing and is not stored. */
export interface MergingKey extends KeyName {
  /** Member ids, excluding this device. */
  readonly by: readonly string[];
}

/** One entry of a version vector: the actor's writes to the key up to `counter`. */
export interface VectorEntry {
  readonly actor: string;
  readonly counter: number;
  /** Inclusive ranges of lower counters that were not seen. */
  readonly except?: readonly { readonly from: number; readonly to: number }[];
}

export interface Placement {
  readonly partition: number;
  /** 32 hex digits. */
  readonly position: string;
  readonly primaries: readonly string[];
  readonly fallbacks: readonly string[];
  /** With `vectors`: the bucket's `n`, `r` and `w` as numbers of devices in this team. */
  readonly quorum?: { readonly n: number; readonly r: number; readonly w: number };
  readonly holders: readonly {
    readonly member: string;
    readonly dots: readonly string[];
    readonly durable: boolean;
    /** This holder's own version vector, restricted to `actors`. */
    readonly vector?: readonly VectorEntry[];
    /**
     * Compares whole vectors. `current`: has seen all that the other holders have. `behind`: another holder has seen
     * the same and more. `concurrent`: neither.
     */
    readonly state?: 'current' | 'behind' | 'concurrent';
  }[];
  /**
   * Up to eight actors: those of `versions`, then those in which holders differ, then the most recent. An actor is one
   * boot of a member that coordinated writes. `writers` are the members that made those writes, as far as their
   * versions are retained.
   */
  readonly actors?: readonly { readonly actor: string; readonly writers: readonly string[] }[];
  /** The number of further actors that have written the key. */
  readonly actorsOmitted?: number;
  /** The current versions, oldest first. They are concurrent with each other. */
  readonly versions?: readonly {
    readonly dot: string;
    readonly writtenBy: string;
    /** ISO 8601. */
    readonly writtenAt: string;
    readonly deleted: boolean;
    /** The writer's causal context, restricted to `actors`. */
    readonly seen: readonly VectorEntry[];
  }[];
  /** The dots of the current siblings, combined from all holders. */
  readonly dots: readonly string[];
  /** Asked, and did not answer: they may have it or not. */
  readonly silent: readonly string[];
  /** A local write to the key since startup has reached no other machine. */
  readonly hereOnly?: true;
}

/** How many devices hold a record's current state. */
export interface KeyCopies {
  readonly key: string;
  /** Copies on disk. */
  readonly held: number;
  readonly wanted: number;
  /** Devices in the preference list that did not reply. */
  readonly unknown: number;
}

export interface BucketPage {
  readonly buckets: readonly string[];
  /** The titles of folders by bucket name. A bucket without an entry has its name as its title. */
  readonly titles?: Readonly<Record<string, string>>;
  /** Partitions with no reachable owner. Buckets may be missing. */
  readonly partial?: readonly number[];
  /** Buckets may be missing, because this member is cut off or a demoted one has keys to hand over. */
  readonly maybeStale?: true;
}

export type QuorumWord = 'one' | 'quorum' | 'all';

export interface BucketInfo {
  readonly bucket: string;
  readonly n: number | 'all';
  readonly r: number | QuorumWord;
  readonly w: number | QuorumWord | 'any';
  readonly sloppy: boolean;
  readonly resolution: 'siblings' | 'lww';
  /** Earlier versions that each replica keeps of a key, 0 to 100. */
  readonly historyVersions: number;
  /** How many days a version is kept after it was replaced, 1 to 3,650. */
  readonly historyDays: number;
  /** `auto`: members merge siblings whose changes do not overlap. `people`: every conflict is merged by hand. */
  readonly merging: 'auto' | 'people';
  /** If false, the bucket is not indexed: search, tags, titles, backlinks, reminders and double bookings omit it. */
  readonly search: boolean;
}

export interface Unindexed {
  /** The buckets that were left out because their `search` setting is false. */
  readonly unindexed?: readonly string[];
}

/** Folders that are not replicated to every device. */
export interface EverywhereOffer {
  readonly folders: number;
  /** Total size of their values. */
  readonly bytes: number;
  /** False if counting timed out, so that `bytes` is a lower bound. */
  readonly isWhole: boolean;
}

export interface RecordRow extends Partial<DisputedFields> {
  readonly key: string;
  /** The JSON of the newest sibling. Absent if no holder is reachable. */
  readonly text?: string;
  /** Covers all siblings. Empty if `text` is absent. */
  readonly context: string;
  /** The number of siblings, including deletions. Two or more are a conflict. */
  readonly siblings: number;
  /** In a conflict: the JSON of each sibling, oldest first. `null` for a deletion, or a value that is not JSON. */
  readonly versions?: readonly (string | null)[];
  /** With `origins`: the record's identity, by which its place is kept. */
  readonly origin?: string;
}

export interface RecordPage {
  /** Sorted by key. */
  readonly rows: readonly RecordRow[];
  /** The number of keys on this page that are not rows: notes, files and keys deleted since the listing. */
  readonly others: number;
  /** The keys of the notes and files among `others`, if there are any. */
  readonly files?: readonly string[];
  /** Pass as `after` to get the next page. Absent on the last page. */
  readonly next?: string;
  /** Partitions with no reachable owner. Records may be missing. */
  readonly partial?: readonly number[];
  /** Too few owners replied, or this member was removed, so records may be missing. */
  readonly maybeStale?: true;
}

export interface FieldPatch {
  readonly field: string;
  /** The new value as JSON text, which preserves the spelling of numbers. `null` removes the field. */
  readonly to: string | null;
  /** Makes the change conditional on the field's current JSON text. `null` matches a missing field. */
  readonly ifOneOf?: readonly (string | null)[];
}

export interface FieldAddition {
  readonly field: string;
  /** A JSON number, as text. Negative to take. */
  readonly amount: string;
}

export interface LabelOption {
  /**
   * `true` reads names as labels, values as typed text and links as titles, and refuses what is ambiguous. `false`, the
   * default over HTTP, stores them as given, and refuses a label that would become a new field. Both give `warnings`.
   */
  readonly labels?: boolean;
}

export interface FieldWarning {
  readonly code: 'LABEL' | 'MISFIT' | 'UNKNOWN_COLUMN' | 'AMBIGUOUS' | 'MAYBE_STALE';
  readonly field: string;
  readonly message: string;
}

export interface FieldWarnings {
  /** Names and values that do not match the columns: one of each code for a field, up to 100. Absent if there are none. */
  readonly warnings?: readonly FieldWarning[];
}

export interface PatchResult extends FieldWarnings {
  /** The fields that now have their requested value. */
  readonly applied: readonly string[];
  /** The resulting record, or `null` if the key does not hold one. */
  readonly text: string | null;
  /** After a write in a conflict, it covers only one sibling. Read the key before resolving or deleting it. */
  readonly context: string;
  /** Present if `inConflict` has changed a record that stays in conflict. `text` is then as `merged` in a read. */
  readonly disputed?: readonly string[];
  /** Absent if a conditional patch had nothing to change. */
  readonly write?: WriteResult;
}
