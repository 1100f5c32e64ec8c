/** Filters results for a scoped token, so that moves reveal no keys or values of buckets outside its grant. */
import { covers, type EarlierVersion, type ReadSibling } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../base/engine/time-limit.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { BatchResult, HistoryResult, KeyName, Params, ReadResult, Sibling } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { keyId } from '../../shared/same-key.ts';
import { movesUpTo } from './lookup/earlier.ts';
import { homeAfter, type Lineage, loadLineage } from './record/lineage.ts';
import { contextOf, covering, dotOf, dotsOf } from '../../base/formats/versions.ts';
import { arrivalsIn, departureMark, departuresIn, hasCarried, hasMark, isBirth } from './record/marks.ts';
import { type Move, readLog } from './record/move-log.ts';
import { type MovePorts, movePortsOf } from './ports.ts';
import { isWrittenBy } from './moving/writes.ts';

type VersionFilter = (version: Pick<Sibling, 'dot'>) => boolean;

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
  const isShown = await unlessRefused(
    shownAt(movePortsOf(openKeys(engine, { timeoutMs: params.timeoutMs })), params, grant),
  );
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
  const ports = movePortsOf(openKeys(engine, { timeoutMs: params.timeoutMs }));
  const filters = new Map<string, VersionFilter>();
  for (const { at = params } of [...(current ?? []), ...result.versions])
    if (grant.mayRead(at.bucket) && !filters.has(keyId(at))) filters.set(keyId(at), await shownAt(ports, at, grant));
  const isShown = (version: Sibling): boolean => filters.get(keyId(version.at ?? params))?.(version) === true;
  const showsMerge = merge !== undefined && [merge.base, ...merge.versions].every(isShown);
  const shown = { versions: result.versions.filter(isShown), ...(current && { current: current.filter(isShown) }) };
  return { ...result, ...shown, ...(showsMerge && { merge }) };
}

/**
 * Returns a filter for the versions that a grant may see. It hides those of records that have moved outside the grant,
 * and ancestors that a move has copied from outside. A move that cannot be followed counts as leading outside.
 */
async function shownAt(ports: MovePorts, { bucket, key }: KeyName, grant: Grant): Promise<VersionFilter> {
  const history = await ports.keys.history({ bucket, key });
  const context = contextOf(history);
  if (departuresIn(context).length === 0 && arrivalsIn(context).every(isBirth)) return () => true;
  const all: readonly EarlierVersion[] = [...history.siblings, ...history.versions];
  const lineage = await loadLineage(ports, { bucket, key }, history, history.versions);
  const hidden = new Set(await foreignAncestors(ports, lineage, all, grant));
  for (const move of lineage.moves) {
    const taken = all.filter((one) => lineage.hasTaken(move, covering([one])));
    if (taken.length === 0) continue;
    const home = await homeAfter(ports, move);
    if (home === undefined || !grant.mayRead(home.name.bucket)) for (const one of taken) hidden.add(one);
  }
  const unlogged = departuresIn(context).filter((id) => !lineage.moves.some((move) => move.id === id));
  const shown = all.filter(
    (one) => !hidden.has(one) && unlogged.every((id) => hasMark(one.past, departureMark({ id }))),
  );
  const dots = dotsOf(shown);
  return ({ dot }) => covers(dots, dotOf(dot));
}

/** The merge bases that moves have copied for records which were once outside the grant. */
async function foreignAncestors(
  ports: MovePorts,
  lineage: Lineage,
  all: readonly ReadSibling[],
  { mayRead }: Grant,
): Promise<readonly ReadSibling[]> {
  const found: ReadSibling[] = [];
  const arrivals = all.flatMap(({ past }) => lineage.arrivalsOf(past)).filter((one) => !isBirth(one));
  for (const arrival of new Map(arrivals.map((one) => [one.id, one])).values()) {
    const moves = await movesUpTo(arrival, (log) => readLog(ports, log));
    if (moves.length > 0 && moves.every(({ from }) => mayRead(from.bucket))) continue;
    const own = all.filter(({ past }) => lineage.hasArrival(past, arrival));
    found.push(...own.filter((one) => isCopiedBase(one, moves[0], own)));
  }
  return found;
}

/** Whether the version is a copied merge base: of siblings that moved together, or of a late edit that conflicted. */
function isCopiedBase(version: ReadSibling, move: Move | undefined, own: readonly ReadSibling[]): boolean {
  const { writeId, isFirst, past, origin, dot } = version;
  if (writeKind({ writeId }) === 'follow') return isFirst === true && !hasCarried(past);
  if (!hasCarried(past) || move?.versions.length === 1) return false;
  const isSibling = (one: ReadSibling): boolean =>
    move?.versions.some((moved) => isWrittenBy(one, 'move', [move.id, moved])) === true;
  if (origin === 'moved') return !isSibling(version);
  return own.some((one) => covers(one.past, dotOf(dot)) && isSibling(one));
}
