/**
 * A text as an editor shows it, with one kind of line break, beside the text as it is kept. What is
 * typed is laid into the kept text at its place, so that the breaks that nobody touched stay.
 */
import { changesOf, type Changes, type Splice } from '../../../main/shared/merge/changes.ts';

const BREAK = /\r\n?|\n/g;

export function toShown(kept: string): string {
  return kept.includes('\r') ? kept.replaceAll(BREAK, '\n') : kept;
}

/** @param splices Of the text as it is shown, in order. New lines end as the line before them does. */
export function toKept(kept: string, splices: readonly Splice[]): Changes {
  if (!kept.includes('\r')) return changesOf(kept, splices);
  const at = offsetsIn(kept);
  const moved = splices.map(({ from, to, insert }) => {
    const [start, end] = [at(from), at(to)];
    const typed = insert.includes('\n') ? insert.replaceAll('\n', breakNear(kept, start)) : insert;
    return {
      from: start,
      to: end,
      insert: typed + keptApart(typed === '' ? kept.slice(0, start) : typed, kept.slice(end, end + 1)),
    };
  });
  return changesOf(kept, moved);
}

/** Where an offset of the kept text is in what is shown. */
export function shownOffset(kept: string, at: number): number {
  return at - (kept.slice(0, at).match(/\r\n/g)?.length ?? 0);
}

/** The same back. */
export function keptOffset(kept: string, at: number): number {
  return offsetsIn(kept)(at);
}

/** Offsets of the kept text for offsets of what is shown; to be asked in ascending order. */
function offsetsIn(kept: string): (shown: number) => number {
  let [pairs, next] = [0, kept.indexOf('\r\n')];
  return (shown) => {
    while (next >= 0 && next - pairs < shown) {
      pairs += 1;
      next = kept.indexOf('\r\n', next + 2);
    }
    return shown + pairs;
  };
}

/** A break of `\r` alone and one of `\n` that come to stand side by side would be read as one. */
function keptApart(before: string, next: string): string {
  return before.endsWith('\r') && next === '\n' ? '\r' : '';
}

function breakNear(kept: string, at: number): string {
  const before = kept.slice(0, at).match(BREAK)?.at(-1);
  return before ?? kept.slice(at).match(/\r\n?|\n/)?.[0] ?? '\n';
}
