/** The JSON bodies of the HTTP routes that differ from a call's parameters or result. */
import type { ImportReport } from './data/restore-reports.ts';
import type { ApiErrorBody } from './error-code.ts';
import type { HistoryResult } from './data/history.ts';
import type { FileImportReport } from './exchange/imports.ts';
import type { BatchResult, FieldWarnings, LabelOption, ReadResult, WriteResult } from './data/records.ts';
import type { SheetReport } from './exchange/sheet-report.ts';

/** The types that a hand-written route can name in its `operation`. `npm run openapi` generates their schemas. */
export interface HttpBodies {
  readonly error: ApiErrorBody;
  readonly read: ReadResult;
  readonly written: WriteResponse;
  readonly batch: BatchResult;
  readonly joinedRequest: JoinedRequest;
  readonly patch: PatchRequest;
  readonly history: HistoryResult;
  readonly upload: UploadProgress;
  readonly importReport: ImportReport;
  readonly bucketImport: SheetReport | FileImportReport;
  readonly health: Health;
  readonly readiness: Readiness;
  readonly object: Readonly<Record<string, unknown>>;
}

/** An acknowledged write. */
export type WriteResponse = Omit<WriteResult, 'hereOnly'> & FieldWarnings;

export interface JoinedRequest {
  /** At most 64. They run concurrently. */
  readonly calls: readonly JoinedCall[];
}

/** A request for a single key, with its headers as fields. */
export interface JoinedCall {
  readonly method: 'GET' | 'PUT' | 'DELETE';
  readonly key: string;
  /** The body of a `PUT`, in base64. */
  readonly value?: string;
  readonly contentType?: string;
  readonly context?: string;
  readonly writeId?: string;
  readonly ifMatch?: string;
  readonly ifNoneMatch?: string;
}

/** The response that a call would get as a single request with `Accept: application/json`. */
export interface JoinedAnswer {
  /** The position in `calls`. */
  readonly index: number;
  readonly status: number;
  /** Absent with status 303, which asks for a single request. */
  readonly body?: ReadResult | WriteResponse | ApiErrorBody;
  readonly retryAfterMs?: number;
}

/** Changes to the fields of a JSON record. Numbers keep their spelling. */
export interface PatchRequest extends LabelOption {
  readonly set?: Readonly<Record<string, unknown>>;
  /** The names of the fields to remove. */
  readonly unset?: readonly string[];
  /** Amounts to add to counts. Concurrent additions all count. */
  readonly add?: Readonly<Record<string, number>>;
}

/** The stored beginning of an interrupted upload. */
export interface UploadProgress {
  /** The number of bytes stored. Resume at this offset. */
  readonly received: number;
  readonly partBytes: number;
  /** The SHA-256 of each `partBytes` of the stored bytes, in base64url. */
  readonly hashes: readonly string[];
}

export interface Readiness {
  readonly status:
    | 'ready'
    | 'no-team'
    | 'removed'
    | 'quarantined'
    | 'read-only'
    | 'no-quorum'
    | 'converting'
    | 'disk-hung';
  /** Why the member is not ready. */
  readonly message?: string;
}

export interface Health {
  readonly status: 'serving' | 'removed' | 'quarantined';
  readonly message?: string;
}
