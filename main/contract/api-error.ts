/** Errors as clients see them: a stable code, a message and an HTTP status, but never a stack trace. */
import type { ApiErrorBody, ErrorCode } from './index.ts';
import type { Phrase } from './phrase.ts';

type Facts = Omit<ApiErrorBody, 'code' | 'message' | 'phrase'>;

/** An expected failure of a call. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: ErrorCode;
  readonly facts: Facts;
  /** Lets the window show the message in its own language. HTTP answers omit it. */
  readonly phrase: Phrase | undefined;

  constructor(code: ErrorCode, message: string | Phrase, facts: Facts = {}) {
    super(typeof message === 'string' ? message : message.text);
    this.phrase = typeof message === 'string' ? undefined : message;
    this.code = code;
    this.facts = facts;
  }
}

const STATUS: Readonly<Record<ErrorCode, number>> = {
  BAD_REQUEST: 400,
  CONTEXT_MISMATCH: 400,
  NOT_LATER: 400,
  INVITE_INVALID: 400,
  UNAUTHORIZED: 401,
  FORBIDDEN: 403,
  INVITE_REFUSED: 403,
  NOT_FOUND: 404,
  METHOD_NOT_ALLOWED: 405,
  ALREADY_IN_TEAM: 409,
  FOREIGN_RECORDS: 409,
  HAS_SIBLINGS: 409,
  KEY_EXISTS: 409,
  CHANGED_MEANWHILE: 409,
  INVITE_USED: 409,
  MDNS_OFF: 409,
  NEEDS_UPDATE: 409,
  PARTIAL_FEED: 409,
  CURSOR_EXPIRED: 410,
  PRECONDITION_FAILED: 412,
  VALUE_TOO_LARGE: 413,
  CONTEXT_REQUIRED: 428,
  OVERLOADED: 429,
  CONVERTING: 429,
  INTERNAL: 500,
  NOT_YET: 501,
  CANNOT_LISTEN: 503,
  INVITER_UNREACHABLE: 503,
  KEYCHAIN_UNAVAILABLE: 503,
  NO_TEAM: 503,
  TEAM_UNAVAILABLE: 503,
  QUORUM_UNREACHABLE: 503,
  STORE_READ_ONLY: 503,
  QUARANTINED: 503,
};

export function statusOf(code: ErrorCode): number {
  return STATUS[code];
}

/** The `STORE_READ_ONLY` message without the path of the file that failed. */
export const DISK_REFUSES_WRITES = 'the disk refuses writes';

/** Error codes with which the store and the operating system reject a write. */
const DISK_REFUSES: readonly unknown[] = ['STORE_READ_ONLY', 'ENOSPC', 'EDQUOT', 'EROFS'];

/**
 * Converts a disk's write error to `STORE_READ_ONLY`, so that it is not reported as a bug. Other errors pass through.
 */
export function fromDiskError(error: unknown): unknown {
  if (
    error instanceof ApiError ||
    !(error instanceof Error) ||
    !('code' in error) ||
    !DISK_REFUSES.includes(error.code)
  )
    return error;
  return new ApiError(
    'STORE_READ_ONLY',
    error.code === 'STORE_READ_ONLY' ? error.message : `${DISK_REFUSES_WRITES}: ${error.message}`,
  );
}

/** The error as sent to a client. Details of unexpected errors are withheld. */
export function errorBody(error: unknown): ApiErrorBody {
  if (error instanceof ApiError) return { code: error.code, message: error.message, ...error.facts };
  return { code: 'INTERNAL', message: 'Something went wrong inside this member; its log says what.' };
}

/** Like `errorBody`. Only the window knows `CONVERTING`, so programs get the code that all clients retry. */
export function httpErrorBody(error: unknown): ApiErrorBody {
  const body = errorBody(error);
  return body.code === 'CONVERTING' ? { ...body, code: 'OVERLOADED' } : body;
}

/** Like `errorBody`, with the message in translatable form. */
export function errorWithPhrase(error: unknown): ApiErrorBody {
  const phrase = error instanceof ApiError ? error.phrase : undefined;
  return { ...errorBody(error), ...(phrase && { phrase }) };
}
