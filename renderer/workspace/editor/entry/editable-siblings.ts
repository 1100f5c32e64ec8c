/** In a conflict, a note or a checklist is edited in one sibling. A row is patched in all of its siblings instead. */
import type { ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { essenceOf, languageOf } from '../../../../main/shared/content-type.ts';
import { parseSource } from '../../../../main/shared/merge/json-source.ts';
import { rowsOf } from '../../../content/forms/checklist.ts';
import { splitBom } from '../drafts/was-saved.ts';

export type EditableSibling = Sibling & { readonly context: string };

/** Empty unless the read is a conflict of notes or checklists. */
export function editableSiblings(read: ReadResult): readonly EditableSibling[] {
  if (read.siblings.length < 2 || !holdsNotes(read)) return [];
  return read.siblings.filter((one): one is EditableSibling => !one.deleted && one.context !== undefined);
}

/** Whether the key has values, and all of them are notes or checklists. */
export function holdsNotes({ siblings }: ReadResult): boolean {
  const values = siblings.filter(({ deleted }) => !deleted);
  return values.length > 0 && values.every(isNoteOrChecklist);
}

export function textOf({ value }: Sibling): string {
  return splitBom(value ?? '')[1];
}

export function isPdf({ contentType, value }: Sibling): boolean {
  return essenceOf(contentType) === 'application/pdf' && value?.startsWith('%PDF-') === true;
}

export function isNoteOrChecklist(sibling: Sibling): boolean {
  const { encoding, text, file, contentType } = sibling;
  if (encoding !== 'utf8' || text !== undefined || file !== undefined || isPdf(sibling)) return false;
  if (languageOf(contentType) !== 'json') return true;
  const parsed = parseSource(textOf(sibling));
  return 'root' in parsed && rowsOf(parsed.root) !== undefined;
}
