/** Passes teammates' unsaved typing to the editor extensions that display it in lines and in tables. */
import { StateEffect, StateField } from '@codemirror/state';
import type { Splice } from '../../../main/shared/merge/changes.ts';

/** Offsets refer to the document. */
export interface DrawnMark extends Splice {
  /** The teammate's cursor offset within `insert`; `null` if it is elsewhere. */
  readonly cursor: number | null;
  /** Empty for a saved change that the editor has deferred. */
  readonly name: string;
}

export const setRemoteMarks = StateEffect.define<readonly DrawnMark[]>();

/** Sorted by offset. */
export const drawnMarks = StateField.define<readonly DrawnMark[]>({
  create: () => [],
  update(marks, { effects, changes }) {
    const effect = effects.findLast((one) => one.is(setRemoteMarks));
    if (effect !== undefined) return effect.value;
    if (changes.empty || marks.length === 0) return marks;
    return marks.map((mark) => ({ ...mark, from: changes.mapPos(mark.from), to: changes.mapPos(mark.to) }));
  },
});
