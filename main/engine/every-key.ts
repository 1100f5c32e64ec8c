/** Iterates over all keys of a bucket in order, and fails rather than skip any. */
import type { IndexEntry, ListOutcome } from '../../p2p/index.ts';
import type { Engine } from './engine.ts';
import { expect } from './outcomes.ts';
import { ApiError } from '../contract/api-error.ts';
import { KEYS_LIMIT_MAX } from '../formats/schemas.ts';
import { executeRequiringAllOwners, executeWithRetry } from './backoff.ts';
import { t } from '../shared/messages/errors.ts';

/** Concurrent reads. Results are still yielded in order. */
const KEYS_AT_ONCE = 16;

export interface Walk<T> {
  readonly bucket: string;
  readonly prefix?: string;
  /** Includes deleted keys. */
  readonly withDeleted: boolean;
  /** Continues even if too few owners reply to guarantee a complete list. */
  readonly acceptsStale: boolean;
  /** If true, fail when some keys may exist only on offline devices. */
  readonly requiresAllOwners: boolean;
  /** Called with each page, which lists the devices that were offline. */
  readonly onAway?: (page: ListOutcome) => void;
  /** Selects the keys to read. */
  readonly only?: (entry: IndexEntry) => boolean;
  readonly read: (key: string) => Promise<T>;
}

/** @throws ApiError when a partition or a key cannot be read. */
export async function* everyKey<T>(
  engine: Engine,
  { bucket, prefix = '', withDeleted, acceptsStale, requiresAllOwners, onAway, only = () => true, read }: Walk<T>,
): AsyncGenerator<{ readonly key: string; readonly found: T }, void> {
  let after: string | undefined;
  do {
    const page = {
      kind: 'list',
      bucket,
      prefix,
      limit: KEYS_LIMIT_MAX,
      withDeleted,
      isThorough: true,
      ...(after !== undefined && { after }),
    } as const;
    const outcome = expect(
      await (requiresAllOwners ? executeRequiringAllOwners : executeWithRetry)(engine, page),
      'listed',
    );
    const { entries, next, partial, isMaybeStale = false } = outcome;
    if (!acceptsStale) requireCompleteListing(partial, isMaybeStale, outcome.away);
    onAway?.(outcome);
    yield* readKeys(
      entries.filter(only).map(({ key }) => key),
      read,
    );
    after = next;
  } while (after !== undefined);
}

/** Reads several keys at a time, and yields them in the given order. */
export async function* readKeys<T>(
  keys: readonly string[],
  read: Walk<T>['read'],
): AsyncGenerator<{ readonly key: string; readonly found: T }, void> {
  for (let from = 0; from < keys.length; from += KEYS_AT_ONCE) {
    yield* await Promise.all(
      keys.slice(from, from + KEYS_AT_ONCE).map(async (key) => ({ key, found: await read(key) })),
    );
  }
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
