/**
 * What a member offers, once: the window (MessagePort), the browser (WebSocket), HTTP and the CLI
 * all speak these calls. Everything is JSON. Errors are `ApiError`s with a stable code.
 */

import type { DialResult, DoctorReport } from './doctor-report.ts';
import type { AccessInfo, KeyChoice } from './access.ts';
import type { ActivityPage } from './activity.ts';
import type { ApiErrorBody } from './error-code.ts';
import type { InviteFacts, InviteInfo, NewInvite } from './invites.ts';
import type { DoorInfo, NeighboursInfo } from './discovery.ts';
import type { NewPhone, Phones } from './phones.ts';
import type { RecordPage } from './record-page.ts';
import type { ScrubInfo } from './scrub-info.ts';
import type { RestoredKey, RestorePart, RestoreReport } from './restore-report.ts';
import type { SearchPage } from './search.ts';
import type { Summary } from './summary.ts';
import type { SheetColumnChoice, SheetPart } from './sheet-report.ts';
import type { TypingWindow, Unsaved } from './typing.ts';
import type { LeaveResult, MembershipInfo, MemberStatus, RemovedBy } from './membership-status.ts';
import type { ExportPart, ImportPart, ImportReport } from './transfers.ts';
import type { Reaping, RepairReport } from './maintenance.ts';
import type { Closing } from './closing.ts';

export type { DialOutcome, DoctorFacts } from './doctor-facts.ts';
export type { DialResult, DoctorReport, Finding, Layer, Severity } from './doctor-report.ts';
export type { AccessInfo, KeyChoice } from './access.ts';
export type { ActivityEntry, ActivityFact, ActivityPage } from './activity.ts';
export type { Closing, ClosingVerdict } from './closing.ts';
export type { ApiErrorBody, ErrorCode } from './error-code.ts';
export type { InviteFacts, InviteInfo, NewInvite } from './invites.ts';
export type { AskedNeighbour, AskingDevice, DoorInfo, NeighbourInfo, NeighboursInfo } from './discovery.ts';
export type { NewPhone, PhoneInfo, Phones } from './phones.ts';
export type { RestoredKey, RestorePart, RestoreReport, UndoneApart } from './restore-report.ts';
export type { RecordPage, RecordRow } from './record-page.ts';
export type { Phrase } from './phrase.ts';
export type { SearchHit, SearchPage } from './search.ts';
export type { Summary } from './summary.ts';
export type { LeaveResult, MembershipInfo, MemberStatus, RemovedBy } from './membership-status.ts';
export type { ExportPart, ImportPart, ImportReport } from './transfers.ts';
export type {
  SheetColumn,
  SheetColumnChoice,
  SheetColumnSeen,
  SheetPart,
  SheetReport,
  SheetSource,
} from './sheet-report.ts';
export type { TypedSplice, TypingWindow, Unsaved } from './typing.ts';
export type { Reaping, RepairReport } from './maintenance.ts';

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

export interface FileInfo {
  readonly size: number;
  readonly contentType: string;
}

export interface FileBegun {
  /** For its parts, and to put it. */
  readonly fileId: string;
  /** Size of each part but the last. */
  readonly partBytes: number;
  /** Parts that are there, with their SHA-256 in base64url: those need not be sent. */
  readonly parts: readonly { readonly index: number; readonly hash: string }[];
}

export interface Reply {
  readonly member: string;
  readonly role: 'primary' | 'fallback';
}

export interface CopyInfo extends Reply {
  readonly durable: boolean;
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

export interface HistoryResult {
  /** Covers the current siblings: put an old value with it, and it replaces them. */
  readonly context: string;
  /** Retained earlier versions, newest first; the current siblings are not among them. */
  readonly versions: readonly Sibling[];
  readonly replies: readonly Reply[];
  /** Present when there may be more: replicas that did not answer, or more than an answer holds. */
  readonly partial?: { readonly silent: readonly string[]; readonly cut: boolean };
  /** What the current version has replaced is on devices that did not answer: the newest one here may be older than that. */
  readonly gap?: true;
  /** As of a read. */
  readonly maybeStale?: true;
  readonly away?: readonly string[];
  /** The versions from which a member merged the current one without asking anybody. `context` covers them, and not the merge. */
  readonly merge?: {
    readonly versions: readonly Sibling[];
    readonly base: Sibling;
    readonly baseIsOld?: true;
    readonly context: string;
  };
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

/** Files of a bucket. */
export interface FolderFiles {
  readonly bucket: string;
  /** Of the files that are there now: neither earlier versions nor values of up to 1 MiB. */
  readonly bytes: number;
  /** More are refused; `null`: there is no bound. */
  readonly bytesMax: number | null;
}

export interface MemberInfo {
  readonly memberId: string;
  readonly name: string;
  /** The person at it; `null`: it does not say. */
  readonly person: string | null;
  /** Six, of its key: what people compare. */
  readonly words: readonly string[];
  readonly role: 'founder' | 'member';
  readonly machine: string;
  readonly zone: string | null;
  readonly weight: number;
  readonly status: MemberStatus;
  readonly removed: RemovedBy | null;
  readonly liveness: 'alive' | 'suspect' | 'down';
  readonly heartbeat: number;
  /** `null` = this member, or never heard. */
  readonly lastHeardMs: number | null;
  readonly incarnation: number;
  readonly partitionsOwned: number;
  /** Hints that this device keeps for that member. */
  readonly hintsFor: number;
  readonly address: string | null;
  /** `null`: this member, or not connected. */
  readonly roundTripMs: number | null;
  /** Its wall clock less this device's, as last known; `null`: this member, or it did not say. */
  readonly clockOffsetMs: number | null;
  /** The release that it runs, as last known; `null`: it did not say. */
  readonly release: string | null;
  readonly self: boolean;
}

export interface RingInfo {
  readonly partitions: number;
  readonly tokensPerMember: number;
  /** Changes with the ring: equal on members that know the same records. */
  readonly version: string;
  /** Preference list of each partition, for the default `n`. */
  readonly owners: readonly (readonly string[])[];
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

export interface TeamInfo {
  readonly teamId: string;
  readonly name: string;
  readonly partitions: number;
}

/** Records that were set aside on this device, and that the team may lack. */
export interface SetAsideStore {
  /** Its name in the data folder. */
  readonly folder: string;
  /** Whose they were; `null`: not known. */
  readonly team: string | null;
}

export interface Status {
  readonly memberId: string;
  readonly name: string;
  /** The person at this device; `null`: nobody has said so. */
  readonly person: string | null;
  readonly version: string;
  readonly dataDir: string;
  readonly listen: readonly string[];
  readonly access: AccessInfo;
  /** `null` until a team was made or joined. */
  readonly team: TeamInfo | null;
  readonly membership: MembershipInfo | null;
  readonly counts: {
    readonly keys: number;
    readonly partitions: number;
    readonly siblings: number;
    readonly members: number;
    readonly alive: number;
  };
  /** Hints that this device keeps, by target member id. */
  readonly hints: Readonly<Record<string, number>>;
  /** Bytes of the records in them, by target member id. */
  readonly hintBytes: Readonly<Record<string, number>>;
  /** Over `bytesMax` this device stands in for nobody: `isFull` once it has refused to, until it has handed something over. */
  readonly hintRoom: {
    readonly bytes: number;
    readonly bytesMax: number;
    readonly refused: number;
    readonly isFull: boolean;
  };
  readonly antiEntropy: {
    /** ISO 8601, or `null` before the first round. */
    readonly lastRound: string | null;
    readonly differing: number;
    readonly repaired: number;
  };
  readonly transfers: {
    /** Partitions that this member owns and has not wholly fetched: it does not answer reads of them. */
    readonly owed: number;
    /** Keys repaired, fetched or handed over since the start. */
    readonly keysMoved: number;
    readonly underWay: readonly {
      readonly peer: string;
      readonly direction: 'in' | 'out';
      readonly partitions: number;
    }[];
  };
  readonly reaping: Reaping;
  readonly disk: { readonly readOnly: string | null; readonly corruptRecords: number; readonly scrub: ScrubInfo };
  readonly quorum: {
    readonly n: number | 'all';
    readonly r: number | QuorumWord;
    readonly w: number | QuorumWord | 'any';
  };
  /** Why this device takes no part in its team for now, or `null`: a copy of its folder runs elsewhere, or its folder is an old one. */
  readonly quarantine: string | null;
  readonly closing: Closing;
  readonly warnings: readonly string[];
  /** Present if there are any. */
  readonly setAside?: readonly SetAsideStore[];
  /** Present if a phone asks: it may do less than a window of this computer. */
  readonly phone?: { readonly name: string };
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
}

export interface ReadOptions {
  readonly r?: number | QuorumWord;
  readonly sloppy?: boolean;
  readonly timeoutMs?: number;
  /** Answers at once with this device's copy, if it holds a value. Others may have a later one: read again without it. */
  readonly here?: boolean;
}

export interface KeyName {
  readonly bucket: string;
  readonly key: string;
}

/** Folders of which some devices have no copy. */
export interface EverywhereOffer {
  readonly folders: number;
  /** Size of the values in them. */
  readonly bytes: number;
  /** False: there are more, and counting them took too long. */
  readonly isWhole: boolean;
}

/** A key that people elsewhere merge at this moment: a courtesy, kept by nobody. */
export interface MergingKey extends KeyName {
  /** Member ids, without this device. */
  readonly by: readonly string[];
}

/** Pushed to whoever watches. */
export type ApiEvent =
  | {
      readonly type: 'put' | 'delete' | 'conflict' | 'resolved';
      readonly bucket: string;
      readonly key: string;
      readonly context: string;
    }
  /** A write made here gained a copy after it was answered. Each of `copies` has the write `dot`, or one that replaced it. */
  | {
      readonly type: 'copies';
      readonly bucket: string;
      readonly key: string;
      readonly dot: string;
      readonly context: string;
      readonly copies: readonly CopyInfo[];
      readonly needed: number;
    }
  /** The others who merge this key now; `by` is empty when nobody does. */
  | ({ readonly type: 'merging' } & MergingKey)
  /** Somebody types in a key that this client has said it has open; `null`: that window has closed it. */
  | ({ readonly type: 'typing'; readonly bucket: string; readonly unsaved: Unsaved | null } & Omit<
      TypingWindow,
      'unsaved'
    >)
  /** Somebody joined, left, went away or came back. */
  | { readonly type: 'members' }
  /** A phone was added, came, went or was removed. */
  | { readonly type: 'phones' }
  /** There is news to ask `activity` for; at most twice a second. */
  | { readonly type: 'activity' }
  /** This device now is in a team, or is no more. */
  | { readonly type: 'team' }
  /** There is news to ask `door` for: somebody wants to be let in, or no more; it was opened or closed. */
  | { readonly type: 'door' }
  /** Over a MessagePort: this client did not keep up, and was not told of everything. What it shows is to be asked for again. */
  | { readonly type: 'missed' };

/** A key changed, as somebody may watch it. */
export type ChangeEvent = Extract<ApiEvent, { readonly type: 'put' | 'delete' | 'conflict' | 'resolved' }>;

/** Every call: parameters → result. The one place where a call is declared. */
export interface Calls {
  status: (params: Record<string, never>) => Status;
  /** Encrypts the file of this device's key by a passphrase from now on; `null`: no longer. */
  protectKey: (params: KeyChoice) => AccessInfo;
  /** Calls this device, or who works at it, otherwise from now on; `null`: nobody. Others hear of it as of a change of address. */
  rename: (params: { readonly name?: string; readonly person?: string | null }) => {
    readonly name: string;
    readonly person: string | null;
  };
  /** @param params `person`: who founds it. */
  createTeam: (params: {
    readonly name: string;
    readonly partitions?: number;
    readonly person?: string | null;
  }) => TeamInfo;
  invite: (params: { readonly expiresInS?: number; readonly role?: string }) => NewInvite;
  /** The newest first; those made on this device. */
  invites: (params: Record<string, never>) => readonly InviteInfo[];
  /** Nobody gets in by it from then on, also after a crash. */
  withdrawInvite: (params: { readonly inviteId: string }) => readonly InviteInfo[];
  /** Reads a link or its code, without any network. Also for a device with no team. */
  readInvite: (params: { readonly invite: string }) => InviteFacts;
  /** Phones that may use this device's window. */
  phones: (params: Record<string, never>) => Phones;
  /** Lets one phone in, by a code that is used once within ten minutes. `host`: the address of this computer that it uses. */
  addPhone: (params: { readonly name: string; readonly host?: string }) => NewPhone;
  /** Takes its key back, at once. */
  removePhone: (params: { readonly phoneId: string }) => Phones;
  join: (params: { readonly invite: string; readonly person?: string | null }) => TeamInfo;
  /** Who lets somebody in nearby. Without a team; the search goes on for 15 s after each call. */
  neighbours: (params: Record<string, never>) => NeighboursInfo;
  /** Asks one of them, and joins when its person says yes. Answers once there are words to compare. */
  /** With `confirms`, this device joins no sooner than its own person has said that the words are the same. */
  askNeighbour: (params: {
    readonly id: string;
    readonly person?: string | null;
    readonly confirms?: boolean;
  }) => NeighboursInfo;
  confirmWords: (params: Record<string, never>) => NeighboursInfo;
  stopAsking: (params: Record<string, never>) => NeighboursInfo;
  /** Whether this member lets somebody in, and who asks. */
  door: (params: Record<string, never>) => DoorInfo;
  /** Lets devices nearby ask, for 10 minutes or less. */
  openDoor: (params: { readonly forS?: number }) => DoorInfo;
  closeDoor: (params: Record<string, never>) => DoorInfo;
  /** The device that asks is let in, or not. */
  answerDoor: (params: { readonly member: string; readonly isWelcome: boolean }) => DoorInfo;
  /** Hands over and leaves; waits at most `timeoutMs`. `force`: leaves at once, whatever others lack. */
  leave: (params: { readonly force?: boolean; readonly timeoutMs?: number }) => LeaveResult;
  /** Takes another member out for good. Again changes nothing. */
  removeMember: (params: { readonly member: string }) => MemberInfo;
  members: (params: Record<string, never>) => readonly MemberInfo[];
  ring: (params: Record<string, never>) => RingInfo;
  buckets: (params: Record<string, never>) => BucketPage;
  getBucket: (params: { readonly bucket: string }) => BucketInfo;
  setBucket: (params: { readonly bucket: string } & Partial<Omit<BucketInfo, 'bucket'>>) => BucketInfo;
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
  conflicts: (params: { readonly bucket?: string; readonly after?: string; readonly limit?: number }) => ConflictPage;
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
  /** Merges the versions of a key now, if its bucket says so and they do not touch each other. Answers whether one is left. */
  mergeItself: (params: KeyName) => { readonly isOne: boolean };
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
  /** Over what this device keeps. Every word of `q` has to begin a word of a name, a text or a field. */
  search: (params: {
    readonly q: string;
    readonly bucket?: string;
    readonly folder?: string;
    readonly limit?: number;
    readonly after?: string;
  }) => SearchPage;
  /** Writes what the bucket held at that time (ISO 8601) over what it holds now. */
  restoreBucket: (params: {
    readonly bucket: string;
    readonly at: string;
    readonly prefix?: string;
    readonly dryRun?: boolean;
  }) => RestoreReport;
  /** The same in steps: the next keys of the bucket, or `only` these. */
  restorePart: (params: {
    readonly bucket: string;
    readonly at: string;
    readonly dryRun: boolean;
    readonly after?: string;
    readonly only?: readonly string[];
  }) => RestorePart;
  /** Writes again what was there before. Answers the keys that stay, because somebody has written to them since. */
  undoRestore: (params: { readonly bucket: string; readonly restored: readonly RestoredKey[] }) => {
    readonly left: readonly string[];
  };
  /** Also of a deleted key. `r`: as of a read. */
  history: (params: KeyName & Pick<ReadOptions, 'r' | 'timeoutMs'> & { readonly withOlder?: boolean }) => HistoryResult;
  placement: (params: KeyName) => Placement;
  /** The copies of each record, in numbers, for lists. */
  copies: (params: { readonly bucket: string; readonly keys: readonly string[] }) => {
    readonly copies: readonly KeyCopies[];
  };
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
  /** All keys that others merge now. */
  merging: (params: Record<string, never>) => readonly MergingKey[];
  /** Compares everything, or one bucket, with everybody who is alive, now; answers when done. */
  repair: (params: { readonly bucket?: string }) => RepairReport;
  /** Begins an export of a bucket, or of all; it is forgotten when nothing is asked of it for a minute. With `format`, the records of the bucket as a spreadsheet, or with `keys` these alone, in this order. With `reachable`, a backup has what can be read now, however few devices are there. */
  startExport: (params: {
    readonly bucket?: string;
    readonly format?: 'csv' | 'xlsx';
    readonly keys?: readonly string[];
    readonly reachable?: boolean;
  }) => { readonly transferId: string };
  /** The next piece of the file, of half a second's work at most. What cannot be read ends the export. */
  nextExport: (params: { readonly transferId: string }) => ExportPart;
  stopExport: (params: { readonly transferId: string }) => Record<string, never>;
  /** With `bringBack`, what was replaced since the export is written again, over what is there now. With `from`, the records of a store that was set aside: no bytes are handed on. */
  startImport: (params: { readonly dryRun: boolean; readonly bringBack?: boolean; readonly from?: string }) => {
    readonly transferId: string;
  };
  /** Hands on the next bytes of the file, in base64, or none; answers within a second, how far it is. */
  feedImport: (params: {
    readonly transferId: string;
    readonly bytes?: string;
    readonly isLast?: boolean;
  }) => ImportPart;
  /** Takes no more lines. What is written stays, and is counted. */
  stopImport: (params: { readonly transferId: string }) => ImportReport;
  /** Begins the import of a spreadsheet into a bucket. @param params `key`: the column that names the records. `overwrites`: also what was changed after the file was saved. `respelled`: a row called `7` is about the record `007`. `headings`: whether the table has headings. `sheet`: a sheet of the workbook. `headerRow`: the number of the heading row, or 0 for none. */
  startSheet: (params: {
    readonly bucket: string;
    readonly dryRun: boolean;
    readonly contentType?: string;
    readonly key?: string;
    readonly columns?: readonly SheetColumnChoice[];
    readonly overwrites?: boolean;
    readonly respelled?: boolean;
    readonly headings?: boolean;
    readonly sheet?: string;
    readonly headerRow?: number;
  }) => { readonly transferId: string };
  /** Hands on the next bytes of the file, in base64; after the last, answers within a second how far it is. */
  feedSheet: (params: { readonly transferId: string; readonly bytes?: string; readonly isLast?: boolean }) => SheetPart;
  /** Begins no more rows. What is written stays. */
  stopSheet: (params: { readonly transferId: string }) => Pick<SheetPart, 'written'>;
  /** Begins an upload, or goes on with it: what is there of the file that `uploadId` names under this key. */
  folderFiles: (params: { readonly bucket: string }) => FolderFiles;
  /** Bounds the bytes of files that a bucket may have. */
  limitFiles: (params: { readonly bucket: string; readonly bytesMax: number | null }) => FolderFiles;
  beginFile: (params: KeyName & { readonly uploadId: string; readonly size: number }) => FileBegun;
  /** One part, in any order and several at a time. */
  putPart: (
    params: KeyName & {
      readonly uploadId: string;
      readonly fileId?: string;
      readonly index: number;
      readonly bytes: string;
      readonly w?: 'any';
    },
  ) => { readonly hash: string };
  /** Puts the file under its key, once all parts are there: as `put`. `hashes`: of each part. */
  putFile: (
    params: KeyName &
      WriteOptions & {
        readonly uploadId: string;
        readonly fileId?: string;
        readonly size: number;
        readonly hashes: readonly string[];
        readonly contentType: string;
        readonly context?: string;
      },
  ) => WriteResult;
  /** Bytes of a version that is a file, from `offset` to the end of a part, or `length` of them. `text`: what they say, if `asText` asks and they are one. */
  readFile: (
    params: KeyName & {
      readonly dot: string;
      readonly offset: number;
      readonly length?: number;
      readonly asText?: boolean;
    },
  ) => { readonly bytes: string; readonly text?: TextReading };
  /** Where a browser gets a version by itself, without a token: relative to the page, for half a day. */
  linkFile: (params: KeyName & { readonly dot: string }) => { readonly path: string };
  /** Recent events: bounded, and only since this member's start. With `after`, those that are new or have grown since. */
  activity: (params: { readonly after?: number; readonly limit?: number }) => ActivityPage;
  /** Why it does not sync, or that nothing is wrong. Also without a team. */
  doctor: (params: Record<string, never>) => DoctorReport;
  /** Dials `HOST:PORT` or a multiaddr now, and from now on if it may lead to a member. */
  dial: (params: { readonly address: string }) => DialResult;
  /** An address that was kept is no longer dialled. */
  forgetAddress: (params: { readonly address: string }) => { readonly keptAddresses: readonly string[] };
}

export type CallName = keyof Calls;
export type Params<C extends CallName> = Parameters<Calls[C]>[0];
export type Result<C extends CallName> = ReturnType<Calls[C]>;

/** The same calls, as a client holds them. */
export type Api = { readonly [C in CallName]: (params: Params<C>) => Promise<Result<C>> };

/** Frames over a MessagePort or a WebSocket (JSON text). Every connected client gets every event. */
export type ClientFrame =
  | { readonly id: number; readonly call: CallName; readonly params: unknown }
  /** Over a MessagePort: how many events this client has taken, in all. Said every 64. */
  | { readonly taken: number };
export type ServerFrame =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: ApiErrorBody }
  | { readonly event: ApiEvent };

export interface TextReading {
  /** Without its mark. */
  readonly value: string;
  /** The name by the WHATWG: `utf-16le`, `windows-1252`. */
  readonly charset: string;
  /** Neither a mark nor the content type says it. */
  readonly isGuess: boolean;
}
