/** Reads one sheet of an XLSX or ODS file. */
import { isOpenDocument, readOds } from './ods/read-ods.ts';
import type { Sheet } from './sheet.ts';
import { Package } from './workbook/package.ts';
import { readXlsx } from './xlsx/read-xlsx.ts';

/**
 * @param wanted The name of the sheet. The default is the first visible list.
 * @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`.
 */
export async function readWorkbook(bytes: Uint8Array, wanted?: string): Promise<Sheet> {
  const archive = await Package.open(bytes);
  return isOpenDocument(archive) ? readOds(archive, wanted) : readXlsx(archive, wanted);
}
