/** Tells a program whose read found no quorum how to read anyway. The window repeats such a read by itself. */
import { ApiError } from '../../contract/api-error.ts';

/** Rethrows the error of a read. One reply is enough for `r=one`, so the error names that option if a device replied. */
export function rethrowWithAdvice(error: unknown, r: unknown): never {
  if (!(error instanceof ApiError) || error.code !== 'QUORUM_UNREACHABLE') throw error;
  if (r === 'one' || r === 1 || (error.facts.acks ?? 0) === 0) throw error;
  throw new ApiError(error.code, `${error.message} Use r=one to read what the reachable devices have.`, error.facts);
}
