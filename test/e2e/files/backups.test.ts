// @tier full: screens beyond daily work
// @needs browser
/** Tests daily backups in the window. */
import assert from 'node:assert/strict';
import { glob, mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const NOTE = '/v1/buckets/Notes/keys/Plan.md';
const PASSPHRASE = 'quince and medlar';

const stage = setStage(0);

test('backups are set up in Settings, report a missing drive, and restore a new team', TIMEOUT, async () => {
  const [old, fresh] = await Promise.all([stage.start('old', ALONE), stage.start('fresh', ALONE)]);
  const [drive, moved] = [join(stage.dir, 'drive'), join(stage.dir, 'moved')];
  await mkdir(drive);
  await old.ask('PUT', NOTE, { body: 'Prune the quinces' });
  await old.ask('PUT', '/v1/buckets/Notes/keys/Long.md', { body: 'quince '.repeat(30_000) });
  const first = await stage.open('#/settings', old);
  let { page } = first;
  await page.getByTestId('backup-change').click();
  await page.getByTestId('disk-folder').fill(drive);
  await page.getByTestId('backup-protect').check();
  await page.getByTestId('backup-passphrase').fill(PASSPHRASE);
  await page.getByTestId('backup-save').click();
  await page.getByText('Passphrases don’t match.').waitFor();
  await page.getByTestId('backup-again').fill(PASSPHRASE);
  await screenshotThemes(page, 'backup-form');
  await assertUsable(page, 'the backup form');
  await page.getByTestId('backup-save').click();
  await page.getByTestId('backup-save').waitFor({ state: 'detached' });
  await page.getByTestId('status-footer').click();
  await page.getByTestId('backup-line').filter({ hasText: 'Last backup: just now' }).waitFor(SLOW);
  await page.keyboard.press('Escape');
  await page.getByText('1 backup in this folder').click();
  await screenshotThemes(page, 'backups');
  await assertUsable(page, 'the backup settings');

  await rename(drive, moved);
  await page.getByTestId('backup-now').click();
  await page.getByTestId('backup-error').filter({ hasText: 'Connect the drive' }).waitFor();
  await goTo(page, '#/keys');
  await page.locator('[data-testid=status-footer][data-tone=warn]').click();
  await page.getByTestId('backup-warning').waitFor(SLOW);
  assert.equal(await page.getByTestId('warning').count(), 0, 'no banner repeats the warning');
  await screenshotThemes(page, 'backup-failed');
  await assertUsable(page, 'the status after a failed backup');
  await page.getByTestId('show-backups').click();
  await page.getByTestId('backup-error').waitFor();
  await close(first);

  for await (const file of glob(join(moved, '*/*.jsonl.age')))
    await writeFile(file, (await readFile(file)).fill(0, 100_000, 100_100));
  const second = await stage.open('', fresh);
  ({ page } = second);
  await screenshotThemes(page, 'backup-first-screen');
  await page.getByTestId('restore-first').click();
  await page.getByTestId('disk-folder').fill(moved);
  await page.getByTestId('restore-passphrase').fill('something else');
  await page.getByTestId('restore-continue').click();
  await page.getByText('Incorrect passphrase').waitFor();
  await screenshotThemes(page, 'backup-restore');
  await assertUsable(page, 'choosing a backup');
  await page.getByTestId('restore-passphrase').fill(PASSPHRASE);
  await page.keyboard.press('Enter');
  await page.getByTestId('import-now').waitFor();
  assert.match(await page.getByTestId('import-lost').innerText(), /Long.*Damaged/s);
  await screenshotThemes(page, 'backup-preview');
  await page.getByTestId('import-now').click();
  await page.getByTestId('import-close').click();
  assert.equal((await fresh.ask('GET', NOTE)).text, 'Prune the quinces');
  await close(second);
});
