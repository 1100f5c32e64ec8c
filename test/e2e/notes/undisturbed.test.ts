// @tier ci
// @needs browser
/** Ben's typing and saves appear in Anna's window, and leave her view, menus and input method alone. */
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, goTo, type OpenWindow } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { cursorAfter, lineOf, numberedLines, scrollToLine, watchLine } from '../harness/note-lines.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';

const TABLE = 'Top\n\n| Task | Who |\n| --- | --- |\n| Van | Tom |\n| Bus | Eva |\n\nEnd\n';

let windows: readonly OpenWindow[];
let anna: Page;
let ben: Page;
let gate: LinkGate;
let notes = 0;

const stage = shareStage(2, async () => {
  await write('Glue', 'See #workshop and #worn');
  windows = await Promise.all(stage.members.map((member) => stage.open('#/keys/bench', member)));
  [anna, ben] = windows.map(({ page }) => page) as [Page, Page];
  gate = await LinkGate.before(ben);
  await ben.reload();
});

afterEach(() => {
  gate.release();
  for (const { complaints } of windows) assert.deepEqual(complaints.splice(0), []);
});

async function write(key: string, text: string, contentType = 'text/markdown'): Promise<void> {
  await writeInTurn(stage.members, { bucket: 'bench', key, contentType, versions: [text] });
}

async function openBoth(text: string, contentType?: string): Promise<void> {
  const key = `Note${(notes += 1)}`;
  await write(key, text, contentType);
  for (const page of [anna, ben]) {
    await goTo(page, `#/keys/bench/${key}`);
    await page.locator(`.cm-content[aria-label*=${key}]`).waitFor();
  }
}

const stored = async (): Promise<string> => (await siblingsOf(stage.member(), 'bench', `Note${notes}`)).join('<>');
const untilStored = (text: RegExp): Promise<void> => soon(async () => assert.match(await stored(), text));
const cell = (page: Page, name: string): Locator => page.getByRole('textbox', { name });
/** Excludes saved text that is drawn like typing, which has no author. */
const unsaved = (): Locator => anna.locator('.cm-theirs[title^=Ben], .cm-theirs-gone', { hasText: /\S/ });

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

function holdSaves(): void {
  for (const call of ['put', 'patch'] as const) gate.hold(call);
}

/** Anna sees Ben's edit first as unsaved typing, and then as a save. */
async function benEdits(edit: () => Promise<void>): Promise<void> {
  const marks = unsaved();
  holdSaves();
  await edit();
  await marks.first().waitFor({ state: 'attached' });
  gate.release();
  await ben.keyboard.press('Control+s');
  await marks.first().waitFor({ state: 'detached' });
}

const benTypes = (text: string): Promise<void> => benEdits(() => ben.keyboard.insertText(text));

async function assertStays(line: string): Promise<void> {
  const assertStill = await watchLine(anna, line);
  await benTypes('\nnew'.repeat(8));
  await assertStill();
  await benEdits(() => press(ben, 'Shift+ArrowUp', 'Shift+ArrowUp', 'Backspace'));
  await assertStill();
}

for (const view of ['a note', 'the source', 'a row’s body']) {
  test(`the line that is read or written stays in place in ${view}`, TIMEOUT, async (t) => {
    const body = numberedLines(120);
    if (view === 'a row’s body') await openBoth(JSON.stringify({ room: '4', ringleaf_body: body }), 'application/json');
    else await openBoth(body);
    if (view === 'the source') {
      await anna.keyboard.press('Control+e');
      t.after(() => anna.keyboard.press('Control+e'));
    }
    await scrollToLine(anna, 'Line 1.', 'start');
    await cursorAfter(ben, 'Line 1.');
    await assertStays('Line 14.');

    await scrollToLine(anna, 'Line 30.');
    await cursorAfter(ben, 'Line 12.');
    await assertStays('Line 30.');

    await cursorAfter(anna, 'Line 36.');
    await scrollToLine(ben, 'Line 34.');
    await cursorAfter(ben, 'Line 34.');
    await assertStays('Line 36.');
  });
}

for (const [typed, chosen] of [
  ['/head', '## '],
  ['[[Glu', '[[Glu]]'],
  ['@', '@Ben Ito '],
  ['#wor', undefined],
] as const) {
  test(`the list after ${typed} keeps its selection while a teammate writes`, TIMEOUT, async () => {
    await openBoth('Top\n\n\n\nEnd\n');
    await cursorAfter(anna, 'Top');
    await press(anna, 'ArrowDown', 'ArrowDown');
    await anna.keyboard.type(typed);
    await anna.locator('.cm-tooltip-autocomplete').waitFor();
    await anna.keyboard.press('Control+s');
    await lineOf(ben, typed)
      .filter({ hasNot: ben.locator('.cm-theirs', { hasText: typed }) })
      .waitFor();
    await cursorAfter(ben, 'Top');
    await benTypes(' one');
    await anna.keyboard.press('ArrowDown');
    const label = await anna.locator('.cm-tooltip-autocomplete [aria-selected] .cm-completionLabel').innerText();
    await press(ben, 'ArrowDown', 'ArrowDown', 'End');
    await benEdits(() => ben.keyboard.type('\ntwo'));
    await lineOf(anna, 'two').waitFor();
    await anna.keyboard.press('Enter');
    await anna.keyboard.type('!');
    await anna.keyboard.press('Control+s');
    await soon(async () => assert.equal(await stored(), `Top one\n\n${chosen ?? label}!\ntwo\n\nEnd\n`));
  });
}

async function compose(text: string): Promise<void> {
  const session = await anna.context().newCDPSession(anna);
  await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  await session.detach();
}

test('a composition continues while a teammate writes above and in its line', TIMEOUT, async () => {
  await openBoth('Top\n\nTrip to\n');
  await cursorAfter(anna, 'Trip to');
  await compose('に');
  await untilStored(/に/);
  await cursorAfter(ben, 'Top');
  await benTypes('\none');
  await compose('にほ');
  await untilStored(/toにほ\n/);
  await press(ben, 'ArrowDown', 'ArrowDown', 'Home');
  await benTypes('Our ');
  await press(ben, 'Control+ArrowRight', 's');
  await untilStored(/Trips/);
  await cursorAfter(ben, 'one');
  await benTypes(' two');
  await compose('にほん');
  await anna.keyboard.insertText('日本');
  await anna.keyboard.type('!');
  await untilStored(/^Top\none two\n\nOur Trips to日本!\n$/);
  await lineOf(anna, 'Our Trips to日本!')
    .filter({ hasNot: anna.locator('.cm-theirs') })
    .waitFor();
});

test('a composition continues while a teammate writes in its cell and adds a row', TIMEOUT, async () => {
  await openBoth(TABLE);
  await cell(anna, 'Who, row 2').press('End');
  await compose('に');
  await soon(async () => assert.equal(await cell(ben, 'Who, row 2').inputValue(), 'Evaに'));
  await cell(ben, 'Who, row 2').press('Home');
  await ben.keyboard.insertText('Dr');
  await untilStored(/DrEva/);
  await cell(ben, 'Column 1 header').focus();
  await ben.locator('.note-table-bar button').first().click();
  await cell(anna, 'Who, row 3').waitFor();
  assert.ok(await anna.locator('.note-table-bar button').first().isVisible());
  await compose('にほん');
  await anna.keyboard.insertText('日本');
  await anna.keyboard.type('!');
  await untilStored(/\| Bus \| DrEva日本! \|/);
});

test('typing in a table appears before it is saved, also in new rows and columns', TIMEOUT, async () => {
  await openBoth(TABLE);
  const table = anna.locator('.note-frame table');
  const untilShown = (words: string): Promise<void> =>
    soon(async () => assert.equal((await table.innerText()).match(/\w+/g)?.join(' '), words));
  holdSaves();
  await cell(ben, 'Who, row 2').press('Tab');
  await ben.keyboard.type('Car');
  await untilShown('Task Who Van Tom Bus Eva Car');
  await assertAccessible(anna, 'a table with remote typing');
  gate.release();
  await cell(anna, 'Task, row 3').waitFor();

  holdSaves();
  await ben.locator('.note-table-bar button').nth(1).click();
  await ben.keyboard.type('May');
  await untilShown('Task Who Van Tom Bus Eva Car May');
  gate.release();
  await soon(async () => assert.equal(await table.locator('th').count(), 3));

  holdSaves();
  for (const page of [anna, ben]) await cell(page, 'Who, row 1').press('End');
  await ben.keyboard.type('my');
  await untilShown('Task Who Van Tommy Bus Eva Car May');
  assert.equal(await cell(anna, 'Who, row 1').inputValue(), 'Tom');
});
