/**
 * Handles files that are pasted or dropped into a note: uploads them, and inserts a link or picture at that position.
 */
import { StateEffect, StateField, type EditorState, type Extension } from '@codemirror/state';
import { Decoration, EditorView, WidgetType, type DecorationSet } from '@codemirror/view';
import { visible } from '../../../main/shared/visible.ts';
import { toWritten } from '../../../main/shared/markdown-table.ts';
import { isInCell } from './commands.ts';
import { lineSyntaxOf } from './line-syntax.ts';
import { t } from './messages.ts';

const begin = StateEffect.define<{ readonly at: number; readonly widget: UploadPlaceholder }>();
const end = StateEffect.define<UploadPlaceholder>();

/** Attaches picked files at the cursor. */
export const chosenFiles = StateEffect.define<readonly File[]>();

/** Placeholders for running uploads. They follow edits, but are not part of the text. */
export const waiting = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(found, { changes, effects }) {
    let next = found.map(changes);
    for (const effect of effects) {
      if (effect.is(begin))
        next = next.update({
          add: [Decoration.widget({ widget: effect.value.widget, side: -1 }).range(effect.value.at)],
        });
      if (effect.is(end)) next = next.update({ filter: (_from, _to, { spec }) => spec.widget !== effect.value });
    }
    return next;
  },
  provide: (field) => EditorView.decorations.from(field),
});

class UploadPlaceholder extends WidgetType {
  readonly #label: string;

  constructor(label: string) {
    super();
    this.#label = label;
  }

  override toDOM(): HTMLElement {
    const words = document.createElement('span');
    words.className = 'note-waiting';
    words.textContent = this.#label;
    return words;
  }
}

/** A note's text at the time it was closed, and a position in it. */
export interface ClosedNote {
  readonly text: string;
  readonly at: number;
}

export interface Attach {
  /** Uploads a file and returns its Markdown. On failure it notifies the user and returns `null`. */
  readonly upload: (file: File) => Promise<string | null>;
  /** Called if the note was closed or became read-only before the upload finished. */
  readonly putLate: (left: ClosedNote, markdown: string) => void;
}

export function attaching(attach: Attach): Extension {
  const take = (view: EditorView, files: readonly File[], wanted: number): void => {
    const at = outsideTable(view.state, wanted);
    const lines = linesFor(view.state, at, files.length);
    if (lines === null) return files.forEach((file) => void putFile(view, file, at, attach));
    const isWriting = view.state.selection.main.head === wanted;
    view.dispatch({
      changes: { from: at, insert: lines.insert },
      ...(isWriting && { selection: { anchor: at + lines.insert.length } }),
      userEvent: 'input.paste',
      scrollIntoView: true,
    });
    for (const [index, file] of files.entries()) void putFile(view, file, at + lines.first + index, attach);
  };
  return [
    waiting,
    EditorView.updateListener.of(({ view, state, transactions }) => {
      const chosen = transactions
        .flatMap(({ effects }) => effects)
        .flatMap((effect) => (effect.is(chosenFiles) ? effect.value : []));
      // CodeMirror forbids dispatching during an update.
      if (chosen.length > 0) queueMicrotask(() => take(view, chosen, state.selection.main.head));
    }),
    EditorView.domEventHandlers({
      paste(event, view) {
        const files = [...(event.clipboardData?.files ?? [])];
        // Prefer the text: spreadsheets and word processors also put a picture of it on the clipboard.
        if (files.length === 0 || view.state.readOnly || event.clipboardData?.types.includes('text/plain') === true)
          return false;
        event.preventDefault();
        take(view, files, view.state.selection.main.head);
        return true;
      },
      dragover(event, view) {
        if (event.dataTransfer?.types.includes('Files') !== true || view.state.readOnly) return false;
        event.preventDefault();
        return true;
      },
      drop(event, view) {
        const files = [...(event.dataTransfer?.files ?? [])];
        if (files.length === 0 || view.state.readOnly) return false;
        event.preventDefault();
        event.stopPropagation();
        // A table has already moved the cursor into the target cell.
        const isCell = event.target instanceof Element && event.target.closest('.note-frame :is(td, th)') !== null;
        const at = isCell ? view.state.selection.main.head : view.posAtCoords({ x: event.clientX, y: event.clientY });
        take(view, files, at ?? view.state.doc.length);
        return true;
      },
    }),
  ];
}

/** Moves a position that is in a table but in none of its cells to the table's end. */
function outsideTable(state: EditorState, at: number): number {
  const isRow = (number: number): boolean =>
    number <= state.doc.lines && lineSyntaxOf(state, state.doc.line(number)).block === 'table';
  let { number } = state.doc.lineAt(at);
  if (!isRow(number) || isInCell(state, { from: at, to: at })) return at;
  while (isRow(number + 1)) number += 1;
  return state.doc.line(number).to;
}

/**
 * At the end of a paragraph or a table, each file gets its own line and the cursor moves below them. Elsewhere this returns
 * `null`, and files are inserted inline.
 */
function linesFor(
  state: EditorState,
  at: number,
  files: number,
): { readonly insert: string; readonly first: number } | null {
  const line = state.doc.lineAt(at);
  const { lead, block } = lineSyntaxOf(state, line);
  if (block === 'table' && !isInCell(state, { from: at, to: at })) return { insert: '\n'.repeat(2 + files), first: 2 };
  if (at !== line.to || lead.length > 0 || block !== 'text') return null;
  const isBelowTable = line.number > 1 && lineSyntaxOf(state, state.doc.line(line.number - 1)).block === 'table';
  const before = line.text.trim() === '' && !isBelowTable ? '' : '\n';
  return { insert: before + '\n'.repeat(files), first: before.length };
}

export function putFile(view: EditorView, file: File, at: number, attach: Attach): Promise<void> {
  const label = t('adding', { name: visible(file.name) });
  return putWhenReady(view, at, { label, markdown: attach.upload(file), fit: separated }, attach);
}

interface Pending {
  /** The text of the placeholder. */
  readonly label: string;
  /** Resolves to `null` if there is nothing to insert. */
  readonly markdown: Promise<string | null>;
  /** Adapts the Markdown to its final position. */
  readonly fit: (state: EditorState, at: number, markdown: string) => string;
}

/** Shows a placeholder, and inserts the Markdown there in one edit. */
export async function putWhenReady(view: EditorView, at: number, pending: Pending, attach: Attach): Promise<void> {
  const widget = new UploadPlaceholder(pending.label);
  view.dispatch({ effects: begin.of({ at, widget }) });
  const markdown = await pending.markdown;
  const { state } = view;
  let place: number | undefined;
  state
    .field(waiting, false)
    ?.between(0, state.doc.length, (from, _to, { spec }) => void (spec.widget === widget && (place = from)));
  // Without its placeholder, the Markdown goes to the cursor.
  const from = outsideTable(state, place ?? state.selection.main.head);
  const insert = markdown === null ? '' : pending.fit(state, from, markdown);
  const isLeft = !view.dom.isConnected;
  // A conflict may have made the editor read-only meanwhile, so an edit here would not be saved.
  const isLate = isLeft || state.readOnly;
  const changes = state.changes(insert === '' || isLate ? [] : { from, insert });
  // A cursor at the insertion point moves after the link.
  if (!isLeft)
    view.dispatch({
      effects: end.of(widget),
      changes,
      selection: state.selection.map(changes, 1),
      userEvent: 'input.paste',
    });
  if (isLate && insert !== '') attach.putLate({ text: state.doc.toString(), at: from }, insert);
}

/** Adds the space or blank line that a link needs at `at`, and escapes it for a table's cell. */
function separated(state: EditorState, at: number, markdown: string): string {
  const line = state.doc.lineAt(at);
  const before = at > line.from && !/\s$/.test(state.sliceDoc(line.from, at)) ? ' ' : '';
  if (lineSyntaxOf(state, line).block !== 'table') return before + markdown;
  if (!isInCell(state, { from: at, to: at })) return `\n\n${markdown}`;
  return before + toWritten(markdown) + (state.sliceDoc(at, at + 1) === '|' ? ' ' : '');
}
