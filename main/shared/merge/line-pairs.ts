/**
 * Finds the reworded lines in a run of changed lines. This is an estimate, so it only narrows a question that a person
 * sees, and never decides an automatic merge.
 */
import { isItem } from './outline.ts';

type Lines = readonly string[];
type Pair = readonly [at: number, to: number];

/** The maximum product of the two line counts. Every line is compared with every other. */
const COMPARISONS_MAX = 10_000;
const MARKER = /^\s*(?:[-*+]|\d+[.)])\s+(?:\[[ xX]\])?/;
/** Scripts without spaces are compared by character. */
const WORD = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]|[\p{L}\p{M}\p{N}]+/gu;

/** Pairs lines that resemble each other more than any other line. Returns no pairs if their order has changed. */
export function pairLines(before: Lines, after: Lines): readonly Pair[] {
  if (before.length * after.length > COMPARISONS_MAX) return [];
  const newWords = after.map(wordsOf);
  const scores = before.map(wordsOf).map((old) => newWords.map((words) => similarity(old, words)));
  const pairs = scores.flatMap((row, at): Pair[] => {
    const to = indexOfBest(row);
    return to !== undefined && indexOfBest(scores.map((other) => other[to] ?? 0)) === at ? [[at, to]] : [];
  });
  if (pairs.some(([, to], index) => to < (pairs[index - 1]?.[1] ?? 0))) return [];
  return pairs.filter((pair) => !isRewrapped(before, after, pair, -1) && !isRewrapped(before, after, pair, 1));
}

/** The share of common words, or 0 if it is low. An equal first word outranks it, because that often names the item. */
function similarity(a: Lines, b: Lines): number {
  const [one, other] = [new Set(a), new Set(b)];
  const share = (2 * one.intersection(other).size) / (one.size + other.size || 1);
  if (a[0] === b[0]) return share >= 1 / 4 ? 1 + share : 0;
  return share >= 1 / 2 ? share : 0;
}

function indexOfBest(scores: readonly number[]): number | undefined {
  const best = Math.max(0, ...scores);
  return best > 0 && scores.indexOf(best) === scores.lastIndexOf(best) ? scores.indexOf(best) : undefined;
}

/** Whether words have moved between the line and the previous (-1) or next (1) line of its paragraph. */
function isRewrapped(before: Lines, after: Lines, [at, to]: Pair, step: -1 | 1): boolean {
  const hasMoved = (line: string | undefined, others: Lines, index: number): boolean => {
    if (isItem(others[Math.max(index, index + step)] ?? '')) return false;
    const outwards = (text?: string): Lines => (step < 0 ? wordsOf(text).toReversed() : wordsOf(text));
    const [words, neighbour] = [outwards(line), outwards(others[index + step])];
    if (words.at(-1) === outwards(others[index]).at(-1)) return false;
    // The line has the neighbour's nearest two words, or ends in its nearest word.
    return words.some(
      (word, from) => word === neighbour[0] && (words[from + 1] ?? neighbour[1]) === neighbour[1] && from > 0,
    );
  };
  return hasMoved(before[at], after, to) || hasMoved(after[to], before, at);
}

function wordsOf(line = ''): Lines {
  return line.replace(MARKER, '').toLowerCase().match(WORD) ?? [];
}
