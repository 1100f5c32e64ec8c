/** The options that decide the conflicts between a file's cells and the records. See `compare-row.ts`. */
import * as v from 'valibot';
import { list, optional, text } from '../../../base/formats/schemas.ts';

export const CONFLICT_CHOICES = ['keep', 'overwrite'] as const;
/** The number of conflicts that a report lists. */
export const CONFLICTS_MAX = 500;
/** Excel's limit for a cell. */
const HEADING_CHARS_MAX = 32_767;

export const CONFLICT_OPTIONS = {
  onConflict: optional(v.picklist(CONFLICT_CHOICES, 'keep or overwrite')),
  exceptCells: optional(list(v.strictObject({ row: v.number(), column: text(HEADING_CHARS_MAX) }), CONFLICTS_MAX)),
};
