// @tier ci
// @needs browser
/** Exports plain files from the window. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { unzipSync } from 'fflate';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const FILES = ['.ringleaf-export.json', 'Plan (conflict).md', 'Plan.md'];

const stage = setStage(1, async () => {
  for (const body of ['ours', 'theirs'])
    await writeToAll(stage.member(0), '/v1/buckets/notes/keys/Plan', {
      headers: { 'content-type': 'text/markdown' },
      body,
    });
});

test('the open folder goes out as a zip, into a new folder, and as CSV with warnings', TIMEOUT, async () => {
  const window = await stage.open('#/keys/notes', stage.member(0));
  const { page } = window;
  await page.getByTestId('key-row').first().waitFor();
  await runCommand(page, 'export');
  await page.getByTestId('export-as-zip').check();
  const download = page.waitForEvent('download');
  await page.getByTestId('export-now').press('Enter');
  const saved = await download;
  assert.match(saved.suggestedFilename(), /^ringleaf-notes-[\d-]+\.zip$/);
  assert.deepEqual(Object.keys(unzipSync(readFileSync(await saved.path()))).sort(), FILES);
  await page.getByTestId('export-close').click();
  await page.getByTestId('export-dialog').waitFor({ state: 'detached' });

  await runCommand(page, 'export');
  await page.getByTestId('export-as-folder').check();
  await page.getByTestId('disk-folder').fill(join(stage.dir, 'unplugged'));
  await page.getByTestId('disk-folder').press('Enter');
  await page.getByText(/The folder .+ doesn’t exist/).waitFor();
  await assertAccessible(page, 'export into a folder');
  await screenshotThemes(page, 'export-folder');
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, 'export-folder-narrow');
  await page.getByTestId('disk-folder').fill(stage.dir);
  await page.getByTestId('export-now').click();
  await page.getByTestId('export-done').filter({ hasText: '3 files' }).waitFor();
  await screenshot(page, 'export-folder-done');
  assert.deepEqual(readdirSync(await page.getByTestId('export-place').innerText()).sort(), FILES);
  await page.keyboard.press('Escape');
  await page.getByTestId('export-done').waitFor({ state: 'detached' });

  await writeToAll(stage.member(0), '/v1/buckets/notes/keys/Nut', {
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ serial: '1'.repeat(30_000), note: 'x;=5+5;y' }),
  });
  await runCommand(page, 'export');
  await page.getByTestId('export-as-csv').check();
  await page.getByTestId('export-now').click();
  for (const hasText of ['1 row is too large', '1 cell could run as a formula'])
    await page.getByTestId('export-warning').filter({ hasText }).waitFor();
  await screenshotThemes(page, 'export-warnings');
  await close(window);
});

test('a note is downloaded as Markdown, or as a zip with only its own files', TIMEOUT, async () => {
  const write = (path: string, body: string, type = 'text/markdown') =>
    writeToAll(stage.member(0), `/v1/buckets/${path}`, { headers: { 'content-type': type }, body });
  await write('art/keys/logo.svg', '<svg/>', 'image/svg+xml');
  await write('letters/keys/Prices.csv', 'a,b', 'text/csv');
  await write('letters/keys/Offer%20draft', 'Private. See [[Offer]].');
  await write('letters/keys/Offer', '![](/art/logo.svg) [[Prices.csv]] [[Offer draft]]');
  const window = await stage.open('', stage.member(0));
  const { page } = window;
  const download = async (key: string, words: string): Promise<readonly [string, Buffer]> => {
    await goTo(page, `#/keys/letters/${key}`);
    await page.getByTestId('editor-text').getByText(words).first().waitFor();
    await page.getByTestId('editor-menu').click();
    const [saved] = await Promise.all([page.waitForEvent('download'), page.getByTestId('menu-download').click()]);
    return [saved.suggestedFilename(), readFileSync(await saved.path())];
  };
  assert.deepEqual((await download('Offer%20draft', 'Private')).map(String), [
    'Offer draft.md',
    'Private. See [[Offer]].',
  ]);
  const [name, zip] = await download('Offer', 'Prices');
  const files = unzipSync(zip);
  assert.equal(name, 'Offer.zip');
  assert.deepEqual(Object.keys(files).sort(), ['art/logo.svg', 'letters/Offer.md', 'letters/Prices.csv']);
  assert.match(new TextDecoder().decode(files['letters/Offer.md']), /art\/logo\.svg/);

  for (const name of ['east', 'west']) {
    await write(`letters/keys/${name}.svg`, '<svg/>', 'image/svg+xml');
    await write('letters/keys/Route', `Directions ![](${name}.svg)`);
  }
  const [, conflict] = await download('Route', 'Directions');
  assert.deepEqual(Object.keys(unzipSync(conflict)).sort(), [
    'Route (conflict).md',
    'Route.md',
    'east.svg',
    'west.svg',
  ]);
  await close(window);
});
