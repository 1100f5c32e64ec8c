/** The kinds of files whose text can be extracted. */
import { extensionOfType, splitExtension } from '../../base/formats/name-type.ts';

export type DocumentKind = 'pdf' | 'office' | 'open-document' | 'workbook' | 'text';

const KINDS: ReadonlyMap<string, DocumentKind> = new Map([
  ['.pdf', 'pdf'],
  ['.docx', 'office'],
  ['.pptx', 'office'],
  ['.odt', 'open-document'],
  ['.xlsx', 'workbook'],
  ['.ods', 'workbook'],
  ['.csv', 'text'],
  ['.tsv', 'text'],
]);

/** The most text that is kept of a file, in UTF-8. As JSON it still fits into one value. */
export const TEXT_BYTES_MAX = 500_000;

/** The type decides. If it is unknown, as for `application/octet-stream`, the name does. */
export function documentKindOf(key: string, contentType: string): DocumentKind | undefined {
  return KINDS.get(extensionOfType(contentType) || splitExtension(key)[1].toLowerCase());
}
