// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Writing in a note's tables, and returning to a note, in Chromium with a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const PIXEL = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
const noteWith = (...rows: readonly string[]): string => `First line\n\n${rows.join('\n')}\n`;
const [HEAD, RULER] = ['| Item | Note |', '| --- | --- |'];

const stage = setStage(1);

const pathOf = (key: string): string => `/v1/buckets/notes/keys/${encodeURIComponent(key)}`;

/** Replaces the current version, as a teammate would. */
async function write(key: string, body: string): Promise<void> {
  const context = (await stage.member().ask('GET', pathOf(key))).headers['x-causal-context'];
  const headers = {
    'content-type': 'text/markdown',
    ...(typeof context === 'string' && { 'x-causal-context': context }),
  };
  const answer = await stage.member().ask('PUT', pathOf(key), { headers, body });
  assert.equal(answer.status, 200, answer.text);
}

const valueOf = async (key: string): Promise<string> => (await stage.member().ask('GET', pathOf(key))).text;
const cellOf = (page: Page, row: number, column: number): Locator =>
  page.getByTestId('editor-text').locator('tr').nth(row).locator('td, th').nth(column);

/** Saves at once, and waits for the stored text. */
async function saved(page: Page, key: string, expected: string | RegExp): Promise<void> {
  await soon(async () => {
    await page.keyboard.press('Control+s');
    const value = await valueOf(key);
    if (typeof expected === 'string') assert.equal(value, expected);
    else assert.match(value, expected);
  });
}

/** Pastes or drops data. A `.png` entry is a picture file with that name. */
async function send(target: Locator, type: 'paste' | 'drop', entries: Readonly<Record<string, string>>): Promise<void> {
  await target.evaluate(
    (element, sent) => {
      const data = new DataTransfer();
      for (const [name, text] of Object.entries(sent.entries)) {
        if (!name.endsWith('.png')) data.setData(name, text);
        else
          data.items.add(
            new File([Uint8Array.from(atob(text), (one) => one.charCodeAt(0))], name, { type: 'image/png' }),
          );
      }
      const init = { bubbles: true, cancelable: true };
      element.dispatchEvent(
        sent.type === 'paste'
          ? new ClipboardEvent('paste', { ...init, clipboardData: data })
          : new DragEvent('drop', { ...init, dataTransfer: data }),
      );
    },
    { type, entries },
  );
}

test('pictures and text that are picked, pasted or dropped land in the cell', TIMEOUT, async () => {
  await write('pictures.md', 'First line\n');
  const opened = await stage.open('#/keys/notes/pictures.md');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('First line').click();
  await page.getByTestId('note-table').click();
  await page.keyboard.type('Item');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('note-file').click()]);
  await chooser.setFiles({ name: 'picked.png', mimeType: 'image/png', buffer: Buffer.from(PIXEL, 'base64') });
  await saved(page, 'pictures.md', /^First line\n\n\| Item !\[picked]\(\S+\) \| {2}\| {2}\|\n/);
  await page.keyboard.press('Tab');
  await send(page.locator('textarea:focus'), 'paste', { 'pasted.png': PIXEL });
  await saved(page, 'pictures.md', /\) \| !\[pasted]\(\S+\) \| {2}\|\n/);
  await send(cellOf(page, 1, 2), 'drop', { 'dropped.png': PIXEL });
  await saved(page, 'pictures.md', /\n\| {2}\| {2}\| !\[dropped]\(\S+\) \|\n/);
  await cellOf(page, 2, 0).click();
  await send(page.locator('textarea:focus'), 'paste', { 'text/plain': 'a|b\nc\n' });
  await send(page.locator('textarea:focus'), 'paste', { 'text/plain': 'bold', 'text/html': '<b>bold</b>' });
  await page.keyboard.type('!');
  await send(cellOf(page, 2, 1), 'drop', { 'text/plain': 'dragged' });
  await saved(page, 'pictures.md', /\n\| a\\\|b<br>c\*\*bold\*\*! \| dragged \| {2}\|\n$/);
  await soon(async () => assert.equal(await page.locator('.note-frame img[src^="blob:"]').count(), 3));
  await close(opened);
});

test('the toolbar and shortcuts change the cell or nothing', TIMEOUT, async () => {
  await write('saws.md', 'Saws');
  await write('tools.md', noteWith(HEAD, RULER, '| red lamp |  |'));
  const opened = await stage.open('#/keys/notes/tools.md');
  const { page } = opened;
  const becomes = (row: string): Promise<void> => saved(page, 'tools.md', noteWith(HEAD, RULER, row));
  await cellOf(page, 1, 0).click();
  await page.keyboard.press('End');
  await page.keyboard.press('Control+Shift+ArrowLeft');
  await page.getByTestId('note-strong').click();
  await page.locator('[data-testid=note-strong][aria-pressed=true]').waitFor();
  for (const id of ['quote', 'bullet', 'table', 'lines-of-code']) await page.getByTestId(`note-${id}`).click();
  await page.getByTestId('note-heading').selectOption('h1');
  await becomes('| red **lamp** |  |');
  await screenshotThemes(page, 'cell-selected');
  await assertAccessible(page, 'a selection in a cell');
  await page.keyboard.press('Control+z');
  await becomes('| red lamp |  |');
  await page.keyboard.press('Home');
  await page.keyboard.press('Control+Shift+ArrowRight');
  await page.getByTestId('note-link').click();
  await page.keyboard.type('url');
  await page.keyboard.press('Tab');
  await page.keyboard.type('see ');
  await page.keyboard.press('Control+i');
  await page.keyboard.type('[[saw');
  // The list ignores Enter for 75 ms after it opens. While it is outdated, the cell takes the key.
  const list = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)');
  const saws = list.getByRole('option', { selected: true }).getByText('saws', { exact: true });
  await saws.waitFor();
  const openedBy = await page.evaluate(() => Date.now());
  await screenshotThemes(page, 'cell-completion');
  await page.waitForFunction((time) => Date.now() > time + 75, openedBy);
  await saws.waitFor();
  await page.keyboard.press('Enter');
  await becomes('| [red](url) lamp | see *[[saws]]* |');
  await close(opened);
});

test('typing stays in its cell while a teammate changes rows and columns', TIMEOUT, async () => {
  await write('stock.md', noteWith(HEAD, RULER, '| Lamp | old |', '| Cable |  |'));
  const opened = await stage.open('#/keys/notes/stock.md');
  const { page } = opened;
  await cellOf(page, 2, 1).click();
  await page.keyboard.type('two ');
  await saved(page, 'stock.md', /two/);
  const wide = ['| Item | Shelf | Note |', '| --- | --- | --- |'];
  await page.keyboard.type('metres ');
  await write('stock.md', noteWith(...wide, '| Lamp | B4 | old |', '| Cable |  | two |'));
  await cellOf(page, 0, 1).filter({ hasText: 'Shelf' }).waitFor();
  await page.keyboard.type('long');
  await saved(page, 'stock.md', noteWith(...wide, '| Lamp | B4 | old |', '| Cable |  | two metres long |'));
  await write('stock.md', noteWith(...wide, '| Cable |  | red, two metres long |', '| Oil |  |  |'));
  await cellOf(page, 2, 0).filter({ hasText: 'Oil' }).waitFor();
  await page.keyboard.type('er');
  await saved(page, 'stock.md', noteWith(...wide, '| Cable |  | red, two metres longer |', '| Oil |  |  |'));
  await write('stock.md', noteWith(...wide, '| Oil |  |  |'));
  await cellOf(page, 1, 0).filter({ hasText: 'Oil' }).waitFor();
  await page.keyboard.type('can');
  await saved(page, 'stock.md', noteWith(...wide, '| Oil |  | can |'));
  await write('stock.md', 'First line\n');
  await page.locator('.note-frame').waitFor({ state: 'detached' });
  await page.keyboard.type('n');
  await saved(page, 'stock.md', /^First line\n?n\n?$/);
  await close(opened);
});

test('going back to a note restores its scroll position and cursor', TIMEOUT, async () => {
  const lines = Array.from({ length: 300 }, (_, at) => `Line ${at}.`).join('\n\n');
  await write('long.md', lines);
  await write('other.md', 'Other');
  const opened = await stage.open('#/keys/notes/long.md');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.getByText('Line 0.').click();
  await page.keyboard.press('Control+End');
  await page.keyboard.press('PageUp');
  const line = text.getByText('Line 280.');
  await line.click();
  await page.keyboard.press('End');
  await page.keyboard.press('ArrowLeft');
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const top = async (): Promise<number> => (await line.boundingBox())?.y ?? Number.NaN;
  const before = await top();
  await goTo(page, '#/keys/notes/other.md');
  await text.getByText('Other').waitFor();
  await write('long.md', `New\n\n${lines}`);
  await page.goBack();
  await soon(async () =>
    assert.ok(Math.abs((await top()) - before) < 2, `the scroll position is ${await top()} instead of ${before}`),
  );
  await page.keyboard.type('b');
  await saved(page, 'long.md', `New\n\n${lines.replace('Line 280', 'Line 280b')}`);
  await close(opened);
});
