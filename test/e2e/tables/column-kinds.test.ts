// @tier full: screens beyond daily work
// @needs browser
/** Tests typing and merging in every kind of column, in Chromium with one real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const headers = { 'content-type': 'application/json' };
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'size', label: 'Size', kind: 'number' },
  { field: 'group', label: 'Group', kind: 'choice', choices: ['Parts', 'Tools', 'Paint'] },
  { field: 'room', label: 'Room', kind: 'text' },
  { field: 'tags', label: 'Tags', kind: 'choices', choices: ['steel', 'brass', 'oak'] },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'owner', label: 'Owner', kind: 'person' },
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'from', label: 'Supplier', kind: 'link', folder: 'suppliers' },
  { field: 'due', label: 'Due', kind: 'date' },
  { field: 'manual', label: 'Manual', kind: 'file' },
  { field: 'total', label: 'Total', kind: 'formula', formula: 'price * stock' },
  { field: 'lent', label: 'Lent', kind: 'boolean' },
  { field: 'note', label: 'Note', kind: 'text' },
];
const SUPPLIERS = ['Northparts', 'Spoke & Co', 'Velo Trade'];

const stage = setStage(1);

const put = (path: string, body: object) =>
  answered(() => stage.member().ask('PUT', path, { headers, body: JSON.stringify(body) }));

async function stored(bucket: string, key: string): Promise<Record<string, unknown>> {
  return JSON.parse((await stage.member().ask('GET', pathOf(bucket, key))).text) as Record<string, unknown>;
}

let supplierIds: Promise<readonly string[]> | undefined;

/** Writes `SUPPLIERS` once. @returns their ids. */
function addSuppliers(): Promise<readonly string[]> {
  return (supplierIds ??= (async () => {
    for (const key of SUPPLIERS) await writeToAll(stage.member(), pathOf('suppliers', key), { headers, body: '{}' });
    const body = JSON.stringify({ keys: SUPPLIERS });
    const answer = await answered(() => stage.member().ask('POST', '/v1/buckets/suppliers/ids', { headers, body }));
    return answer.json().ids as string[];
  })());
}

/** Declares the columns, writes the records, and opens the table. */
async function openTable(bucket: string, records: Readonly<Record<string, object>>): ReturnType<typeof stage.open> {
  await put(`/v1/buckets/${bucket}/columns`, { columns: COLUMNS });
  for (const [key, record] of Object.entries(records))
    await writeToAll(stage.member(), pathOf(bucket, key), { headers, body: JSON.stringify(record) });
  return stage.open(`#/keys/${bucket}`);
}

async function activate(page: Page, key: string, field: string): Promise<void> {
  const column = COLUMNS.findIndex((spec) => spec.field === field) + 1;
  // Columns out of sight have no cells.
  await page.getByRole('columnheader').nth(column).scrollIntoViewIfNeeded();
  await page.locator(`[data-testid=record][data-key="${key}"] [data-column="${column}"]`).click();
}

const NAMED_KEYS: Readonly<Record<string, object>> = {
  '⇥': { key: 'Tab', windowsVirtualKeyCode: 9 },
  '⇤': { key: 'Tab', windowsVirtualKeyCode: 9, modifiers: 8 },
  '⏎': { key: 'Enter', windowsVirtualKeyCode: 13, text: '\r' },
  '↓': { key: 'ArrowDown', windowsVirtualKeyCode: 40 },
  '⌫': { key: 'Backspace', windowsVirtualKeyCode: 8 },
};

/** Sends all keys at once, without waiting for the page to handle each. `⇥` is Tab, and `⇤` is Shift+Tab. */
async function type(page: Page, keys: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await Promise.all(
    Array.from(keys, (key) => NAMED_KEYS[key] ?? { key, text: key }).flatMap((key) => [
      devtools.send('Input.dispatchKeyEvent', { type: 'keyDown', ...key }),
      devtools.send('Input.dispatchKeyEvent', { type: 'keyUp', ...key }),
    ]),
  );
  await devtools.detach();
}

test(
  'the first screen of a team of one device says that its notes are private, and offers to invite',
  TIMEOUT,
  async () => {
    const opened = await stage.open('#/keys');
    const { page } = opened;
    await page.getByTestId('new-key').waitFor();
    await screenshotThemes(page, 'first-note-private');
    const text = await page.getByRole('main').innerText();
    assert.match(text, /private/);
    assert.doesNotMatch(text, /team/);
    await page.getByTestId('invite-first').click();
    await page.getByTestId('create-invite').waitFor();
    await close(opened);
  },
);

test('Tab, Shift+Tab and Enter save a cell of each kind and move on', TIMEOUT, async () => {
  const [north, spoke, velo] = await addSuppliers();
  const opened = await openTable('typed', { A: { tags: ['steel'] }, B: {}, C: {}, D: {} });
  const { page } = opened;
  await activate(page, 'A', 'size');
  await type(page, '5⇥Tools⇥Hall⇥steel⇥29⇥Cleo⇥3⇥North⇥2027-03-04⇥⏎⇥⇥ ⇥first⇥');
  await type(page, '6⇥⏎↓⇥⇥oak⇥');
  await activate(page, 'C', 'note');
  await type(page, 'third⇤yes⇤⇤⇤2027-05-06⇤Velo⇤4⇤me⇤7⇤brass⇤Lab⇤Glue⇤8⇤');
  await activate(page, 'B', 'from');
  await type(page, 'Spoke⏎⏎⏎Nobody⏎');
  await page.getByText('Created “Nobody” in suppliers').waitFor();
  await page.locator('[data-key=D]').getByTestId('cell-link').getByText('Nobody').waitFor();
  const body = JSON.stringify({ keys: ['Nobody'] });
  const [nobody] = (await stage.member().ask('POST', '/v1/buckets/suppliers/ids', { headers, body })).json()
    .ids as string[];
  await activate(page, 'B', 'owner');
  await type(page, 'Ben⏎⏎⏎Dora⏎');
  await activate(page, 'C', 'tags');
  await type(page, 'oak⏎steel⏎');
  await activate(page, 'C', 'group');
  await type(page, 'Paint⏎Tools⏎');

  await soon(async () => {
    const records = await Promise.all(['A', 'B', 'C', 'D'].map((key) => stored('typed', key)));
    assert.deepEqual(records, [
      {
        size: 5,
        group: 'Tools',
        room: 'Hall',
        tags: ['steel'],
        price: 29,
        owner: 'Cleo',
        stock: 3,
        from: north,
        due: '2027-03-04',
        lent: true,
        note: 'first',
      },
      { size: 6, group: 'Parts', tags: ['oak'], owner: 'Ben', from: spoke },
      {
        size: 8,
        group: 'Paint',
        room: 'Lab',
        tags: ['brass', 'oak'],
        price: 7,
        owner: 'Anna Berg',
        stock: 4,
        from: velo,
        due: '2027-05-06',
        lent: true,
        note: 'third',
      },
      { group: 'Tools', tags: ['steel'], owner: 'Dora', from: nobody },
    ]);
  });
  await page.getByRole('columnheader', { name: 'Supplier' }).scrollIntoViewIfNeeded();
  await soon(async () =>
    assert.deepEqual(await page.getByTestId('cell-link').allInnerTexts(), [...SUPPLIERS, 'Nobody']),
  );
  const { columns } = (await stage.member().ask('GET', '/v1/buckets/typed/columns')).json();
  assert.deepEqual((columns as ColumnSpec[])[1]?.choices, ['Parts', 'Tools', 'Paint', 'Glue']);

  await page.getByTestId('new-record-name').focus();
  await type(page, 'E⇥95⌫⇥Tools⇥Shed⏎F⇥2⏎');
  await soon(async () => {
    const { size, group, room } = await stored('typed', 'E');
    assert.deepEqual([size, group, room], [9, 'Tools', 'Shed']);
    assert.equal((await stored('typed', 'F'))['size'], 2);
  });

  await goTo(page, '#/keys/typed/D');
  await page.getByRole('combobox', { name: 'Group' }).focus();
  await type(page, 'Paint⇥Yard⇥');
  await soon(async () => {
    const { group, room } = await stored('typed', 'D');
    assert.deepEqual([group, room], ['Paint', 'Yard']);
  });
  await close(opened);
});

test('a merge offers what fits each column, and shows values as the table does', TIMEOUT, async () => {
  const suppliers = await addSuppliers();
  await put('/v1/buckets/stock/columns', { columns: COLUMNS });
  const [base = '', ...versions] = [0, 1, 2].map((at) =>
    JSON.stringify({
      group: ['Parts', 'Tools', 'Paint'][at],
      room: ['Hall', 'Lab', 'Yard'][at],
      tags: [['oak'], ['steel'], ['brass']][at],
      price: [29, 31, 33][at],
      owner: ['Anna Berg', 'Ben Ito', 'Cleo Diaz'][at],
      stock: [10, 9, 7][at],
      from: suppliers[at],
      due: `2027-03-0${at + 1}`,
      manual: `[Manual ${at}](manual-${at}.pdf)`,
      lent: at === 1,
    }),
  );
  await writeApart(stage.members, { bucket: 'stock', key: 'Bell', contentType: 'application/json', base, versions });
  const opened = await stage.open('#/conflicts');
  const { page } = opened;
  await soon(async () =>
    assert.match(
      (await page.getByTestId('conflict-asked').textContent()) ?? '',
      /Tags: steel or brass · Price: €31\.00 or €33\.00.*In stock: 9 or 7$/,
    ),
  );
  await page.getByTestId('conflict-row').filter({ hasText: '9 to resolve' }).click();
  const row = (label: string) => page.locator(`[data-testid=merge-row][data-label="${label}"]`);
  const assertShown = (label: string, [original, ...changes]: readonly string[]) =>
    soon(async () =>
      assert.deepEqual(await row(label).locator('[data-testid=merge-take] .shown').allInnerTexts(), [
        `Original: ${original}`,
        ...changes,
      ]),
    );
  await assertShown('Supplier', SUPPLIERS);
  await assertShown('Price', ['€29.00', '€31.00', '€33.00']);
  await assertShown('Due', ['Mar 1, 2027', 'Mar 2, 2027', 'Mar 3, 2027']);
  await assertShown('Manual', ['Manual 0', 'Manual 1', 'Manual 2']);
  await page.getByTestId('merge-automatic').click();
  await row('Lent').waitFor();
  const rowsWith = (offer: string) =>
    page
      .getByTestId('merge-row')
      .filter({ has: page.getByTestId(offer) })
      .evaluateAll((rows) => rows.map((one) => one.getAttribute('data-label')));
  assert.deepEqual(await rowsWith('take-both'), ['Room', 'Tags']);
  assert.deepEqual(await rowsWith('take-sum'), ['In stock']);
  await page.setViewportSize({ width: 1_440, height: 1_200 });
  await screenshotThemes(page, 'merge-kinds-open');

  await page.getByTestId('merge-menu').click();
  await page.getByTestId('menu-whole-version').click();
  await page.getByTestId('merge-whole-confirm').click();
  await row('Tags').getByTestId('take-both').click();
  await row('In stock').getByTestId('take-sum').click();
  await row('Price').getByTestId('result-cell').click();
  await page.getByTestId('result-edit').fill('soon');
  await row('Price').getByText('Not an amount in EUR').waitFor();
  await page.getByTestId('result-edit').fill('€32.50');
  await page.keyboard.press('Escape');
  await page.getByTestId('merge-show-preview').click();
  assert.match(await page.getByTestId('merge-preview').innerText(), /Price\n€32\.50\n.*Supplier\nSpoke & Co\n/s);
  await page.keyboard.press('Escape');
  await page.getByTestId('merge-preview').waitFor({ state: 'detached' });
  await screenshotThemes(page, 'merge-kinds');
  await assertAccessible(page, 'a merge of declared columns');
  await page.keyboard.press('Control+Enter');
  await page.getByTestId('merge-saved').waitFor();
  assert.deepEqual(await stored('stock', 'Bell'), {
    ...(JSON.parse(versions[0] ?? '') as object),
    tags: ['steel', 'brass'],
    stock: 6,
    price: 32.5,
  });
  await close(opened);
});
