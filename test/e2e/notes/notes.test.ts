// @tier ci
// @needs browser
/** Tests the note editor in Chromium with a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, chooseCompletion, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const PIXEL = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
const MEETING =
  'Weekly\r\n======\r\n\r\n* Call **Ben**, see [[plan]]\r\n* [ ] Order oil\r\n\r\n| Item  | Count |\r\n|-------|------:|\r\n| Lamp  |    12 |\r\n\r\n![A dot](dot.png)\r\n\r\nEnd.\r\n';

const stage = setStage(1);

async function write(key: string, body: string | Buffer, type = 'text/markdown'): Promise<void> {
  const answer = await stage
    .member()
    .ask('PUT', `/v1/buckets/notes/keys/${encodeURIComponent(key)}`, { headers: { 'content-type': type }, body });
  assert.equal(answer.status, 200, answer.text);
}

const valueOf = async (key: string): Promise<string> =>
  (await stage.member().ask('GET', `/v1/buckets/notes/keys/${encodeURIComponent(key)}`)).text;
const becomes = (key: string, text: string): Promise<void> => soon(async () => assert.equal(await valueOf(key), text));

async function newPage(page: Page): Promise<void> {
  await page.getByTestId('new-key').click();
  await page.getByTestId('new-choice-note').click();
}

async function paste(page: Page, data: Readonly<Record<string, string>>): Promise<void> {
  await page.getByTestId('editor-text').evaluate((element, entries) => {
    const clipboardData = new DataTransfer();
    for (const [type, text] of Object.entries(entries)) clipboardData.setData(type, text);
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, data);
}

test('ticking a box or editing a cell leaves the rest of the note unchanged', TIMEOUT, async () => {
  await write('meeting.md', MEETING);
  await write('dot.png', Buffer.from(PIXEL, 'base64'), 'image/png');
  const opened = await stage.open('#/keys/notes/meeting.md');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.locator('img[src^="blob:"]').waitFor();
  assert.equal((await text.innerText()).includes('**'), false);
  await screenshotThemes(page, 'note');
  await assertAccessible(page, 'a note');
  await text.getByText('Call').click();
  await page.keyboard.press('Control+e');
  await text.getByText('======').waitFor();
  await page.keyboard.press('Control+e');
  assert.equal(await valueOf('meeting.md'), MEETING, 'viewing must not modify the record');

  await text.getByRole('checkbox').click();
  await becomes('meeting.md', MEETING.replace('[ ]', '[x]'));
  await text.getByText('12', { exact: true }).click();
  await page.keyboard.press('Tab');
  await page.keyboard.type('Cable');
  await page.keyboard.press('Tab');
  await page.keyboard.type('3|4');
  const filled = MEETING.replace('[ ]', '[x]').replace('    12 |', '    12 |\r\n| Cable |  3\\|4 |');
  await soon(async () => assert.match(await valueOf('meeting.md'), /\| Cable \| 3\\\|4 +\|\r\n\r\n!/));
  assert.equal((await valueOf('meeting.md')).replace(/\| Cable.*\|/, ''), filled.replace(/\| Cable.*\|/, ''));
  // The number of undo steps depends on typing speed.
  for (let step = 0; step < 12 && (await text.locator('.note-frame tr').count()) > 2; step += 1)
    await page.keyboard.press('Control+z');
  await becomes('meeting.md', MEETING.replace('[ ]', '[x]'));
  await close(opened);
});

test('leaving a table writes nothing, typing beside it does', TIMEOUT, async () => {
  const table = '| Item | Count |\n| --- | --- |\n| Lamp | 12 |';
  await write('edge.md', table);
  const opened = await stage.open('#/keys/notes/edge.md');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.getByText('Item', { exact: true }).click();
  const steps = ['ArrowUp', 'ArrowDown', 'Escape', 'ArrowUp'];
  for (const key of steps) await page.keyboard.press(key);
  await page.getByTestId('saved-state').waitFor();
  assert.equal(await text.locator('.note-frame').count(), 1);
  assert.equal(await text.locator('> .cm-line').count(), 0, 'the note must contain only the table');
  await page.keyboard.press('Escape');
  await page.keyboard.type('Below');
  await becomes('edge.md', `${table}\n\nBelow`);
  await text.getByText('Item', { exact: true }).click();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.type('Above');
  await becomes('edge.md', `Above\n\n${table}\n\nBelow`);
  await close(opened);
});

test('pasted rich text becomes Markdown; plain text and copied lines stay unchanged', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/notes/pasted.md');
  const { page } = opened;
  await page.getByTestId('editor-text').click();
  await paste(page, {
    'text/html': '<h2>Rounds</h2><ul><li>call <b>Ben</b></li></ul>',
    'text/plain': 'Rounds call Ben',
  });
  await becomes('pasted.md', '## Rounds\n\n- call **Ben**');
  await page.keyboard.press('Control+a');
  await paste(page, { 'text/html': '<span>a * b_c</span>', 'text/plain': 'a * b_c  <x>\t1' });
  await becomes('pasted.md', 'a * b_c  <x>\t1');
  await page.keyboard.press('Control+a');
  await paste(page, { 'text/markdown': 'Ada Meier\n**Elm Street 5\nDresden**\n\n```\na\nb\n```' });
  await page.keyboard.press('Control+a');
  const copied = await page.getByTestId('editor-text').evaluate((element) => {
    const clipboardData = new DataTransfer();
    element.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    return clipboardData.getData('text/html');
  });
  assert.equal(copied, '<p dir="auto">Ada Meier<br><strong>Elm Street 5<br>Dresden</strong></p><pre>a\nb</pre>');
  const picture = Buffer.concat([Buffer.from(PIXEL, 'base64'), Buffer.alloc(200, 7)]).toString('base64');
  await paste(page, {
    'text/html': `<p>Wiring: <img src="data:image/png;base64,${picture}"></p>`,
    'text/plain': 'Wiring:',
  });
  await soon(async () =>
    assert.match(await valueOf('pasted.md'), /^Wiring: !\[Picture [\d .-]+ [a-z]{4}\]\(Picture[\w.%~-]+\.png\)$/),
  );
  await close(opened);
});

// @tier full
test('pasted text keeps its signs in text, code, cells and a row’s body', TIMEOUT, async () => {
  const signs = String.raw`8*2.5, 8*0.5 \\nas\_raw **b**`;
  const typed = String.raw`8\*2.5, 8*0.5 \\\nas\\_raw **b**`;
  const literal = String.raw`8\*2.5, 8\*0.5 \\\nas\\\_raw \*\*b\*\*`;
  const note = (text: string, code: string, ...cells: string[]): string =>
    `Text:${text}\n\n\`Code:${code}\`\n\n| A | B |\n| - | - |\n| ${cells.join(' | ')} |\n\nEnd:`;
  await write('signs.md', note('', '', 'a:', 'b:'));
  const opened = await stage.open('#/keys/notes/signs.md');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const [PASTE, PLAIN] = ['ControlOrMeta+v', 'ControlOrMeta+Shift+v'];
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const copy = (words: string): Promise<void> => page.evaluate((one) => navigator.clipboard.writeText(one), words);
  await copy(` ${signs}`);
  await text.getByText('Text:').click();
  await press('End', PLAIN, PASTE);
  await text.getByText('Code:').click();
  await press('End', 'ArrowLeft', PLAIN, PASTE);
  await text.getByText('a:').click();
  await press('End', PASTE, 'Tab', 'End', PLAIN);
  const pasted = note(` ${literal} ${typed}`, ` ${signs} ${signs}`, `a: ${typed}`, `b: ${literal}`);
  await becomes('signs.md', pasted);

  // Copies from a cell and from the source view keep their source, and the source view adds nothing.
  await press('ControlOrMeta+a', 'ControlOrMeta+c', 'Escape', 'ControlOrMeta+End', PASTE, 'ControlOrMeta+e');
  await text.getByText('| - | - |').waitFor();
  await press('Shift+Home', 'ControlOrMeta+c', 'End', PLAIN, 'ControlOrMeta+e');
  await text.locator('.note-frame').waitFor();
  await press(PASTE);
  const end = `End:b: ${literal}`.repeat(3);
  await becomes('signs.md', pasted.replace('End:', end));

  await copy(`${signs}\t${signs}`);
  await text.locator('td textarea').first().focus();
  await press(PLAIN, 'Enter', PASTE);
  const rows = note(` ${literal} ${typed}`, ` ${signs} ${signs}`, literal, `${literal} |\n| ${typed}`, typed);
  await becomes('signs.md', rows.replace('End:', end));

  await write('Mix [2].md', 'See:');
  await page.locator('[role=option][data-key="Mix [2].md"]').click({ button: 'right' });
  await page.getByTestId('menu-copy-link').click();
  await goTo(page, '#/keys/notes/Mix%20%5B2%5D.md');
  await text.getByText('See:').click();
  await press('End', PASTE);
  await soon(async () => assert.match(await valueOf('Mix [2].md'), /^See:\[Mix \\\[2\\\][^\\]*$/));

  const columns = [{ field: 'body', kind: 'text', role: 'body' }];
  await stage.member().ask('PUT', '/v1/buckets/Mixes/columns', { body: JSON.stringify({ columns }) });
  const row = { headers: { 'content-type': 'application/json' }, body: '{"body":"Body:"}' };
  await stage.member().ask('PUT', '/v1/buckets/Mixes/keys/PCR', row);
  await goTo(page, '#/keys/Mixes/PCR');
  await copy(` ${signs}`);
  await page.getByTestId('page-text').getByText('Body:').click();
  await press('End', PLAIN, PASTE);
  await soon(async () =>
    assert.equal(
      (await stage.member().ask('GET', '/v1/buckets/Mixes/keys/PCR')).json().body,
      `Body: ${literal} ${typed}`,
    ),
  );
  await close(opened);
});

test('typing works while the editor or a picture is still loading', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/notes');
  const { page } = opened;
  const typed = Promise.withResolvers<void>();
  await page.route(/codemirror/, async (route) => {
    await typed.promise;
    await route.continue();
  });
  // The editor chunk loads right after the list, so reload with it blocked. That also blocks the load event.
  await page.reload({ waitUntil: 'commit' });
  await newPage(page);
  await page.keyboard.type('Rounds');
  await page.keyboard.press('Enter');
  await page.locator('[aria-label="Contents of Rounds"]:focus').waitFor();
  await page.keyboard.type('- boiler');
  await page.keyboard.press('Tab');
  await page.keyboard.type('new valves\n\nPhoto:');
  typed.resolve();
  await becomes('Rounds', '- boiler\n- new valves\n\nPhoto:');
  await page.getByTestId('editor-text').evaluate((element, base64) => {
    const clipboardData = new DataTransfer();
    clipboardData.items.add(
      new File([Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0))], 'valve.png', { type: 'image/png' }),
    );
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, PIXEL);
  await page.keyboard.type('Done.');
  await soon(async () =>
    assert.match(
      await valueOf('Rounds'),
      /^- boiler\n- new valves\n\nPhoto:\n!\[valve\]\(valve%20~\w{12}\.png\)\nDone\.$/,
    ),
  );

  await newPage(page);
  await page.keyboard.type('Rounds');
  await page.keyboard.press('Enter');
  await page.getByTestId('new-key-taken').getByRole('link').click();
  await page.getByTestId('editor-text').getByText('new valves').waitFor();

  await newPage(page);
  await page.keyboard.type('Rounds');
  await page.keyboard.press('Enter');
  await page.getByTestId('new-key-taken').waitFor();
  await page.locator('[data-testid=new-key-name]:focus').waitFor();
  // Submit and type in one task, so that a slow machine cannot add a pause between them.
  await page.getByTestId('new-page').evaluate((form) => {
    (form as HTMLFormElement).requestSubmit();
    document.execCommand('insertText', false, 'boiler ');
  });
  await page.keyboard.type('check');
  await becomes('Rounds 2', 'boiler check');
  await close(opened);
});

test('text that reached no editor is offered for copying', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/notes');
  const { page } = opened;
  const left = Promise.withResolvers<void>();
  await page.route(/codemirror/, (route) => left.promise.then(() => route.continue()));
  await page.reload({ waitUntil: 'commit' });
  await newPage(page);
  await page.keyboard.type('Gutter\nleaks');
  await page.waitForURL(/Gutter$/, { waitUntil: 'commit' });
  await page.evaluate(() => (location.hash = '#/keys/notes'));
  await page.getByText('“leaks” wasn’t saved in Gutter.').waitFor();
  left.resolve();

  await page.getByTestId('nav-new').click();
  await page.getByTestId('new-choice-checklist').click();
  await page.getByTestId('new-key-name').fill('Errands');
  // One task submits, types and leaves, so the member cannot answer in between.
  await page.getByTestId('new-page').evaluate((form) => {
    (form as HTMLFormElement).requestSubmit();
    document.execCommand('insertText', false, 'stamps');
    location.hash = '#/team';
  });
  const toast = page.locator('[data-sonner-toast]').filter({ hasText: '“stamps” wasn’t saved in Errands.' });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await toast.getByRole('button', { name: 'Copy' }).click();
  await soon(async () => assert.equal(await page.evaluate(() => navigator.clipboard.readText()), 'stamps'));
  await close(opened);
});

async function writeTools(bucket: string): Promise<void> {
  for (const key of ['Saw', 'File']) {
    const answer = await stage
      .member()
      .ask('PUT', `/v1/buckets/${bucket}/keys/${key}`, {
        headers: { 'content-type': 'application/json' },
        body: '{"Bought": 2020, "For": "wood"}',
      });
    assert.equal(answer.status, 200, answer.text);
  }
}

test('a new page keeps its text when the folder changes', TIMEOUT, async () => {
  await writeTools('tools');
  const opened = await stage.open('#/keys/notes');
  const { page } = opened;
  await newPage(page);
  await page.keyboard.type('Span');
  await page.getByTestId('bucket').filter({ hasText: 'tools' }).click({ button: 'right' });
  await page.getByTestId('menu-new').click();
  await page.getByTestId('new-choice-note').click();
  await page.locator('[data-testid=new-key-name]:focus').waitFor();
  await page.keyboard.type('ner');
  await page.keyboard.press('Enter');
  await page.locator('[data-testid=editor][aria-label=Spanner]').getByTestId('editor-text').waitFor();
  assert.match(page.url(), /tools\/Spanner$/);
  await close(opened);
});

test('a new page among records starts with their fields', TIMEOUT, async () => {
  await writeTools('bench');
  const opened = await stage.open('#/keys/bench');
  const { page } = opened;
  await page.getByText('Saw', { exact: true }).waitFor();
  await page.getByTestId('nav-new').click();
  await page.getByTestId('new-choice-record').click();
  await page.locator('[data-testid=new-key-kind][data-kind=record]').waitFor();
  await page.locator('[data-testid=new-key-name]:focus').waitFor();
  await page.keyboard.type('Spanner');
  await page.keyboard.press('Enter');
  await page.keyboard.type('the boiler');
  await soon(async () => {
    const { text } = await stage.member().ask('GET', '/v1/buckets/bench/keys/Spanner');
    assert.deepEqual(JSON.parse(text), { Bought: null, For: 'the boiler' });
  });
  await close(opened);
});

test('a link is suggested, opens its note, and follows a rename', TIMEOUT, async () => {
  await write('plan.md', '# Plan\n');
  const opened = await stage.open('#/keys/notes/links.md');
  const { page } = opened;
  const text = page.getByTestId('editor-text');
  await text.click();
  await page.keyboard.type('See [[pla');
  await chooseCompletion(page, 'plan');
  await page.keyboard.type(' now');
  await becomes('links.md', 'See [[plan]] now');
  await page.locator('[data-testid=key-row][data-key="plan.md"]').click({ button: 'right' });
  await assertAccessible(page, 'the menu of a note');
  await page.getByTestId('menu-rename').click();
  await page.getByTestId('rename-key').fill('next plan');
  await page.getByTestId('move-subfolder').fill('2027');
  await page.getByTestId('confirm-rename').click();
  await becomes('links.md', 'See [[next plan]] now');
  await text.locator('.note-link-closed').filter({ hasText: 'next plan' }).click();
  await page.getByTestId('editor').and(page.getByLabel('2027/next plan')).waitFor();
  assert.equal(await valueOf('2027/next plan.md'), '# Plan\n');
  await close(opened);
});
