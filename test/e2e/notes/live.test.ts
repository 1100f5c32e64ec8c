// @tier full
// @needs browser
/** Two people on two devices edit the same keys: everything is saved automatically, without conflicts or losses. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, type OpenWindow } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const NOTE = '# Rounds\n\nMon: boiler\n\nTue: shutters\n\nWed: van\n';
const LIST =
  '{"items":[{"id":"a","text":"Milk","done":false},{"id":"b","text":"Bread","done":false},{"id":"c","text":"Eggs","done":false},{"id":"d","text":"Salt","done":false}]}';

const stage = shareStage(2, async () => {
  const answer = await stage
    .member()
    .ask('PUT', '/v1/buckets/desk', { headers: { 'content-type': 'application/json' }, body: '{"merging":"auto"}' });
  assert.equal(answer.status, 200, answer.text);
});

async function write(key: string, body: string, type = 'text/markdown'): Promise<void> {
  await writeToAll(stage.member(), `/v1/buckets/desk/keys/${key}`, { headers: { 'content-type': type }, body });
}

/** Asserts that all members return the same single version, and returns it. */
async function valueOf(key: string): Promise<string> {
  const answers = await Promise.all(
    stage.members.map((member) => answered(() => member.ask('GET', `/v1/buckets/desk/keys/${key}?r=all`))),
  );
  for (const answer of answers) assert.equal(answer.status, 200, answer.text);
  assert.equal(new Set(answers.map(({ text }) => text)).size, 1);
  return answers[0]?.text ?? '';
}

const openBoth = (key: string): Promise<readonly OpenWindow[]> =>
  Promise.all(stage.members.map((member) => stage.open(`#/keys/desk/${key}`, member)));

async function typeAfter(page: Page, line: string, words: string): Promise<void> {
  await page.getByTestId('editor-text').getByText(line).click();
  await page.keyboard.press('End');
  await page.keyboard.type(words, { delay: 20 });
}

test('a note is saved automatically and shows its copies', TIMEOUT, async () => {
  await write('alone', NOTE);
  const opened = await stage.open('#/keys/desk/alone');
  const { page } = opened;
  await Promise.all([
    page.locator('[data-testid=saved-state][data-state=saving]').waitFor(),
    typeAfter(page, 'Mon: boiler', ', valves'),
  ]);
  await page.getByTestId('saved-state').filter({ hasText: 'On 2 devices' }).waitFor();
  assert.equal(await valueOf('alone'), NOTE.replace('boiler', 'boiler, valves'));
  await screenshotThemes(page, 'saved-itself');
  await assertAccessible(page, 'an autosaved note');
  await close(opened);
});

test('two people write in one note and both see everything', TIMEOUT, async () => {
  await write('rounds', NOTE);
  const windows = await openBoth('rounds');
  const [anna, ben] = windows.map(({ page }) => page) as [Page, Page];
  await Promise.all([
    typeAfter(anna, 'Mon: boiler', ', then the valves of both tanks'),
    typeAfter(ben, 'Wed: van', ', fetch the parts on the way'),
  ]);
  const whole = NOTE.replace('boiler', 'boiler, then the valves of both tanks').replace(
    'van',
    'van, fetch the parts on the way',
  );
  await soon(async () => assert.equal(await valueOf('rounds'), whole));
  for (const page of [anna, ben]) {
    await soon(async () =>
      assert.equal(
        (await page.getByTestId('editor-text').locator('.cm-line').allInnerTexts())
          .map((line) => line.trimEnd())
          .join('\n'),
        whole.replace('# ', ''),
      ),
    );
    await soon(async () =>
      assert.equal(
        (await page.getByTestId('changed-elsewhere').count()) + (await page.getByTestId('conflict-banner').count()),
        0,
      ),
    );
  }
  await ben.keyboard.type('!');
  await soon(async () =>
    assert.equal(await valueOf('rounds'), whole.replace('way', 'way!'), 'the cursor must not move'),
  );
  for (const opened of windows) await close(opened);
});

test('two people type at the end of one line, and their saves cross', TIMEOUT, async () => {
  await write('short', 'Shopping:');
  const windows = await openBoth('short');
  const [anna, ben] = windows.map(({ page }) => page) as [Page, Page];
  for (const page of [anna, ben]) await typeAfter(page, 'Shopping:', '');
  await anna.locator('.cm-their-cursor').waitFor({ state: 'attached' });
  await ben.locator('.cm-their-cursor').waitFor({ state: 'attached' });
  const type = async (page: Page, words: readonly string[]): Promise<void> => {
    for (const word of words) {
      await page.keyboard.type(` ${word}`, { delay: 30 });
      await page.keyboard.press('Control+s');
    }
  };
  const texts = [
    ['milk', 'and', 'a', 'melon'],
    ['bread', 'or', 'a', 'bun'],
  ] as const;
  await Promise.all([type(anna, texts[0]), type(ben, texts[1])]);
  await soon(async () => {
    const stored = await valueOf('short');
    assert.match(stored, /^Shopping: (milk and a melon bread or a bun|bread or a bun milk and a melon)$/);
    for (const page of [anna, ben]) {
      assert.equal((await page.getByTestId('editor-text').textContent())?.replaceAll('\u200b', ''), stored);
      assert.equal(await page.getByTestId('changed-elsewhere').count(), 0);
    }
  });
  for (const opened of windows) await close(opened);
});

// @tier ci
test('unsaved typing is never safe to close', TIMEOUT, async () => {
  await write('draft.json', '[1]', 'application/json');
  await write('beside', NOTE);
  const opened = await stage.open('#/keys/desk/draft.json');
  const { page } = opened;
  const safety = (words: string): Promise<void> => page.getByTestId('safety').filter({ hasText: words }).waitFor();
  await safety('Safe to close');
  // Invalid JSON is never saved.
  await typeAfter(page, '[1]', ',');
  await safety('Not saved yet');
  await goTo(page, '#/keys/desk/beside');
  await page.getByTestId('editor-text').getByText('Mon: boiler').waitFor();
  await page.getByTestId('status-footer').click();
  await page.getByTestId('closing-unsaved').waitFor();
  await screenshotThemes(page, 'unsaved-typing');
  await page.keyboard.press('Escape');
  await goTo(page, '#/keys/desk/draft.json');
  await typeAfter(page, '[1],', '');
  await page.keyboard.press('Backspace');
  await safety('Safe to close');
  await close(opened);
});

// @tier ci
test('each sees what the other types before it is saved', TIMEOUT, async () => {
  // Invalid JSON is never saved, so the unsaved typing stays visible.
  await write('numbers.json', '[1, 2]', 'application/json');
  const windows = await openBoth('numbers.json');
  const [anna, ben] = windows.map(({ page }) => page) as [Page, Page];
  await typeAfter(ben, '[1, 2]', ', "Ben');
  const typed = anna.locator('.cm-theirs', { hasText: ', "Ben' });
  await typed.waitFor();
  assert.equal(await typed.locator('.cm-their-name').getAttribute('data-name'), 'Ben Ito');
  await anna.getByTestId('editor-text').click();
  await anna.keyboard.press('Control+Home');
  await anna.keyboard.type(' ');
  await screenshotThemes(anna, 'others-typing');
  await assertAccessible(anna, 'a text with remote typing');
  await soon(async () =>
    assert.equal(await valueOf('numbers.json'), ' [1, 2]', "Anna must not save Ben's unsaved text"),
  );
  await anna.keyboard.press('Control+z');
  assert.ok(await typed.isVisible(), 'undo must keep the remote text');
  await ben.keyboard.press('Home');
  await ben.keyboard.press('Control+Delete');
  await anna.locator('.cm-theirs-gone').waitFor();
  await close(windows[1] ?? assert.fail('Ben has no window'));
  await typed.waitFor({ state: 'detached' });
  await close(windows[0] ?? assert.fail('Anna has no window'));
});

// @tier ci
test('two people tick one checklist without a conflict', TIMEOUT, async () => {
  await write('shopping', LIST, 'application/json');
  const windows = await openBoth('shopping');
  const [anna, ben] = windows.map(({ page }) => page) as [Page, Page];
  await Promise.all([anna.getByTestId('item-done').nth(0).check(), ben.getByTestId('item-done').nth(2).check()]);
  for (const page of [anna, ben])
    await page.getByTestId('checklist-count').filter({ hasText: '2 of 4 done' }).waitFor();
  await Promise.all([
    anna.getByTestId('item-text').nth(1).fill('Rye bread'),
    ben.getByTestId('item-done').nth(3).check(),
  ]);
  for (const page of [anna, ben]) {
    await page.getByTestId('checklist-count').filter({ hasText: '3 of 4 done' }).waitFor();
    await soon(async () => assert.equal(await page.getByTestId('item-text').nth(1).inputValue(), 'Rye bread'));
    await soon(async () => assert.equal(await page.getByTestId('conflict-banner').count(), 0));
  }
  await soon(async () =>
    assert.equal(
      await valueOf('shopping'),
      LIST.replace('Milk","done":false', 'Milk","done":true')
        .replace('Bread', 'Rye bread')
        .replaceAll(/(Eggs|Salt)","done":false/g, '$1","done":true'),
    ),
  );

  // Outside an input, `n` is the shortcut for a new note.
  await anna.getByTestId('item-text').nth(2).click();
  await ben.getByTestId('checklist-item').nth(2).hover();
  await ben.getByTestId('item-remove').nth(2).click();
  await soon(async () => assert.doesNotMatch(await valueOf('shopping'), /Eggs/));
  await anna.getByTestId('removed-here').waitFor();
  await anna.keyboard.type('new');
  assert.equal(await anna.getByTestId('item-text').nth(2).inputValue(), 'Eggs');
  await anna.getByTestId('item-text').nth(0).click();
  await soon(async () => assert.equal(await anna.getByTestId('item-text').count(), 3));
  assert.match(anna.url(), /shopping$/);
  for (const opened of windows) await close(opened);
});

test('each sees what the other types in a list, record and table', TIMEOUT, async () => {
  await write('trip', LIST, 'application/json');
  await write('room', '{"room":"4","seats":12,"beamer":false}', 'application/json');
  const lists = await openBoth('trip');
  const [anna, ben] = lists.map(({ page }) => page) as [Page, Page];
  const [annasText, bensText] = [anna, ben].map((page) => page.getByTestId('item-text')) as [
    ReturnType<Page['getByTestId']>,
    ReturnType<Page['getByTestId']>,
  ];
  await annasText.nth(0).click();
  await anna.keyboard.press('Home');
  await bensText.nth(1).click();
  await ben.keyboard.press('End');
  // Continuous typing postpones the save.
  const typing = ben.keyboard.type(', two loaves of rye and one of wheat', { delay: 60 });
  await soon(async () => assert.match(await annasText.nth(1).inputValue(), /^Bread, two/));
  await anna
    .getByTestId('checklist-item')
    .nth(1)
    .getByTestId('people-here')
    .filter({ hasText: 'Ben Ito is viewing' })
    .waitFor();
  await anna.keyboard.type('Oat ');
  await screenshotThemes(anna, 'two-at-one-list');
  await assertAccessible(anna, 'a checklist with remote typing');
  await typing;
  await soon(async () => assert.match(await valueOf('trip'), /Oat Milk.*wheat/));
  assert.equal(
    await annasText
      .nth(0)
      .evaluate((field: HTMLTextAreaElement) => field === document.activeElement && field.selectionStart === 4),
    true,
    'the cursor must not move',
  );
  await anna.keyboard.press('Control+z');
  await soon(async () => assert.match(await valueOf('trip'), /"Milk".*wheat/, 'undo must revert only local edits'));

  for (const page of [anna, ben]) await goTo(page, '#/keys/desk/room');
  const field = (page: Page, name: string): ReturnType<Page['getByTestId']> =>
    page.locator(`[data-field="${name}"]`).getByTestId('field-value');
  await field(ben, 'room').fill('5');
  await soon(async () => assert.equal(await field(anna, 'room').inputValue(), '5'));
  await field(ben, 'beamer').check();
  await soon(async () => assert.equal(await field(anna, 'beamer').isChecked(), true));

  await goTo(anna, '#/keys/desk');
  await anna.getByTestId('show-table').click();
  const cell = anna.locator('[data-testid=record][data-key=room] [data-testid=cell]');
  await cell.filter({ hasText: '12' }).waitFor();
  await field(ben, 'seats').fill('14');
  await cell.filter({ hasText: '14' }).getByTestId('people-here').waitFor();
  // The cell shows Ben's unsaved 14 too, but edits the saved value. Two edits of 12 would conflict.
  await cell.filter({ hasText: '14' }).and(anna.locator(':not(.theirs)')).dblclick();
  assert.equal(await anna.getByTestId('cell-editor').inputValue(), '14');
  await anna.getByTestId('cell-editor').fill('140');
  await ben.getByTestId('their-words').filter({ hasText: '140' }).waitFor();
  await anna.keyboard.press('Enter');
  await soon(async () => assert.match(await valueOf('room'), /"seats":140/));
  for (const opened of lists) await close(opened);
});

test('every letter stays when two people extend a new note', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/meetings/monday.md');
  const { page: anna } = opened;
  await anna.getByTestId('editor-text').click();
  await anna.keyboard.type('Agenda\n');
  await anna.locator('[data-testid=saved-state][data-state=safe]').waitFor();
  assert.equal(
    (await stage.member().ask('GET', '/v1/buckets/meetings')).json().merging,
    'auto',
    "a folder created in the window must get the window's defaults",
  );
  const other = await stage.open('#/keys/meetings/monday.md', stage.member(1));
  const { page: ben } = other;
  await ben.getByTestId('editor-text').getByText('Agenda').click();
  await ben.keyboard.press('Control+End');
  const lines = (name: string): readonly string[] =>
    Array.from({ length: 6 }, (_, at) => `${name} says ${'abcdef'[at]}${at}`);
  const write = async (page: Page, name: string): Promise<void> => {
    for (const line of lines(name)) await page.keyboard.type(`${line}\n`, { delay: 60 });
  };
  await Promise.all([write(anna, 'Anna'), write(ben, 'Ben')]);
  const shown = async (page: Page): Promise<readonly string[]> =>
    (await page.getByTestId('editor-text').locator('.cm-line').allInnerTexts())
      .map((line) => line.trim())
      .filter((line) => line !== '');
  await soon(async () => {
    const all = await shown(anna);
    assert.deepEqual([...all].sort(), ['Agenda', ...lines('Anna'), ...lines('Ben')].sort());
    assert.deepEqual(await shown(ben), all);
    const read = await Promise.all(
      stage.members.map((member) => member.ask('GET', '/v1/buckets/meetings/keys/monday.md?r=all')),
    );
    for (const { text } of read)
      assert.deepEqual(
        text.split('\n').filter((line) => line !== ''),
        all,
      );
  });
  for (const page of [anna, ben])
    await soon(async () =>
      assert.equal(
        (await page.getByTestId('changed-elsewhere').count()) + (await page.getByTestId('conflict-banner').count()),
        0,
      ),
    );
  await screenshotThemes(ben, 'two-at-one-note');
  await close(opened);
  await close(other);
});

test('a rival correction is not drawn into a number', TIMEOUT, async () => {
  await write('heat', 'Heat to 55\n\nStir\n\nCool\n');
  const windows = await openBoth('heat');
  const [anna, ben] = windows.map(({ page }) => page) as [Page, Page];
  const typists = [
    { page: anna, digit: '8', line: 'Stir', word: 'well', theirs: 'slowly' },
    { page: ben, digit: '2', line: 'Cool', word: 'slowly', theirs: 'well' },
  ];
  const gates = await Promise.all(typists.map(({ page }) => LinkGate.before(page)));
  for (const gate of gates) for (const call of ['put', 'patch'] as const) gate.hold(call);
  for (const { page } of typists) await page.reload();
  for (const { page } of typists) await typeAfter(page, 'Heat to 55', '');
  for (const { page, digit, line, word } of typists) {
    await page.keyboard.press('Shift+ArrowLeft');
    await page.keyboard.insertText(digit);
    await typeAfter(page, line, ` ${word}`);
  }
  for (const { page, digit, theirs } of typists) {
    // The word was typed after the digit, so both have arrived.
    await page.locator('.cm-theirs', { hasText: theirs }).waitFor();
    const shown = await page.getByTestId('editor-text').locator('.cm-line').first().textContent();
    assert.equal(shown?.replaceAll(/\D/g, ''), `5${digit}`);
  }
  for (const gate of gates) gate.release();
  for (const opened of windows) await close(opened);
});

/** Sends a request as Ben. */
async function send(method: string, path: string, body: object): Promise<void> {
  const answer = await stage.member(1).ask(method, path, { body: JSON.stringify(body) });
  assert.ok(answer.status < 300, answer.text);
}

// @tier ci
test('a rename is credited to the mover, not to the author', TIMEOUT, async () => {
  const headers = { 'content-type': 'text/markdown' };
  await writeToAll(stage.member(), '/v1/buckets/shed/keys/Draft', { headers, body: 'Oil the saw' });
  const opened = await stage.open('#/keys/shed/Draft');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('Oil the saw').waitFor();
  const toast = page.getByText('Ben Ito renamed Draft to Plan.');
  await Promise.all([
    toast.waitFor(),
    send('POST', '/v1/move', { from: { bucket: 'shed', key: 'Draft' }, to: { bucket: 'shed', key: 'Plan' } }),
  ]);
  await page.keyboard.press('Control+h');
  await page.getByTestId('history-now').getByText('Renamed from Draft by Ben Ito').waitFor();
  await toast.waitFor({ state: 'detached' });
  await screenshotThemes(page, 'renamed-by');
  await close(opened);
});

// @tier ci
test('a team’s first rename of a folder, and its deletion, show without a reload', TIMEOUT, async () => {
  await writeToAll(stage.member(), '/v1/buckets/yard/keys/Rake', { body: 'Rake' });
  const opened = await stage.open('#/keys/yard');
  const { page } = opened;
  await page.getByTestId('bucket').getByText('yard', { exact: true }).waitFor();
  const listed = page.getByTestId('bucket').getByText('Joinery', { exact: true });
  await send('PUT', '/v1/buckets/yard/title', { title: 'Joinery' });
  await listed.waitFor();
  await send('POST', '/v1/deletions', { items: [{ bucket: 'yard', key: '', folder: true }] });
  await listed.waitFor({ state: 'detached' });
  await close(opened);
});
