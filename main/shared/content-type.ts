/** The kinds of record that the editor knows, and what a key's name suggests. */
import { faultWords, parseSource } from './merge/json-source.ts';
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

/** The word for a person: "Markdown", or the type itself when it is not one of ours. */
export function labelOf(contentType: string): string {
  const essence = essenceOf(contentType);
  return CONTENT_KINDS.find((kind) => kind.contentType === essence)?.label ?? visible(essence);
}

/** The word of people for a record. */
export type Thing = 'Note' | 'Checklist' | 'Record' | 'Picture' | 'File';

/** @param isChecklist A type alone does not tell a checklist from a record. */
export function thingOf(contentType: string, isChecklist = false): Thing {
  /* eslint-disable ringleaf/no-bare-text -- identifiers, not labels */
  const essence = essenceOf(contentType);
  if (essence === 'application/json' || essence.endsWith('+json')) return isChecklist ? 'Checklist' : 'Record';
  if (essence.startsWith('image/')) return 'Picture';
  return essence.startsWith('text/') ? 'Note' : 'File';
  /* eslint-enable ringleaf/no-bare-text */
}

export function guessContentType(key: string): string {
  if (/\.json$/i.test(key)) return 'application/json';
  if (/\.txt$/i.test(key)) return 'text/plain';
  return 'text/markdown';
}

/** Why the text is no JSON, with line and column, or `null` when it is. */
export function jsonFault(text: string): string | null {
  try {
    JSON.parse(text.replace(/^\uFEFF/, ''));
    return null;
  } catch (error) {
    const read = parseSource(text);
    if ('fault' in read) return faultWords(text, read.fault);
    return error instanceof Error ? error.message : t('jsonInvalid');
  }
}

export function essenceOf(contentType: string): string {
  return (contentType.split(';')[0] ?? '').trim().toLowerCase();
}
