/** Gives the focus a new place when its element disappears. */
import { OPEN_LAYER } from '../dialogs/layers.ts';

export const LIST = '.key-list [role=listbox]';
/** Best first: the open page, the list, table or cards, and the screen's heading. */
const PLACES = ['[data-open-page]', LIST, '.records [data-card]', '.records [role=grid]', 'h1'];

let watch: AbortController | undefined;
let preferred: readonly string[] = [];
let placed: HTMLElement | undefined;

/** Whether nothing has the focus, or only the element that `recoverFocus` chose. */
export function isFocusFree(): boolean {
  return document.activeElement === document.body || document.activeElement === placed;
}

/**
 * Moves a free focus to the best visible place. Screens load and jobs end later, so it repeats this after each change
 * of the document, until the user presses a key or a pointer.
 * @param selector A place that precedes the usual ones.
 */
export function recoverFocus(selector?: string): void {
  if (selector !== undefined) preferred = [selector];
  // Waiting for the frame lets components place the focus first.
  requestAnimationFrame(place);
  if (watch !== undefined) return;
  watch = new AbortController();
  let frame = 0;
  const observer = new MutationObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(place);
  });
  observer.observe(document.body, { childList: true, subtree: true });
  const stop = (): void => {
    observer.disconnect();
    watch?.abort();
    [watch, placed, preferred] = [undefined, undefined, []];
  };
  for (const type of ['keydown', 'pointerdown', 'wheel'])
    window.addEventListener(type, stop, { capture: true, passive: true, signal: watch.signal });
}

/** Focuses the first visible element among the selectors, and returns it. */
export function focusFirstOf(...selectors: readonly string[]): HTMLElement | undefined {
  for (const selector of selectors) {
    const element = document.querySelector<HTMLElement>(selector);
    if (element === null || element.getClientRects().length === 0) continue;
    if (element.tabIndex < 0 && !element.isContentEditable) element.tabIndex = -1;
    element.focus({ preventScroll: true });
    return element;
  }
  return undefined;
}

function place(): void {
  if (watch !== undefined && isFocusFree() && document.querySelector(OPEN_LAYER) === null)
    placed = focusFirstOf(...preferred, ...PLACES);
}
