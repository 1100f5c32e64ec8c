/** Computes the changes between two texts: a line diff, with each hunk trimmed to the characters that differ. */
import { changesFromSplices, trimmed, type Changes, type Splice } from './changes.ts';
import { hunks, splitLinesWithEndings } from './text-diff.ts';

export function splicesBetween(before: string, after: string): readonly Splice[] {
  const old = splitLinesWithEndings(before);
  const next = splitLinesWithEndings(after);
  let line = 0;
  let from = 0;
  return hunks(old, next).map(({ at, removed, to, added }) => {
    from += lengthOf(old.slice(line, at));
    line = at;
    const splice = {
      from,
      to: from + lengthOf(old.slice(at, at + removed)),
      insert: next.slice(to, to + added).join(''),
    };
    return trimmed(before, splice);
  });
}

export function changesBetween(before: string, after: string): Changes {
  return changesFromSplices(before, splicesBetween(before, after));
}

function lengthOf(lines: readonly string[]): number {
  return lines.reduce((sum, { length }) => sum + length, 0);
}
