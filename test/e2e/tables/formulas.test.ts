// @tier ci
// @needs browser
/** Tests the formula editor and formula cells in Chromium with a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

async function put(path: string, body: object): Promise<void> {
  const answer = await stage
    .member()
    .ask('PUT', `/v1/buckets/${path}`, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) });
  assert.ok(answer.status < 300, answer.text);
}

const stage = shareStage(1, async () => {
  await put('hardware/keys/Bolt', { price: 19.99, stock: 3 });
  await put('hardware/keys/Nut', { price: 'ask', stock: 1 });
  await put('hardware/columns', {
    columns: [
      { field: 'price', label: 'Unit price', kind: 'money', currency: 'EUR' },
      { field: 'stock', label: 'In stock', kind: 'number' },
    ],
  });
});

// @tier full
test('a formula is written with the keyboard, previewed, and stored with fields', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/hardware');
  const { page } = opened;
  const { keyboard } = page;
  const [input, result] = [page.getByTestId('formula-input'), page.getByTestId('formula-result')];
  await page.getByTestId('add-column').click();
  await page.getByTestId('column-label').fill('Value');
  await page.getByTestId('kind-formula').check();

  await input.fill('1 < [Unit price] < 3');
  await result.getByText('Suggested formula: AND(1 < [Unit price], [Unit price] < 3)').waitFor();
  await screenshotThemes(page, 'formula-hint');
  await input.fill('');

  await input.pressSequentially('=rou');
  await page.getByTestId('formula-help').getByText('ROUND(number, [decimals])').waitFor();
  await keyboard.press('Escape');
  await page.getByRole('listbox').getByRole('option', { selected: true }).waitFor({ state: 'detached' });
  await keyboard.press('ArrowDown');
  await keyboard.press('Enter');
  await keyboard.type('uni');
  await keyboard.press('Tab');
  await keyboard.type(' * in');
  assert.equal(await input.inputValue(), '=ROUND([Unit price] * in');
  await result.getByText('Missing closing parenthesis.').waitFor();
  await assertUsable(page, 'formula with an error');
  await screenshotThemes(page, 'formula-error');

  await page.getByTestId('formula-suggestion').getByText('In stock').click();
  await keyboard.type('; 1) + 0.01');
  await result.getByText('€60.01').waitFor();
  await screenshotThemes(page, 'formula-editor');
  await keyboard.press('Enter');

  await page.getByTestId('record').filter({ hasText: 'Bolt' }).getByText('€60.01').waitFor();
  await page.getByTestId('record').filter({ hasText: 'Nut' }).getByText('#VALUE!').waitFor();
  await soon(async () => {
    const { columns } = JSON.parse((await stage.member().ask('GET', '/v1/buckets/hardware/columns')).text) as {
      columns: ColumnSpec[];
    };
    assert.equal(columns.at(-1)?.formula, 'ROUND([price] * [stock]; 1) + 0.01');
  });
  await close(opened);
});

test('a range that ends before it begins says so, and its ends can be swapped', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/hardware');
  const { page } = opened;
  await page.locator('[data-testid=column-filter][data-column=stock]').click();
  await page.getByTestId('filter-from').fill('4');
  await page.getByTestId('filter-to').fill('2');
  await page.getByText('the range ends before it starts').waitFor();
  await screenshotThemes(page, 'filter-reversed');
  await page.getByTestId('filter-swap').click();
  await page.getByTestId('table-count').getByText('1 of 2').waitFor();
  await close(opened);
});
