/**
 * Line and word diffs with bounded cost. The common prefix and suffix are trimmed first. If the rest is too large, it
 * is split at lines that occur exactly once on each side. A section that is still too large becomes a single hunk,
 * which is coarse but correct.
 *
 * Sources: Hunt and McIlroy 1976, as implemented by node-diff3; patience diff (Cohen 2008) for the split.
 */
import { diffIndices } from 'node-diff3';
import { splitUnspaced } from './unspaced-words.ts';

/** `before[at, at+removed)` became `after[to, to+added)`. */
export interface Hunk {
  readonly at: number;
  readonly removed: number;
  readonly to: number;
  readonly added: number;
}

export interface Part {
  readonly text: string;
  readonly changed: boolean;
}

/** The maximum product of the two line counts. A diff of this size takes about 0.1 s. */
const CELLS_MAX = 1_000_000;
const WORDS_CELLS_MAX = 250_000;

export function hunks(before: readonly string[], after: readonly string[], cellsMax = CELLS_MAX): Hunk[] {
  const head = commonHead(before, after);
  const tail = commonTail(before, after, Math.min(before.length, after.length) - head);
  const left = before.slice(head, before.length - tail);
  const right = after.slice(head, after.length - tail);
  if (left.length === 0 && right.length === 0) return [];
  if (left.length * right.length > cellsMax) {
    const anchors = anchorsOf(left, right);
    if (anchors.length === 0) return [{ at: head, removed: left.length, to: head, added: right.length }];
    return [...anchors, [left.length, right.length] as const].flatMap(([end, endTo], index) => {
      const [last, lastTo] = anchors[index - 1] ?? [-1, -1];
      return hunks(left.slice(last + 1, end), right.slice(lastTo + 1, endTo), cellsMax).map((hunk) => ({
        ...hunk,
        at: hunk.at + head + last + 1,
        to: hunk.to + head + lastTo + 1,
      }));
    });
  }
  return diffIndices(left, right).map(({ buffer1, buffer2 }) => ({
    at: head + buffer1[0],
    removed: buffer1[1],
    to: head + buffer2[0],
    added: buffer2[1],
  }));
}

/**
 * Like `hunks`, but aligns non-blank lines first. Otherwise runs of matching blank lines could make an unchanged line
 * appear removed and added again.
 */
export function lineHunks(before: readonly string[], after: readonly string[]): Hunk[] {
  const old = writtenIn(before);
  const next = writtenIn(after);
  const found: Hunk[] = [];
  let kept = 0;
  let at = 0;
  let to = 0;
  const align = (end: number, endTo: number): void => {
    if (end > at || endTo > to)
      found.push(
        ...hunks(before.slice(at, end), after.slice(to, endTo)).map((hunk) => ({
          ...hunk,
          at: hunk.at + at,
          to: hunk.to + to,
        })),
      );
    at = end + 1;
    to = endTo + 1;
  };
  for (const hunk of hunks(
    old.map((index) => before[index] ?? ''),
    next.map((index) => after[index] ?? ''),
  )) {
    for (; kept < hunk.at; kept += 1) align(old[kept] ?? 0, next[hunk.to - hunk.at + kept] ?? 0);
    kept += hunk.removed;
  }
  for (; kept < old.length; kept += 1) align(old[kept] ?? 0, next[next.length - old.length + kept] ?? 0);
  align(before.length, after.length);
  return found;
}

/** Joins hunks between which every part of `before` satisfies `isGap`. */
export function joinedHunks<T>(before: readonly T[], found: readonly Hunk[], isGap: (part: T) => boolean): Hunk[] {
  const joined: Hunk[] = [];
  for (const hunk of found) {
    const last = joined.at(-1);
    if (last === undefined || !before.slice(last.at + last.removed, hunk.at).every(isGap)) joined.push(hunk);
    else
      joined[joined.length - 1] = {
        ...last,
        removed: hunk.at + hunk.removed - last.at,
        added: hunk.to + hunk.added - last.to,
      };
  }
  return joined;
}

/** The longest common subsequence of the parts that occur exactly once on each side. */
function anchorsOf(
  before: readonly string[],
  after: readonly string[],
): readonly (readonly [at: number, to: number])[] {
  const old = placesOf(before);
  const next = placesOf(after);
  interface Anchor {
    readonly place: readonly [number, number];
    readonly last: Anchor | undefined;
  }
  /** `runs[n]` is the subsequence of length n + 1 that ends earliest. */
  const runs: Anchor[] = [];
  for (const [part, at] of old) {
    const to = next.get(part);
    if (at === undefined || to === undefined) continue;
    let low = 0;
    let high = runs.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((runs[middle]?.place[1] ?? 0) < to) low = middle + 1;
      else high = middle;
    }
    runs[low] = { place: [at, to], last: runs[low - 1] };
  }
  const anchors: (readonly [number, number])[] = [];
  for (let anchor = runs.at(-1); anchor !== undefined; anchor = anchor.last) anchors.push(anchor.place);
  return anchors.reverse();
}

/** The index of each part; `undefined` for a part that occurs more than once. */
export function placesOf(parts: readonly string[]): ReadonlyMap<string, number | undefined> {
  const places = new Map<string, number | undefined>();
  for (const [index, part] of parts.entries()) places.set(part, places.has(part) ? undefined : index);
  return places;
}

function writtenIn(lines: readonly string[]): readonly number[] {
  return [...lines.keys()].filter((index) => lines[index]?.trim() !== '');
}

/** Splits a text into lines that keep their endings. */
export function splitLinesWithEndings(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

/** Splits `after` into parts, marking those that are not in `before`. */
export function wordDiff(before: string, after: string): Part[] {
  const words = splitWords(after);
  const parts: Part[] = [];
  let done = 0;
  for (const hunk of hunks(splitWords(before), words, WORDS_CELLS_MAX)) {
    push(parts, words.slice(done, hunk.to).join(''), false);
    push(parts, words.slice(hunk.to, hunk.to + hunk.added).join(''), true);
    done = hunk.to + hunk.added;
  }
  push(parts, words.slice(done).join(''), false);
  return parts;
}

function push(parts: Part[], text: string, changed: boolean): void {
  if (text !== '') parts.push({ text, changed });
}

/** Splits a text into words, runs of spaces and single other characters. */
export function splitWords(text: string): string[] {
  return text.match(/[\p{L}\p{N}_]+|\s+|[^\p{L}\p{N}_\s]/gu)?.flatMap(splitUnspaced) ?? [];
}

function commonHead(a: readonly string[], b: readonly string[]): number {
  const most = Math.min(a.length, b.length);
  let same = 0;
  while (same < most && a[same] === b[same]) same += 1;
  return same;
}

function commonTail(a: readonly string[], b: readonly string[], most: number): number {
  let same = 0;
  while (same < most && a[a.length - 1 - same] === b[b.length - 1 - same]) same += 1;
  return same;
}
