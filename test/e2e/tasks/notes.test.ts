// @tier ci
// @needs browser
/** Slash commands and embedded views in a note. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertReachable, assertUsable, chooseCompletion, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" width="24" height="12"/>';

const stage = setStage(1, async () => {
  const columns = [
    { field: 'stock', label: 'In stock', kind: 'number' },
    { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
    { field: 'worth', label: 'Worth', kind: 'formula', formula: 'stock * price' },
  ];
  const filters = [{ field: 'stock', kind: 'numbers', from: null, to: 5 }];
  await put('/v1/buckets/Stock/columns', { columns });
  await put('/v1/buckets/Stock/views', { views: [{ id: 'low', name: 'Running low', filters }] });
  await put(pathOf('Stock', 'Bell'), { stock: 14, price: 6.5 });
  await put(pathOf('Stock', 'Brake pads'), { stock: 3, price: 12.5 });
  for (const key of ['Orders.md', 'Monday.md'])
    await stage.member().ask('PUT', pathOf('Notes', key), { headers: { 'content-type': 'text/markdown' }, body: '' });
});

async function put(path: string, value: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const answer = await stage.member().ask('PUT', path, { headers, body: JSON.stringify(value) });
  assert.equal(answer.status, 200, answer.text);
}

// @tier full
test('the usual shorthands make checkboxes and add a picture', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Notes/Monday.md');
  const { page } = opened;
  await page.getByTestId('editor-text').click();
  const chooser = page.waitForEvent('filechooser');
  await page.keyboard.type('/todo\nOil\n\n[] Sweep\n\n/image\n');
  await (await chooser).setFiles({ name: 'saw.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(PICTURE) });
  await soon(async () => {
    const { text } = await stage.member().ask('GET', pathOf('Notes', 'Monday.md'));
    assert.match(text, /^- \[ \] Oil\n+- \[ \] Sweep\n+!\[.*saw.*\.svg\)/);
  });
  await close(opened);
});

test('an embedded view follows its rows and the title of its table', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Notes/Orders.md');
  const { page } = opened;
  await page.getByTestId('editor-text').click();
  await page.keyboard.type('To order:\n/view\n');
  await chooseCompletion(page, 'Running low');
  const view = page.locator('.note-view');
  await view.getByText('€12.50').first().waitFor();
  assert.equal(await view.getByText('Bell').count(), 0);
  await soon(async () => {
    const [table, cursor] = await Promise.all([view.boundingBox(), page.locator('.cm-cursor').boundingBox()]);
    assert.ok(cursor!.y >= table!.y + table!.height, 'the cursor is below the view');
  });
  await view.getByRole('link', { name: 'Brake pads' }).focus();
  await put('/v1/buckets/Stock/title', { title: 'Parts' });
  await put(pathOf('Stock', 'Chain'), { stock: 1, price: 20 });
  await view.getByText('Parts').waitFor();
  await view.getByText('Chain').waitFor();
  assert.deepEqual(await view.locator(':focus').allInnerTexts(), ['Brake pads']);
  await assertUsable(page, 'a note with a view');
  await screenshotThemes(page, 'note-view');
  await view.getByRole('link', { name: 'Chain' }).click();
  await page.waitForURL(/Stock\/Chain/);
  await close(opened);
});

test('the body of a row takes slash commands and a view', TIMEOUT, async () => {
  await put(pathOf('Machines', 'Lathe'), { room: 'B12' });
  const opened = await stage.open('#/keys/Machines/Lathe');
  const { page } = opened;
  await page.getByTestId('page-text').click();
  await page.keyboard.type('/');
  await page.getByRole('option', { name: 'Divider' }).waitFor();
  await screenshot(page, 'body-commands');
  await page.keyboard.type('todo\nOil\n\n/view\n');
  await chooseCompletion(page, 'Running low');
  const chooser = page.waitForEvent('filechooser');
  await page.keyboard.type('/image\n');
  await (await chooser).setFiles({ name: 'lathe.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(PICTURE) });
  await soon(async () => {
    const record = (await stage.member().ask('GET', pathOf('Machines', 'Lathe'))).json();
    assert.match(record[BODY_FIELD], /^- \[ \] Oil\n+!\[.*\(view:Stock\/low\)\n+!\[.*lathe%20~\w{12}\.svg\)/);
  });
  await page.locator('.note-view').getByText('€37.50').waitFor();
  await screenshotThemes(page, 'body-view');
  await assertReachable(page, 'a body with a view');
  await close(opened);
});

test('a view that was never on screen is printed with its formulas and links', TIMEOUT, async () => {
  await put(pathOf('Suppliers', 'Velo Trade'), {});
  await put('/v1/buckets/Orders/columns', {
    columns: [
      { field: 'from', label: 'Supplier', kind: 'link', folder: 'Suppliers' },
      { field: 'boxes', label: 'Boxes', kind: 'number' },
      { field: 'pieces', label: 'Pieces', kind: 'formula', formula: 'boxes * 12' },
    ],
  });
  await put(pathOf('Orders', 'Tubes'), { boxes: 3 });
  const body = `${'Check.\n\n'.repeat(200)}![Orders](view:Orders/)`;
  await stage.member().ask('PUT', pathOf('Notes', 'Long.md'), { headers: { 'content-type': 'text/markdown' }, body });
  const editing = await stage.open('#/keys/Orders/Tubes');
  await editing.page.locator('[data-field=from]').getByTestId('field-value').click();
  await editing.page.getByRole('option', { name: 'Velo Trade' }).click();
  await soon(async () => assert.ok((await stage.member().ask('GET', pathOf('Orders', 'Tubes'))).json().from));
  await close(editing);

  const opened = await stage.open('#/keys/Notes/Long.md');
  const { page } = opened;
  await page.getByTestId('editor-text').waitFor();
  await page.evaluate(() => {
    window.print = () => {
      window.dispatchEvent(new Event('beforeprint'));
      // Unlike the sheet, paper gets no later updates.
      const sheet = document.querySelector('[data-print-sheet]');
      sheet?.replaceWith(sheet.cloneNode(true));
    };
  });
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('print-key').click();
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  const view = page.locator('[data-print-sheet] .note-view');
  await view.scrollIntoViewIfNeeded();
  await screenshot(page, 'view-printed');
  assert.match(await view.innerText(), /Tubes\s+Velo Trade\s+3\s+36/);
  await close(opened);
});
