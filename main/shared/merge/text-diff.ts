/**
 * Line and word differences, bounded: common ends are trimmed first. A middle too large to compare
 * in time is parted at the lines that stand once on both sides; what is still too large between two
 * of them counts as one change (coarser, never wrong).
 *
 * Sources: Hunt and McIlroy 1976, as node-diff3 has it; patience diff (Cohen 2008) for the parts.
 */
import { diffIndices } from 'node-diff3';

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

/** Lines on both sides multiplied: about a tenth of a second. */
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
 * The same for the lines of a text. Blank ones are aligned last, between the others: a line that stays would else count as
 * taken out and put in again, because more blank ones around it are alike.
 */
export function lineHunks(before: readonly string[], after: readonly string[]): Hunk[] {
  const [old, next] = [writtenIn(before), writtenIn(after)];
  const found: Hunk[] = [];
  let [kept, at, to] = [0, 0, 0];
  const align = (end: number, endTo: number): void => {
    if (end > at || endTo > to)
      found.push(
        ...hunks(before.slice(at, end), after.slice(to, endTo)).map((hunk) => ({
          ...hunk,
          at: hunk.at + at,
          to: hunk.to + to,
        })),
      );
    [at, to] = [end + 1, endTo + 1];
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

/** The longest run of parts, in the order of both, that each has once. */
function anchorsOf(
  before: readonly string[],
  after: readonly string[],
): readonly (readonly [at: number, to: number])[] {
  const [old, next] = [placesOf(before), placesOf(after)];
  interface Anchor {
    readonly place: readonly [number, number];
    readonly last: Anchor | undefined;
  }
  /** By length of the run: the one that ends first. */
  const runs: Anchor[] = [];
  for (const [part, at] of old) {
    const to = next.get(part);
    if (at === undefined || to === undefined) continue;
    let [low, high] = [0, runs.length];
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

/** `undefined` for what is there more than once. */
function placesOf(parts: readonly string[]): ReadonlyMap<string, number | undefined> {
  const places = new Map<string, number | undefined>();
  for (const [index, part] of parts.entries()) places.set(part, places.has(part) ? undefined : index);
  return places;
}

function writtenIn(lines: readonly string[]): readonly number[] {
  return [...lines.keys()].filter((index) => lines[index]?.trim() !== '');
}

/** Lines with their ends kept, so that joining them gives the text back. */
export function linesOf(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

/** `after` in parts, those that `before` does not have marked as changed. */
export function wordDiff(before: string, after: string): Part[] {
  const words = wordsOf(after);
  const parts: Part[] = [];
  let done = 0;
  for (const hunk of hunks(wordsOf(before), words, WORDS_CELLS_MAX)) {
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

function wordsOf(text: string): string[] {
  return text.match(/[\p{L}\p{N}_]+|\s+|[^\p{L}\p{N}_\s]/gu) ?? [];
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
