/** Recovers the context of a quote that was stored without one, from the version that was commented on. */
import type { HistoryResult, QuoteContext, Sibling, ThreadComment } from '../../../../main/contract/index.ts';
import { StoredText } from '../../../../main/shared/quotes/stored-text.ts';

type Search = ReturnType<StoredText['search']>;

/** Without the version, only a quote that is long enough to be its own context is found. */
const UNKNOWN: QuoteContext = { quoteOverlap: 0 };

/** Only the first comment of an open thread is highlighted. */
export function lacksContext({ quote = '', quotePrefix, quoteSuffix, replyTo, resolved }: ThreadComment): boolean {
  return quote !== '' && (quotePrefix ?? quoteSuffix ?? replyTo ?? resolved) === undefined;
}

/**
 * @param history A history with `parents`.
 * @returns The contexts by the comments' ids. A context is empty if its quote was ambiguous.
 */
export function pastContexts(
  comments: readonly ThreadComment[],
  history: Pick<HistoryResult, 'current' | 'versions'>,
): ReadonlyMap<string, QuoteContext> {
  const versions = [...(history.current ?? []), ...history.versions]
    .filter(({ deleted, otherRecord }) => !deleted && otherRecord !== true)
    .toSorted((a, b) => Date.parse(a.writtenAt) - Date.parse(b.writtenAt));
  const texts = new Map<Sibling, StoredText>();
  const search = (version: Sibling, quote: string): Search => {
    const { text, value, encoding, contentType } = version;
    const stored =
      texts.get(version) ?? new StoredText(text?.value ?? (encoding === 'utf8' ? (value ?? '') : ''), contentType);
    texts.set(version, stored);
    return stored.search(quote);
  };
  return new Map(comments.map(({ id, at, quote = '' }) => [id, contextAt(versions, at, (one) => search(one, quote))]));
}

/** @param versions Oldest first. */
function contextAt(versions: readonly Sibling[], time: string, search: (version: Sibling) => Search): QuoteContext {
  const earlier = versions.filter(({ writtenAt }) => writtenAt <= time);
  const seen = latestOf(earlier)
    .map(search)
    .filter(({ count }) => count > 0);
  const next = versions[earlier.length];
  // The history has thinned, so the author may have seen a version that is more like the next one.
  const hasGap = earlier.length === 0 || next?.skipsVersions === true;
  const later = next !== undefined && (hasGap || seen.length === 0) ? search(next) : undefined;
  if (later !== undefined && later.count > 1) return {};
  // The author may have quoted words that were not saved yet.
  if (seen.length === 0) return (hasGap ? undefined : later?.context) ?? UNKNOWN;
  return new Set(seen.map(({ context }) => JSON.stringify(context))).size === 1 ? (seen[0]?.context ?? {}) : {};
}

/** Several versions are the latest if somebody has edited offline. The author may have seen any of them. */
function latestOf(versions: readonly Sibling[]): readonly Sibling[] {
  const placeOf = (version: Sibling | undefined): string => JSON.stringify(version?.at ?? null);
  const sinceMove = versions.filter((one) => placeOf(one) === placeOf(versions.at(-1)));
  const replaced = new Set(sinceMove.flatMap(({ parents = [] }) => parents));
  return sinceMove.filter(({ dot }) => !replaced.has(dot));
}
