// @tier full
// @needs browser
/** Tests tidying up in the list: choosing several entries, dragging, deleting, duplicating, sorting and favourites. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(1);

async function write(bucket: string, keys: readonly string[]): Promise<void> {
  for (const key of keys)
    await writeToAll(stage.member(), `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`, {
      body: `Text of ${key}`,
      headers: { 'content-type': 'text/markdown' },
    });
}

function holds(bucket: string, keys: readonly string[]): Promise<void> {
  return soon(async () => {
    const page = (await stage.member().ask('GET', `/v1/buckets/${bucket}/keys`)).json();
    assert.deepEqual(
      page.keys.map(({ key }: { key: string }) => key),
      keys,
    );
  });
}

const row = (page: Page, key: string) => page.locator(`[role=option][data-key="${key}"]`);

function shows(page: Page, selector: string, keys: readonly string[]): Promise<void> {
  const rows = page.getByTestId('key-rows').locator(selector);
  return soon(async () =>
    assert.deepEqual(await rows.evaluateAll((all) => all.map((one) => one.getAttribute('data-key'))), keys),
  );
}

// @tier ci
test('chosen notes are dragged into a folder, and a folder to the sidebar', TIMEOUT, async () => {
  await write('desk', ['a', 'b', 'c', 'd', 'old/x']);
  await write('shelf', ['y']);
  const opened = await stage.open('#/keys/desk');
  const { page } = opened;
  await row(page, 'a').click({ modifiers: ['Control'] });
  await page.keyboard.press('Control+a');
  await shows(page, '[aria-selected=true]', ['old/', 'a', 'b', 'c', 'd']);
  await page.keyboard.press('Escape');
  await row(page, 'c').click({ modifiers: ['Shift'] });
  await row(page, 'b').click({ modifiers: ['Control'] });
  await shows(page, '[aria-selected=true]', ['a', 'c']);
  await screenshotThemes(page, 'tidying-chosen');
  await assertUsable(page, 'a list with chosen notes');
  await row(page, 'c').dragTo(row(page, 'old/'));
  await holds('desk', ['b', 'd', 'old/a', 'old/c', 'old/x']);
  await page.getByTestId('selection-bar').waitFor({ state: 'detached' });
  await row(page, 'old/').dragTo(page.getByTestId('bucket').filter({ hasText: 'shelf' }));
  await holds('shelf', ['old/a', 'old/c', 'old/x', 'y']);
  await close(opened);
});

test('a favourite stays in the sidebar through a rename and a reload', TIMEOUT, async () => {
  await write('liked', ['plan', 'rota']);
  const opened = await stage.open('#/keys/liked');
  const { page } = opened;
  const favourites = page.getByTestId('favourite');
  await row(page, 'plan').click({ button: 'right' });
  assert.equal(await favourites.count(), 0);
  await page.getByTestId('menu-favourite').click();
  await favourites.click();
  await page.getByTestId('title').click();
  await page.getByTestId('title-edit').fill('next');
  await page.keyboard.press('Enter');
  await page.getByTestId('title').filter({ hasText: 'next' }).waitFor();
  await favourites.filter({ hasText: 'next' }).waitFor();
  await page.reload();
  await favourites.filter({ hasText: 'next' }).waitFor();
  await screenshotThemes(page, 'tidying-favourites');
  await assertUsable(page, 'the sidebar with a favourite');
  await runCommand(page, 'Remove from favourites');
  await favourites.waitFor({ state: 'detached' });
  await close(opened);
});

test('a folder keeps its name at 200 %', TIMEOUT, async () => {
  await write('Workshop', ['saw']);
  const opened = await stage.open('#/keys/Workshop');
  const { page } = opened;
  await page.setViewportSize({ width: 640, height: 400 });
  for (const view of ['show-table', 'show-list']) {
    await page.getByTestId(view).waitFor();
    const width = (await page.getByTestId('folder-choice').boundingBox())?.width ?? 0;
    assert.ok(width >= 180, `the name is only ${width} px wide`);
    await screenshotThemes(page, `tidying-zoom-${view}`);
    await page.getByTestId(view).click();
  }
  await close(opened);
});

test('the order by last change is remembered', TIMEOUT, async () => {
  await write('sorted', ['b', 'a', 'c']);
  const opened = await stage.open('#/keys/sorted');
  const { page } = opened;
  await shows(page, '[role=option]', ['a', 'b', 'c']);
  await page.getByTestId('list-options').click();
  await screenshotThemes(page, 'tidying-menu');
  await assertAccessible(page, 'the menu of a list');
  await page.getByTestId('sort-changed').click();
  await shows(page, '[role=option]', ['c', 'a', 'b']);
  await page.reload();
  await shows(page, '[role=option]', ['c', 'a', 'b']);
  await close(opened);
});

// @tier ci
test('taps choose what is duplicated and deleted, and a reload keeps the undo', TIMEOUT, async () => {
  await write('attic', ['a.md', 'box/1', 'box/2', 'keep']);
  const opened = await stage.open('#/keys/attic');
  const { page } = opened;
  await page.setViewportSize({ width: 390, height: 800 });
  const choose = async (...keys: readonly string[]): Promise<void> => {
    await page.getByTestId('list-options').click();
    await page.getByTestId('choose-several').click();
    for (const key of keys) await row(page, key).click();
  };
  await choose('a.md');
  await screenshotThemes(page, 'tidying-narrow');
  await page.getByTestId('chosen-duplicate').click();
  await choose('box/', 'a 2.md');
  await page.getByTestId('chosen-delete').click();
  await page.getByText('3 items will move to the Trash').waitFor();
  await screenshotThemes(page, 'tidying-delete');
  await assertAccessible(page, 'the confirmation for deleting several items');
  await page.getByTestId('confirm-delete').click();
  await page.getByText('Deleted 3 items').waitFor();
  await holds('attic', ['a.md', 'keep']);
  await page.reload();
  await row(page, 'keep').waitFor();
  await page.getByTestId('status-footer').click();
  await page.getByTestId('job').first().getByRole('button', { name: 'Undo' }).click();
  await holds('attic', ['a 2.md', 'a.md', 'box/1', 'box/2', 'keep']);
  await close(opened);
});

test('an empty folder is renamed, filled and deleted, each with an undo', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  const folder = (name: string) => page.getByTestId('bucket').filter({ hasText: name });
  const undo = (text: string) =>
    page.getByRole('listitem').filter({ hasText: text }).getByRole('button', { name: 'Undo' }).click();
  await page.getByTestId('new-bucket').click();
  await page.getByTestId('new-folder-name').fill('Drafts');
  await page.keyboard.press('Enter');
  await folder('Drafts').click({ button: 'right' });
  await page.getByTestId('menu-rename-folder').click();
  await page.getByTestId('move-folder').fill('Ideas');
  await page.keyboard.press('Enter');
  await folder('Ideas').and(page.locator('[aria-current]')).waitFor();
  await folder('Drafts').waitFor({ state: 'detached' });
  assert.equal((await stage.member().ask('GET', '/v1/buckets/Drafts/title')).json().title, 'Ideas');
  await undo('Renamed Drafts to Ideas');
  await folder('Ideas').waitFor({ state: 'detached' });
  await runCommand(page, 'Delete folder');
  await page.getByTestId('confirm-delete').click();
  await folder('Drafts').waitFor({ state: 'detached' });
  await undo('Deleted Drafts');
  await folder('Drafts').click();
  await page.getByText(/^Deleted Drafts/).waitFor({ state: 'detached' });
  await write('Drafts', ['a', 'b']);
  await runCommand(page, 'Delete folder');
  await page.getByTestId('confirm-delete').click();
  await folder('Drafts').waitFor({ state: 'detached' });
  await undo('Deleted Drafts');
  await holds('Drafts', ['a', 'b']);
  await close(opened);
});

const listed = (page: Page, name: string) => page.getByTestId('bucket').getByText(name, { exact: true });

async function rename(page: Page, from: string, to: string): Promise<void> {
  await listed(page, from).click({ button: 'right' });
  await page.getByTestId('menu-rename-folder').click();
  await page.getByTestId('move-folder').fill(to);
  await page.keyboard.press('Enter');
}

test('a renamed folder keeps its keys, and every screen shows its title', TIMEOUT, async () => {
  await write('zq7', ['drill', 'saw']);
  await write('yard', ['rake']);
  const opened = await stage.open('#/keys/zq7');
  const { page } = opened;
  await rename(page, 'zq7', 'Joinery');
  await page.getByRole('heading', { name: 'Joinery' }).waitFor();
  await holds('zq7', ['drill', 'saw']);
  await page.reload();
  for (const route of ['keys/zq7/drill', 'trash/zq7', 'settings/zq7', 'home', 'ring/zq7/saw', 'keys/zq7']) {
    await page.evaluate(`location.hash = '#/${route}'`);
    await soon(async () => assert.match(await page.getByRole('main').innerText(), /Joinery/, route));
    assert.doesNotMatch(await page.locator('body').innerText(), /zq7/, route);
  }
  await rename(page, 'yard', 'Joinery');
  await page.getByTestId('join-folders').waitFor();
  await screenshotThemes(page, 'join-folders');
  await page.getByTestId('join-folders').click();
  await holds('zq7', ['drill', 'rake', 'saw']);
  await close(opened);
});

test('a folder with a deleted folder’s name is new, and namesakes differ', TIMEOUT, async () => {
  await write('Stock', ['old']);
  await write('cellar', ['wine']);
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await row(page, 'old').waitFor();
  await runCommand(page, 'Delete folder');
  await page.getByTestId('confirm-delete').click();
  await listed(page, 'Stock').waitFor({ state: 'detached' });
  await page.getByTestId('new-bucket').click();
  await page.getByTestId('new-folder-name').fill('Stock');
  await page.keyboard.press('Enter');
  await page.waitForURL(/Stock~2$/);
  await listed(page, 'Stock').waitFor();
  await stage.member().ask('PUT', '/v1/buckets/cellar/title', { body: '{"title":"Stock"}' });
  await listed(page, 'Stock (cellar)').waitFor();
  await page.evaluate("location.hash = '#/trash'");
  await page.getByText('Stock (earlier) ·').waitFor();
  await screenshotThemes(page, 'namesakes');
  await close(opened);
});
