/** Converts query strings to call parameters. Repeated and malformed parameters are rejected. */
import { ApiError } from '../../../contract/api-error.ts';
import type { QueryType } from '../../../base/engine/call.ts';

/** Converts the listed parameters that are present. @throws ApiError `BAD_REQUEST`. */
export function parseQueryParameters(
  query: URLSearchParams,
  kinds: Readonly<Record<string, QueryType | undefined>>,
): Record<string, unknown> {
  const picked: Record<string, unknown> = {};
  if (query.size === 0) return picked;
  for (const [name, kind] of Object.entries(kinds)) {
    const [text, ...more] = query.getAll(name);
    if (text === undefined || kind === undefined) continue;
    if (more.length > 0) throw new ApiError('BAD_REQUEST', `${name}: given more than once`);
    // A paging loop may send an empty cursor for the first page.
    if (name === 'after' && text === '') continue;
    picked[name] = convert(name, kind, text);
  }
  return picked;
}

export const READ_QUERY = {
  r: 'quorum',
  sloppy: 'boolean',
  timeoutMs: 'number',
  here: 'boolean',
  base: 'boolean',
} as const;
export const WRITE_QUERY = {
  w: 'quorum',
  sloppy: 'boolean',
  timeoutMs: 'number',
  fallback: 'boolean',
  failover: 'number',
} as const;
export const WIDEN_QUERY = { widen: 'boolean', r: READ_QUERY.r } as const;

/** Without `widen`, a write ignores `r`, even if it is invalid. */
export function parseWidening(query: URLSearchParams): Record<string, unknown> | undefined {
  return query.has('widen') ? parseQueryParameters(query, WIDEN_QUERY) : undefined;
}

function convert(name: string, kind: QueryType, text: string): unknown {
  switch (kind) {
    case 'text':
      return text;
    case 'number':
      return toNumber(name, text);
    case 'quorum':
      return /^\d/.test(text) ? toNumber(name, text) : text;
    case 'boolean':
      if (text === 'true' || text === '1') return true;
      if (text === 'false' || text === '0') return false;
      throw new ApiError('BAD_REQUEST', `${name}: true or false`);
  }
}

function toNumber(name: string, text: string): number {
  if (/^\d{1,10}$/.test(text)) return Number(text);
  throw new ApiError('BAD_REQUEST', `${name}: not a number`);
}
