/**
 * Devices that are away, and are so many that they may have acknowledged writes among themselves. Nobody else has
 * those then: what is read without them may be old, or lack something.
 */
import type { ServerResponse } from 'node:http';

/** A header has room for so many. */
const TOLD_MAX = 100;

interface MissesSome {
  readonly away?: readonly string[] | undefined;
}

/** Gathers those of many reads. */
export class Away {
  readonly #members = new Set<string>();

  note({ away = [] }: MissesSome): void {
    for (const member of away) this.#members.add(member);
  }

  /** A field of the answer, where there are any. */
  get field(): { readonly away?: readonly string[] } {
    return this.#members.size === 0 ? {} : { away: [...this.#members] };
  }
}

/** Names and values in turn. */
export function staleHeaders({ away = [] }: MissesSome): readonly string[] {
  return ['X-Maybe-Stale', 'true', ...(away.length > 0 ? ['X-Away', away.slice(0, TOLD_MAX).join(', ')] : [])];
}

export function markStale(response: ServerResponse, missed: MissesSome): void {
  const headers = staleHeaders(missed);
  for (let at = 0; at < headers.length; at += 2) response.setHeader(headers[at] ?? '', headers[at + 1] ?? '');
}
