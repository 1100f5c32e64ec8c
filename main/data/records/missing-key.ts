/** Decides whether a read counts as "not found", and describes that error. */
import type { ApiErrorBody, ReadResult } from '../../contract/index.ts';

type Staleness = Pick<ReadResult, 'maybeStale' | 'away' | 'owners' | 'sloppy'>;

/** Returns `undefined` if the key has a value. For a deleted key, the error has the context needed to write it again. */
export function missingKey(result: ReadResult): ApiErrorBody | undefined {
  const { siblings, context, movedTo } = result;
  if (siblings.some(({ deleted }) => !deleted)) return undefined;
  return noSuchKey(result, siblings.length === 0 ? {} : { context, ...(movedTo && { movedTo }) });
}

export function noSuchKey(
  { maybeStale, away, owners, sloppy }: Staleness,
  facts: Pick<ApiErrorBody, 'context' | 'movedTo'> = {},
): ApiErrorBody {
  const message =
    maybeStale === true ? 'There is no such key on the devices that can be reached.' : 'There is no such key.';
  return {
    code: 'NOT_FOUND',
    message,
    ...facts,
    ...(maybeStale && { maybeStale }),
    ...(away && { away }),
    ...(owners !== undefined && { owners }),
    ...(sloppy && { sloppy }),
  };
}
