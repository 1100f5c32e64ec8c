// @tier full
// @needs browser
/** The jobs "correct a choice" and "service dates", and a column as the title, in Chromium. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { DueList } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(1);

async function put(path: string, body: object): Promise<void> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  assert.equal((await stage.member().ask('PUT', `/v1/buckets/${path}`, request)).status, 200);
}

async function openTable(bucket: string): ReturnType<typeof stage.open> {
  const columns = [
    { field: 'Status', kind: 'choice', choices: ['New', 'Opne', 'Done'] },
    { field: 'Service', kind: 'date' },
    { field: 'Machine' },
    { field: 'Months', kind: 'number' },
  ];
  await put(`${bucket}/columns`, { columns });
  await put(`${bucket}/keys/a`, { Status: 'Opne', Service: '2020-01-01', Machine: 'Lathe', Months: 3 });
  await put(`${bucket}/keys/b`, { Status: 'Done', Service: '2020-01-01', Machine: 'Saw' });
  const opened = await stage.open(`#/keys/${bucket}`);
  await opened.page.getByTestId('record').nth(1).waitFor();
  return opened;
}

async function choose(page: Page, column: string, item: string): Promise<void> {
  await page.getByRole('columnheader', { name: column, exact: true }).getByTestId('column-menu').click();
  await page.getByTestId(`column-${item}`).click();
}

function expectChips(page: Page, expected: readonly string[]): Promise<void> {
  const chips = page.getByTestId('record').getByTestId('chip');
  const read = () =>
    chips.evaluateAll((all) =>
      all.map((chip) => `${chip.textContent} ${chip.getAttribute('style')?.match(/\d/)?.[0]}`),
    );
  return soon(async () => assert.deepEqual(await read(), expected));
}

test('a choice is corrected, keeps its colour, and one undo takes the dialog back', TIMEOUT, async () => {
  const opened = await openTable('repairs');
  const { page } = opened;
  await choose(page, 'Status', 'edit');
  await page.getByRole('button', { name: 'Remove New' }).click();
  const name = page.getByRole('textbox', { name: 'Choice 1' });
  await name.fill('Done');
  await name.press('Enter');
  await page.getByText('A choice named “Done” already exists.').waitFor();
  await name.fill('Open');
  await page.getByText('1 row will be updated').waitFor();
  await assertUsable(page, 'renaming a choice');
  await screenshotThemes(page, 'rename-choice');
  await name.press('Enter');
  await page.getByTestId('column-dialog').waitFor({ state: 'detached' });
  await expectChips(page, ['Open 2', 'Done 3']);
  const choices = async () =>
    (await stage.member().ask('GET', '/v1/buckets/repairs/columns')).json().columns[0].choices;
  assert.deepEqual(await choices(), ['Open', 'Done']);
  await page.keyboard.press('Control+z');
  await expectChips(page, ['Opne 2', 'Done 3']);
  assert.deepEqual(await choices(), ['New', 'Opne', 'Done']);
  await close(opened);
});

test('service dates have their own intervals and titles, and finished rows are not due', TIMEOUT, async () => {
  const opened = await openTable('machines');
  const { page } = opened;
  const expectDue = (expected: readonly unknown[]) =>
    soon(async () => {
      const { items }: DueList = (await stage.member().ask('GET', '/v1/due')).json();
      assert.deepEqual(
        items.flatMap(({ key, title, repeat }) => [key, title, repeat?.every, repeat?.unit]),
        expected,
      );
    });
  await choose(page, 'Service', 'edit');
  await page.getByTestId('reminder-on').check();
  await page.getByTestId('reminder-when').selectOption('Status');
  await page.getByTestId('reminder-repeats').check();
  await page.getByTestId('reminder-interval').selectOption('Months');
  await page.getByTestId('reminder-unit').selectOption('month');
  await assertUsable(page, 'a reminder with a condition');
  await screenshotThemes(page, 'reminder-condition');
  await page.getByTestId('column-save').click();
  await choose(page, 'Machine', 'title');
  await expectDue(['a', 'Lathe', 3, 'month']);
  await choose(page, 'Machine', 'untitle');
  await expectDue(['a', undefined, 3, 'month']);
  await close(opened);
});
