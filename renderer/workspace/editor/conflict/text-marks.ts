/**
 * The CodeMirror extension that draws a conflict: disputed passages, and the changes that a merge would make. They are
 * decorations, so they cannot be edited, undone, found, copied or saved.
 */
import { syntaxTree } from '@codemirror/language';
import {
  ChangeSet,
  Prec,
  StateEffect,
  StateField,
  type ChangeDesc,
  type EditorState,
  type Extension,
  type Line,
  type Range,
} from '@codemirror/state';
import {
  Decoration,
  EditorView,
  keymap,
  ViewPlugin,
  WidgetType,
  type DecorationSet,
  type ViewUpdate,
} from '@codemirror/view';
import { isBlankLine } from '../../../../main/shared/merge/outline.ts';
import { visibleText } from '../../../../main/shared/visible.ts';
import { hidesMarkup, revealedRanges } from '../../../content/notes/hides-markup.ts';
import { remeasure } from '../../../content/notes/remeasure.ts';
import { CELL_SCOPE } from '../../../content/notes/table-cell.ts';
import { focusSelection, tablesOf } from '../../../content/notes/table-focus.ts';
import { shownSplices } from '../../../content/text/line-endings.ts';
import { holdScrollAnchor } from '../text/scroll-anchor.ts';
import type { Edit, MarkedText, TextMark } from './marks.ts';
import type { MarkParts } from './markup.ts';

export interface TextMarksPorts {
  /** Renders a `ConflictMark`, and returns the function that removes it. */
  readonly draw: (target: HTMLElement, parts: MarkParts) => () => void;
  readonly open: (id: string, takesFocus: boolean) => void;
  /** @returns whether a question was open. */
  readonly close: () => boolean;
}

interface Drawn {
  readonly marks: readonly TextMark[];
  readonly decorations: DecorationSet;
}

const COMPOSITION_POLL_MS = 200;
const MARGIN_PX = 96;
const REMOVED_LINE = Decoration.line({ class: 'cm-removed-line' });
const setMarks = StateEffect.define<readonly TextMark[]>();

export class TextMarks {
  readonly extension: Extension;
  readonly #ports: TextMarksPorts;
  readonly #field: StateField<Drawn>;
  #view: EditorView | undefined;
  #marked: MarkedText = { text: '', marks: [] };
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(ports: TextMarksPorts) {
    this.#ports = ports;
    this.#field = marksField(ports.draw);
    const scope = ['editor', CELL_SCOPE].join(' ');
    this.extension = [
      this.#field,
      theme,
      ViewPlugin.define((view) => this.#attach(view)),
      EditorView.updateListener.of((update) => this.#onUpdate(update)),
      keymap.of([{ key: 'Alt-Enter', run: (view) => this.#openAtCursor(view), scope }]),
      EditorView.domEventObservers({ keydown: ({ key }) => void (key.startsWith('Arrow') && ports.close()) }),
      Prec.high(keymap.of([{ key: 'Escape', run: ports.close }])),
    ];
  }

  show(marked: MarkedText): void {
    this.#marked = marked;
    this.#drawAfter(0);
  }

  /** Scrolls a mark towards the top, which leaves room for its question. */
  reveal(id: string): void {
    const mark = this.#view?.state.field(this.#field).marks.find((one) => one.id === id);
    if (mark === undefined) return;
    const at = Math.max(mark.from, mark.to - 1);
    this.#view?.dispatch({ effects: EditorView.scrollIntoView(at, { y: 'start', yMargin: MARGIN_PX }) });
  }

  /** @returns false if no text is on screen. */
  focus(): boolean {
    if (this.#view !== undefined) focusSelection(this.#view);
    return this.#view !== undefined;
  }

  #attach(view: EditorView): { destroy: () => void } {
    this.#view = view;
    this.#drawAfter(0);
    const listeners = new AbortController();
    // CodeMirror's event handlers ignore table cells.
    view.contentDOM.addEventListener('click', (event) => this.#onClick(view, event), { signal: listeners.signal });
    return {
      destroy: () => {
        listeners.abort();
        if (this.#view === view) this.#view = undefined;
      },
    };
  }

  /** A click in the text leaves the cursor there, so that the user can also type. */
  #onClick(view: EditorView, { target, defaultPrevented }: MouseEvent): void {
    if (defaultPrevented || !(target instanceof Element) || target.closest('button') !== null) return;
    const id = target.closest<HTMLElement>('[data-mark]')?.dataset['mark'];
    const isDrawn = target.closest('.cm-conflict-part') !== null;
    if (id !== undefined && (isDrawn || view.state.selection.main.empty)) this.#ports.open(id, isDrawn);
  }

  #openAtCursor({ state }: EditorView): boolean {
    const line = state.doc.lineAt(state.selection.main.head);
    const { marks } = state.field(this.#field);
    const mark =
      marks.find(({ from, to }) => from <= line.to && to > line.from) ??
      marks.find(({ from, to }) => from === to && from >= line.from && from <= line.to + 1);
    if (mark !== undefined) this.#ports.open(mark.id, true);
    return mark !== undefined;
  }

  #onUpdate({ view, state, startState, transactions, viewportChanged }: ViewUpdate): void {
    if (transactions.some((one) => one.isUserEvent('input') || one.isUserEvent('delete'))) this.#ports.close();
    const drawn = state.field(this.#field);
    if (viewportChanged || drawn !== startState.field(this.#field, false)) markRows(view, drawn.marks);
  }

  /** An editor takes no transaction during its update, and a redrawn line would end a composition. */
  #drawAfter(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const view = this.#view;
      if (view === undefined) return;
      if (view.composing) return this.#drawAfter(COMPOSITION_POLL_MS);
      const { text, marks } = this.#marked;
      const typed = marks.length === 0 ? [] : shownSplices(text, view.state.doc.toString());
      holdScrollAnchor(view);
      view.dispatch({ effects: setMarks.of(mapped(marks, ChangeSet.of(typed, text.length))) });
      remeasure(view);
    }, delayMs);
  }
}

function marksField(draw: TextMarksPorts['draw']): StateField<Drawn> {
  return StateField.define<Drawn>({
    create: () => ({ marks: [], decorations: Decoration.none }),
    update(drawn, { effects, changes, state, startState, docChanged, reconfigured }) {
      const given = effects.findLast((effect) => effect.is(setMarks))?.value;
      const isStale = docChanged || reconfigured || syntaxTree(state) !== syntaxTree(startState);
      if (given === undefined && (drawn.marks.length === 0 || !isStale)) return drawn;
      const marks = given ?? mapped(drawn.marks, changes);
      const ranges = marks.flatMap((mark) => decorationsOf(state, mark, draw));
      return { marks, decorations: Decoration.set(ranges, true) };
    },
    provide: (field) => [
      EditorView.decorations.from(field, ({ decorations }) => decorations),
      revealedRanges.computeN([field], (state) =>
        state.field(field).marks.flatMap(({ from, to, edits }) => [{ from, to, isInline: false }, ...edits]),
      ),
    ],
  });
}

/** Text that is typed at the edge of a range stays outside it. */
function mapped(marks: readonly TextMark[], changes: ChangeDesc): readonly TextMark[] {
  const move = <T extends Pick<Edit, 'from' | 'to'>>(range: T): T => {
    const to = changes.mapPos(range.to, -1);
    return { ...range, from: Math.min(changes.mapPos(range.from, 1), to), to };
  };
  return marks.map((mark) => ({ ...move(mark), edits: mark.edits.map(move) }));
}

function decorationsOf(state: EditorState, mark: TextMark, draw: TextMarksPorts['draw']): readonly Range<Decoration>[] {
  const { id, edits } = mark;
  const isMarkdown = state.facet(hidesMarkup);
  const block = (at: number, parts: MarkParts): Range<Decoration> => {
    const line = state.doc.lineAt(at);
    const isAbove = at === line.from;
    const widget = new MarkWidget(parts, true, draw);
    return Decoration.widget({ widget, block: true, side: isAbove ? -1 : 1 }).range(isAbove ? at : line.to);
  };
  const attributes = { 'data-mark': id };
  const lines = linesIn(state, mark);
  const look = mark.state === 'conflict' ? { attributes } : {};
  const ranges = lines.map(({ from }) => Decoration.line({ class: `cm-${mark.state}`, ...look }).range(from));

  const tableEnd = isMarkdown ? tableEndAt(state, mark) : undefined;
  // A table's widget hides the decorations in its text, so the changed rows are drawn below it.
  if (tableEnd !== undefined) {
    const against = state.sliceDoc(mark.from, mark.to);
    const text = edits.reduceRight(
      (result, { from, to, insert }) => result.slice(0, from - mark.from) + insert + result.slice(to - mark.from),
      against,
    );
    return [...ranges, block(tableEnd, { id, ...(edits.length > 0 && { lines: { text, against, isMarkdown } }) })];
  }

  const lastLine = lines.findLast(({ text }) => !isBlankLine(text));
  const lastBlock = edits.findLast(({ isInline, insert }) => !isInline && !isBlankLine(insert));
  const endsInBlock = lastBlock !== undefined && lastBlock.to >= (lastLine?.to ?? 0);
  for (const edit of edits) {
    const { from, to, insert, isInline } = edit;
    // With its last line break, the deletion would enclose the button.
    const end = from + state.sliceDoc(from, to).replace(/\n+$/, '').length;
    if (from < end) ranges.push(Decoration.mark({ tagName: 'del', class: 'cm-removed', attributes }).range(from, end));
    // A line that is drawn as a picture or a rule has no text to strike out.
    if (!isInline) for (const line of linesIn(state, { from, to: end })) ranges.push(REMOVED_LINE.range(line.from));
    if (isInline && insert !== '') {
      ranges.push(Decoration.widget({ widget: new WordsWidget(id, insert), side: 1 }).range(to));
    } else if (!isBlankLine(insert)) {
      const hidesButton = !endsInBlock || edit !== lastBlock;
      ranges.push(block(to, { id, lines: { text: insert, against: '', isMarkdown }, hidesButton }));
    }
  }
  if (endsInBlock) return ranges;
  if (lastLine === undefined) return [...ranges, block(mark.from, { id })];
  return [...ranges, Decoration.widget({ widget: new MarkWidget({ id }, false, draw), side: 2 }).range(lastLine.to)];
}

function linesIn({ doc }: EditorState, { from, to }: Pick<Edit, 'from' | 'to'>): readonly Line[] {
  if (from === to) return [];
  const [first, last] = [doc.lineAt(from).number, doc.lineAt(to - 1).number];
  return Array.from({ length: last - first + 1 }, (_, index) => doc.line(first + index));
}

/** If a mark lies in a table or includes one: the end of that table, or of the mark's last line if that is later. */
function tableEndAt(state: EditorState, { from, to }: TextMark): number | undefined {
  let end: number | undefined;
  syntaxTree(state).iterate({
    from,
    to,
    enter(node) {
      if (node.name === 'Table' && node.from < to && from < node.to) end = Math.max(node.to, to - 1);
      return node.name === 'Document';
    },
  });
  return end;
}

function markRows(view: EditorView, marks: readonly TextMark[]): void {
  const { doc } = view.state;
  for (const table of tablesOf(view)) {
    const header = doc.lineAt(table.from).number;
    for (const [index, row] of table.root.querySelectorAll('tr').entries()) {
      // The delimiter line is no row.
      const line = doc.line(Math.min(doc.lines, header + index + Math.min(index, 1)));
      const mark = marks.find(({ from, to }) => from <= line.to && to > line.from);
      if (mark === undefined) delete row.dataset['markRow'];
      else row.dataset['markRow'] = mark.id;
      if (mark?.state === 'conflict') row.dataset['mark'] = mark.id;
      else delete row.dataset['mark'];
    }
  }
}

/** Words that a merge would insert into a line. */
class WordsWidget extends WidgetType {
  readonly #id: string;
  readonly #words: string;

  constructor(id: string, words: string) {
    super();
    this.#id = id;
    this.#words = words;
  }

  override eq(other: WordsWidget): boolean {
    return this.#id === other.#id && this.#words === other.#words;
  }

  override toDOM(): HTMLElement {
    const words = document.createElement('ins');
    words.className = 'cm-conflict-part cm-added';
    words.dataset['mark'] = this.#id;
    words.textContent = visibleText(this.#words);
    return words;
  }
}

/** CodeMirror keeps an element when it replaces its widget with an equal one. */
const removers = new WeakMap<HTMLElement, () => void>();

class MarkWidget extends WidgetType {
  readonly #parts: MarkParts;
  readonly #isBlock: boolean;
  readonly #draw: TextMarksPorts['draw'];

  constructor(parts: MarkParts, isBlock: boolean, draw: TextMarksPorts['draw']) {
    super();
    this.#parts = parts;
    this.#isBlock = isBlock;
    this.#draw = draw;
  }

  override eq(other: MarkWidget): boolean {
    return this.#isBlock === other.#isBlock && JSON.stringify(this.#parts) === JSON.stringify(other.#parts);
  }

  override toDOM(view: EditorView): HTMLElement {
    const frame = document.createElement(this.#isBlock ? 'div' : 'span');
    frame.className = 'cm-conflict-part';
    frame.dataset['mark'] = this.#parts.id;
    // The height changes when a picture loads.
    frame.addEventListener('load', () => remeasure(view), { capture: true });
    removers.set(frame, this.#draw(frame, this.#parts));
    return frame;
  }

  override destroy(frame: HTMLElement): void {
    removers.get(frame)?.();
  }
}

/** A tint with a bar in the margin, which moves no text. It is raised, because a line's spacing is below it. */
function tint(ground: string, ink: string): Record<string, string> {
  return { borderImage: `linear-gradient(90deg, ${ink} 3px, ${ground} 3px) 0 fill / 0 0 4px / 4px 10px 0` };
}

const theme = EditorView.theme({
  '.cm-line.cm-conflict': tint('color-mix(in oklab, var(--conflict) 12%, transparent)', 'var(--conflict)'),
  '.cm-line.cm-removed-line': tint('transparent', 'var(--danger)'),
  '.cm-removed-line :is(.cm-tag, .note-property-name)': { textDecoration: 'line-through' },
  '.cm-removed-line .note-picture img': { opacity: '0.5', outline: '3px dashed var(--danger)' },
  '.cm-line.cm-resolved, .cm-line.cm-overruled': tint('transparent', 'var(--accent)'),
  'tr[data-mark-row]': { background: 'var(--bg-sunken)' },
  'tr[data-mark-row][data-mark]': { background: 'var(--conflict-soft)' },
  '.cm-removed, .cm-added': { borderRadius: 'var(--radius-s)', color: 'var(--text)' },
  '.cm-removed': { background: 'var(--removed-soft)', textDecoration: 'line-through var(--text-muted)' },
  '.cm-added': { background: 'var(--added-soft)', textDecoration: 'underline dotted', textUnderlineOffset: '0.2em' },
  '.cm-removed + .cm-added, .cm-removed + .cm-widgetBuffer + .cm-added': { marginInlineStart: '0.2em' },
  '.cm-conflict-part': { cursor: 'pointer', textIndent: '0', userSelect: 'none' },
  'div.cm-conflict-part': { paddingBottom: '0.375rem', whiteSpace: 'normal' },
  '.note-rule span.cm-conflict-part': { position: 'relative', zIndex: '1', background: 'var(--bg)' },
  'span.cm-conflict-part': { marginInlineStart: 'var(--space-2)', whiteSpace: 'normal' },
});
