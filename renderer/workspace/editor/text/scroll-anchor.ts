/**
 * Keeps the line that the user writes or reads in its place on the screen during teammates' edits. CodeMirror's own
 * anchoring ignores the cursor and the title above the text, and scrolls an outer container only while it has the focus.
 */
import { MapMode, Transaction, type Text } from '@codemirror/state';
import { ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view';
import { fromCell } from '../../../content/notes/table-dom.ts';
import { tablesOf } from '../../../content/notes/table-focus.ts';

/** Scrolling renders lines whose heights were estimated, which can move the anchor again. */
const CORRECTIONS_MAX = 4;

interface Anchor {
  /** An offset in the text, or a focused field such as a table cell. */
  readonly target: number | Element;
  readonly top: number;
  readonly scroller: Element;
}

export const scrollAnchor = ViewPlugin.fromClass(
  class {
    anchor: Anchor | undefined;
    /** Browsers scroll by whole pixels, and the fractions would add up. */
    remainder = 0;

    hold(view: EditorView): void {
      if (this.anchor !== undefined) return;
      this.anchor = chooseAnchor(view);
      // A save changes the text and then removes its marks. Measure after both.
      queueMicrotask(() => this.restore(view));
    }

    update({ transactions, changes, startState }: ViewUpdate): void {
      if (transactions.some(isNavigation)) this.anchor = undefined;
      if (typeof this.anchor?.target !== 'number') return;
      const target = changes.mapPos(this.anchor.target, sideAt(startState.doc, this.anchor.target), MapMode.TrackDel);
      this.anchor = target === null ? undefined : { ...this.anchor, target };
    }

    restore(view: EditorView): void {
      if (this.anchor === undefined) return;
      const { target, top, scroller } = this.anchor;
      this.anchor = undefined;
      if (!(typeof target === 'number' ? view.dom : target).isConnected) return;
      const wanted = top - this.remainder;
      let shift = topOf(view, target) - wanted;
      for (let count = 0; count < CORRECTIONS_MAX && Math.abs(shift) >= 1; count += 1) {
        scroller.scrollTop += Math.round(shift);
        view.requestMeasure();
        shift = topOf(view, target) - wanted;
      }
      this.remainder = Math.abs(shift) < 1 ? shift : 0;
    }
  },
);

/** Call before dispatching a teammate's changes or marks. */
export function holdScrollAnchor(view: EditorView): void {
  if (view.state.doc.length > 0) view.plugin(scrollAnchor)?.hold(view);
}

/** The side that an offset sticks to: it stays in its line when a line is inserted directly above. */
export function sideAt(doc: Text, at: number): 1 | -1 {
  return at < doc.length && at === doc.lineAt(at).from ? 1 : -1;
}

function isNavigation(transaction: Transaction): boolean {
  const follows = transaction.annotation(Transaction.remote) ?? transaction.annotation(fromCell) ?? false;
  return transaction.selection !== undefined && !follows;
}

/** The cursor if it is on screen, or else the line in the middle. A reader at the very top stays there. */
function chooseAnchor(view: EditorView): Anchor | undefined {
  const scroller = scrollerOf(view);
  if (scroller === null) return undefined;
  const screen = scroller.getBoundingClientRect();
  const cursor = cursorIn(view, scroller);
  if (cursor !== undefined) {
    const top = topOf(view, cursor);
    if (top > screen.top - view.defaultLineHeight && top < screen.bottom) return { target: cursor, top, scroller };
  }
  const middle = (screen.top + screen.bottom) / 2;
  if (scroller.scrollTop === 0 || view.documentTop > middle) return undefined;
  const { from } = view.lineBlockAtHeight(middle - view.documentTop);
  const table = tablesOf(view).find((one) => one.from === from);
  const target = from + (table?.rowOffsetAt(middle) ?? 0);
  return { target, top: topOf(view, target), scroller };
}

function cursorIn(view: EditorView, scroller: Element): Anchor['target'] | undefined {
  const { activeElement } = document;
  if (activeElement === view.contentDOM) return view.state.selection.main.head;
  return activeElement?.matches('input, textarea') && scroller.contains(activeElement) ? activeElement : undefined;
}

/** A note scrolls by itself, and a record's body with its page. */
function scrollerOf({ scrollDOM }: EditorView): Element | null {
  for (let element: Element | null = scrollDOM; element !== null; element = element.parentElement)
    if (element.scrollHeight > element.clientHeight && /auto|scroll/.test(getComputedStyle(element).overflowY))
      return element;
  return null;
}

function topOf(view: EditorView, target: Anchor['target']): number {
  const at = typeof target === 'number' ? target : view.viewport.from;
  // This also runs CodeMirror's pending measurement, which may scroll.
  const coords = view.coordsAtPos(at, sideAt(view.state.doc, at));
  if (typeof target !== 'number') return target.getBoundingClientRect().top;
  return coords?.top ?? view.documentTop + view.lineBlockAt(at).top;
}
