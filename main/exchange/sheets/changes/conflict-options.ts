/** The options that decide the conflicts between a file's cells and the records. See `compare-row.ts`. */
import * as v from 'valibot';
import { list, optional, text } from '../../../base/formats/schemas.ts';
import type { CellConflict } from '../../../contract/exchange/sheet-report.ts';
import type { SheetReport } from '../../../contract/index.ts';
import { HASH_CHARS } from '../../import-bases/field-hashes.ts';
import { CELL_CHARS_MAX } from '../sheet.ts';

export const CONFLICT_CHOICES = ['keep', 'overwrite'] as const;
/** The number of conflicts that a report lists. */
export const CONFLICTS_MAX = 500;
/** The number of conflicts that one answer covers. Their fingerprints must fit into a call. */
const ANSWERED_MAX = 1_000_000;

export const MARK_CHOICES = ['point', 'comma'] as const;

/** See `ambiguous-cells.ts`. */
export const EDITED_CELL_OPTIONS = {
  editedNumbers: optional(v.picklist(MARK_CHOICES, 'point or comma')),
  editedTexts: optional(v.picklist(CONFLICT_CHOICES, 'keep or overwrite')),
};

const CELL = { row: v.number(), column: text(CELL_CHARS_MAX) };

export const CONFLICT_OPTIONS = {
  onConflict: optional(v.picklist(CONFLICT_CHOICES, 'keep or overwrite')),
  exceptCells: optional(list(v.strictObject(CELL), CONFLICTS_MAX)),
  answered: optional(text(ANSWERED_MAX * HASH_CHARS)),
  tickedCells: optional(list(v.strictObject({ ...CELL, fingerprint: text(HASH_CHARS) }), CONFLICTS_MAX)),
};

export function joinFingerprints(conflicts: readonly CellConflict[]): string {
  return conflicts.map(({ fingerprint = '' }) => fingerprint).join('');
}

export function fingerprintsField(joined: string): Pick<SheetReport, 'fingerprints'> {
  return joined === '' ? {} : { fingerprints: joined.slice(0, ANSWERED_MAX * HASH_CHARS) };
}
