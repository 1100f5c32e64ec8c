/** Remembers the scroll position and selection of recently opened texts, until the window closes. */
import { ChangeSet, type EditorSelection, type Extension, type StateEffect, type Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { isTableFocused } from '../../../content/notes/table-focus.ts';
import { wordSplices } from '../../../content/text/word-splices.ts';
import { isFocusFree } from '../../../ui/keyboard/focus.ts';

const TEXTS_MAX = 50;

interface Position {
  /** The text that the offsets refer to. Somebody may change it before it is opened again. */
  readonly doc: Text;
  readonly selection: EditorSelection;
  readonly scroll: StateEffect<unknown>;
  readonly hasFocus: boolean;
}

/** Least recently used first. */
const positions = new Map<string, Position>();

export class TextPosition {
  readonly #id: () => string;
  #isRestored = false;

  /** Records the position at every change, because an editor that is being removed has no layout. */
  readonly extension: Extension = [
    EditorView.updateListener.of(({ view }) => this.#recordSoon(view)),
    EditorView.domEventObservers({ scroll: (_event, view) => this.#record(view) }),
  ];

  /** @param id Identifies the text. It changes when the text is renamed. */
  constructor(id: () => string) {
    this.#id = id;
  }

  /** Call once the editor shows its text. Only the first call has an effect. */
  restore(view: EditorView): void {
    if (this.#isRestored) return;
    this.#isRestored = true;
    const position = positions.get(this.#id());
    if (position === undefined) return;
    const { doc, selection, scroll, hasFocus } = position;
    const changes = ChangeSet.of([...wordSplices(doc.toString(), view.state.doc.toString())], doc.length);
    const effects = scroll.map(changes) ?? [];
    view.dispatch({ selection: selection.map(changes), effects });
    keepScrolled(view, effects);
    // Going back after following a link leaves the focus nowhere.
    if (hasFocus && isFocusFree()) view.focus();
  }

  #recordSoon(view: EditorView): void {
    view.requestMeasure({ key: this, read: () => this.#record(view) });
  }

  #record(view: EditorView): void {
    if (!this.#isRestored || view.scrollDOM.clientHeight === 0) return;
    const { doc, selection } = view.state;
    const id = this.#id();
    positions.delete(id);
    positions.set(id, {
      doc,
      selection,
      scroll: view.scrollSnapshot(),
      hasFocus: view.hasFocus || isTableFocused(view),
    });
    const [oldest] = positions.keys();
    if (positions.size > TEXTS_MAX && oldest !== undefined) positions.delete(oldest);
  }
}

/** Repeats a scroll whenever a picture has loaded and shifted the text, until the user acts or the text or selection changes. */
export function keepScrolled(view: EditorView, effects: StateEffect<unknown> | readonly StateEffect<unknown>[]): void {
  const { doc, selection } = view.state;
  const end = new AbortController();
  const options = { capture: true, passive: true, signal: end.signal };
  // A picture's height is known only after layout.
  const again = (): void =>
    void requestAnimationFrame(() => {
      if (view.state.doc !== doc || !view.state.selection.eq(selection)) end.abort();
      if (!end.signal.aborted) view.dispatch({ effects });
    });
  view.dom.addEventListener('load', again, options);
  for (const type of ['wheel', 'pointerdown', 'touchstart', 'keydown'])
    view.dom.addEventListener(type, () => end.abort(), options);
}
