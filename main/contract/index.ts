/**
 * What a member offers, once: the window (MessagePort), the browser (WebSocket), HTTP and the CLI
 * all speak these calls. Everything is JSON. Errors are `ApiError`s with a stable code.
 */
import type { BackupCalls } from './backup.ts';
import type { DeviceCalls } from './device.ts';
import type { ApiErrorBody } from './error-code.ts';
import type { FileCalls } from './files.ts';
import type { HistoryCalls } from './history.ts';
import type { CopyInfo, MergingKey, RecordCalls } from './records.ts';
import type { SearchCalls } from './search.ts';
import type { SheetCalls } from './sheets.ts';
import type { StatusCalls } from './status.ts';
import type { TeamCalls } from './team.ts';
import type { TypingWindow, Unsaved } from './typing.ts';

export type * from './activity.ts';
export type * from './backup.ts';
export type * from './closing.ts';
export type * from './device.ts';
export type * from './error-code.ts';
export type * from './files.ts';
export type * from './history.ts';
export type * from './phrase.ts';
export type * from './records.ts';
export type * from './search.ts';
export type * from './sheet-report.ts';
export type * from './status.ts';
export type * from './summary.ts';
export type * from './team.ts';
export type * from './typing.ts';
export type { DialOutcome, DoctorFacts } from './doctor-facts.ts';
export type { DialResult, DoctorReport, Finding, Layer, Severity } from './doctor-report.ts';

/** Every call, as a function from its parameters to its result. */
export type Calls = RecordCalls &
  HistoryCalls &
  FileCalls &
  SearchCalls &
  BackupCalls &
  SheetCalls &
  TeamCalls &
  DeviceCalls &
  StatusCalls;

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
