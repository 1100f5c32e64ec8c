/** Iterates over all keys of a bucket in order, and fails rather than skip any. */
import type { Command, IndexEntry, ListOutcome, Store } from '../../../p2p/index.ts';
import type { Engine } from './engine.ts';
import { expect } from './outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import { KEYS_LIMIT_MAX } from '../formats/schemas.ts';
import { executeRequiringAllOwners, executeWithRetry } from './backoff.ts';
import { t } from '../../shared/messages/errors.ts';
import { groupsOf, HISTORY_BYTES, UNSIZED_BYTES } from './groups.ts';

export interface Walk<T> {
  readonly bucket: string;
  readonly prefix?: string;
  /** Includes deleted keys. */
  readonly withDeleted: boolean;
  /** Keys that cannot have a record in the Trash may be omitted. */
  readonly forTrash?: boolean;
  /** Without `withDeleted`: omits the keys whose only value is a note, checklist or record. */
  readonly forFiles?: boolean;
  /** Continues even if too few owners reply to guarantee a complete list. */
  readonly acceptsStale: boolean;
  /** If true, fail when some keys may exist only on offline devices. */
  readonly requiresAllOwners: boolean;
  /** Called with each page, which lists the devices that were offline. */
  readonly onAway?: (page: ListOutcome) => void;
  /** Lists only this device's rows, if it stores the whole bucket. */
  readonly isHere?: boolean;
  /** Selects the keys to read. */
  readonly only?: (entry: IndexEntry) => boolean;
  /** Runs for a whole group of keys at once, so it must use an engine from `inBatches`. */
  readonly read: (key: string, isListedLive: boolean) => Promise<T>;
  /** True if `read` reads the key's history, whose size the listing does not show. */
  readonly readsHistory?: boolean;
  /** Lists all keys before it reads any, so that the listing still shows the keys that leave the bucket meanwhile. */
  readonly listsFirst?: boolean;
  /** With `listsFirst`: reads the keys in this order. */
  readonly compare?: (a: string, b: string) => number;
}

type Listed = Pick<IndexEntry, 'key' | 'live' | 'size'>;

/**
 * Keys may move while this runs. A caller that needs each note once reads through `moves/backups/note-walk.ts`.
 * @throws ApiError when a partition or a key cannot be read.
 */
export async function* everyKey<T>(
  engine: Engine,
  walk: Walk<T>,
): AsyncGenerator<{ readonly key: string; readonly found: T }, void> {
  const { read, readsHistory = false, listsFirst = false, compare } = walk;
  const bytesOf = ({ live, size }: Listed): number => {
    if (readsHistory) return HISTORY_BYTES;
    // A listing shows only the size of the newest value.
    return live > 1 ? live * Math.max(size, UNSIZED_BYTES) : size;
  };
  const listed: (readonly Listed[])[] = [];
  if (listsFirst)
    for await (const page of listIndexPages(engine, walk))
      listed.push(page.map(({ key, live, size }) => ({ key, live, size })));
  const pages = compare === undefined ? listed : [listed.flat().sort((a, b) => compare(a.key, b.key))];
  for await (const page of listsFirst ? pages : listIndexPages(engine, walk))
    for (const group of groupsOf(page, bytesOf))
      yield* await Promise.all(group.map(async ({ key, live }) => ({ key, found: await read(key, live > 0) })));
}

export async function* listIndexPages(
  engine: Engine,
  walk: Omit<Walk<unknown>, 'read'>,
): AsyncGenerator<readonly IndexEntry[], void> {
  const { bucket, prefix = '', withDeleted, acceptsStale, requiresAllOwners, onAway, only = () => true } = walk;
  const execute = requiresAllOwners ? executeRequiringAllOwners : executeWithRetry;
  const sources = walk.isHere === true ? { isHere: true } : { isThorough: true };
  const narrowing = {
    ...(walk.forTrash === true && { forTrash: true }),
    ...(walk.forFiles === true && { forFiles: true }),
  };
  const range = { bucket, prefix, withDeleted, ...sources, ...narrowing };
  for await (const page of listPages(engine, range, execute)) {
    if (!acceptsStale) requireCompleteListing(page.partial, page.isMaybeStale, page.away);
    onAway?.(page);
    yield page.entries.filter(only);
  }
}

/** Yields each page of a listing, however few owners replied. @throws ApiError if the engine refuses a page. */
export async function* listPages(
  engine: Pick<Engine, 'execute' | 'clock'>,
  range: Omit<Extract<Command, { readonly kind: 'list' }>, 'kind' | 'limit'>,
  execute = executeWithRetry,
): AsyncGenerator<ListOutcome, void> {
  const list = { kind: 'list', limit: KEYS_LIMIT_MAX, ...range } as const;
  let { after } = range;
  do {
    const page = expect(await execute(engine, { ...list, ...(after !== undefined && { after }) }), 'listed');
    yield page;
    after = page.next;
  } while (after !== undefined);
}

/** Lists the keys with a prefix that this device stores, including deleted ones unless `liveOnly` is set. */
export async function storedRows(
  store: Pick<Store, 'list'>,
  bucket: string,
  prefix: string,
  filter: { readonly liveOnly?: boolean; readonly conflictsOnly?: boolean } = {},
): Promise<IndexEntry[]> {
  const range = { bucket, prefix, limit: KEYS_LIMIT_MAX, conflictsOnly: false, ...filter };
  const rows: IndexEntry[] = [];
  let page: readonly IndexEntry[];
  do {
    page = await store.list({ ...range, after: rows.at(-1)?.key });
    rows.push(...page);
  } while (page.length === KEYS_LIMIT_MAX);
  return rows;
}

/** Reads a group of keys at a time, and yields them in the given order. */
export async function* readKeysInGroups<T>(
  keys: readonly string[],
  read: (key: string) => Promise<T>,
): AsyncGenerator<{ readonly key: string; readonly found: T }, void> {
  for (const group of groupsOf(keys, () => UNSIZED_BYTES))
    yield* await Promise.all(group.map(async (key) => ({ key, found: await read(key) })));
}

/**
 * Throws `QUORUM_UNREACHABLE` if a listing may be incomplete.
 * @param isMaybeStale Too few owners of some partition replied.
 * @param silent The owners that did not reply.
 */
export function requireCompleteListing(
  partial: readonly number[],
  isMaybeStale = false,
  silent?: readonly string[],
): void {
  const facts = { needed: Math.max(1, partial.length), acks: 0, durable: 0, ...(silent && { silent }) };
  if (partial.length > 0)
    throw new ApiError(
      'QUORUM_UNREACHABLE',
      t.phrase('partitionsUnreachable', { count: String(partial.length) }),
      facts,
    );
  if (isMaybeStale) throw new ApiError('QUORUM_UNREACHABLE', t.phrase('listMayBeIncomplete'), facts);
}
