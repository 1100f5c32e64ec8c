// @tier full
// @needs browser
/** Deletes a folder that is mirrored, and that has an image which a note elsewhere shows. Also replaces a mirror's store. */
import assert from 'node:assert/strict';
import { readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

// @tier ci
test('deleting a folder keeps a used image and pauses its mirror, which asks after an undo', TIMEOUT, async () => {
  const write = (path: string, type: string, body: string) =>
    writeToAll(stage.member(), `/v1/buckets/${path}`, { body, headers: { 'content-type': type } });
  const keysIn = async (bucket: string) =>
    (await stage.member(1).ask('GET', `/v1/buckets/${bucket}/keys`)).json().keys.map(({ key }: { key: string }) => key);
  const dir = join(stage.dir, 'Plans');
  const files = () => readdirSync(dir).filter((name) => !name.startsWith('.'));
  await write('Plans/keys/Roof.md', 'text/markdown', 'Roof');
  await write('Plans/keys/roof.png', 'image/png', 'image');
  await write('Desk/keys/Offer.md', 'text/markdown', '![](/Plans/roof.png)');
  await stage.member().ask('PUT', '/v1/buckets/Plans/mirror', { body: JSON.stringify({ dir }) });
  const opened = await stage.open('#/keys/Plans');
  const { page } = opened;
  const [confirm, banner, dialog] = [
    page.getByTestId('delete-dialog'),
    page.getByTestId('mirror-banner'),
    page.getByTestId('mirror-dialog'),
  ];

  for (const testid of ['bucket-menu', 'delete-folder']) await page.getByTestId(testid).click();
  for (const text of ['1 item will move to the Trash', '1 file is used in a note', `removed from ${dir}`])
    await confirm.getByText(text).waitFor();
  await screenshotThemes(page, 'delete-mirrored-folder');
  await assertAccessible(page, 'deleting a mirrored folder');
  await page.getByTestId('confirm-delete').click();
  await page.getByText('Moved 1 file to the folder of a note that uses it.').waitFor();
  await banner.getByText('“Plans” was deleted, so its mirror is paused.').waitFor();
  await soon(async () => assert.deepEqual([files(), await keysIn('Desk')], [[], ['Offer.md', 'roof.png']]));
  assert.equal((await stage.member().ask('GET', '/v1/buckets/Desk/keys/Offer.md')).text, '![](/Desk/roof.png)');

  writeFileSync(join(dir, 'Private.md'), 'private');
  await banner.getByRole('button', { name: 'Review…' }).click();
  await dialog.getByText('Paused', { exact: true }).waitFor();
  await screenshotThemes(page, 'mirror-deleted');
  await assertAccessible(page, 'the mirror of a deleted folder');
  await dialog.getByRole('button', { name: 'Open Trash' }).click();
  await page.getByTestId('trash-undelete').filter({ hasText: 'Roof' }).waitFor();

  await page.keyboard.press('ControlOrMeta+z');
  await banner.getByText('is syncing again, but 1 file in').waitFor();
  await soon(async () => assert.deepEqual(files().sort(), ['Private.md', 'Roof.md', 'roof.png']));
  assert.deepEqual(await keysIn('Plans'), ['Roof.md', 'roof.png']);
  await banner.getByRole('button', { name: 'Review…' }).click();
  await dialog.getByText('Not shared: Private.md').waitFor();
  await screenshotThemes(page, 'mirror-new-files');
  await assertAccessible(page, 'the question about new files');
  await dialog.getByRole('button', { name: 'Share with team' }).click();
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  await soon(async () => assert.deepEqual(await keysIn('Plans'), ['Private.md', 'Roof.md', 'roof.png']));
  await close(opened);
});

test('a mirror whose store was replaced is paused until its user continues', TIMEOUT, async () => {
  const dir = join(stage.dir, 'Shop');
  await writeToAll(stage.member(), '/v1/buckets/Shop/keys/Hours.md', { body: 'Nine' });
  await stage.member(1).ask('PUT', '/v1/buckets/Shop/mirror', { body: JSON.stringify({ dir }) });
  await stage.member(1).stop();
  renameSync(join(stage.member(1).dataDir, 'store'), join(stage.dir, 'lost-store'));
  const opened = await stage.open('', await stage.startAgain(1));
  const { page } = opened;
  const dialog = page.getByTestId('mirror-dialog');
  await page.getByTestId('mirror-banner').getByRole('button', { name: 'Review…' }).click();
  await dialog.getByText('its sync history was lost').waitFor();
  await screenshotThemes(page, 'mirror-reset');
  await assertAccessible(page, 'a mirror that has lost its state');
  await dialog.getByRole('button', { name: 'Continue with this folder' }).click();
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  await close(opened);
});
