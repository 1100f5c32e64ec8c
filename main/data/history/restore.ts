/** Restores a bucket, or some of its keys, to a given time. `restore-key.ts` handles each key. */
import type { IndexEntry } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { expect, toIso } from '../../base/engine/outcomes.ts';
import { errorBody } from '../../contract/api-error.ts';
import type { RestoredKey, RestorePart, RestoreReport, UndoneApart } from '../../contract/index.ts';
import { everyKey } from '../../base/engine/every-key.ts';
import { executeWithRetry } from '../../base/engine/backoff.ts';
import { KeyRestorer, type KeyRestored } from './restore-key.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { groupsOf, HISTORY_BYTES } from '../../base/engine/groups.ts';

export interface RestoreOptions {
  readonly bucket: string;
  readonly prefix: string;
  /** Wall-clock time in milliseconds. */
  readonly at: number;
  readonly dryRun: boolean;
}

/** A report lists at most this many keys by name, but counts all of them. */
const NAMED_MAX = 1_000;
/** Keys per `restorePart` call. */
const LISTED = 200;

/** @throws ApiError if a key cannot be read or written. Repeating the call resumes the restore. */
export async function restoreBucket(
  engine: Engine,
  { bucket, prefix, at, dryRun }: RestoreOptions,
): Promise<RestoreReport> {
  const counts = { restored: 0, unchanged: 0 };
  const unknown: string[] = [];
  const beganAt = engine.clock.wallMs();
  let undoAt = at;
  /**
   * Keys with a timestamp after the start of the restore, for example from a fast clock. No single `undoAt` time can
   * undo them.
   */
  const writtenAhead = new Set<string>();
  const undoApart: UndoneApart[] = [];
  const isLater = ({ key, writtenAt }: IndexEntry): boolean => {
    if (writtenAt > beganAt) writtenAhead.add(key);
    else undoAt = Math.max(undoAt, writtenAt);
    if (writtenAt <= at) counts.unchanged += 1;
    return writtenAt > at;
  };
  const restorer = new KeyRestorer(inBatches(engine), false);
  const read = (key: string, isLive: boolean): Promise<KeyRestored> =>
    restorer.restore({ bucket, key }, at, dryRun, isLive);
  for await (const { key, found } of everyKey(engine, {
    bucket,
    prefix,
    withDeleted: true,
    acceptsStale: false,
    requiresAllOwners: false,
    onAway: (page) => restorer.away.note(page),
    only: isLater,
    read,
    readsHistory: true,
    listsFirst: true,
  })) {
    if (found.is === 'unknown') unknown.push(key);
    else counts[found.is === 'changed' ? 'restored' : 'unchanged'] += 1;
    if (found.is !== 'changed') continue;
    // The history does not store deletions.
    if (found.becomes === 'back') undoApart.push({ key, version: null });
    else if (writtenAhead.has(key)) undoApart.push({ key, version: found.was });
  }
  const undo = { undoAt: toIso(undoAt), undoApart: undoApart.slice(0, NAMED_MAX), undoneApart: undoApart.length };
  return {
    dryRun,
    at: toIso(at),
    ...counts,
    unknown: unknown.slice(0, NAMED_MAX),
    unknowns: unknown.length,
    ...(!dryRun && counts.restored > 0 && undo),
    ...restorer.away.field,
  };
}

export interface RestorePartOptions extends Omit<RestoreOptions, 'prefix'> {
  readonly after?: string;
  /** Restore only these keys. */
  readonly only?: readonly string[];
}

/** Restores the next page of keys, so that the window can show progress and stop. Uses the offline fallback. */
export async function restorePart(
  engine: Engine,
  { bucket, at, dryRun, after, only }: RestorePartOptions,
): Promise<RestorePart> {
  const restorer = new KeyRestorer(inBatches(engine), true);
  const restoreAll = async (keys: readonly string[], live?: ReadonlySet<string>): Promise<RestorePart> => {
    const { done, failure } = await inGroups(keys, async (key) => ({
      key,
      found: await restorer.restore({ bucket, key }, at, dryRun, live?.has(key)),
    }));
    const part = partOf(done);
    if (failure === undefined) return part;
    if (dryRun || part.changed.length === 0) throw failure.reason;
    return { ...part, fault: errorBody(failure.reason) };
  };
  if (only !== undefined) return { ...(await restoreAll(only)), ...restorer.away.field };
  const page = {
    kind: 'list',
    bucket,
    prefix: '',
    limit: LISTED,
    withDeleted: true,
    isThorough: true,
    ...(after !== undefined && { after }),
  } as const;
  const listed = expect(await executeWithRetry(engine, page), 'listed');
  const { entries, next } = listed;
  restorer.away.note(listed);
  const later = entries.filter(({ writtenAt }) => writtenAt > at).map(({ key }) => key);
  const live = new Set(entries.filter((entry) => entry.live > 0).map(({ key }) => key));
  const { unchanged, ...part } = await restoreAll(later, live);
  const isOver = next === undefined || part.fault !== undefined;
  return {
    ...part,
    unchanged: unchanged + entries.length - later.length,
    ...(!isOver && { next }),
    ...restorer.away.field,
  };
}

/** @throws ApiError if a key cannot be read or written. Repeating the call resumes the undo. */
export async function undoRestore(
  engine: Engine,
  bucket: string,
  restored: readonly RestoredKey[],
): Promise<{ readonly left: readonly string[] }> {
  const restorer = new KeyRestorer(inBatches(engine), true);
  const { done, failure } = await inGroups(restored, async (one) => ({
    key: one.key,
    isUndone: await restorer.undo(bucket, one),
  }));
  if (failure !== undefined) throw failure.reason;
  return { left: done.filter(({ isUndone }) => !isUndone).map(({ key }) => key) };
}

interface Found {
  readonly key: string;
  readonly found: KeyRestored;
}

/** Runs `act` in concurrent groups and stops after the first group with a failure. Returns the results so far. */
async function inGroups<T, R>(
  all: readonly T[],
  act: (one: T) => Promise<R>,
): Promise<{ readonly done: readonly R[]; readonly failure?: PromiseRejectedResult }> {
  const done: R[] = [];
  for (const group of groupsOf(all, () => HISTORY_BYTES)) {
    const results = await Promise.allSettled(group.map(act));
    done.push(...results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
    const failure = results.find((result) => result.status === 'rejected');
    if (failure !== undefined) return { done, failure };
  }
  return { done };
}

function partOf(all: readonly Found[]): RestorePart {
  const changed = all.flatMap(({ found }) => {
    if (found.is !== 'changed') return [];
    const { is: _, ...restored } = found;
    return [restored];
  });
  return {
    changed,
    unchanged: all.filter(({ found }) => found.is === 'unchanged').length,
    unknown: all.filter(({ found }) => found.is === 'unknown').map(({ key }) => key),
  };
}
