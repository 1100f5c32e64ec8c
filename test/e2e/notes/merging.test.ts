// @tier ci
// @needs browser
/** Tests merging conflicts in Chromium with real members, mostly by keyboard. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf, writeApart, type Apart } from '../harness/apart.ts';
import { assertReachable, assertUsable, close, goTo, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const JSON_TYPE = 'application/json';

const stage = shareStage(3);

const first = (): RunningMember => stage.member();

/** Creates a conflict and opens its merge view. */
async function openMerge(apart: Apart): Promise<OpenWindow> {
  await writeApart(stage.members, apart);
  const opened = await stage.open(mergeRoute(apart));
  await opened.page.getByTestId('merge-save').waitFor();
  return opened;
}

/** Declares the field `count` as a count, so that a merge offers its sum. The bucket leaves merging to people. */
async function declareCount(bucket: string): Promise<void> {
  await answered(() => first().ask('PUT', `/v1/buckets/${bucket}`, { body: '{"merging":"people"}' }));
  const body = JSON.stringify({ columns: [{ field: 'count', label: 'count', kind: 'count' }] });
  await answered(() =>
    first().ask('PUT', `/v1/buckets/${bucket}/columns`, { headers: { 'content-type': JSON_TYPE }, body }),
  );
}

function mergeRoute({ bucket, key }: Pick<Apart, 'bucket' | 'key'>): string {
  return `#/conflicts/${bucket}/${encodeURIComponent(key)}`;
}

async function goToMerge(page: Page, name: Pick<Apart, 'bucket' | 'key'>): Promise<void> {
  await goTo(page, mergeRoute(name));
  await page.getByTestId('merge-save').waitFor();
}

async function saved(page: Page): Promise<void> {
  await page.keyboard.press('Control+Enter');
  await page.getByTestId('merge-saved').waitFor();
}

async function only(bucket: string, key: string): Promise<Record<string, unknown>> {
  const [value, ...others] = await siblingsOf(first(), bucket, key);
  assert.deepEqual(others, []);
  return JSON.parse(value ?? 'null') as Record<string, unknown>;
}

/** Checks the screen's accessibility and its small sizes, and takes its screenshots. */
async function inspect(page: Page, name: string, assertion = assertUsable): Promise<void> {
  const size = page.viewportSize() ?? assert.fail('the page has no size');
  await screenshotThemes(page, name);
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshotThemes(page, `${name}-phone`);
  await page.setViewportSize(size);
  await assertion(page, name);
}

const BOOKING = {
  Price: 900,
  Start: '2027-02-01',
  End: '2027-02-03',
  Customer: 'Mrs Brown',
  Resource: 'Bench 1',
  Status: 'Requested',
};

/** Opens a conflict in a table with a calendar. Ben, Cleo and Anna make the changes, in this order. */
async function openBooking(key: string, changes: readonly Partial<typeof BOOKING>[]): Promise<OpenWindow> {
  const columns = [
    { field: 'Price', kind: 'money', currency: 'EUR' },
    { field: 'Start', kind: 'date' },
    { field: 'End', kind: 'date' },
  ].map((column) => ({ ...column, label: column.field }));
  const views = [{ id: 'week', name: 'Week', layout: 'calendar', by: 'Start', until: 'End' }];
  for (const [part, value] of Object.entries({ columns, views })) {
    const request = { headers: { 'content-type': JSON_TYPE }, body: JSON.stringify({ [part]: value }) };
    await answered(() => first().ask('PUT', `/v1/buckets/Bookings/${part}`, request));
  }
  const versions = changes.map((change) => JSON.stringify({ ...BOOKING, ...change }));
  return openMerge({ bucket: 'Bookings', key, contentType: JSON_TYPE, base: JSON.stringify(BOOKING), versions });
}

async function saveBooking(page: Page, key: string, change: object): Promise<void> {
  await saved(page);
  await soon(async () => assert.deepEqual(await only('Bookings', key), { ...BOOKING, ...change }));
}

const question = (page: Page, name: string): Locator => page.getByRole('radiogroup', { name });
const option = (page: Page, name: string | RegExp): Locator => page.getByRole('radio', { name });
const shows = (page: Page, testid: string, hasText: string | RegExp): Promise<void> =>
  page.getByTestId(testid).filter({ hasText }).waitFor();

test('a start and its end are one question, and can be typed', TIMEOUT, async () => {
  const later = { Start: '2027-02-06', End: '2027-02-08' };
  const opened = await openBooking('Kitchen', [
    { Price: 950, ...later, Customer: 'Mr and Mrs Brown', Resource: 'Bench 2' },
    { Price: 880, ...later, Customer: 'Brown family' },
    { Price: 910, End: '2027-02-05', Status: 'Confirmed' },
  ]);
  const { page } = opened;
  const period = question(page, 'Start and End');
  await option(page, '€950.00 Ben Ito').check();
  await shows(page, 'merge-progress', '1 of 3 resolved');
  assert.equal(await period.getByRole('radio').count(), 3);
  await shows(page, 'merge-row-result', /Price\s*€950\.00.*Customer\s*Unresolved.*Bench 2/s);
  await inspect(page, 'merge-record');
  await option(page, /^Brown family/).check();
  await period.getByRole('button', { name: 'Another value…' }).click();
  await period.getByRole('textbox', { name: 'Start' }).fill('2027-02-09');
  await period.getByText('The end is before the start.').waitFor();
  await period.getByRole('button', { name: 'Edit result for End' }).click();
  await period.getByRole('textbox', { name: 'End' }).fill('2027-02-11');
  await inspect(page, 'merge-period', assertReachable);
  await saveBooking(page, 'Kitchen', {
    Price: 950,
    Start: '2027-02-09',
    End: '2027-02-11',
    Customer: 'Brown family',
    Resource: 'Bench 2',
    Status: 'Confirmed',
  });
  await screenshotThemes(page, 'merge-saved');
  await close(opened);
});

test('one of four versions answers the rest, and a whole version says what it discards', TIMEOUT, async () => {
  const opened = await openBooking('Stairs', [
    { Price: 950, Customer: 'Mr Green' },
    { Price: 990, Customer: 'Ms White' },
    { Price: 950, Status: 'Confirmed' },
    { Price: 970, Resource: 'Bench 2' },
  ]);
  const { page } = opened;
  assert.equal(await question(page, 'Price').getByRole('radio').count(), 4);
  await inspect(page, 'merge-four');
  await page.getByTestId('merge-menu').click();
  await inspect(page, 'merge-menu');
  await page.getByTestId('menu-whole-version').click();
  await page.getByTestId('merge-whole').getByRole('radio', { name: 'Cleo Diaz' }).check();
  await shows(page, 'merge-discarded', /Status: Confirmed\s+Anna Berg/);
  assert.doesNotMatch(await page.getByTestId('merge-whole').innerText(), /clock/);
  await inspect(page, 'merge-whole');
  await page.getByTestId('merge-whole-confirm').click();
  await shows(page, 'merge-automatic', '2 automatic changes overridden');
  await page.getByTestId('merge-undo').click();
  await option(page, '€970.00').check();
  await page.getByTestId('merge-menu').click();
  await page.getByRole('menuitem', { name: 'Cleo Diaz' }).click();
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await shows(page, 'merge-automatic', /2 changes merged automatically.*Status: Confirmed \(you\)/s);
  await page.getByTestId('merge-automatic').click();
  await option(page, 'Original: Bench 1').check();
  await shows(page, 'merge-automatic', '1 change merged automatically, 1 overridden');
  await inspect(page, 'merge-overruled');
  await saveBooking(page, 'Stairs', { Price: 970, Customer: 'Ms White', Status: 'Confirmed' });
  await close(opened);
});

// @tier full
test('each change of a row names its own author', TIMEOUT, async () => {
  const write = async (member: number, change: object, seen?: string): Promise<string> => {
    const headers = { 'content-type': JSON_TYPE, 'x-causal-context': seen };
    const body = JSON.stringify({ Price: 10, Count: 4, ...change });
    const written = await writeToAll(stage.member(member), pathOf('Shop', 'Bell'), { headers, body });
    return String(written.headers['x-causal-context']);
  };
  const start = await write(0, {});
  await write(0, { Price: 12 }, start);
  await write(2, { Price: 13, Count: 3 }, await write(1, { Price: 13 }, start));
  const opened = await stage.open('#/conflicts/Shop/Bell');
  const { page } = opened;
  await option(page, /^13 Ben Ito .*\d:\d\d/).waitFor();
  await shows(page, 'merge-automatic', 'Count: 3 (Cleo Diaz)');
  await shows(page, 'merge-ask', 'Ask Ben Ito');
  await shows(page, 'merge-people', /^Anna Berg and Ben Ito /);
  await option(page, /^12 Anna Berg/).check();
  await shows(page, 'merge-row-result', /Price\s*12\s*Count\s*3/);
  const boxOf = async (testid: string) => (await page.getByTestId(testid).boundingBox()) ?? assert.fail(testid);
  const [view, result, save] = await Promise.all([boxOf('merge-view'), boxOf('merge-row-result'), boxOf('merge-save')]);
  assert.ok(Math.abs(result.x + result.width / 2 - view.x - view.width / 2) < 1, 'the column is centred');
  assert.ok(save.y - result.y - result.height < save.height, 'Save follows the result');
  await screenshotThemes(page, 'merge-authors');
  await saved(page);
  await close(opened);
});

test('Ctrl+Enter saves after the menu has resolved the rest', TIMEOUT, async () => {
  const opened = await openBooking('Shed', [{ Price: 950 }, { Price: 990 }]);
  const { page } = opened;
  await page.getByTestId('merge-menu').press('Enter');
  await page.getByRole('menuitem', { name: 'Cleo Diaz' }).press('Enter');
  await page.getByRole('menu').waitFor({ state: 'detached' });
  await page.getByTestId('merge-menu').press('Control+Enter');
  assert.equal(await page.getByRole('menu').count(), 0);
  await page.getByTestId('merge-saved').waitFor();
  await soon(async () => assert.deepEqual(await only('Bookings', 'Shed'), { ...BOOKING, Price: 990 }));
  await close(opened);
});

test('a shifted digit answers one question, arrows choose, and an empty value is typed', TIMEOUT, async () => {
  const opened = await openBooking('Porch', [
    { Price: 950, Customer: 'Mr Green' },
    { Price: 990, Customer: 'Ms White' },
  ]);
  const { page } = opened;
  const assertChosen = (name: string): Promise<void> => option(page, name).and(page.locator(':checked')).waitFor();
  // A French keyboard needs Shift for digits.
  await question(page, 'Price').dispatchEvent('keydown', { key: '2', code: 'Digit2', shiftKey: true });
  await assertChosen('€990.00');
  await shows(page, 'merge-progress', '1 of 2 resolved');
  for (const key of ['ArrowRight', 'Space', 'ArrowDown']) await page.keyboard.press(key);
  await assertChosen('Ms White Cleo');
  await page.keyboard.press('ControlOrMeta+z');
  await assertChosen('Mr Green Ben');
  await inspect(page, 'merge-two', assertReachable);
  await page.setViewportSize({ width: 390, height: 500 });
  await question(page, 'Customer').getByTestId('result-cell').scrollIntoViewIfNeeded();
  assert.ok(((await page.getByTestId('merge-key').boundingBox())?.y ?? -1) >= 0, 'the title stays in view');
  for (const key of ['k', 'e', 'Backspace', 'Enter']) await page.keyboard.press(key);
  await saveBooking(page, 'Porch', { Price: null, Customer: 'Mr Green' });
  await close(opened);
});

// @tier full
test('two different resolutions are a question, and neither is the original', TIMEOUT, async () => {
  const anna = await openBooking('Attic', [{ Price: 990 }, { Price: 950 }]);
  const ben = await stage.open('#/conflicts/Bookings/Attic', stage.member(1));
  const { page } = anna;
  await option(page, '€950.00').check();
  await option(ben.page, '€990.00').check();
  await saved(ben.page);
  await close(ben);
  await saved(page);
  await page.getByTestId('merge-again').click();
  await shows(page, 'merge-row', 'Anna Berg (you) chose €950.00, Ben Ito chose €990.00');
  await shows(page, 'merge-progress', '0 of 1 resolved');
  assert.doesNotMatch(await page.getByTestId('merge-view').innerText(), /Original|Keep both rows/);
  await inspect(page, 'merge-resolutions');
  await option(page, '€990.00').check();
  await saveBooking(page, 'Attic', { Price: 990 });
  await close(anna);
});

// @tier full
test('a typed value outlasts a late version and a teammate’s resolution', TIMEOUT, async () => {
  const opened = await openBooking('Shed', [{ Price: 950 }, { Price: 990 }]);
  const { page } = opened;
  const path = pathOf('Bookings', 'Shed');
  const writeLate = async (context?: string): Promise<void> => {
    const headers = { 'content-type': JSON_TYPE, 'x-causal-context': context };
    await writeToAll(stage.member(2), path, { headers, body: JSON.stringify({ ...BOOKING, Price: 800 }) });
    await page.getByTestId('merge-load-newer').click();
  };
  await page.getByTestId('result-cell').click();
  await page.getByTestId('result-edit').fill('975');
  await writeLate();
  await shows(page, 'merge-result-cell', /975.*A new version arrived/s);
  assert.ok(await page.getByTestId('merge-save').isDisabled());
  await inspect(page, 'merge-review');
  await page.getByTestId('merge-confirm').click();
  await shows(page, 'merge-progress', 'All resolved');
  await writeLate(String((await answered(() => first().ask('GET', path))).json().context));
  await shows(page, 'merge-unplaced', 'Price: 975');
  await inspect(page, 'merge-unplaced');
  await close(opened);
});

// @tier full
test('two versions can be merged and the merge undone by keyboard', TIMEOUT, async () => {
  const name = { bucket: 'two', key: 'lamp' };
  await declareCount(name.bucket);
  await writeApart(stage.members, {
    ...name,
    contentType: JSON_TYPE,
    base: '{"room":1,"count":4}',
    versions: ['{"room":2,"count":5}', '{"room":1,"count":3}'],
  });
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('nav-conflicts-count').waitFor();
  for (const key of ['g', 'c']) await page.keyboard.press(key);
  await page.getByTestId('conflict-row').first().waitFor();
  await page.keyboard.press('j');
  await page.locator('[data-testid=conflict-row]:focus').filter({ hasText: 'lamp' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByTestId('merge-save').waitFor();
  await assertUsable(page, 'merge of two');
  await page.keyboard.press('n');
  await page.keyboard.press('s');
  await saved(page);
  await soon(async () => assert.deepEqual(await only('two', 'lamp'), { room: 2, count: 4 }));
  await page.keyboard.press('u');
  await page.getByTestId('merge-save').waitFor();
  await until('the siblings are restored', async () => (await siblingsOf(first(), 'two', 'lamp')).length === 2);
  await soon(async () =>
    assert.deepEqual([...(await siblingsOf(first(), 'two', 'lamp'))].sort(), [
      '{"room":1,"count":3}',
      '{"room":2,"count":5}',
    ]),
  );
  await page.getByTestId('merge-progress').filter({ hasText: 'All resolved' }).waitFor();
  await screenshotThemes(page, 'merge-undone');
  await page.keyboard.press('2');
  await saved(page);
  await soon(async () => assert.deepEqual(await only('two', 'lamp'), { room: 2, count: 3 }));
  await close(opened);
});

test('teammates see who is merging a key until the merge is saved', TIMEOUT, async () => {
  const opened = await openMerge({
    bucket: 'both',
    key: 'rota',
    contentType: 'text/plain',
    base: 'one',
    versions: ['two', 'three'],
  });
  const second = await stage.open('#/conflicts', stage.member(1));
  await second.page.getByTestId('conflict-row').filter({ hasText: 'rota' }).getByTestId('conflict-merging').waitFor();
  await screenshotThemes(second.page, 'conflicts-merged-elsewhere');
  await assertUsable(second.page, 'inbox with a merge elsewhere');
  await goToMerge(second.page, { bucket: 'both', key: 'rota' });
  for (const { page } of [opened, second]) await page.getByTestId('merge-others').waitFor();
  await screenshotThemes(second.page, 'merge-elsewhere');
  await assertUsable(second.page, 'a concurrent merge');
  await opened.page.keyboard.press('Escape');
  await second.page.getByTestId('merge-others').waitFor({ state: 'detached' });
  await second.page.keyboard.press('1');
  await saved(second.page);
  // The choices already made stay visible.
  await second.page.getByTestId('merge-card').getByRole('radio', { name: 'two', checked: true }).waitFor();
  await close(second);
  await close(opened);
});

// @tier full
test('five versions of twenty fields can be merged by keyboard', TIMEOUT, async () => {
  const fields = Array.from({ length: 20 }, (_, index) => `field ${index}`);
  const version = (number: number): string =>
    JSON.stringify(
      Object.fromEntries(
        fields.map((field, index) => [field, index % 4 === 3 && number !== 2 ? 'old' : `${field} by ${number}`]),
      ),
    );
  const opened = await openMerge({
    bucket: 'five',
    key: 'form',
    contentType: JSON_TYPE,
    base: JSON.stringify(Object.fromEntries(fields.map((field) => [field, 'old']))),
    versions: [1, 2, 3, 4, 5].map(version),
  });
  const { page } = opened;
  await soon(async () => assert.equal(await page.getByRole('radiogroup').count(), 15));
  await screenshotThemes(page, 'merge-five');
  await assertUsable(page, 'merge of five');
  for (let left = 15; left > 0; left -= 1) await page.keyboard.press('3');
  await page.keyboard.press('e');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('typed');
  await page.keyboard.press('Escape');
  await page.getByTestId('merge-progress').filter({ hasText: 'All resolved' }).waitFor();
  await saved(page);
  const result = await only('five', 'form');
  assert.equal(Object.values(result).filter((value) => value === 'typed').length, 1);
  assert.equal(
    Object.entries(result).filter(([field, value]) => value === `${field} by 2` && Number(field.slice(6)) % 4 === 3)
      .length,
    5,
    'non-conflicting changes must be merged',
  );
  await close(opened);
});

// @tier full
test('a merge of twenty-five versions shows each variant once', TIMEOUT, async () => {
  const versions = Array.from({ length: 25 }, (_, index) =>
    JSON.stringify({ count: 101 + index, shelf: index % 3 === 0 ? 'B' : 'A', by: `row ${index}` }),
  );
  await declareCount('many');
  const opened = await openMerge({
    bucket: 'many',
    key: 'stock',
    contentType: JSON_TYPE,
    base: '{"count":100,"shelf":"A","by":""}',
    versions,
  });
  const { page } = opened;
  const row = (label: string) => page.locator(`[data-testid=merge-row][data-label="${label}"]`);
  await page.getByTestId('merge-automatic').click();
  await soon(async () => assert.equal(await row('shelf').getByTestId('merge-take').count(), 2));
  assert.equal(await row('count').getByTestId('merge-take').count(), 26);
  assert.equal(await row('shelf').getAttribute('data-state'), 'auto');
  await screenshotThemes(page, 'merge-many');
  await assertUsable(page, 'merge of twenty-five');
  await row('by').locator('[data-decision]').focus();
  for (const key of ['1', '2']) await page.keyboard.press(key);
  await soon(async () =>
    assert.equal(
      await row('by').getByTestId('merge-take').and(page.locator(':has(:checked)')).getAttribute('data-number'),
      '12',
    ),
  );
  await row('count').locator('[data-decision]').focus();
  await page.keyboard.press('s');
  await saved(page);
  const { count, shelf } = await only('many', 'stock');
  assert.deepEqual([count, shelf], [100 + (25 * 26) / 2, 'B']);
  await close(opened);
});

// @tier full
test('an edit against a deletion is one question, with the text shown once', TIMEOUT, async () => {
  const opened = await openMerge({
    bucket: 'gone',
    key: 'chair',
    contentType: JSON_TYPE,
    base: '{"legs":4}',
    versions: [null, '{"legs":3}'],
  });
  const { page } = opened;
  await page
    .getByTestId('merge-people')
    .filter({ hasText: /Ben Ito deleted this row/ })
    .waitFor();
  assert.deepEqual(await page.getByTestId('merge-edited').locator('dt, dd').allInnerTexts(), ['legs', '3']);
  assert.equal((await page.getByTestId('merge-view').innerText()).match(/legs/g)?.length, 1);
  await soon(async () => assert.equal(await page.getByTestId('merge-save').isDisabled(), true));
  assert.match(await page.getByRole('radiogroup').ariaSnapshot(), /radio "Keep Cleo Diaz"[^]*radio "Delete Ben Ito"/);
  await inspect(page, 'merge-deleted');
  await page.keyboard.press('2');
  await page.locator('[data-testid=merge-delete] :checked').waitFor();
  await page.getByTestId('merge-keep').click();
  await saved(page);
  await soon(async () => assert.deepEqual(await only('gone', 'chair'), { legs: 3 }));
  await close(opened);
});

// @tier full
test('conflicting files are previewed and can all be kept under separate keys', TIMEOUT, async () => {
  const pictures = [
    'iVBORw0KGgoAAAANSUhEUgAAAAoAAAAKCAIAAAACUFjqAAAAEklEQVR4nGP4z8CAB+GTG8HSALfKY52fTcuYAAAAAElFTkSuQmCC',
    'R0lGODlhAQABAIAAAP8AAAAAACH5BAAAAAAALAAAAAABAAEAAAICRAEAOw==',
  ];
  const opened = await openMerge({
    bucket: 'files',
    key: 'logo.png',
    contentType: 'image/png',
    versions: pictures.map((picture) => Buffer.from(picture, 'base64')),
  });
  const { page } = opened;
  await page.locator('[data-testid=merge-take] img').nth(1).waitFor();
  await soon(async () =>
    assert.match(await page.getByTestId('merge-people').innerText(), /The original version isn’t available/),
  );
  await screenshotThemes(page, 'merge-file');
  await assertUsable(page, 'merge of files');
  await page.keyboard.press('b');
  await saved(page);
  const keys = ((await first().ask('GET', '/v1/buckets/files/keys')).json().keys as { key: string }[]).map(
    ({ key }) => key,
  );
  assert.equal(keys.length, 2, keys.join());
  const kept = await Promise.all(keys.map((key) => siblingsOf(first(), 'files', key)));
  assert.deepEqual(kept.flat().sort(), [...pictures].sort());
  await close(opened);
});

// @tier full
test('a draft survives a closed window and a newer version', TIMEOUT, async () => {
  const name = { bucket: 'draft', key: 'sheet' };
  const base = '{"a":1,"b":1}';
  const opened = await openMerge({
    ...name,
    contentType: JSON_TYPE,
    base,
    versions: ['{"a":2,"b":2}', '{"a":3,"b":3}'],
  });
  const { page, context } = opened;
  const row = (label: string) => page.locator(`[data-testid=merge-row][data-label="${label}"]`);
  await row('a').locator('[data-decision]').focus();
  await page.keyboard.press('1');
  await row('b').locator('[data-decision]').focus();
  await page.keyboard.press('e');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('77');
  await page.reload();
  await page.getByTestId('merge-draft').waitFor();
  await soon(async () => assert.match(await row('b').getByTestId('merge-result-cell').innerText(), /77/));
  await page.close();
  await writeToAll(first(), '/v1/buckets/draft/keys/sheet', {
    headers: { 'content-type': JSON_TYPE },
    body: '{"a":9,"b":1}',
  });
  const again = await context.newPage();
  await again.goto(`${first().url}/?token=${first().token}`);
  await again.getByTestId('nav-keys').waitFor();
  await goToMerge(again, name);
  await again.getByTestId('merge-draft').filter({ hasText: 'another review' }).waitFor();
  await context.close();
});
