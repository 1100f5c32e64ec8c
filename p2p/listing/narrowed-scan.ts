/**
 * Lists a page without reading the keys that it would not show. It takes up to three scans (`range-scan.ts`):
 *
 *     all rows     a list of live keys or files begins as usual, and ends here unless it skips many keys
 *     narrowed     each member omits the keys that it knows to be unwanted
 *     found keys   each member sends its rows of those keys, whatever they are
 *
 * A stale member reports a key whose tombstone the others have omitted. The last scan therefore decides, from the same
 * rows as a scan of everything would.
 */
import { compareText } from '../bytes/text-order.ts';
import type { Narrowing } from '../ports.ts';
import type { MemberId } from '../types.ts';
import type { Selection } from './listing-server.ts';
import type { ScanPage, ScanRequest } from './range-scan.ts';

export interface Narrower {
  readonly self: MemberId;
  readonly scan: (request: ScanRequest) => void;
}

/** Reading fewer unwanted keys costs less than the further scans. */
const SKIPPED_MIN = 64;

export function scanNarrowed(narrower: Narrower, request: ScanRequest, narrowTo: Narrowing): void {
  if (narrowTo === 'trash') return scanTwice(narrower, request, narrowTo);
  let hasYielded = false;
  narrower.scan({
    ...request,
    yields: (skipped) => (hasYielded = skipped >= SKIPPED_MIN),
    respond: (first) => {
      if (!hasYielded) return request.respond(first);
      const rest = { after: first.next, limit: request.limit - first.rows.length };
      const respond = (page: ScanPage): void =>
        request.respond({ ...withGapsOf(first, page), rows: [...first.rows, ...page.rows] });
      scanTwice(narrower, { ...request, ...rest, respond }, narrowTo);
    },
  });
}

function scanTwice({ self, scan }: Narrower, request: ScanRequest, narrowTo: Narrowing): void {
  const selecting = (selection: Selection): ScanRequest['query'] => {
    return (after, limit) => ({ ...request.query(after, limit), ...selection });
  };
  const confirm = (found: ScanPage): void => {
    const keys = found.rows.map(({ entry }) => entry.key);
    const last = keys.at(-1);
    if (last === undefined || found.sources.every((member) => member === self)) return request.respond(found);
    const wanted = new Set(keys);
    scan({
      ...request,
      query: selecting({ keys }),
      limit: keys.length,
      isWanted: (row) => wanted.has(row.entry.key) && request.isWanted(row),
      respond: (page) => {
        const isCutShort = page.next !== undefined && compareText(page.next.key, last) < 0;
        request.respond({ ...withGapsOf(found, page), next: isCutShort ? page.next : found.next });
      },
    });
  };
  scan({ ...request, query: selecting({ narrowTo }), respond: confirm });
}

function withGapsOf(earlier: ScanPage, page: ScanPage): ScanPage {
  return {
    ...page,
    partial: [...new Set([...earlier.partial, ...page.partial])].sort((a, b) => a - b),
    isMaybeStale: earlier.isMaybeStale || page.isMaybeStale,
    offlineOwners: [...new Set([...earlier.offlineOwners, ...page.offlineOwners])],
    unheard: [...new Set([...earlier.unheard, ...page.unheard])],
    sources: [...new Set([...earlier.sources, ...page.sources])],
    lacksOwnRows: earlier.lacksOwnRows || page.lacksOwnRows,
  };
}
