/**
 * A phone's on-screen keyboard covers the page, and CSS cannot detect it. This module shrinks the page to the visible
 * area, so that everything can be scrolled to and the focused field stays visible.
 */

/** A smaller difference is a browser toolbar. */
const KEYBOARD_PX_MIN = 120;
/** The editor remeasures after a resize and may scroll within this time. */
const SETTLED_MS = 300;

interface Visible {
  readonly height: number;
  /** 1 unless the user has pinch-zoomed. */
  readonly scale: number;
}

/** The visible height of the page, or `null` if no keyboard is open. */
export function heightAboveKeyboard(pageHeight: number, { height, scale }: Visible): number | null {
  const isZoomed = Math.abs(scale - 1) > 0.01;
  return !isZoomed && pageHeight - height >= KEYBOARD_PX_MIN ? height : null;
}

export function followKeyboard(): void {
  const view = window.visualViewport;
  const root = document.documentElement;
  if (view === null) return;
  view.addEventListener('resize', () => {
    const height = heightAboveKeyboard(root.clientHeight, view);
    root.toggleAttribute('data-keyboard', height !== null);
    if (height === null) root.style.removeProperty('--visible-height');
    else root.style.setProperty('--visible-height', `${height}px`);
    if (height === null) return;
    requestAnimationFrame(showCursor);
    setTimeout(showCursor, SETTLED_MS);
  });
}

/** Browsers scroll the whole page to the focused field. Undo that, and scroll only the field's container. */
function showCursor(): void {
  window.scrollTo(0, 0);
  const field = document.activeElement;
  const at = field instanceof HTMLElement && field.isContentEditable ? window.getSelection()?.anchorNode : field;
  const element = at instanceof Element ? at : at?.parentElement;
  element?.scrollIntoView({ block: 'nearest' });
}
