/** A window of a member in a real Chromium, and what every screen has to stand. */
import assert from 'node:assert/strict';
import axe from 'axe-core';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import type { RunningMember } from '../cluster/member-harness.ts';
import { PATIENCE_MS } from '../patience.ts';
import { outOfReach, SMALL_SIZES } from './fits.ts';

const SIZE = { width: 1280, height: 800 };

export interface OpenWindow {
  readonly page: Page;
  readonly context: BrowserContext;
  /** Errors and warnings of the page, as they come. */
  readonly complaints: string[];
}

export async function newContext(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext({ viewport: SIZE });
  context.setDefaultTimeout(PATIENCE_MS);
  return context;
}

/** The member's window, with its token. */
export async function openWindow(browser: Browser, member: RunningMember): Promise<OpenWindow> {
  const context = await newContext(browser);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') complaints.push(message.text());
  });
  await page.goto(`${member.url}/?token=${member.token}`);
  return { page, context, complaints };
}

/** The page had nothing to complain of, to the end. */
export async function close({ context, complaints }: OpenWindow): Promise<void> {
  assert.deepEqual(complaints, []);
  await context.close();
}

/** Goes to an address within the window, such as `#/keys/notes`, without loading it anew. */
export async function goTo(page: Page, hash: string): Promise<void> {
  await page.evaluate((to) => (location.hash = to), hash);
}

/** A notice goes by itself after some seconds, unless somebody points at it. */
export async function keepNotice(page: Page, words: string): Promise<void> {
  await page.getByText(words).hover();
}

/** By the palette, where records that have the words stand before the command: nothing needs a pointer. */
export async function runCommand(page: Page, words: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill(words);
  await page.locator('#palette-list[aria-busy=false]').waitFor();
  const command = page
    .locator('[data-testid=palette-item]:not([data-kind=key])')
    .filter({ hasText: new RegExp(words, 'i') })
    .first();
  const place = Number((await command.getAttribute('id'))?.replace('palette-', ''));
  for (let at = 0; at < place; at += 1) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.getByTestId('palette').waitFor({ state: 'hidden' });
}

/** No violation that axe knows, light and dark: there only colours differ. */
export async function assertAccessible(page: Page, screen: string): Promise<void> {
  for (const [colorScheme, rules] of [
    ['light', {}],
    ['dark', { runOnly: ['color-contrast', 'link-in-text-block'] }],
  ] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
    await settled(page);
    assert.deepEqual(await violationsOn(page, rules), [], `${screen}, ${colorScheme}`);
  }
}

/** The same, and nothing is out of reach in a small window or at 200 %. */
export async function assertUsable(page: Page, screen: string): Promise<void> {
  await assertAccessible(page, screen);
  const size = page.viewportSize();
  for (const small of SMALL_SIZES) {
    await page.setViewportSize(small);
    await settled(page);
    assert.deepEqual(await outOfReach(page), [], `${screen}, ${small.width} × ${small.height}`);
  }
  if (size !== null) await page.setViewportSize(size);
}

/**
 * Axe itself in the page, put there once: its wrapper for Playwright does so for each look, in a
 * second page besides, which costs ten times what the look does. There are no frames to go into.
 */
async function violationsOn(page: Page, rules: { readonly runOnly?: readonly string[] }): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  return await page.evaluate(async ({ runOnly }) => {
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(
      runOnly === undefined ? {} : { runOnly: [...runOnly] },
    );
    return violations.map(({ id, nodes: [node] }) => `${id} at ${node?.html ?? ''}: ${node?.any[0]?.message ?? ''}`);
  }, rules);
}

/** Fonts are there and nothing moves: a colour on its way from one theme to the other is nobody's colour. */
export async function settled(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    await document.fonts.ready;
    await frame();
    await frame();
    const ending = document
      .getAnimations()
      .filter((animation) => Number.isFinite(animation.effect?.getComputedTiming().endTime));
    await Promise.allSettled(ending.map(({ finished }) => finished));
    await frame();
  });
}
