/** The failure of a query whose index is being built for its first use. Such an index proves nothing. */
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/errors.ts';

class StillIndexingError extends ApiError {}

/** @param stopping The session's signal. Once it has aborted, `whenIndexed` gives up. */
export function stillIndexing(stopping: AbortSignal): ApiError {
  return new (stopping.aborted ? ApiError : StillIndexingError)('OVERLOADED', t.phrase('stillIndexing'));
}

export function isStillIndexing(error: unknown): boolean {
  return error instanceof StillIndexingError;
}

/** Resolves with `undefined` while an index is being built. */
export function unlessIndexing<T>(query: Promise<T>): Promise<T | undefined> {
  return query.catch((error: unknown) => {
    if (isStillIndexing(error)) return undefined;
    throw error;
  });
}

/**
 * Repeats a query until the indexes are built. It needs no pause, because a query waits before it fails.
 * @param signal Ends the repetition with the query's failure. The query runs at least once.
 */
export async function whenIndexed<T>(query: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  for (;;) {
    try {
      return await query();
    } catch (error) {
      if (!isStillIndexing(error) || signal?.aborted === true) throw error;
    }
  }
}
