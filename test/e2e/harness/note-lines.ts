/** Finds, scrolls to and measures the lines of the open note or of a row's body. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { soon } from './polling.ts';

/** `Line 1.` and so on. */
export function numberedLines(count: number): string {
  return Array.from({ length: count }, (_, at) => `Line ${at + 1}.\n`).join('');
}

export function lineOf(page: Page, text: string): Locator {
  return page.locator('.cm-line', { hasText: text });
}

export async function cursorAfter(page: Page, text: string): Promise<void> {
  await lineOf(page, text).click({ position: { x: 40, y: 8 } });
  await page.keyboard.press('End');
}

/** The editor renders only the lines near the screen, so this scrolls down until the line exists. */
export async function scrollToLine(page: Page, text: string, block: ScrollLogicalPosition = 'center'): Promise<void> {
  await soon(async () => {
    if ((await lineOf(page, text).count()) > 0) return;
    await page.locator('.cm-line').last().scrollIntoViewIfNeeded();
    assert.fail(`there is no line with ${text}`);
  });
  await lineOf(page, text).evaluate((line, where) => line.scrollIntoView({ block: where }), block);
}

/** Measures a line in every frame. @returns a function which asserts that the line has never moved by over 2 px. */
export async function watchLine(page: Page, text: string): Promise<() => Promise<void>> {
  const watch = await page.evaluateHandle(async (words) => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    const top = (): number =>
      [...document.querySelectorAll('.cm-line')]
        .find((line) => line.textContent.includes(words))
        ?.getBoundingClientRect().top ?? Infinity;
    await frame();
    await frame();
    const state = { start: top(), shift: 0, frame };
    const measure = (): void => {
      state.shift = Math.max(state.shift, Math.abs(top() - state.start));
      requestAnimationFrame(measure);
    };
    measure();
    return state;
  }, text);
  return async () => {
    const shift = await watch.evaluate((state) => state.frame().then(() => state.shift));
    assert.ok(shift <= 2, `${text} moved by ${shift} px`);
  };
}
