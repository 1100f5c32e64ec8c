import type { ApiErrorBody, ErrorCode } from '../contract/error-code.ts';

/**
 * 0: success. 1: wrong usage. 2: not found. 3: several siblings. 4: temporary failure, such as no quorum. 5: no member
 * is running, or it has no team. 6: the condition of a write is false.
 */
export type ExitCode = 0 | 1 | 2 | 3 | 4 | 5 | 6;

/** The type requires an entry for every error code. */
const BY_ERROR: Readonly<Record<ErrorCode, ExitCode>> = {
  BAD_REQUEST: 1,
  CONTEXT_MISMATCH: 1,
  NOT_LATER: 1,
  UNAUTHORIZED: 1,
  FORBIDDEN: 1,
  NOT_FOUND: 2,
  METHOD_NOT_ALLOWED: 1,
  PRECONDITION_FAILED: 6,
  VALUE_TOO_LARGE: 1,
  CONTEXT_REQUIRED: 1,
  OVERLOADED: 4,
  QUORUM_UNREACHABLE: 4,
  NO_TEAM: 5,
  STORE_READ_ONLY: 4,
  QUARANTINED: 4,
  ALREADY_IN_TEAM: 1,
  FOREIGN_RECORDS: 1,
  HAS_SIBLINGS: 3,
  KEY_EXISTS: 1,
  CHANGED_MEANWHILE: 1,
  CURSOR_EXPIRED: 2,
  PARTIAL_FEED: 1,
  INVITE_INVALID: 1,
  INVITE_REFUSED: 1,
  INVITE_USED: 1,
  INVITER_UNREACHABLE: 5,
  MDNS_OFF: 4,
  NEEDS_UPDATE: 4,
  CANNOT_LISTEN: 4,
  KEYCHAIN_UNAVAILABLE: 4,
  TEAM_UNAVAILABLE: 4,
  CONVERTING: 4,
  NOT_YET: 4,
  INTERNAL: 5,
};
const BY_CODE = new Map<string, ExitCode>(Object.entries(BY_ERROR));

/** Maps an API error code to an exit code. Unknown codes from a newer member count as wrong usage. */
export function exitCodeOf(code: string): ExitCode {
  return BY_CODE.get(code) ?? 1;
}

/** Ends a command with a message on stderr. `api.body` is the API's error response, which `--json` prints. */
export class CliError extends Error {
  override readonly name = 'CliError';
  readonly exitCode: ExitCode;
  readonly api: { readonly code: string; readonly body: string } | undefined;

  constructor(exitCode: ExitCode, message: string, api?: { readonly code: string; readonly body: string }) {
    super(message);
    this.exitCode = exitCode;
    this.api = api;
  }

  /** The API's error code. */
  get code(): string | undefined {
    return this.api?.code;
  }
}

/** Rewrites the query parameter that a missed quorum recommends as an option. */
export function inOptionSpelling(message: string): string {
  return message.replace(' r=one ', ' --r one ').replace(' fallback=true ', ' --fallback ');
}

/** Ends a command with the error of a job. */
export function jobError(error: ApiErrorBody, message = error.message): CliError {
  return new CliError(exitCodeOf(error.code), message, { code: error.code, body: JSON.stringify(error) });
}

/** Returns 4 if importing the same file again may succeed. */
export function failureCode(codes: readonly string[]): ExitCode {
  if (codes.length === 0) return 0;
  return codes.some((code) => exitCodeOf(code) === 4) ? 4 : 1;
}
