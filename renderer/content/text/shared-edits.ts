/**
 * Finds the edits that two people have both made, such as a correction or a tick, so that they count once. Edits are
 * compared by their result, because people reach it by different keys: each may erase another copy of a repeated word.
 */
import type { Splice } from '../../../main/shared/merge/changes.ts';
import type { Span } from '../../../main/shared/span.ts';
import { isBlankAt } from './rebase.ts';
import { applySplices } from './unsaved.ts';

const LETTER = /[\p{L}\p{N}\p{M}]/u;
const INSERTION = /^([\p{L}\p{N}\p{M}]*)([^\r\n]*)([^]*)$/u;
/** A line without text after its markers, or an empty row of a table. */
const EMPTY_LINE = /^[\s>|]*(?:(?:[-*+]|\d+[.)])\s*(?:\[.\]\s*)?)?$/;
/** The most parts, of both sides together, that one shared edit can have. */
const PARTS_MAX = 12;

export interface DistinctEdits {
  /** The common text with the shared edits. All offsets refer to it. */
  readonly base: string;
  /** The words that the shared edits have changed. */
  readonly shared: readonly Span[];
  readonly own: readonly Splice[];
  readonly others: readonly Splice[];
}

/** The first word of a splice, the rest of its line, or its new lines. */
interface Part extends Splice {
  /** The index of that kind, which orders parts at one offset. */
  readonly rank: number;
}

/** @param isFirst Orders the sides' edits at one offset, so that both windows find the same shared ones. */
export function distinctEdits(
  common: string,
  own: readonly Splice[],
  others: readonly Splice[],
  isFirst: boolean,
): DistinctEdits {
  const [mine, theirs] = [rejoined(own).flatMap(partsOf), rejoined(others).flatMap(partsOf)];
  const shared = isFirst ? sharedParts(common, theirs, mine) : sharedParts(common, mine, theirs);
  if (shared.size === 0) return { base: common, shared: [], own, others };
  const base = applySplices(
    common,
    mine.filter((part) => shared.has(part)),
  );
  const [left, right] = [afterShared(mine, shared), afterShared(theirs, shared)];
  return { base, shared: left.results.map((span) => wordsAround(base, span)), own: left.rest, others: right.rest };
}

/** Extends a range to whole words. */
export function wordsAround(text: string, span: Span): Span {
  let { from, to } = span;
  while (LETTER.test(text.charAt(from - 1))) from -= 1;
  while (LETTER.test(text.charAt(to))) to += 1;
  return { from, to };
}

/** Separates a correction from the words and lines that were typed after it. */
function partsOf({ from, to, insert }: Splice): readonly Part[] {
  return (INSERTION.exec(insert)?.slice(1) ?? [])
    .map((text, rank) => ({ from: rank === 0 ? from : to, to, insert: text, rank }))
    .filter((part) => part.from < part.to || part.insert !== '');
}

/** Takes the longest runs of neighbouring parts that give both sides the same text. */
function sharedParts(common: string, mine: readonly Part[], theirs: readonly Part[]): ReadonlySet<Part> {
  const isMine = new Set(mine);
  const all = [...mine, ...theirs].sort((a, b) => a.from - b.from || a.rank - b.rank);
  const shared = new Set<Part>();
  let end = 0;
  for (const [at, first] of all.entries()) {
    if (shared.has(first) || first.from < end) continue;
    const longest = all.slice(at, at + PARTS_MAX);
    const runs = longest.map((_, shorter) => longest.slice(0, longest.length - shorter));
    const run = runs.find((parts) =>
      isOneEdit(
        common,
        parts.filter((part) => isMine.has(part)),
        parts.filter((part) => !isMine.has(part)),
      ),
    );
    for (const part of run ?? []) {
      shared.add(part);
      end = Math.max(end, part.to);
    }
  }
  return shared;
}

/** Each person adds their own lines, and removes their own empty ones, even if those look alike. */
function isOneEdit(common: string, mine: readonly Splice[], theirs: readonly Splice[]): boolean {
  if (mine.length === 0 || theirs.length === 0 || growthOf(mine) !== growthOf(theirs)) return false;
  const both = [...mine, ...theirs];
  const start = Math.min(...both.map(({ from }) => from));
  const lineStart = start === 0 ? 0 : common.lastIndexOf('\n', start - 1) + 1;
  const lineEnd = common.indexOf('\n', Math.max(...both.map(({ to }) => to)));
  const before = common.slice(lineStart, lineEnd < 0 ? undefined : lineEnd);
  const [after = '', other] = [mine, theirs].map((splices) =>
    applySplices(
      before,
      splices.map(({ from, to, insert }) => ({ from: from - lineStart, to: to - lineStart, insert })),
    ),
  );
  if (after !== other) return false;
  const [old, next] = [before.split('\n'), after.split('\n')];
  if (next.length < old.length) return countFilled(next) < countFilled(old);
  return next.length === old.length && !both.some(({ from, insert }) => insert !== '' && isBlankAt(common, from));
}

function growthOf(splices: readonly Splice[]): number {
  return splices.reduce((sum, { from, to, insert }) => sum + insert.length - (to - from), 0);
}

function countFilled(lines: readonly string[]): number {
  return lines.filter((line) => !EMPTY_LINE.test(line)).length;
}

/** Maps one side's parts into the text that has its shared ones. */
function afterShared(parts: readonly Part[], shared: ReadonlySet<Part>): { results: Span[]; rest: readonly Splice[] } {
  const [results, rest]: [Span[], Splice[]] = [[], []];
  let shift = 0;
  for (const part of parts) {
    const from = part.from + shift;
    if (shared.has(part)) {
      results.push({ from, to: from + part.insert.length });
      shift += growthOf([part]);
    } else rest.push({ from, to: part.to + shift, insert: part.insert });
  }
  return { results, rest: rejoined(rest) };
}

function rejoined(splices: readonly Splice[]): readonly Splice[] {
  const joined: Splice[] = [];
  for (const splice of splices) {
    const last = joined.at(-1);
    if (last?.to === splice.from)
      joined[joined.length - 1] = { ...splice, from: last.from, insert: last.insert + splice.insert };
    else joined.push(splice);
  }
  return joined;
}
