/**
 * The member's API, shared by the desktop window (MessagePort), the browser (WebSocket), HTTP and the command line.
 * Everything is JSON. Errors are `ApiError`s with a stable code.
 */
import type { AccessCalls } from './team/access.ts';
import type { BackupCalls } from './exchange/backup.ts';
import type { ChangeCalls } from './data/changes.ts';
import type { CommentCalls } from './collaboration/comments.ts';
import type { CountCalls } from './data/counts.ts';
import type { DailyBackupCalls } from './exchange/daily-backups.ts';
import type { Conversion, DataEncryptionCalls } from './device/data-encryption.ts';
import type { DeviceCalls } from './device/device.ts';
import type { EditingCalls } from './exchange/editing.ts';
import type { ApiErrorBody } from './error-code.ts';
import type { ExpiryCalls } from './data/expiry.ts';
import type { FolderExportCalls } from './exchange/exports.ts';
import type { FileCalls } from './data/files.ts';
import type { FolderCalls } from './data/folders.ts';
import type { HistoryCalls } from './data/history.ts';
import type { IdCalls } from './data/ids.ts';
import type { FileImportCalls } from './exchange/imports.ts';
import type { InboxCalls } from './collaboration/inbox.ts';
import type { Job, JobCalls } from './jobs.ts';
import type { LabelCalls } from './data/labels.ts';
import type { LinkCalls } from './data/links.ts';
import type { LocalCalls } from './data/local.ts';
import type { MirrorCalls } from './exchange/mirrors.ts';
import type { MoveCalls } from './data/moves.ts';
import type { PeopleCalls } from './collaboration/people.ts';
import type { QueryCalls } from './data/queries.ts';
import type { CopyInfo, KeyName, MergingKey, RecordCalls } from './data/records.ts';
import type { RelayCalls } from './team/relay.ts';
import type { ReminderCalls } from './collaboration/reminders.ts';
import type { RowOrderCalls } from './data/row-order.ts';
import type { SearchCalls } from './data/search.ts';
import type { SheetCalls } from './exchange/sheets.ts';
import type { StatusCalls } from './status/status.ts';
import type { TableCalls } from './data/tables.ts';
import type { TeamCalls } from './team/team.ts';
import type { TeamsCalls } from './team/teams.ts';
import type { TokenCalls } from './team/tokens.ts';
import type { TrashCalls } from './data/trash.ts';
import type { TypingWindow, Unsaved } from './collaboration/typing.ts';

export type * from './team/access.ts';
export type * from './status/activity.ts';
export type * from './exchange/backup.ts';
export type * from './data/changes.ts';
export type * from './device/closing.ts';
export type * from './collaboration/comments.ts';
export type * from './data/counts.ts';
export type * from './exchange/daily-backups.ts';
export type * from './device/data-encryption.ts';
export type * from './device/device.ts';
export type * from './exchange/editing.ts';
export type * from './device/encryption.ts';
export type * from './error-code.ts';
export type * from './data/expiry.ts';
export type * from './exchange/exports.ts';
export type * from './data/files.ts';
export type * from './data/sheet-preview.ts';
export type * from './data/workbook-comparison.ts';
export type * from './data/document-blocks.ts';
export type * from './data/folders.ts';
export type * from './data/history.ts';
export type * from './http.ts';
export type * from './data/ids.ts';
export type * from './exchange/imports.ts';
export type * from './collaboration/inbox.ts';
export type * from './jobs.ts';
export type * from './data/labels.ts';
export type * from './team/level.ts';
export type * from './data/links.ts';
export type * from './data/local.ts';
export type * from './exchange/mirrors.ts';
export type * from './data/moves.ts';
export type * from './collaboration/people.ts';
export type * from './phrase.ts';
export type * from './data/queries.ts';
export type * from './data/records.ts';
export type * from './team/relay.ts';
export type * from './collaboration/reminders.ts';
export type * from './data/restore-reports.ts';
export type * from './data/row-order.ts';
export type * from './data/search.ts';
export type * from './exchange/sheet-report.ts';
export type * from './status/redundancy.ts';
export type * from './status/status.ts';
export type * from './data/summary.ts';
export type * from './data/tables.ts';
export type * from './team/team.ts';
export type * from './team/teams.ts';
export type * from './team/tokens.ts';
export type * from './data/trash.ts';
export type * from './collaboration/typing.ts';
export type { DialOutcome, DoctorFacts, Symptom } from './status/doctor-facts.ts';
export type { DialResult, DoctorReport, Finding, Layer, Severity } from './status/doctor-report.ts';

/** Every call, as a function from its parameters to its result. */
export type Calls = RecordCalls &
  LabelCalls &
  ChangeCalls &
  CountCalls &
  TableCalls &
  QueryCalls &
  RowOrderCalls &
  FolderCalls &
  ExpiryCalls &
  ReminderCalls &
  CommentCalls &
  InboxCalls &
  HistoryCalls &
  TrashCalls &
  JobCalls &
  MoveCalls &
  PeopleCalls &
  FileCalls &
  EditingCalls &
  MirrorCalls &
  LocalCalls &
  IdCalls &
  SearchCalls &
  LinkCalls &
  BackupCalls &
  DailyBackupCalls &
  FolderExportCalls &
  SheetCalls &
  FileImportCalls &
  TeamCalls &
  AccessCalls &
  RelayCalls &
  TeamsCalls &
  DeviceCalls &
  DataEncryptionCalls &
  TokenCalls &
  StatusCalls;

/** An event that the member pushes to its clients. */
export type ApiEvent =
  | {
      readonly type: 'put' | 'delete' | 'conflict' | 'resolved';
      readonly bucket: string;
      readonly key: string;
      readonly context: string;
    }
  /** A local write gained a copy after it was acknowledged. Each of `copies` holds the write `dot` or a successor. */
  | {
      readonly type: 'copies';
      readonly bucket: string;
      readonly key: string;
      readonly dot: string;
      readonly context: string;
      readonly copies: readonly CopyInfo[];
      readonly needed: number;
    }
  /** The set of other members who are merging this key changed. */
  | ({ readonly type: 'merging' } & MergingKey)
  /**
   * Another window is typing in a key that this client has open. `unsaved` is `null` when that window closes the key.
   */
  | ({ readonly type: 'typing'; readonly bucket: string; readonly unsaved: Unsaved | null } & Omit<
      TypingWindow,
      'unsaved'
    >)
  /** The result of `edits` changed. `failed` names the keys whose save has just failed. */
  | { readonly type: 'edits'; readonly failed: readonly KeyName[] }
  /** A program has opened a mirrored file that the people in `names` have open on other devices. */
  | { readonly type: 'openElsewhere'; readonly file: KeyName; readonly names: readonly string[] }
  /** The result of `mirrors`, or a mirror's unstored saves, changed. */
  | { readonly type: 'mirrors' }
  /** The bucket's columns, views, rule of expiry or search setting changed, or this device set its settings. */
  | { readonly type: 'schema'; readonly bucket: string }
  /** A page of the table's places changed. `rowPlaces` reads it. */
  | { readonly type: 'order'; readonly bucket: string; readonly page: string }
  /** The folder's title changed. */
  | { readonly type: 'title'; readonly bucket: string }
  /** The whole bucket was deleted. Also sent on a member that stores none of its keys. */
  | { readonly type: 'folderDeleted'; readonly bucket: string }
  /** The results of `due` or `takeReminders` may have changed. Sent at most once a second. */
  | { readonly type: 'due' }
  /** The result of `comments` may have changed, for any record. Sent at most four times a second. */
  | { readonly type: 'comments' }
  /** The results of `inbox` or `takeComments` may have changed. */
  | { readonly type: 'inbox' }
  /** A job made progress or ended. */
  | { readonly type: 'job'; readonly job: Job }
  /** The results of `localFiles` or `localCopies` may have changed. Sent at most twice a second. */
  | { readonly type: 'local' }
  /** Items were emptied from the Trash, or the result of the `emptying` call changed. */
  | { readonly type: 'trash' }
  /** A member joined, left, went offline or came back, or its access, the kept changes or the team's title changed. */
  | { readonly type: 'members' }
  /** The result of `people` changed. */
  | { readonly type: 'people' }
  /** A phone was added, changed, removed, connected or disconnected. */
  | { readonly type: 'phones' }
  /** The `activity` call has new entries. Sent at most twice a second. */
  | { readonly type: 'activity' }
  /** A conversion of the data folder began, made progress or ended. A `team` event precedes the last one. */
  | { readonly type: 'dataEncryption'; readonly converting: Conversion | null }
  /** This device entered or left a team. */
  | { readonly type: 'team' }
  /** A team of this device was added, removed, renamed, started or stopped. */
  | { readonly type: 'teams' }
  /** The result of the `door` call changed: pairing started or stopped, or a request arrived or ended. */
  | { readonly type: 'door' }
  /** MessagePort only: the client fell behind and events were dropped. It must reload what it shows. */
  | { readonly type: 'missed' };

/** An event that reports a changed key. */
export type ChangeEvent = Extract<ApiEvent, { readonly type: 'put' | 'delete' | 'conflict' | 'resolved' }>;

export type CallName = keyof Calls;

export type Params<C extends CallName> = Parameters<Calls[C]>[0];

export type Result<C extends CallName> = ReturnType<Calls[C]>;

/** The client's view of the API: one async function per call. */
export type Api = { readonly [C in CallName]: (params: Params<C>) => Promise<Result<C>> };

/** Frames over a MessagePort or a WebSocket (JSON text). Every connected client gets every event. */
export type ClientFrame =
  | { readonly id: number; readonly call: CallName; readonly params: unknown }
  /** MessagePort only: the total number of events that the client has processed. Sent after every 64 events. */
  | { readonly taken: number };

export type ServerFrame =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: ApiErrorBody }
  | { readonly event: ApiEvent };
