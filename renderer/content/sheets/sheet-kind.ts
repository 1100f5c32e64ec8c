/** Decides which files open in the grid. */
import { essenceOf } from '../../../main/shared/content-type.ts';

export type SheetKind = 'workbook' | 'csv';

const BY_TYPE: ReadonlyMap<string, SheetKind> = new Map([
  ['application/vnd.openxmlformats-officedocument.spreadsheetml.sheet', 'workbook'],
  ['application/vnd.oasis.opendocument.spreadsheet', 'workbook'],
  ['text/csv', 'csv'],
  ['application/csv', 'csv'],
  ['text/tab-separated-values', 'csv'],
]);
/** Programs give these types to a spreadsheet if they know no better one. */
const VAGUE_TYPES = new Set(['application/octet-stream', 'application/zip', 'application/vnd.ms-excel', 'text/plain']);

export function sheetKindOf(key: string, contentType: string): SheetKind | undefined {
  const essence = essenceOf(contentType);
  if (!VAGUE_TYPES.has(essence)) return BY_TYPE.get(essence);
  if (/\.(?:xlsx|ods)$/i.test(key)) return 'workbook';
  return /\.[ct]sv$/i.test(key) ? 'csv' : undefined;
}
