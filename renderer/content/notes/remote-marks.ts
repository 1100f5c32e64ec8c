/** Passes teammates' unsaved typing to the editor extensions that display it in lines and in table cells. */
import { StateEffect } from '@codemirror/state';
import { applySplices } from '../text/unsaved.ts';
import type { Splice } from '../../../main/shared/merge/changes.ts';

/** Offsets refer to the document. */
export interface DrawnMark extends Splice {
  /** The teammate's cursor offset within `insert`; `null` if it is elsewhere. */
  readonly cursor: number | null;
  readonly name: string;
}

export const setRemoteMarks = StateEffect.define<readonly DrawnMark[]>();

/**
 * A range of the text with teammates' unsaved edits applied; `undefined` if it has none. Edits that extend beyond the
 * range, such as a new row, appear only after they are saved.
 */
export function remoteTextWithin(
  marks: readonly DrawnMark[],
  text: string,
  from: number,
  to: number,
): { readonly text: string; readonly name: string } | undefined {
  const within = marks.filter((mark) => mark.from >= from && mark.to <= to && !mark.insert.includes('\n'));
  const [first] = within;
  if (first === undefined) return undefined;
  return {
    text: applySplices(
      text.slice(from, to),
      within.map((mark) => ({ ...mark, from: mark.from - from, to: mark.to - from })),
    ),
    name: first.name,
  };
}
