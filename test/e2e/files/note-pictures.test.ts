// @tier ci
// @needs browser
/** Saves small files, deletes notes with their images, counts a folder's items, and shows the authors of a backup. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, shareStage, writer } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(2);

const PIXEL = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);

const write = (bucket: string, key: string, type: string, body: string | Buffer) =>
  writeToAll(stage.member(), pathOf(bucket, key), { body, headers: { 'content-type': type } });
const rowOf = (page: Page, key: string) => page.locator(`[role="option"][data-key="${key}"]`);

test('a small file is saved with its name and its stored bytes', TIMEOUT, async () => {
  const files = {
    'Prices.csv': ['text/csv', Buffer.from('Artikel;Preis\r\nSäge;1,50\r\n', 'latin1')],
    'Run.log': ['text/plain', Buffer.from('\uFEFFStarted\r\nStopped')],
    'Setup.json': ['application/json', Buffer.from('{ "size": 1.10 }\n')],
  } as const;
  for (const [key, [type, bytes]] of Object.entries(files)) await write('Files', key, type, bytes);
  const opened = await stage.open('#/keys/Files/Prices.csv', stage.member(1));
  const { page } = opened;
  const assertSaves = async (key: keyof typeof files, save: () => Promise<void>): Promise<void> => {
    const [download] = await Promise.all([page.waitForEvent('download'), save()]);
    assert.deepEqual([download.suggestedFilename(), await readFile(await download.path())], [key, files[key][1]]);
  };

  await assertSaves('Prices.csv', () => page.getByTestId('save-file').click());
  await page.getByRole('grid').getByText('Säge').waitFor();
  await screenshotThemes(page, 'small-file');
  await assertAccessible(page, 'a small file');
  await rowOf(page, 'Run.log').click();
  await page.getByTestId('editor-text').getByText('Stopped').waitFor();
  await assertSaves('Run.log', () => page.getByTestId('save-file').press('Enter'));
  await assertSaves('Run.log', () => runCommand(page, 'Save as'));
  await rowOf(page, 'Setup.json').click({ button: 'right' });
  await assertSaves('Setup.json', () => page.getByRole('menuitem', { name: 'Save as…' }).click());
  await close(opened);
});

// @tier full
test('images are not counted, go to the Trash with their notes, and return with them', TIMEOUT, async () => {
  for (const name of ['Gate', 'Roof', 'Old/Shed']) {
    await write('Yard', `${name}.png`, 'image/png', PIXEL);
    await write('Yard', `${name}.md`, 'text/markdown', `![](${name.replace('Old/', '')}.png)\n\nEnd.`);
  }
  await write('Yard', 'Old/Loose.png', 'image/png', PIXEL);
  const assertPictures = (...expected: string[]) =>
    soon(async () => {
      const { keys } = (await stage.member(1).ask('GET', '/v1/buckets/Yard/keys')).json();
      const pictures = keys.map(({ key }: { key: string }) => key).filter((key: string) => /^\w+\.png$/.test(key));
      assert.deepEqual(pictures, expected);
    });
  const opened = await stage.open('#/keys/Yard');
  const { page } = opened;
  const dialog = page.getByTestId('delete-dialog');

  await soon(async () => assert.match(await rowOf(page, 'Old/').innerText(), /Old\D+2\D*$/));
  await rowOf(page, 'Old/').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Delete…' }).click();
  await dialog.getByText('2 items will move to the Trash').waitFor();
  await screenshotThemes(page, 'folder-count');
  await page.keyboard.press('Escape');

  await rowOf(page, 'Roof.md').click();
  for (const testid of ['editor-menu', 'delete-key', 'confirm-delete']) await page.getByTestId(testid).click();
  await assertPictures('Gate.png');
  await page.getByRole('button', { name: 'Undo' }).click();
  await assertPictures('Gate.png', 'Roof.png');

  await page.getByText('2 images used in notes').waitFor();
  await rowOf(page, 'Gate.md').click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Select items' }).click();
  await rowOf(page, 'Roof.md').click();
  await page.keyboard.press('Delete');
  await dialog.getByText('2 items will move to the Trash').waitFor();
  await page.getByTestId('confirm-delete').press('Enter');
  await assertPictures();

  const bens = await stage.open('#/trash/Yard', stage.member(1));
  await bens.page
    .getByTestId('trash-undelete')
    .filter({ hasText: /Roof(?!\.png)/ })
    .click();
  await assertPictures('Roof.png');
  await bens.page.getByRole('button', { name: 'Undo' }).waitFor();
  await bens.page.keyboard.press('ControlOrMeta+z');
  await assertPictures();
  await close(bens);
  await close(opened);
});

test('a new team shows who wrote a restored note, and has an empty Trash', TIMEOUT, async () => {
  await write('Minutes', 'March.md', 'text/markdown', 'All agreed');
  const { headers } = await write('Minutes', 'Draft.md', 'text/markdown', 'Agenda');
  const seen = { 'x-causal-context': String(headers['x-causal-context']) };
  await writeToAll(stage.member(), pathOf('Minutes', 'Draft.md'), { headers: seen }, 'DELETE');
  const { text: body } = await stage.member().ask('GET', '/v1/export');
  const fresh = await stage.start('fresh', ALONE);
  const opened = await stage.open('', fresh);
  const { page } = opened;
  assert.equal((await fresh.ask('POST', '/v1/import', { body })).json().failures, 0);

  await goTo(page, '#/keys/Minutes/March.md');
  await rowOf(page, 'March.md')
    .getByTitle(`Edited by ${writer(0)}`)
    .waitFor();
  await page.getByTestId('editor').getByText(writer(0)).waitFor();
  await screenshotThemes(page, 'restored-author');
  await goTo(page, '#/trash/Minutes');
  await page.getByText(/Trash is empty/).waitFor();
  await close(opened);
});
