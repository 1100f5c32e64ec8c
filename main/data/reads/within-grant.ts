/** Filters results for a scoped token, so that moves reveal no keys or values of buckets outside its grant. */
import type { Engine } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../base/engine/time-limit.ts';
import type { BatchResult, HistoryResult, Params, ReadResult, Sibling } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { keyId } from '../../shared/same-key.ts';
import { shownAt } from '../moves/index.ts';

/** Removes the names of keys outside the grant. */
export function withoutHiddenKeys<T extends object>(result: T, { mayRead }: Grant): T {
  const { movedTo, otherTitle, ...rest }: Pick<ReadResult, 'movedTo' | 'otherTitle'> = result;
  return {
    ...rest,
    ...(movedTo && mayRead(movedTo.bucket) && { movedTo }),
    ...(otherTitle && mayRead(otherTitle.bucket) && { otherTitle }),
  } as T;
}

/** Like `withoutHiddenKeys`. Also removes a conflict's base if the grant may not see it in the key's history. */
export async function readWithin<T extends object>(
  result: T,
  grant: Grant,
  engine: Engine,
  params: Params<'get'>,
): Promise<T> {
  const shown = withoutHiddenKeys(result, grant);
  const { base, baseIsOld: _, hasResolutions: __, ...rest }: Partial<ReadResult> = shown;
  if (base === undefined) return shown;
  const isShown = await unlessRefused(shownAt(openKeys(engine, { timeoutMs: params.timeoutMs }), params, grant));
  return isShown?.(base) === true ? shown : (rest as T);
}

export async function batchWithin(
  result: BatchResult,
  grant: Grant,
  engine: Engine,
  params: Params<'batch'>,
): Promise<BatchResult> {
  const within = <T extends object>(item: T): T => withoutHiddenKeys(item, grant);
  const gets = await mapLimit(result.gets, UNSIZED_KEYS, (item) =>
    readWithin(item, grant, withTimeLimit(engine, params), { bucket: params.bucket, key: item.key.normalize('NFC') }),
  );
  return { puts: result.puts.map(within), deletes: result.deletes.map(within), gets };
}

export async function historyWithin(
  { merge, current, ...result }: HistoryResult,
  grant: Grant,
  engine: Engine,
  params: Params<'history'>,
): Promise<HistoryResult> {
  const ports = openKeys(engine, { timeoutMs: params.timeoutMs });
  const filters = new Map<string, Awaited<ReturnType<typeof shownAt>>>();
  for (const { at = params } of [...(current ?? []), ...result.versions])
    if (grant.mayRead(at.bucket) && !filters.has(keyId(at))) filters.set(keyId(at), await shownAt(ports, at, grant));
  const isShown = (version: Sibling): boolean => filters.get(keyId(version.at ?? params))?.(version) === true;
  const showsMerge = merge !== undefined && [merge.base, ...merge.versions].every(isShown);
  const shown = { versions: result.versions.filter(isShown), ...(current && { current: current.filter(isShown) }) };
  return { ...result, ...shown, ...(showsMerge && { merge }) };
}
