// @tier ci
// @needs browser
/** Ctrl+Z of new pages, uploads, merges, folder titles, views, Done and restores, and Stop of a job. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { until } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf, writeApart } from '../harness/apart.ts';
import { close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { timeFieldValue } from '../harness/time-field.ts';

const stage = setStage(1);
const toast = (page: Page, text: string) => page.locator('[data-sonner-toast]').getByText(text);
const get = async (path: string) => (await stage.member().ask('GET', `/v1/buckets/${path}`)).json();

async function send(method: 'PUT' | 'POST', path: string, body: object): Promise<void> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  assert.equal((await stage.member().ask(method, `/v1/buckets/${path}`, request)).status, 200);
}

/** Writes a note as another program would, replacing its current text. */
async function write(bucket: string, key: string, body = 'Text'): Promise<void> {
  const read = await stage.member().ask('GET', pathOf(bucket, key));
  const headers = { 'content-type': 'text/markdown', 'x-causal-context': read.headers['x-causal-context']?.toString() };
  assert.equal((await stage.member().ask('PUT', pathOf(bucket, key), { headers, body })).status, 200);
}

function holds(bucket: string, keys: readonly string[]): Promise<void> {
  return soon(async () =>
    assert.deepEqual(
      (await get(`${bucket}/keys`)).keys.map(({ key }: { key: string }) => key),
      keys,
    ),
  );
}

async function undo(page: Page, notice: string): Promise<void> {
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+z');
  await toast(page, notice).waitFor();
}

async function folderMenu(page: Page, testid: string): Promise<void> {
  await page.getByTestId('bucket-menu').click();
  await page.getByTestId(testid).click();
}

test('new pages, files and duplicates are undone unless they have changed', TIMEOUT, async () => {
  await write('desk', 'Old');
  const opened = await stage.open('#/keys/desk');
  const { page } = opened;
  await page.getByTestId('key-row').click({ button: 'right' });
  await page.getByTestId('menu-duplicate').click();
  await toast(page, 'Old').waitFor();
  const copy: string = (await get('desk/keys')).keys[1].key;
  const files = [10, 10, 1_100_000].map((size, at) => ({
    name: `${at}.bin`,
    mimeType: 'application/octet-stream',
    buffer: Buffer.alloc(size, 255),
  }));
  await page.getByTestId('add-files').setInputFiles(files);
  await page.getByText('3 files added').waitFor();
  await page.getByTestId('new-key').click();
  await page.getByTestId('new-choice-note').click();
  await page.getByTestId('new-key-name').fill('Plan');
  await page.keyboard.press('Enter');
  await holds('desk', ['0.bin', '1.bin', '2.bin', 'Old', copy, 'Plan']);
  for (const key of ['1.bin', copy]) await write('desk', key, 'Later work');

  await undo(page, 'Undone: Created Plan');
  await page.getByTestId('editor').waitFor({ state: 'detached' });
  await undo(page, 'Couldn’t undo because 1.bin has since changed.');
  await undo(page, `Couldn’t undo because ${copy} has since changed.`);
  await holds('desk', ['1.bin', 'Old', copy]);
  await close(opened);
});

test('merges are undone on their screen and after leaving it', TIMEOUT, async () => {
  const versions = ['{"a":2,"b":1}', '{"a":1,"b":2}'];
  await writeApart(stage.members, {
    bucket: 'rota',
    key: 'Week',
    contentType: 'application/json',
    base: '{"a":1,"b":1}',
    versions,
  });
  const isApart = () =>
    soon(async () =>
      assert.deepEqual((await siblingsOf(stage.member(), 'rota', 'Week')).toSorted(), versions.toSorted()),
    );
  const opened = await stage.open('#/conflicts/rota/Week');
  const { page } = opened;
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-go-inbox').press('Control+z');
  await isApart();
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-go-inbox').click();
  await page.getByTestId('inbox').waitFor();
  await undo(page, 'Undone: Merged Week');
  await isApart();

  await goTo(page, '#/conflicts/rota/Week');
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-go-inbox').click();
  await page.getByTestId('inbox').waitFor();
  await write('rota', 'Week', 'Later work');
  await undo(page, 'Couldn’t undo because Week has since changed.');
  await undo(page, 'Nothing to undo');

  await writeApart(stage.members, {
    bucket: 'rota',
    key: 'Day',
    contentType: 'application/json',
    base: '{"a":1,"b":1}',
    versions,
  });
  await page.getByTestId('conflict-row').filter({ hasText: 'Day' }).waitFor();
  await page.keyboard.press('a');
  await page.getByTestId('safe-apply').click();
  await page.getByTestId('safe-close').click();
  await undo(page, 'Undone: Bulk edit');
  assert.equal((await siblingsOf(stage.member(), 'rota', 'Day')).length, 2);
  await close(opened);
});

test('a title, a column, a view and Done are undone from another screen', TIMEOUT, async () => {
  await send('PUT', 'tools/columns', { columns: [{ field: 'due', label: 'Service', kind: 'date', reminder: {} }] });
  await send('PUT', 'tools/keys/Lathe', { due: '2020-01-01' });
  const opened = await stage.open('#/keys/tools');
  const { page } = opened;
  await page.getByTestId('record').waitFor();
  for (const title of ['Gear', 'Machines']) {
    await folderMenu(page, 'rename-folder');
    await page.locator('[data-testid=move-folder]:focus').waitFor();
    await page.keyboard.type(title);
    assert.equal(await page.getByTestId('move-folder').inputValue(), title);
    await page.getByTestId('confirm-rename').click();
    await page.getByTestId('rename-dialog').waitFor({ state: 'detached' });
  }
  await page.getByRole('columnheader', { name: 'Service', exact: true }).getByTestId('column-menu').click();
  await page.getByTestId('column-edit').click();
  await page.getByTestId('column-label').fill('Check');
  await page.getByTestId('column-save').click();
  await page.getByTestId('view-new').click();
  await page.getByTestId('view-name').fill('Soon');
  await page.keyboard.press('Enter');
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('due-done').click();
  await page.getByTestId('due-undo').waitFor();
  await page.getByTestId('nav-activity').click();
  await page.getByTestId('home').waitFor();

  await undo(page, 'Undone: Marked Lathe as done');
  await page.getByTestId('nav-due-count').waitFor();
  for (let step = 0; step < 3; step += 1) await page.keyboard.press('Control+z');
  // The notice of the column's undo has the same words, and comes before the title's undo.
  await toast(page, 'Undone: Renamed').first().waitFor();
  await soon(async () => assert.equal((await get('tools/title')).title, 'Gear'));
  await send('PUT', 'tools/title', { title: 'Theirs' });
  await undo(page, 'Couldn’t undo because Theirs has since changed.');
  await goTo(page, '#/keys/tools');
  await page.getByRole('columnheader', { name: 'Service', exact: true }).waitFor();
  assert.equal(await page.getByTestId('view-tab').count(), 1);
  await close(opened);
});

test('going back returns a deleted column, although no record changes', TIMEOUT, async () => {
  const price = { field: 'price', label: 'Net price', kind: 'number' };
  await send('PUT', 'parts', { merging: 'auto' });
  await send('PUT', 'parts/keys/Bolt', { price: 1 });
  const thenMs = Math.ceil(Date.now() / 1_000) * 1_000;
  await until('the clock has reached the next second', async () => Date.now() > thenMs);
  await send('PUT', 'parts/columns', { columns: [{ ...price, deleted: true }] });
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  await folderMenu(page, 'open-back');
  await page.getByTestId('back-time').fill(timeFieldValue(thenMs));
  await page.getByTestId('back-look').click();
  await page.getByText('Deleted columns to restore: Net price').waitFor();
  await page.getByTestId('back-run').click();
  await page.getByText('Restored columns: Net price').waitFor();
  assert.deepEqual((await get('parts/columns')).columns, [price]);
  await page.getByTestId('back-undo').click();
  await soon(async () => assert.equal((await get('parts/columns')).columns[0].deleted, true));
  await close(opened);
});

test('a restore is undone, and a deletion is stopped', TIMEOUT, async () => {
  await write('shelf', 'Old');
  const thenMs = Math.ceil(Date.now() / 1_000) * 1_000;
  await until('the clock has reached the next second', async () => Date.now() > thenMs);
  await write('shelf', 'New');
  const opened = await stage.open('#/keys/shelf');
  const { page } = opened;
  await folderMenu(page, 'open-back');
  await page.getByTestId('back-time').fill(timeFieldValue(thenMs));
  for (const testid of ['back-look', 'back-run', 'back-done', 'back-close']) await page.getByTestId(testid).click();
  await holds('shelf', ['Old']);
  await undo(page, 'Undone: Restore to an earlier time');
  await holds('shelf', ['New', 'Old']);

  for (const prefix of 'abc')
    await send('POST', 'shelf/batch', {
      puts: Array.from({ length: 1_000 }, (_, at) => ({ key: `many/${prefix}${at}`, value: 'x' })),
    });
  await page.getByTestId('status-footer').click();
  await page.getByTestId('jobs').waitFor();
  const job = page.locator('[data-testid=job][data-kind=deletion]').filter({ hasText: 'many' });
  const body = JSON.stringify({ items: [{ bucket: 'shelf', key: 'many/', folder: true }] });
  await Promise.all([
    job.getByRole('button', { name: 'Stop' }).dispatchEvent('click'),
    stage.member().ask('POST', '/v1/deletions', { headers: { 'content-type': 'application/json' }, body }),
  ]);
  await job.and(page.locator('[data-state=stopped]')).waitFor();
  assert.equal((await get('shelf/keys?prefix=many/&limit=1')).keys.length, 1);
  await close(opened);
});
