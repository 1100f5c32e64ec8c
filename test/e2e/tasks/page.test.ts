// @tier ci
// @needs browser
/** A row as a page: describing a machine, writing in it together, and printing it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { BODY_FIELD } from '../../../main/shared/merge/body-field.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import { assertUsable, chooseCompletion, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const PICTURE = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
const COLUMNS = [
  { field: 'name', label: 'Name', kind: 'text', role: 'title' },
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'worth', label: 'Worth', kind: 'formula', formula: 'stock * price' },
  { field: 'due', label: 'Service', kind: 'date' },
  { field: 'from', label: 'Supplier', kind: 'link', folder: 'Suppliers' },
];

const stage = setStage(1, async () => {
  await send('/v1/buckets/Machines', { n: 'all', merging: 'auto' });
  await send('/v1/buckets/Machines/columns', { columns: COLUMNS });
  await send(pathOf('Suppliers', 'Velo Trade'), {});
});

async function send(path: string, body: unknown, method = 'PUT'): Promise<void> {
  const answer = await stage
    .member()
    .ask(method, path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
}

const get = async (path: string) => (await stage.member().ask('GET', path)).json();
const input = (page: Page, field: string) =>
  page.locator(`[data-testid=column-field][data-field=${field}]`).getByTestId('field-value');

async function enter(page: Page, field: string, text: string): Promise<void> {
  await input(page, field).press('Control+a');
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
}

// @tier full
test('a machine is described with a photo, and printed', TIMEOUT, async () => {
  const path = pathOf('Machines', 'm1');
  await send(path, { name: 'Pump', stock: 1, price: 2.5, body: 'steel' });
  const opened = await stage.open('#/keys/Machines/m1');
  const { page } = opened;
  await input(page, 'price').press('F2');
  await page.locator('[data-testid=page-title]:focus').fill('Pump 2026/27');
  await enter(page, 'price', '1+0.5');
  await enter(page, 'price', '+11');
  await enter(page, 'stock', '1+1');
  await page.getByTestId('formula-result').getByText('€25.00').waitFor();
  await enter(page, 'stock', '+1');
  await page.getByTestId('formula-result').getByText('€37.50').waitFor();
  await enter(page, 'due', 'tomorrow');
  await enter(page, 'from', 'Velo');
  await input(page, 'from').getByText('Velo Trade').waitFor();
  assert.equal((await get('/v1/buckets/Machines/columns')).columns.length, COLUMNS.length);

  await page.getByTestId('page-text').click();
  await page.keyboard.type('## Care\nGrease the piston. Ask [[Velo');
  await chooseCompletion(page, 'Velo Trade');
  await page
    .getByTestId('page-body')
    .locator('input[type=file]')
    .setInputFiles({ name: 'pump.png', mimeType: 'image/png', buffer: Buffer.from(PICTURE, 'base64') });
  await soon(async () => {
    const { name, stock, price, body, due, [BODY_FIELD]: text } = await get(path);
    assert.deepEqual([name, stock, price, body], ['Pump 2026/27', 3, 12.5, 'steel']);
    assert.match(due, /^\d{4}-\d\d-\d\d$/);
    assert.match(text, /^## Care\n+Grease the piston\. Ask \[\[.*Velo Trade\]\]\n!\[.*pump%20~\w{12}\.png/);
    assert.equal((await get('/v1/buckets/Machines/columns')).columns.at(-1).role, 'body');
  });
  await screenshotThemes(page, 'record-page');
  await page.keyboard.press('Tab');
  await page.locator('[data-testid=note-tools] :focus').waitFor();
  await assertUsable(page, 'page of a record');
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshot(page, 'record-page-narrow');

  await page.evaluate(() => void (window.print = () => void window.dispatchEvent(new Event('beforeprint'))));
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('print-key').click();
  await page.emulateMedia({ media: 'print' });
  const sheet = page.locator('[data-print-sheet]');
  await sheet.locator('img').waitFor();
  await screenshot(page, 'record-page-printed');
  assert.match(
    (await sheet.innerText()).replaceAll(/\s+/g, ' '),
    /^Machines Pump 2026\/27 In stock 3 Price €12\.50 Worth €37\.50 Service .+ Supplier Velo Trade body steel Care Grease/,
  );
  await close(opened);
});

// @tier full
test('two windows type in one line of a body', TIMEOUT, async () => {
  const path = pathOf('Machines', 'm2');
  await send(path, { name: 'Lathe', [BODY_FIELD]: 'middle' });
  const one = await stage.open('#/keys/Machines/m2');
  const two = await stage.open('#/keys/Machines/m2');
  await one.page.getByTestId('page-text').press('Home');
  await two.page.getByTestId('page-text').press('End');
  for (const { page } of [one, two]) await page.locator('.cm-their-cursor').waitFor({ state: 'attached' });
  const saved = (text: string) => soon(async () => assert.equal((await get(path))[BODY_FIELD], text));
  await Promise.all([one.page.keyboard.type('"first" '), two.page.keyboard.type(' last')]);
  await saved('"first" middle last');
  await send(path, { set: { [BODY_FIELD]: 'Above\n"first" middle last' } }, 'PATCH');
  await one.page.getByTestId('page-text').getByText('Above').waitFor();
  await one.page.keyboard.type('x');
  await saved('Above\n"first" xmiddle last');
  await one.page.keyboard.press('Control+z');
  await saved('Above\n"first" middle last');
  await close(one);
  await close(two);
});

// @tier full
test('links in a body follow a rename', TIMEOUT, async () => {
  const path = pathOf('Machines', 'm3');
  await send('/v1/buckets/Machines/columns', { columns: [...COLUMNS, { field: BODY_FIELD, role: 'body' }] });
  await send(pathOf('Machines', 'Motor'), {});
  await send(path, { name: 'Saw', [BODY_FIELD]: 'Needs\n[[Motor]]' });
  const opened = await stage.open('#/keys/Machines/Motor');
  await opened.page.getByTestId('linked-from').getByRole('link').waitFor();
  await send(
    '/v1/move',
    { from: { bucket: 'Machines', key: 'Motor' }, to: { bucket: 'Machines', key: 'Drive' } },
    'POST',
  );
  assert.equal((await get(path))[BODY_FIELD], 'Needs\n[[Drive]]');
  await close(opened);
});

// @tier full
test('the merge view asks only about the disputed line of a body', TIMEOUT, async () => {
  const record = (text: string): string => JSON.stringify({ name: 'Drill', [BODY_FIELD]: text });
  await writeApart([stage.member(), stage.member()], {
    bucket: 'Machines',
    key: 'm4',
    contentType: 'application/json',
    base: record('Oil daily\n\nBelt\n'),
    versions: [record('Oil weekly\n\nBelt\n'), record('Oil monthly\n\nBelt is new\n')],
  });
  const opened = await stage.open('#/keys/Machines/m4');
  const { page } = opened;
  await page.getByTestId('open-conflict').click();
  await page.getByTestId('merge-take').filter({ hasText: 'weekly' }).click();
  await screenshot(page, 'record-page-merge');
  await page.keyboard.press('Control+Enter');
  await soon(async () =>
    assert.equal((await get(pathOf('Machines', 'm4')))[BODY_FIELD], 'Oil weekly\n\nBelt is new\n'),
  );
  await close(opened);
});

test('a service date is marked as done on its page', TIMEOUT, async () => {
  const reminder = { repeat: { every: 1, unit: 'year' } };
  await send('/v1/buckets/Service/columns', { columns: [{ field: 'due', label: 'Due', kind: 'date', reminder }] });
  await send(pathOf('Service', 'Lift'), { due: '2020-03-01' });
  const opened = await stage.open('#/keys/Service/Lift');
  const { page } = opened;
  const shows = (day: string) => soon(async () => assert.equal(await input(page, 'due').inputValue(), day));
  const state = page.getByTestId('reminder-state');
  await state.getByRole('button', { name: 'Done' }).press('Enter');
  await shows('2021-03-01');
  await state.getByRole('button', { name: 'Undo' }).waitFor();
  await screenshot(page, 'record-page-done');
  await assertUsable(page, 'a page with a reminder');
  await state.getByRole('button', { name: 'Undo' }).press('Enter');
  await shows('2020-03-01');
  await close(opened);
});
