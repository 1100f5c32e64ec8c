import { Facet } from '@codemirror/state';

/** True in the formatted view, which hides a note's markup. */
export const hidesMarkup = Facet.define<true, boolean>({ combine: (values) => values.length > 0 });

export interface RevealedRange {
  readonly from: number;
  readonly to: number;
  /** If true, all markup in the range is shown. Otherwise, only its lines of pure syntax are, such as code fences. */
  readonly isInline: boolean;
}

/** Ranges whose markup the formatted view shows, because a change is drawn there. */
export const revealedRanges = Facet.define<RevealedRange>();
