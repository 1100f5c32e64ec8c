/** Removes from results what moves reveal about the buckets outside a grant. */
import type { Grant } from '../../base/engine/grant.ts';
import type { BatchResult, HistoryResult, ReadResult } from '../../contract/index.ts';

/** Removes the names of keys outside the grant. */
export function withoutHiddenKeys<T extends object>(result: T, { mayRead }: Grant): T {
  const { movedTo, otherTitle, ...rest }: Pick<ReadResult, 'movedTo' | 'otherTitle'> = result;
  return {
    ...rest,
    ...(movedTo && mayRead(movedTo.bucket) && { movedTo }),
    ...(otherTitle && mayRead(otherTitle.bucket) && { otherTitle }),
  } as T;
}

export function batchWithin(result: BatchResult, grant: Grant): BatchResult {
  const within = <T extends object>(item: T): T => withoutHiddenKeys(item, grant);
  return { puts: result.puts.map(within), deletes: result.deletes.map(within), gets: result.gets.map(within) };
}

export function historyWithin(result: HistoryResult, { mayRead }: Grant): HistoryResult {
  return { ...result, versions: result.versions.filter(({ at }) => at === undefined || mayRead(at.bucket)) };
}
