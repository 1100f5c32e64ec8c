// @tier ci
// @needs browser
/** A table's menu, the palette and New, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertReachable, assertUsable, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3, async () => {
  const send = async (method: string, path: string, body: object): Promise<void> => {
    const headers = { 'content-type': 'application/json' };
    const { status, text } = await stage
      .member()
      .ask(method, `/v1/buckets/${path}`, { headers, body: JSON.stringify(body) });
    assert.equal(status, 200, text);
  };
  await send('PUT', 'Stock/columns', { columns: [{ field: 'count', label: 'In stock', kind: 'number' }] });
  const rows = ['Glue', 'Hinges'].map((key) => ({ key, value: '{"count":3}', contentType: 'application/json' }));
  await send('POST', 'Stock/batch?w=all', { puts: rows });
  const notes = Array.from({ length: 60 }, (_, n) => ({
    key: `Job ${n}`,
    value: 'In oak',
    contentType: 'text/markdown',
  }));
  await send('POST', 'Jobs/batch?w=all', { puts: notes });
  await stage.member(2).kill();
});

async function check(page: Page, name: string, assertion = assertUsable): Promise<void> {
  await screenshotThemes(page, name);
  await assertion(page, name);
  const size = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, `${name}-narrow`);
  if (size !== null) await page.setViewportSize(size);
}

async function choose(page: Page, item: string): Promise<void> {
  await page.getByTestId('bucket-menu').click();
  await page.getByRole('menuitem', { name: item }).click();
}

test('a table is duplicated, starred, linked and printed from its menu', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Stock');
  const { page, context } = opened;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: 'Table actions' }).click();
  await page.getByRole('menuitem', { name: 'Delete table…' }).waitFor();
  await check(page, 'table-menu');
  await page.getByRole('menuitem', { name: 'Duplicate' }).click();
  await page.getByRole('heading', { name: 'Stock 2' }).waitFor();
  await page.getByRole('grid').getByText('Hinges').waitFor();
  await choose(page, 'Add to favourites');
  await page.getByTestId('favourite').filter({ hasText: 'Stock 2' }).waitFor();
  await screenshot(page, 'table-copy');
  await runCommand(page, 'Undo');
  await page.getByTestId('favourite').waitFor({ state: 'detached' });
  await soon(async () => assert.deepEqual(await page.getByTestId('bucket').allInnerTexts(), ['Jobs', 'Stock']));

  await goTo(page, '#/keys/Stock');
  await choose(page, 'Copy link');
  await goTo(page, '#/keys/Jobs/Job%201');
  await page.getByTestId('editor-text').click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.press('Enter');
  await page.keyboard.press('ControlOrMeta+v');
  await page.keyboard.press('Enter');
  await screenshot(page, 'table-link');
  await page.getByTestId('editor-text').getByText('Stock', { exact: true }).click();
  await page.getByTestId('record-table').waitFor();

  await goTo(page, '#/keys/Jobs/Job%202');
  await page.evaluate(() => {
    window.print = () => {
      window.dispatchEvent(new Event('beforeprint'));
      document.documentElement.dataset['printed'] = document.body.lastElementChild?.textContent ?? '';
      window.dispatchEvent(new Event('afterprint'));
    };
  });
  await page.getByTestId('bucket').filter({ hasText: 'Stock' }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Print…' }).click();
  await page.locator('html[data-printed*=Hinges]').waitFor();
  await close(opened);
});

test('settings open without quorums, unless a command asks for them', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await choose(page, 'Table settings');
  await page.getByTestId('setting-resolution').waitFor();
  assert.equal(await page.getByTestId('setting-w').isVisible(), false);
  await check(page, 'table-settings');
  await page.getByTestId('settings-above').click();
  await page.getByTestId('record-table').waitFor();
  await runCommand(page, 'quorums');
  await page.getByTestId('setting-w').waitFor();
  await check(page, 'table-quorums');
  await close(opened);
});

// @tier full
test('the palette has each action once, and a search shows all results', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  for (const [hash, ready] of [
    ['#/keys/Stock', 'record-table'],
    ['#/keys/Jobs', 'key-rows'],
  ] as const) {
    await goTo(page, hash);
    await page.getByTestId(ready).waitFor();
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByTestId('palette-item').first().waitFor();
    const labels = await page.locator('[data-testid=palette-item] .label').allInnerTexts();
    assert.deepEqual(labels, [...new Set(labels)]);
    await page.keyboard.press('Escape');
  }
  await page.getByTestId('key-search').fill('oak');
  await page.getByTestId('keys-show-all').waitFor();
  await screenshot(page, 'list-search');
  await page.getByTestId('keys-show-all').click();
  await page.getByTestId('keys-show-all').waitFor({ state: 'detached' });

  await page.keyboard.press('ControlOrMeta+k');
  await page.getByTestId('palette-input').fill('oak');
  await page.getByRole('option', { name: 'Show all results' }).waitFor();
  await check(page, 'palette-results');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await soon(async () => assert.equal(await page.getByTestId('palette-item').count(), 60));
  await check(page, 'palette-all');
  await close(opened);
});

test('New asks once what to create', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Jobs');
  const { page } = opened;
  await page.getByTestId('nav-new').click();
  await page.getByTestId('new-choice-checklist').click();
  await page.getByTestId('new-key-name').fill('Closing up');
  assert.equal(await page.getByTestId('new-page').getByRole('radio').count(), 0);
  await check(page, 'new-checklist', assertReachable);
  await page.getByTestId('new-key-name').press('Enter');
  await page.getByTestId('checklist').waitFor();
  await close(opened);
});
