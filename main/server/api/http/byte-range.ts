/** Parses the `Range` header (RFC 9110, section 14). */

/** `end` is exclusive. */
export interface ByteRange {
  readonly start: number;
  readonly end: number;
}

const RANGE = /^bytes=[ \t]*(\d*)-(\d*)[ \t]*$/i;

/**
 * Returns `whole` if the range is absent, invalid or multipart, which a server may ignore.
 * @param ifRange The `If-Range` header. Only a strong tag matches.
 */
export function parseRangeHeader(
  { range, ifRange }: { readonly range: string | undefined; readonly ifRange: string | undefined },
  tag: string,
  size: number,
): ByteRange | 'whole' | 'unsatisfiable' {
  const [, first, last] = RANGE.exec(range ?? '') ?? [];
  if (first === undefined || last === undefined || (first === '' && last === '')) return 'whole';
  if (ifRange !== undefined && ifRange.trim() !== tag) return 'whole';
  if (first === '') {
    if (Number(last) === 0) return 'unsatisfiable';
    return size === 0 ? 'whole' : { start: Math.max(0, size - Number(last)), end: size };
  }
  if (last !== '' && Number(last) < Number(first)) return 'whole';
  if (Number(first) >= size) return 'unsatisfiable';
  return { start: Number(first), end: last === '' ? size : Math.min(size, Number(last) + 1) };
}
