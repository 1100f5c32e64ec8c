/**
 * Computes the changes between two texts word by word. A line diff would replace everything between two changes of one
 * line, which moves a cursor there and repeats that text when two people's changes are joined.
 */
import { trimmed, type Splice } from '../../../main/shared/merge/changes.ts';
import { splicesBetween } from '../../../main/shared/merge/difference.ts';
import { hunks } from '../../../main/shared/merge/text-diff.ts';

const TOKEN = /[\p{L}\p{N}\p{M}]+|[^]/gu;
/** The maximum product of the two token counts. The diff runs at every keystroke. */
const CELLS_MAX = 40_000;
const CHARS_MAX = 20_000;

export function wordSplices(before: string, after: string): readonly Splice[] {
  return splicesBetween(before, after).flatMap((splice) => split(before, splice));
}

/** Omits the text that splices put back unchanged, as a paste over the whole note does. */
export function narrowed(text: string, splices: readonly Splice[]): readonly Splice[] {
  return splices.flatMap((splice) => {
    const { from, to, insert } = trimmed(text, splice);
    if (insert === '') return from === to ? [] : [{ from, to, insert }];
    const removed = text.slice(from, to);
    if (!removed.includes('\n')) return [{ from, to, insert }];
    return wordSplices(removed, insert).map((one) => ({ ...one, from: from + one.from, to: from + one.to }));
  });
}

function split(text: string, splice: Splice): readonly Splice[] {
  const { from, to, insert } = splice;
  if (from === to || insert === '' || to - from + insert.length > CHARS_MAX) return [splice];
  // Two insertions leave the text between them whole, even if they extend its first or last word.
  const kept = insert.indexOf(text.slice(from, to));
  if (kept >= 0)
    return [
      { from, to: from, insert: insert.slice(0, kept) },
      { from: to, to, insert: insert.slice(kept + to - from) },
    ];
  const [old, next] = [text.slice(from, to).match(TOKEN) ?? [], insert.match(TOKEN) ?? []];
  const parts: Splice[] = [];
  let [token, start] = [0, from];
  for (const { at, removed, to: first, added } of hunks(old, next, CELLS_MAX)) {
    start += old.slice(token, at).join('').length;
    token = at;
    const part = {
      from: start,
      to: start + old.slice(at, at + removed).join('').length,
      insert: next.slice(first, first + added).join(''),
    };
    const last = parts.at(-1);
    // A rewritten phrase stays one change, although the spaces between its words match.
    if (last !== undefined && last.from < last.to && part.from < part.to && text.slice(last.to, part.from) === ' ')
      parts[parts.length - 1] = { from: last.from, to: part.to, insert: `${last.insert} ${part.insert}` };
    else parts.push(part);
  }
  return parts.map((part) => trimmed(text, part));
}
