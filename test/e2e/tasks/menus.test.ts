// @tier full
// @needs browser
/** Menus, the focus, web addresses and refused drops, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const ADDRESS = 'https://shop.test/tris';
/** Large enough to be stored in parts. */
const FIRST_SCAN = '\0a'.repeat(600_000);

const stage = setStage(3, async () => {
  const write = (bucket: string, key: string, type: string, body: string) =>
    writeToAll(stage.member(), pathOf(bucket, key), { headers: { 'content-type': type }, body });
  for (const key of ['Agar', 'Ethanol', 'Tris'])
    await write('Stock', key, 'application/json', JSON.stringify({ shop: `See ${ADDRESS}.`, state: 'Low' }));
  for (const key of ['Monday', 'Protocol']) await write('Notes', key, 'text/markdown', 'Text');
  await write('Notes', 'Scan.bin', 'application/octet-stream', FIRST_SCAN);
  const columns = [
    { field: 'shop', kind: 'text' },
    { field: 'state', kind: 'choice', choices: ['Low'] },
  ];
  await soon(async () => {
    const answer = await stage.member().ask('PUT', '/v1/buckets/Stock/columns', { body: JSON.stringify({ columns }) });
    assert.equal(answer.status, 200, answer.text);
  });
  await stage.member(2).kill();
});

const hasFocus = (target: Locator) => target.and(target.page().locator(':focus')).waitFor();
const named = (page: Page, testid: string, hasText: string) => page.getByTestId(testid).filter({ hasText });
const rightClick = (target: Locator) => target.click({ button: 'right' });

async function assertMenu(page: Page, ...more: string[]): Promise<void> {
  for (const name of ['Rename or move', 'Duplicate', 'favourites', 'Copy link', 'Delete', ...more])
    await page.getByRole('menuitem', { name }).waitFor();
}

async function choose(page: Page, name: string): Promise<void> {
  await page.getByRole('menuitem', { name }).press('Enter');
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

test('the focus follows a jump, a rename, a deletion and Esc', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  const [editor, grid] = [page.getByTestId('editor'), page.getByRole('grid')];
  await named(page, 'record-name', 'Agar').click();
  await page.getByTestId('field-value').first().press('Escape');
  await editor.waitFor({ state: 'detached' });
  await hasFocus(grid);

  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('Protocol');
  await page.locator('[data-kind=key][aria-selected=true]', { hasText: 'Protocol' }).waitFor();
  await page.keyboard.press('Enter');
  await hasFocus(editor);
  await page.getByTestId('editor-text').waitFor();
  await screenshot(page, 'menus-focus');
  await page.keyboard.press('Enter');
  await hasFocus(page.getByTestId('editor-text'));
  await page.keyboard.press('F2');
  await page.getByTestId('title-edit').fill('Method');
  await page.keyboard.press('Enter');
  await hasFocus(named(page, 'title', 'Method'));
  await runCommand(page, 'Delete note');
  await page.getByTestId('confirm-delete').press('Enter');
  await hasFocus(page.getByTestId('key-rows'));
  await close(opened);
});

test('a file has one menu everywhere, which replaces it', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Notes/Scan.bin');
  const { page } = opened;
  const holds = (text: string) =>
    soon(async () => assert.ok((await stage.member(1).ask('GET', pathOf('Notes', 'Scan.bin'))).text === text));
  const replaceWith = async (name: string, mimeType: string): Promise<void> => {
    await assertMenu(page, 'Replace file');
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), choose(page, 'Replace file')]);
    await chooser.setFiles({ name, mimeType, buffer: Buffer.from('\0second') });
  };
  await rightClick(named(page, 'key-row', 'Scan'));
  await assertMenu(page, 'Replace file');
  await screenshotThemes(page, 'menus-list');
  await choose(page, 'Add to favourites');
  await rightClick(page.getByTestId('favourite'));
  await replaceWith('Photo.png', 'image/png');
  await page.getByText('Choose a .bin file').waitFor();
  await page.getByTestId('editor-menu').click();
  await replaceWith('Newer.bin', 'application/octet-stream');
  await page.getByText('Replaced “Scan.bin”').waitFor();
  await holds('\0second');
  await page.keyboard.press('Control+z');
  await holds(FIRST_SCAN);

  await goTo(page, '#/home');
  const recent = named(page, 'recent', 'Scan');
  await recent.press('Shift+F10');
  await assertMenu(page, 'Replace file');
  await assertAccessible(page, 'the menu of a link');
  await choose(page, 'Remove from favourites');
  await hasFocus(recent);
  await close(opened);
});

test('a row has one menu in the table and on its card', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await rightClick(named(page, 'record-name', 'Ethanol'));
  await assertMenu(page);
  await choose(page, 'Duplicate');
  await page.getByTestId('view-options').click();
  await page.getByTestId('layout-board').click();
  await page.keyboard.press('Escape');
  await page.getByTestId('view-options-card').waitFor({ state: 'detached' });
  const card = named(page, 'card', 'Ethanol 2');
  await rightClick(card);
  await assertMenu(page);
  await screenshot(page, 'menus-card');
  await choose(page, 'Open');
  await page.getByTestId('field-value').first().press('Escape');
  await hasFocus(card);
  await page.keyboard.press('Shift+F10');
  await choose(page, 'Delete');
  await page.getByTestId('delete-count').getByText(/1|One/).waitFor();
  await page.getByTestId('confirm-delete').click();
  await card.waitFor({ state: 'detached' });
  await hasFocus(page.getByTestId('card'));
  await close(opened);
});

test('web addresses are links, and a dropped table says why it stays', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await named(page, 'record-name', 'Tris').click();
  await page.getByTestId('add-comment').click();
  await page.getByTestId('comment-input').fill(`Cheaper (${ADDRESS}), not file:///prices`);
  await page.getByTestId('comment-send').click();
  for (const link of [
    named(page, 'record', 'Agar').getByTestId('web-link'),
    page.getByTestId('field-link'),
    page.getByTestId('comment-text').getByRole('link'),
  ])
    assert.deepEqual([await link.getAttribute('href'), await link.getAttribute('target')], [ADDRESS, '_blank']);
  await assertAccessible(page, 'web addresses');
  await named(page, 'bucket', 'Stock').dragTo(named(page, 'bucket', 'Notes'));
  await page.getByText('Couldn’t move “Stock”. Tables').waitFor();
  await screenshotThemes(page, 'menus-links');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByTestId('editor-menu').click();
  await assertMenu(page);
  await screenshot(page, 'menus-390');
  await close(opened);
});
