/** Offsets in a text. `to` is exclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export function overlaps(one: Span, other: Span): boolean {
  return one.from < other.to && other.from < one.to;
}

/** Whether the spans overlap or are adjacent. */
export function touches(one: Span, other: Span): boolean {
  return one.from <= other.to && other.from <= one.to;
}
