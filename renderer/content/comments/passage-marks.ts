/** The CodeMirror extension that marks the passages of open threads. It never changes the text. */
import { ensureSyntaxTree, language, syntaxTree } from '@codemirror/language';
import { StateEffect, StateField, type EditorState, type Extension } from '@codemirror/state';
import { Decoration, EditorView, keymap, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { untrack } from 'svelte';
import type { QuoteContext } from '../../../main/contract/index.ts';
import { ReadableText } from '../../../main/shared/quotes/passages.ts';
import { PARSING_MS_MAX } from '../notes/editor-syntax.ts';
import { CELL_SCOPE } from '../notes/table-cell.ts';
import { focusSelection, tablesOf } from '../notes/table-focus.ts';
import type { PassageEditor, PassageLink } from './passage-link.svelte.ts';
import {
  locateQuotes,
  passageAt,
  quotedPassages,
  setPassages,
  type Located,
  type Quote,
  type QuotedPassage,
} from './quoted-passages.ts';

/** The search reads the whole text, so it waits for a pause in typing. */
const PAUSE_MS = 400;
/** A long note is parsed in steps of this length. */
const PARSING_STEP_MS = 20;
const MARGIN_PX = 48;
/** A pointer that moves further selects text. */
const DRAG_PX = 4;
const MARK = Decoration.mark({ class: 'cm-quoted' });
const ACTIVE_MARK = Decoration.mark({ class: 'cm-quoted cm-quoted-active' });

const setActive = StateEffect.define<string | undefined>();
const activeId = StateField.define<string | undefined>({
  create: () => undefined,
  update: (id, { effects }) => effects.reduce((last, effect) => (effect.is(setActive) ? effect.value : last), id),
});

export class PassageMarks implements PassageEditor {
  readonly extension: Extension;
  readonly #link: PassageLink;
  #view: EditorView | undefined;
  #quotes: readonly Quote[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #press: { readonly x: number; readonly y: number; readonly id: string | undefined } | undefined;

  constructor(link: PassageLink) {
    this.#link = link;
    this.extension = [
      quotedPassages,
      activeId,
      decorations,
      theme,
      EditorView.scrollMargins.of(() => ({ bottom: untrack(() => link.coveredPx) })),
      ViewPlugin.define((view) => this.#attach(view)),
      EditorView.updateListener.of((update) => this.#onUpdate(update)),
      // A link or a tag at the cursor has a higher precedence.
      keymap.of([{ key: 'Alt-Enter', run: () => this.#openAtCursor(), scope: ['editor', CELL_SCOPE].join(' ') }]),
    ];
  }

  show(quotes: readonly Quote[]): void {
    if (JSON.stringify(quotes) === JSON.stringify(this.#quotes)) return;
    this.#quotes = quotes;
    this.#locateAfter(0);
  }

  activate(id: string | undefined): void {
    this.#view?.dispatch({ effects: setActive.of(id) });
  }

  selectedQuote(): string {
    const state = this.#view?.state;
    return state === undefined || state.selection.main.empty ? '' : readableOf(state).quote(state.selection.main);
  }

  selectedContext(quote: string): QuoteContext {
    const state = this.#view?.state;
    return state === undefined ? {} : readableOf(state).contextAt(quote, state.selection.main);
  }

  threadAtCursor(): string | undefined {
    const state = this.#view?.state;
    return state && passageAt(state, state.selection.main)?.id;
  }

  reveal(id: string): void {
    const [view, passage] = [this.#view, this.#passageOf(id)];
    if (view === undefined || passage === undefined) return;
    // A long passage must not scroll away from the place where it was clicked.
    const { head } = view.state.selection.main;
    const at = head >= passage.from && head <= passage.to ? head : passage.from;
    view.dispatch({ effects: EditorView.scrollIntoView(at, { yMargin: MARGIN_PX }) });
  }

  enter(id: string): void {
    const [view, passage] = [this.#view, this.#passageOf(id)];
    if (view === undefined || passage === undefined) return;
    view.dispatch({ selection: { anchor: passage.from } });
    focusSelection(view);
  }

  #passageOf(id: string): QuotedPassage | undefined {
    return this.#view?.state.field(quotedPassages).find((passage) => passage.id === id);
  }

  #attach(view: EditorView): { destroy: () => void } {
    this.#view = view;
    this.#link.editor = this;
    // CodeMirror's event handlers ignore table cells.
    view.contentDOM.addEventListener('mousedown', (event) => this.#onPress(view, event), { capture: true });
    view.contentDOM.addEventListener('mouseup', (event) => this.#onRelease(event));
    return {
      destroy: () => {
        clearTimeout(this.#timer);
        this.#view = undefined;
        if (this.#link.editor !== this) return;
        this.#link.editor = undefined;
        this.#link.found = { marked: [], ambiguous: [] };
      },
    };
  }

  /** Looks for the mark now, because the press may reveal Markdown, which moves the text and replaces its elements. */
  #onPress(view: EditorView, { target, button, detail, shiftKey, clientX: x, clientY: y }: MouseEvent): void {
    const mark = target instanceof Element ? target.closest<HTMLElement>('.cm-quoted') : null;
    const at = mark === null ? null : view.posAtCoords({ x, y });
    const id = mark?.dataset['thread'] ?? (at === null ? undefined : passageAt(view.state, { from: at, to: at })?.id);
    this.#press = button === 0 && detail <= 1 && !shiftKey ? { x, y, id } : undefined;
  }

  #onRelease({ clientX, clientY }: MouseEvent): void {
    const press = this.#press;
    this.#press = undefined;
    if (press === undefined || Math.hypot(clientX - press.x, clientY - press.y) > DRAG_PX) return;
    if (press.id === undefined) this.#link.activeId = undefined;
    else this.#link.showThread?.(press.id, false);
  }

  #openAtCursor(): boolean {
    const id = this.threadAtCursor();
    if (id !== undefined) this.#link.showThread?.(id, true);
    return id !== undefined;
  }

  #onUpdate({ view, state, startState, docChanged, transactions }: ViewUpdate): void {
    const isReparsed = isMarkdown(state) !== isMarkdown(startState);
    if (this.#quotes.length > 0 && (docChanged || isReparsed))
      this.#locateAfter(startState.doc.length === 0 ? 0 : PAUSE_MS);
    if (transactions.some((transaction) => transaction.isUserEvent('input'))) this.#link.activeId = undefined;
    const passages = state.field(quotedPassages);
    if (passages.length === 0 && startState.field(quotedPassages).length === 0) return;
    for (const table of tablesOf(view)) table.showQuoted(passages, state.field(activeId));
  }

  #locateAfter(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#locate(), delayMs);
  }

  #locate(): void {
    const view = this.#view;
    if (view === undefined) return;
    if (this.#quotes.length === 0) return this.#publish(view, { passages: [], ambiguous: [] });
    // A new mark would replace the text node, which ends a composition.
    if (view.composing) return this.#locateAfter(PAUSE_MS);
    const { state } = view;
    const tree = isMarkdown(state) ? ensureSyntaxTree(state, state.doc.length, PARSING_STEP_MS) : undefined;
    if (tree === null) return this.#locateAfter(0);
    this.#publish(view, locateQuotes(state, new ReadableText(state.doc, tree), this.#quotes));
  }

  #publish(view: EditorView, { passages, ambiguous }: Located): void {
    view.dispatch({ effects: setPassages.of(passages) });
    this.#link.found = { marked: passages.map(({ id }) => id), ambiguous };
  }
}

function readableOf(state: EditorState): ReadableText {
  if (!isMarkdown(state)) return new ReadableText(state.doc);
  return new ReadableText(state.doc, ensureSyntaxTree(state, state.doc.length, PARSING_MS_MAX) ?? syntaxTree(state));
}

function isMarkdown(state: EditorState): boolean {
  return state.facet(language)?.name === 'markdown';
}

const decorations = EditorView.decorations.compute([quotedPassages, activeId], (state) =>
  Decoration.set(
    state
      .field(quotedPassages)
      .map(({ id, from, to }) => (id === state.field(activeId) ? ACTIVE_MARK : MARK).range(from, to)),
    true,
  ),
);

/** The background is translucent, because the selection is drawn behind it. The line tells it from a highlight. */
const theme = EditorView.theme({
  '.cm-quoted': {
    background: 'color-mix(in oklab, var(--highlight) 40%, transparent)',
    borderBottom: '2px solid color-mix(in oklab, var(--highlight) 70%, var(--warn))',
  },
  '.cm-quoted.cm-quoted-active': {
    background: 'color-mix(in oklab, var(--highlight) 70%, transparent)',
    borderBottomColor: 'var(--warn)',
  },
});
