// @tier full
// @needs browser, libreoffice
/** Two people change one file in a real LibreOffice, each in their mirror, and one combines the versions. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test, type TestContext } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { columnLetters } from '../../../main/shared/csv/column-letters.ts';
import { startCalc, type Calc, type CalcDocument } from '../../cluster/harness/calc.ts';
import { untilConverged, useMirroredPair } from '../../cluster/harness/mirrored-pair.ts';
import { TIMEOUT } from '../../patience.ts';
import { workbookWith } from '../../unit/main/exchange/sheets/formula-workbook.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

interface Story {
  create(): Promise<CalcDocument>;
  ada(file: CalcDocument): Promise<void>;
  ben(file: CalcDocument): Promise<void>;
  /** The entries of the comparison, and of the checklist. */
  readonly compared: readonly string[];
  readonly toCopy: readonly string[];
  /** After Undo, Combine cannot tell a copied number from one that both entered. */
  readonly askedAgain: readonly string[];
  /** Enters what the Copy buttons gave, at the places that the checklist names. */
  paste(file: CalcDocument, copied: readonly string[]): Promise<void>;
  check(contents: readonly string[]): void;
}

const stage = setStage(0);
const startMirrors = useMirroredPair();
let office: Calc;
before(async () => {
  office = await startCalc('en-US');
}, TIMEOUT);
after(() => office.stop());

const FOLDERS = { xlsx: 'Purchasing', ods: 'Workshop', docx: 'Sales' };
const NAMED = ['Tube|26|6|12', 'Tyre|14|14|31', 'Bell|40|12|8', 'Pedal|18|3|22', 'Pump|5|5|19', 'Saddle|9||45'];
const ORDERS = Array.from({ length: 2_000 }, (_, at) => NAMED[at] ?? `Part ${at}|${at % 7}|${at % 3}|10`);
const withTotals = (rows: readonly string[]): string[] => [
  'Item|Ordered|Delivered|Price|Total',
  ...rows.map((row, at) => `${row}|=B${at + 2}*D${at + 2}`),
];

async function insert(file: CalcDocument, row: number, cells: readonly string[]): Promise<void> {
  await file.insertRow(row);
  await file.type(Object.fromEntries(cells.map((text, at) => [`${columnLetters(at)}${row}`, text])));
}

const WORKBOOK: Story = {
  create() {
    const Suppliers = ['Supplier|City', 'Velo Nord|Hamburg', 'Ruota|Milan'];
    const Summary = ['Figure|Amount', 'Net|=SUM(Orders!E2:E2001)', 'Tax|=B2*0.19'];
    return office.openBytes(workbookWith({ Orders: withTotals(ORDERS), Suppliers, Summary }), 'xlsx');
  },
  async ada(file) {
    await file.type({ D2: '13' });
    await insert(file, 4, ['Lamp', '8', '2', '24', '=B4*D4']);
    await file.select('Suppliers');
    await file.type({ B3: 'Turin' });
  },
  async ben(file) {
    await file.type({ D2: '14', C7: '9' });
    await insert(file, 1200, ['Chain', '30', '0', '17', '=B1200*D1200']);
    await file.select('Summary');
    await file.type({ B3: '=B2*0.21' });
  },
  compared: [
    'Orders › Tube › Price D2 Conflict 12 → 13 Ada (you) 12 → 14 Ben',
    'Orders › Lamp Row 4 Row added Item Lamp Ordered 8 Delivered 2 Price 24 Total =B4*D4 Ada (you)',
    'Orders › Saddle › Delivered C7 empty → 9 Ben',
    'Orders › Chain Row 1200 Row added Item Chain Ordered 30 Delivered 0 Price 17 Total =B1200*D1200 Ben',
    'Suppliers › Ruota › City B3 Milan → Turin Ada (you)',
    'Summary › Tax › Amount B3 =B2*0.19 → =B2*0.21 Ben',
  ],
  toCopy: [
    'Orders › Chain Row 1201 Row added Item Chain Ordered 30 Delivered 0 Price 17 Total =B1201*D1201 Ben',
    'Orders › Tube › Price D2 Conflict 12 → 13 Ada (you) 12 → 14 Ben',
    'Orders › Saddle › Delivered C8 empty → 9 Ben',
    'Summary › Tax › Amount B3 =B2*0.19 → =B2*0.21 Ben',
  ],
  askedAgain: ['Orders › Tube › Price D2 Check'],
  async paste(file, [row = '', D2 = '', C8 = '', B3 = '']) {
    await insert(file, 1201, row.split('\t'));
    await file.type({ D2, C8 });
    await file.select('Summary');
    await file.type({ B3 });
  },
  check(contents) {
    const edited = ORDERS.with(0, 'Tube|26|6|14').with(5, 'Saddle|9|9|45');
    assert.deepEqual(contents, [
      ...withTotals(edited.toSpliced(1198, 0, 'Chain|30|0|17').toSpliced(2, 0, 'Lamp|8|2|24')),
      'Supplier|City',
      'Velo Nord|Hamburg',
      'Ruota|Turin',
      'Figure|Amount',
      'Net|=SUM($Orders.E2:E2003)',
      'Tax|=B2*0.21',
    ]);
  },
};

const LETTER: Story = {
  create: () =>
    office.openBytes(
      Buffer.from(
        'Terms of delivery\nA service costs 89 euros.\nPrices include tax.\nWe deliver on Monday.\nKind regards',
      ),
      'txt',
    ),
  async ada(file) {
    await file.replace('89', '95');
    await file.replace('Monday', 'Friday');
  },
  async ben(file) {
    await file.replace('89', '99');
    await file.replace('Kind', String.raw`Returns are free.\nKind`);
  },
  compared: [
    'After “Terms of delivery” Original A service costs 89 euros. Ada (you) A service costs 95 euros. Ben A service costs 99 euros.',
    'After “Prices include tax.” Original We deliver on Monday. Ada (you) We deliver on Friday. Ben We deliver on Monday.',
    'After “We deliver on Monday.” Original No text Ada (you) No text Ben Returns are free.',
  ],
  toCopy: [
    'After “Terms of delivery” Conflict A service costs 89 euros. A service costs 95 euros. Ada (you) A service costs 99 euros. Ben',
    'After “We deliver on Friday.” Returns are free. Ben',
  ],
  askedAgain: [],
  async paste(file, [price = '', returns = '']) {
    await file.replace('A service.*', price);
    await file.replace('Kind', String.raw`${returns}\nKind`);
  },
  check: (contents) =>
    assert.deepEqual(contents, [
      'Terms of delivery',
      'A service costs 99 euros.',
      'Prices include tax.',
      'We deliver on Friday.',
      'Returns are free.',
      'Kind regards',
    ]),
};

test('an XLSX workbook is combined in a working copy', TIMEOUT, (t) => combine(t, WORKBOOK, 'xlsx', 'open'));
test('an ODS workbook is combined by download and upload', TIMEOUT, (t) => combine(t, WORKBOOK, 'ods', 'download'));
test('a Word file is combined in a working copy', TIMEOUT, (t) => combine(t, LETTER, 'docx', 'open'));

test('two invoices are combined by the checklist alone, and the total is right', TIMEOUT, async (t) => {
  const invoices = Array.from(
    { length: 12 },
    (_, at) => `${1001 + at}|Client ${at % 5}|'1058${at % 5}|${at % 3}|100|=D${at + 2}*E${at + 2}`,
  );
  const Invoices = ['Number|Client|Postcode|Hours|Rate|Amount', ...invoices, 'Total|||||=SUM(F2:F13)'];
  const add = (cells: readonly string[]) => async (file: CalcDocument) => {
    await insert(file, 14, [...cells, '=D14*E14']);
    await file.type({ F15: '=SUM(F2:F14)' });
  };
  const { opened, readResult } = await openConflict(t, 'xlsx', 'download', {
    create: () => office.openBytes(workbookWith({ Invoices }), 'xlsx'),
    ada: add(['1013', 'Ruota', "'20121", '2', '80']),
    ben: add(['1013', 'Holt', "'00501", '3', '90']),
  });
  const { page } = opened;
  const path = await startCombining(page, 'download');
  await assertListed(
    page,
    [
      'Invoices › Holt Row 15 Row added Number 1013 Client Holt Postcode 00501 Hours 3 Rate 90 Amount =D15*E15 Ben',
      'Invoices › Total › Amount F16 =SUM(F2:F14) → =SUM(F2:F15) Ben',
      'Invoices › Holt › Number A15 Check 1013 Ada (you) Ben Another new row has the same value. If it must be unique, change one of them.',
    ],
    'combine-invoices',
  );
  const file = await office.open(path);
  for (const change of await page.getByTestId('change').all()) {
    const address = (await change.locator('.address').innerText()).replace('Row ', '');
    const copy = change.getByRole('button', { name: 'Copy' });
    if ((await copy.count()) === 0) await file.type({ [address]: '1014' });
    else {
      await copy.press('Enter');
      const text = await page.evaluate(() => navigator.clipboard.readText());
      await (/^\d/.test(address) ? insert(file, Number(address), text.split('\t')) : file.type({ [address]: text }));
    }
    await change.getByRole('checkbox').check();
  }
  const finish = async (): Promise<void> => {
    await file.save();
    await page.getByTestId('combine').locator('[type=file]').setInputFiles(path);
    await page.getByRole('button', { name: 'Done' }).click();
  };
  await finish();
  await page.getByRole('dialog', { name: '1 change is missing' }).waitFor();
  await assertListed(
    page,
    ['Invoices › Holt › Postcode C15 501 → 00501 Ben'],
    'combine-lacking',
    page.getByRole('dialog'),
  );
  await page.getByRole('button', { name: 'Go back' }).click();
  await file.type({ C15: "'00501" });
  await finish();
  await page.getByTestId('merge-saved').waitFor();
  await file.close();

  const result = await readResult();
  assert.deepEqual(
    (await result.read()).slice(-3).map((row) => row.join('|')),
    ['1013|Ruota|20121|2|80|160', '1014|Holt|00501|3|90|270', 'Total|||||1630'],
  );
  await result.close();
  await close(opened);
});

type Format = 'xlsx' | 'ods' | 'docx';
type Way = 'open' | 'download';

/** Both people edit the file, and Ada opens the conflict. */
async function openConflict(t: TestContext, format: Format, way: Way, story: Pick<Story, 'create' | 'ada' | 'ben'>) {
  const [ada, ben] = await startMirrors(t);
  const name = `Orders.${format}`;
  const body = JSON.stringify({ title: FOLDERS[format] });
  await ada.member.ask('PUT', `/v1/buckets/${ada.bucket}/title`, { body });
  const created = await story.create();
  await writeFile(ada.path(name), await created.saveAs(format));
  await created.close();
  const untilOneFile = () => untilConverged(ada, ben, async (disk) => assert.deepEqual(await disk.files(), [name]));
  await untilOneFile();
  const files = { ada: await office.open(ada.path(name)), ben: await office.open(ben.path(name)) };
  for (const who of ['ada', 'ben'] as const) {
    await story[who](files[who]);
    await files[who].saveAnyway();
    await { ada, ben }[who].untilStored(name);
    await files[who].close();
  }
  await soon(async () => assert.equal((await ada.files()).length, 2));

  const opened = await stage.open('', ada.member);
  const { page } = opened;
  await opened.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  if (way === 'open') await actAsDesktop(page);
  await goTo(page, `#/conflicts/${ada.bucket}/${name}`);
  const readResult = async (): Promise<CalcDocument> => {
    await untilOneFile();
    return office.openBytes(await readFile(ben.path(name)), format);
  };
  return { opened, readResult };
}

async function combine(t: TestContext, story: Story, format: Format, way: Way): Promise<void> {
  const { opened, readResult } = await openConflict(t, format, way, story);
  const { page } = opened;
  await assertListed(page, story.compared, `compare-${format}`);
  const path = await startCombining(page, way);
  await page.getByRole('checkbox').first().check();
  await assertListed(page, story.toCopy, `combine-${format}`);
  const copied: string[] = [];
  for (const change of await page.getByTestId('change').all()) {
    await change.getByRole('button', { name: 'Copy' }).press('Enter');
    copied.push(await page.evaluate(() => navigator.clipboard.readText()));
    await change.getByRole('checkbox').check();
  }
  const file = await office.open(path);
  await story.paste(file, copied);
  await file.save();
  if (way === 'download') await page.getByTestId('combine').locator('[type=file]').setInputFiles(path);
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByTestId('merge-saved').waitFor();
  await file.close();

  const result = await readResult();
  story.check(await result.contents());
  await result.close();
  await page.getByTestId('merge-undo-save').click();
  await page.getByRole('button', { name: 'Combine' }).click();
  await page.getByText('No changes left to copy.').waitFor();
  assert.deepEqual(await textsOf(page.getByTestId('change').locator('.place')), story.askedAgain);
  await close(opened);
}

/** Stands in for Electron's preload script, with a port that leads to the member's socket. */
async function actAsDesktop(page: Page): Promise<void> {
  const [connected] = await Promise.all([page.waitForEvent('websocket'), page.reload()]);
  await page.addInitScript((url) => {
    Object.assign(window, { ringleaf: { desktop: true } });
    addEventListener('message', (event) => {
      if (event.data.type !== 'ringleaf-ready') return;
      const socket = new WebSocket(url);
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => 'call' in data && socket.send(JSON.stringify(data));
      socket.onmessage = ({ data }) => port1.postMessage(JSON.parse(data));
      socket.onopen = () => postMessage({ type: 'ringleaf-port' }, '/', [port2]);
    });
  }, connected.url());
  await page.reload();
  await page.getByTestId('nav-keys').waitFor();
}

/** Returns the path of the file to edit. */
async function startCombining(page: Page, way: Way): Promise<string> {
  const button = page.getByRole('button', { name: 'Combine' });
  if (way === 'open') {
    const paths = await page.evaluateHandle(() => {
      const launched: string[] = [];
      addEventListener(
        'message',
        ({ data }) => data.request?.type === 'working-copy' && launched.push(data.request.path),
      );
      return launched;
    });
    await button.click();
    await page.waitForFunction((launched) => launched.length > 0, paths);
    return (await paths.jsonValue())[0] ?? assert.fail();
  }
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  const path = join(stage.dir, download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

async function assertListed(
  page: Page,
  expected: readonly string[],
  screen: string,
  within: Page | Locator = page,
): Promise<void> {
  const entries = within.getByTestId(/^(?:change|document-difference)$/).filter({ visible: true });
  await entries.first().waitFor();
  await screenshotThemes(page, screen);
  const size = page.viewportSize() ?? assert.fail();
  await page.setViewportSize({ width: 390, height: 1100 });
  await screenshot(page, `${screen}-390`);
  await page.setViewportSize(size);
  assert.deepEqual(await textsOf(entries), expected);
  await assertUsable(page, screen);
}

async function textsOf(entries: Locator): Promise<string[]> {
  // A line with one letter is an avatar.
  return (await entries.allInnerTexts()).map((text) =>
    text
      .replaceAll(/^[AB]$/gm, '')
      .replaceAll(/\s+/g, ' ')
      .trim(),
  );
}
