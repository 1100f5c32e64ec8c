/** The calls of the index thread. */
import type {
  CommentName,
  DeletionItem,
  KeyName,
  ResolvedLink,
  TagCount,
  WrittenTarget,
} from '../../contract/index.ts';
import type { KnownKey, LinkedFile } from '../../shared/links/graph.ts';
import type { Move, RelinkSource } from '../../shared/links/plan.ts';
import type { Scanned, ScannedFields } from '../../shared/links/scan.ts';
import type { LooseQuery } from '../../shared/search/loose.ts';
import type { Share } from '../index-queries/question.ts';
import type { SlotPage, SlotRange } from './slot-page.ts';
import type { Found, Value } from './texts.ts';
import type { QueryWord } from '../../shared/search/words.ts';
import type { TitledRow } from '../../shared/links/resolve.ts';
import type { FolderTitles } from '../../shared/folder-titles.ts';

/** A key with its Merkle leaf, and the hash of its siblings' clocks. */
export interface Entry extends KeyName {
  readonly leaf: number;
  readonly hash: Uint8Array;
}

/** An inclusive range of Merkle leaves in one partition. */
export interface Leaves {
  readonly partition: number;
  readonly first: number;
  readonly last: number;
}

/** A key that waits to be indexed: its `leafPositionOf`, and its `KeyRef.id`. */
export type PendingKey = readonly [position: number, id: string];

export interface Document extends KeyName {
  readonly partition: number;
  readonly leaf: number;
  /** `undefined` if the key is no longer in the store. */
  readonly hash: Uint8Array | undefined;
  /** Empty for a deleted key, which is tracked but never matches. */
  readonly values: readonly Value[];
  /** The wall time of the newest value, in ms. */
  readonly writtenAt?: number | undefined;
}

/** The result of `packDocuments`. `bytes` holds all hashes and values, and `fields` the rest with their lengths. */
export interface PackedDocuments {
  readonly fields: readonly (string | number | undefined)[];
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export interface Sought {
  readonly words: readonly QueryWord[];
  /** Keys that match only this query follow those that match `words`. */
  readonly loose?: LooseQuery;
  /** The result depends on no other bucket, and has no comments. Default: all buckets. */
  readonly buckets?: readonly string[] | undefined;
  readonly bucket?: string;
  /** A folder within the bucket, with its trailing slash. Empty means the whole bucket. */
  readonly folder?: string;
}

export interface Query extends Sought {
  readonly from: number;
  readonly limit: number;
}

/**
 * A key's position in an answer, ascending. It depends on no other key, so every owner computes the same. In a search,
 * the tier says how the key matches, and the score is the length of its name or text. In a list by last change, the
 * tier is 0, and the score is the negated time.
 */
export type Rank = readonly [tier: number, score: number, bucket: string, key: string];

export interface ShareQuery extends Sought {
  readonly share: Share;
  readonly after: Rank | undefined;
  readonly limit: number;
}

export interface RankedKeys {
  readonly ranks: readonly Rank[];
  /** The first tier in which a loose word matches more terms than were looked up. */
  readonly cutTier?: number | undefined;
}

export interface MatchingThread extends CommentName {
  /** The ISO time of the comment. */
  readonly newest: string;
}

export interface FoundKeys {
  readonly keys: readonly KeyName[];
  /** A loose word matches more terms than were looked up. */
  readonly isCut: boolean;
}

/** A key's place in the order of last change. */
export interface Changed extends KeyName {
  readonly writtenAt: number;
  readonly id: number;
}

export type RowCursor = Pick<Changed, 'writtenAt' | 'id'>;

export interface ChangedQuery<Cursor = RowCursor> {
  readonly bucket?: string;
  readonly prefix?: string;
  readonly tag?: string;
  readonly after?: Cursor | undefined;
  readonly limit: number;
}

/** The date fields that reminders watch, and whether one has changed since the last `takeDatedChange`. */
export interface DateWatch {
  /** By bucket and date field, the other fields that this member's latest query asked for. */
  readonly fields: Map<string, Map<string, readonly string[]>>;
  isChanged: boolean;
}

export interface DateQuery {
  readonly bucket: string;
  readonly field: string;
  /** The last day to include. */
  readonly until: string;
  /** Other fields to return. */
  readonly fields: readonly string[];
  /** Omits the records in which this field holds `prefix` followed by the day. */
  readonly unless?: { readonly field: string; readonly prefix: string };
  /** Omits the records in which one of these fields holds exactly that value. */
  readonly except?: readonly (readonly [field: string, value: string | boolean])[];
}

export interface DatedRow {
  readonly key: string;
  readonly day: string;
  /** The time of day, such as `14:30`, or `''`. */
  readonly time: string;
  /** The query's `fields`; `undefined` where the record has no short value. */
  readonly values: readonly unknown[];
}

export interface SinceQuery {
  readonly bucket: string;
  /** A record matches if any of these fields holds the day `since`, or a later one. */
  readonly dates: readonly string[];
  readonly since: string;
  /** The fields to return. */
  readonly fields: readonly string[];
}

export interface DatedRecord {
  readonly key: string;
  /** The query's `fields` in each matching sibling, as far as they have short values. */
  readonly siblings: readonly Readonly<Record<string, unknown>>[];
}

/** The facts that a link query needs and the index lacks. */
export interface Known {
  /** Keys that were read from other devices. They take the place of the index's own entries. */
  readonly keys: readonly KnownKey[];
  readonly folders: FolderTitles;
  /** The rows that links can name by title. The index does not know title columns. */
  readonly rows?: readonly TitledRow[];
  /** The fields of the declared body columns, by bucket. */
  readonly bodies?: ReadonlyMap<string, string>;
  /** Links lead only into these buckets. Default: into all. */
  readonly buckets?: readonly string[] | undefined;
  /** The index's own entries of these buckets do not count. `keys` and `deleted` hold those of the owners. */
  readonly partitioned?: ReadonlySet<string>;
  readonly deleted?: readonly KeyName[];
  /** The buckets in which `keys` may lack some. */
  readonly uncovered?: ReadonlySet<string>;
}

export type GraphCall =
  | 'resolve'
  | 'deletedTargets'
  | 'backlinks'
  | 'planRelink'
  | 'attachments'
  | 'linkedFiles'
  | 'linkedFromOutside';

/** The names that a call has looked up in `Known.partitioned`. Each name is a bucket and a `titleKey`. */
export interface Lookups {
  readonly titles: KeyName[];
  readonly mentions: KeyName[];
}

export interface EntryQuery extends SlotRange {
  /** Selects the keys that have one of the titles, also as an alias, or the keys whose links mention one. */
  readonly by: 'title' | 'mention';
  /** Results of `hashOf`. */
  readonly titles: readonly number[];
}

export interface LinkEntry extends KeyName, Pick<ScannedFields, 'fields' | 'aliases'> {
  readonly isFile: boolean;
  readonly isDeleted: boolean;
}

export interface CellQuery extends SlotRange {
  readonly ids: readonly string[] | 'all' | 'unlisted';
}

export interface TargetCell extends IdCell {
  /** The id in the cell. */
  readonly target: string;
}

/** A field of a record that holds a permanent id. */
export interface IdCell extends KeyName {
  readonly field: string;
}

export interface InboxRow extends CommentName {
  readonly isMention: 0 | 1;
  readonly isRead: 0 | 1;
}

export interface NoticeRow {
  readonly id: string;
  readonly json: string;
  readonly isRead: 0 | 1;
}

export interface LinkIndexCalls {
  /** Scans the siblings of one key. */
  readonly scan: (values: readonly Value[], body?: string) => Scanned & Pick<KnownKey, 'isFile'>;
  readonly resolve: (
    note: KeyName,
    targets: readonly WrittenTarget[],
    known: Known,
    withDeleted?: boolean,
  ) => readonly (ResolvedLink | null)[];
  /** Returns the deleted keys that the targets would lead to if they still existed. */
  readonly deletedTargets: (note: KeyName, targets: readonly WrittenTarget[], known: Known) => readonly KeyName[];
  readonly backlinks: (name: KeyName, known: Known) => readonly KeyName[];
  /** Makes a call, and reports what the owners of partitioned buckets must supply for it. */
  readonly traceLookups: (call: GraphCall, args: readonly unknown[]) => Lookups & { readonly result: unknown };
  readonly linkEntries: (query: EntryQuery, share: Share) => SlotPage<LinkEntry>;
  readonly idCells: (query: CellQuery, share: Share) => SlotPage<TargetCell>;
  readonly cellsWithIds: (ids: readonly string[]) => readonly IdCell[];
  readonly idsInCells: () => readonly string[];
  /** The ids in cells for which `Ids.isListed` is false, according to the indexed keys of the registry. */
  readonly unlistedIds: () => readonly string[];
  readonly planRelink: (moves: readonly Move[], known: Known) => readonly RelinkSource[];
  readonly attachments: (notes: readonly KeyName[], known: Known) => readonly (readonly KeyName[])[];
  readonly linkedFiles: (files: readonly KeyName[], without: readonly KeyName[], known: Known) => readonly KeyName[];
  readonly linkedFromOutside: (
    files: readonly KeyName[],
    items: readonly DeletionItem[],
    known: Known,
  ) => readonly LinkedFile[];
}

export interface IndexCalls extends LinkIndexCalls {
  /** Returns the index's Merkle leaves by partition, in the form that `sumLeaves` returns for a store. */
  readonly sums: () => ReadonlyMap<number, Uint8Array>;
  /** Removes the keys in this range that are not among `entries`. @returns the positions of new and changed entries. */
  readonly compare: (leaves: Leaves, entries: readonly Entry[]) => readonly number[];
  /** Documents are searchable immediately, and durable after the next `save`. */
  readonly add: (documents: readonly Document[]) => void;
  readonly addPacked: (documents: PackedDocuments) => void;
  /** Remembers keys that wait to be indexed, and saves. */
  readonly addPending: (keys: readonly PendingKey[]) => void;
  /** Removes and returns pending keys in leaf order, starting at the leaf position `from`. */
  readonly takePending: (from: number, limit: number) => readonly PendingKey[];
  /** Lists the records whose field holds a day, in no order. */
  readonly dated: (query: DateQuery, share?: Share) => readonly DatedRow[];
  /** Lists the records with a day that is not past, in no order. */
  readonly datedSince: (query: SinceQuery, share?: Share) => readonly DatedRecord[];
  /** Whether a record has changed, since the last call, in a field that `dated` was asked for. */
  readonly takeDatedChange: () => boolean;
  /** Lists the inbox of the person with these names, newest first. */
  readonly inbox: (names: readonly string[]) => readonly InboxRow[];
  /** Lists the newest notice of each topic for these names, newest first. */
  readonly notices: (names: readonly string[]) => readonly NoticeRow[];
  /** Returns the keys of these names' read marks whose item is deleted, and of their notices before an ISO time. */
  readonly obsoleteMarks: (names: readonly string[], before: string) => readonly string[];
  /** Returns the newest matching comment of each record id, newest first. */
  readonly findComments: (query: Sought, limit: number) => readonly MatchingThread[];
  readonly save: () => void;
  /** Checks one slice of the vocabulary, starting with 0. @returns the next `after`, or `undefined` at the end. */
  readonly removeUnusedTerms: (after: number) => number | undefined;
  /** Replaces the file by a copy without the remains of deleted rows. Needs as much free space as the file takes. */
  readonly rewrite: () => void;
  readonly tags: (bucket: string | undefined, share?: Share) => readonly TagCount[];
  /** Lists keys, most recently changed first. */
  readonly changed: (query: ChangedQuery) => readonly Changed[];
  readonly rankChanged: (query: ChangedQuery<Rank>, share: Share) => readonly Rank[];
  readonly find: (query: Query) => FoundKeys;
  readonly rank: (query: ShareQuery) => RankedKeys;
  /** Locates the words in each document; `undefined` for a document that no longer matches. */
  readonly explain: (
    sought: Sought,
    documents: readonly (KeyName & { readonly values: readonly Value[] })[],
  ) => readonly (Found | undefined)[];
  /** Saves, and returns the state that the file lacks. */
  readonly suspend: () => DateWatch;
  /** Continues from a closed index's state. @returns false if its file was missing or damaged. */
  readonly resume: (watch: DateWatch) => boolean;
  readonly close: () => void;
}

export interface IndexInit {
  readonly file: string;
  /** The data key's secret, or `undefined` if the data folder is not encrypted. */
  readonly secret: Uint8Array | undefined;
}

/** The message of an error after which the index must be compared with the store. Error codes do not cross threads. */
export const INDEX_DAMAGED = 'The search index is damaged and will be rebuilt.';
