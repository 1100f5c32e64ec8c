// @tier full
// @needs browser
/** Tests that the window follows moves, in Chromium with two members. Stopping them in turn keeps them apart. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyPage } from '../../../main/contract/index.ts';
import { samePlace } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, close, expandHistory, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2, async () => {
  const body = JSON.stringify({ n: 'all', merging: 'auto' });
  assert.equal((await stage.member().ask('PUT', '/v1/buckets/desk', { body })).status, 200);
  await soon(async () => assert.equal((await stage.member(1).ask('GET', '/v1/buckets/desk')).json().merging, 'auto'));
});

function write(key: string, ...versions: readonly string[]): Promise<string> {
  return writeInTurn(stage.members, { bucket: 'desk', key, contentType: 'text/markdown', versions });
}

async function move(by: number, from: string, to: string): Promise<void> {
  const body = JSON.stringify({
    from: { bucket: 'desk', key: from },
    to: { bucket: 'desk', key: to },
    folder: from.endsWith('/'),
  });
  const answer = await stage.member(by).ask('POST', '/v1/move', { body });
  assert.equal(answer.status, 200, answer.text);
}

async function start(index: number): Promise<void> {
  await stage.startAgain(index, samePlace(stage.member(index)));
}

async function keysIn(prefix: string): Promise<readonly string[]> {
  const page = await answered(() => stage.member().ask('GET', `/v1/buckets/desk/keys?prefix=${prefix}`));
  return (page.json() as KeyPage).keys.map(({ key }) => key);
}

test('a sentence typed apart follows a rename, and the old title stays usable', TIMEOUT, async () => {
  await write('Trip.md', 'Pack.\n');
  await stage.member(1).stop();
  await move(0, 'Trip.md', 'Trip to Rome.md');
  await stage.member(0).stop();
  await start(1);
  const opened = await stage.open('#/keys/desk/Trip.md', stage.member(1));
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('Pack.').click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(' Lock');
  await page.locator('[data-testid=saved-state][data-state=here]').waitFor();
  await page.evaluate(() => {
    const asked = '[data-testid=conflict-banner], [data-testid=changed-elsewhere]';
    new MutationObserver(() => {
      if (document.querySelector(asked) !== null) document.body.dataset['asked'] = 'yes';
    }).observe(document.body, { childList: true, subtree: true });
  });
  await start(0);
  await page.getByTestId('title').filter({ hasText: 'Trip to Rome' }).waitFor();
  await page.getByText('Anna Berg renamed Trip').waitFor();
  await page.keyboard.insertText(' up.');
  await soon(async () =>
    assert.deepEqual(await siblingsOf(stage.member(), 'desk', 'Trip to Rome.md'), ['Pack. Lock up.\n']),
  );
  assert.deepEqual(await keysIn('Trip'), ['Trip to Rome.md']);
  assert.equal(await page.locator('body').getAttribute('data-asked'), null);

  await goTo(page, '#/keys/desk');
  await goTo(page, '#/keys/desk/Trip.md');
  await page.getByTestId('title').filter({ hasText: 'Trip to Rome' }).waitFor();
  await page.getByTestId('new-key').click();
  await page.getByTestId('new-choice-note').click();
  await page.getByTestId('new-key-name').fill('Trip.md');
  await page.getByTestId('new-key-submit').click();
  await soon(async () => assert.deepEqual(await keysIn('Trip'), ['Trip to Rome.md', 'Trip.md']));
  await close(opened);
});

test('history, Trash and Home know that a folder was renamed', TIMEOUT, async () => {
  await write('draft/a.md', 'first', 'second');
  await write('draft/b.md', 'other');
  await write('junk.md', 'junk', 'junk too');
  await move(1, 'draft/', 'final/');
  await move(1, 'final/a.md', 'final/c.md');
  const context = String(
    (await stage.member().ask('GET', '/v1/buckets/desk/keys/junk.md')).headers['x-causal-context'],
  );
  await stage.member().ask('DELETE', '/v1/buckets/desk/keys/junk.md', { headers: { 'x-causal-context': context } });
  const opened = await stage.open('#/keys/desk/final%2Fc.md');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('second').waitFor();
  await page.keyboard.press('Control+h');
  await expandHistory(page);
  await page.getByTestId('history-version').nth(2).click();
  assert.deepEqual(
    (await page.getByTestId('history-moved').allInnerTexts()).map((text) => text.trim()),
    ['Renamed from a by Ben Ito', 'Moved from desk/draft by Ben Ito'],
  );
  await page.keyboard.press('r');
  await soon(async () => assert.deepEqual(await siblingsOf(stage.member(), 'desk', 'final/c.md'), ['first']));
  assert.deepEqual([await keysIn('draft'), await keysIn('final')], [[], ['final/b.md', 'final/c.md']]);

  await goTo(page, '#/trash');
  await page.getByTestId('trash-row').filter({ hasText: 'junk' }).waitFor();
  assert.equal(await page.getByTestId('trash-row').count(), 1);

  await goTo(page, '#/home');
  const lines = page.getByTestId('activity-line');
  await lines.filter({ hasText: 'Ben Ito moved 2 items from desk/draft to desk/final' }).waitFor();
  await lines.filter({ hasText: 'Ben Ito renamed a to c in desk/final' }).waitFor();
  assert.equal(await lines.filter({ hasText: 'deleted' }).count(), 1);
  await close(opened);
});

test('the history undeletes an earlier note beside the one that has its title now', TIMEOUT, async () => {
  const path = '/v1/buckets/desk/keys/Agenda.md';
  await write('Agenda.md', 'March');
  const read = await stage.member().ask('GET', path);
  await stage
    .member()
    .ask('DELETE', path, { headers: { 'x-causal-context': String(read.headers['x-causal-context']) } });
  const { context } = (await stage.member().ask('GET', path)).json();
  await stage
    .member()
    .ask('PUT', path, { body: 'April', headers: { 'x-causal-context': context, 'content-type': 'text/markdown' } });
  const opened = await stage.open('#/keys/desk/Agenda.md');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('April').waitFor();
  await page.keyboard.press('Control+h');
  await page.getByText('Deleted item with the same title').waitFor();
  await page.getByTestId('history-version').last().click();
  await screenshotThemes(page, 'history-other-record');
  await page.getByTestId('history-restore').click();
  await soon(async () => assert.deepEqual(await siblingsOf(stage.member(), 'desk', 'Agenda 2.md'), ['March']));
  assert.deepEqual(await siblingsOf(stage.member(), 'desk', 'Agenda.md'), ['April']);
  await close(opened);
});

test('a note that two people renamed apart asks for its title', TIMEOUT, async () => {
  const notes = ['Menu', 'Rota'];
  for (const note of notes) await write(`${note}.md`, note);
  await stage.member(1).stop();
  for (const note of notes) await move(0, `${note}.md`, `${note} A.md`);
  await stage.member(0).stop();
  await start(1);
  for (const note of notes) await move(1, `${note}.md`, `${note} B.md`);
  await start(0);
  const opened = await stage.open('#/home');
  const { page } = opened;
  for (const note of notes) {
    await goTo(page, '#/home');
    await page.getByRole('link', { name: `renamed to both desk/${note}` }).click();
    const answer = page.getByTestId(note === 'Menu' ? 'keep-title' : 'use-title');
    const title = (await answer.innerText()).replace(/^(Keep|Use) /, '');
    await assertAccessible(page, 'the question about a title');
    await answer.click();
    await page.getByTestId('title').filter({ hasText: title }).waitFor();
    await page.getByTestId('editor-text').getByText(note).waitFor();
    await page.getByTestId('other-title').waitFor({ state: 'detached' });
    await soon(async () => assert.deepEqual(await keysIn(note), [`${title}.md`]));
  }
  await close(opened);
});

test('a note that was renamed apart has the sentence that was typed before its deletion', TIMEOUT, async () => {
  await write('Gate.md', 'Oil it.\n');
  await stage.member(1).stop();
  await move(0, 'Gate.md', 'Garden gate.md');
  await stage.member(0).stop();
  await start(1);
  const opened = await stage.open('#/keys/desk/Gate.md', stage.member(1));
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('Oil it.').click();
  await page.keyboard.press('End');
  await page.keyboard.insertText(' Paint it.');
  await page.locator('[data-testid=saved-state][data-state=here]').waitFor();
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('delete-key').click();
  await page.getByTestId('confirm-delete').click();
  await page.getByTestId('editor').waitFor({ state: 'detached' });
  await start(0);
  await soon(async () =>
    assert.deepEqual(await siblingsOf(stage.member(1), 'desk', 'Garden gate.md'), ['Oil it. Paint it.\n']),
  );
  await goTo(page, '#/keys/desk/Garden%20gate.md');
  await page.getByTestId('editor-text').getByText('Oil it. Paint it.').waitFor();
  await screenshotThemes(page, 'renamed-and-deleted');
  await close(opened);
});
