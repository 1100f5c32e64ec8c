/** Tells workbooks from text by their first bytes, because the declared content type is often wrong. */
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/sheets.ts';

const ZIP = [0x50, 0x4b, 0x03, 0x04];
/** The container of XLS files and of encrypted XLSX files. */
const COMPOUND = [0xd0, 0xcf, 0x11, 0xe0];

/** @throws ApiError `BAD_REQUEST` for an XLS file or a password-protected XLSX file. */
export function isWorkbook(bytes: Uint8Array): boolean {
  const begins = (mark: readonly number[]): boolean => mark.every((byte, at) => bytes[at] === byte);
  if (begins(COMPOUND)) throw new ApiError('BAD_REQUEST', t.phrase('oldOrProtected'));
  return begins(ZIP);
}
