/** Rebases an undo step over the teammates' typing since then, in a note or a record's body. */
import type { Splice } from '../../../main/shared/merge/changes.ts';
import { interleave, interleaveNote } from './interleave.ts';
import { isListNumber } from './list-numbers.ts';
import type { Sides } from './merge-text.ts';
import type { Merged, Typed } from './merge-typing.ts';
import { CONTINUES_LINE } from './rebase.ts';
import { hasRivalUndo } from './rival-edits.ts';

/**
 * Returns `undefined` if a teammate has edited the text or continued the line that the step removes, has typed where
 * it restores text, or has changed the same word or number.
 */
export function undoTyping(sides: Sides, step: readonly Splice[], typing: readonly Splice[]): Merged | undefined {
  return interleave(sides, { own: step, others: typing, isFirst: false }, undoInNote);
}

function undoInNote(sides: Sides, typed: Typed): Merged | undefined {
  const { common } = sides;
  // Either side may renumber an item that the other removes.
  const isBlocked = typed.others.some((one) =>
    typed.own.some((own) => blocks(common, one, own) && !isListNumber(common, one) && !isListNumber(common, own)),
  );
  return isBlocked ? undefined : interleaveNote(sides, typed, hasRivalUndo);
}

function blocks(text: string, typed: Splice, { from, to, insert }: Splice): boolean {
  if (typed.from < to && from < typed.to) return true;
  if (!CONTINUES_LINE.test(typed.insert)) return false;
  if (CONTINUES_LINE.test(insert)) return typed.from <= to && from <= typed.to;
  return typed.from === to && /^[\r\n]|\n.+$/.test(text.slice(from, to));
}
