/** Query parameters as the calls want them. A parameter given twice or half is refused. */
import { ApiError } from '../../contract/api-error.ts';
import type { QueryType } from '../../engine/call.ts';

/** The named parameters that are there, converted. @throws ApiError `BAD_REQUEST`. */
export function pick(
  query: URLSearchParams,
  kinds: Readonly<Record<string, QueryType | undefined>>,
): Record<string, unknown> {
  const picked: Record<string, unknown> = {};
  if (query.size === 0) return picked;
  if ('dryRun' in kinds) checkSpelling(query.keys());
  for (const [name, kind] of Object.entries(kinds)) {
    const [text, ...more] = query.getAll(name);
    if (text === undefined || kind === undefined) continue;
    if (more.length > 0) throw new ApiError('BAD_REQUEST', `${name}: given more than once`);
    // Whoever asks for page after page has nothing to go on after at first.
    if (name === 'after' && text === '') continue;
    picked[name] = convert(name, kind, text);
  }
  return picked;
}

/** Other parameters may be misspelt without harm, and are passed over. @throws ApiError `BAD_REQUEST`. */
function checkSpelling(names: Iterable<string>): void {
  for (const name of names) {
    if (name !== 'dryRun' && /^dry[-_]?run$/i.test(name))
      throw new ApiError('BAD_REQUEST', `${name}: it is written dryRun; nothing was done`);
  }
}

export const READ_QUERY = { r: 'quorum', sloppy: 'boolean', timeoutMs: 'number', here: 'boolean' } as const;
export const WRITE_QUERY = { w: 'quorum', sloppy: 'boolean', timeoutMs: 'number', fallback: 'boolean' } as const;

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
