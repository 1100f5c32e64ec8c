/** Walks through notes, files and folders. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { pathOf } from '../harness/apart.ts';
import { assertAccessible, goTo, teamMenu } from '../harness/browser.ts';
import { anna, assertContains, assertKeys, assertStored, click, enter, openAtBen, seedNote, walk } from './walk.ts';
import { soon } from '../harness/polling.ts';

const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

const entry = (page: Page, key: string): Locator => page.locator(`[role=option][data-key="${key}"]`);

walk('a new page saves itself, and is renamed', async (page) => {
  await seedNote('Diary', 'Monday', 'Rain');
  await goTo(page, '#/keys/Diary');
  await entry(page, 'Monday').waitFor();
  await click(page, 'new-key', 'new-choice-note');
  await enter(page, 'new-key-name', 'Today');
  await click(page, 'editor-text');
  await page.keyboard.type('[] Sweep');
  await assertStored('Diary', 'Today', '- [ ] Sweep');
  await page.getByTestId('saved-state').filter({ hasText: 'On 2 devices' }).waitFor();
  await click(page, 'title');
  await enter(page, 'title-edit', 'Tuesday');
  await page.waitForURL(/Tuesday$/);
  await assertKeys('Diary', ['Monday', 'Tuesday']);
});

walk('a note is dragged into a subfolder, and the status undoes the move', async (page) => {
  for (const key of ['Invoice', 'Paid/Rent']) await seedNote('Desk', key, 'Text');
  await goTo(page, '#/keys/Desk');
  await entry(page, 'Invoice').dragTo(entry(page, 'Paid/'));
  await assertKeys('Desk', ['Paid/Invoice', 'Paid/Rent']);
  await click(page, 'status-footer');
  await page.getByTestId('job').filter({ hasText: 'Invoice' }).getByRole('button', { name: 'Undo' }).click();
  await assertKeys('Desk', ['Invoice', 'Paid/Rent']);
  await page.keyboard.press('Escape');
});

walk('a deleted note comes back from the Trash', async (page) => {
  for (const key of ['Lamp', 'Sledge']) await seedNote('Attic', key, 'Dusty');
  await goTo(page, '#/keys/Attic');
  await entry(page, 'Sledge').click({ button: 'right' });
  await click(page, 'menu-delete', 'confirm-delete');
  await assertKeys('Attic', ['Lamp']);
  await teamMenu(page, 'nav-trash');
  await page.getByTestId('trash-row').first().waitFor();
  await assertAccessible(page, 'the Trash');
  await click(page.getByTestId('trash-row').filter({ hasText: 'Sledge' }), 'trash-undelete');
  await assertStored('Attic', 'Sledge', 'Dusty');
});

walk('the history restores an earlier version', async (page) => {
  await seedNote('Plans', 'Autumn.md', 'Order lenses', 'Order nothing');
  await goTo(page, '#/keys/Plans/Autumn.md');
  await click(page, 'open-history', 'history-version', 'history-restore');
  await assertStored('Plans', 'Autumn.md', 'Order lenses');
  await page.getByTestId('editor-text').getByText('Order lenses').waitFor();
});

walk('a folder gets a rule that deletes old notes', async (page) => {
  await seedNote('Visitors', 'Miller', 'Badge 4');
  await goTo(page, '#/keys/Visitors');
  await click(page, 'bucket-menu', 'bucket-settings');
  await page.getByTestId('expiry-choice').selectOption('age');
  await click(page, 'expiry-save', 'expiry-confirm');
  await assertContains('/v1/buckets/Visitors/expiry', { afterS: 90 * 86_400 });
});

walk('a large photo is added, shown and downloaded unchanged', async (page) => {
  // Decoders ignore the padding, which exceeds the size limit of a single value.
  const photo = Buffer.concat([PIXEL, Buffer.alloc(1_100_000, 7)]);
  await seedNote('Photos', 'Index', 'Trees');
  await goTo(page, '#/keys/Photos');
  await entry(page, 'Index').waitFor();
  await page.getByTestId('add-files').setInputFiles({ name: 'Tree.png', mimeType: 'image/png', buffer: photo });
  await entry(page, 'Tree.png').click();
  await page
    .getByTestId('file-preview')
    .locator('img')
    .evaluate((image: HTMLImageElement) => image.decode());
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'save-file')]);
  assert.ok(photo.equals(await readFile(await download.path())));
  await assertStored('Photos', 'Tree.png', photo);
});

walk('a comment reaches the Inbox of the colleague whom it mentions', async (page, t) => {
  await seedNote('Orders', 'Bells', 'Order by Friday');
  await goTo(page, '#/keys/Orders/Bells');
  await click(page, 'add-comment');
  await page.getByTestId('comment-input').pressSequentially('@Be');
  await page.getByRole('option', { name: 'Ben Ito' }).click();
  await page.keyboard.insertText('brass?');
  await click(page, 'comment-send');
  const bensPage = await openAtBen(t, '#/inbox');
  await bensPage.getByTestId('mention-row').filter({ hasText: 'brass?' }).getByRole('link').click();
  await click(bensPage, 'add-comment');
  await bensPage.getByTestId('comment-input').fill('Steel.');
  await click(bensPage, 'comment-send');
  await page.getByTestId('comment-text').getByText('Steel.').waitFor();
  await assertContains(`${pathOf('Orders', 'Bells')}/comments`, {
    comments: [{ text: '@Ben Ito brass?' }, { text: 'Steel.' }],
  });
});

walk('a word and a tag each find their note', async (page) => {
  await seedNote('House', 'Bins', 'Our number is KD-5521. #waste');
  await soon(async () => assert.match((await anna().ask('GET', '/v1/search?q=5521')).text, /Bins/));
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByTestId('palette-input').fill('5521');
  const hit = page.getByTestId('palette-item').filter({ hasText: 'Our number' });
  await hit.waitFor();
  await assertAccessible(page, 'the palette');
  await hit.click();
  await page.getByTestId('editor-text').filter({ hasText: 'KD-5521' }).waitFor();
  await teamMenu(page, 'nav-tags');
  await page.getByTestId('tag').filter({ hasText: 'waste' }).click();
  await page.getByTestId('tagged').filter({ hasText: 'Bins' }).waitFor();
  await assertAccessible(page, 'tags');
});
