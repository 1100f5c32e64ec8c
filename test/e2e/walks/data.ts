/** Walks through imports, exports, mirrors and backups. */
import assert from 'node:assert/strict';
import { appendFile, mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { pathOf } from '../harness/apart.ts';
import { goTo, runCommand, teamMenu } from '../harness/browser.ts';
import {
  assertContains,
  assertKeys,
  assertStored,
  click,
  enter,
  seedNote,
  seedTable,
  stage,
  startComputer,
  walk,
} from './walk.ts';
import { soon } from '../harness/polling.ts';

async function makeDir(name: string): Promise<string> {
  const dir = join(stage.dir, name);
  await mkdir(dir);
  return dir;
}

walk('a zip of notes from another app is previewed and imported', async (page) => {
  const buffer = Buffer.from(zipSync({ 'Bread.md': strToU8('Flour'), 'Soups/Leek.md': strToU8('Simmer') }));
  await runCommand(page, 'other apps');
  await page.getByTestId('import-file').setInputFiles({ name: 'Recipes.zip', mimeType: 'application/zip', buffer });
  await page.getByTestId('import-count').filter({ hasText: '2 notes' }).waitFor();
  await click(page, 'import-now', 'import-open');
  await assertStored('Recipes', 'Bread.md', 'Flour');
  await assertStored('Recipes', 'Soups/Leek.md', 'Simmer');
});

walk('a spreadsheet is imported into a table', async (page) => {
  await seedTable('Seeds', [{ field: 'Bags', kind: 'number' }], {});
  await goTo(page, '#/keys/Seeds');
  // The table replaces the list, and its menu, once the columns have loaded.
  await page.getByTestId('record-table').waitFor();
  await click(page, 'bucket-menu', 'open-import');
  const buffer = Buffer.from('Name,Bags\nBeans,4\nPeas,2\n');
  await page.getByTestId('import-file').setInputFiles({ name: 'Seeds.csv', mimeType: 'text/csv', buffer });
  await click(page, 'sheet-import');
  await assertKeys('Seeds', ['Beans', 'Peas']);
  await assertContains(pathOf('Seeds', 'Beans'), { Bags: 4 });
});

walk('a folder is exported as a zip of plain files', async (page) => {
  await seedNote('Minutes', 'March', 'All agreed');
  await goTo(page, '#/keys/Minutes');
  await click(page, 'bucket-menu', 'open-export', 'export-as-zip');
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'export-now')]);
  assert.deepEqual(unzipSync(await readFile(await download.path()))['March.md'], strToU8('All agreed'));
  await page.getByTestId('export-done').waitFor();
  await click(page, 'export-close');
});

walk('an edit in a mirrored folder reaches the team', async (page) => {
  const dir = await makeDir('mirror');
  await seedNote('Building', 'Roof.md', 'Leaks');
  await goTo(page, '#/keys/Building');
  await click(page, 'bucket-menu', 'open-export', 'export-as-folder', 'open-mirror');
  const dialog = page.getByTestId('mirror-dialog');
  await dialog.getByRole('textbox').fill(dir);
  await dialog.getByRole('button', { name: 'Start mirroring' }).click();
  await dialog.getByText('Up to date', { exact: true }).waitFor();
  await appendFile(join(dir, 'Roof.md'), ' no more');
  await assertStored('Building', 'Roof.md', 'Leaks no more');
  await dialog.getByRole('button', { name: 'Stop mirroring', exact: true }).click();
});

walk('a new computer starts a team, and restores a backup into it', async (page, t) => {
  const drive = await makeDir('drive');
  await seedNote('Orchard', 'Quinces.md', 'Prune in March');
  await teamMenu(page, 'nav-settings');
  await click(page, 'backup-change');
  await page.getByTestId('disk-folder').fill(drive);
  await click(page, 'backup-save');
  await page.getByText('1 backup in this folder').waitFor();

  const { member, page: fresh } = await startComputer(t, 'Replacement');
  await enter(fresh, 'team-name', 'New orchard');
  await click(fresh, 'restore-first');
  await fresh.getByTestId('disk-folder').fill(drive);
  await click(fresh, 'restore-continue', 'import-now');
  await soon(async () =>
    assert.equal((await member.ask('GET', pathOf('Orchard', 'Quinces.md'))).text, 'Prune in March'),
  );
});
