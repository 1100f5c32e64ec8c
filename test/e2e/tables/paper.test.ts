// @tier ci
// @needs browser
/** Conflicts on paper and in exported spreadsheets, and the names of imported rows, on two members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, close, goTo, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshot } from '../harness/story.ts';

const JSON_TYPE = 'application/json';
const row = (price: number, status = 'Quoted'): string => JSON.stringify({ price, status });

const stage = shareStage(2, async () => {
  for (const bucket of ['Orders', 'Notes', 'Tools']) await put(`/v1/buckets/${bucket}`, { n: 'all', merging: 'auto' });
  await put('/v1/buckets/Orders/columns', {
    columns: [
      { field: 'price', label: 'Price', kind: 'number' },
      { field: 'status', label: 'Status', kind: 'choice', choices: ['Quoted', 'Paid'] },
      { field: 'twice', label: 'Twice', kind: 'formula', formula: 'Price * 2' },
    ],
  });
  await put('/v1/buckets/Orders/views', {
    views: [
      { id: 'board', name: 'Board', layout: 'board', by: 'status' },
      { id: 'groups', name: 'Groups', groupBy: 'status' },
      { id: 'cheap', name: 'Cheap', filters: [{ field: 'price', kind: 'numbers', from: 100, to: 140 }] },
    ],
  });
  const orders = { bucket: 'Orders', contentType: JSON_TYPE };
  await writeInTurn(stage.members, { ...orders, key: 'Bench', versions: [row(100)] });
  await writeApart(stage.members, { ...orders, key: 'Shelf', base: row(120), versions: [row(135), row(160)] });
  await writeApart(stage.members, { ...orders, key: 'Stool', base: row(20), versions: [row(21, 'Paid'), null] });
  const texts = async (key: string, contentType: string, text: (price: number) => string): Promise<void> =>
    writeApart(stage.members, { bucket: 'Notes', key, contentType, base: text(50), versions: [text(55), text(58)] });
  await texts('Offer.md', 'text/markdown', (price) => `# Offer\n\nOak costs ${price} euros.\n\nThanks.\n`);
  await texts('prices.csv', 'text/csv', (price) => `wood,price\noak,${price}\nash,40\n`);
  const large = (price: number): string => `wood,price,note\noak,${price},${'x'.repeat(1024 * 1024)}\n`;
  const seen = await upload(0, large(50));
  for (const [at, price] of [55, 58].entries()) await upload(at, large(price), seen);
  const report = '![[Offer]]\n\n![Orders](view:Orders/)\n';
  await writeInTurn(stage.members, {
    bucket: 'Notes',
    key: 'Report.md',
    contentType: 'text/markdown',
    versions: [report],
  });
});

async function put(path: string, body: unknown): Promise<void> {
  const request = { headers: { 'content-type': JSON_TYPE }, body: JSON.stringify(body) };
  const answer = await answered(() => stage.member().ask('PUT', path, request));
  assert.equal(answer.status, 200, answer.text);
}

/** Stores a version of a CSV file that is too large to be a text, and returns its context. */
async function upload(member: number, body: string, seen?: string): Promise<string> {
  const headers = { 'content-type': 'text/csv', 'x-causal-context': seen };
  const written = await writeToAll(stage.member(member), pathOf('Notes', 'large.csv'), { headers, body });
  return String(written.headers['x-causal-context']);
}

/** Waits until the elements of the printed sheet that match `selector` have these texts, in any order. */
function assertPrinted(page: Page, selector: string, expected: readonly string[]): Promise<void> {
  return soon(async () => {
    const texts = await page.evaluate((within) => {
      window.dispatchEvent(new Event('beforeprint'));
      const found = [...document.querySelectorAll(`[data-print-sheet] ${within}`)].map((element) =>
        element instanceof HTMLTableRowElement
          ? [...element.cells].map((cell) => cell.textContent.trim()).join('|')
          : element.textContent,
      );
      window.dispatchEvent(new Event('afterprint'));
      return found;
    }, selector);
    // Which version comes first depends on the members' clocks.
    const comparable = (all: readonly string[]) =>
      all
        .map((text) =>
          text
            .replaceAll(/\s+/g, ' ')
            .replace(/ersion \d/, 'ersion N')
            .trim(),
        )
        .toSorted();
    assert.deepEqual(comparable(texts), comparable(expected));
  });
}

const VERSION = 'Conflict: version N of 2';
const BENCH = 'Bench|100|Quoted|200';
const SHELF = `Shelf ${VERSION}|135|Quoted|270`;
const LINES = [
  BENCH,
  SHELF,
  `Shelf ${VERSION}|160|Quoted|320`,
  `Stool Conflict: deleted in another version|21|Paid|42`,
];

test('a printed table and its views show each version of a row, and totals as ranges', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Orders', stage.member(1));
  const { page } = opened;
  const total = 'Total (2–3)|235 to 281 (conflict)||470 to 562 (conflict)';
  await assertPrinted(page, 'tbody tr', [...LINES, total]);
  await assertPrinted(page, 'td[data-differs]', ['135', '270', '160', '320']);
  await page.getByTestId('view-tab').getByText('Groups').click();
  await assertPrinted(page, 'tbody tr:has(th)', [
    'Quoted (2)|235 to 260 (conflict)||470 to 520 (conflict)',
    'Paid (0–1)|0 to 21 (conflict)||0 to 42 (conflict)',
    total,
  ]);
  await page.getByTestId('view-tab').getByText('Cheap').click();
  await assertPrinted(page, 'tbody tr', [
    BENCH,
    SHELF,
    `Shelf ${VERSION}|160|Quoted|320`,
    'Total (1–2)|100 to 235 (conflict)||200 to 470 (conflict)',
  ]);
  await page.getByTestId('view-tab').getByText('Board').click();
  await assertPrinted(page, 'tbody tr:has(td)', LINES);

  await runCommand(page, 'Print labels');
  await page.getByTestId('labels-column').selectOption({ label: 'Price' });
  await soon(async () => assert.match(await page.getByTestId('labels-preview').innerText(), /135 or 160|160 or 135/));
  await assertPrinted(page, '.conflict', ['Conflict', 'Conflict']);
  await close(opened);
});

test('a printed note, CSV file, row or embed shows each version, and marks the differences', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Notes/Offer.md');
  const { page } = opened;
  await assertPrinted(page, '[data-differs]', ['Oak costs 55 euros.', 'Oak costs 58 euros.']);
  await assertPrinted(page, '[data-version]', ['Version N of 2, by Anna Berg', 'Version N of 2, by Ben Ito']);
  await goTo(page, '#/keys/Notes/prices.csv');
  await assertPrinted(page, '[data-differs]', ['oak,55', 'oak,58']);
  await goTo(page, '#/keys/Notes/large.csv');
  await assertPrinted(page, '[data-conflict-mark]', [
    'Unresolved conflict. This file has 2 versions. Resolve the conflict to print it.',
  ]);
  await goTo(page, '#/keys/Orders/Shelf');
  await assertPrinted(page, '[data-differs]', ['135', '270', '160', '320']);
  await goTo(page, '#/keys/Orders/Stool');
  await assertPrinted(page, 'section > p', ['This version deletes the item.']);
  await goTo(page, '#/keys/Notes/Report.md');
  await assertPrinted(page, '[data-testid=embedded-row]', LINES);
  await assertPrinted(page, '.note-embed p', ['Oak costs 55 euros.', 'Oak costs 58 euros.', 'Thanks.', 'Thanks.']);
  await screenshot(page, 'embedded-conflicts');
  await close(opened);
});

test('the window asks before it saves a spreadsheet with rows in conflict', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Orders', stage.member(1));
  const { page } = opened;
  const downloads: string[] = [];
  page.on('download', (download) => downloads.push(download.suggestedFilename()));
  await page.getByTestId('record-conflict').nth(1).waitFor();
  for (const id of ['bucket-menu', 'open-export', 'export-as-xlsx', 'export-now']) await page.getByTestId(id).click();
  await page.getByTestId('export-conflicts').getByText('2 rows have conflicts.').waitFor();
  assert.deepEqual(await page.getByTestId('export-conflicts').locator('li').allInnerTexts(), ['Shelf', 'Stool']);
  await screenshot(page, 'export-conflicts');
  await assertAccessible(page, 'the question before an export');
  assert.deepEqual(downloads, []);
  await page.getByTestId('export-anyway').click();
  await soon(async () => assert.match(downloads.join(), /^[^,]+\.xlsx$/));
  await close(opened);
});

test('typing on a cell keeps every key, and on a name it renames the row', TIMEOUT, async () => {
  const body = 'Article,Place,Price\nAxe,Hall,12\nSaw,Shed,30\nVice,Bench,45\n';
  const imported = await answered(() =>
    stage.member().ask('POST', '/v1/buckets/Tools/import', { headers: { 'content-type': 'text/csv' }, body }),
  );
  assert.equal(imported.status, 200, imported.text);
  const { columns } = (await stage.member().ask('GET', '/v1/buckets/Tools/columns')).json();
  await put('/v1/buckets/Tools/columns', {
    columns: [
      ...columns,
      { field: 'state', label: 'State', kind: 'choice', choices: ['Good enough', 'Gone'] },
      { field: 'tags', label: 'Tags', kind: 'choices', choices: ['Hand tool', 'Heavy'] },
      { field: 'with', label: 'With', kind: 'person' },
      { field: 'order', label: 'Order', kind: 'link', folder: 'Orders' },
      { field: 'due', label: 'Due', kind: 'date' },
    ],
  });
  const [anna, ben] = [await stage.open('#/keys/Tools'), await stage.open('#/keys/Tools', stage.member(1))];
  const { page } = anna;
  const assertNames = async (names: readonly string[]): Promise<void> => {
    for (const window of [anna.page, ben.page])
      await soon(async () => {
        assert.deepEqual((await window.getByTestId('record-name').allInnerTexts()).toSorted(), names);
        assert.equal(await window.getByTestId('table-grid').getAttribute('aria-colcount'), '8');
      });
  };
  const stored = async (key: string) =>
    (await stage.member(1).ask('GET', pathOf('Tools', key), { headers: { accept: '*/*' } })).text;
  await assertNames(['Axe', 'Saw', 'Vice']);

  await page.locator('[data-key=Vice] [role=rowheader]').click({ position: { x: 4, y: 4 } });
  await page.keyboard.type('Axe\n');
  await page.getByText('“Axe” already exists.').waitFor();
  await screenshot(page, 'row-name');
  await assertAccessible(page, 'the editor of a name');
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowUp');
  for (const [at, text] of [
    'Hand saw',
    'Garden',
    '35',
    'Good en',
    'Hand t',
    'Ben Ito',
    'Bench',
    '2027-03-04',
  ].entries()) {
    await page.keyboard.type(text);
    await page.keyboard.press(at < 7 ? 'Tab' : 'Enter');
  }
  await soon(async () => {
    const { order, ...values } = JSON.parse(await stored('Hand saw')) as Record<string, unknown>;
    assert.deepEqual(values, {
      Article: 'Hand saw',
      Place: 'Garden',
      Price: 35,
      state: 'Good enough',
      tags: ['Hand tool'],
      with: 'Ben Ito',
      due: '2027-03-04',
    });
    assert.equal(typeof order, 'string');
  });
  await assertNames(['Axe', 'Hand saw', 'Vice']);

  await goTo(ben.page, '#/keys/Tools/Axe');
  await ben.page.locator('[data-testid=column-field][data-field=Place]').waitFor();
  const article = ben.page.locator('[data-testid=column-field][data-field=Article]');
  await article.waitFor({ state: 'detached' });
  for (const name of ['Clamp', 'Vice']) {
    const request = { headers: { 'content-type': JSON_TYPE }, body: JSON.stringify({ set: { Article: name } }) };
    const answer = await answered(() => stage.member(1).ask('PATCH', pathOf('Tools', 'Vice'), request));
    assert.ok(answer.status < 300, answer.text);
    // The page shows the column as long as the grid does.
    await article.waitFor({ state: name === 'Vice' ? 'detached' : 'visible' });
  }
  await ben.page.getByTestId('title').click();
  await ben.page.locator('textarea.page-title').fill('Hatchet');
  await ben.page.keyboard.press('Enter');
  await assertNames(['Hand saw', 'Hatchet', 'Vice']);
  await close(anna);
  await close(ben);
});
