// @tier full
// @needs browser
/** Tests the form editors for checklists, records and JSON, in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, runCommand, toggleSource, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const JSON_TYPE = { 'content-type': 'application/json' };

const stage = shareStage(2);

async function write(
  key: string,
  body: string,
  options: { readonly by?: number; readonly context?: string } = {},
): Promise<string> {
  const headers = options.context === undefined ? JSON_TYPE : { ...JSON_TYPE, 'x-causal-context': options.context };
  const answer = await writeToAll(stage.member(options.by ?? 0), `/v1/buckets/desk/keys/${key}`, { headers, body });
  return String(answer.headers['x-causal-context']);
}

async function valueOf(key: string): Promise<string> {
  return (await answered(() => stage.member(1).ask('GET', `/v1/buckets/desk/keys/${key}?r=all`))).text;
}

async function openKey(key: string, opened?: OpenWindow): Promise<OpenWindow> {
  const window = opened ?? (await stage.open(`#/keys/desk/${key}`));
  await goTo(window.page, `#/keys/desk/${key}`);
  await window.page.getByTestId('editor').waitFor();
  return window;
}

async function begin(page: Page, key: string, kind: string): Promise<void> {
  await goTo(page, '#/keys/desk');
  await page.getByTestId('key-list').waitFor();
  await page.getByTestId('nav-new').click();
  await page.getByTestId(kind === 'checklist' ? 'new-choice-checklist' : 'new-choice-note').click();
  await page.getByTestId('new-key-name').fill(key);
  await page.locator(`[data-testid=new-key-kind][data-kind=${kind}]`).waitFor();
  await page.getByTestId('new-key-submit').click();
}

async function save(page: Page): Promise<void> {
  await page.keyboard.press('Control+s');
  await page.locator('[data-testid=saved-state][data-state=safe]').waitFor();
}

/** The `aria-label` of the focused element. */
function focused(page: Page): Promise<string> {
  return page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? '');
}

async function texts(page: Page): Promise<string[]> {
  return page
    .getByTestId('item-text')
    .evaluateAll((fields) => fields.map((field) => (field as HTMLTextAreaElement).value));
}

function field(page: Page, name: string): Locator {
  return page.locator(`[data-testid=field][data-field="${name}"]`);
}

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((words) => {
    const data = new DataTransfer();
    data.setData('text/plain', words);
    document.activeElement?.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }),
    );
  }, text);
}

test('a checklist can be created, edited and saved by keyboard', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('nav-new').click();
  await page.getByTestId('new-choice-checklist').click();
  await screenshotThemes(page, 'new-key');
  await assertAccessible(page, 'new key');
  await page.keyboard.press('Escape');
  await begin(page, 'opening', 'checklist');
  await page.getByTestId('checklist').waitFor();
  await soon(async () => assert.equal(await focused(page), 'Add item'));
  await assertAccessible(page, 'empty checklist');

  await page.keyboard.type('Lights on');
  await page.keyboard.press('Enter');
  await page.keyboard.type('Fume hood and gas');
  for (let step = 0; step < ' and gas'.length; step += 1) await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('Enter');
  await soon(async () => assert.deepEqual(await texts(page), ['Lights on', 'Fume hood', ' and gas']));
  await page.keyboard.press('Control+z');
  await soon(async () => assert.deepEqual(await texts(page), ['Lights on', 'Fume hood and gas']));
  await page.keyboard.press('Control+Shift+z');
  await soon(async () => assert.deepEqual(await texts(page), ['Lights on', 'Fume hood', ' and gas']));
  await page.getByTestId('item-text').nth(2).fill('');
  await page.getByTestId('item-text').nth(2).press('Backspace');
  await soon(async () => assert.deepEqual(await texts(page), ['Lights on', 'Fume hood']));
  await soon(async () => assert.equal(await focused(page), 'Item 2'));

  await page.keyboard.press('Alt+ArrowUp');
  await soon(async () => assert.deepEqual(await texts(page), ['Fume hood', 'Lights on']));
  await soon(async () => assert.equal(await focused(page), 'Item 1', 'the focus must follow the item'));
  await soon(async () => assert.equal(await page.getByTestId('form-said').innerText(), 'Position 1 of 2'));
  await page.keyboard.press('Control+Enter');
  await soon(async () => assert.equal(await page.getByTestId('item-done').first().isChecked(), true));
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await paste(page, '- [x] Freezer log\n- [ ] Windows shut\n\n- [ ] Gas off');
  await soon(async () =>
    assert.deepEqual(await texts(page), ['Fume hood', 'Lights on', 'Freezer log', 'Windows shut', 'Gas off']),
  );
  await soon(async () => assert.equal(await page.getByTestId('checklist-count').innerText(), '2 of 5 done'));
  await save(page);
  const saved = JSON.parse(await valueOf('opening')) as { items: { id: string; text: string; done: boolean }[] };
  assert.deepEqual(
    saved.items.map(({ text, done }) => [text, done]),
    [
      ['Fume hood', true],
      ['Lights on', false],
      ['Freezer log', true],
      ['Windows shut', false],
      ['Gas off', false],
    ],
  );
  assert.equal(new Set(saved.items.map(({ id }) => id)).size, 5);
  await screenshotThemes(page, 'checklist');
  await assertAccessible(page, 'checklist');

  await page.getByTestId('hide-done').click();
  await soon(async () => assert.deepEqual(await texts(page), ['Lights on', 'Windows shut', 'Gas off']));
  await page.getByTestId('item-text').nth(1).focus();
  await page.keyboard.press('Alt+ArrowUp');
  await soon(async () => assert.deepEqual(await texts(page), ['Windows shut', 'Lights on', 'Gas off']));
  await page.keyboard.press('Control+Enter');
  await soon(async () => assert.deepEqual(await texts(page), ['Lights on', 'Gas off']));
  await soon(async () =>
    assert.match(await focused(page), /^Item/, 'hiding an item must move the focus to another item'),
  );
  await page.getByTestId('remove-done').click();
  await soon(async () => assert.equal(await page.getByTestId('checklist-count').innerText(), '0 of 2 done'));
  await page.getByTestId('item-text').first().focus();
  await page.keyboard.press('Control+Shift+Backspace');
  await soon(async () => assert.deepEqual(await texts(page), ['Gas off']));
  await page.getByTestId('item-text').first().dragTo(page.getByTestId('checklist-count'), { trial: true });
  await page.keyboard.press('Escape');
  await soon(async () =>
    assert.equal(await page.evaluate(() => document.activeElement?.getAttribute('data-testid')), 'key-rows'),
  );
  await close(opened);
});

test('a dragged item stays where it was dropped', TIMEOUT, async () => {
  await write(
    'drag',
    '{"items":[{"id":1,"text":"a","done":false},{"id":2,"text":"b"},{"id":3,"text":"c","due":"2026-12-01"}]}',
  );
  const opened = await openKey('drag');
  const { page } = opened;
  await page.getByTestId('checklist-item').nth(2).hover();
  await page.getByTestId('checklist-item').nth(2).locator('.grip').dragTo(page.getByTestId('checklist-item').first());
  await soon(async () => assert.deepEqual(await texts(page), ['c', 'a', 'b']));
  await save(page);
  await soon(async () =>
    assert.equal(
      await valueOf('drag'),
      '{"items":[{"id":3,"text":"c","due":"2026-12-01"},{"id":1,"text":"a","done":false},{"id":2,"text":"b"}]}',
    ),
  );
  await close(opened);
});

// @tier ci
test('a record can be edited by keyboard; invalid input blocks saving', TIMEOUT, async () => {
  const source =
    '{\n  "name": "Microscope 3",\n  "lenses": 4.0,\n  "serial": 12345678901234567890,\n  "serviced": "2026-03-02",\n  "loaned": false,\n  "place": { "room": "B12",  "shelf": 1e0 },\n  "note": null\n}';
  await write('microscope', source);
  const opened = await openKey('microscope');
  const { page } = opened;
  await page.getByTestId('record').waitFor();
  await soon(async () =>
    assert.deepEqual(
      await page.getByTestId('field').evaluateAll((rows) => rows.map((row) => row.getAttribute('data-kind'))),
      ['text', 'number', 'number', 'date', 'boolean', 'json', 'empty'],
    ),
  );
  await screenshotThemes(page, 'record');
  await assertAccessible(page, 'record');
  await page.setViewportSize({ width: 560, height: 800 });
  await screenshotThemes(page, 'record-narrow');
  await soon(async () =>
    assert.ok(
      await page.getByTestId('form').evaluate((area) => area.scrollWidth <= area.clientWidth),
      'the form must not overflow horizontally',
    ),
  );
  await page.setViewportSize({ width: 1280, height: 800 });
  await toggleSource(page);
  await soon(async () =>
    assert.equal(
      await page.getByTestId('saved-state').getAttribute('data-state'),
      'safe',
      'viewing must not modify the record',
    ),
  );
  await page.keyboard.press('Control+e');
  await page.getByTestId('record').waitFor();

  await field(page, 'lenses').getByTestId('field-value').fill('5,');
  await page.getByRole('alert').filter({ hasText: 'Enter a number' }).waitFor();
  await soon(async () => assert.equal(await page.getByTestId('saved-state').getAttribute('data-state'), 'unsaved'));
  await page.keyboard.press('Control+s');
  await soon(async () => assert.equal(await focused(page), 'lenses'));
  await toggleSource(page);
  await soon(async () =>
    assert.equal(
      await page.getByTestId('record').isVisible(),
      true,
      'switching to the source must not discard invalid input',
    ),
  );
  await screenshotThemes(page, 'record-fault');
  await assertAccessible(page, 'record with an error');
  await page.keyboard.press('Control+z');
  await soon(async () =>
    assert.equal(
      await field(page, 'lenses').getByTestId('field-value').inputValue(),
      '4.0',
      'the first undo must discard the invalid input',
    ),
  );
  await field(page, 'lenses').getByTestId('field-value').fill('5');
  await field(page, 'loaned').getByTestId('field-value').press('Space');
  await field(page, 'place').getByTestId('field-value').fill('{ "room": ');
  await page.getByRole('alert').filter({ hasText: 'Line 1, column 11' }).waitFor();
  await field(page, 'place').getByTestId('field-value').fill('{ "room": "B14",  "shelf": 1e0 }');
  await field(page, 'name').getByTestId('field-name').fill('lenses');
  await page.getByRole('alert').filter({ hasText: 'A field with this name already exists' }).waitFor();
  await field(page, 'name').getByTestId('field-name').fill('title');
  await soon(async () =>
    assert.equal(
      await field(page, 'title')
        .getByTestId('field-name')
        .evaluate((input) => input === document.activeElement),
      true,
    ),
  );
  await field(page, 'note').getByTestId('field-kind').selectOption('text');
  await page.keyboard.type('2026-01-02, on loan');
  await page.getByTestId('add-field-name').fill('title');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').filter({ hasText: 'A field with this name already exists' }).waitFor();
  await page.getByTestId('add-field-name').fill('owner');
  await page.keyboard.press('Enter');
  await soon(async () => assert.equal(await focused(page), 'owner'));
  await page.keyboard.type('Ada');
  await field(page, 'serviced').getByTestId('field-remove').click();
  await save(page);
  await soon(async () =>
    assert.equal(
      await valueOf('microscope'),
      '{\n  "title": "Microscope 3",\n  "lenses": 5,\n  "serial": 12345678901234567890,\n  "loaned": true,\n  "place": { "room": "B14",  "shelf": 1e0 },\n  "note": "2026-01-02, on loan",\n  "owner": "Ada"\n}',
    ),
  );
  await close(opened);
});

test('a teammate removing a field does not discard other edits', TIMEOUT, async () => {
  const context = await write('lamp', '{"price": 1, "room": "B12"}');
  const opened = await openKey('lamp');
  const { page } = opened;
  await field(page, 'price').getByTestId('field-value').fill('12 pieces');
  await page.getByRole('alert').filter({ hasText: 'Enter a number' }).waitFor();
  await write('lamp', '{"room": "B12"}', { by: 1, context });
  await page.locator('[data-testid=field].gone').waitFor();
  await field(page, 'room').getByTestId('field-value').fill('B14');
  await page.getByText('Couldn’t save “12 pieces” because the field price').waitFor();
  await soon(async () => assert.equal(await valueOf('lamp'), '{"room": "B14"}'));
  await close(opened);
});

test('invalid JSON shows the error position; fixing it restores the form', TIMEOUT, async () => {
  await write('broken', '{\n  "a": 1,\n}');
  const opened = await openKey('broken');
  const { page } = opened;
  await page.getByTestId('json-fault').filter({ hasText: 'Line 2, column 9: remove the trailing comma.' }).waitFor();
  await soon(async () => assert.equal(await page.getByTestId('view-form').isDisabled(), true));
  await screenshotThemes(page, 'json-fault');
  await assertAccessible(page, 'JSON with an error');
  await page.getByTestId('json-fault-go').click();
  await page.keyboard.press('Delete');
  await page.getByTestId('json-fault').waitFor({ state: 'hidden' });
  await soon(async () =>
    assert.equal(await page.getByTestId('editor-text').isVisible(), true, 'the source view must stay open'),
  );
  await page.keyboard.press('Control+e');
  await field(page, 'a').waitFor();
  await write('list', '[1, 2]');
  await openKey('list', opened);
  await page.getByTestId('form-why').filter({ hasText: 'Only checklists and JSON objects' }).waitFor();
  await assertAccessible(page, 'JSON without a form');
  await begin(page, 'list', 'checklist');
  await page.getByTestId('new-key-taken').getByRole('link').click();
  await page.getByTestId('form-why').filter({ hasText: 'Only checklists and JSON objects' }).waitFor();
  await soon(async () =>
    assert.equal(
      await page.getByTestId('saved-state').getAttribute('data-state'),
      'safe',
      'an existing key must be opened, not created',
    ),
  );
  await begin(page, 'later.json', 'json');
  await page.getByTestId('editor-text').waitFor();
  await soon(async () =>
    assert.equal(
      (await stage.member(0).ask('GET', '/v1/buckets/desk/keys/later.json')).status,
      200,
      'a record with a title must be saved',
    ),
  );
  await goTo(page, '#/keys/desk/blank.json');
  await page.getByTestId('begin-record').waitFor();
  await assertAccessible(page, 'nothing written yet');
  await page.getByTestId('begin-record').click();
  await page.getByTestId('add-field-name').waitFor();
  await assertAccessible(page, 'empty record');
  await close(opened);
});

test('forms handle remote versions and conflicts like the text editor', TIMEOUT, async () => {
  const base = '{"items": [{"id": "a", "text": "one", "done": false}, {"id": "b", "text": "two", "done": false}]}';
  // A window created this bucket, so it auto-merges. Turn that off to get a conflict.
  await stage.member().ask('PUT', '/v1/buckets/desk', { headers: JSON_TYPE, body: '{"merging":"people"}' });
  const context = await write('shared', base);
  const opened = await openKey('shared');
  const { page } = opened;
  await page.getByTestId('item-text').nth(1).waitFor();
  await write('shared', base.replace('one', 'one, mine'), { context });
  await soon(async () => assert.deepEqual(await texts(page), ['one, mine', 'two']));
  await write('shared', base.replace('two', 'two, theirs'), { by: 1, context });
  await page.getByTestId('conflict-banner').waitFor();
  assert.deepEqual(await texts(page), ['one, mine', 'two']);
  await page.getByTestId('item-text').first().fill('one, still mine');
  await save(page);
  await assertAccessible(page, 'checklist in conflict');
  await page.getByTestId('open-conflict').click();
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-saved').waitFor();
  const merged = JSON.parse(await valueOf('shared')) as { items: { text: string }[] };
  assert.deepEqual(
    merged.items.map(({ text }) => text),
    ['one, still mine', 'two, theirs'],
    'edits of different items must merge automatically',
  );

  await openKey('shared', opened);
  await page.getByTestId('item-done').first().check();
  await save(page);
  await write('shared', '{"items": []}', {
    by: 1,
    context: String((await stage.member(1).ask('GET', '/v1/buckets/desk/keys/shared')).headers['x-causal-context']),
  });
  await page.getByTestId('checklist-count').filter({ hasText: 'No items yet' }).waitFor();
  await page.getByTestId('add-item').focus();
  await page.keyboard.press('Control+z');
  await soon(async () => assert.deepEqual(await texts(page), [], 'undo must stop at a remote change'));
  await close(opened);
});

test('the palette runs page commands, and help lists every shortcut', TIMEOUT, async () => {
  await write('palette', '{"a": 1}');
  const opened = await openKey('palette');
  const { page } = opened;
  const run = (words: string): Promise<void> => runCommand(page, words);
  // Match the section, since the rows of the adjacent table have the same test id.
  await page.locator('section[data-testid=record]').waitFor();
  await run('toggle source view');
  await page.getByTestId('editor-text').waitFor();
  await run('toggle source view');
  await field(page, 'a').getByTestId('field-value').fill('2');
  await page.keyboard.press('Control+k');
  // The table has a command that begins with "Save" too, and either may come first.
  const save = page.getByTestId('palette-item').filter({ hasText: /^\s*Save\s*Editor\s*$/ });
  await save.waitFor();
  await screenshotThemes(page, 'palette');
  await assertAccessible(page, 'palette');
  await save.click();
  await page.getByTestId('palette').waitFor({ state: 'hidden' });
  await page.locator('[data-testid=saved-state][data-state=safe]').waitFor();
  await soon(async () => assert.equal(await valueOf('palette'), '{"a": 2}'));
  await run('new checklist');
  await page.locator('[data-testid=new-key-kind][data-kind=checklist]').waitFor();
  await page.keyboard.press('Escape');
  await run('delete note');
  await page.getByTestId('confirm-delete').waitFor();
  await assertAccessible(page, 'delete from the palette');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('palette');
  await page.locator('[data-testid=palette-item][data-kind=key]').first().waitFor();
  await page.getByTestId('palette-input').fill('keyboard shortcuts');
  await page.keyboard.press('Enter');
  await page.getByTestId('help').getByText('Remove empty item').first().waitFor();
  await screenshotThemes(page, 'help');
  await assertAccessible(page, 'help');
  await close(opened);
});

test('a checklist of maximum length accepts every keystroke', TIMEOUT, async (context) => {
  const items = Array.from({ length: 3_000 }, (_, id) => ({ id, text: `Item number ${id}`, done: id % 3 === 0 }));
  await write('long', JSON.stringify({ items }, null, 2));
  const opened = await openKey('long');
  const { page } = opened;
  await page.getByTestId('item-text').nth(2_999).focus();
  const took = await page.evaluate(async () => {
    const field = document.activeElement as HTMLTextAreaElement;
    const times: number[] = [];
    for (let letter = 0; letter < 20; letter += 1) {
      const begun = performance.now();
      field.setRangeText('x', field.value.length, field.value.length, 'end');
      field.dispatchEvent(new InputEvent('input', { bubbles: true }));
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      times.push(performance.now() - begun);
    }
    return times.sort((a, b) => a - b)[10] ?? Infinity;
  });
  context.diagnostic(`a letter takes ${Math.round(took)} ms`);
  await soon(async () =>
    assert.equal(await page.getByTestId('item-text').nth(2_999).inputValue(), `Item number 2999${'x'.repeat(20)}`),
  );
  await close(opened);
});
