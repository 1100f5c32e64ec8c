/**
 * Converts between the stored text, which may mix line endings, and the editor's text, which has only LF.
 * Edits are mapped onto the stored text, so untouched line endings are preserved.
 */
import { changesFromSplices, type Changes, type Splice } from '../../../main/shared/merge/changes.ts';
import { applySplices } from './unsaved.ts';
import { wordSplices } from './word-splices.ts';

const BREAK = /\r\n?|\n/g;

/** Splices, and the text that they apply to. */
export interface KnownEdit {
  readonly before: string;
  readonly splices: readonly Splice[];
}

export function toEditorLineEndings(kept: string): string {
  return kept.includes('\r') ? kept.replaceAll(BREAK, '\n') : kept;
}

/** @param splices Sorted edits of the editor's text. A new line gets the same ending as the line before it. */
export function toStoredTextChanges(kept: string, splices: readonly Splice[]): Changes {
  if (!kept.includes('\r')) return changesFromSplices(kept, splices);
  const at = offsetsIn(kept);
  const moved = splices.map(({ from, to, insert }) => {
    const [start, end] = [at(from), at(to)];
    const typed = insert.includes('\n') ? insert.replaceAll('\n', breakNear(kept, start)) : insert;
    return {
      from: start,
      to: end,
      insert: typed + separator(typed === '' ? kept.slice(0, start) : typed, kept.slice(end, end + 1)),
    };
  });
  return changesFromSplices(kept, moved);
}

/**
 * The splices that update the editor's text. A merge can add a line break after the last line. A plain line diff would
 * then replace that line, and move a cursor in it to the next line.
 * @param known Used if it leads from `before` to `after`, because a diff cannot tell where repeated letters were typed.
 */
export function shownSplices(before: string, after: string, known?: KnownEdit): readonly Splice[] {
  if (known?.before === before && applySplices(before, known.splices) === after) return known.splices;
  if (before === '' || before.endsWith('\n') || !after.endsWith('\n')) return wordSplices(before, after);
  return [...wordSplices(before, after.slice(0, -1)), { from: before.length, to: before.length, insert: '\n' }];
}

/** Maps an offset in the stored text to the editor's text. */
export function shownOffset(kept: string, at: number): number {
  return at - (kept.slice(0, at).match(/\r\n/g)?.length ?? 0);
}

/** Maps an offset in the editor's text to the stored text. */
export function storedOffset(kept: string, at: number): number {
  return offsetsIn(kept)(at);
}

/** Returns a function that maps editor offsets to stored offsets. Call it with ascending offsets. */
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

/** Prevents a lone CR and a following LF from fusing into one line break. */
function separator(before: string, next: string): string {
  return before.endsWith('\r') && next === '\n' ? '\r' : '';
}

function breakNear(kept: string, at: number): string {
  const before = kept.slice(0, at).match(BREAK)?.at(-1);
  return before ?? kept.slice(at).match(/\r\n?|\n/)?.[0] ?? '\n';
}
