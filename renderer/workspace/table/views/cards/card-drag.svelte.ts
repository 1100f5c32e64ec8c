/**
 * Drags a card (`data-card`) to a place (`data-place`). It uses pointer events, because HTML drag and drop does not work
 * with touch in every browser. A finger must rest on the card first, so that a swipe still scrolls.
 *
 * The grid drags its rows in the same way, by their handles (`data-handle`).
 *
 * A calendar also drags a card's end (`data-card-end`), or selects a range of places. Both stay among the places with
 * the same `data-range`, so hours and days do not mix.
 */

const MOVABLE = '[data-card], [data-handle]';
const START_PX = 6;
const HOLD_MS = 300;
/** Within this distance of its edge, a scrollable element scrolls towards the pointer. */
const EDGE_PX = 40;
const SCROLL_PX = 12;

export interface Dragged {
  readonly kind: 'move' | 'resize' | 'select';
  /** The card's key; empty for `select`. */
  readonly key: string;
  /** The place where the drag began. A card may span several places. */
  readonly from: string | undefined;
  readonly x: number;
  readonly y: number;
  /** The place under the pointer. */
  readonly place: string | undefined;
}

type OnDrop = (dragged: Dragged, place: string) => void;

export class CardDrag {
  readonly #onDrop: OnDrop;
  /** Removes the listeners of the current press. */
  #press: AbortController | undefined;
  #hasDragged = false;
  dragged = $state.raw<Dragged | null>(null);

  constructor(onDrop: OnDrop) {
    this.#onDrop = onDrop;
  }

  /** A Svelte attachment for the element that contains the cards and places. */
  readonly attach = (root: HTMLElement): (() => void) => {
    const attached = new AbortController();
    const { signal } = attached;
    const preventWhileDragging = (event: Event): void => {
      if (this.dragged !== null) event.preventDefault();
    };
    root.addEventListener('pointerdown', (event) => this.#onPress(event, root), { signal });
    // A browser lets a listener prevent scrolling only if it was added before the touch began.
    root.addEventListener('touchmove', preventWhileDragging, { signal, passive: false });
    root.addEventListener('contextmenu', preventWhileDragging, { signal });
    // The click that ends a drag must not open the record. A click by keyboard has no `detail`.
    root.addEventListener('click', (event) => this.#hasDragged && event.detail > 0 && event.preventDefault(), {
      signal,
    });
    return () => {
      attached.abort();
      this.#end();
    };
  };

  #onPress(down: PointerEvent, root: HTMLElement): void {
    this.#end();
    this.#hasDragged = false;
    const kind = kindOf(down.target);
    const { card = '', handle: key = card } = closest(down.target, MOVABLE)?.dataset ?? {};
    if (kind === undefined || down.button !== 0 || !down.isPrimary) return;
    const { signal } = (this.#press = new AbortController());
    const isTouch = down.pointerType === 'touch';
    let { clientX: x, clientY: y } = down;
    const { place: from, range } = placeAt(x, y);
    const update = (): void => {
      const over = placeAt(x, y);
      const place = kind === 'move' || over.range === range ? over.place : (this.dragged?.place ?? from);
      this.dragged = { kind, key, from, x, y, place };
    };
    const onFrame = (): void => {
      if (signal.aborted) return;
      this.#hasDragged = true;
      update();
      scrollNearEdges(root, x, y);
      requestAnimationFrame(onFrame);
    };
    const onMove = (event: PointerEvent): void => {
      ({ clientX: x, clientY: y } = event);
      if (this.dragged !== null || Math.hypot(x - down.clientX, y - down.clientY) < START_PX) return;
      if (isTouch) this.#end();
      else onFrame();
    };
    const onRelease = (): void => {
      if (this.dragged !== null) update();
      const { dragged } = this;
      this.#end();
      if (dragged?.place !== undefined) this.#onDrop(dragged, dragged.place);
    };
    if (isTouch) setTimeout(onFrame, HOLD_MS);
    window.addEventListener('pointermove', onMove, { signal });
    window.addEventListener('pointerup', onRelease, { signal });
    window.addEventListener('pointercancel', () => this.#end(), { signal });
    window.addEventListener('keydown', (event: KeyboardEvent) => event.key === 'Escape' && this.#end(), { signal });
  }

  #end(): void {
    this.#press?.abort();
    this.dragged = null;
  }
}

function kindOf(target: EventTarget | null): Dragged['kind'] | undefined {
  if (closest(target, '[data-card-end]') !== null) return 'resize';
  if (closest(target, MOVABLE) !== null) return 'move';
  return closest(target, 'button, [data-range]')?.hasAttribute('data-range') === true ? 'select' : undefined;
}

/** The `data-place` and `data-range` at a point. */
function placeAt(x: number, y: number): DOMStringMap {
  const place = document.elementsFromPoint(x, y).find((element) => element.hasAttribute('data-place'));
  return place instanceof HTMLElement ? place.dataset : {};
}

function closest(target: EventTarget | null, selector: string): HTMLElement | null {
  return target instanceof Element ? target.closest<HTMLElement>(selector) : null;
}

function scrollNearEdges(root: HTMLElement, x: number, y: number): void {
  const step = (at: number, from: number, to: number): number =>
    at < from + EDGE_PX ? -SCROLL_PX : at > to - EDGE_PX ? SCROLL_PX : 0;
  for (const scroller of [root, ...root.querySelectorAll('[data-drag-scrolls]')]) {
    const direction = scroller.getAttribute('data-drag-scrolls');
    const { left, right, top, bottom } = scroller.getBoundingClientRect();
    if (direction === '') scroller.scrollBy(step(x, left, right), step(y, top, bottom));
    else if (direction === 'vertically' && left <= x && x <= right) scroller.scrollBy(0, step(y, top, bottom));
  }
}
