// @tier ci
// @needs browser
/** A note's conflict is shown and merged in its text. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeApart, type Version } from '../harness/apart.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage, writer } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(2);
const BASE = `# Open day

We meet on Monday in the workshop.

Doors open at nine, and the tour takes an hour.

## Tasks

- [ ] Print the posters
- [ ] Borrow a ladder
- [ ] Order coffee

## Budget

| Item | Price |
| --- | --- |
| Posters | 40 |
| Coffee | 25 |

Questions go to Anna.
`;
const annas = (text: string): string => text.replace('Monday', 'Tuesday').replace('| 40 |', '| 45 |');
const undisputed = (text: string): string =>
  text
    .replace('at nine', 'at ten')
    .replace('- [ ] Borrow a ladder\n', '')
    .replace('Order coffee\n', 'Order coffee\n- [ ] Invite the neighbours\n');
const BENS = undisputed(BASE).replace('Monday', 'Friday').replace('| 40 |', '| 60 |');

async function openConflict(key: string, versions: readonly Version[], base = BASE) {
  await writeApart(stage.members, { bucket: 'events', key, contentType: 'text/markdown', base, versions });
  return stage.open(`#/keys/events/${key}`);
}

function stored(key: string, ...expected: readonly Version[]): Promise<void> {
  return soon(async () =>
    assert.deepEqual(new Set(await siblingsOf(stage.member(), 'events', key)), new Set(expected)),
  );
}

const progress = (page: Page, words: string) => page.getByTestId('conflict-progress').getByText(words).waitFor();

test('passages are chosen by mouse, and typing saves no suggestion', TIMEOUT, async () => {
  const anna = await openConflict('Plan', [BENS, annas(BASE)]);
  const ben = await stage.open('#/keys/events/Plan', stage.member(1));
  const { page } = anna;
  const [text, popover] = [page.getByTestId('editor-text'), page.getByTestId('conflict-popover')];
  await progress(page, '2 conflicts to resolve · 3 suggestions');
  await text.getByText('Invite the neighbours').waitFor();
  assert.deepEqual(await text.locator('ins').allTextContents(), ['ten']);
  assert.match((await text.locator('del').allTextContents()).join(), /^nine,.*Borrow a ladder$/);
  await screenshotThemes(page, 'note-conflict');

  await text.getByText('We meet on Tuesday').click({ position: { x: 20, y: 10 } });
  await popover
    .getByTestId('merge-take')
    .filter({ hasText: 'Friday' })
    .filter({ hasText: writer(1) })
    .click();
  await progress(page, '1 conflict to resolve');
  await screenshotThemes(page, 'note-conflict-question');
  await assertAccessible(page, 'a question in a note');

  await popover.getByRole('button', { name: 'Close' }).click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('Bye');
  await stored('Plan', BENS, `${annas(BASE)}Bye`);
  await ben.page.getByTestId('editor-text').getByText('Bye').waitFor();
  await ben.page.getByTestId('editor-text').getByText('Doors open').click();
  await ben.page.keyboard.press('End');
  await ben.page.keyboard.type(' Be early.');
  await text.locator('ins', { hasText: 'Be early.' }).waitFor();
  await progress(page, '1 conflict to resolve');

  await text.getByText('45', { exact: true }).click();
  await popover.getByTestId('merge-take').filter({ hasText: '45' }).click();
  await screenshotThemes(page, 'note-conflict-table');
  await popover.getByRole('button', { name: 'Merge', exact: true }).click();
  await stored('Plan', `${BENS.replace('| 60 |', '| 45 |').replace('hour.', 'hour. Be early.')}Bye`);
  for (const one of [page, ben.page]) {
    await one.getByTestId('conflict-banner').waitFor({ state: 'detached' });
    await soon(async () => assert.equal(await one.locator('[data-mark]').count(), 0));
  }
  await close(anna);
  await close(ben);
});

test('passages are chosen by keyboard, and choices and the merge are undone', TIMEOUT, async () => {
  const anna = await openConflict('Keys', [BENS, annas(BASE)]);
  const { page } = anna;
  const press = async (key: string, focused: string): Promise<void> => {
    await page.keyboard.press(key);
    await page.locator(`${focused}:focus`).waitFor();
  };
  await page.setViewportSize({ width: 390, height: 800 });
  await page.getByTestId('editor-text').getByText('Invite the neighbours').waitFor();
  await screenshotThemes(page, 'note-conflict-phone');
  await page.getByTestId('editor-text').focus();
  await page.keyboard.press('Control+a');
  const copied = await page.getByTestId('editor-text').evaluate((text) => {
    const clipboardData = new DataTransfer();
    text.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    return clipboardData.getData('text/plain');
  });
  assert.deepEqual(copied.match(/nine|ten\b|ladder|neighbours|Conflict/g), ['nine', 'ladder']);
  await press('Control+f', '[data-testid=find-words]');
  await page.getByTestId('find-words').fill('ladder');
  await page.getByTestId('find-said').getByText('1 of 1').waitFor();
  await page.getByTestId('find-words').fill('neighbours');
  await page.getByTestId('find-said').getByText('No results').waitFor();
  await press('Escape', '[data-testid=editor-text]');
  for (const key of ['Control+Home', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  await press('Alt+Enter', '[role=radiogroup]');
  await screenshotThemes(page, 'note-conflict-phone-question');
  await press('2', '[data-label=Budget] [role=radiogroup]');
  await press('Escape', '[data-testid=editor-text]');
  await progress(page, '1 conflict to resolve');
  await page.keyboard.press('Control+z');
  await progress(page, '2 conflicts to resolve');

  await page.getByTestId('review-conflict').focus();
  await press('Enter', '[role=radiogroup]');
  await press('1', '[data-label=Budget] [role=radiogroup]');
  await press('1', '[data-testid=merge-save]');
  await stored('Keys', BENS, annas(BASE));
  await press('Enter', '[data-testid=editor-text]');
  await stored('Keys', undisputed(annas(BASE)));
  await page.keyboard.press('Control+z');
  await stored('Keys', BENS, annas(BASE));
  await page.getByTestId('editor-text').getByTestId('conflict-mark').first().waitFor();
  assert.match(await page.getByTestId('editor-text').innerText(), /on Tuesday/);
  await close(anna);
});

// @tier full
test('a suggestion is visible where formatting hides the text', TIMEOUT, async () => {
  const note = (day: string, ...words: string[]): string =>
    `${day}\n\nOne\n\n> [!${words[0]}] Bring your own cups\n\nTwo\n\n\`\`\`${words[1]} title="setup"\nx\n\`\`\`\n\nThree\n\n` +
    `![The workshop in ${words[2]}](door.png)\n\nFour\n\n[plan]: https://a.test/${words[3]}\n`;
  const before = ['note', 'js', 'winter', 'day'];
  const after = ['warning', 'py', 'summer', 'night'];
  const versions = [note('Friday', ...after), note('Tuesday', ...before)];
  const anna = await openConflict('Hidden', versions, note('Monday', ...before));
  const text = anna.page.getByTestId('editor-text');
  await soon(async () => assert.deepEqual(await text.locator('ins').allTextContents(), after));
  assert.deepEqual(await text.locator('del').allTextContents(), before);
  await close(anna);
});

// @tier full
test('an edit against a deletion is asked about below the banner', TIMEOUT, async () => {
  const anna = await openConflict('Gone', [null, annas(BASE)]);
  const { page } = anna;
  await page.getByTestId('review-conflict').click();
  await page.getByTestId('merge-keep').click();
  await screenshotThemes(page, 'note-conflict-deletion');
  await page.getByTestId('merge-save').click();
  await stored('Gone', annas(BASE));
  await close(anna);
});
