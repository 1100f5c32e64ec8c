/** What others type in a text and have not saved, on its way to what draws it: the lines of the text, and the cells of its tables. */
import { StateEffect } from '@codemirror/state';
import { applied } from '../text/unsaved.ts';

/** Offsets are of the document. */
export interface DrawnMark {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
  /** Where in `insert` the cursor is; `null`: elsewhere. */
  readonly cursor: number | null;
  readonly name: string;
}

export const drawTheirs = StateEffect.define<readonly DrawnMark[]>();

/** A stretch of the text as others have it; `undefined`: nobody is there. What goes beyond it, such as a new row, is seen once it is saved. */
export function theirsWithin(
  marks: readonly DrawnMark[],
  text: string,
  from: number,
  to: number,
): { readonly text: string; readonly name: string } | undefined {
  const within = marks.filter((mark) => mark.from >= from && mark.to <= to && !mark.insert.includes('\n'));
  const [first] = within;
  if (first === undefined) return undefined;
  return {
    text: applied(
      text.slice(from, to),
      within.map((mark) => ({ ...mark, from: mark.from - from, to: mark.to - from })),
    ),
    name: first.name,
  };
}
