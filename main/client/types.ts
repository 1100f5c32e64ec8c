/** The client's public types. They use no type of Node, so that a consumer does not need `@types/node`. */
import type { RingleafError } from './error.ts';

export interface Address {
  readonly url: string;
  /** The member's `http-token`, or a scoped token. */
  readonly token: string;
}

export interface WarningOptions {
  /** Receives the warnings of lists, queries and watches. Default: the bucket's, then the client's. */
  readonly onWarning?: ((warning: Warning) => void) | undefined;
}

export interface RetryOptions extends WarningOptions {
  /** Counts from the first failure. Default: 30,000; 0 disables retries. */
  readonly retryForMs?: number | undefined;
  /** An aborted write may still take effect. */
  readonly signal?: AbortSignal | undefined;
}

/** Names at most one of `dataDir`, `url`, `members` and `locate`. `signal` aborts only `connect` itself. */
export interface ConnectOptions extends RetryOptions, Partial<Address> {
  /** The default is `RINGLEAF_DATA_DIR`, then the desktop app's folder. */
  readonly dataDir?: string | undefined;
  /** Members of one team. The client uses one until it fails. */
  readonly members?: readonly Address[] | undefined;
  /** With `members`: all calls, including writes, leave a silent member after 2 s instead of 8 s. */
  readonly fastFailover?: boolean | undefined;
  /** The roots to trust for `https:`, as PEM. */
  readonly ca?: string | undefined;
  /** Is called again after a lost connection or a refused token. */
  readonly locate?: (() => Address | Promise<Address>) | undefined;
}

export interface Client {
  bucket(name: string, options: BucketOptions<string> & { readonly as: 'text' }): Bucket<string>;
  bucket(name: string, options: BucketOptions<Uint8Array> & { readonly as: 'bytes' }): Bucket<Uint8Array>;
  /** Values are not checked against `T`. */
  bucket<T = unknown>(name: string, options?: BucketOptions<T> & { readonly as?: 'json' }): Bucket<T>;
  readonly tokens: Tokens;
  /** Shares the connections, and remembers the context of each key that it gets or writes. Use one per task. */
  session(): Client;
  /** Closes all sessions. */
  close(): void;
}

/** Supports `await using`. The type is empty in a program whose `lib` lacks `Symbol.asyncDispose`. */
export type AsyncClosable = Record<
  SymbolConstructor extends { readonly asyncDispose: infer Key } ? Key & symbol : never,
  () => Promise<void>
>;

/** The result of `connect`. Programs implement `Client`, so it cannot gain these methods. */
export interface StoreClient extends Client, AsyncClosable {
  bucket(name: string, options: BucketOptions<string> & { readonly as: 'text' }): StoreBucket<string>;
  bucket(name: string, options: BucketOptions<Uint8Array> & { readonly as: 'bytes' }): StoreBucket<Uint8Array>;
  bucket(name: string, options: BucketOptions<ByteStream> & { readonly as: 'stream' }): StoreBucket<ByteStream>;
  /** Values are not checked against `T`. */
  bucket<T = unknown>(name: string, options?: BucketOptions<T> & { readonly as?: 'json' }): StoreBucket<T>;
  /** Shares the connections, and remembers contexts for one task. Disposing of a session leaves the client open. */
  session(): StoreClient;
  /** Lists the keys that have siblings, by bucket and key. */
  conflicts(options?: ConflictOptions): AsyncGenerator<Conflict, void, undefined>;
}

/** The scoped tokens of the member in use. */
export interface Tokens {
  /** The token cannot be read again. Never retried. */
  create(
    scope:
      | { readonly name: string; readonly buckets: readonly string[]; readonly write?: boolean | undefined }
      | { readonly name: string; readonly metrics: true },
    options?: Pick<RetryOptions, 'signal' | 'onWarning'>,
  ): Promise<{ readonly id: string; readonly token: string }>;
  list(options?: RetryOptions): Promise<readonly ListedToken[]>;
  /** Never retried. */
  revoke(id: string, options?: Pick<RetryOptions, 'signal' | 'onWarning'>): Promise<void>;
}

export interface ListedToken {
  readonly id: string;
  readonly name: string;
  readonly buckets: readonly string[];
  readonly write: boolean;
  readonly metrics?: true;
  /** ISO 8601. */
  readonly createdAt: string;
}

export type Quorum = number | 'one' | 'quorum' | 'all';

export interface RequestOptions extends RetryOptions {
  /** The member's time limit for one attempt. */
  readonly timeoutMs?: number | undefined;
  readonly sloppy?: boolean | undefined;
}

export interface StaleOptions {
  /**
   * A read that may have missed a write is retried, and then fails with `QUORUM_UNREACHABLE`. `true` accepts it.
   * Default: `true` only with `allowPartial`, `fallback`, `sloppy`, or an `r` or `w` below a majority.
   */
  readonly allowStale?: boolean | undefined;
}

export interface ReadOptions extends RequestOptions, StaleOptions {
  readonly r?: Quorum | undefined;
  /** `false` omits the siblings' common ancestor, which makes a read of siblings cheaper. */
  readonly base?: boolean | undefined;
}

export interface OwnCopy {
  /** Includes the member's own copy, or fails. */
  readonly ownCopy?: boolean | undefined;
}

export interface SiblingContexts {
  /** In a conflict, gives each sibling a `context` with which a put replaces only that sibling. */
  readonly contexts?: boolean | undefined;
}

export interface KeepApart {
  /** If the put replaces a sibling that the undo of a merge has restored, members still do not merge it. */
  readonly keepApart?: boolean | undefined;
}

export interface GetOptions<T> extends ReadOptions {
  readonly resolve?: Resolver<T> | undefined;
}

export interface WriteOptions extends RequestOptions {
  readonly w?: Quorum | 'any' | undefined;
  /** If no quorum answers, the write is repeated with `w: 'any'`. */
  readonly fallback?: boolean | undefined;
  readonly contentType?: string | undefined;
}

export interface WriteIdentity {
  /** Names the versions that the write replaces. `''` replaces nothing. A session remembers it by default. */
  readonly context?: string | undefined;
  /** Pass the `writeId` of an error to repeat that write. */
  readonly writeId?: string | undefined;
}

/** A false condition fails with `PRECONDITION_FAILED`. Writes through other members can still race. */
export interface Conditions {
  /** The value must have this `etag`. `'*'` matches any value. */
  readonly ifMatch?: string | undefined;
  /** The key must have no value. */
  readonly ifAbsent?: boolean | undefined;
}

export interface Overwrite {
  /**
   * A put or delete without a context or condition first reads the key's context, and thus overwrites versions that
   * the program has not seen. Deleting an absent key succeeds.
   */
  readonly overwrite?: boolean | undefined;
}

export interface KeyWriteOptions extends WriteOptions, WriteIdentity, Conditions, Overwrite {}

/** Defaults for the calls of a bucket. */
export interface BucketOptions<T> extends Omit<GetOptions<T> & WriteOptions, 'signal'>, Overwrite {}

/** Merges concurrent values. `undefined` stands for a deletion, and `base` is a common ancestor: see `baseIsOld`. */
export type Resolver<T> = (
  siblings: readonly (T | undefined)[],
  base: T | undefined,
  entry: Entry<T>,
) => T | undefined | Promise<T | undefined>;

export interface Version<T> {
  /** `undefined` for a deletion. */
  readonly value: T | undefined;
  readonly contentType: string;
  readonly dot: string;
  /** A member id. */
  readonly writtenBy: string;
  /** ISO 8601, by the writer's clock. */
  readonly writtenAt: string;
  /** When a write, move or import put the value under this key. */
  readonly storedAt?: string;
  /** With `contexts`, in a conflict. Absent for a deletion, and if the value includes changes of other siblings. */
  readonly context?: string;
}

export interface Entry<T> {
  /** Empty if the key does not exist or is deleted. */
  readonly siblings: readonly Version<T>[];
  readonly base: Version<T> | undefined;
  /** Some siblings have a later common ancestor, so a merge from `base` would miss reverted changes. */
  readonly baseIsOld: boolean;
  /** Covers exactly `siblings`, or the deletion. */
  readonly context: string;
  /** The tag for `ifMatch`. Absent if the key has no value, or has siblings. */
  readonly etag?: string;
  /** Too few owners answered to rule out a later write. */
  readonly maybeStale: boolean;
}

export interface Written {
  readonly context: string;
  /** After a conditional put: the tag of the written value. */
  readonly etag?: string;
  /** No majority answered, so the condition or `overwrite` covered only the reachable copies. */
  readonly maybeStale?: true;
  readonly acks: number;
  readonly needed: number;
  /** More than 1 if the key also has versions that this write did not replace. */
  readonly siblings: number;
}

export interface Patch<T> {
  readonly set?: Partial<T> | undefined;
  readonly unset?: readonly string[] | undefined;
  /** Amounts to add to counts. With `merging: "auto"`, concurrent additions all count. */
  readonly add?: Readonly<Record<string, number>> | undefined;
}

export interface PatchOptions
  extends Omit<WriteOptions, 'contentType'>, Pick<WriteIdentity, 'writeId'>, Pick<Conditions, 'ifMatch'> {
  /** Reads names as the columns' labels, and values as typed text. */
  readonly labels?: boolean | undefined;
  /** Also changes a record in conflict, unless one of these fields is disputed. The conflict stays. */
  readonly inConflict?: boolean | undefined;
}

export interface Patched extends Written {
  /** Names and values that do not match the columns. */
  readonly warnings?: readonly (Warning & { readonly field: string })[];
}

/** Selects the rows of a list or a query. */
export interface RangeOptions extends RetryOptions, StaleOptions {
  /** Keeps the keys that begin with this text. */
  readonly prefix?: string | undefined;
  /** Bounds the whole result. */
  readonly limit?: number | undefined;
  /** Accepts a result that may be stale or lacks rows, instead of failing. `onWarning` receives the cause. */
  readonly allowPartial?: boolean | undefined;
}

export interface ListOptions extends RangeOptions, OwnCopy {
  readonly after?: string | undefined;
  /** Adds `storedAt`, for which the member reads each key. */
  readonly storedAt?: boolean | undefined;
}

export interface ListedKey extends Omit<Version<unknown>, 'value' | 'dot' | 'context'> {
  readonly key: string;
  readonly siblings: number;
  readonly size: number;
}

/** Columns are named by field or by label. */
export interface QueryOptions extends RangeOptions {
  /** The id or name of a saved view. */
  readonly view?: string | undefined;
  /** A formula that must be true, such as `[Stock] < [Minimum]`. */
  readonly where?: string | undefined;
  /** A leading `-` sorts descending. */
  readonly sort?: readonly string[] | undefined;
  readonly fields?: readonly string[] | undefined;
}

export interface QueriedRecord<Values> {
  readonly key: string;
  /** Includes the results of formulas, so do not write it back. */
  readonly values: Values;
  readonly context: string;
  /** If it is above 1, the values are those of the newest sibling. */
  readonly siblings: number;
}

export interface Batch<T> {
  readonly puts?: readonly (WriteIdentity & Conditions & { readonly key: string; readonly value: T })[];
  readonly deletes?: readonly (string | (WriteIdentity & Conditions & { readonly key: string }))[];
  readonly gets?: readonly string[];
}

export type Settled<R> =
  | ({ readonly key: string; readonly ok: true } & R)
  | { readonly key: string; readonly ok: false; readonly error: RingleafError };

/** Each list has the order of its request. */
export interface BatchResults<T> {
  readonly puts: readonly Settled<Written>[];
  readonly deletes: readonly Settled<Written>[];
  readonly gets: readonly Settled<{
    readonly value: T | undefined;
    readonly etag?: string;
    /** Too few owners answered to rule out a later write. */
    readonly maybeStale?: true;
  }>[];
}

export interface WatchOptions extends RetryOptions {
  readonly prefix?: string | undefined;
  /** Accepts a member that stores only some keys, and thus misses changes. Otherwise that is `PARTIAL_FEED`. */
  readonly allowPartial?: boolean | undefined;
}

/** `ready` comes first. `missed` follows each reconnection: read the keys again. */
export type WatchEvent =
  | { readonly type: 'put' | 'delete' | 'conflict' | 'resolved'; readonly key: string }
  | { readonly type: 'ready' | 'missed'; readonly key?: undefined };

export interface FeedOptions extends WatchOptions {
  /** `'now'`, or the `cursor` of an event. */
  readonly since: string;
}

export type FeedEvent = { readonly cursor: string } & (
  | { readonly type: 'put' | 'delete' | 'conflict' | 'resolved' | 'dropped'; readonly key: string }
  | { readonly type: 'cursor'; readonly key?: undefined }
);

export interface ExpiryRule {
  readonly field?: string;
  readonly afterS?: number;
  /** A key with siblings expires too, once all of them are due. */
  readonly siblings?: boolean;
  /** Why this member deletes nothing now. */
  readonly paused?: 'alone' | 'clocks' | 'lww' | 'imported' | 'column';
  /** Why the rule finds no time in some records. */
  readonly warnings?: readonly Warning[];
}

type Warning = Readonly<Record<'code' | 'message', string>>;

export interface ExpiryCounts extends Pick<ExpiryRule, 'paused' | 'warnings'> {
  readonly deleted: number;
  /** Keys that look older than `afterS`, but that this member has not seen for that long. */
  readonly waiting: number;
  readonly conflicts: number;
  readonly complete: boolean;
  /** Files that are due were kept, because notes that could not be searched may link to them. */
  readonly filesKept?: true;
  /** With `filesKept`: the buckets without search that are too large to scan for links. */
  readonly unindexed?: readonly string[];
}

export interface ExpiryOptions extends RetryOptions {
  readonly dryRun?: boolean | undefined;
}

export interface BucketExpiry {
  get(options?: RetryOptions): Promise<ExpiryRule>;
  /** A dry run returns `preview`. */
  set(
    rule: ({ readonly field: string } | { readonly afterS: number }) & Pick<ExpiryRule, 'siblings'>,
    options?: ExpiryOptions,
  ): Promise<ExpiryRule & { readonly preview?: ExpiryCounts }>;
  remove(options?: RetryOptions): Promise<ExpiryRule>;
  /** Deletes the keys that are due now. */
  run(options?: ExpiryOptions & { readonly trustWriteTimes?: boolean | undefined }): Promise<ExpiryCounts>;
}

export interface Bucket<T> {
  readonly name: string;
  readonly expiry: BucketExpiry;
  /** Returns the value or `undefined`. A session remembers its context. Siblings need `resolve`. */
  get(key: string, options?: GetOptions<T> & OwnCopy): Promise<T | undefined>;
  /** Returns all siblings and their context, which a session does not remember. */
  read(key: string, options?: ReadOptions & OwnCopy & SiblingContexts): Promise<Entry<T>>;
  /**
   * Replaces the versions that `context`, a condition, `overwrite` or the session's memory names. Others stay as
   * siblings. Outside a session, a key that the client has read or written needs one of the first three.
   */
  put(key: string, value: T, options?: KeyWriteOptions & KeepApart): Promise<Written>;
  /** Deletes the versions that `context`, a condition, `overwrite` or the session's memory names. */
  delete(key: string, options?: KeyWriteOptions): Promise<Written>;
  /** Changes fields of a JSON record. Neither needs nor remembers a context. */
  patch(key: string, patch: Patch<T>, options?: PatchOptions): Promise<Patched>;
  /** Reads the key, and writes and returns the result of `change`. Calls it again if the key has changed meanwhile. */
  update(
    key: string,
    change: (value: T | undefined) => T | Promise<T>,
    options?: GetOptions<T> & WriteOptions,
  ): Promise<T>;
  /** Lists the keys in the order of their bytes. */
  list(options?: ListOptions): AsyncGenerator<ListedKey, void, undefined>;
  /** The values are not checked against `Values`. */
  query<Values = Readonly<Record<string, unknown>>>(
    options?: QueryOptions,
  ): AsyncGenerator<QueriedRecord<Values>, void, undefined>;
  /** Takes any number of keys. Each succeeds or fails alone. */
  batch(batch: Batch<T>, options?: GetOptions<T> & WriteOptions & Overwrite): Promise<BatchResults<T>>;
  /** Reports every change after `since`, or fails with `CURSOR_EXPIRED`. */
  watch(options: FeedOptions): AsyncGenerator<FeedEvent, void, undefined>;
  /** Reports the changes from now on. */
  watch(options?: WatchOptions): AsyncGenerator<WatchEvent, void, undefined>;
}

export interface BucketSettings {
  /** The number of copies. */
  readonly n: number | 'all';
  readonly r: Quorum;
  readonly w: Quorum | 'any';
  readonly sloppy: boolean;
  readonly resolution: 'siblings' | 'lww';
  /** With `auto`, members merge siblings whose changes do not overlap, such as additions to a count. */
  readonly merging: 'auto' | 'people';
  readonly historyVersions: number;
  readonly historyDays: number;
  readonly search: boolean;
}

/** A value in chunks, such as a Node stream or a web stream. A stored file is downloaded on each iteration. */
export interface ByteStream extends AsyncIterable<Uint8Array> {
  /** The number of bytes. Every value that is read has it, and a write ignores it. */
  readonly size?: number;
}

export interface HistoryOptions extends Omit<ReadOptions, 'sloppy' | 'base'> {
  /** Accepts a history that may be stale or lacks versions, instead of failing. */
  readonly allowPartial?: boolean | undefined;
  /** Adds the versions that are kept beyond `historyVersions`. */
  readonly withOlder?: boolean | undefined;
}

export interface EarlierVersion<T> extends Version<T> {
  /** Where the version was written, if the record has moved since. */
  readonly at?: { readonly bucket: string; readonly key: string };
  /** The version belongs to a deleted record that had this key before. Such versions come last. */
  readonly otherRecord?: true;
}

export interface KeyHistory<T> {
  /** Newest first, without the current siblings. */
  readonly versions: readonly EarlierVersion<T>[];
  /** Versions may be missing, because a replica did not answer or the member truncated the list. */
  readonly partial: boolean;
}

export interface EntriesOptions<T> extends Omit<ListOptions, 'storedAt'>, GetOptions<T> {}

export interface ListedValue<T> extends Pick<Entry<T>, 'context' | 'etag' | 'maybeStale'> {
  readonly key: string;
  readonly value: T;
}

export type ConflictOptions = RangeOptions;

export interface Conflict extends Omit<ListedKey, 'storedAt'> {
  readonly bucket: string;
}

/** A bucket of a `StoreClient`. Programs implement `Bucket`, so it cannot gain these methods. */
export interface StoreBucket<T> extends Bucket<T> {
  readonly settings: {
    get(options?: RetryOptions): Promise<BucketSettings>;
    /** Changes the given settings, and returns all of them. */
    set(changes: Partial<BucketSettings>, options?: RetryOptions): Promise<BucketSettings>;
  };
  /** Returns the earlier versions that are kept, also of a deleted key. */
  history(key: string, options?: HistoryOptions): Promise<KeyHistory<T>>;
  /** Lists the keys with their values, and remembers no context. Siblings need `resolve`. */
  entries(options?: EntriesOptions<T>): AsyncGenerator<ListedValue<T>, void, undefined>;
  /** Lists the keys that have siblings. */
  conflicts(options?: ConflictOptions): AsyncGenerator<Conflict, void, undefined>;
}
