/** The thread that parses documents. It extracts their text, and compares workbooks. */
import { ApiError } from '../../contract/api-error.ts';
import { startOf } from '../../base/disk/paths.ts';
import { readText } from '../../base/formats/charset.ts';
import { serveThread } from '../../base/runtime/thread.ts';
import type { WorkbookComparison } from '../../contract/index.ts';
import { compareWorkbooks } from '../sheets/comparison/compare.ts';
import { readCells } from '../sheets/comparison/read-cells.ts';
import { exceededLimit } from '../sheets/comparison/size.ts';
import { readBlocks } from './document-blocks.ts';
import type { Job, TextCalls } from './extractor.ts';
import { TEXT_BYTES_MAX, type DocumentKind } from './kinds.ts';
import { officeText, openDocumentText, workbookText } from './office-text.ts';
import { pdfText } from './pdf-text.ts';

const READERS: Record<DocumentKind, (bytes: Uint8Array) => AsyncIterable<string> | Iterable<string>> = {
  pdf: pdfText,
  office: officeText,
  'open-document': openDocumentText,
  workbook: workbookText,
  text: (bytes) => [readText(bytes, 'text/csv', { isPartial: true })?.value ?? ''],
};
/** The errors of pdf.js that describe the file. */
const UNREADABLE = new Set(['InvalidPDFException', 'PasswordException', 'UnknownErrorException']);

/** A damaged or protected file yields the text that could be read. */
async function extractText({ kind, bytes }: Job): Promise<string> {
  let text = '';
  try {
    for await (const piece of READERS[kind](bytes)) {
      text += piece;
      if (text.length > TEXT_BYTES_MAX) break;
    }
  } catch (error) {
    if (!(error instanceof ApiError || (error instanceof Error && UNREADABLE.has(error.name)))) throw error;
  }
  return startOf(text.replaceAll(/[^\P{Cc}\n]/gu, ' ').toWellFormed(), TEXT_BYTES_MAX);
}

async function compareFiles(files: readonly Uint8Array[], into: number | undefined): Promise<WorkbookComparison> {
  const [original = [], ...versions] = await Promise.all(files.map(readCells));
  return compareWorkbooks(original, versions, into);
}

serveThread<TextCalls>({ extractText, readBlocks, exceededLimit, compareFiles });
