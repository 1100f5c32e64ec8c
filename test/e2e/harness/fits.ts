/** Checks that every control is reachable at any window size. */
import type { Page } from 'playwright-core';

/** A small screen, and a 1280 × 800 window at 200 % zoom. */
export const SMALL_SIZES = [
  { width: 800, height: 600 },
  { width: 640, height: 400 },
] as const;

/** Describes the controls that remain clipped or covered after being scrolled into view. */
export async function outOfReach(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const faults: string[] = [];
    const say = (element: Element): string =>
      `${element.tagName.toLowerCase()} "${(element.getAttribute('aria-label') ?? element.textContent ?? '').trim().replace(/\s+/g, ' ').slice(0, 40)}"`;
    const page = document.documentElement;
    if (page.scrollWidth > page.clientWidth || page.scrollHeight > page.clientHeight)
      faults.push('the page is larger than the window');
    const dialogs = [...document.querySelectorAll('[role=dialog], [role=menu]')];
    const within = dialogs.at(-1) ?? document.body;
    const scrolled = new Map<Element, readonly [left: number, top: number]>();
    const isShown = (element: Element): boolean =>
      element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
      element.getBoundingClientRect().width > 2 &&
      element.closest('.visually-hidden, [aria-hidden=true], [inert], .cm-content') === null;
    for (const element of within.querySelectorAll('button, a[href], input, select, textarea, [role=menuitem]')) {
      if (!isShown(element)) continue;
      for (let at = element.parentElement; at !== null; at = at.parentElement)
        if (!scrolled.has(at)) scrolled.set(at, [at.scrollLeft, at.scrollTop]);
      element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
      const { left, right, top, bottom, width } = element.getBoundingClientRect();
      const found = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
      // Ignore toasts, which dismiss themselves.
      if (found?.closest('[data-sonner-toaster]')) continue;
      const isReached =
        found !== null &&
        (element.contains(found) ||
          found.contains(element) ||
          (element instanceof HTMLInputElement && [...(element.labels ?? [])].some((label) => label.contains(found))));
      if (!isReached)
        faults.push(`${say(element)} is ${found === null ? 'outside of the window' : `covered by ${say(found)}`}`);
      else if (
        left < -1 ||
        right > innerWidth + 1 ||
        (width < innerWidth &&
          element.scrollWidth > element.clientWidth + 1 &&
          getComputedStyle(element).overflow !== 'visible' &&
          element instanceof HTMLButtonElement)
      )
        faults.push(`${say(element)} is cut off`);
    }
    for (const [element, [left, top]] of scrolled) element.scrollTo({ left, top, behavior: 'instant' });
    return faults;
  });
}
