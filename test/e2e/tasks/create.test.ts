// @tier ci
// @needs browser
/** Starts tables and pages in an empty team, and uses a folder's menu. The tests build on each other. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { storedTitle } from '../../../main/shared/meaning/rows.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, goTo, runCommand } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);

async function click(page: Page, ...ids: readonly string[]): Promise<void> {
  for (const id of ids) await page.getByTestId(id).click();
}

function focused(page: Page, id: string): Promise<void> {
  return page.locator(`[data-testid=${id}]:focus`).waitFor();
}

function stored(bucket: string, key: string): Promise<void> {
  const path = `/v1/buckets/${encodeURIComponent(bucket)}/keys/${encodeURIComponent(key)}`;
  return soon(async () => assert.equal((await stage.member().ask('GET', path)).status, 200));
}

test('three clicks start a stock list with its suppliers', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await click(page, 'nav-new');
  await focused(page, 'new-choice-note');
  await assertUsable(page, 'New');
  await screenshotThemes(page, 'new');
  await click(page, 'new-choice-stock');
  await screenshot(page, 'new-stock');
  await click(page, 'new-folder-make');
  await page.getByRole('columnheader', { name: 'Supplier' }).waitFor();
  await focused(page, 'new-record-name');
  await close(opened);

  // Another window has none of the first one's view settings.
  const other = await stage.open('#/keys/Suppliers');
  await other.page.getByRole('columnheader', { name: 'Stock value' }).waitFor();
  await close(other);
});

// @tier full
test("a table's menu imports and exports its rows", TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Suppliers');
  const { page } = opened;
  // Menus and dialogs must also work with the animations that most users have.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.getByTestId('new-record-name').fill('Velo Trade');
  await page.getByRole('heading', { name: 'Suppliers' }).click();
  await stored('Suppliers', 'Velo Trade');
  await goTo(page, '#/keys/Stock');
  await page.getByRole('columnheader', { name: 'Minimum' }).waitFor();
  await click(page, 'bucket-menu');
  await page.getByTestId('open-import').waitFor();
  assert.equal(await page.getByRole('menuitem').count(), 11);
  await screenshot(page, 'folder-menu');
  await click(page, 'open-import');
  const buffer = Buffer.from('Name,In stock,Minimum,Price,Supplier\nBell,4,4,5,Velo Trade\nPads,3,5,12.5,Velo Trade\n');
  await page.getByTestId('import-file').setInputFiles({ name: 'parts.csv', mimeType: 'text/csv', buffer });
  await click(page, 'sheet-import');
  await page.getByTestId('record').getByText('37.50').waitFor();
  await page.getByTestId('view-tab').getByText('Below minimum').click();
  await page.getByTestId('record').filter({ hasText: 'Bell' }).waitFor({ state: 'hidden' });
  await page.getByTestId('record').filter({ hasText: 'Pads' }).waitFor();

  await click(page, 'bucket-menu', 'open-export', 'export-as-csv');
  await screenshot(page, 'export');
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'export-now')]);
  assert.match(download.suggestedFilename(), /Stock.*\.csv$/);

  await goTo(page, '#/keys/Suppliers');
  await page.getByTestId('record').getByText('57.50').waitFor();
  await click(page, 'bucket-menu', 'delete-folder');
  await page.getByTestId('delete-dialog').getByText('Pads').waitFor();
  await screenshot(page, 'delete-linked');
  await close(opened);
});

test('a row that is saved after its table has closed can be undone and redone', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Suppliers');
  const { page } = opened;
  const gate = await LinkGate.before(page);
  await page.reload();
  await page.getByTestId('new-record-name').fill('Late Parts');
  gate.hold('put');
  await page.getByRole('heading', { name: 'Suppliers' }).click();
  await goTo(page, '#/keys/Stock');
  await page.getByRole('columnheader', { name: 'Minimum' }).waitFor();
  gate.release();
  await stored('Suppliers', 'Late Parts');

  await goTo(page, '#/keys/Suppliers');
  const row = page.getByTestId('record').filter({ hasText: 'Late Parts' });
  await row.waitFor();
  await page.keyboard.press('Control+z');
  await row.waitFor({ state: 'detached' });
  await page.keyboard.press('Control+Shift+z');
  await row.waitFor();
  await close(opened);
});

test('the keyboard starts the other tables, and undoes one', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  for (const [command, name] of [
    ['New task board', 'Status'],
    ['New service dates table', 'Interval in months'],
    ['New contacts table', 'Company'],
  ] as const) {
    await runCommand(page, command);
    await focused(page, 'new-folder-name');
    await page.keyboard.press('Enter');
    await page.getByRole('columnheader', { name }).waitFor();
    await focused(page, 'new-record-name');
  }
  await page.keyboard.press('Control+z');
  await page.getByTestId('bucket').getByText('Contacts').waitFor({ state: 'detached' });

  await click(page, 'nav-new');
  await focused(page, 'new-choice-note');
  await page.setViewportSize({ width: 390, height: 760 });
  await screenshot(page, 'new-narrow');
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await focused(page, 'new-folder-name');
  await page.keyboard.type('Stock\n');
  await page.getByRole('alert').getByText('already exists').waitFor();
  await page.keyboard.type(' 2026/27\n');
  await page.getByRole('region', { name: 'Stock 2026/27' }).getByRole('columnheader', { name: 'Remarks' }).waitFor();
  await page.getByTestId('new-record-name').fill('Tube 26/28');
  await page.keyboard.press('Enter');
  await stored('Stock 2026/27', storedTitle('Tube 26/28'));
  await close(opened);
});

test('a typed slash stays in the title of a page or subfolder', TIMEOUT, async () => {
  const opened = await stage.open('#/home');
  const { page } = opened;
  await click(page, 'nav-new', 'new-choice-note');
  await focused(page, 'new-key-name');
  await page.keyboard.type('Salaries 2025/26\n');
  await page.getByTestId('title').getByText('Salaries 2025/26').click();
  await page.getByTestId('title-edit').fill('Salaries 2026/27');
  await page.keyboard.press('Enter');
  const row = page.getByTestId('key-row').getByText('Salaries 2026/27');
  await row.waitFor();
  await page.getByTestId('key-row').getByText('Salaries 2025/26').waitFor({ state: 'detached' });
  await page.getByTestId('key-rows').press('Home');
  await page.keyboard.press('Shift+F10');
  await click(page, 'menu-rename');
  await page.getByTestId('move-subfolder').fill('In/out');
  await assertUsable(page, 'Move');
  await screenshot(page, 'move');
  await click(page, 'confirm-rename');
  await stored('Notes', `${storedTitle('In/out')}/${storedTitle('Salaries 2026/27')}`);
  await row.waitFor({ state: 'detached' });
  await page.getByTestId('key-search').fill('Salaries 2026/27');
  await row.waitFor();

  await click(page, 'new-key', 'new-choice-folder');
  await page.getByTestId('new-folder-name').fill('Q1/Q2');
  await page.keyboard.press('Enter');
  await page.getByText('This folder is empty').waitFor();
  await click(page, 'folder-up');
  await page.reload();
  await page.getByRole('treeitem', { name: 'Q1/Q2' }).waitFor();
  const subfolder = page.getByTestId('key-rows').getByText('Q1/Q2');
  await subfolder.click({ button: 'right' });
  await click(page, 'menu-delete', 'confirm-delete');
  await subfolder.waitFor({ state: 'detached' });
  await page.getByRole('listitem').filter({ hasText: 'Deleted Q1/Q2' }).getByRole('button', { name: 'Undo' }).click();
  await subfolder.waitFor();
  await screenshot(page, 'empty-subfolder');
  await page.getByTestId('key-search').fill('Salaries 2026/27');
  await row.click({ button: 'right' });
  await click(page, 'menu-rename');
  await page.getByTestId('move-path').selectOption({ label: 'Q1/Q2' });
  await click(page, 'confirm-rename');
  await stored('Notes', `${storedTitle('Q1/Q2')}/${storedTitle('Salaries 2026/27')}`);

  await page.getByRole('treeitem', { name: 'Q1/Q2' }).click();
  await click(page, 'new-key', 'new-choice-folder');
  await page.getByTestId('new-folder-name').fill('Later');
  await page.keyboard.press('Enter');
  await page.getByTestId('key-list').getByRole('button', { name: 'New note' }).click();
  await focused(page, 'new-key-name');
  await page.keyboard.type('Plan\n');
  await stored('Notes', `${storedTitle('Q1/Q2')}/Later/Plan`);
  await close(opened);
});

// @tier full
test('an imported row with a slash keeps its name, and a link makes no subfolder', TIMEOUT, async () => {
  const member = stage.member();
  const body = 'key,Minimum\nTube 26/28,2\n';
  await member.ask('POST', '/v1/buckets/Stock/import', { headers: { 'content-type': 'text/csv' }, body });
  const note = { headers: { 'content-type': 'text/markdown' }, body: 'Plans\n\nSee [[Budget 2026/27]].\n\nEnd' };
  await member.ask('PUT', '/v1/buckets/Notes/keys/Index', note);
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await page.getByTestId('record').getByText('Tube 26/28').waitFor();
  await click(page, 'new-key');
  await page.getByTestId('new-key-name').fill('Tube 26/28');
  await page.keyboard.press('Enter');
  await page.getByTestId('new-key-taken').getByRole('link').click();
  await page.getByTestId('title').getByText('Tube 26/28').waitFor();
  await click(page, 'editor-menu', 'move-key');
  await page.getByTestId('rename-bucket').selectOption('Suppliers');
  await click(page, 'confirm-rename');
  await page.waitForURL(/Suppliers\/Tube%2026%2F28$/);

  await goTo(page, '#/keys/Notes/Index');
  await page.getByTestId('editor-text').getByText('27').click();
  await page.waitForURL(({ hash }) => hash.endsWith(encodeURIComponent(storedTitle('Budget 2026/27'))));
  await close(opened);
});

// @tier full
test('New adds rows with the same title, and starts a page away from the table', TIMEOUT, async () => {
  const member = stage.member();
  const columns = [{ field: 'Customer', label: 'Customer', kind: 'text', role: 'title' }];
  await member.ask('PUT', '/v1/buckets/Orders/columns', { body: JSON.stringify({ columns }) });
  const row = { headers: { 'content-type': 'application/json' }, body: '{"Customer":"Miller"}' };
  await member.ask('PUT', '/v1/buckets/Orders/keys/Miller', row);
  const opened = await stage.open('#/keys/Orders');
  const { page } = opened;
  await click(page, 'nav-new', 'new-choice-record');
  await focused(page, 'new-key-name');
  await page.keyboard.type('Miller\n');
  await soon(async () =>
    assert.match((await member.ask('GET', '/v1/buckets/Orders/export?format=csv')).text, /Miller ~\w+,Miller/),
  );
  await page.getByTestId('record').nth(1).waitFor();
  await click(page, 'nav-new', 'new-choice-note');
  await page.locator('[data-testid=new-key-kind][data-kind=note]').waitFor();
  await page.getByTestId('table-grid').waitFor({ state: 'hidden' });
  await close(opened);
});

test('a German window makes a German stock list', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await page.evaluate(() => localStorage.setItem('ringleaf.language', 'de'));
  await page.reload();
  await click(page, 'nav-new', 'new-choice-stock');
  await page.getByTestId('new-suppliers').selectOption('Suppliers');
  await click(page, 'new-folder-make');
  await page.getByTestId('view-tab').getByText('Unter Mindestbestand').waitFor();
  assert.match((await stage.member().ask('GET', '/v1/buckets/Lager/columns')).text, /"folder":"Suppliers"/);
  await focused(page, 'new-record-name');
  await page.keyboard.type('Kette\n');
  await page.getByRole('link', { name: 'Kette' }).click();
  await page.setViewportSize({ width: 390, height: 760 });
  const height = async (label: string) =>
    (await page.getByTestId('form').getByText(label, { exact: true }).boundingBox())?.height;
  await soon(async () => assert.equal(await height('Mindestbestand'), await height('Preis')));
  await screenshot(page, 'row-german-narrow');
  await close(opened);
});

// @tier full
test('another team is a destination of Move', TIMEOUT, async () => {
  const made = await stage
    .member()
    .ask('POST', '/v1/teams', {
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ name: 'Club' }),
    });
  assert.ok(made.status < 300, made.text);
  const opened = await stage.open('#/keys/Notes');
  const { page } = opened;
  const folder = page.getByTestId('folder-row').getByText('Q1/Q2');
  await folder.click({ button: 'right' });
  await click(page, 'menu-rename');
  await page.getByTestId('rename-bucket').selectOption({ label: 'Club' });
  await click(page, 'confirm-rename', 'team-copy-next');
  await page.getByTestId('team-copy-unanswered').waitFor();
  await page.locator('[name=erase]:focus:not(:checked)').waitFor();
  await screenshot(page, 'move-to-team');
  await assertAccessible(page, 'the question about the original');
  await page.getByRole('radio', { name: /^Delete permanently.*gone from both teams/ }).check();
  await click(page, 'team-copy-next', 'team-copy-run');
  await folder.waitFor({ state: 'detached' });
  await page.getByTestId('team-copy-report').filter({ hasText: 'were deleted permanently' }).waitFor();
  await screenshot(page, 'moved-to-team');
  const { items } = (await stage.member().ask('GET', '/v1/buckets/Notes/trash')).json();
  assert.doesNotMatch(JSON.stringify(items), /Q2/);
  await close(opened);
});

test('an empty table that a program declares is in the tree until it is deleted', TIMEOUT, async () => {
  const body = JSON.stringify({ columns: [{ field: 'Size' }] });
  await stage.member().ask('PUT', '/v1/buckets/Rims/columns', { body });
  const opened = await stage.open();
  const { page } = opened;
  const item = (name: string) => page.getByRole('treeitem', { name });
  await item('Rims').click();
  await page.getByRole('columnheader', { name: 'Size' }).waitFor();
  await click(page, 'bucket-menu', 'delete-folder');
  await page.getByTestId('delete-dialog').getByRole('button', { name: 'Delete' }).click();
  await item('Rims').waitFor({ state: 'detached' });
  await stage.member().ask('PUT', '/v1/buckets/Tyres/columns', { body });
  await item('Tyres').waitFor();
  assert.equal(await item('Rims').count(), 0);
  await close(opened);
});
