import { Facet } from '@codemirror/state';
import type { Place } from '../../../main/shared/links/scan.ts';

/** Finds the ranges of a text that are hidden from the reader, such as picture addresses. "Replace all" skips them. */
export const hiddenRanges = Facet.define<(text: string) => readonly Place[]>();
