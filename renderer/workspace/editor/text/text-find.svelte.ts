/**
 * Find and replace in the open text. CodeMirror searches and highlights, and `FindBar` is the user interface. The query
 * is kept when the bar closes.
 */
import {
  closeSearchPanel,
  findNext,
  findPrevious,
  openSearchPanel,
  replaceNext,
  search,
  SearchQuery,
  searchPanelOpen,
  setSearchQuery,
} from '@codemirror/search';
import { Prec, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, keymap, runScopeHandlers, type Panel, type ViewUpdate } from '@codemirror/view';
import { findPattern, replacementOf } from '../../../content/text/find-pattern.ts';
import { hiddenRanges } from '../../../content/notes/hidden-ranges.ts';
import type { Place } from '../../../../main/shared/links/scan.ts';

export interface FindQuery {
  readonly text: string;
  readonly replacement: string;
  /** Match case, accents and punctuation exactly. */
  readonly isExact: boolean;
  readonly isWhole: boolean;
}

/** Limit on counted matches, because they are recounted at every keystroke. */
export const MATCHES_MAX = 1_000;
/** A longer selection is not used as the query. */
const SELECTED_CHARS_MAX = 100;
// eslint-disable-next-line ringleaf/no-bare-text -- CodeMirror's names of keymap scopes.
const KEY_SCOPES = 'editor search-panel';

/** Mounts the find bar. @returns a function that unmounts it. */
export type ShowBar = (target: HTMLElement, find: TextFind) => () => void;

export class TextFind {
  readonly extension: Extension;
  readonly #showBar: ShowBar;
  #view: EditorView | undefined;
  query = $state.raw<FindQuery>({ text: '', replacement: '', isExact: false, isWhole: false });
  #matches = $state.raw<readonly Place[]>([]);
  #selected = $state.raw<Place>({ from: -1, to: -1 });
  isReadOnly = $state(false);
  /** How many matches the last "Replace all" replaced and skipped. Reset by the next change. */
  replaced = $state(0);
  skipped = $state(0);

  constructor(showBar: ShowBar) {
    this.#showBar = showBar;
    const next = {
      run: this.#orOpen(findNext),
      shift: this.#orOpen(findPrevious),
      scope: KEY_SCOPES,
      preventDefault: true,
    };
    this.extension = [
      search({
        top: true,
        literal: true,
        createPanel: (view) => this.#panel(view),
        scrollToMatch: (place) => EditorView.scrollIntoView(place, { y: 'center' }),
      }),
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
    if (this.#view !== undefined) (isBack ? findPrevious : findNext)(this.#view);
  }

  replace(): void {
    if (this.#view !== undefined) replaceSelected(this.#view);
  }

  replaceAll(): void {
    if (this.#view === undefined || this.#view.state.readOnly) return;
    const { places, left } = matchesToReplace(this.#view.state, this.query);
    if (places.length > 0)
      this.#view.dispatch({
        changes: places.map(({ from, to }) => ({ from, to, insert: this.query.replacement })),
        userEvent: 'input.replace.all',
      });
    [this.replaced, this.skipped] = [places.length, left];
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

  #orOpen(command: (view: EditorView) => boolean): (view: EditorView) => boolean {
    return (view) => (searchPanelOpen(view.state) && this.query.text !== '' ? command(view) : this.open(view));
  }

  #setQuery(view: EditorView, change: Partial<FindQuery>): void {
    this.query = { ...this.query, ...change };
    const query = queryOf(this.query);
    view.dispatch({ effects: setSearchQuery.of(query) });
    if (!query.valid || this.number > 0 || change.replacement !== undefined) return;
    const { state } = view;
    const { from } = state.selection.main;
    const after = query.getCursor(state, from).next();
    const place = after.done === true ? query.getCursor(state).next() : after;
    if (place.done === true) return;
    view.dispatch({
      selection: { anchor: place.value.from, head: place.value.to },
      effects: EditorView.scrollIntoView(place.value.from, { y: 'center' }),
      userEvent: 'select.search',
    });
  }

  #panel(view: EditorView): Panel {
    const dom = document.createElement('div');
    this.#view = view;
    const destroy = this.#showBar(dom, this);
    this.#recount(view.state);
    return { dom, top: true, update: (update) => this.#follow(update), destroy };
  }

  #follow({ state, docChanged, selectionSet, transactions }: ViewUpdate): void {
    const isSought = transactions.some(({ effects }) => effects.some((effect) => effect.is(setSearchQuery)));
    if (docChanged || isSought || state.readOnly !== this.isReadOnly) this.#recount(state);
    else if (selectionSet) this.#selected = state.selection.main;
  }

  #recount(state: EditorState): void {
    this.#matches = matchesIn(state, this.query, MATCHES_MAX);
    this.#selected = state.selection.main;
    this.isReadOnly = state.readOnly;
    [this.replaced, this.skipped] = [0, 0];
  }
}

/** Replaces the selected match unless it is hidden markup, then moves to the next match. */
export function replaceSelected(view: EditorView): boolean {
  return (isVisibleIn(view.state)(view.state.selection.main) ? replaceNext : findNext)(view);
}

function isVisibleIn(state: EditorState): (place: Place) => boolean {
  const unseen = state.facet(hiddenRanges).flatMap((placesOf) => placesOf(state.doc.toString()));
  return ({ from, to }) => !unseen.some((place) => from < place.to && place.from < to);
}

/**
 * Chooses the matches for "Replace all": the visible ones that are spelt like the query, ignoring case. A search for
 * `schon` also finds `schön`, which must not be replaced. If no match is spelt like the query, all visible ones are
 * chosen.
 */
export function matchesToReplace(
  state: EditorState,
  sought: FindQuery,
): { readonly places: readonly Place[]; readonly left: number } {
  const found = matchesIn(state, sought, state.doc.length + 1);
  const read = found.length === 0 ? [] : found.filter(isVisibleIn(state));
  const plain = (text: string): string => text.normalize('NFC').toLowerCase();
  const typed = plain(sought.text);
  const spelt = read.filter(({ from, to }) => plain(state.sliceDoc(from, to)) === typed);
  const places = spelt.length === 0 ? read : spelt;
  return { places, left: found.length - places.length };
}

export function firstMatchOf(state: EditorState, words: string): Place | undefined {
  // Vowel signs are combining marks and belong to the word.
  const single = words.match(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu) ?? [];
  // The whole text goes first, so that `e-mail` does not select the first `e`.
  for (const word of single.length > 1 ? [words, ...single] : single) {
    const found = queryOf({ text: word, replacement: '', isExact: false, isWhole: false }).getCursor(state).next();
    if (found.done === false) return found.value;
  }
  return undefined;
}

function queryOf({ text, replacement, isExact, isWhole }: FindQuery): SearchQuery {
  return new SearchQuery({
    search: findPattern(text, { isExact }),
    replace: replacementOf(replacement),
    regexp: true,
    literal: true,
    caseSensitive: isExact,
    wholeWord: isWhole,
  });
}

function matchesIn(state: EditorState, sought: FindQuery, max: number): readonly Place[] {
  const query = queryOf(sought);
  if (!query.valid) return [];
  const cursor = query.getCursor(state);
  const places: Place[] = [];
  for (let next = cursor.next(); next.done !== true && places.length < max; next = cursor.next())
    places.push({ from: next.value.from, to: next.value.to });
  return places;
}

function selectedText({ selection: { main }, doc }: EditorState): string {
  const picked = main.empty || main.to - main.from > SELECTED_CHARS_MAX ? '' : doc.sliceString(main.from, main.to);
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
