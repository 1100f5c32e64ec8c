/** Tells a program whose request found no quorum how to go on. The window repeats such a request by itself. */
import { ApiError } from '../../contract/api-error.ts';
import type { WriteOptions } from '../../contract/index.ts';

/** Rethrows the error of a read. One reply is enough for `r=one`, so the error names that option if a device replied. */
export function rethrowWithAdvice(error: unknown, r: unknown): never {
  if (!(error instanceof ApiError) || error.code !== 'QUORUM_UNREACHABLE') throw error;
  if (r === 'one' || r === 1 || (error.facts.acks ?? 0) === 0) throw error;
  throw new ApiError(error.code, `${error.message} Use r=one to read what the reachable devices have.`, error.facts);
}

/** Rethrows the error of a write. After a change of the ring, the missing devices may be former owners of the key. */
export function rethrowWithWriteAdvice(error: unknown, { w, fallback }: WriteOptions): never {
  if (!(error instanceof ApiError) || error.code !== 'QUORUM_UNREACHABLE') throw error;
  if (w === 'any' || fallback === true) throw error;
  const advice = 'Bring more devices online, or use fallback=true to write to the reachable ones.';
  throw new ApiError(error.code, `${error.message} ${advice}`, error.facts);
}
