/** The error of every failed call, except for an abort and for invalid arguments. */
import type { ApiErrorBody, ErrorCode } from '../contract/error-code.ts';

export type RingleafErrorCode =
  | ErrorCode
  | 'NO_CONNECTION'
  | 'BAD_RESPONSE'
  | 'BAD_VALUE'
  | 'PARTIAL_RESULT'
  | 'CLOSED'
  | 'OTHER_TEAM'
  | 'OUTCOME_UNKNOWN';

export type ErrorDetails = Omit<ApiErrorBody, 'code' | 'message' | 'phrase'>;

export interface ErrorInit {
  readonly status?: number | undefined;
  readonly details?: ErrorDetails;
  readonly retryAfterMs?: number;
  readonly writeId?: string | undefined;
  readonly cause?: unknown;
}

export class RingleafError extends Error {
  override readonly name = 'RingleafError';
  readonly code: RingleafErrorCode;
  /** The HTTP status, if the member answered. */
  readonly status: number | undefined;
  /** The other fields of the member's answer. */
  readonly details: ErrorDetails;
  /** The pause that the member asked for, or 0. */
  readonly retryAfterMs: number;
  /** Set for a write, which may have taken effect. Repeat it with this id. */
  readonly writeId: string | undefined;

  constructor(code: RingleafErrorCode, message: string, init: ErrorInit = {}) {
    super(message, init.cause === undefined ? undefined : { cause: init.cause });
    this.code = code;
    this.status = init.status;
    this.details = init.details ?? {};
    this.retryAfterMs = init.retryAfterMs ?? 0;
    this.writeId = init.writeId;
  }
}
