// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests new pages, empty folders and a note's attachments in Chromium. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

/** Twice the height of the window. */
const TALL =
  '<svg xmlns="http://www.w3.org/2000/svg" width="300" height="1600"><rect width="300" height="1600" fill="teal"/></svg>';

const stage = setStage(1);

async function write(path: string, body: string, type = 'text/markdown'): Promise<void> {
  const [bucket = '', key = ''] = path.split('/');
  const answer = await stage
    .member()
    .ask('PUT', `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`, { headers: { 'content-type': type }, body });
  assert.equal(answer.status, 200, answer.text);
}

test('a typed title is kept when the first folder appears', TIMEOUT, async () => {
  const opened = await stage.open('#/keys');
  const { page } = opened;
  await page.getByTestId('new-key').click();
  const title = page.getByTestId('new-key-name');
  await title.fill('Plan for May');
  await write('stock/lamp', 'Lamp');
  await page.getByTestId('new-key-bucket').waitFor();
  assert.equal(await title.inputValue(), 'Plan for May');
  assert.equal(await title.evaluate((field) => field === document.activeElement), true);
  await close(opened);
});

test('a new empty folder appears at once and survives a reload', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/stock');
  const { page } = opened;
  await page.getByTestId('new-bucket').click();
  await page.getByTestId('new-folder-name').fill('Projects');
  await assertAccessible(page, 'a new folder');
  await page.keyboard.press('Enter');
  const link = page.getByTestId('bucket').filter({ hasText: 'Projects' });
  await page.getByTestId('remove-folder').waitFor();
  await page.reload();
  await link.click();
  await page.getByTestId('remove-folder').click();
  await link.waitFor({ state: 'detached' });
  await close(opened);
});

test('pictures stay with their notes, and search matches stay in view', TIMEOUT, async () => {
  await write('notes/Boiler.svg', TALL, 'image/svg+xml');
  await write(
    'notes/Rounds',
    `![Boiler](Boiler.svg)\n\n${'Nothing here.\n\n'.repeat(5)}The zeppelin has landed.\n\n${'Nothing there.\n\n'.repeat(60)}`,
  );
  await write('notes/Week', 'All is well.');
  const opened = await stage.open('#/keys/notes/Week');
  const { page } = opened;
  await page.getByTestId('keys-in-notes').filter({ hasText: '1 image used in notes' }).waitFor();
  const rows = page.getByTestId('key-row');
  assert.deepEqual(await rows.locator('.name').allInnerTexts(), ['Rounds', 'Week']);
  await page.getByTestId('keys-pictures').click();
  await soon(async () => assert.equal(await rows.count(), 3));

  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('zeppelin');
  await page.getByTestId('palette-item').first().filter({ hasText: 'Rounds' }).click();
  await page.getByTestId('editor-text').locator('img[src^="data:image/svg+xml"]').waitFor();
  const words = page.getByTestId('editor-text').getByText('The zeppelin has landed.');
  await soon(async () => {
    const [place, height] = [await words.boundingBox(), await page.evaluate(() => innerHeight)];
    assert.ok(place !== null && place.y > 0 && place.y < height, JSON.stringify(place));
  });
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-item').first().filter({ hasText: 'Week' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByTestId('editor-text').getByText('All is well.').waitFor();
  await close(opened);
});
