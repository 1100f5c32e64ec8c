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
import { findPattern, replacementOf } from '../text/find-pattern.ts';
import { unseenPlaces } from '../notes/unseen-places.ts';
import type { Place } from '../../../main/shared/links/relink.ts';

export interface Sought {
  readonly words: string;
  readonly replacement: string;
  /** Match case, accents and punctuation exactly. */
  readonly isExact: boolean;
  readonly isWhole: boolean;
}

/** Matches are recounted at every keystroke, so counting stops here. */
export const PLACES_MAX = 1_000;
/** A longer selection is not used as the query. */
const PICKED_MAX = 100;
// eslint-disable-next-line ringleaf/no-bare-text -- CodeMirror's names of keymap scopes.
const KEY_SCOPES = 'editor search-panel';

/** Mounts the find bar. @returns a function that unmounts it. */
export type ShowBar = (target: HTMLElement, find: TextFind) => () => void;

export class TextFind {
  readonly extension: Extension;
  readonly #showBar: ShowBar;
  #view: EditorView | undefined;
  sought = $state.raw<Sought>({ words: '', replacement: '', isExact: false, isWhole: false });
  #places = $state.raw<readonly Place[]>([]);
  #selected = $state.raw<Place>({ from: -1, to: -1 });
  isReadOnly = $state(false);
  /** How many matches the last "Replace all" replaced and skipped. Reset by the next change. */
  replaced = $state(0);
  left = $state(0);

  constructor(showBar: ShowBar) {
    this.#showBar = showBar;
    const next = {
      run: this.#while(findNext),
      shift: this.#while(findPrevious),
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
    return this.#places.length;
  }

  /** The 1-based index of the selected match, or 0 if none is selected. */
  get number(): number {
    const { from, to } = this.#selected;
    return this.#places.findIndex((place) => place.from === from && place.to === to) + 1;
  }

  open(view: EditorView): boolean {
    const picked = pickedWords(view.state);
    openSearchPanel(view);
    this.#seek(view, picked === '' ? {} : { words: picked });
    const field = view.dom.querySelector<HTMLInputElement>('[main-field]');
    field?.focus();
    field?.select();
    return true;
  }

  seek(change: Partial<Sought>): void {
    if (this.#view !== undefined) this.#seek(this.#view, change);
  }

  next(isBack = false): void {
    if (this.#view !== undefined) (isBack ? findPrevious : findNext)(this.#view);
  }

  replace(): void {
    if (this.#view !== undefined) replaceSelected(this.#view);
  }

  replaceAll(): void {
    if (this.#view === undefined || this.#view.state.readOnly) return;
    const { places, left } = replacedIn(this.#view.state, this.sought);
    if (places.length > 0)
      this.#view.dispatch({
        changes: places.map(({ from, to }) => ({ from, to, insert: this.sought.replacement })),
        userEvent: 'input.replace.all',
      });
    [this.replaced, this.left] = [places.length, left];
  }

  close(): void {
    if (this.#view !== undefined) closeSearchPanel(this.#view);
  }

  /** Runs the editor's shortcuts for a key pressed in the bar. */
  press(event: KeyboardEvent): boolean {
    if (this.#view === undefined) return false;
    // An input has its own undo history.
    const isTurn = !(event.target instanceof HTMLInputElement) && runScopeHandlers(this.#view, event, 'editor');
    return isTurn || runScopeHandlers(this.#view, event, 'search-panel');
  }

  #while(command: (view: EditorView) => boolean): (view: EditorView) => boolean {
    return (view) => (searchPanelOpen(view.state) && this.sought.words !== '' ? command(view) : this.open(view));
  }

  #seek(view: EditorView, change: Partial<Sought>): void {
    this.sought = { ...this.sought, ...change };
    const query = queryOf(this.sought);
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
    this.#look(view.state);
    return { dom, top: true, update: (update) => this.#follow(update), destroy };
  }

  #follow({ state, docChanged, selectionSet, transactions }: ViewUpdate): void {
    const isSought = transactions.some(({ effects }) => effects.some((effect) => effect.is(setSearchQuery)));
    if (docChanged || isSought || state.readOnly !== this.isReadOnly) this.#look(state);
    else if (selectionSet) this.#selected = state.selection.main;
  }

  #look(state: EditorState): void {
    this.#places = placesIn(state, this.sought, PLACES_MAX);
    this.#selected = state.selection.main;
    this.isReadOnly = state.readOnly;
    [this.replaced, this.left] = [0, 0];
  }
}

/** Replaces the selected match unless it is hidden markup, then moves to the next match. */
export function replaceSelected(view: EditorView): boolean {
  return (isReadIn(view.state)(view.state.selection.main) ? replaceNext : findNext)(view);
}

function isReadIn(state: EditorState): (place: Place) => boolean {
  const unseen = state.facet(unseenPlaces).flatMap((placesOf) => placesOf(state.doc.toString()));
  return ({ from, to }) => !unseen.some((place) => from < place.to && place.from < to);
}

/**
 * Chooses the matches for "Replace all": the visible ones that are spelt like the query, ignoring case. A search for
 * `schon` also finds `schön`, which must not be replaced. If no match is spelt like the query, all visible ones are
 * chosen.
 */
export function replacedIn(
  state: EditorState,
  sought: Sought,
): { readonly places: readonly Place[]; readonly left: number } {
  const found = placesIn(state, sought, state.doc.length + 1);
  const read = found.length === 0 ? [] : found.filter(isReadIn(state));
  const plain = (text: string): string => text.normalize('NFC').toLowerCase();
  const typed = plain(sought.words);
  const spelt = read.filter(({ from, to }) => plain(state.sliceDoc(from, to)) === typed);
  const places = spelt.length === 0 ? read : spelt;
  return { places, left: found.length - places.length };
}

export function firstPlaceOf(state: EditorState, words: string): Place | undefined {
  // Vowel signs are combining marks and belong to the word.
  for (const [word] of words.matchAll(/[\p{L}\p{N}][\p{L}\p{N}\p{M}]*/gu)) {
    const found = queryOf({ words: word, replacement: '', isExact: false, isWhole: false }).getCursor(state).next();
    if (found.done === false) return found.value;
  }
  return undefined;
}

function queryOf({ words, replacement, isExact, isWhole }: Sought): SearchQuery {
  return new SearchQuery({
    search: findPattern(words, { isExact }),
    replace: replacementOf(replacement),
    regexp: true,
    literal: true,
    caseSensitive: isExact,
    wholeWord: isWhole,
  });
}

function placesIn(state: EditorState, sought: Sought, max: number): readonly Place[] {
  const query = queryOf(sought);
  if (!query.valid) return [];
  const cursor = query.getCursor(state);
  const places: Place[] = [];
  for (let next = cursor.next(); next.done !== true && places.length < max; next = cursor.next())
    places.push({ from: next.value.from, to: next.value.to });
  return places;
}

function pickedWords({ selection: { main }, doc }: EditorState): string {
  const picked = main.empty || main.to - main.from > PICKED_MAX ? '' : doc.sliceString(main.from, main.to);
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
