// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests how the note page shows and types Markdown, in Chromium with a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const LOOK = `> [!warning] Wet paint
> Do not touch the door.
> - nor the frame

The beam is oak.[^1] This is ==important==. #shed a<br>b &amp; &copy; [the plan][p] ^ab12

> One
> > Two

1. Saw
1. Plane

       indented code

| tool | where |
| --- | --- |
| [[Tools\\|saw]] ==new== #wood | shelf<br>two[^1] [later] |

[^1]: Bought in spring.

[p]: plan.md
`;

const stage = setStage(1);
const path = (key: string): string => `/v1/buckets/notes/keys/${key}`;
const valueOf = async (key: string): Promise<string> => (await stage.member().ask('GET', path(key))).text;

async function open(key: string, body: string): ReturnType<typeof stage.open> {
  await stage.member().ask('PUT', path(key), { headers: { 'content-type': 'text/markdown' }, body });
  return stage.open(`#/keys/notes/${key}`);
}

test('a note from another program is shown without its markup, and stays unchanged', TIMEOUT, async () => {
  const opened = await open('look.md', LOOK);
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.locator('td mark').waitFor();
  const shown = (await text.locator('.cm-line, td').allTextContents()).join('\n');
  assert.equal(await text.locator('.cm-line', { hasText: 'oak' }).locator('br').count(), 1);
  assert.match(shown, /oak\.1 This is important\. #shed ab & © the plan/);
  assert.doesNotMatch(shown, /\[!|\[\^|==|<br>|plan\.md|Tools/);
  assert.equal(await text.locator('.cm-tag[data-tag="shed"], td .cm-tag[data-tag="wood"]').count(), 2);
  await screenshotThemes(page, 'markdown');
  await assertAccessible(page, 'a note with callouts');

  await text.getByText('Bought').click();
  await page.keyboard.press('Control+End');
  await page.keyboard.type('[later]: later.md');
  await text.locator('td a', { hasText: 'later' }).waitFor();
  await soon(async () => assert.equal(await valueOf('look.md'), `${LOOK}[later]: later.md`));
  await close(opened);
});

test('text typed in a table cell is shown as typed', TIMEOUT, async () => {
  const opened = await open('cells.md', '| a | b |\n| - | - |\n| x | y |\n\nEnd');
  const { page } = opened;
  const cell = page.getByTestId('editor-text').locator('td').first();
  await cell.click();
  await page.keyboard.press('End');
  const typed = ' 2*4*8 \\\\server\\team\\_old a|b';
  await page.keyboard.type(typed);
  await page.keyboard.press('Tab');
  await soon(async () => assert.equal(await cell.locator('.note-words').textContent(), `x${typed}\u200b`));
  await close(opened);
});

test('typed text is shown as typed, and numbers follow in one undo step', TIMEOUT, async () => {
  const list = '1. a\n2. b\n3. c\n\nEnd';
  const opened = await open('typed.md', list);
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.locator('.cm-line').nth(1).click();
  await page.keyboard.press('Tab');
  await soon(async () => assert.equal(await valueOf('typed.md'), '1. a\n   1. b\n2. c\n\nEnd'));
  await page.keyboard.press('Control+z');
  await soon(async () => assert.equal(await valueOf('typed.md'), list));

  const typed = ' 2*4*8 \\\\server\\team\\_old\n-';
  await page.keyboard.press('Control+End');
  await page.keyboard.type(typed);
  await page.keyboard.press('Control+Home');
  await soon(async () =>
    assert.equal((await text.locator('.cm-line').allTextContents()).join('\n').split('End')[1], typed),
  );
  assert.equal(await text.locator('.note-h').count(), 0);
  await page.keyboard.press('Control+End');
  await page.keyboard.press('Backspace');
  await soon(async () => assert.match(await valueOf('typed.md'), /_old\n$/));
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Shift+End');
  await page.keyboard.press('Control+c');
  await page.keyboard.press('Control+End');
  await page.keyboard.press('Control+v');
  await soon(async () => assert.match(await valueOf('typed.md'), /\n(End.*_old)\n\1$/));
  await close(opened);
});
