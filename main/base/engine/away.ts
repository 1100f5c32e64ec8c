/**
 * Reports offline devices when there are enough of them to have acknowledged writes among themselves. A read without
 * those devices may be stale or incomplete.
 */
import type { ServerResponse } from 'node:http';
import type { Engine } from './engine.ts';

/** The most member ids that are listed in a header. */
const LISTED_MAX = 100;

interface MissesSome {
  readonly away?: readonly string[] | undefined;
  readonly unheard?: readonly string[] | undefined;
  readonly partial?: readonly number[];
  readonly isMaybeStale?: boolean;
}

/** Whether an answer needs the mark `maybeStale`. This includes `unheard`, so it must not decide a refusal. */
export function mayLackWrites({ isMaybeStale, away, unheard }: MissesSome): boolean {
  return isMaybeStale === true || away !== undefined || unheard !== undefined;
}

/** Adds the number of a key's owners to a marked answer, so that a client can tell whether it asked for a majority. */
export function withOwners<T extends { readonly maybeStale?: true; readonly partial?: unknown }>(
  engine: Pick<Engine, 'members' | 'bucketSettings'>,
  bucket: string,
  answer: T,
): T & { readonly owners?: number } {
  if (answer.maybeStale === undefined && answer.partial === undefined) return answer;
  const { n } = engine.bucketSettings(bucket);
  const inRing = engine.members().filter(({ partitionsOwned }) => partitionsOwned > 0);
  const machines = new Set(inRing.map(({ record }) => record.machine)).size;
  return { ...answer, owners: n === 'all' ? machines : Math.min(n, machines) };
}

/** Collects the offline devices reported by several reads. */
export class OfflineDeviceCollector {
  /** Too few owners replied to some read. */
  isIncomplete = false;
  readonly #members = new Set<string>();

  note({ away = [], unheard = [], partial = [], isMaybeStale = false }: MissesSome): void {
    this.isIncomplete ||= partial.length > 0 || isMaybeStale;
    for (const member of [...away, ...unheard]) this.#members.add(member);
  }

  /** An object to spread into a result. Empty if no device was reported. */
  get field(): { readonly away?: readonly string[] } {
    return this.#members.size === 0 ? {} : { away: [...this.#members] };
  }

  /** Like `field`, with `maybeStale` if any read may have missed a write. */
  get gaps(): { readonly maybeStale?: true; readonly away?: readonly string[] } {
    return { ...((this.isIncomplete || this.#members.size > 0) && { maybeStale: true }), ...this.field };
  }
}

/** Returns alternating header names and values. */
export function staleHeaders({ away = [] }: Pick<MissesSome, 'away'>): readonly string[] {
  return ['X-Maybe-Stale', 'true', ...(away.length > 0 ? ['X-Away', away.slice(0, LISTED_MAX).join(', ')] : [])];
}

/** The same fields as trailers, for a mark that an export gets after its headers were sent. */
export function staleTrailers(gaps: Partial<OfflineDeviceCollector['gaps']> = {}): Readonly<Record<string, string>> {
  if (gaps.maybeStale !== true) return {};
  return { 'X-Maybe-Stale': 'true', ...(gaps.away && { 'X-Away': gaps.away.slice(0, LISTED_MAX).join(', ') }) };
}

export function markStale(response: ServerResponse, missed: Pick<MissesSome, 'away'>): void {
  const headers = staleHeaders(missed);
  for (let at = 0; at < headers.length; at += 2) response.setHeader(headers[at] ?? '', headers[at + 1] ?? '');
}
