// @tier ci
// @needs browser
/** Finding one's way: the tree, the team's menu, Home, the Inbox and the palette. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, goTo, runCommand, teamMenu } from '../harness/browser.ts';
import { outOfReach } from '../harness/fits.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);
const item = (page: Page, name: string): Locator =>
  page.getByRole('treeitem').and(page.getByTitle(name, { exact: true }));
const itemIs = (page: Page, name: string, state: string): Promise<void> =>
  item(page, name).and(page.locator(state)).waitFor();
const note = (bucket: string, key: string): Promise<string> =>
  writeInTurn(stage.members, { bucket, key, contentType: 'text/markdown', versions: ['Text'] });

async function putJson(path: string, value: object): Promise<void> {
  const request = { body: JSON.stringify(value), headers: { 'content-type': 'application/json' } };
  assert.equal((await stage.member().ask('PUT', path, request)).status, 200);
}

test('a new team finds Invite, New and the screens under its name', TIMEOUT, async () => {
  const opened = await stage.openByKey('h');
  const { page } = opened;
  await page.getByTestId('home').getByTestId('table-first').waitFor();
  await page.getByTestId('nav-invite').waitFor();
  await page.getByTestId('team-switcher').click();
  await page.getByTestId('menu-invite').waitFor();
  await screenshot(page, 'frame-empty');
  await assertAccessible(page, 'the team menu');
  await page.keyboard.press('Escape');
  await teamMenu(page, 'nav-trash');
  await page.waitForURL(/#\/trash$/);
  await runCommand(page, 'New table');
  await page.getByRole('dialog').waitFor();
  await close(opened);
});

test('the tree follows keys, drags and changes, and remembers what is open', TIMEOUT, async () => {
  for (const key of ['Monday.md', 'Prices.md', 'Meetings/2026/March.md']) await note('Notes', key);
  const opened = await stage.open('#/keys/Notes/Monday.md');
  const { page } = opened;
  await itemIs(page, 'Notes', '[aria-expanded=false]');
  await runCommand(page, 'Add to favourites');
  await itemIs(page, 'Monday', '[aria-current]');
  await item(page, 'Monday').focus();
  for (const key of ['ArrowDown', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await itemIs(page, 'Meetings', ':focus[aria-expanded=false]');
  for (const key of ['ArrowRight', 'End', 'Enter']) await page.keyboard.press(key);
  await page.getByRole('main').getByText('March').waitFor();
  await page.reload();
  await itemIs(page, '2026', '[aria-current][aria-level="3"]');
  await page.getByRole('main').getByText('March').waitFor();

  await item(page, 'Notes').click();
  await page.getByRole('main').getByText('Prices').waitFor();
  await page.reload();
  await item(page, '2026').click();
  await page.getByRole('main').getByText('March').waitFor();
  await note('Notes', 'Archive/Old.md');
  await item(page, 'Archive').waitFor();
  await item(page, '2026').dragTo(item(page, 'Archive'));
  await item(page, 'Meetings').waitFor({ state: 'detached' });
  await page.getByRole('main').getByText('Prices').waitFor();
  await itemIs(page, 'Archive', '[aria-expanded]');
  await item(page, 'Archive').press('ArrowRight');
  await item(page, '2026').waitFor();

  await item(page, 'Archive').getByTestId('tree-toggle').click();
  await item(page, '2026').waitFor({ state: 'detached' });
  await item(page, 'Notes').press('Shift+F10');
  await page.getByTestId('menu-delete-folder').waitFor();
  assert.ok((await page.getByRole('menuitem').count()) <= 9);
  await page.keyboard.press('Escape');
  await itemIs(page, 'Notes', ':focus');
  await item(page, 'Archive').hover();
  await item(page, 'Archive').getByTestId('tree-options').click();
  await page.getByTestId('menu-new').waitFor();
  await screenshot(page, 'frame-tree');
  await close(opened);
});

test('Home lists recent work, and the Inbox conflicts before dates', TIMEOUT, async () => {
  await note('Office', 'Opening hours.md');
  await putJson(pathOf('Machines', 'Lathe'), { service: '2020-01-01' });
  const columns = [{ field: 'service', label: 'Service', kind: 'date', reminder: {} }];
  await putJson('/v1/buckets/Machines/columns', { columns });
  await writeApart(stage.members, { bucket: 'Office', key: 'Rota', contentType: 'text/plain', versions: ['A', 'B'] });
  const opened = await stage.open('#/keys/Office/Opening%20hours.md');
  const { page } = opened;
  await page.locator('.cm-content').waitFor();
  await page.getByLabel('Dismiss notification').click();
  await goTo(page, '#/activity');
  for (const hasText of ['Opening hours', 'Machines']) await page.getByTestId('recent').filter({ hasText }).waitFor();
  await page.getByText('You changed the columns or views of Machines').waitFor();
  await screenshotThemes(page, 'frame-home');
  await assertUsable(page, 'Home');

  for (const key of ['g', 'c']) await page.keyboard.press(key);
  await page.getByTestId('conflict-list').getByText('Rota').waitFor();
  const sections = page.getByTestId('inbox').getByRole('heading', { level: 2 });
  assert.deepEqual(await sections.allTextContents(), ['Conflicts 1', 'Due']);
  await page.getByTestId('due-done').click();
  await page.getByTestId('due-undo').press('Control+z');
  await page.getByTestId('due-done').waitFor();
  await screenshot(page, 'frame-inbox');
  await assertUsable(page, 'the Inbox');

  await page.setViewportSize({ width: 390, height: 800 });
  await page.locator('button[data-testid=nav-keys]').waitFor();
  for (const testid of ['nav-conflicts-count', 'status-footer']) await page.getByTestId(testid).waitFor();
  assert.deepEqual(await outOfReach(page), []);
  await screenshot(page, 'frame-narrow');
  await page.getByTestId('nav-keys').click();
  await item(page, 'Office').getByLabel('Has conflicts').waitFor();
  await assertAccessible(page, 'the drawer');
  await screenshot(page, 'frame-drawer');
  await item(page, 'Office').click();
  await page.getByTestId('tree-drawer').waitFor({ state: 'detached' });
  await page.getByRole('main').getByText('Opening hours').waitFor();
  await close(opened);
});

test('the palette and the tree open a saved view', TIMEOUT, async () => {
  for (const key of ['Bell', 'Chain']) await putJson(pathOf('Stock', key), { price: 6 });
  const opened = await stage.open('#/home');
  const { page } = opened;
  const chain = page.getByRole('grid').getByText('Chain');
  await item(page, 'Stock').waitFor();
  await putJson('/v1/buckets/Stock/views', { views: [{ id: 'b', name: 'Ringing', layout: 'table', search: 'Bell' }] });
  await itemIs(page, 'Stock', '[aria-expanded=false]');
  await runCommand(page, 'Ringing');
  await itemIs(page, 'Ringing', '[aria-current]');
  await page.getByRole('grid').getByText('Bell').waitFor();
  await chain.waitFor({ state: 'detached' });
  await item(page, 'Stock').click();
  await chain.waitFor();
  await page.goBack();
  await chain.waitFor({ state: 'detached' });
  await close(opened);
});

test('favourites, Home and the palette name a row by its title column', TIMEOUT, async () => {
  const columns = [
    { field: 'f1', label: 'Customer', kind: 'text', role: 'title' },
    { field: 'f2', label: 'Model', kind: 'text' },
  ];
  await putJson('/v1/buckets/Orders/columns', { columns });
  await putJson(pathOf('Orders', '17'), { f1: 'Miller', f2: 'Tandem', ringleaf_body: 'Rusty spokes' });
  const opened = await stage.open('#/keys/Orders/17');
  const { page } = opened;
  await page.getByTestId('page-title').waitFor();
  await runCommand(page, 'Add to favourites');
  await item(page, 'Miller').waitFor();
  await goTo(page, '#/home');
  await page.getByTestId('recent').getByText('Miller').waitFor();
  await stage.member().ask('PATCH', pathOf('Orders', '17'), { body: JSON.stringify({ set: { f1: 'Baker' } }) });
  await item(page, 'Baker').waitFor();
  await page.getByTestId('recent').getByText('Baker').waitFor();
  await page.getByText('You changed Baker in Orders').waitFor();
  await page.keyboard.press('Control+k');
  for (const [words, hasText] of [
    ['tandem', /Baker\s+Model: Tandem/],
    ['spokes', /Baker\s+Rusty spokes/],
  ] as const) {
    await page.getByTestId('palette-input').fill(words);
    await page.getByTestId('palette-item').filter({ hasText }).waitFor();
  }
  await close(opened);
});
