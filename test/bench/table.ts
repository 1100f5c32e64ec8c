/**
 * `npm run bench -- table [ROWS] [--data-dir DIR] [--short]`: imports a 20,000-row spreadsheet, declares its columns,
 * three formulas and a sum over as many linking orders, and uses it as a table, in Chromium with a real member.
 * `--data-dir` keeps the data, and reuses it in later runs with the same ROWS. `--short` only opens and scrolls.
 *
 * Targets: first rows in 300 ms, filtering in 100 ms, 16.7 ms per scroll frame, and no frame over 200 ms during preview
 * and import.
 */
import { rm } from 'node:fs/promises';
import { parseArgs } from 'node:util';
import { chromium, type Page } from 'playwright-core';
import type { ColourRule, ColumnSpec } from '../../main/contract/index.ts';
import { build } from '../../main/scripts/build.ts';
import { ALL_VIEW } from '../../main/shared/table/colour-rules.ts';
import { startMember, temporaryDir } from '../cluster/harness/member-harness.ts';
import { provideChromium } from '../provide/index.ts';
import { median, quantile } from './ratios.ts';
import { figure, printTable } from './results.ts';

const { values: options, positionals } = parseArgs({
  options: { 'data-dir': { type: 'string' }, short: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const ROWS = Number(positionals[0] ?? 20_000);
const OPENINGS = options.short ? 2 : 7;
const ORDERS_PER_ITEM = 4;
const BATCH_KEYS = 1_000;
const FRAMES = 300;
/** Pixels per frame, about the speed of a spun mouse wheel. */
const WHEEL_PX = 120;
const MADE_MS_MAX = 280_000;
const ROOMS = ['A1', 'B12', 'C3', 'D207'];
const THINGS = ['Microscope', 'Centrifuge', 'Scale', 'Oven', 'Pump', 'Shaker', 'Freezer', 'Laptop'];
/** The formulas come early, so that they are on the screen while it scrolls. */
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'Item', label: 'Item', kind: 'text' },
  { field: 'Value', label: 'Value', kind: 'formula', decimals: 2, formula: 'ROUND(Price * Stock * 1.19, 2)' },
  { field: 'Ordered', label: 'Ordered', kind: 'formula', formula: 'SUM(Orders[Item].Amount)' },
  { field: 'Warranty', label: 'Warranty', kind: 'formula', formula: 'EDATE([Next service], 24)' },
  {
    field: 'State',
    label: 'State',
    kind: 'formula',
    formula: 'IF([Next service] < TODAY(), "Overdue in " & Room, IF(Value < 500, "Reorder", "Fine"))',
  },
  { field: 'Room', label: 'Room', kind: 'choice', choices: ROOMS },
  { field: 'Next service', label: 'Next service', kind: 'date' },
  { field: 'Price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'Stock', label: 'Stock', kind: 'count' },
  { field: 'Place', label: 'Place', kind: 'text' },
];
const COLOURS: readonly ColourRule[] = [
  { name: 'Check', colour: 'red', formula: 'AND([Next service] < TODAY(), Value < 500)' },
  { name: 'Upstairs', colour: 'blue', filter: { field: 'Room', kind: 'values', values: ['B12', 'D207'] } },
];

const steps = [[`${figure(ROWS)} rows`, 'p50 (ms)', 'p99 (ms)']];
const dir = options['data-dir'] ?? (await temporaryDir());
if (process.env['TEST_LAUNCHER'] === undefined) await build();
const { executablePath, args } = await provideChromium();
const member = await startMember(dir, 'bench', ['--create-team', 'Bench', '--partitions', '64']);
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 } })).newPage();
  await page.goto(`${member.url}/?token=${member.token}`);
  await page.getByTestId('nav-keys').waitFor();
  // The columns are declared last, so they mark a filled folder.
  if (!(await member.ask('GET', '/v1/buckets/Inventory/columns')).text.includes('Ordered')) {
    await importing(page);
    await leaveTable(page);
    await addOrders();
    await send('PUT', 'Inventory/columns', { columns: COLUMNS });
  }
  await send('PUT', 'Inventory/views', { views: [{ id: ALL_VIEW, name: 'All', colours: COLOURS }] });
  await opening(page);
  await page.getByTestId('rule-mark').first().waitFor();
  if (!options.short) {
    await filteringFormulas(page);
    await filtering(page);
  }
  await scrolling(page, 'a frame while scrolling');
  if (!options.short) await viewing(page);
  printTable('table', steps);
} finally {
  await browser.close();
  await member.stop();
  if (options['data-dir'] === undefined) await rm(dir, { recursive: true, force: true });
}

function keyAt(at: number): string {
  return `INV-${String(at + 1).padStart(5, '0')}`;
}

function sheet(): string {
  const rows = Array.from({ length: ROWS }, (_, at) => {
    const day = new Date(Date.UTC(2024, 0, 1 + ((at * 31) % 1_500))).toISOString().slice(0, 10);
    return [
      keyAt(at),
      `${THINGS[at % THINGS.length]} ${(at * 7_919) % ROWS}`,
      ROOMS[(at * 3) % ROOMS.length],
      day,
      ((at * 37) % 90_000) / 100,
      at % 17,
      `Shelf ${at % 40}`,
    ].join(',');
  });
  return ['Number,Item,Room,Next service,Price,Stock,Place', ...rows].join('\n');
}

/** Measures the import and its longest frames, which a user who keeps working would notice. */
async function importing(page: Page): Promise<void> {
  await page.evaluate(watchFrames);
  await page.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'Inventory.csv', { type: 'text/csv' }));
    for (const type of ['dragover', 'drop'])
      document
        .querySelector('main')
        ?.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
  }, sheet());
  const began = performance.now();
  await page.locator('[data-testid=sheet-columns]').waitFor({ timeout: MADE_MS_MAX });
  const seen = performance.now();
  await page.locator('[data-testid=sheet-import]:enabled').click({ timeout: MADE_MS_MAX });
  const asked = performance.now();
  await page.getByText('rows imported').waitFor({ timeout: MADE_MS_MAX });
  const written = performance.now();
  const frames = await page.evaluate(framesSeen);
  steps.push(
    ['import: the columns are shown', figure(seen - began), ''],
    ['import: the preview is shown', figure(asked - began), ''],
    ['import: writing the rows', figure(written - asked), ''],
  );
  tell('a frame during the import', frames);
}

async function addOrders(): Promise<void> {
  await send('PUT', 'Orders/columns', {
    columns: [
      { field: 'Item', kind: 'link', folder: 'Inventory' },
      { field: 'Amount', kind: 'number' },
    ],
  });
  for (let from = 0; from < ROWS; from += BATCH_KEYS) {
    const length = Math.min(BATCH_KEYS, ROWS - from);
    const keys = Array.from({ length: Math.ceil(length / ORDERS_PER_ITEM) }, (_, at) =>
      keyAt(from + at * ORDERS_PER_ITEM),
    );
    const { ids } = (await send('POST', 'Inventory/ids', { keys })) as { readonly ids: readonly string[] };
    const puts = Array.from({ length }, (_, at) => ({
      key: `Order ${from + at + 1}`,
      value: JSON.stringify({ Item: ids[at % ids.length], Amount: 1 }),
      contentType: 'application/json',
    }));
    await send('POST', 'Orders/batch', { puts });
  }
}

async function send(method: string, path: string, body: object): Promise<unknown> {
  const answer = await member.ask(method, `/v1/buckets/${path}`, {
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (answer.status !== 200) throw new Error(answer.text);
  return JSON.parse(answer.text);
}

async function leaveTable(page: Page): Promise<void> {
  await page.evaluate(() => (window.location.hash = '#/team'));
  await page.getByTestId('record-table').waitFor({ state: 'detached' });
}

/** Time from opening a folder until its first rows are shown with their formulas' results, and until all are loaded. */
async function opening(page: Page): Promise<void> {
  const [first, all, sums]: [number[], number[], number[]] = [[], [], []];
  for (let run = 0; run < OPENINGS; run += 1) {
    await leaveTable(page);
    const took = await page.evaluate(timeOpening, ROWS);
    first.push(took.first);
    all.push(took.all);
    sums.push(took.sums);
  }
  tell('first rows after a click on the table', first);
  tell('all rows', all);
  tell('all rows with their sums over links', sums);
}

/** Runs first after the table has opened, when most rows have not been displayed or filtered yet. */
async function filteringFormulas(page: Page): Promise<void> {
  const [cards, times]: [number[], number[]] = [[], []];
  for (const column of ['Value', 'State']) {
    cards.push(await page.evaluate(timeClick, `[data-testid=column-filter][data-column=${column}]`));
    if (column === 'Value')
      for (const from of ['1', '10', '100', '1000', '5000'])
        times.push(await page.evaluate(timeInput, { testid: 'filter-from', text: from }));
    else
      for (const value of ['Reorder', 'Fine', 'Overdue in A1'])
        times.push(await page.evaluate(timeClick, `[data-testid=filter-value][data-value="${value}"]`));
    await page.getByTestId('filter-clear').click();
    await page.keyboard.press('Escape');
    await page.getByTestId('column-filter-card').waitFor({ state: 'detached' });
  }
  tell('the filter of a formula column opened', cards);
  tell('a filter on a formula column', times);
}

async function filtering(page: Page): Promise<void> {
  const times: number[] = [];
  for (const words of ['micro', 'b12', 'micro b12', 'shelf 7', '2025-06', 'pump d207', 'inv-00017', 'reorder', 'o'])
    times.push(await page.evaluate(timeInput, { testid: 'table-filter', text: words }));
  tell('a filter, from the keystroke to its rows', times);
  await page.getByTestId('table-filter').fill('');
  const sorts: number[] = [];
  for (const column of ['Price', 'Item', 'Next service', 'Room', 'Value', 'State'])
    sorts.push(await page.evaluate(timeClick, `[data-testid=column][data-name="${column}"] button`));
  tell('a column sorted', sorts);
}

/** Also reports the processor time of the page's main thread, which depends less on the machine's load. */
async function scrolling(page: Page, what: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const frames = await page.evaluate(
    ({ count, px }) =>
      new Promise<number[]>((resolve) => {
        const grid = document.querySelector('[data-testid=table-grid]') as HTMLElement;
        const times: number[] = [];
        let last = 0;
        const frame = (now: number): void => {
          if (last > 0) times.push(now - last);
          last = now;
          grid.scrollTop += px;
          if (times.length < count) requestAnimationFrame(frame);
          else resolve(times);
        };
        requestAnimationFrame(frame);
      }),
    { count: FRAMES, px: WHEEL_PX },
  );
  tell(what, frames);
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  const ms = (part: string): string =>
    (((metrics.find(({ name }) => name === `${part}Duration`)?.value ?? NaN) * 1_000) / FRAMES).toFixed(1);
  console.log(
    `${what}: CPU time ${ms('Task')} ms: script ${ms('Script')}, style ${ms('RecalcStyle')}, layout ${ms('Layout')}`,
  );
}

/** Groups the rows and scrolls them, then shows them as a board and as a calendar. */
async function viewing(page: Page): Promise<void> {
  await page.getByTestId('view-options').click();
  const groupings: number[] = [];
  for (const column of ['Room', 'Next service', 'Place']) groupings.push(await page.evaluate(timeGrouping, column));
  tell('rows grouped, with sums', groupings);
  await scrolling(page, 'a frame while scrolling grouped rows');
  const layouts: number[] = [];
  for (const layout of ['board', 'calendar', 'board', 'calendar']) {
    const began = performance.now();
    await page.getByTestId(`layout-${layout}`).dispatchEvent('click');
    await page.getByTestId(layout).waitFor();
    layouts.push(performance.now() - began);
  }
  tell('a board or calendar opened', layouts);
}

function tell(what: string, times: readonly number[]): void {
  steps.push([what, ...[median(times), quantile(times, 0.99)].map((ms) => figure(ms, ms < 100 ? 1 : 0))]);
}

/* The functions below run in the page. */

function watchFrames(): void {
  const frames: number[] = [];
  let last = performance.now();
  const frame = (now: number): void => {
    frames.push(now - last);
    last = now;
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
  Object.assign(window, { __frames: frames });
}

function framesSeen(): number[] {
  return (window as unknown as { readonly __frames: number[] }).__frames;
}

async function timeOpening(rows: number): Promise<Record<'first' | 'all' | 'sums', number>> {
  const until = async (isThere: () => boolean): Promise<number> => {
    while (!isThere()) {
      if (performance.now() - began > 90_000) throw new Error('The table did not load in 90 seconds.');
      await new Promise((resolve) => requestAnimationFrame(resolve));
    }
    return performance.now() - began;
  };
  const began = performance.now();
  window.location.hash = '#/keys/Inventory';
  const first = await until(() =>
    /Overdue|Reorder|Fine/.test(document.querySelector('[data-testid=record]')?.textContent ?? ''),
  );
  const all = await until(
    () => Number(document.querySelector('[data-testid=table-grid]')?.getAttribute('aria-rowcount')) > rows,
  );
  // Each order has the amount 1, so the total is the number of rows.
  const sums = await until(() =>
    [...document.querySelectorAll('[data-testid=total] [role=gridcell]')].some(
      ({ textContent }) => textContent.replaceAll(/\D/g, '') === String(rows),
    ),
  );
  return { first, all, sums };
}

async function timeInput({ testid, text }: { readonly testid: string; readonly text: string }): Promise<number> {
  const field = document.querySelector(`[data-testid=${testid}]`) as HTMLInputElement;
  const began = performance.now();
  field.value = text;
  field.dispatchEvent(new InputEvent('input', { bubbles: true }));
  // The first frame renders the result; the second starts once that is done.
  for (let frames = 0; frames < 2; frames += 1) await new Promise((resolve) => requestAnimationFrame(resolve));
  return performance.now() - began;
}

async function timeGrouping(column: string): Promise<number> {
  const select = document.querySelector('[data-testid=group-by]') as HTMLSelectElement;
  const began = performance.now();
  select.value = column;
  select.dispatchEvent(new Event('change', { bubbles: true }));
  for (let frames = 0; frames < 2; frames += 1) await new Promise((resolve) => requestAnimationFrame(resolve));
  return performance.now() - began;
}

async function timeClick(selector: string): Promise<number> {
  const button = document.querySelector(selector) as HTMLElement;
  const began = performance.now();
  button.click();
  for (let frames = 0; frames < 2; frames += 1) await new Promise((resolve) => requestAnimationFrame(resolve));
  return performance.now() - began;
}
