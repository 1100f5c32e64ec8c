/** Find and replace in the open text. `FindBar` is the user interface. The query is kept when the bar closes. */
import { closeSearchPanel, openSearchPanel, search, searchPanelOpen } from '@codemirror/search';
import { Prec, StateEffect, StateField, type ChangeSpec, type EditorState, type Extension } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  keymap,
  runScopeHandlers,
  type DecorationSet,
  type Panel,
  type ViewUpdate,
} from '@codemirror/view';
import type { Span } from '../../../../main/shared/span.ts';
import { hidesMarkup } from '../../../content/notes/hides-markup.ts';
import {
  matchAfter,
  matchBefore,
  matchesIn,
  replacementsOf,
  replacementsOfAll,
  shownTextIn,
  type FindQuery,
} from './text-matches.ts';

/** Limit on counted matches, because they are recounted at every keystroke. */
export const MATCHES_MAX = 1_000;
/** A longer selection is not used as the query. */
const SELECTED_CHARS_MAX = 100;
// eslint-disable-next-line ringleaf/no-bare-text -- CodeMirror's names of keymap scopes.
const KEY_SCOPES = 'editor search-panel';

const NO_QUERY: FindQuery = { text: '', replacement: '', isExact: false, isWhole: false };
const MATCH = Decoration.mark({ class: 'cm-searchMatch' });
const SELECTED_MATCH = Decoration.mark({ class: 'cm-searchMatch cm-searchMatch-selected' });

const setQuery = StateEffect.define<FindQuery>();
const sought = StateField.define<FindQuery>({
  create: () => NO_QUERY,
  update: (query, { effects }) => effects.find((effect) => effect.is(setQuery))?.value ?? query,
});

/** Mounts the find bar. @returns a function that unmounts it. */
export type ShowBar = (target: HTMLElement, find: TextFind) => () => void;

export class TextFind {
  readonly extension: Extension;
  readonly #showBar: ShowBar;
  #view: EditorView | undefined;
  query = $state.raw(NO_QUERY);
  #matches = $state.raw<readonly Span[]>([]);
  #selected = $state.raw<Span>({ from: -1, to: -1 });
  isReadOnly = $state(false);
  /** How many matches the last "Replace all" replaced and skipped. Reset by the next change. */
  replaced = $state(0);
  skipped = $state(0);

  constructor(showBar: ShowBar) {
    this.#showBar = showBar;
    const next = { run: this.#orOpen(false), shift: this.#orOpen(true), scope: KEY_SCOPES, preventDefault: true };
    this.extension = [
      // CodeMirror would search the stored text, so it only provides the panel.
      search({ top: true, createPanel: (view) => this.#panel(view) }),
      sought,
      EditorView.decorations.of(highlights),
      Prec.high(
        keymap.of([
          { key: 'Mod-f', run: (view) => this.open(view), scope: KEY_SCOPES },
          { key: 'F3', ...next },
          { key: 'Mod-g', ...next },
          { key: 'Escape', run: closeSearchPanel, scope: KEY_SCOPES },
        ]),
      ),
      theme,
    ];
  }

  get count(): number {
    return this.#matches.length;
  }

  /** The 1-based index of the selected match, or 0 if none is selected. */
  get number(): number {
    const { from, to } = this.#selected;
    return this.#matches.findIndex((place) => place.from === from && place.to === to) + 1;
  }

  open(view: EditorView): boolean {
    const picked = selectedText(view.state);
    openSearchPanel(view);
    this.#setQuery(view, picked === '' ? {} : { text: picked });
    const field = view.dom.querySelector<HTMLInputElement>('[main-field]');
    field?.focus();
    field?.select();
    return true;
  }

  setQuery(change: Partial<FindQuery>): void {
    if (this.#view !== undefined) this.#setQuery(this.#view, change);
  }

  next(isBack = false): void {
    if (this.#view !== undefined) selectNext(this.#view, this.query, isBack);
  }

  replace(): void {
    if (this.#view !== undefined) replaceSelected(this.#view, this.query);
  }

  replaceAll(): void {
    if (this.#view === undefined || this.#view.state.readOnly) return;
    const { changes, left } = replacementsOfAll(this.#view.state, this.query);
    if (changes.length > 0) this.#view.dispatch({ changes, userEvent: 'input.replace.all' });
    [this.replaced, this.skipped] = [changes.length, left];
  }

  close(): void {
    if (this.#view !== undefined) closeSearchPanel(this.#view);
  }

  /** Runs the editor's shortcuts for a key pressed in the bar. */
  handleKey(event: KeyboardEvent): boolean {
    if (this.#view === undefined) return false;
    // An input has its own undo history.
    const isTurn = !(event.target instanceof HTMLInputElement) && runScopeHandlers(this.#view, event, 'editor');
    return isTurn || runScopeHandlers(this.#view, event, 'search-panel');
  }

  #orOpen(isBack: boolean): (view: EditorView) => boolean {
    return (view) =>
      searchPanelOpen(view.state) && this.query.text !== '' ? selectNext(view, this.query, isBack) : this.open(view);
  }

  #setQuery(view: EditorView, change: Partial<FindQuery>): void {
    this.query = { ...this.query, ...change };
    view.dispatch({ effects: setQuery.of(this.query) });
    if (this.number > 0 || change.replacement !== undefined) return;
    select(view, matchAfter(view.state, this.query, view.state.selection.main.from));
  }

  #panel(view: EditorView): Panel {
    const dom = document.createElement('div');
    this.#view = view;
    const destroy = this.#showBar(dom, this);
    this.#recount(view.state);
    return { dom, top: true, update: (update) => this.#follow(update), destroy };
  }

  #follow({ state, startState, docChanged, selectionSet }: ViewUpdate): void {
    const isSought =
      state.field(sought) !== startState.field(sought) || state.facet(hidesMarkup) !== startState.facet(hidesMarkup);
    if (docChanged || isSought || state.readOnly !== this.isReadOnly) this.#recount(state);
    else if (selectionSet) this.#selected = state.selection.main;
  }

  #recount(state: EditorState): void {
    const matches: Span[] = [];
    for (const match of matchesIn(state, this.query)) if (matches.push(match) === MATCHES_MAX) break;
    this.#matches = matches;
    this.#selected = state.selection.main;
    this.isReadOnly = state.readOnly;
    [this.replaced, this.skipped] = [0, 0];
  }
}

function select(view: EditorView, match: Span | undefined): boolean {
  if (match === undefined) return false;
  view.dispatch({
    selection: { anchor: match.from, head: match.to },
    effects: EditorView.scrollIntoView(match.from, { y: 'center' }),
    userEvent: 'select.search',
  });
  return true;
}

function selectNext(view: EditorView, query: FindQuery, isBack: boolean): boolean {
  const { from, to } = view.state.selection.main;
  return select(view, isBack ? matchBefore(view.state, query, from) : matchAfter(view.state, query, to));
}

/** Replaces the selected match if it can be replaced, then moves to the next match. */
export function replaceSelected(view: EditorView, query: FindQuery): void {
  const { state } = view;
  const { from, to } = state.selection.main;
  const [match] = matchesIn(state, query, from);
  const isSelected = !state.readOnly && match?.from === from && match.to === to;
  const [replacement] = isSelected ? replacementsOf(state, [match], query.replacement) : [];
  if (replacement !== undefined) replaceAndMoveBehind(view, replacement.changes, to);
  selectNext(view, query, false);
}

function replaceAndMoveBehind(view: EditorView, spec: ChangeSpec, end: number): void {
  const changes = view.state.changes(spec);
  view.dispatch({ changes, selection: { anchor: changes.mapPos(end, 1) }, userEvent: 'input.replace' });
}

function highlights({ state, viewport }: EditorView): DecorationSet {
  if (!searchPanelOpen(state)) return Decoration.none;
  const { main } = state.selection;
  const marks = [];
  for (const { from, to } of matchesIn(state, state.field(sought), viewport.from)) {
    if (from > viewport.to) break;
    marks.push((from === main.from && to === main.to ? SELECTED_MATCH : MATCH).range(from, to));
  }
  return Decoration.set(marks);
}

function selectedText(state: EditorState): string {
  const { main } = state.selection;
  const picked = main.empty || main.to - main.from > SELECTED_CHARS_MAX ? '' : shownTextIn(state, main);
  return picked.includes('\n') ? '' : picked;
}

const theme = EditorView.theme({
  '.cm-panels, .cm-panels-top': {
    background: 'var(--surface)',
    color: 'var(--text)',
    borderBottom: '1px solid var(--line)',
  },
  '.cm-searchMatch': { background: 'var(--warn-soft)', boxShadow: 'inset 0 -2px 0 var(--warn)' },
  '.cm-searchMatch-selected': { background: 'var(--accent-soft)', boxShadow: 'inset 0 0 0 2px var(--accent)' },
});
