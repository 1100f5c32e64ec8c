import { Facet } from '@codemirror/state';
import type { Place } from '../../../main/shared/links/relink.ts';

/** Where a text says what its reader does not see, such as the address of a picture: who replaces all words does not mean those. */
export const unseenPlaces = Facet.define<(text: string) => readonly Place[]>();
