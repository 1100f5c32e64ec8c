/**
 * Resets a page for the next test, which saves starting a renderer process and compiling the app again. A page is
 * reused only if `reset` can undo everything that the test did to it.
 */
import type { EventEmitter } from 'node:events';
import type { Page, ViewportSize } from 'playwright-core';

/** Methods whose effects end with the document or with `reset`. A call of any other method prevents reuse. */
const PAGE_METHODS =
  /^(getBy.+|waitFor.+|locator|evaluate|evaluateHandle|url|title|context|mainFrame|isClosed|goto|goBack|reload|screenshot|viewportSize|setViewportSize|emulateMedia)$/;
const CONTEXT_METHODS = /^(browser|pages|cookies|clearCookies)$/;
const INPUT_METHODS = /^(press|type|insertText|click|dblclick|move|wheel)$/;

/** Runs in the page. As when a context closes, the app gets no chance to save drafts or its route while it unloads. */
function clearDocument(): void {
  // This removes the window's listeners. Chromium calls those of `pagehide` even while scripts are disabled.
  document.open();
  Storage.prototype.setItem = () => undefined;
  localStorage.clear();
  sessionStorage.clear();
  window.name = '';
}

export class ReusablePage {
  readonly page: Page;
  readonly #size: ViewportSize;
  readonly #listeners: string;
  readonly #origins = new Set<string>();
  #isAltered = false;

  /** @param page A new page, alone in its context. */
  constructor(page: Page, size: ViewportSize) {
    this.page = page;
    this.#size = size;
    page.on('framenavigated', (frame) => this.#origins.add(URL.parse(frame.url())?.origin ?? 'null'));
    page.context().on('page', () => (this.#isAltered = true));
    this.#listeners = this.#countListeners();
    this.#watch(page, PAGE_METHODS);
    this.#watch(page.context(), CONTEXT_METHODS);
    this.#watch(page.keyboard, INPUT_METHODS);
    this.#watch(page.mouse, INPUT_METHODS);
    this.#watch(page.clock);
  }

  get isUnaltered(): boolean {
    return !this.#isAltered && !this.page.isClosed() && this.#countListeners() === this.#listeners;
  }

  /** Leaves the page blank and disconnected. Returns `false`, and does nothing, if it cannot be reused. */
  async reset(): Promise<boolean> {
    const { page } = this;
    const { origin } = new URL(page.url());
    // Session storage can be cleared only for the current origin.
    if (!this.isUnaltered || this.#origins.size !== 1 || origin === 'null') return false;
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setScriptExecutionDisabled', { value: true });
    await session.send('Runtime.evaluate', { expression: `(${String(clearDocument)})()` });
    await page.goto('about:blank');
    await session.send('Emulation.setScriptExecutionDisabled', { value: false });
    await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
    await session.send('Page.resetNavigationHistory');
    await session.detach();
    await page.context().clearCookies();
    await page.mouse.move(-1, -1);
    await page.setViewportSize(this.#size);
    await page.emulateMedia({
      media: null,
      colorScheme: 'light',
      contrast: 'no-preference',
      forcedColors: 'none',
      reducedMotion: 'reduce',
    });
    this.#origins.clear();
    this.#isAltered = false;
    return true;
  }

  #countListeners(): string {
    return ([this.page, this.page.context()] as unknown as EventEmitter[])
      .map((emitter) => emitter.eventNames().map((name) => `${String(name)} ${emitter.listenerCount(name)}`))
      .join(';');
  }

  #watch(target: object, harmless?: RegExp): void {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(target)))) {
      if (typeof value !== 'function' || name === 'constructor' || name.startsWith('_') || harmless?.test(name))
        continue;
      Reflect.set(target, name, (...args: unknown[]): unknown => {
        this.#isAltered = true;
        return Reflect.apply(value, target, args);
      });
    }
  }
}
