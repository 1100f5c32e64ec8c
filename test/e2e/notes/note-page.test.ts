// @tier full
// @needs browser
/** Tests the page around a note in Chromium: title, width, outline, templates, backlinks and tags. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart } from '../harness/apart.ts';
import {
  assertAccessible,
  assertReachable,
  assertUsable,
  chooseCompletion,
  close,
  goTo,
  runCommand,
  toggleSource,
} from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const JSON_TYPE = 'application/json';
const FILLER = 'Check the pressure and write it down.\n\n'.repeat(60);

const stage = shareStage(1, () =>
  write('Shed', 'Boiler', `# Rounds\n\n${FILLER}## Spare *parts*\n\n${FILLER}### Valves\n\n${FILLER}`),
);

async function write(bucket: string, key: string, body: string, type = 'text/markdown'): Promise<void> {
  const answer = await stage.member().ask('PUT', pathOf(bucket, key), { headers: { 'content-type': type }, body });
  assert.equal(answer.status, 200, answer.text);
}

const fontSize = (text: Locator): Promise<number> =>
  text.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));

test('the title is the largest text; list and menu fold away', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Shed/Boiler');
  const { page } = opened;
  assert.ok((await fontSize(page.getByTestId('title'))) > (await fontSize(page.locator('.note-h1'))));
  await screenshotThemes(page, 'note-page');
  await page.getByTestId('editor-text').click();
  await page.keyboard.press('Control+Shift+F');
  await page.getByTestId('buckets').waitFor({ state: 'hidden' });
  await page.reload();
  const width = async (id: string): Promise<number> => (await page.getByTestId(id).boundingBox())?.width ?? Number.NaN;
  await soon(async () => {
    assert.ok((await width('sidebar')) < 80, 'the sidebar shows only icons');
    assert.equal((await width('sidebar')) + (await width('editor')), 1280);
  });
  await assertAccessible(page, 'a wide note');
  await goTo(page, '#/keys/Shed');
  await page.getByTestId('buckets').waitFor();
  await page.getByTestId('key-row').filter({ hasText: 'Boiler' }).click();
  await page.getByTestId('toggle-wide').click();
  await page.getByTestId('key-list').waitFor();
  await runCommand(page, 'Hide sidebar and list');
  await page.getByTestId('key-list').waitFor({ state: 'hidden' });
  await close(opened);
});

test('a checklist does not offer its JSON; a table draws ticks', TIMEOUT, async () => {
  await write('Lists', 'Shopping', '{"items":[{"id":1,"text":"Oil","done":false}]}', JSON_TYPE);
  for (let at = 0; at < 10; at += 1) await write('Stock', `Saw ${at}`, `{"Sharp":${at % 3 === 0}}`, JSON_TYPE);
  const opened = await stage.open('#/keys/Lists/Shopping');
  const { page } = opened;
  await page.getByTestId('checklist-item').first().waitFor();
  assert.equal(await page.getByTestId('view-form').count(), 0);
  await toggleSource(page);
  await page.getByTestId('view-form').click();

  await goTo(page, '#/keys/Stock');
  const cell = page.getByTestId('cell').first();
  await cell.getByRole('img', { name: 'yes' }).click();
  await soon(async () =>
    assert.equal((await stage.member().ask('GET', pathOf('Stock', 'Saw 0'))).text, '{"Sharp":false}'),
  );
  await cell.getByRole('img', { name: 'no' }).waitFor();
  await screenshotThemes(page, 'table-ticks');
  await close(opened);
});

// @tier ci
test('the outline leads to a heading by keyboard, and follows typing', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Shed/Boiler');
  const { page } = opened;
  await page.locator('.note-h1').waitFor();
  await page.keyboard.press('Control+Shift+O');
  const entries = page.getByTestId('outline').getByRole('button');
  await entries.first().and(page.locator(':focus')).waitFor();
  assert.deepEqual(await entries.allInnerTexts(), ['Rounds', 'Spare parts', 'Valves']);
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await soon(async () => {
    const top = (await page.locator('.note-h3').boundingBox())?.y ?? -1;
    assert.ok(top > 0 && top < 250, `the heading is at ${top}`);
  });
  await page.keyboard.type(' and taps');
  await entries.filter({ hasText: 'Valves and taps' }).waitFor();
  await screenshotThemes(page, 'outline');
  await assertUsable(page, 'the outline');
  await close(opened);
});

// @tier ci
test('a note starts from a template, whose picture lists it', TIMEOUT, async () => {
  await write(
    'Templates',
    'logo.svg',
    '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>',
    'image/svg+xml',
  );
  await write('Templates', 'Visit', '![Logo](logo.svg)\n\nVisit to {{title}}: ');
  const opened = await stage.open('#/keys/Shed');
  const { page } = opened;
  await page.getByTestId('new-key').click();
  await page.getByTestId('new-choice-template').click();
  await page.getByTestId('new-key-template').waitFor();
  await page.getByTestId('nav-new').click();
  await page.getByTestId('new-choice-checklist').click();
  await page.getByTestId('new-key-template').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-item').filter({ hasText: 'from template: Visit' }).click();
  await page.getByTestId('new-key-name').fill('Miller');
  await screenshotThemes(page, 'new-from-template');
  await assertAccessible(page, 'a new page with templates');
  await page.getByTestId('new-key-name').press('Enter');
  await page.keyboard.type('fine');
  await page.getByTestId('editor-text').locator('img[src^="data:image/svg+xml"]').waitFor();
  await soon(async () =>
    assert.match((await stage.member().ask('GET', pathOf('Shed', 'Miller'))).text, /Visit to Miller: fine$/),
  );

  await goTo(page, '#/keys/Templates/logo.svg');
  await page.locator('[data-testid=editor][aria-label="logo.svg"]').getByTestId('toggle-side-panel').click();
  const links = page.getByTestId('links-here').getByRole('link');
  await soon(async () => assert.equal(await links.count(), 2));
  await screenshotThemes(page, 'links-here');
  await links.filter({ hasText: 'Miller' }).click();
  await page.getByTestId('links-here').filter({ hasText: 'No backlinks' }).waitFor();
  await write('Shed', 'Plan', 'See [[miller]].');
  await links.filter({ hasText: 'Plan' }).waitFor();
  await close(opened);
});

test('tags are completed, opened by a click and found by the palette', TIMEOUT, async () => {
  await write('Shed', 'Pump', 'Leaks.');
  const opened = await stage.open('#/keys/Shed/Pump');
  const { page } = opened;
  await page.getByTestId('editor-text').click();
  await write('Lists', 'Roof', 'Tiles #urgent #outside/top');
  await soon(async () => assert.equal((await stage.member().ask('GET', '/v1/search?q=urgent')).json().hits.length, 1));
  await page.keyboard.press('Control+End');
  await page.keyboard.type(' #ur');
  await chooseCompletion(page, '#urgent');
  await page.keyboard.type(' today');
  await page.locator('.cm-tag').click();
  const notes = page.getByTestId('tagged').locator('strong');
  await soon(async () => assert.deepEqual(await notes.allInnerTexts(), ['Pump', 'Roof']));
  await soon(async () => assert.match(await page.getByTestId('tag').last().innerText(), /^#urgent\s2$/));
  await screenshotThemes(page, 'tags');
  await assertUsable(page, 'tags');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('#outside');
  const items = page.getByTestId('palette-item').locator('.label');
  await soon(async () => assert.deepEqual(await items.allInnerTexts(), ['Roof', '#outside/top']));
  await close(opened);
});

// @tier ci
test('a new note starts in its title, and untitled notes share no key', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Drafts');
  const { page } = opened;
  const title = page.locator('[data-testid=new-key-name]:focus');
  const start = async (): Promise<void> => {
    await page.getByTestId('new-key').click();
    await page.getByTestId('new-choice-note').click();
    await title.waitFor();
  };
  const assertKeys = (expected: RegExp) =>
    soon(async () => {
      const { keys } = (await stage.member().ask('GET', '/v1/buckets/Drafts/keys')).json();
      assert.match(keys.map(({ key }: { key: string }) => key).join(), expected);
    });
  await start();
  await assertReachable(page, 'a new note');
  const typed = await title.boundingBox();
  await page.keyboard.type('Agenda \nBudget');
  await soon(async () => assert.equal((await stage.member().ask('GET', pathOf('Drafts', 'Agenda'))).text, 'Budget'));
  const saved = await page.getByTestId('title').boundingBox();
  assert.deepEqual([saved?.x, saved?.y], [typed?.x, typed?.y], 'the title stays in place');

  await start();
  await page.keyboard.type('Cancelled');
  await page.keyboard.press('Escape');
  await start();
  await page.keyboard.press('Tab');
  await page.keyboard.type('no title yet');
  await page.getByTestId('editor-text').getByText('no title yet').waitFor();
  await assertKeys(/^Agenda,Untitled ~[\da-f]{12}$/);
  await page.getByTestId('title').getByText('Untitled', { exact: true }).click();
  await page.getByTestId('title-edit').fill('Ideas');
  await page.keyboard.press('Enter');
  await page.waitForURL(/Ideas$/);

  await start();
  await page.keyboard.type('Covered');
  await page.keyboard.press('Control+k');
  await page.waitForURL(/Covered$/);
  await page.keyboard.press('Escape');

  await start();
  await page.keyboard.type('Left behind');
  await goTo(page, '#/home');
  await assertKeys(/^Agenda,Covered,Ideas,Left behind$/);
  assert.match(page.url(), /home$/);
  await close(opened);
});

// @tier ci
test('cells and quotations have the direction of their own text', TIMEOUT, async () => {
  const note = (day: string) =>
    `| Name | الاسم |\n| --- | --- |\n| שלום! | Hello! |\n\n> ציטוט!\n\nנפגשים ביום ${day}.\n`;
  await writeApart([stage.member(), stage.member()], {
    bucket: 'Letters',
    key: 'Visit',
    contentType: 'text/markdown',
    base: note('ראשון'),
    versions: [note('שני'), note('שלישי')],
  });
  const opened = await stage.open('#/keys/Letters/Visit');
  const { page } = opened;
  const assertDirections = (selector: string, expected: string) =>
    soon(async () => {
      const directions = await page
        .locator(selector)
        .evaluateAll((all) => all.map((one) => getComputedStyle(one).direction));
      assert.equal(directions.join(), expected, selector);
    });
  await assertDirections('.note-words', 'ltr,rtl,rtl,ltr');
  await assertDirections('.note-cell textarea', 'ltr,rtl,rtl,ltr');
  await screenshotThemes(page, 'directions');
  await goTo(page, '#/conflicts/Letters/Visit');
  await assertDirections('[data-number="0"] bdi', 'rtl');
  await assertDirections('[data-testid=merge-view] blockquote', 'rtl');
  await screenshotThemes(page, 'directions-merge');
  await close(opened);
});
