// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests typing, undo, paste and drafts in the editors, in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const NOTE = '# Rounds\r\n\r\nMon: boiler\r\nTue: shutters\r\nWed: first-aid boxes\r\nThu: van\r\nFri: alarm\r\n';

const stage = setStage(2);

async function write(
  key: string,
  body: string,
  options: { readonly by?: number; readonly type?: string; readonly context?: string } = {},
): Promise<string> {
  const headers = {
    'content-type': options.type ?? 'text/markdown',
    ...(options.context === undefined ? {} : { 'x-causal-context': options.context }),
  };
  const answer = await writeToAll(stage.member(options.by ?? 0), `/v1/buckets/desk/keys/${key}`, { headers, body });
  return String(answer.headers['x-causal-context']);
}

async function valueOf(key: string): Promise<string> {
  return (await answered(() => stage.member(1).ask('GET', `/v1/buckets/desk/keys/${key}?r=all`))).text;
}

async function openKey(key: string): Promise<OpenWindow> {
  const window = await stage.open();
  await goTo(window.page, `#/keys/desk/${key}`);
  await window.page.getByTestId('editor').waitFor();
  return window;
}

async function save(page: Page): Promise<void> {
  await page.keyboard.press('Control+s');
  await page.locator('[data-testid=saved-state][data-state=safe]').waitFor();
}

test('undo right after opening a note does not clear it', TIMEOUT, async () => {
  await write('three', 'one\ntwo\nthree\n');
  const opened = await openKey('three');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.getByText('two').click();
  await page.keyboard.press('Control+z');
  assert.equal(await text.locator('.cm-line').count(), 4);
  await page.keyboard.press('End');
  await page.keyboard.type('!');
  await page.keyboard.press('Control+z');
  await save(page);
  assert.equal(await valueOf('three'), 'one\ntwo\nthree\n');
  await close(opened);
});

test('a note is read in the chosen encoding', TIMEOUT, async () => {
  // "Привет" in Windows-1251.
  const bytes = Uint8Array.of(0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2);
  await writeToAll(stage.member(), '/v1/buckets/desk/keys/ansi.txt', {
    headers: { 'content-type': 'text/plain' },
    body: bytes,
  });
  const opened = await openKey('ansi.txt');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('Ïðèâåò').waitFor();
  await page.getByTestId('charset').waitFor();
  await screenshotThemes(page, 'encoding-picker');
  await assertAccessible(page, 'a note in another encoding');
  await page.getByTestId('charset').selectOption('windows-1251');
  await page.getByTestId('editor-text').getByText('Привет').waitFor();
  await page.getByTestId('read-as').filter({ hasText: 'This file is encoded as windows-1251' }).waitFor();
  const read = await answered(() => stage.member(1).ask('GET', '/v1/buckets/desk/keys/ansi.txt?r=all'));
  assert.deepEqual(
    [new Uint8Array(read.bytes), read.headers['content-type']],
    [bytes, 'text/plain; charset=windows-1251'],
  );
  await close(opened);
});

test('undo does not revert a teammate’s change', TIMEOUT, async () => {
  const context = await write('shared', 'one\ntwo\nthree\n');
  const opened = await openKey('shared');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.getByText('three').click();
  await page.keyboard.press('End');
  await write('shared', 'one, theirs\nnew\ntwo\nthree\n', { by: 1, context });
  await text.getByText('one, theirs').waitFor();
  assert.equal((await page.getByTestId('saved-state').getAttribute('data-state')) === 'unsaved', false);
  await page.keyboard.press('Control+z');
  // Insert the text in one event: slow typing would create several undo steps.
  await page.keyboard.insertText(', mine');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+z');
  await page.keyboard.press('Control+Shift+Z');
  await save(page);
  assert.equal(await valueOf('shared'), 'one, theirs\nnew\ntwo\nthree, mine\n');
  await page.keyboard.press('Control+z');
  await save(page);
  assert.equal(await valueOf('shared'), 'one, theirs\nnew\ntwo\nthree\n', 'a saved edit must be undoable');
  await close(opened);
});

test('editing continues after a teammate renames the note', TIMEOUT, async () => {
  await write('Plan', 'one\ntwo\n');
  const opened = await openKey('Plan');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('one').click();
  await page.keyboard.press('End');
  const body = JSON.stringify({ from: { bucket: 'desk', key: 'Plan' }, to: { bucket: 'desk', key: 'Plan-2027' } });
  assert.equal((await stage.member(1).ask('POST', '/v1/move', { body })).status, 200);
  await page.getByTestId('title').filter({ hasText: 'Plan-2027' }).waitFor();
  await page.keyboard.type(', mine');
  await save(page);
  assert.equal(await valueOf('Plan-2027'), 'one, mine\ntwo\n');
  assert.equal((await answered(() => stage.member(1).ask('GET', '/v1/buckets/desk/keys/Plan?r=all'))).status, 404);
  assert.equal(await page.getByTestId('changed-elsewhere').count(), 0);

  await write('taken', 'one');
  await page.getByTestId('title').click();
  await page.getByTestId('title-edit').fill('taken');
  await page.keyboard.press('Enter');
  await page.getByText('This title is already taken').waitFor();
  await soon(async () =>
    assert.equal(
      await page
        .getByTestId('title-edit')
        .evaluate((field) => field === document.activeElement && (field as HTMLInputElement).value),
      'taken',
      'the rejected title must stay editable',
    ),
  );
  await close(opened);
});

test('editing preserves a file’s line endings', TIMEOUT, async () => {
  await write('windows', `\uFEFF${NOTE}`);
  const opened = await openKey('windows');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('Tue: shutters').click();
  await page.keyboard.press('End');
  await page.keyboard.type('!');
  await page.keyboard.press('Enter');
  await page.keyboard.type('x');
  await save(page);
  assert.equal(await valueOf('windows'), `\uFEFF${NOTE.replace('shutters', 'shutters!\r\nx')}`);
  await close(opened);
});

test('pasting 1,200 lines adds 1,200 items as one undo step', TIMEOUT, async () => {
  await write('stocktaking', '{"items":[]}', { type: 'application/json' });
  const opened = await openKey('stocktaking');
  const { page } = opened;
  const items = page.getByTestId('item-text');
  await page.getByTestId('add-item').click();
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.setData('text/plain', Array.from({ length: 1_200 }, (_, index) => `${24 + index}. box`).join('\r\n'));
    document.activeElement?.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }),
    );
  });
  await page.getByTestId('checklist-count').filter({ hasText: '0 of 1200 done' }).waitFor();
  assert.equal(await items.last().inputValue(), '1223. box');
  await page.keyboard.press('Control+z');
  await page.getByTestId('checklist-count').filter({ hasText: 'No items yet' }).waitFor();
  await page.keyboard.press('Control+y');
  await page.getByTestId('checklist-count').filter({ hasText: '0 of 1200 done' }).waitFor();
  await save(page);
  assert.equal((JSON.parse(await valueOf('stocktaking')) as { items: unknown[] }).items.length, 1_200);
  await close(opened);
});

test('a date may be typed as year, month and day', TIMEOUT, async () => {
  await write('van', '{"due": "2026-03-02"}', { type: 'application/json' });
  const opened = await openKey('van');
  const { page } = opened;
  const due = page.getByTestId('field-value');
  await due.click();
  await page.keyboard.press('Control+a');
  await page.keyboard.type('12/01/2026');
  await page.getByRole('alert').filter({ hasText: 'Enter a date such as' }).waitFor();
  await page.keyboard.press('Control+a');
  await page.keyboard.type('2026-12-01');
  await save(page);
  assert.equal(await page.getByTestId('field').getAttribute('data-kind'), 'date');
  assert.equal(await valueOf('van'), '{"due": "2026-12-01"}');
  await close(opened);
});

test('an unsaved draft survives a restart of the member', TIMEOUT, async () => {
  await write('minutes', 'one\n');
  const opened = await openKey('minutes');
  const { page } = opened;
  await page.getByTestId('editor-text').getByText('one').click();
  await page.keyboard.press('End');
  const { url } = stage.member();
  await stage.member().stop();
  await page.keyboard.type(', unsaved');
  await page.waitForFunction(() => Object.values(localStorage).some((draft) => draft.includes('one, unsaved')));
  await page.goto('about:blank');
  const again = await stage.startAgain(0);
  assert.equal(again.url, url, 'the URL must not change, because drafts are stored by origin');
  await page.goto(`${again.url}/?token=${again.token}#/keys/desk/minutes`);
  await page.getByTestId('draft-restored').waitFor();
  await page.getByTestId('editor-text').getByText('one, unsaved').waitFor();
  await opened.context.close();
});

test('printing includes the whole note or checklist and nothing else', TIMEOUT, async () => {
  const lines = Array.from({ length: 300 }, (_, index) => `line ${index}`);
  await write('long-note.md', lines.join('\n'));
  await write('long-list', JSON.stringify({ items: lines.map((text, id) => ({ id, text, done: id === 0 })) }), {
    type: 'application/json',
  });
  const opened = await openKey('long-note.md');
  const { page } = opened;
  const printed = async (): Promise<readonly string[]> => {
    await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
    await page.emulateMedia({ media: 'print' });
    const text = await page.evaluate(() => document.body.innerText);
    await page.emulateMedia({ media: 'screen' });
    await page.evaluate(() => window.dispatchEvent(new Event('afterprint')));
    return text.split('\n').filter((line) => line !== '');
  };
  await page.getByTestId('editor-text').getByText('line 0').waitFor();
  assert.deepEqual(await printed(), ['long-note', ...lines]);
  await goTo(page, '#/keys/desk/long-list');
  await page.getByTestId('item-text').last().waitFor();
  assert.deepEqual(await printed(), ['long-list', ...lines.map((line, index) => `${index === 0 ? '☑' : '☐'} ${line}`)]);
  assert.equal(await page.locator('[data-print-sheet]').count(), 0);
  await close(opened);
});

test('Ctrl+F finds and replaces in a note of 3,000 lines', TIMEOUT, async () => {
  const lines = Array.from({ length: 3_000 }, (_, index) =>
    index % 1_000 === 500 ? `${index}: Müllabfuhr, $1` : `${index}: nothing`,
  );
  await write('rounds', lines.join('\r\n'));
  const opened = await openKey('rounds');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.getByText('0: nothing').first().waitFor();
  await page.keyboard.press('Control+f');
  await page.keyboard.type('mull');
  const said = (words: string | RegExp) => page.getByTestId('find-said').filter({ hasText: words }).waitFor();
  await said('1 of 3');
  await page.keyboard.press('Shift+Enter');
  await said('3 of 3');
  await text.getByText('2500: Müll').waitFor();
  await screenshotThemes(page, 'find-in-text');
  await assertAccessible(page, 'finding in a text');
  await page.getByTestId('find-replacement').fill('$&');
  await page.getByTestId('replace-all').click();
  await said('3 replaced');
  await page.keyboard.press('Control+z');
  await said(/^3$/);
  await page.getByTestId('replace-all').click();
  await said('3 replaced');
  await page.keyboard.press('Escape');
  await page.getByTestId('find-bar').waitFor({ state: 'hidden' });
  await save(page);
  assert.equal(
    await valueOf('rounds'),
    lines.join('\r\n').replaceAll('Müll', () => '$&'),
  );
  await close(opened);
});
