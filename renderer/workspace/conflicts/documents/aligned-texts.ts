/** Aligns the texts of several versions of a document, to show their differences side by side. */
import { pairLines } from '../../../../main/shared/merge/line-pairs.ts';
import { hunks, wordDiff, type Hunk, type Part } from '../../../../main/shared/merge/text-diff.ts';

type Range = readonly [start: number, end: number];

/** Compares each version with the first, and returns each version's lines at every place that differs. Changes that overlap form one place. */
export function alignedLines(versions: readonly (readonly string[])[]): readonly (readonly Range[])[] {
  const [first = []] = versions;
  const changes = versions
    .flatMap((lines, version) => paragraphHunks(first, lines).map((hunk) => ({ ...hunk, version })))
    .sort((a, b) => a.at - b.at || a.removed - b.removed);
  const differences: Range[][] = [];
  // The number of lines by which each version is ahead of the first.
  const shifts = versions.map(() => 0);
  let starts: readonly number[] | undefined;
  let end = 0;
  for (const [index, { at, removed, added, version }] of changes.entries()) {
    starts ??= shifts.map((shift) => at + shift);
    shifts[version] = (shifts[version] ?? 0) + added - removed;
    end = Math.max(end, at + removed);
    const next = changes[index + 1];
    const insertsAtSamePlace = next?.at === at && next.removed === 0;
    if ((next?.at ?? Infinity) < end || insertsAtSamePlace) continue;
    differences.push(starts.map((start, one) => [start, end + (shifts[one] ?? 0)]));
    starts = undefined;
  }
  return differences;
}

/** Gives each reworded line its own hunk, so that copying it does not revert a neighbouring line. */
function paragraphHunks(before: readonly string[], after: readonly string[]): readonly Omit<Hunk, 'to'>[] {
  return hunks(before, after).flatMap(({ at, removed, to, added }) => {
    const pairs = pairLines(before.slice(at, at + removed), after.slice(to, to + added));
    const ends = [
      ...pairs.flatMap(([old, now]) => [
        { old, now },
        { old: old + 1, now: now + 1 },
      ]),
      { old: removed, now: added },
    ];
    return ends
      .map((end, index) => {
        const { old, now } = ends[index - 1] ?? { old: 0, now: 0 };
        return { at: at + old, removed: end.old - old, added: end.now - now };
      })
      .filter((hunk) => hunk.removed + hunk.added > 0);
  });
}

/** Marks the words that differ from the first text. In the first text, it marks the words that any other lacks. */
export function markedParts([first = '', ...others]: readonly string[]): readonly (readonly Part[])[] {
  const lacking = new Uint8Array(first.length);
  for (const other of others) {
    let at = 0;
    for (const { text, changed } of wordDiff(other, first)) {
      if (changed) lacking.fill(1, at, at + text.length);
      at += text.length;
    }
  }
  const parts = [...lacking.join('').matchAll(/0+|1+/g)].map(({ 0: run, index }) => ({
    text: first.slice(index, index + run.length),
    changed: lacking[index] === 1,
  }));
  return [parts, ...others.map((other) => wordDiff(first, other))];
}
