/** The versions of a file that are compared, and their bytes and texts. */
import type { Api, DocumentBlock, KeyName } from '../../../../main/contract/index.ts';
import { essenceOf } from '../../../../main/shared/content-type.ts';
import { fromBase64 } from '../../../client/base64.ts';
import { displayMessageOf } from '../../../client/client.ts';
import { readRange, type ByteSource } from '../../../content/files/file-ranges.ts';
import type { MergeModel } from '../model/merge-model.ts';
import type { Column } from '../model/siblings.ts';
import { t } from './messages.ts';

export interface DocumentVersion {
  /** 0 is the base. */
  readonly number: number;
  readonly label: string;
  readonly column: Column;
}

export interface VersionText extends DocumentVersion {
  /** `null` if the file is no document, or after an error. */
  readonly text: string | null;
  /** Present for a DOCX or ODT file. */
  readonly blocks?: readonly DocumentBlock[];
  readonly cutAtBytes?: number;
  readonly error?: string;
}

const OFFICE_KINDS = [
  { kind: 'workbook', extensions: ['.xlsx', '.ods'], type: /\.(?:spreadsheetml\.sheet|opendocument\.spreadsheet)$/ },
  { kind: 'text', extensions: ['.docx', '.odt'], type: /\.(?:wordprocessingml\.document|opendocument\.text)$/ },
] as const;

/** The base and the current versions, without deletions. @param labels The display name of each column. */
export function documentVersions(
  model: Pick<MergeModel, 'base' | 'columns'>,
  labels: readonly string[],
): readonly DocumentVersion[] {
  return [model.base, ...model.columns].flatMap((column, number) =>
    column === undefined || column.deleted ? [] : [{ number, column, label: labels[number - 1] ?? t('original') }],
  );
}

export function dotOf({ column }: DocumentVersion): string {
  return column.authors[0].dot;
}

/** `undefined` for a file whose versions cannot be combined. */
export function officeKindOf(key: string, versions: readonly DocumentVersion[]): 'workbook' | 'text' | undefined {
  const types = versions.map(({ column }) => essenceOf((column.file ?? column).contentType));
  return OFFICE_KINDS.find(
    ({ extensions, type }) => extensions.some((one) => one === extensionOf(key)) || types.some((one) => type.test(one)),
  )?.kind;
}

/** In lower case, with its dot. Empty if there is none. */
export function extensionOf(key: string): string {
  return /\.[a-z]+$/.exec(key.toLowerCase())?.[0] ?? '';
}

/** Never rejects, so that one unavailable version does not hide the others. */
export async function withText(
  api: Pick<Api, 'fileText'>,
  name: KeyName,
  version: DocumentVersion,
): Promise<VersionText> {
  try {
    return {
      ...version,
      ...(await api.fileText({
        ...name,
        dot: dotOf(version),
        withBlocks: officeKindOf(name.key, [version]) === 'text',
      })),
    };
  } catch (error) {
    return { ...version, text: null, error: displayMessageOf(error) };
  }
}

export function isPdf(key: string, column: Column): boolean {
  const type = essenceOf((column.file ?? column).contentType);
  return type === 'application/pdf' || (type === 'application/octet-stream' && /\.pdf$/i.test(key));
}

export function columnBytes({ value, encoding }: Column): Uint8Array {
  return encoding === 'base64' ? fromBase64(value) : new TextEncoder().encode(value);
}

export function versionByteSource(api: Pick<Api, 'readFile'>, name: KeyName, column: Column): ByteSource {
  const { file, authors } = column;
  if (file !== undefined)
    return { size: file.size, read: (start, end) => readRange(api, name, authors[0], { start, end }) };
  const bytes = columnBytes(column);
  return { size: bytes.length, read: (start, end) => Promise.resolve(bytes.slice(start, end)) };
}
