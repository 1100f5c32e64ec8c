// @tier ci
// @needs browser
/** Asking a colleague about a row, and comments on notes and files. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertReachable, assertUsable, close, goTo, newContext, runCommand } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(2, async () => {
  const write = (bucket: string, key: string, type: string, body: string | Uint8Array) =>
    writeToAll(stage.member(), pathOf(bucket, key), { headers: { 'content-type': type }, body });
  await write('Stock', 'Bell', 'application/json', '{"stock":3,"shelf":"A3"}');
  await write('Notes', 'Monday', 'text/markdown', 'Order by Friday\n\n[[/Stock/Bell]]\n');
  await write('Notes', 'Recipe', 'text/markdown', 'Heat to **55 °C** as [planned](http://a.example)\n\nStir.\n');
  await write('Notes', 'Dates', 'text/markdown', 'Pay on Friday\n\nDeliver on Friday');
  await write('Notes', 'Plan.bin', 'application/octet-stream', Uint8Array.of(0, 255, 1));
});

async function send(method: string, path: string, body: object) {
  const answer = await stage.member().ask(method, path, { body: JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
  return answer.json();
}

const focused = (page: Page, testid: string) => page.locator(`[data-testid=${testid}]:focus`);
const shows = (page: Page, ...texts: string[]) =>
  soon(async () => assert.deepEqual(await page.getByTestId('comment-text').allTextContents(), texts));

test('a question about a row reaches a colleague, who answers', TIMEOUT, async () => {
  const windows = [await stage.open('#/keys/Stock/Bell'), await stage.open('#/home', stage.member(1))] as const;
  const [{ page: anna }, { page: ben }] = windows;
  const question = '@Ben Ito <i>brass</i> or **steel**?';
  await anna.getByTestId('add-comment').waitFor();
  await runCommand(anna, 'Add comment');
  await focused(anna, 'comment-input').pressSequentially('@it');
  await anna.getByRole('option', { name: 'Ben Ito' }).waitFor();
  await screenshot(anna, 'comments-picker');
  await assertReachable(anna, 'a comment with its list of people');
  await anna.keyboard.press('Enter');
  await anna.keyboard.insertText('<i>brass</i> or **steel**?');
  const toast = (page: Page) => page.locator('[data-sonner-toast]').getByRole('button', { name: 'Open' });
  // A toast closes by itself, so the wait begins before the comment is sent.
  await Promise.all([toast(ben).waitFor(), anna.keyboard.press('Control+Enter')]);
  await shows(anna, question);
  await focused(anna, 'add-comment').waitFor();
  await goTo(anna, '#/home');

  await ben.getByTestId('nav-inbox-count').click();
  const row = ben.getByTestId('mention-row').filter({ hasText: question });
  await row.waitFor();
  await screenshot(ben, 'comments-inbox');
  await assertUsable(ben, 'mentions in the Inbox');
  await row.getByRole('link').click();
  await focused(ben, 'comment').waitFor();
  await ben.getByTestId('nav-unread-count').waitFor({ state: 'detached' });
  await toast(ben).waitFor({ state: 'detached' });
  assert.equal(await ben.getByLabel('Edit comment').count(), 0);
  // Del must not open the dialog that deletes the row, which would block the shortcut.
  await ben.keyboard.press('Delete');
  await ben.keyboard.press('Control+Shift+M');
  await focused(ben, 'comment-input').fill('Brass, please.');

  await Promise.all([toast(anna).click(), ben.getByTestId('comment-send').click()]);
  await focused(anna, 'comment').getByText('Brass, please.').waitFor();
  await screenshotThemes(anna, 'comments-row');

  await ben.getByLabel('Edit comment').click();
  await focused(ben, 'comment-input').fill('Steel.');
  await ben.keyboard.press('Control+Enter');
  await shows(anna, question, 'Steel.');
  await focused(ben, 'comment').getByLabel('Delete comment').click();
  await shows(anna, question);
  await focused(ben, 'add-comment').press('Control+z');
  await shows(anna, question, 'Steel.');
  await ben.keyboard.press('Control+z');
  await shows(anna, question, 'Brass, please.');
  for (const opened of windows) await close(opened);
});

// @tier full
test('a quoted draft survives a refusal, a rename and a reload', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  let isRefusing = true;
  await page.routeWebSocket(/./, (socket) => {
    const member = socket.connectToServer();
    socket.onMessage((sent) =>
      member.send(isRefusing && typeof sent === 'string' ? sent.replace('"mentions":[]', '"mentions":0') : sent),
    );
  });
  await goTo(page, '#/keys/Notes/Monday');
  await page.reload();
  await page.locator('.cm-content').getByText('Order by Friday').waitFor();
  await page.getByTestId('add-comment').waitFor();
  // A busy browser reports a selection only after the palette has opened.
  await page.evaluate(() => addEventListener('selectionchange', (event) => event.stopPropagation(), true));
  await page.locator('.cm-content').press('Control+Home');
  await page.keyboard.press('Shift+End');
  await runCommand(page, 'Add comment');
  await focused(page, 'comment-input').waitFor();
  assert.deepEqual(await page.getByRole('blockquote').allTextContents(), ['Order by Friday']);
  await focused(page, 'comment-input').fill('x'.repeat(10_001));
  await page.getByText('Comments are limited to 10,000 characters. This one has 10,001.').waitFor();
  assert.ok(await page.getByTestId('comment-send').isDisabled());
  await page.getByTestId('comment-input').fill('Thursday is safer.');
  await page.getByTestId('comment-send').click();
  await page.getByText('Couldn’t send your comment').waitFor();
  isRefusing = false;

  await send('POST', '/v1/move', { from: { bucket: 'Notes', key: 'Monday' }, to: { bucket: 'Notes', key: 'Week' } });
  await page.waitForURL(/Week$/);
  await page.getByTestId('title').click();
  await page.getByTestId('title-edit').fill('Orders');
  await page.keyboard.press('Enter');
  await page.waitForURL(/Orders/);
  await page.reload();
  await page.getByTestId('comment-send').click();
  await shows(page, 'Thursday is safer.');
  assert.equal(await page.getByTestId('comment').getByRole('blockquote').textContent(), 'Order by Friday');

  await page.getByTestId('nav-activity').click();
  await soon(async () => assert.equal((await stage.member().ask('GET', '/v1/search?q=safer')).json().hits.length, 1));
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('safer');
  await page.getByText('Comment: Thursday is safer.').click();
  await focused(page, 'comment').waitFor();
  assert.equal(await page.getByTestId('comment-input').count(), 0);
  await screenshot(page, 'comments-note');
  await assertUsable(page, 'the comments of a note');
  await close(opened);
});

test('a passage is marked until its thread is resolved, and an unsent reply reopens it', TIMEOUT, async () => {
  const windows = [
    await stage.open('#/keys/Notes/Recipe'),
    await stage.open('#/keys/Notes/Recipe', stage.member(1)),
  ] as const;
  const [{ page: anna }, { page: ben }] = windows;
  const marks = (page: Page, text: string) =>
    soon(async () => assert.equal((await page.locator('.cm-quoted').allTextContents()).join(''), text));
  await anna.getByTestId('add-comment').waitFor();
  await anna.getByTestId('editor-text').press('Control+Home');
  await anna.keyboard.press('Shift+End');
  await anna.keyboard.press('Control+Shift+M');
  await focused(anna, 'comment-input').fill('Too hot?');
  await anna.keyboard.press('Control+Enter');
  await marks(ben, 'Heat to 55 °C as planned');

  await ben.getByText('55 °C', { exact: true }).click();
  await ben.getByTestId('reply').click();
  await focused(ben, 'comment-input').fill('No.');
  await anna.getByTestId('editor-text').press('Control+Home');
  await anna.keyboard.insertText('Then: ');
  await ben.getByTestId('editor-text').getByText('Then:').waitFor();
  await marks(ben, 'Heat to 55 °C as planned');
  await anna.keyboard.press('Alt+Enter');
  await focused(anna, 'editor-text').waitFor({ state: 'detached' });
  await anna.keyboard.press('Enter');
  await focused(anna, 'editor-text').waitFor();

  await anna.getByRole('button', { name: 'Resolve', exact: true }).click();
  await shows(anna);
  await ben.getByText('Resolved by Anna Berg').waitFor();
  await marks(ben, '');
  await focused(ben, 'comment-input').press('Control+Enter');
  await shows(anna, 'Too hot?', 'No.');
  await marks(anna, 'Heat to 55 °C as planned');
  await screenshotThemes(anna, 'comments-thread');
  await assertUsable(anna, 'a thread and its passage');

  await anna.getByRole('button', { name: 'Resolve', exact: true }).click();
  await ben.getByRole('button', { name: 'Show resolved' }).click();
  await shows(ben, 'Too hot?', 'No.');
  assert.equal((await ben.getByTestId('toggle-comments').textContent())?.trim(), 'Comments');
  await focused(anna, 'add-comment').press('Control+z');
  await ben.getByText('Comments · 2').waitFor();
  for (const opened of windows) await close(opened);
});

// @tier full
test('a comment marks its own Friday, and no other once that has changed', TIMEOUT, async () => {
  const windows = [
    await stage.open('#/keys/Notes/Dates'),
    await stage.open('#/keys/Notes/Dates', stage.member(1)),
  ] as const;
  const [{ page: anna }, { page: ben }] = windows;
  const marksIn = (page: Page, ...lines: string[]) =>
    soon(async () => assert.deepEqual(await page.locator('.cm-line:has(.cm-quoted)').allTextContents(), lines));
  const selectFriday = async (): Promise<void> => {
    await anna.getByTestId('editor-text').press('Control+End');
    for (const _ of 'Friday') await anna.keyboard.press('Shift+ArrowLeft');
  };
  await anna.getByTestId('editor-text').getByText('Deliver on Friday').waitFor();
  await anna.getByTestId('add-comment').waitFor();
  await selectFriday();
  await anna.keyboard.press('Control+Shift+M');
  await focused(anna, 'comment-input').fill('Too late?');
  await anna.keyboard.press('Control+Enter');
  await shows(anna, 'Too late?');
  await marksIn(ben, 'Deliver on Friday');
  await screenshot(ben, 'comments-own-passage');

  await selectFriday();
  await anna.keyboard.insertText('noon');
  await soon(async () => assert.match((await stage.member(1).ask('GET', pathOf('Notes', 'Dates'))).text, /noon$/));
  // All quotes are searched together, so this one's mark shows that the search has run.
  await send('POST', `${pathOf('Notes', 'Dates')}/comments`, { text: 'Yes', quote: 'noon' });
  await ben.reload();
  await marksIn(ben, 'Deliver on noon');

  // A quote that precedes its text is stored without a context, like one of 0.10.
  await send('POST', `${pathOf('Notes', 'Dates')}/comments`, { text: 'Who?', quote: 'Cleo' });
  await anna.getByTestId('editor-text').press('Control+Home');
  await anna.keyboard.insertText('Cleo: ');
  await soon(async () => assert.match((await stage.member(1).ask('GET', pathOf('Notes', 'Dates'))).text, /^Cleo/));
  await ben.reload();
  await marksIn(ben, 'Cleo: Pay on Friday', 'Deliver on noon');
  for (const opened of windows) await close(opened);
});

test('a phone comments on a file, and a reader reads it', TIMEOUT, async () => {
  const desk = await stage.open('#/team');
  await desk.page.getByTestId('use-phone').click();
  await desk.page.getByTestId('show-phone-code').click();
  const context = await newContext(stage.browser, {
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  });
  const phone = await context.newPage();
  await phone.goto(await desk.page.getByTestId('phone-address').inputValue());
  await phone.getByTestId('nav-keys').waitFor();
  await goTo(phone, '#/keys/Notes/Plan.bin');
  await phone.getByTestId('save-file').waitFor();
  await phone.getByTestId('add-comment').tap();
  await focused(phone, 'comment-input').fill('For');
  await phone.getByRole('button', { name: 'Mention someone' }).tap();
  await phone.getByRole('option', { name: 'Ben Ito' }).tap();
  await phone.getByTestId('comment-send').tap();
  await shows(phone, 'For @Ben Ito');
  await phone.getByTestId('add-comment').tap();
  await screenshot(phone, 'comments-phone');
  await context.close();
  await close(desk);

  await send('PUT', '/v1/access', { enabled: true });
  const { memberId } = (await stage.member(1).ask('GET', '/v1/status')).json();
  await send('PUT', `/v1/members/${memberId}/access`, { access: 'reader' });
  const reader = await stage.open('#/keys/Notes/Plan.bin', stage.member(1));
  const { page } = reader;
  await page.getByTestId('read-only-mark').waitFor();
  await page.getByTestId('nav-unread-count').waitFor();
  await screenshot(page, 'comments-folded');
  await page.getByTestId('toggle-comments').click();
  await shows(page, 'For @Ben Ito');
  assert.equal(await page.getByTestId('comments').getByRole('button').count(), 1);
  await page.getByTestId('nav-unread-count').waitFor({ state: 'detached' });
  await close(reader);
});
