// @tier full: screens beyond daily work
// @needs browser
/** Prints QR labels and scans them, in Chromium with a real member. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { FORMATS, layOut } from '../../../renderer/content/labels/formats.ts';
import { LAUNCHER } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo, type OpenWindow, runCommand } from '../harness/browser.ts';
import { printedPages } from '../harness/printed-codes.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const TITLES = ['Bench grinder', 'Cordless drill 18 V with two batteries, a charger and a case', 'Multimeter', 'Vice'];

const stage = setStage(1, async () => {
  const body = ['Item;Place;Count', ...TITLES.map((title, at) => `${title};Shelf ${at + 1};1`)].join('\n');
  const headers = { 'content-type': 'text/csv' };
  const answer = await stage.member().ask('POST', '/v1/buckets/tools/import?key=Item', { headers, body });
  assert.equal(answer.status, 200, answer.text);
});

async function idsOf(keys: readonly string[]): Promise<string[]> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify({ keys }) };
  return (await stage.member().ask('POST', '/v1/buckets/tools/ids', request)).json().ids;
}

function ringleaf(...args: string[]): readonly [status: number | null, output: string] {
  const command = [LAUNCHER, ...args, '--data-dir', stage.member().dataDir];
  const { status, stdout } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  return [status, stdout];
}

async function openTable(): Promise<OpenWindow> {
  const opened = await stage.open('#/keys/tools');
  await opened.page.getByTestId('record').first().waitFor();
  return opened;
}

/** Types without a pause, as a scanner does. */
async function scan(page: Page, id: string): Promise<void> {
  await page.keyboard.type(`${id}\n`);
}

test('each printed label has the code of its record, at its place on the paper', TIMEOUT, async () => {
  const opened = await openTable();
  const { page } = opened;
  await page.getByTestId('table-grid').focus();
  await page.keyboard.press('Control+a');
  await screenshotThemes(page, 'labels-selection');
  await page.getByTestId('many-labels').click();
  await page.getByTestId('labels-count').getByText('4 labels on 1 sheet').waitFor();
  await page.getByTestId('labels-column').selectOption({ label: 'Place' });
  await page.getByTestId('labels-start').fill('99');
  assert.equal(await page.getByTestId('labels-print').isDisabled(), true);
  await page.getByTestId('labels-start').fill('20');
  const ids = await idsOf(TITLES);
  for (const format of FORMATS) {
    await page.getByTestId('labels-format').selectOption(format.id);
    const expected = layOut(ids, format, format.rows > 1 ? 19 : 0);
    const printed = await printedPages(page);
    assert.deepEqual(
      printed.map(({ size, codeIn }, at) => [
        size,
        expected[at]?.map(({ left, top }) => codeIn(left, top, ...format.label)),
      ]),
      expected.map((labels) => [format.page.map(Math.round), labels.map(({ label }) => label)]),
      format.id,
    );
    assert.ok(printed[0]?.text.replaceAll(' ', '').startsWith(`BenchgrinderShelf1${ids[0]}`), printed[0]?.text);
  }
  await screenshotThemes(page, 'labels-single');
  await page.getByTestId('labels-format').selectOption('a4-21');
  await page.getByTestId('labels-start').fill('3');
  await screenshotThemes(page, 'labels');
  await assertUsable(page, 'labels');
  await close(opened);
});

test('the open record and the palette offer labels too', TIMEOUT, async () => {
  const opened = await openTable();
  const { page } = opened;
  await goTo(page, '#/keys/tools/Vice');
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('print-label').click();
  await page.getByTestId('labels-count').getByText('1 label on 1 sheet').waitFor();
  const [printed, ...others] = await printedPages(page);
  assert.deepEqual([printed?.text.replaceAll(' ', ''), others], [`Vice${(await idsOf(['Vice']))[0]}`, []]);
  await page.keyboard.press('Escape');
  await page.getByTestId('labels-dialog').waitFor({ state: 'hidden' });
  await runCommand(page, 'Print labels');
  await page.getByTestId('labels-count').getByText('4 labels on 1 sheet').waitFor();
  await close(opened);
});

test('the command line issues, locates and searches ids', TIMEOUT, async () => {
  const [id = ''] = await idsOf(['Vice']);
  assert.deepEqual(ringleaf('id', 'tools', 'Vice'), [0, `${id}\n`]);
  assert.deepEqual(ringleaf('id', 'tools', 'Anvil'), [2, '']);
  assert.deepEqual(ringleaf('locate', id), [0, 'tools\tVice\n']);
  assert.deepEqual(ringleaf('locate', 'FGHJKLNPRSTVXBTT'), [2, '']);
  assert.match(ringleaf('search', id)[1], /tools +Vice +id/);
});

test('a scanner opens the record from the palette and from both search fields', TIMEOUT, async () => {
  const [grinder = '', meter = '', vice = ''] = await idsOf(['Bench grinder', 'Multimeter', 'Vice']);
  assert.equal(ringleaf('mv', 'tools', 'Multimeter', 'tools', 'Fluke')[0], 0);
  assert.equal(ringleaf('del', 'tools', 'Vice')[0], 0);
  const opened = await openTable();
  const { page } = opened;
  await page.getByTestId('table-filter').focus();
  await scan(page, meter.toLowerCase());
  await page.waitForURL(/tools\/Fluke$/);
  await page.getByTestId('form').waitFor();
  // The second scan needs no click, and does not type into the first record.
  await scan(page, grinder);
  await page.waitForURL(/Bench%20grinder$/);
  assert.equal(await page.getByTestId('table-filter').inputValue(), '');

  await goTo(page, '#/team');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').focus();
  await scan(page, meter);
  await page.waitForURL(/tools\/Fluke$/);

  assert.equal(ringleaf('put', 'notes', 'Plan.md', 'Buy a vice')[0], 0);
  await goTo(page, '#/keys/notes');
  await page.getByTestId('key-search').focus();
  await scan(page, 'FGHJKLNPRSTVXBTT');
  await page.getByText('No item matches this label').waitFor();
  // A record in another folder replaces the search field, and the new one takes the focus.
  await scan(page, grinder);
  await page.locator('[data-testid=table-filter]:focus').waitFor();
  await page.getByTestId('form').waitFor();
  await scan(page, vice);
  await page.getByText('“Vice”, which was deleted from tools').waitFor();
  await page.getByRole('button', { name: 'Open Trash' }).click();
  await page.waitForURL(/trash\/tools$/);
  await close(opened);
});
