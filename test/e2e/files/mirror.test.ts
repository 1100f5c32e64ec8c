// @tier ci
// @needs browser
/** Starts, answers and stops a mirror in the window. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertReachable, assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

test('the window starts a mirror, asks when its files are gone, and stops it', TIMEOUT, async () => {
  const headers = { 'content-type': 'text/markdown' };
  const names = ['Roof.md', 'Cellar.md'];
  for (const name of names) await writeToAll(stage.member(), `/v1/buckets/Plans/keys/${name}`, { body: name, headers });
  const root = join(stage.dir, 'Plans');
  const opened = await stage.open('#/keys/Plans');
  const { page } = opened;
  const dialog = page.getByTestId('mirror-dialog');
  const press = (name: string) => dialog.getByRole('button', { name, exact: true }).click();

  await page.getByTestId('bucket-menu').click();
  for (const testid of ['open-export', 'export-as-folder', 'open-mirror']) await page.getByTestId(testid).click();
  await dialog.getByRole('textbox').fill('Plans');
  await press('Start mirroring');
  await dialog.getByText('Enter the full path').waitFor();
  await screenshotThemes(page, 'mirror-start');
  await assertUsable(page, 'starting a mirror');
  await dialog.getByRole('textbox').fill(root);
  await page.keyboard.press('Enter');
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  assert.equal(readFileSync(join(root, 'Roof.md'), 'utf8'), 'Roof.md');
  await press('Done');

  for (const name of names) rmSync(join(root, name));
  await page.getByTestId('mirror-banner').getByRole('button', { name: 'Review…' }).click();
  await dialog.getByText('2 files are missing').waitFor();
  await screenshotThemes(page, 'mirror-question');
  await assertUsable(page, 'a paused mirror');
  await press('Restore files');
  await page.getByTestId('mirror-banner').waitFor({ state: 'detached' });
  await soon(async () => assert.ok(names.every((name) => existsSync(join(root, name)))));
  await press('Done');

  await page.getByTestId('bucket-menu').click();
  await page.getByTestId('bucket-settings').click();
  const section = page.getByTestId('settings-mirror');
  await section.getByText(root).scrollIntoViewIfNeeded();
  await screenshotThemes(page, 'mirror-settings');
  await section.getByRole('button').click();
  await press('Stop mirroring');
  await section.getByRole('button', { name: 'Set up mirror…' }).waitFor();

  const checkout = join(stage.dir, 'checkout');
  mkdirSync(join(checkout, '.git'), { recursive: true });
  for (const name of ['.gitignore', '.env']) writeFileSync(join(checkout, name), '.env');
  await section.getByRole('button').click();
  await dialog.getByRole('textbox').fill(checkout);
  await press('Start mirroring');
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  writeFileSync(join(checkout, '.gitignore'), 'Roof.md');
  await dialog.getByText('.gitignore previously excluded it').waitFor();
  await dialog.getByText('keeps syncing because the team already has it').waitFor();
  await screenshotThemes(page, 'mirror-ignored');
  await assertReachable(page, 'the files that .gitignore names');
  assert.equal((await stage.member().ask('GET', '/v1/buckets/Plans/keys/.env')).status, 404);
  await close(opened);
});

test('the window shows open files and held saves, and updates an open file on request', TIMEOUT, async () => {
  const [own, teammate] = [join(stage.dir, 'own'), join(stage.dir, 'teammate')];
  const name = 'Floor.dwg';
  const path = `/v1/buckets/Office/keys/${name}`;
  const dated = new Date('2019-05-01T12:00:00Z');
  mkdirSync(join(own, 'Old'), { recursive: true });
  writeFileSync(join(own, name), '\0first');
  utimesSync(join(own, name), dated, dated);
  for (let n = 0; n < 21; n += 1) writeFileSync(join(own, 'Old', `${n}.txt`), `file ${n}`);
  await writeToAll(stage.member(), '/v1/buckets/Office/keys/Notes.txt', { body: 'notes' });
  const opened = await stage.open('#/keys/Office');
  const { page } = opened;
  const dialog = page.getByTestId('mirror-dialog');
  const press = (label: string) => dialog.getByRole('button', { name: label }).click();

  await page.getByTestId('bucket-menu').click();
  for (const testid of ['open-export', 'export-as-folder', 'open-mirror']) await page.getByTestId(testid).click();
  await dialog.getByRole('textbox').fill(own);
  await press('Start mirroring');
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  assert.equal((await stage.member().ask('GET', path)).headers['x-written-at'], dated.toISOString());

  await stage
    .member(1)
    .ask('PUT', '/v1/buckets/Office/mirror', {
      body: JSON.stringify({ dir: teammate }),
      headers: { 'content-type': 'application/json' },
    });
  for (const dir of [own, teammate]) writeFileSync(join(dir, 'Floor.dwl'), dir);
  writeFileSync(join(teammate, name), '\0second');
  await dialog.getByText('Up to date, except for 1 open file').waitFor();
  assert.equal(await page.getByTestId('mirror-banner').count(), 0);
  await screenshotThemes(page, 'mirror-waiting');
  await assertUsable(page, 'a file that waits for its app');
  assert.equal(readFileSync(join(own, name), 'utf8'), '\0first');
  await press('Update anyway');
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  assert.equal(readFileSync(join(own, name), 'utf8'), '\0second');
  await press('Done');
  await page.evaluate((key) => (location.hash = `#/keys/Office/${key}`), name);
  await page.getByTestId('open-elsewhere').waitFor();

  rmSync(join(own, 'Old'), { recursive: true });
  await page.getByTestId('mirror-banner').waitFor();
  writeFileSync(join(own, 'Notes.txt'), 'more notes');
  await page.locator('[data-safety=unstored]').click();
  await page.getByTestId('closing-detail').getByText('Notes.txt: The mirror is paused').waitFor();
  await screenshotThemes(page, 'mirror-unstored');
  await close(opened);
});
