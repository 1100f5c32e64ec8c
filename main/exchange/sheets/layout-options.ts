/** The options that override how the layout of a file is detected. */
import * as v from 'valibot';
import { optional } from '../../base/formats/schemas.ts';

export const TOTAL_ROW_CHOICES = ['skip', 'keep'] as const;
export const QUOTED_ROWS_CHOICES = ['split', 'keep'] as const;

export const LAYOUT_OPTIONS = {
  separator: optional(
    v.pipe(
      v.string(),
      v.transform((text) => (text === 'tab' || text === '\\t' ? '\t' : text)),
      v.regex(/^[^"\r\n]$/, 'one character other than a quote, or tab'),
    ),
  ),
  totalRow: optional(v.picklist(TOTAL_ROW_CHOICES, 'skip or keep')),
  quotedRows: optional(v.picklist(QUOTED_ROWS_CHOICES, 'split or keep')),
};
