import { Facet } from '@codemirror/state';

/** True in the formatted view, which hides a note's markup. */
export const hidesMarkup = Facet.define<true, boolean>({ combine: (values) => values.length > 0 });
