// @tier ci
// @needs browser
/** Taking something back, and working while a colleague's laptop is off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { samePlace } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertAccessible, assertReachable, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const headers = { 'content-type': 'application/json' };

async function write(bucket: string, keys: readonly string[]): Promise<void> {
  for (const key of keys)
    await writeToAll(stage.member(), pathOf(bucket, key), {
      body: 'Text',
      headers: { 'content-type': 'text/markdown' },
    });
}

function holds(bucket: string, keys: readonly string[]): Promise<void> {
  return soon(async () => {
    const page = (await stage.member().ask('GET', `/v1/buckets/${bucket}/keys`)).json();
    assert.deepEqual(
      page.keys.map(({ key }: { key: string }) => key),
      keys,
    );
  });
}

const row = (page: Page, key: string) => page.locator(`[role=option][data-key="${key}"]`);

async function undo(page: Page, notice: string | RegExp): Promise<void> {
  await page.keyboard.press('Control+z');
  await page.locator('[data-sonner-toast]').getByText(notice).waitFor();
}

// @tier full
test("Ctrl+Z takes back one's own steps in order, and no script's", TIMEOUT, async () => {
  await write('desk', ['Bell', 'Chain', 'Old/Saw', 'Script']);
  const opened = await stage.open('#/keys/desk');
  const { page } = opened;
  await row(page, 'Bell').dragTo(row(page, 'Old/'));
  await holds('desk', ['Chain', 'Old/Bell', 'Old/Saw', 'Script']);
  await row(page, 'Chain').click({ button: 'right' });
  await page.getByTestId('menu-duplicate').click();
  await page.locator('[data-sonner-toast]').getByText(/Chain/).waitFor();
  await undo(page, /Undone: .*Chain/);
  await row(page, 'Chain').click();
  await page.getByTestId('title').click();
  await page.getByTestId('title-edit').fill('Cog');
  await page.keyboard.press('Enter');
  await page.getByTestId('title').filter({ hasText: 'Cog' }).waitFor();
  await row(page, 'Cog').click({ button: 'right' });
  await page.getByTestId('menu-delete').click();
  await page
    .getByTestId('delete-dialog')
    .getByRole('button', { name: /^Delete/ })
    .click();
  await page.getByTestId('delete-dialog').waitFor({ state: 'detached' });
  const body = JSON.stringify({ from: { bucket: 'desk', key: 'Script' }, to: { bucket: 'desk', key: 'Scripted' } });
  await answered(() => stage.member().ask('POST', '/v1/move', { headers, body }));

  await runCommand(page, 'Sync, backups');
  await page.getByTestId('job').filter({ hasText: 'Script' }).getByText('another app').waitFor();
  await screenshotThemes(page, 'status-jobs');
  await assertAccessible(page, 'the status with jobs');
  await page.keyboard.press('Escape');
  await undo(page, 'Undone: Deleted Cog');
  await undo(page, 'Undone: Rename · Chain');
  await page.getByTestId('status-footer').click();
  await page.getByTestId('all-jobs').click();
  await page.getByTestId('job').filter({ hasText: 'Bell' }).getByTestId('job-action').click();
  await undo(page, 'Nothing to undo');
  await holds('desk', ['Bell', 'Chain', 'Old/Saw', 'Scripted']);
  await close(opened);
});

test('Ctrl+Z undoes typing, then an import, then a cell of a closed table', TIMEOUT, async () => {
  await write('notes', ['Plan']);
  const body = JSON.stringify({ columns: [{ field: 'place', label: 'Place', kind: 'text' }] });
  await answered(() => stage.member().ask('PUT', '/v1/buckets/stock/columns', { headers, body }));
  await writeToAll(stage.member(), pathOf('stock', 'Bell'), { headers, body: '{"place":"Attic"}' });
  const isIn = (place: string) =>
    soon(async () =>
      assert.deepEqual(JSON.parse((await stage.member().ask('GET', pathOf('stock', 'Bell'))).text), { place }),
    );
  const opened = await stage.open('#/keys/stock');
  const { page } = opened;
  await page.locator('[data-testid=record] [data-column="1"]').click();
  await page.keyboard.type('Cellar\n');
  await isIn('Cellar');

  await goTo(page, '#/keys/notes');
  await row(page, 'Plan').click();
  await runCommand(page, 'Import');
  await page
    .getByTestId('import-file')
    .setInputFiles(['a.md', 'b.md'].map((name) => ({ name, mimeType: 'text/markdown', buffer: Buffer.from(name) })));
  await page.getByTestId('import-into-open').click();
  await page.getByTestId('import-now').click();
  await page.getByTestId('import-undo').waitFor();
  await page.keyboard.press('Escape');

  const text = page.getByTestId('editor-text');
  await text.click();
  await page.keyboard.type('!');
  await page.keyboard.press('Control+z');
  await text.filter({ hasText: /^Text$/ }).waitFor();
  await holds('notes', ['Plan', 'a.md', 'b.md']);
  await undo(page, /Undone: Import/);
  await holds('notes', ['Plan']);
  // The desktop's Edit menu sends this event.
  await text.evaluate((editor) =>
    editor.dispatchEvent(new InputEvent('beforeinput', { inputType: 'historyUndo', bubbles: true, cancelable: true })),
  );
  await page.getByText('Undone: Place of Bell (stock)').waitFor();
  await isIn('Attic');
  await page.getByRole('button', { name: 'Redo' }).click();
  await isIn('Cellar');
  await page.getByText('Redone: Place of Bell (stock)').waitFor();
  await goTo(page, '#/keys/stock');
  await page.locator('[data-testid=record] [data-column="1"]').click();
  await undo(page, 'Undone: Place of Bell');
  await isIn('Attic');
  await page.keyboard.press('Control+y');
  await isIn('Cellar');
  await close(opened);
});

test("a colleague's closed laptop is said once, in grey", TIMEOUT, async () => {
  await write('rota', ['Monday', 'Tuesday']);
  const opened = await stage.open('#/keys/rota');
  const { page } = opened;
  const indicator = page.getByTestId('status-footer');
  await stage.member(1).stop();
  await row(page, 'Monday').click();
  await page.getByTestId('editor-text').click();
  await page.keyboard.type(' and more');
  await indicator.and(page.locator('[data-safety=here-only]')).getByText('Workshop is offline').waitFor();
  await screenshotThemes(page, 'status-offline');
  assert.equal(await indicator.getAttribute('data-tone'), 'neutral');
  assert.equal(await page.locator('.banner, .warn').count(), 0);
  assert.doesNotMatch(await page.getByRole('main').innerText(), /offline|connected|reach|sync|this device/i);
  await assertReachable(page, 'a note while the other device is off');

  await page.setViewportSize({ width: 390, height: 780 });
  await indicator.click();
  await page.getByTestId('find-out-why').waitFor();
  await page.getByRole('heading', { name: '1 change is only on this computer' }).waitFor();
  const link = page.getByTestId('unsynced-changes').getByRole('link', { name: 'Monday' });
  assert.equal(await link.getAttribute('href'), '#/keys/rota/Monday');
  await screenshotThemes(page, 'status-narrow');
  await assertAccessible(page, 'the status at 390 px');
  await link.press('Enter');
  await page.getByTestId('closing-popover').waitFor({ state: 'detached' });
  await close(opened);

  await stage.member().kill();
  await stage.startAgain(0, samePlace(stage.member()));
  const restarted = await stage.open('#/keys/rota');
  await restarted.page.getByTestId('status-footer').click();
  await restarted.page.getByRole('heading', { name: 'At least 1 change is only on this computer' }).waitFor();
  const changes = restarted.page.getByTestId('unsynced-changes');
  await changes.getByRole('link', { name: 'Monday' }).waitFor();
  await stage.startAgain(1, samePlace(stage.member(1)));
  await changes.waitFor({ state: 'detached' });
  await close(restarted);
});
