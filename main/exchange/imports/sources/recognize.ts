/** Recognizes a file by its content, because names and content types are often wrong. */
import { constants, gunzipSync } from 'node:zlib';
import { MANIFEST_NAME } from '../../exports/manifest.ts';
import { bufferSource, nameOfEntry, zipEntries, type ByteSource } from '../../../base/formats/zip.ts';
import { openBytes } from '../../../base/disk/disk-bytes.ts';
import type { DataFiles } from '../../../base/runtime/data-files.ts';
import { decodeText } from '../../../shared/decode-text.ts';

/** `other` includes spreadsheets, and office documents that are not Word's. */
export type Format = 'zip' | 'tar' | 'tgz' | 'docx' | 'enex' | 'other';

export const FORMAT_SNIFF_BYTES = 4_096;
const TAR_MAGIC_AT = 257;
/** An office document has far fewer parts. */
const LISTED_MAX = 20_000;
/** Parts that mark a package of Office, OpenDocument or iWork. */
const PACKAGE_PART = /^\/?(?:\[content_types\]\.xml|_rels\/\.rels|xl\/workbook\.xml|mimetype|index\/document\.iwa)$/i;
const WORD_PART = /^\/?word\/document\d*\.xml$/i;
const WORKBOOK_PART = /^\/?xl\//i;
/** The start of the first entry of a package, whose name follows the local header. */
const PACKAGE_START = /^PK.{28}(?:\[Content_Types\]|_rels\/|docProps\/|xl\/|mimetype)/s;

/** Decides by the first `FORMAT_SNIFF_BYTES`. A `zip` may still be a document: see `detectSourceFormat`. */
export function formatOfHead(head: Buffer): Format {
  const text = head.toString('latin1', 0, FORMAT_SNIFF_BYTES);
  if (text.startsWith('PK\x03\x04') || text.startsWith('PK\x05\x06')) return 'zip';
  if (text.startsWith('\x1f\x8b\x08')) return isTar(gunzippedStart(head)) ? 'tgz' : 'other';
  if (isTar(text)) return 'tar';
  const start = decodeText(head.subarray(0, FORMAT_SNIFF_BYTES), { isPartial: true })?.value ?? '';
  return /^\s*(?:<[?!][^>]*>\s*)*<en-export[\s>]/.test(start) ? 'enex' : 'other';
}

function isTar(start: string): boolean {
  return ['ustar\0', 'ustar  \0'].some((magic) => start.startsWith(magic, TAR_MAGIC_AT));
}

function gunzippedStart(head: Buffer): string {
  try {
    const bytes = gunzipSync(head.subarray(0, FORMAT_SNIFF_BYTES), { finishFlush: constants.Z_SYNC_FLUSH });
    return bytes.toString('latin1', 0, FORMAT_SNIFF_BYTES);
  } catch {
    return '';
  }
}

export function formatOfBytes(bytes: Uint8Array): Promise<Format> {
  return detectSourceFormat(bufferSource(bytes));
}

/** @param files Needed if the file may be an upload. */
export async function formatOfFile(path: string, files?: DataFiles): Promise<Format> {
  const file = files?.holds(path) ? files.openBytes(path) : openBytes(path);
  try {
    return await detectSourceFormat(file);
  } finally {
    file.close();
  }
}

async function detectSourceFormat(source: ByteSource): Promise<Format> {
  const head = source.read(0, FORMAT_SNIFF_BYTES);
  const format = formatOfHead(head);
  if (format !== 'zip') return format;
  const names: string[] = [];
  try {
    for await (const entry of zipEntries(source)) if (names.push(nameOfEntry(entry)) > LISTED_MAX) return 'zip';
  } catch {
    return PACKAGE_START.test(head.toString('latin1')) ? 'other' : 'zip';
  }
  const has = (part: RegExp): boolean => names.some((name) => part.test(name));
  if (!has(PACKAGE_PART) || names.includes(MANIFEST_NAME)) return 'zip';
  return has(WORD_PART) && !has(WORKBOOK_PART) ? 'docx' : 'other';
}
