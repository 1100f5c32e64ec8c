/** The content types that the editor supports, and what a type or a key's extension implies. */
import { formatJsonError, parseSource } from './merge/json-source.ts';
import { essenceOf } from './type-essence.ts';
import { visible } from './visible.ts';
import { t } from './messages.ts';

export type EditorLanguage = 'text' | 'markdown' | 'json';

export interface ContentKind {
  readonly contentType: string;
  readonly label: string;
  readonly language: EditorLanguage;
}

export const CONTENT_KINDS: readonly ContentKind[] = [
  contentKind('text/markdown', 'markdown'),
  contentKind('application/json', 'json'),
  contentKind('text/plain', 'text'),
];

function contentKind(contentType: string, language: EditorLanguage): ContentKind {
  return {
    contentType,
    language,
    get label() {
      return t(language);
    },
  };
}

export function languageOf(contentType: string): EditorLanguage {
  const essence = essenceOf(contentType);
  if (essence === 'application/json' || essence.endsWith('+json')) return 'json';
  return CONTENT_KINDS.find((kind) => kind.contentType === essence)?.language ?? 'text';
}

/** The display name of a content type, such as "Markdown". An unknown type is shown as it is. */
export function contentTypeLabel(contentType: string): string {
  const essence = essenceOf(contentType);
  return CONTENT_KINDS.find((kind) => kind.contentType === essence)?.label ?? visible(essence);
}

/** The kind of a record from the user's point of view. */
export type RecordKind = 'Note' | 'Checklist' | 'Record' | 'Picture' | 'File';

/** @param isChecklist Needed because checklists and records have the same content type. */
export function recordKindOf(contentType: string, isChecklist = false): RecordKind {
  const essence = essenceOf(contentType);
  if (essence === 'application/json' || essence.endsWith('+json')) return isChecklist ? 'Checklist' : 'Record';
  if (essence.startsWith('image/')) return 'Picture';
  return essence.startsWith('text/') ? 'Note' : 'File';
}

export function guessContentType(key: string): string {
  if (/\.json$/i.test(key)) return 'application/json';
  if (/\.txt$/i.test(key)) return 'text/plain';
  return 'text/markdown';
}

/** Describes the syntax error in a JSON text, with line and column; `null` if the text is valid. */
export function jsonErrorOf(text: string): string | null {
  try {
    JSON.parse(text.replace(/^\uFEFF/, ''));
    return null;
  } catch (error) {
    const read = parseSource(text);
    if ('fault' in read) return formatJsonError(text, read.fault);
    return error instanceof Error ? error.message : t('jsonInvalid');
  }
}

export { essenceOf };

/** Whether a value of this type is a file rather than a note, checklist or record. */
export function isFile(contentType: string): boolean {
  const essence = essenceOf(contentType);
  return languageOf(contentType) === 'text' && CONTENT_KINDS.every((kind) => kind.contentType !== essence);
}
