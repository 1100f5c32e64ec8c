// @tier full
// @serial
// @needs browser
/** Three people on three members take minutes in one note, while a fourth reads further down. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { JSHandle, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { close } from '../harness/browser.ts';
import { createMinutes, MINUTES, MINUTES_ROUTE, typeLikePerson, versionsAt } from '../harness/minutes.ts';
import { scrollToLine, watchLine } from '../harness/note-lines.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

const MEETING_MS = Number(process.env['TEST_MEETING_MS'] ?? 120_000);
const NAMES = ['Anna', 'Ben', 'Cleo'];
const TASKS = ['calls Tom', 'orders tubes', 'checks the boiler', 'books the van', 'pays the rent'];

interface Typed {
  readonly items: string[];
  readonly sentences: string[];
  cell: string;
}

const stage = setStage(3);

/** Puts the cursor at the end of the line that lies `above` lines above a match. A click would race with the others. */
async function placeCursorAtEnd(page: Page, text: RegExp, above: number): Promise<void> {
  await page.getByTestId('editor-text').evaluate(
    (content: HTMLElement, wanted) => {
      const lines = [...content.querySelectorAll('.cm-line')];
      const line = lines[lines.findIndex(({ textContent }) => wanted.text.test(textContent)) - wanted.above];
      if (line === undefined) throw new Error(`there is no line with ${wanted.text}`);
      content.focus({ preventScroll: true });
      getSelection()?.collapse(line, line.childNodes.length);
      document.dispatchEvent(new Event('selectionchange'));
    },
    { text, above },
  );
}

async function takeMinutes(page: Page, seat: number, endMs: number): Promise<Typed> {
  const name = NAMES[seat] ?? assert.fail('the seat has no name');
  const typed: Typed = { items: [], sentences: [], cell: name.charAt(0).toLowerCase() };
  for (let round = 0; performance.now() < endMs; round += 1) {
    const item = `${name} ${TASKS[(round + seat) % TASKS.length]} no ${round}`;
    await scrollToLine(page, 'Appendix');
    await placeCursorAtEnd(page, /Appendix$/, 2);
    await typeLikePerson(page, `\n${item}`);
    typed.items.push(`- ${item}`);
    const turn = (round + seat) % 4;
    if (turn === 0) {
      const sentence = ` ${name} agrees to ${round}.`;
      await page.keyboard.press('Control+Home');
      await placeCursorAtEnd(page, /^Summary/, 0);
      await typeLikePerson(page, sentence);
      typed.sentences.push(sentence);
    } else if (turn === 1) {
      await page.keyboard.press('Control+Home');
      await page.getByRole('textbox', { name: `${name}, row 1` }).press('Control+End');
      const words = ` is on it in ${round}`;
      await typeLikePerson(page, words);
      typed.cell += words;
      await page.keyboard.press('Escape');
    } else await sleep(turn * 400);
  }
  return typed;
}

function watchConflicts(page: Page): Promise<JSHandle<{ wasShown: boolean }>> {
  return page.evaluateHandle(() => {
    const state = { wasShown: false };
    new MutationObserver(() => {
      state.wasShown ||=
        document.querySelector('[data-testid=conflict-banner], [data-testid=changed-elsewhere]') !== null;
    }).observe(document.body, { childList: true, subtree: true });
    return state;
  });
}

function assertComplete(text: string, typed: readonly Typed[]): void {
  const [paragraph = '', table = '', list = '', ...rest] = text.split('\n\n');
  assert.deepEqual(list.split('\n').sort(), ['- Welcome', ...typed.flatMap(({ items }) => items)].sort());
  assert.deepEqual(
    paragraph.split(/(?<=[:.])/).sort(),
    ['Summary:', ...typed.flatMap(({ sentences }) => sentences)].sort(),
  );
  assert.deepEqual(table.replaceAll(/ +/g, ' ').split('\n').slice(2), [
    `| ${typed.map(({ cell }) => cell).join(' | ')} |`,
  ]);
  assert.deepEqual(rest, MINUTES.split('\n\n').slice(3));
}

/** Copies the text, because the editor renders only a part of it. */
async function textIn(page: Page): Promise<string> {
  const content = page.getByTestId('editor-text');
  await content.press('Control+a');
  return await content.evaluate((element) => {
    const clipboardData = new DataTransfer();
    element.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    return clipboardData.getData('text/plain');
  });
}

test('three people take minutes in one note, and a reader’s line stays in place', TIMEOUT, async (t) => {
  await createMinutes(stage.member());
  const typists = await Promise.all(stage.members.map((member) => stage.open(MINUTES_ROUTE, member)));
  const reader = await stage.open(MINUTES_ROUTE);
  const windows = [...typists, reader];
  await scrollToLine(reader.page, 'Line 40.');
  const assertStill = await watchLine(reader.page, 'Line 40.');
  const conflicts = await Promise.all(windows.map(({ page }) => watchConflicts(page)));

  const endMs = performance.now() + MEETING_MS;
  const typed = await Promise.all(typists.map(({ page }, seat) => takeMinutes(page, seat, endMs)));
  t.diagnostic(`${typed.flatMap(({ items }) => items).length} items`);

  await t.test('each item stands once, whole and on its own line', () =>
    soon(async () => assertComplete((await versionsAt(stage.member())).join(), typed)),
  );
  await t.test('the reader’s line has not moved', assertStill);
  await t.test('all windows and members are alike', () =>
    soon(async () => {
      const text = await textIn(reader.page);
      for (const { page } of typists) assert.equal(await textIn(page), text);
      for (const member of stage.members) assert.deepEqual(await versionsAt(member), [text]);
    }),
  );
  await t.test('no window has shown a conflict', async () => {
    for (const conflict of conflicts) assert.deepEqual(await conflict.jsonValue(), { wasShown: false });
  });
  for (const opened of windows) await close(opened);
});
