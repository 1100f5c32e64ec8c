// @tier ci
// @needs browser
/** Two people type in one disputed note while a third resolves it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { soon } from '../harness/polling.ts';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeApart } from '../harness/apart.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { shareStage, writer } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

/** A word takes a second, and autosave runs every five: several saves precede and follow the resolution. */
const WORDS = 36;
const KEY_MS = 200;

const stage = shareStage(3);
const note = (day: string): string => `Meet on ${day}.\n\nAgenda\n\nTools:\n\nBreak\n\nParts:\n`;
const wordsOf = (prefix: string): string[] => Array.from({ length: WORDS }, (_, at) => `${prefix}${at + 10}`);
const versions = async (): Promise<string[]> => (await siblingsOf(stage.member(), 'agenda', 'Plan')).map(String);

async function typeAfter(page: Page, line: string, words: readonly string[]): Promise<void> {
  await page.getByTestId('editor-text').getByText(line).click();
  await page.keyboard.press('End');
  for (const word of words) {
    await page.keyboard.type(` ${word}`, { delay: KEY_MS });
    assert.equal(await page.getByTestId('changed-elsewhere').count(), 0);
    assert.ok((await versions()).length <= 3, 'each person may have one version');
  }
}

/** Chooses Tuesday, and saves once both typists have saved again, so that their saves cross the resolution. */
async function resolve(page: Page): Promise<void> {
  const haveSaved = (words: RegExp): Promise<void> =>
    soon(async () => assert.equal((await versions()).filter((text) => words.test(text)).length, 2));
  await haveSaved(/(be|cl)18/);
  await goTo(page, '#/conflicts/agenda/Plan');
  await page.getByTestId('merge-take').filter({ hasText: 'Tuesday' }).click();
  await haveSaved(/(be|cl)26/);
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-saved').waitFor();
}

test('every word typed in a disputed note outlives its resolution', TIMEOUT, async () => {
  const settings = { headers: { 'content-type': 'application/json' }, body: '{"merging":"auto"}' };
  assert.equal((await stage.member().ask('PUT', '/v1/buckets/agenda', settings)).status, 200);
  await writeApart(stage.members, {
    bucket: 'agenda',
    key: 'Plan',
    contentType: 'text/markdown',
    base: note('Monday'),
    versions: [note('Tuesday'), note('Friday')],
  });
  const anna = await stage.open('#/keys/agenda');
  const ben = await stage.open('#/keys/agenda/Plan', stage.member(1));
  const cleo = await stage.open('#/keys/agenda/Plan', stage.member(2));
  await ben.page.getByTestId('conflict-banner').getByText(writer(2)).waitFor();
  await cleo.page.getByTestId('conflict-banner').getByText(writer(1)).waitFor();
  for (const width of [390, 1_280]) {
    await ben.page.setViewportSize({ width, height: 800 });
    await screenshotThemes(ben.page, `disputed-note-${width}`);
  }
  await assertAccessible(ben.page, 'a disputed note');

  const [tools, parts] = [wordsOf('be'), wordsOf('cl')];
  await Promise.all([typeAfter(ben.page, 'Tools:', tools), typeAfter(cleo.page, 'Parts:', parts), resolve(anna.page)]);
  await soon(async () => {
    const texts = await versions();
    for (const words of [tools, parts])
      assert.ok(
        texts.some((text) => text.includes(words.join(' '))),
        texts.join(),
      );
    assert.ok(
      texts.some((text) => text.includes('Tuesday') && !text.includes('Friday')),
      'the resolution must hold',
    );
    for (const { page } of [ben, cleo])
      assert.equal(await page.getByTestId('conflict-banner').count(), texts.length > 1 ? 1 : 0);
  });
  for (const opened of [anna, ben, cleo]) await close(opened);
});
