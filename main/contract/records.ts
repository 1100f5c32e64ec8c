/** Records, their lists and their buckets. */
import type { Summary } from './summary.ts';
import type { TypingWindow, Unsaved } from './typing.ts';

export interface RecordCalls {
  get: (params: KeyName & ReadOptions) => ReadResult;
  /** Without `context` it never overwrites: it adds a sibling. */
  put: (
    params: KeyName &
      WriteOptions & {
        readonly value: string;
        readonly encoding: Encoding;
        readonly contentType: string;
        readonly context?: string;
      },
  ) => WriteResult;
  delete: (params: KeyName & WriteOptions & { readonly context: string }) => WriteResult;
  /** With `deleted`, also keys of which only deletions are left. With `here`, a bucket that is whole on this device is listed from it alone. */
  keys: (params: {
    readonly bucket: string;
    readonly prefix?: string;
    readonly after?: string;
    readonly limit?: number;
    readonly deleted?: boolean;
    readonly here?: boolean;
  }) => KeyPage;
  /** Like `keys`, with the values of the records. With `only`, these records alone, as they are now. */
  rows: (params: {
    readonly bucket: string;
    readonly prefix?: string;
    readonly after?: string;
    readonly limit?: number;
    readonly only?: readonly string[];
  }) => RecordPage;
  /** One line of each record for lists, as far as this device can tell. */
  summaries: (params: { readonly bucket: string; readonly keys: readonly string[] }) => {
    readonly summaries: readonly Summary[];
  };
  /** The copies of each record, in numbers, for lists. */
  copies: (params: { readonly bucket: string; readonly keys: readonly string[] }) => {
    readonly copies: readonly KeyCopies[];
  };
  placement: (params: KeyName) => Placement;
  conflicts: (params: { readonly bucket?: string; readonly after?: string; readonly limit?: number }) => ConflictPage;
  /** Merges the versions of a key now, if its bucket says so and they do not touch each other. Answers whether one is left. */
  mergeItself: (params: KeyName) => { readonly isOne: boolean };
  /** All keys that others merge now. */
  merging: (params: Record<string, never>) => readonly MergingKey[];
  /** This window merges the key now, or no more; says who else does. What is not said again is forgotten after 35 s. */
  sayMerging: (params: KeyName & { readonly isOn: boolean }) => MergingKey;
  /**
   * This client has the key open in `window`, and has typed `unsaved` there; `null`: it has closed it. Answers who else has it
   * open, of whom events tell from then on. What is not said again is forgotten after 25 s. With `''` for the key it has all keys
   * of the bucket open.
   */
  sayTyping: (
    params: KeyName & { readonly window: string; readonly unsaved: Unsaved | null },
  ) => readonly TypingWindow[];
  buckets: (params: Record<string, never>) => BucketPage;
  getBucket: (params: { readonly bucket: string }) => BucketInfo;
  setBucket: (params: { readonly bucket: string } & Partial<Omit<BucketInfo, 'bucket'>>) => BucketInfo;
  /** Before a window's first write to a bucket: one that is new gets a copy on every device, and merges by itself. */
  beginBucket: (params: { readonly bucket: string }) => BucketInfo;
  /** Buckets that people made in a window, and that it lists though nothing may be in them. */
  madeFolders: (params: Record<string, never>) => { readonly folders: readonly string[] };
  /** Makes one of them, or with `isKept: false` lists it only while something is in it. */
  keepFolder: (params: { readonly bucket: string; readonly isKept: boolean }) => Record<string, never>;
  /** Buckets that the team could keep on every device, and was not asked about yet; `null`: none. */
  everywhere: (params: Record<string, never>) => EverywhereOffer | null;
  /** The answer, for the whole team. `isWanted`: every folder gets a copy on every device. */
  answerEverywhere: (params: { readonly isWanted: boolean }) => Record<string, never>;
  /** Changes fields of a JSON record. */
  patch: (
    params: KeyName &
      WriteOptions & {
        readonly fields: readonly FieldPatch[];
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
  /** `null` = deleted. */
  readonly value: string | null;
  readonly encoding: Encoding;
  readonly contentType: string;
  /** Present where the value is text in another encoding than UTF-8, or in a damaged one: `value` has its bytes, this its words. */
  readonly text?: TextReading;
  readonly deleted: boolean;
  /** `actor:counter`. */
  readonly dot: string;
  /** Member id. */
  readonly writtenBy: string;
  readonly writtenByName: string;
  /** The person at that device, as it says now; `null`: it does not, or is not known here. */
  readonly writtenByPerson: string | null;
  /** ISO 8601, by the writer's clock. */
  readonly writtenAt: string;
  /** `merged`: by a member, which asked nobody. `apart`: such a merge was taken back, and waits for people. */
  readonly origin?: 'merged' | 'apart';
  /** Present where the version is a file: `value` and `contentType` are those of its record, which put under any key is the same file. */
  readonly file?: FileInfo;
}

export interface TextReading {
  /** Without its mark. */
  readonly value: string;
  /** The name by the WHATWG: `utf-16le`, `windows-1252`. */
  readonly charset: string;
  /** Neither a mark nor the content type says it. */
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
  readonly r?: number | QuorumWord;
  readonly sloppy?: boolean;
  readonly timeoutMs?: number;
  /** Answers at once with this device's copy, if it holds a value. Others may have a later one: read again without it. */
  readonly here?: boolean;
}

export interface ReadResult {
  /** Covers exactly `siblings`. Empty when nothing was ever written. */
  readonly context: string;
  /** Deletions included. Empty = never written; all deleted = not found. */
  readonly siblings: readonly Sibling[];
  /** Newest retained version that all siblings descend from. */
  readonly base?: Sibling;
  /** They, or some of them, have a later one in common. By `base` alone, a change that was put back looks like none. */
  readonly baseIsOld?: true;
  readonly replies: readonly Reply[];
  readonly needed: number;
  readonly acks: number;
  /** Too few owners of the key could be asked: others may have a later write. `X-Maybe-Stale: true` over HTTP. */
  readonly maybeStale?: true;
  /** Devices that are away, and so many that they may have acknowledged later writes among themselves. */
  readonly away?: readonly string[];
}

export interface WriteOptions {
  readonly w?: number | QuorumWord | 'any';
  readonly sloppy?: boolean;
  readonly timeoutMs?: number;
  /**
   * 1 to 64 letters, digits, `-` or `_`, random: the same for every retry of one write, which then
   * makes one sibling, and for no other write. `Idempotency-Key` over HTTP.
   */
  readonly writeId?: string;
  /** If no quorum answers, repeat the write with `w: 'any'` under the same write id. */
  readonly fallback?: boolean;
}

export interface WriteResult {
  readonly context: string;
  readonly acks: number;
  readonly needed: number;
  readonly copies: readonly CopyInfo[];
  /** Siblings of the key after this write, as its coordinator saw it. */
  readonly siblings: number;
  /** True when `w=any` was asked and no primary but this device holds it, or a part of the file has too few copies: HTTP 202. */
  readonly hereOnly: boolean;
}

export interface KeyRow {
  readonly key: string;
  readonly siblings: number;
  readonly contentType: string;
  readonly size: number;
  readonly writtenBy: string;
  readonly writtenAt: string;
  /** Only deletions are left of it. */
  readonly deleted?: true;
  /** Larger than a value may be: its bytes are read in pieces. `contentType` and `size` are those of the file. */
  readonly isFile?: true;
}

export interface KeyPage {
  readonly keys: readonly KeyRow[];
  /** Hand back as `after`. Absent at the end. */
  readonly next?: string;
  /** Partitions that nobody could be asked about. */
  readonly partial?: readonly number[];
  /** Too few owners of some partition could be asked: later writes may be missing. */
  readonly maybeStale?: true;
  /** Devices that are away, and so many that they may have acknowledged later writes among themselves. */
  readonly away?: readonly string[];
}

export interface ConflictRow extends KeyRow {
  readonly bucket: string;
}

export interface ConflictPage {
  /** By bucket, then by key. */
  readonly conflicts: readonly ConflictRow[];
  /** Hand back as `after`. Absent at the end. */
  readonly next?: string;
  readonly partial?: readonly number[];
}

/** A key that people elsewhere merge at this moment: a courtesy, kept by nobody. */
export interface MergingKey extends KeyName {
  /** Member ids, without this device. */
  readonly by: readonly string[];
}

export interface Placement {
  readonly partition: number;
  /** 32 hex digits. */
  readonly position: string;
  readonly primaries: readonly string[];
  readonly fallbacks: readonly string[];
  readonly holders: readonly { readonly member: string; readonly dots: readonly string[]; readonly durable: boolean }[];
  /** Dots of all siblings that are there now, as far as the holders know together. */
  readonly dots: readonly string[];
  /** Asked, and did not answer: they may have it or not. */
  readonly silent: readonly string[];
  /** A write of the key that this device made since its start has reached no other machine. */
  readonly hereOnly?: true;
}

/** How many devices keep all of what a record is now. */
export interface KeyCopies {
  readonly key: string;
  /** On disk. */
  readonly held: number;
  readonly wanted: number;
  /** Devices of the list that did not answer: they may have it or not. */
  readonly unknown: number;
}

export interface BucketPage {
  readonly buckets: readonly string[];
  /** Partitions that nobody could be asked about: buckets may be missing. */
  readonly partial?: readonly number[];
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
  /** Days after its replacement for which a version is kept at most, 1 to 3,650. */
  readonly historyDays: number;
  /** `auto`: members merge concurrent versions that do not touch each other. `people`: all of them wait for somebody. */
  readonly merging: 'auto' | 'people';
}

/** Folders of which some devices have no copy. */
export interface EverywhereOffer {
  readonly folders: number;
  /** Size of the values in them. */
  readonly bytes: number;
  /** False: there are more, and counting them took too long. */
  readonly isWhole: boolean;
}

export interface RecordRow {
  readonly key: string;
  /** The JSON of its newest version. Absent: nobody who has it can be asked now. */
  readonly text?: string;
  /** Covers all of its versions. Empty without `text`. */
  readonly context: string;
  /** Concurrent versions, deletions included; 2 and more wait to be merged. */
  readonly siblings: number;
}

export interface RecordPage {
  /** By key. */
  readonly rows: readonly RecordRow[];
  /** Keys of this page that are no rows: notes, files, and what was deleted meanwhile. */
  readonly others: number;
  /** Hand back as `after`. Absent at the end. */
  readonly next?: string;
  /** Partitions that nobody could be asked about: records may be missing. */
  readonly partial?: readonly number[];
}

export interface FieldPatch {
  readonly field: string;
  /** The new value as JSON text, which preserves the spelling of numbers. `null` removes the field. */
  readonly to: string | null;
  /** Makes the change conditional on the field's current JSON text. `null` matches a missing field. */
  readonly ifOneOf?: readonly (string | null)[];
}

export interface PatchResult {
  /** The fields that now have their requested value. */
  readonly applied: readonly string[];
  /** The resulting record, or `null` if the key does not hold one. */
  readonly text: string | null;
  readonly context: string;
  /** Absent if a conditional patch had nothing to change. */
  readonly write?: WriteResult;
}
