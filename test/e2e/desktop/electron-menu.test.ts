// @tier full: desktop integration in depth
// @needs electron
/** Tests the application menu and the folder dialog in a real Electron with a real member. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { ask, socketOf } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { goTo } from '../harness/browser.ts';
import { chooseMenuItem, type DesktopUnderTest, launchDesktop } from './electron-harness.ts';
import { captureFailedTests } from '../harness/failures.ts';
import { soon } from '../harness/polling.ts';

const COLUMNS = [
  { field: 'note', label: 'Note', kind: 'text' },
  { field: 'stock', label: 'In stock', kind: 'count' },
];

let desktop: DesktopUnderTest;
const choose = (label: string) => chooseMenuItem(desktop.app, label);
const get = (path: string) => ask(socketOf(desktop.dataDir), 'GET', `/v1/buckets/${path}`);

captureFailedTests();

before(async () => {
  desktop = await launchDesktop({ env: { RINGLEAF_CREATE_TEAM: 'Lab', RINGLEAF_PERSON: 'Ada', RINGLEAF_NO_DHT: '1' } });
  await desktop.page.getByTestId('team-switcher').waitFor();
  for (const [path, value] of Object.entries({
    parts: { merging: 'auto' },
    'parts/columns': { columns: COLUMNS },
    'parts/keys/Bolt': { note: 'new', stock: 10 },
    'parts/keys/Nut': { note: 'new', stock: 10 },
    lists: { merging: 'auto' },
    'lists/keys/Shopping': { items: [{ id: 'a', text: 'Milk', done: false }] },
  })) {
    const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(value) };
    assert.equal((await ask(socketOf(desktop.dataDir), 'PUT', `/v1/buckets/${path}`, request)).status, 200);
  }
});
after(() => desktop.stop());

async function assertUndoAndRedo(read: () => Promise<unknown>, original: unknown, edited: unknown): Promise<void> {
  await soon(async () => assert.equal(await read(), edited));
  await choose('Undo');
  await soon(async () => assert.equal(await read(), original, 'Undo'));
  await choose('Redo');
  await soon(async () => assert.equal(await read(), edited, 'Redo'));
}

test('Undo and Redo reach a cell of the grid', TIMEOUT, async () => {
  const { page } = desktop;
  await goTo(page, '#/keys/parts');
  await page.locator('[data-key=Bolt] [data-column="1"]').getByText('new').click();
  await page.keyboard.type('used\n');
  await assertUndoAndRedo(async () => (await get('parts/keys/Bolt')).json().note, 'new', 'used');
});

test('Undo in the empty new row removes the added record, and Redo restores it', TIMEOUT, async () => {
  const { page } = desktop;
  await goTo(page, '#/keys/parts');
  await page.getByTestId('new-record-name').pressSequentially('Washer\n');
  await page.locator('[data-key=Washer]').waitFor();
  await soon(async () => assert.equal(await page.getByTestId('new-record-name').inputValue(), ''));
  await choose('Undo');
  await soon(async () => assert.equal((await get('parts/keys/Washer')).status, 404));
  await choose('Redo');
  await soon(async () => assert.equal((await get('parts/keys/Washer')).status, 200));
});

test('Undo and Redo reach a form', TIMEOUT, async () => {
  await goTo(desktop.page, '#/keys/parts/Nut');
  const field = desktop.page.getByTestId('field-value').first();
  await field.fill('used');
  await assertUndoAndRedo(() => field.inputValue(), 'new', 'used');
});

test('Undo discards a count that is being typed', TIMEOUT, async () => {
  await goTo(desktop.page, '#/keys/parts/Nut');
  const field = desktop.page.getByTestId('field-value').nth(1);
  await field.fill('77');
  await choose('Undo');
  await soon(async () => assert.equal(await field.inputValue(), '10'));
});

test('Undo and Redo reach a checklist', TIMEOUT, async () => {
  await goTo(desktop.page, '#/keys/lists/Shopping');
  const box = desktop.page.getByTestId('item-done');
  await box.check();
  await assertUndoAndRedo(() => box.isChecked(), false, true);
});

test('Undo and Redo reach a plain input', TIMEOUT, async () => {
  await choose('Search and Commands…');
  const field = desktop.page.getByTestId('palette-input');
  await field.fill('bolt');
  await assertUndoAndRedo(() => field.inputValue(), '', 'bolt');
  await field.press('Escape');
});

test('Show Log shows a file after a start without errors', TIMEOUT, async () => {
  const shown = await desktop.app.evaluateHandle(({ shell }) => {
    const paths: string[] = [];
    shell.showItemInFolder = (path) => void paths.push(path);
    return paths;
  });
  await choose('Show Log');
  assert.match(readFileSync((await shown.jsonValue())[0]!, 'utf8'), /"version":"\d.*The app started/);
});

test('the folder dialog opens Documents, then the last choice', TIMEOUT, async () => {
  const { app, page, dataDir } = desktop;
  const opened = await app.evaluateHandle(({ dialog }, chosen) => {
    const paths: unknown[] = [];
    dialog.showOpenDialog = (_window: unknown, options?: { defaultPath?: string }) => {
      paths.push(options?.defaultPath);
      return Promise.resolve({ canceled: false, filePaths: [chosen] });
    };
    return paths;
  }, dataDir);
  for (const path of [await app.evaluate((electron) => electron.app.getPath('documents')), dataDir]) {
    await page.evaluate(() => postMessage({ type: 'ringleaf-desktop-ask', request: { type: 'choose-folder' } }, '/'));
    await soon(async () => assert.equal((await opened.jsonValue()).at(-1), path));
  }
});
