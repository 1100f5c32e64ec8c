/**
 * Sets of one actor's counters, stored as sorted spans that neither overlap nor touch. Each set has one canonical form,
 * and a million consecutive counters cost as much as one.
 */
export interface Span {
  readonly from: number;
  /** Inclusive. */
  readonly to: number;
}

/** The input may be unsorted and may overlap. */
export function unionOfSpans(spans: readonly Span[]): readonly Span[] {
  const joined: Span[] = [];
  for (const span of [...spans].sort((one, other) => one.from - other.from)) {
    const last = joined.at(-1);
    if (last === undefined || span.from > last.to + 1) joined.push(span);
    else if (span.to > last.to) joined[joined.length - 1] = { from: last.from, to: span.to };
  }
  return joined;
}

/** The counters contained in at least two of the spans. The input may be unsorted. */
export function overlapOfSpans(spans: readonly Span[]): readonly Span[] {
  const shared: Span[] = [];
  let reached = 0;
  for (const { from, to } of [...spans].sort((one, other) => one.from - other.from)) {
    if (from <= reached) shared.push({ from, to: Math.min(to, reached) });
    reached = Math.max(reached, to);
  }
  return unionOfSpans(shared);
}

/** The spans that are in `all` and not in `subtrahend`. */
export function differenceOfSpans(all: readonly Span[], subtrahend: readonly Span[]): readonly Span[] {
  const left: Span[] = [];
  let next = 0;
  for (const { from, to } of all) {
    let start = from;
    while (next < subtrahend.length && (subtrahend[next]?.to ?? 0) < start) next += 1;
    for (let at = next; start <= to; at += 1) {
      const hole = subtrahend[at];
      if (hole === undefined || hole.from > to) {
        left.push({ from: start, to });
        break;
      }
      if (hole.from > start) left.push({ from: start, to: hole.from - 1 });
      start = hole.to + 1;
    }
  }
  return left;
}
