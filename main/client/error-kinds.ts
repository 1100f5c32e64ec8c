/** Creates and classifies the client's errors. */
import type { ApiErrorBody } from '../contract/error-code.ts';
import { RingleafError, type ErrorInit, type RingleafErrorCode } from './error.ts';

const NOT_LISTENING: readonly unknown[] = ['ENOENT', 'ECONNREFUSED', 'ENOTDIR', 'ENOTSOCK'];
const GATEWAY_STATUSES = [502, 503, 504];

/** A minifier shortens the name of this function, but may keep the name of the class. */
export function newError(code: RingleafErrorCode, message: string, init?: ErrorInit): RingleafError {
  return new RingleafError(code, message, init);
}

/** Converts the body of an error response, or a failed item of a batch. */
export function errorFromResponse(status: number, body: unknown, retryAfterMs = 0): RingleafError {
  const { code, message = '', ...details } = (body ?? {}) as Partial<ApiErrorBody>;
  if (typeof code === 'string') return newError(code, message, { status, details, retryAfterMs });
  return GATEWAY_STATUSES.includes(status)
    ? newError('NO_CONNECTION', `A proxy cannot reach the member: status ${status}.`, { status, retryAfterMs })
    : newError('BAD_RESPONSE', `The response has status ${status} and no error code.`, { status });
}

/** The error for a write that does not say which versions it replaces. */
export function contextRequired(reason: string): RingleafError {
  const advice =
    'Use update(), pass { overwrite: true } or the context from read(), or read and write in a session() for each task.';
  return newError('CONTEXT_REQUIRED', `${reason} ${advice}`);
}

/** Copies the error, because one failure can end many calls. */
export function copyOf<E>(error: E, writeId?: string): E | RingleafError {
  if (!(error instanceof RingleafError)) return error;
  return newError(error.code, error.message, { ...(error as ErrorInit), cause: error.cause, writeId });
}

export function isRingleafErrorWithCode(
  error: unknown,
  ...codes: readonly RingleafErrorCode[]
): error is RingleafError {
  return error instanceof RingleafError && codes.includes(error.code);
}

/** A write that fails like this may have taken effect. Its retry is safe because it keeps the write id. */
export function isTransient(error: unknown): error is RingleafError {
  return isRingleafErrorWithCode(error, 'NO_CONNECTION', 'OVERLOADED', 'QUORUM_UNREACHABLE');
}

/** Whether the member itself cannot write, so that another member might. */
export function isMemberFault(error: unknown): error is RingleafError {
  return isRingleafErrorWithCode(error, 'NO_TEAM', 'STORE_READ_ONLY', 'QUARANTINED', 'CONVERTING');
}

export function isNotListening(cause: unknown): boolean {
  return NOT_LISTENING.includes((cause as NodeJS.ErrnoException | undefined)?.code);
}

/** Whether a failed attempt has certainly stored nothing. */
export function isUnsent({ code, cause }: RingleafError): boolean {
  return code === 'OVERLOADED' || isNotListening(cause);
}

/** Returns an error that fails one key of a batch, and throws any other. */
export function keyFailure(error: unknown): RingleafError {
  if (error instanceof RingleafError) return error;
  throw error;
}
