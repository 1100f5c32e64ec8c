// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests the record's form in a folder with declared columns, in Chromium with two members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, goTo } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const headers = { 'content-type': 'application/json' };
const COLUMNS = [
  { field: 'note', label: 'Note', kind: 'text' },
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'worth', label: 'Worth', kind: 'formula', formula: 'stock * price', decimals: 2 },
  { field: 'due', label: 'Reorder by', kind: 'date', hidden: true },
  { field: 'fragile', label: 'Fragile', kind: 'boolean' },
  { field: 'state', label: 'State', kind: 'choice', choices: ['New', 'Used'] },
  { field: 'tags', label: 'Tags', kind: 'choices', choices: ['Steel', 'Sealed', 'Metric'] },
  { field: 'owner', label: 'Owner', kind: 'person' },
  { field: 'from', label: 'Supplier', kind: 'link', folder: 'suppliers' },
  { field: 'sheet', label: 'Data sheet', kind: 'file' },
  { field: 'old', label: 'Old', kind: 'text', deleted: true },
];

const stage = setStage(2, async () => {
  for (const bucket of ['parts', 'suppliers']) {
    await configure(`/v1/buckets/${bucket}`, { n: 'all', merging: 'auto' });
    await soon(async () =>
      assert.equal((await stage.member(1).ask('GET', `/v1/buckets/${bucket}`)).json().merging, 'auto'),
    );
  }
  await configure('/v1/buckets/parts/columns', { columns: COLUMNS });
  for (const name of ['Acme Tools', 'Gebrüder Müller']) await write(name, '{}', 'suppliers');
});

async function configure(path: string, body: unknown, method = 'PUT'): Promise<void> {
  const answer = await answered(() => stage.member().ask(method, path, { headers, body: JSON.stringify(body) }));
  assert.equal(answer.status, 200, answer.text);
}

async function write(key: string, body: string, bucket = 'parts'): Promise<void> {
  await writeToAll(stage.member(), pathOf(bucket, key), { headers, body });
}

async function stored(key: string): Promise<string> {
  return (await answered(() => stage.member(1).ask('GET', `${pathOf('parts', key)}?r=all`))).text;
}

const row = (page: Page, field: string): Locator => page.locator(`[data-testid=column-field][data-field=${field}]`);
const input = (page: Page, field: string): Locator => row(page, field).getByTestId('field-value');

test('the form shows every column, and only edits change the record', TIMEOUT, async () => {
  const text = '{"extra":1.0,  "price":"ask Ben", "stock":4,"old":"x"}';
  await write('Washer', text);
  const opened = await stage.open('#/keys/parts/Washer');
  const { page } = opened;
  const labels = COLUMNS.slice(0, -1).map(({ label }) => label);
  await soon(async () => assert.deepEqual(await page.getByTestId('column-label').allInnerTexts(), labels));
  assert.equal(await page.getByTestId('field-name').inputValue(), 'extra');
  assert.equal(await input(page, 'price').inputValue(), 'ask Ben');
  await row(page, 'price').getByTestId('column-misfit').waitFor();
  await page.getByTestId('formula-error').waitFor();
  await assertUsable(page, 'form with columns');
  await screenshotThemes(page, 'column-form-misfit');

  await input(page, 'note').focus();
  for (let stop = 0; stop < 16; stop += 1) await page.keyboard.press('Tab');
  await input(page, 'price').fill('twelve');
  await row(page, 'price').getByRole('alert').waitFor();
  await input(page, 'price').fill('2.50');
  await page.getByTestId('formula-result').getByText('10.00').waitFor();
  await input(page, 'due').pressSequentially('4/13/2027');
  assert.equal(await input(page, 'due').inputValue(), '4/13/2027');
  await page.keyboard.press('Control+s');
  const edited = text.replace('"ask Ben"', '2.50').slice(0, -1);
  await soon(async () => assert.match((await stored('Washer')).replace(edited, ''), /^,\s*"due":\s*"2027-04-13"}$/));
  await close(opened);
});

test('a new record is filled in with the pickers, by keyboard', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/parts');
  const { page } = opened;
  await page.getByTestId('new-key').first().click();
  await page.getByTestId('new-key-fields').getByText('Note, In stock, Price').waitFor();
  await page.getByTestId('new-key-name').fill('Seal');
  await page.keyboard.press('Enter');
  await row(page, 'stock').getByTestId('count-add').click();
  await soon(async () => assert.equal(await input(page, 'stock').inputValue(), '1'));
  const pick = async (field: string, typed: string): Promise<void> => {
    await input(page, field).focus();
    await page.keyboard.type(typed);
    await page.keyboard.press('Enter');
  };
  const closed = (): Promise<void> => page.getByTestId('value-picker').waitFor({ state: 'detached' });

  await pick('state', 'Worn out');
  await closed();
  assert.equal(await input(page, 'state').evaluate((button) => button === document.activeElement), true);
  await pick('tags', 'met');
  await page.keyboard.type('ste');
  await page.keyboard.press('Enter');
  await assertAccessible(page, 'picker');
  await screenshotThemes(page, 'column-picker');
  await page.keyboard.press('Enter');
  await closed();
  await pick('owner', 'me');
  await closed();
  await soon(async () => {
    const { hits } = (await stage.member().ask('GET', '/v1/search?q=muller&bucket=suppliers')).json();
    assert.equal(hits.length, 1);
  });
  await pick('from', 'muller');
  await input(page, 'from').getByText('Gebrüder Müller').waitFor();
  await input(page, 'sheet').press('Enter');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    page.getByTestId('picker-file').press('Enter'),
  ]);
  await chooser.setFiles({ name: 'seal data.txt', mimeType: 'text/plain', buffer: Buffer.from('NBR 70') });

  await soon(async () => {
    const { from, stock, state, tags, owner, sheet } = JSON.parse(await stored('Seal'));
    assert.deepEqual([stock, state, tags, owner], [1, 'Worn out', ['Metric', 'Steel'], 'Anna Berg']);
    assert.match(sheet, /^\[seal data\]\(seal%20data%20~\w{12}\.txt\)$/);
    assert.doesNotMatch(from, /Müller/);
  });
  const { columns } = (await stage.member(1).ask('GET', '/v1/buckets/parts/columns')).json();
  assert.deepEqual(columns[6].choices, ['New', 'Used', 'Worn out']);
  await assertUsable(page, 'filled form');
  await screenshotThemes(page, 'column-form');
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshotThemes(page, 'column-form-phone');
  await page.setViewportSize({ width: 1280, height: 800 });

  await input(page, 'state').click();
  await input(page, 'note').click();
  await closed();
  assert.equal(await input(page, 'note').evaluate((area) => area === document.activeElement), true);
  await row(page, 'sheet').getByTestId('field-open').click();
  await page.waitForURL(/seal%20data%20~\w{12}\.txt$/);
  await page.goBack();
  await row(page, 'from').getByTestId('field-open').click();
  await page.waitForURL(/suppliers\/Gebr/);

  await goTo(page, '#/keys/parts/Seal');
  await input(page, 'from').waitFor();
  await page.keyboard.press('Control+h');
  await page
    .getByTestId('history-save')
    .filter({ hasText: /Supplier.*Gebrüder Müller/ })
    .waitFor();
  await close(opened);
});

test('two people each take one while one of them types in another field', TIMEOUT, async () => {
  await write('Bearing', '{"note": "", "stock": 10}');
  const [anna, ben] = [await stage.open(), await stage.open('#/keys/parts/Bearing', stage.member(1))];
  const gate = await LinkGate.before(anna.page);
  await anna.page.reload();
  await goTo(anna.page, '#/keys/parts/Bearing');
  const take = ({ page }: typeof anna): Promise<void> => page.getByTestId('form').getByTestId('count-take').click();
  const allShow = (stock: number, note: string): Promise<void> =>
    soon(async () => {
      assert.deepEqual(JSON.parse(await stored('Bearing')), { note, stock });
      for (const { page } of [anna, ben]) assert.equal(await input(page, 'stock').inputValue(), String(stock));
    });
  const type = async (text: string): Promise<void> => {
    await input(anna.page, 'note').press('End');
    await anna.page.keyboard.type(text);
  };
  await allShow(10, '');

  // The save still says 10, and arrives after Ben's movement.
  gate.hold('put');
  await type('top');
  await take(anna);
  await take(ben);
  await soon(async () => assert.equal(await input(ben.page, 'stock').inputValue(), '9'));
  gate.release();
  await allShow(8, 'top');
  for (const { page } of [anna, ben])
    await soon(async () =>
      assert.deepEqual((await page.getByTestId('movement-text').allInnerTexts()).toSorted(), [
        'Anna Berg subtracted 1',
        'Ben Ito subtracted 1',
      ]),
    );

  // Anna saves before her form has received either movement.
  gate.hold('get');
  await take(anna);
  await take(ben);
  await soon(async () => assert.equal(await input(ben.page, 'stock').inputValue(), '6'));
  await type(' shelf');
  await soon(async () => assert.match(await stored('Bearing'), /top shelf/));
  gate.release();
  await allShow(6, 'top shelf');

  // Both movements arrive while the text is unsaved, and undo leaves them alone.
  // The text is one input, because a movement between two keystrokes would begin another undo step.
  await input(anna.page, 'note').press('End');
  await Promise.all([anna.page.keyboard.insertText(', left'), take(ben), take(ben)]);
  await allShow(4, 'top shelf, left');
  await anna.page.keyboard.press('Control+z');
  await allShow(4, 'top shelf');

  await input(anna.page, 'stock').fill('20');
  await anna.page.getByTestId('count-amount').fill('2.5');
  await anna.page.getByTestId('count-take-amount').click();
  await allShow(17.5, 'top shelf');
  await soon(async () => assert.equal(await ben.page.getByTestId('movement').count(), 7));
  await ben.page.getByTestId('movements').scrollIntoViewIfNeeded();
  await screenshotThemes(ben.page, 'column-form-movements');
  await Promise.all([close(anna), close(ben)]);
});

test('a dropped file moves with its record, and leaving saves a typed count', TIMEOUT, async () => {
  await write('Spring', '{"stock": 1}');
  const opened = await stage.open('#/keys/parts/Spring');
  const { page } = opened;
  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['%PDF-1.4'], 'spring.pdf', { type: 'application/pdf' }));
    return data;
  });
  await input(page, 'sheet').dispatchEvent('drop', { dataTransfer });
  await input(page, 'sheet').getByText('spring').waitFor();
  await input(page, 'stock').fill('120');
  await goTo(page, '#/keys/suppliers');
  let suffix: string | undefined;
  await soon(async () => {
    const text = await stored('Spring');
    suffix = /~\w{12}/.exec(text)?.[0];
    assert.deepEqual(JSON.parse(text), { stock: 120, sheet: `[spring](spring%20${suffix}.pdf)` });
  });
  await configure(
    '/v1/move',
    { from: { bucket: 'parts', key: 'Spring' }, to: { bucket: 'parts', key: 'old/Spring' } },
    'POST',
  );
  assert.equal(await stored(`old/spring ${suffix}.pdf`), '%PDF-1.4');
  await close(opened);
});

test('a short name is readable beside its conflict, and the merge view shows labels', TIMEOUT, async () => {
  await configure('/v1/buckets/bolts/columns', { columns: [{ field: 'n', label: 'Thread', kind: 'number' }] });
  for (let size = 1; size <= 10; size += 1) await write(`M${size}`, '{"n": 1}', 'bolts');
  const opened = await stage.open('#/keys/bolts');
  const { page } = opened;
  await page.getByTestId('record').nth(1).waitFor();
  const versions = ['{"n": 2}', '{"n": 3}'];
  await writeApart(stage.members, {
    bucket: 'bolts',
    key: 'Bolt M8',
    contentType: 'application/json',
    base: '{"n": 1}',
    versions,
  });
  const cell = page.getByRole('rowheader').filter({ has: page.getByTestId('record-conflict') });
  const overflow = (): Promise<number[]> =>
    cell.evaluate((one) => [one, ...one.children].map((part) => part.scrollWidth - part.clientWidth));
  await soon(async () => assert.deepEqual(await overflow(), [0, 0, 0, 0]));
  await screenshotThemes(page, 'short-name-conflict');
  await page.getByTestId('record-conflict').click();
  await page.getByTestId('merge-row').getByText('Thread', { exact: true }).waitFor();
  await close(opened);
});

test('a slow lookup of a link changes neither a field that was cleared nor a closed form', TIMEOUT, async () => {
  await write('Gasket', '{"note":"x"}');
  await soon(async () =>
    assert.equal((await stage.member().ask('GET', '/v1/search?q=acme&bucket=suppliers')).json().hits.length, 1),
  );
  const opened = await stage.open();
  const { page } = opened;
  const gate = await LinkGate.before(page);
  await page.reload();
  await goTo(page, '#/keys/parts/Gasket');
  const pickSlowly = async (): Promise<void> => {
    gate.hold('recordIds');
    await input(page, 'from').click();
    await page.getByTestId('value-picker').getByRole('option', { name: 'Acme Tools' }).click();
    await page.getByTestId('value-picker').waitFor({ state: 'detached' });
  };

  await pickSlowly();
  await input(page, 'from').press('Delete');
  gate.release();
  await input(page, 'note').fill('y');
  await soon(async () => assert.equal(await stored('Gasket'), '{"note":"y"}'));

  await pickSlowly();
  await goTo(page, '#/keys/suppliers');
  await input(page, 'from').waitFor({ state: 'detached' });
  gate.release();
  await page.getByText('Couldn’t set the link in Supplier').waitFor();
  assert.equal(await stored('Gasket'), '{"note":"y"}');
  await close(opened);
});
