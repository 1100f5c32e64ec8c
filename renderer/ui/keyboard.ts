/**
 * The keyboard of a phone lies over the page, and no style knows of it. The page is made as high as what can be
 * seen, so that its own scrolling reaches everything, and what is written in stays in sight.
 */

/** Less is a bar of the browser. */
const KEYBOARD_PX_MIN = 120;
/** An editor measures itself anew after the page has another height, and may scroll then. */
const SETTLED_MS = 300;

interface Visible {
  readonly height: number;
  /** 1 unless somebody has zoomed in with two fingers. */
  readonly scale: number;
}

/** Height of what is left of the page; `null`: no keyboard is open. */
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

/** Browsers move the whole page towards the field: now that it fits, it goes back, and only its own part scrolls. */
function showCursor(): void {
  window.scrollTo(0, 0);
  const field = document.activeElement;
  const at = field instanceof HTMLElement && field.isContentEditable ? window.getSelection()?.anchorNode : field;
  const element = at instanceof Element ? at : at?.parentElement;
  element?.scrollIntoView({ block: 'nearest' });
}
