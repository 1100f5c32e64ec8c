/**
 * Drags a card (`data-card`) to a place (`data-place`). It uses pointer events, because HTML drag and drop does not work
 * with touch in every browser. A finger must rest on the card first, so that a swipe still scrolls.
 */

const START_PX = 6;
const HOLD_MS = 300;
/** Within this distance of its edge, a scrollable element scrolls towards the pointer. */
const EDGE_PX = 40;
const SCROLL_PX = 12;

export interface Dragged {
  readonly key: string;
  readonly x: number;
  readonly y: number;
  /** The place under the pointer. */
  readonly place: string | undefined;
}

/** @param from The place where the card was picked up. A card may span several places. */
type OnDrop = (key: string, place: string, from: string | undefined) => void;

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
    const key = closest(down.target, '[data-card]')?.dataset['card'];
    if (key === undefined || down.button !== 0 || !down.isPrimary) return;
    const { signal } = (this.#press = new AbortController());
    const isTouch = down.pointerType === 'touch';
    let { clientX: x, clientY: y } = down;
    const from = placeAt(x, y);
    const update = (): void => {
      this.dragged = { key, x, y, place: placeAt(x, y) };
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
      const place = this.dragged?.place;
      this.#end();
      if (place !== undefined) this.#onDrop(key, place, from);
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

function placeAt(x: number, y: number): string | undefined {
  const place = document.elementsFromPoint(x, y).find((element) => element.hasAttribute('data-place'));
  return place?.getAttribute('data-place') ?? undefined;
}

function closest(target: EventTarget | null, selector: string): HTMLElement | null {
  return target instanceof Element ? target.closest<HTMLElement>(selector) : null;
}

function scrollNearEdges(root: HTMLElement, x: number, y: number): void {
  const step = (at: number, from: number, to: number): number =>
    at < from + EDGE_PX ? -SCROLL_PX : at > to - EDGE_PX ? SCROLL_PX : 0;
  for (const scroller of root.querySelectorAll('[data-drag-scrolls]')) {
    const { left, right, top, bottom } = scroller.getBoundingClientRect();
    scroller.scrollBy(step(x, left, right), step(y, top, bottom));
  }
}
