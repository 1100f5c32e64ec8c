// @tier ci
// @needs browser
/** Tests that values look the same everywhere, and the shorthands of cells, in Chromium with one real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator } from 'playwright-core';
import type { ColumnSpec, DeclaredKind } from '../../../main/contract/index.ts';
import { KIND_NAMES } from '../../../main/shared/fields/column-types.ts';
import { today } from '../../../renderer/content/forms/today.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import { assertUsable, close, goTo, newContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const COLUMNS: readonly ColumnSpec[] = [
  { field: 'f1', label: 'In stock', kind: 'count' },
  { field: 'f2', label: 'Due', kind: 'date' },
  { field: 'f3', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'f4', label: 'Supplier', kind: 'link', folder: 'dealers' },
  { field: 'f5', label: 'Group', kind: 'choice', choices: ['Parts', 'Tools', 'Paint', 'Glue'] },
  { field: 'f6', label: 'Owner', kind: 'person' },
  { field: 'f7', label: 'Lent', kind: 'boolean' },
  { field: 'f8', label: 'Worth', kind: 'formula', formula: 'f3 * f1' },
  { field: 'f9', label: 'Page text', kind: 'text', role: 'body', hidden: true },
];
const SUPPLIERS = ['Northparts', 'Spoke & Co', 'Velo Trade', 'Miller'];

const stage = shareStage(1);
const send = (method: 'PUT' | 'POST', path: string, body: object) =>
  answered(() =>
    stage.member().ask(method, path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  );
const stored = async (bucket = 'wares', key = 'Bell') =>
  JSON.parse((await stage.member().ask('GET', pathOf(bucket, key))).text) as object;
const boxOf = async (target: Locator) => (await target.boundingBox()) ?? assert.fail('the element is not shown');

test('a row is merged, typed into, printed and listed with the values of its table', TIMEOUT, async () => {
  await send('PUT', '/v1/buckets/dealers/columns', {
    columns: [{ field: 'name', label: 'Name', kind: 'text', role: 'title' }],
  });
  for (const [at, name] of SUPPLIERS.entries()) await send('PUT', pathOf('dealers', `s${at}`), { name });
  const ids = (await send('POST', '/v1/buckets/dealers/ids', { keys: ['s0', 's1', 's2', 's3'] })).json()
    .ids as string[];
  await send('PUT', '/v1/buckets/wares/columns', { columns: COLUMNS });
  const records = [0, 1, 2].map((at) => ({
    f9: `A brass bell.\n\nIt is ${['quiet', 'loud', 'shrill'][at]}.\n`,
    f1: 10,
    f2: `2027-03-0${at + 1}`,
    f3: 30 + at,
    f4: ids[at],
    f5: COLUMNS[4]?.choices?.[at],
    f6: ['Anna Berg', 'Ben Ito', 'Cleo Diaz'][at],
    f7: at === 1,
  }));
  const [base = '', ...versions] = records.map((record) => JSON.stringify(record));
  await writeApart(stage.members, { bucket: 'wares', key: 'Bell', contentType: 'application/json', base, versions });
  const opened = await stage.open('#/inbox');
  const { page } = opened;
  const shows = (selector: string, text: RegExp) =>
    soon(async () => assert.match((await page.locator(selector).allTextContents()).join('|'), text));

  await shows('[data-testid=conflict-asked]', /Price: €31\.00 or €32\.00 · Supplier: Spoke & Co or Velo Trade/);
  await screenshotThemes(page, 'cells-inbox');
  await page.getByTestId('conflict-row').filter({ hasText: 'Bell' }).click();
  await shows('[data-testid=merge-card] [data-testid=merge-take]', /quiet.*loud.*shrill/s);
  await assertUsable(page, 'the merge of a row');
  for (const width of [390, 1_280]) {
    await page.setViewportSize({ width, height: 1_300 });
    await screenshotThemes(page, `cells-merge-${width}`);
  }
  await page.getByTestId('merge-menu').click();
  await page.getByTestId('merge-take-all').first().click();
  await page.locator('[data-testid=merge-menu]:focus').waitFor();
  const edit = (label: string) => page.locator(`[data-label="${label}"]`).getByTestId('result-cell').press('Enter');
  await edit('Supplier');
  await shows('[data-testid=picker-option]', /Northparts.*Miller/s);
  await page.getByTestId('picker-input').press('Escape');
  await edit('Supplier');
  await page.getByTestId('picker-option').filter({ hasText: 'Miller' }).click();
  await edit('Group');
  await page.getByTestId('picker-input').fill('glu');
  await page.keyboard.press('Enter');
  await page.locator('[data-label=Group] [data-testid=result-cell]:focus').waitFor();
  await edit('Price');
  await page.getByTestId('result-edit').fill('+5');
  await page.getByText('You can’t add or subtract while merging.').waitFor();
  await page.getByTestId('result-edit').fill('31');
  await page.keyboard.press('Enter');
  await edit('Due');
  await page.getByTestId('result-edit').fill('tomorrow');
  await screenshotThemes(page, 'cells-own-value');
  await page.keyboard.press('Enter');
  await page.getByTestId('merge-show-preview').click();
  await shows('[data-testid=merge-preview] dd', /€31\.00\|Miller\|Glue\|.*It is loud/s);
  await page.keyboard.press('Escape');
  await page.getByTestId('merge-preview').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+Enter');
  await page.getByTestId('merge-saved').waitFor();
  const merged = { ...records[1], f2: today(1), f4: ids[3], f5: 'Glue' };
  assert.deepEqual(await stored(), merged);

  await goTo(page, '#/keys/wares');
  await page.getByTestId('cell').first().click();
  await page.keyboard.type('-3');
  await shows('[data-testid=cell-hint]', /^Subtract 3 \(new total: 7\)$/);
  await screenshotThemes(page, 'cells-typing');
  for (const text of ['in 2 Wochen', '+1.5']) {
    await page.keyboard.press('Tab');
    await page.keyboard.type(text);
  }
  await page.keyboard.press('Tab');
  await soon(async () => assert.deepEqual(await stored(), { ...merged, f1: 7, f2: today(14), f3: 32.5 }));

  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  await shows('[data-print-sheet] td', /€32\.50\|Miller\|Glue\|.*Ben Ito\|Yes\|€227\.50$/);
  await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));

  const manual = { headers: { 'content-type': 'application/octet-stream' }, body: 'x' };
  await answered(() => stage.member().ask('PUT', pathOf('wares', 'Manual.bin'), manual));
  await page.getByTestId('show-list').click();
  await shows(
    '[data-testid=key-line]',
    /^In stock: 7 · Due: .* · Price: €32\.50 · Supplier: Miller · Group: Glue\|File, 1 B$/,
  );
  await page.getByTestId('key-row').filter({ hasText: 'Bell' }).click();
  await page.getByTestId('open-history').click();
  await shows('[data-testid=history-save]', /Price €31\.00 → €32\.50/);
  await screenshotThemes(page, 'cells-history');
  await close(opened);
});

// @tier full
test('a sum continues a count, and a link creates its row', TIMEOUT, async () => {
  await send('PUT', '/v1/buckets/brands/columns', {
    columns: [{ field: 'name', label: 'Name', kind: 'text', role: 'title' }],
  });
  await send('PUT', '/v1/buckets/parts/columns', { columns: [COLUMNS[0], { ...COLUMNS[3], folder: 'brands' }] });
  await send('PUT', pathOf('parts', 'Tube'), { f1: -3 });
  const hasMakers = (count: number) =>
    soon(async () =>
      assert.equal(
        ((await stage.member().ask('GET', '/v1/buckets/brands/keys')).json().keys as unknown[]).length,
        count,
      ),
    );
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  await page.getByTestId('cell').first().dblclick();
  await page.keyboard.press('End');
  await page.keyboard.type('+5');
  await page
    .getByTestId('cell-hint')
    .filter({ hasText: /^Add 5 \(new total: 2\)$/ })
    .waitFor();
  await page.keyboard.press('Tab');
  await page.keyboard.type('Velo A/S');
  await page.getByTestId('picker-option').getByText('Create “Velo A/S”').waitFor();
  await screenshotThemes(page, 'cells-create');
  await page.getByTestId('picker-option').click();
  await page.getByTestId('cell-link').getByText('Velo A/S', { exact: true }).waitFor();
  await hasMakers(1);
  await page.keyboard.press('Control+z');
  await page.getByTestId('cell-link').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+z');
  await hasMakers(0);
  assert.deepEqual(JSON.parse((await stage.member().ask('GET', pathOf('parts', 'Tube'))).text), { f1: 2 });
  await close(opened);
});

test('a bulk edit adds to each count and price', TIMEOUT, async () => {
  await send('PUT', '/v1/buckets/bolts/columns', { columns: [COLUMNS[0], COLUMNS[2]] });
  for (const f3 of [1, 2]) await send('PUT', pathOf('bolts', `M${f3}`), { f1: -3, f3 });
  const read = async (key: string): Promise<unknown> =>
    JSON.parse((await stage.member().ask('GET', pathOf('bolts', key))).text);
  const holds = (f1: number, prices: readonly number[]) =>
    soon(async () =>
      assert.deepEqual(
        [await read('M1'), await read('M2')],
        prices.map((f3) => ({ f1, f3 })),
      ),
    );
  const opened = await stage.open('#/keys/bolts');
  const { page } = opened;
  await page.getByTestId('cell').first().click();
  await page.keyboard.press('Shift+ArrowDown');
  await page.getByTestId('many-open').click();
  await page.getByTestId('many-preview').getByText('No cells will change').waitFor();
  await page.getByTestId('many-value').fill('+5');
  await screenshotThemes(page, 'cells-add-to-many');
  await page.getByTestId('many-run').click();
  await holds(2, [1, 2]);
  await page.keyboard.press('Control+z');
  await holds(-3, [1, 2]);
  await page.getByTestId('many-open').click();
  await page.getByTestId('many-field').selectOption('f3');
  await page.getByTestId('many-value').fill('+5');
  await page.getByTestId('many-run').click();
  await holds(-3, [6, 7]);
  await close(opened);
});

test("a formula follows the rename of a linked table's choice", TIMEOUT, async () => {
  const formerChoices = [{ name: 'Tols', choice: 'Tools' }];
  await send('PUT', '/v1/buckets/goods/columns', { columns: [{ ...COLUMNS[4], formerChoices }] });
  await send('PUT', pathOf('goods', 'Saw'), { f5: 'Tools' });
  const [f4] = (await send('POST', '/v1/buckets/goods/ids', { keys: ['Saw'] })).json().ids as string[];
  await send('PUT', pathOf('loans', 'Monday'), { f4 });
  const formula = 'IF(f4.f5 = "Tols", "A tool", "Other")';
  await send('PUT', '/v1/buckets/loans/columns', {
    columns: [
      { ...COLUMNS[3], folder: 'goods' },
      { ...COLUMNS[7], formula },
    ],
  });
  const opened = await stage.open('#/keys/loans');
  await opened.page.getByTestId('cell').getByText('A tool').waitFor();
  await close(opened);
});

test('a click in the middle of a cell selects it, and changes only a checkbox', TIMEOUT, async () => {
  await send('PUT', pathOf('shops', 'Ott'), {});
  const [shop] = (await send('POST', '/v1/buckets/shops/ids', { keys: ['Ott'] })).json().ids as string[];
  const samples: Record<DeclaredKind, Partial<ColumnSpec> & { readonly value?: unknown }> = {
    text: { value: 'Brass' },
    number: { value: 3 },
    money: { value: 2.5, currency: 'EUR' },
    count: { value: 12 },
    date: { value: '2027-03-31' },
    boolean: { value: true },
    choice: { value: 'Parts', choices: ['Parts'] },
    choices: { value: ['Parts', 'Tools'], choices: ['Parts', 'Tools'] },
    person: { value: 'Anna Berg' },
    link: { value: shop, folder: 'shops' },
    file: { value: '[a](a)' },
    formula: { formula: '[count] > 1' },
  };
  assert.deepEqual(Object.keys(samples).toSorted(), KIND_NAMES.toSorted(), 'every kind of column needs a sample');
  const entries = Object.entries(samples);
  const filled = Object.fromEntries(
    entries.flatMap(([kind, { value }]) => (value === undefined ? [] : [[kind, value]])),
  );
  await send('PUT', '/v1/buckets/kinds/columns', {
    columns: entries.map(([kind, { value: _value, ...options }]) => ({ field: kind, kind, ...options })),
  });
  await send('PUT', pathOf('kinds', 'Filled'), filled);
  await send('PUT', pathOf('kinds', 'Empty'), {});
  const opened = await stage.open('#/keys/kinds');
  const { page } = opened;
  // The table just fits, so its columns are as narrow as they get.
  await page.setViewportSize({ width: 2_000, height: 600 });
  for (const key of ['Filled', 'Empty']) {
    for (const [at, [kind]] of entries.entries()) {
      const cell = page.locator(`[data-key=${key}] [data-column="${at + 1}"]`);
      await cell.click();
      assert.match((await cell.getAttribute('class')) ?? '', /\bactive\b/, `${key} ${kind}`);
      assert.equal(await page.locator('[data-testid=table-grid]:focus').count(), 1, `${key} ${kind}`);
    }
    // A row's edits are saved in order, so this one follows any that a click has made.
    await page.keyboard.press('Home');
    await page.keyboard.press('Tab');
    await page.keyboard.type('Last\n');
  }
  await soon(async () => {
    assert.deepEqual(await stored('kinds', 'Filled'), { ...filled, boolean: false, text: 'Last' });
    assert.deepEqual(await stored('kinds', 'Empty'), { boolean: true, text: 'Last' });
  });
  await screenshotThemes(page, 'cells-kinds');
  await close(opened);
});

for (const device of ['mouse', 'finger']) {
  test(`the buttons of a count never appear under the ${device} that selects it`, TIMEOUT, async () => {
    const hasTouch = device === 'finger';
    // A short heading makes the column so narrow that the buttons must go to both sides.
    const count = { ...COLUMNS[0], ...(!hasTouch && { label: 'N' }) };
    await send('PUT', `/v1/buckets/${device}/columns`, { columns: [COLUMNS[2], count, COLUMNS[1]] });
    await send('PUT', pathOf(device, 'Tips'), { f1: 12 });
    const viewport = { width: hasTouch ? 390 : 1_280, height: 800 };
    const context = await newContext(stage.browser, { hasTouch, isMobile: hasTouch, viewport });
    const page = await context.newPage();
    await page.goto(`${stage.member().url}/?token=${stage.member().token}#/keys/${device}`);
    const [grid, cell] = [page.getByTestId('table-grid'), page.locator('[data-key=Tips] [data-column="2"]')];
    const press = (x: number, y: number) => (hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
    /** On a phone the cell is then cut off, and selecting it scrolls it beneath the finger. */
    const deselect = async () => {
      await grid.press('Home');
      await grid.evaluate((scroller) => scroller.scrollTo(0, 0));
      await cell.getByRole('button').first().waitFor({ state: 'detached' });
      const box = await boxOf(cell);
      return { ...box, width: Math.min(box.width, viewport.width - box.x), y: box.y + box.height / 2 };
    };

    await cell.hover();
    assert.equal(await cell.getByRole('button').count(), 0);
    // Consecutive taps are far apart, or they would be a double tap.
    for (const share of [0.05, 0.5, 0.95, 0.35, 0.8, 0.2, 0.65]) {
      const { x, y, width } = await deselect();
      const at = x + width * share;
      await press(at, y);
      for (const testid of ['count-take', 'count-add']) {
        const button = await boxOf(cell.getByTestId(testid));
        assert.ok(at < button.x || at > button.x + button.width, `${testid} is under a press at ${share}`);
      }
      await screenshotThemes(page, `cells-count-${device}-${share}`);
    }

    // The second click of a double click may stray onto a button.
    const { x, y, width } = await deselect();
    await page.mouse.click(x + width / 2, y);
    await page.mouse.move((await boxOf(cell.getByTestId('count-take'))).x + 5, y);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    assert.equal(await page.getByTestId('cell-editor').inputValue(), '12');
    await page.keyboard.press('Escape');

    await cell.getByTestId('count-add').dblclick();
    await soon(async () => assert.deepEqual(await stored(device, 'Tips'), { f1: 14 }));
    await context.close();
  });
}
