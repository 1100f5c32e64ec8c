/** The changes of a workbook or a text document, worded for a list. */
import type { CellContent, WorkbookChange, WorkbookEdit } from '../../../../main/contract/index.ts';
import { writeBlock } from '../../../ui/platform/clipboard-blocks.ts';
import { placedDifferences } from './placed-differences.ts';
import type { DocumentVersion, VersionText } from './versions.ts';
import { t } from './messages.ts';

export interface Change {
  /** Identifies the place, also after a save. */
  readonly id: string;
  readonly kind: WorkbookChange['kind'] | 'text';
  readonly path: readonly string[];
  readonly address: string;
  readonly before: string;
  readonly edits: readonly Edit[];
  readonly isDisputed: boolean;
  readonly question?: WorkbookChange['question'];
}

export interface Edit {
  readonly versions: readonly DocumentVersion[];
  readonly after: string;
  readonly cells: readonly { readonly label: string; readonly text: string }[];
  /** Empty if there is nothing to paste. */
  readonly clipboard: string;
}

export function cellChange(change: WorkbookChange, versions: readonly DocumentVersion[]): Change {
  const edits = change.edits.map((edit) => ({
    versions: versions.filter((_, index) => edit.versions.includes(index)),
    after: textOf(edit.after),
    cells: edit.cells.map(({ label, content }) => ({ label, text: textOf(content) })),
    clipboard: clipboardOf(change, edit),
  }));
  return { ...change, before: textOf(change.before), edits };
}

function clipboardOf({ kind }: WorkbookChange, { after, cells }: WorkbookEdit): string {
  // Spreadsheets paste a single line as it is, with any quotes around it.
  if (!kind.endsWith('-added')) return /[\t\n]/.test(textOf(after)) ? writeBlock([[textOf(after)]]) : textOf(after);
  const sparse: (string | undefined)[] = [];
  for (const { offset, content } of cells) sparse[offset] = textOf(content);
  const line = Array.from(sparse, (text) => text ?? '');
  return writeBlock(kind === 'row-added' ? [line] : line.map((text) => [text]));
}

/** A spreadsheet reads a pasted number by the system's locale. */
const NUMBER = new Intl.NumberFormat(undefined, { useGrouping: false, maximumSignificantDigits: 21 });

function textOf(content: CellContent): string {
  return typeof content === 'number' ? NUMBER.format(content) : content;
}

/** @param into The version whose text names the places. The default is the original. */
export function textChanges(
  original: VersionText,
  versions: readonly VersionText[],
  into?: DocumentVersion,
): readonly Change[] {
  const quoted = versions.findIndex(({ number }) => number === into?.number) + 1;
  return placedDifferences([original, ...versions], quoted).map(({ id, path, texts: [before = '', ...texts] }) => {
    const edits = [...new Set(texts)]
      .filter((text) => text !== before)
      .map((after) => ({
        versions: versions.filter((_, at) => texts[at] === after),
        after,
        cells: [],
        clipboard: after,
      }));
    return {
      id,
      kind: 'text',
      path: path.length > 0 ? path : [t('atStart')],
      address: '',
      before,
      edits,
      isDisputed: edits.length > 1,
    };
  });
}

export function isMadeIn({ versions }: Edit, version: DocumentVersion | undefined): boolean {
  return versions.some(({ number }) => number === version?.number);
}

/** Stays the same when the versions are compared again, unless the change itself differs. */
export function changeId({ kind, path, address, edits, question }: Change, opened: DocumentVersion): string {
  const wanted = edits.filter((edit) => !isMadeIn(edit, opened)).map(({ clipboard }) => clipboard);
  return JSON.stringify([question ?? kind, path, address, wanted]);
}
