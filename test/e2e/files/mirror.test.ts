// @tier ci
// @needs browser
/** Starts, answers and stops a mirror in the window. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { soon } from '../../cluster/harness/member-harness.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);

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
  const warning = page.getByTestId('mirror-warning');
  mkdirSync(join(checkout, '.git'), { recursive: true });
  await section.getByRole('button').click();
  await dialog.getByRole('textbox').fill(checkout);
  await press('Start mirroring');
  await warning.getByText('This folder is a Git checkout').waitFor();
  await assertUsable(page, 'the warning about a git checkout');
  await warning.getByRole('button', { name: 'Cancel' }).click();
  assert.deepEqual(readdirSync(checkout), ['.git']);
  await press('Start mirroring');
  await warning.getByRole('button', { name: 'Share all files' }).click();
  await dialog.getByText('Up to date, except for 1 item').waitFor();
  await close(opened);
});
