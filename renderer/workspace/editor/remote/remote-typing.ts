/**
 * Draws other people's unsaved typing as decorations: insertions, struck-out deletions and cursors. Decorations are not
 * part of the document, so they cannot be edited, undone, copied or saved.
 */
import { StateField, type EditorState, type Extension, type Range, type Text } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, WidgetType, type DecorationSet } from '@codemirror/view';
import { hueOf } from '../../../ui/people/hue.ts';
import { drawnMarks, setRemoteMarks, type DrawnMark } from '../../../content/notes/remote-marks.ts';
import { isTableFocused } from '../../../content/notes/table-focus.ts';
import { toEditorLineEndings } from '../../../content/text/line-endings.ts';
import { deferredChanges, splicesOf } from '../text/deferred-changes.ts';
import { holdScrollAnchor, sideAt } from '../text/scroll-anchor.ts';

export interface RemoteTyping {
  readonly extension: Extension;
  show(marks: readonly DrawnMark[]): void;
}

/** @param onCursor Receives the local cursor's offset, or `null` if the editor has no cursor. */
export function othersTyping(onCursor: (at: number | null) => void): RemoteTyping {
  let view: EditorView | undefined;
  const held = ViewPlugin.define((created) => {
    view = created;
    return { destroy: () => (view = undefined) };
  });
  let latest: readonly DrawnMark[] = [];
  const show = (marks: readonly DrawnMark[]): void => {
    latest = marks;
    if (view === undefined) return;
    const placed = placeMarks(view.state, marks);
    if (placed.length === 0 && view.state.field(drawnMarks).length === 0) return;
    holdScrollAnchor(view);
    view.dispatch({ effects: setRemoteMarks.of(placed) });
  };
  const listener = EditorView.updateListener.of(
    ({ view, state, startState, docChanged, selectionSet, focusChanged }) => {
      const [before, deferred] = [startState.field(deferredChanges), state.field(deferredChanges)];
      const hasDeferred = deferred !== before && !(deferred.empty && before.empty);
      if (docChanged || selectionSet || focusChanged || hasDeferred) {
        const hasCursor = view.hasFocus || (document.hasFocus() && isTableFocused(view));
        onCursor(hasCursor ? deferred.mapPos(state.selection.main.head) : null);
      }
      if (deferred.empty !== before.empty) show(latest);
    },
  );
  return { extension: [held, drawnMarks, remoteMarks, listener, theme], show };
}

/** Maps marks from the owner's text to the document, and adds the deferred changes. */
function placeMarks(state: EditorState, marks: readonly DrawnMark[]): readonly DrawnMark[] {
  const deferred = state.field(deferredChanges);
  const { invertedDesc: back } = deferred;
  const at = (offset: number): number => back.mapPos(Math.min(offset, back.length));
  return [
    ...splicesOf(deferred).flatMap(({ from, to, insert }) => [
      { from, to, insert: '', cursor: null, name: '' },
      { from: to, to, insert, cursor: null, name: '' },
    ]),
    ...marks.map((mark) => ({
      ...mark,
      from: at(mark.from),
      to: at(mark.to),
      insert: toEditorLineEndings(mark.insert),
    })),
  ]
    .map((mark) => intoTable(state.doc, mark))
    .sort((a, b) => a.from - b.from);
}

/** A diff puts a table's new last row at the start of the next line. Moves it to the table's end, which gives the same text. */
function intoTable(doc: Text, mark: DrawnMark): DrawnMark {
  const { from, to, insert, cursor } = mark;
  const isRow = from === to && insert.startsWith('|') && insert.endsWith('\n');
  if (!isRow || doc.sliceString(from - 2, from) !== '|\n') return mark;
  return {
    ...mark,
    from: from - 1,
    to: to - 1,
    insert: `\n${insert.slice(0, -1)}`,
    cursor: cursor === null ? null : cursor + 1,
  };
}

const remoteMarks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { effects, changes, state: { doc } }) {
    const effect = effects.findLast((one) => one.is(setRemoteMarks));
    if (effect === undefined) return marks.map(changes);
    const ranges = effect.value.flatMap(({ from: start, to: end, ...mark }): readonly Range<Decoration>[] => {
      const hue = hueOf(mark.name);
      if (start < end)
        return [
          Decoration.mark({ class: 'cm-theirs cm-theirs-gone', attributes: { 'data-hue': String(hue) } }).range(
            start,
            end,
          ),
        ];
      // At the start of a line, the insertion is drawn before the local cursor; elsewhere, after it.
      const side = -sideAt(doc, start);
      return mark.insert === '' && mark.cursor === null
        ? []
        : [Decoration.widget({ widget: new InsertionWidget(mark), side }).range(start)];
    });
    return Decoration.set(ranges, true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** Text that someone else has inserted, with their cursor. */
class InsertionWidget extends WidgetType {
  readonly #mark: Omit<DrawnMark, 'from' | 'to'>;

  constructor(mark: Omit<DrawnMark, 'from' | 'to'>) {
    super();
    this.#mark = mark;
  }

  override eq(other: InsertionWidget): boolean {
    const [one, two] = [this.#mark, other.#mark];
    return one.insert === two.insert && one.cursor === two.cursor && one.name === two.name;
  }

  override toDOM(): HTMLElement {
    const { insert, cursor, name } = this.#mark;
    const letters = document.createElement('span');
    letters.className = 'cm-theirs';
    letters.dataset.hue = String(hueOf(name));
    letters.title = name;
    if (cursor === null) letters.append(insert);
    else letters.append(insert.slice(0, cursor), cursorOf(name), insert.slice(cursor));
    return letters;
  }

  override get lineBreaks(): number {
    return this.#mark.insert.split('\n').length - 1;
  }

  /** Lets a click place the cursor next to the widget. */
  override ignoreEvent(): boolean {
    return false;
  }
}

function cursorOf(name: string): HTMLElement {
  const [cursor, label] = [document.createElement('span'), document.createElement('span')];
  cursor.className = 'cm-their-cursor';
  cursor.ariaHidden = 'true';
  label.className = 'cm-their-name';
  label.dataset.name = name;
  cursor.append(label);
  return cursor;
}

const theme = EditorView.theme({
  '.cm-theirs': {
    '--ink': 'var(--person-1)',
    textDecoration: 'underline dotted var(--ink) 1px',
    textUnderlineOffset: '0.25em',
    unicodeBidi: 'isolate',
  },
  '.cm-theirs-gone': { textDecoration: 'line-through var(--ink)' },
  '.cm-theirs[data-hue="2"]': { '--ink': 'var(--person-2)' },
  '.cm-theirs[data-hue="3"]': { '--ink': 'var(--person-3)' },
  '.cm-theirs[data-hue="4"]': { '--ink': 'var(--person-4)' },
  '.cm-theirs[data-hue="5"]': { '--ink': 'var(--person-5)' },
  '.cm-theirs[data-hue="6"]': { '--ink': 'var(--person-6)' },
  '.cm-their-cursor': {
    position: 'relative',
    display: 'inline',
    marginRight: '-2px',
    borderLeft: '2px solid var(--ink)',
  },
  // The name is generated content, so it is not part of the note's text. It fades out when the cursor rests.
  '.cm-their-name::before': { content: 'attr(data-name)' },
  '.cm-their-name': {
    position: 'absolute',
    bottom: '100%',
    left: '-2px',
    padding: '0 0.25rem',
    borderRadius: 'var(--radius-s)',
    background: 'var(--ink)',
    color: 'var(--bg)',
    fontFamily: 'var(--font)',
    fontSize: '0.6875rem',
    lineHeight: '1.4',
    whiteSpace: 'nowrap',
    pointerEvents: 'none',
    animation: 'cm-name-rests 3s forwards',
  },
  '@keyframes cm-name-rests': { '70%': { opacity: '1' }, '100%': { opacity: '0' } },
});
