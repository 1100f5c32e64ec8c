// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests the cells of declared columns in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertAccessible, close, goTo, newContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const headers = { 'content-type': 'application/json' };
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'GBP' },
  { field: 'each', label: 'Per piece', kind: 'formula', formula: 'price / stock', currency: 'GBP' },
  { field: 'due', label: 'Due', kind: 'date' },
  { field: 'tags', label: 'Tags', kind: 'choices', choices: ['steel', 'brass'] },
  { field: 'fits', label: 'Fits', kind: 'link', folder: 'parts' },
  { field: 'manual', label: 'Manual', kind: 'file' },
  { field: 'note', label: 'Note', kind: 'text' },
];

const stage = setStage(2, async () => {
  const put = (path: string, body: object) =>
    answered(() => stage.member().ask('PUT', path, { headers, body: JSON.stringify(body) }));
  await put('/v1/buckets/parts', { merging: 'auto' });
  await put('/v1/buckets/parts/columns', { columns: COLUMNS });
  await writeToAll(stage.member(), pathOf('parts', 'manual.txt'), { body: 'Oil it.' });
  for (let at = 0; at < 12; at += 1) {
    const record = { stock: at === 1 ? 0 : 10, price: 12.5, note: 'new', manual: '[Manual](manual.txt)' };
    await writeToAll(stage.member(), pathOf('parts', `Part ${at}`), { headers, body: JSON.stringify(record) });
  }
});

function cell(page: Page, part: number, field: string): Locator {
  const column = COLUMNS.findIndex((spec) => spec.field === field) + 1;
  return page.locator(`[data-testid=record][data-key="Part ${part}"] [data-column="${column}"]`);
}

function assertStored(part: number, field: string, value: unknown): Promise<void> {
  return soon(async () => {
    const { text } = await stage.member().ask('GET', pathOf('parts', `Part ${part}`));
    assert.deepEqual((JSON.parse(text) as Record<string, unknown>)[field], value);
  });
}

test('a British date is read as 3 April, and a word among numbers is kept and marked', TIMEOUT, async () => {
  const context = await newContext(stage.browser, { locale: 'en-GB', viewport: { width: 1440, height: 800 } });
  const page = await context.newPage();
  await page.goto(`${stage.member().url}/?token=${stage.member().token}#/keys/parts`);
  await cell(page, 2, 'each').getByText('£1.25').waitFor();
  await cell(page, 2, 'due').click();
  await page.keyboard.type('3/4/2027\n');
  await cell(page, 2, 'due').getByText('3 Apr 2027').waitFor();
  await assertStored(2, 'due', '2027-04-03');
  await page.keyboard.press('Enter');
  await page.getByTestId('cell-day').evaluate((input: HTMLInputElement) => {
    input.value = '2027-05-06';
    input.dispatchEvent(new Event('change', { bubbles: true }));
  });
  await screenshotThemes(page, 'cells-date');
  await page.keyboard.press('Enter');
  await assertStored(3, 'due', '2027-05-06');
  await cell(page, 3, 'due').dblclick();
  await page.getByTestId('cell-calendar').click();
  await page.locator('[data-testid=cell-day]:open').waitFor({ state: 'attached' });
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Enter');
  await soon(async () => assert.equal(await page.getByTestId('cell-editor').inputValue(), '2027-05-07'));
  await page.keyboard.press('Enter');
  await assertStored(3, 'due', '2027-05-07');

  await cell(page, 2, 'stock').click();
  await page.keyboard.type('twelve\n');
  await assertStored(2, 'stock', 'twelve');
  assert.equal(await cell(page, 2, 'stock').getByTestId('cell-mark').getAttribute('title'), 'Not a number');
  await page.getByTestId('total').getByRole('img', { name: 'Sum: 100, excluding 1 non-numeric value' }).waitFor();
  await context.close();
});

test('a picker edits choices and links, links open, and a formula names its error', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  await cell(page, 4, 'tags').click();
  await page.keyboard.press('b');
  await page.getByTestId('picker-option').getByText('brass', { exact: true }).click();
  await cell(page, 4, 'price').click();
  await assertStored(4, 'tags', ['brass']);
  await cell(page, 5, 'tags').click();
  await page.keyboard.press('s');
  await page.getByTestId('picker-option').first().waitFor();
  await page.keyboard.press('Tab');
  await cell(page, 5, 'price').click();
  await assertStored(5, 'tags', ['steel']);
  await cell(page, 4, 'fits').dblclick();
  await page.getByTestId('picker-option').getByText('Part 7').click();
  await cell(page, 4, 'fits').getByRole('link', { name: 'Part 7' }).waitFor();
  await page.keyboard.press('Alt+Enter');
  await page.waitForURL(/Part%207$/);
  await goTo(page, '#/keys/parts');

  await cell(page, 1, 'each').getByText('#DIV/0!').click();
  const reason = await cell(page, 1, 'each').getByTestId('cell-reason').boundingBox();
  assert.ok((reason?.width ?? 0) > 50, 'the active cell shows the message');
  await cell(page, 5, 'stock').click();
  await assertAccessible(page, 'declared cells');
  await screenshotThemes(page, 'cells');
  await cell(page, 4, 'manual').getByTestId('cell-file').click();
  await page.waitForURL(/manual\.txt$/);
  await close(opened);
});

test('the keyboard copies a formula’s result into an amount', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  await cell(page, 8, 'each').getByText('£1.25').click();
  await page.keyboard.press('Control+c');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Control+v');
  await assertStored(8, 'price', 1.25);
  await page.keyboard.press('Shift+ArrowUp');
  await page.getByTestId('many-count').getByText('£13.75').waitFor();
  await close(opened);
});

test('a tap selects a count, and further taps on its buttons change it', TIMEOUT, async () => {
  const context = await newContext(stage.browser, {
    hasTouch: true,
    isMobile: true,
    viewport: { width: 390, height: 844 },
  });
  const page = await context.newPage();
  await page.goto(`${stage.member().url}/?token=${stage.member().token}#/keys/parts`);
  const take = cell(page, 10, 'stock').getByTestId('count-take');
  await cell(page, 10, 'stock').tap({ position: { x: 100, y: 20 } });
  await take.tap();
  await take.tap();
  await assertStored(10, 'stock', 8);
  await screenshotThemes(page, 'cells-touch');
  await context.close();
});

test('text from an input method arrives in the active cell', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  const devtools = await opened.context.newCDPSession(page);
  const compose = (text: string) =>
    devtools.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  await cell(page, 5, 'note').click();
  await compose('n');
  await compose('');
  await cell(page, 5, 'note').getByText('new').waitFor();
  for (const [typed, chosen] of [
    ['ni', '你'],
    ['hao', '好'],
  ] as const) {
    await compose(typed);
    await soon(async () => assert.ok((await page.getByTestId('cell-editor').inputValue()).endsWith(typed)));
    await devtools.send('Input.insertText', { text: chosen });
  }
  await page.keyboard.press('Enter');
  await assertStored(5, 'note', '你好');
  await compose('ma');
  await devtools.send('Input.insertText', { text: '吗' });
  await page.keyboard.type('?!\n');
  await assertStored(6, 'note', '吗?!');
  await compose('ma');
  await devtools.send('Input.insertText', { text: '马' });
  await page.getByTestId('table-filter').click();
  await assertStored(7, 'note', '马');
  await close(opened);
});

test('two people who each take one of ten while apart leave eight', TIMEOUT, async () => {
  const first = await stage.open('#/keys/parts');
  const other = cell(first.page, 9, 'stock');
  await other.click();
  for (let presses = 0; presses < 5; presses += 1) await other.getByTestId('count-add').click();
  await first.page.keyboard.press('Alt+ArrowDown');
  await first.page.keyboard.press('Control+z');
  await first.page.keyboard.press('Control+z');
  await assertStored(9, 'stock', 14);

  await stage.member(1).stop();
  await cell(first.page, 0, 'stock').click();
  await cell(first.page, 0, 'stock').getByTestId('count-take').click();
  await soon(async () =>
    assert.match((await stage.member().ask('GET', `${pathOf('parts', 'Part 0')}?r=one`)).text, /"stock":9/),
  );
  await close(first);
  await stage.member().stop();

  const second = await stage.open('#/keys/parts', await stage.startAgain(1));
  const stock = cell(second.page, 0, 'stock');
  await stock.getByText('10').click();
  await stock.getByTestId('count-take').click();
  await soon(async () =>
    assert.match((await stage.member(1).ask('GET', `${pathOf('parts', 'Part 0')}?r=one`)).text, /"stock":9/),
  );

  await stage.startAgain(0);
  await stock.getByText('8').waitFor(SLOW);
  await soon(async () => {
    const { text } = await stage.member().ask('GET', `${pathOf('parts', 'Part 0')}/movements`);
    const { movements } = JSON.parse(text) as { movements: { byPerson: string; amount: number }[] };
    assert.deepEqual(
      movements.map(({ byPerson, amount }) => `${byPerson} ${amount}`),
      ['Ben Ito -1', 'Anna Berg -1'],
    );
  });
  await soon(async () => assert.equal(await second.page.getByTestId('record-conflict').count(), 0));
  await second.context.close();
});
