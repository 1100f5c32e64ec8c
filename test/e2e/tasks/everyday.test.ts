// @tier ci
// @needs browser
/** Carries attachments with text, drags bookings and prints totals in Chromium, in a team of three with one off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const PHOTO =
  '<svg xmlns="http://www.w3.org/2000/svg" width="200" height="120"><circle cx="99" cy="60" r="50" fill="teal"/></svg>';
const TEXT = 'The joint:\n\n![Joint](Joint.svg)\n\nSee [the plan](Plan%20~0123456789ab.pdf) and [[Glue#Use]].';

const stage = setStage(3, async () => void (await stage.member(2).stop()));

async function put(path: string, body: string, type = 'text/markdown'): Promise<void> {
  const options = { headers: { 'content-type': type }, body };
  const answer = await stage.member().ask('PUT', `/v1/buckets/${path}?w=any`, options);
  assert.ok(answer.status < 300, answer.text);
}

const read = (path: string) => stage.member(1).ask('GET', `/v1/buckets/${path}`);

async function remove(path: string): Promise<void> {
  const { context } = (
    await stage.member().ask('GET', `/v1/buckets/${path}`, { headers: { accept: 'application/json' } })
  ).json();
  const answer = await stage
    .member()
    .ask('DELETE', `/v1/buckets/${path}`, { headers: { 'x-causal-context': context } });
  assert.equal(answer.status, 200, answer.text);
}

/** Sends a clipboard or drag event to the editor, and returns its data afterwards. */
function transfer(editor: Locator, type: string, entries: Record<string, string> = {}) {
  return editor.evaluate(
    (element, sent) => {
      const data = new DataTransfer();
      for (const [name, text] of Object.entries(sent.entries)) data.setData(name, text);
      const { x, y } = element.getBoundingClientRect();
      const init = { bubbles: true, cancelable: true, clientX: x + 5, clientY: y + 5 };
      element.dispatchEvent(
        sent.type.startsWith('dr')
          ? new DragEvent(sent.type, { ...init, dataTransfer: data })
          : new ClipboardEvent(sent.type, { ...init, clipboardData: data }),
      );
      return Object.fromEntries(data.types.map((name) => [name, data.getData(name)]));
    },
    { type, entries },
  );
}

test('pictures and files come along with cut, copied and dragged text', TIMEOUT, async () => {
  await put('Shop/keys/Joint.svg', PHOTO, 'image/svg+xml');
  await put('Shop/keys/Plan%20~0123456789ab.pdf', 'the plan', 'application/pdf');
  await put('Shop/keys/Glue.md', 'Hide glue');
  await put('Shop/keys/Bench.md', TEXT);
  for (const key of ['Offer.md', 'Foreign.md']) await put(`Office/keys/${key}`, '');
  await put('Jobs/keys/Chair', '{"Price":1}', 'application/json');
  const opened = await stage.open('#/keys/Shop/Bench.md');
  const { page } = opened;
  const editor = page.getByTestId('editor-text');
  const open = async (hash: string, label: string): Promise<void> => {
    await goTo(page, hash);
    await editor.and(page.getByLabel(label)).click();
  };
  const shown = (text: Locator) => text.locator('.note-picture img').first().waitFor();
  await shown(editor);
  await editor.press('ControlOrMeta+a');
  const copied = await transfer(editor, 'copy');
  assert.match(copied['text/html'] ?? '', /<img [^>]*src="data:image\/png;base64,/);
  const dragged = await transfer(editor, 'dragstart');
  await transfer(editor, 'dragend');
  await editor.press('ControlOrMeta+x');
  await soon(async () => assert.equal((await read('Shop/keys/Bench.md')).text, ''));
  await open('#/keys/Office/Offer.md', 'Offer');
  await remove('Shop/keys/Bench.md');

  await page.keyboard.press('ControlOrMeta+v');
  await shown(editor);
  await screenshotThemes(page, 'everyday-pasted');
  const carried = /^The joint:\n\n!\[Joint]\((Joint.+)\)\n\nSee \[the plan]\((Plan.+)\) and \[\[\/Shop\/Glue#Use]]\.$/;
  const assertCarried = async (bucket: string, text: string): Promise<void> => {
    const [, photo, plan] = carried.exec(text) ?? assert.fail(text);
    assert.equal((await read(`${bucket}/keys/${photo}`)).text, PHOTO);
    assert.equal((await read(`${bucket}/keys/${plan}`)).text, 'the plan');
  };
  await soon(async () => assertCarried('Office', (await read('Office/keys/Offer.md')).text));
  await page.keyboard.press('ControlOrMeta+z');
  await soon(async () => assert.equal((await read('Office/keys/Offer.md')).text, ''));

  // Another team's keys mean nothing here, so only the pictures in the HTML arrive.
  await open('#/keys/Office/Foreign.md', 'Foreign');
  const origin = JSON.stringify({ teamId: 'other', bucket: 'Shop', key: 'Bench.md' });
  await transfer(editor, 'paste', { ...copied, 'application/x-ringleaf-origin': origin });
  await shown(editor);
  await soon(async () =>
    assert.match((await read('Office/keys/Foreign.md')).text, /\(Picture.+\.png\)\s+See the plan/),
  );

  await put('Shop/keys/Parts.md', 'Parts\n\n| Photo |\n| --- |\n| ![[Joint.svg]] |\n');
  await goTo(page, '#/keys/Shop/Parts.md');
  const cell = editor.locator('td textarea');
  await cell.focus();
  for (const key of ['a', 'x']) await page.keyboard.press(`ControlOrMeta+${key}`);
  await soon(async () => assert.doesNotMatch((await read('Shop/keys/Parts.md')).text, /Joint/));
  await open('#/keys/Office/Offer.md', 'Offer');
  await page.keyboard.press('ControlOrMeta+v');
  await shown(editor);

  await goTo(page, '#/keys/Jobs/Chair');
  const body = page.getByTestId('page-text');
  await transfer(body, 'drop', dragged);
  await shown(body);
  await soon(async () => {
    const texts = Object.values((await read('Jobs/keys/Chair')).json());
    await assertCarried('Jobs', String(texts.find((value) => typeof value === 'string')));
  });
  await close(opened);
});

async function centreOf(target: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await target.boundingBox()) ?? assert.fail();
  return { x: x + width / 2, y: y + height / 2 };
}

async function drag(page: Page, from: Locator, to: Locator, name: string): Promise<void> {
  await from.hover();
  const { x, y } = await centreOf(to);
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 3 });
  await to.and(page.locator('[data-marked]')).waitFor();
  await screenshotThemes(page, name);
  await page.mouse.up();
}

test('a drag across hours books them, and a drag of the end resizes the booking', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await page.clock.setFixedTime(new Date(2027, 3, 13, 12));
  for (const id of ['nav-new', 'new-choice-bookings', 'new-folder-make']) await page.getByTestId(id).click();
  await page.keyboard.type('Planer');
  await page.keyboard.press('Enter');
  await page.getByTestId('view-tab').getByText('Calendar').click();
  const place = (at: string): Locator => page.locator(`[data-place="2027-04-${at}"]`);
  const card = page.getByTestId('card').filter({ hasText: 'Oak' });
  await drag(page, place('14T11:00'), place('14T09:30'), 'everyday-booking');
  await page.getByTestId('new-row-title').fill('Oak');
  await page.keyboard.press('Enter');
  const key = encodeURIComponent((await card.getAttribute('data-card')) ?? '');
  const assertEnd = (end: string) =>
    soon(async () => {
      const { Start, End } = (await read(`Bookings/keys/${key}`)).json();
      assert.deepEqual([Start, End], ['2027-04-14T09:30', `2027-04-${end}`]);
    });
  await assertEnd('14T11:30');
  await page.keyboard.press('ControlOrMeta+z');
  await card.waitFor({ state: 'detached' });
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await assertEnd('14T11:30');
  const handle = card.getByTestId('card-end');
  await drag(page, handle, place('14T12:30'), 'everyday-resizing');
  await assertEnd('14T13:00');
  await page.keyboard.press('ControlOrMeta+z');
  await assertEnd('14T11:30');
  await card.press('Shift+ArrowUp');
  await assertEnd('14T11:00');
  await assertAccessible(page, 'a week');

  // A finger rests first, because a swipe scrolls.
  const touches = await page.context().newCDPSession(page);
  await touches.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [await centreOf(handle)] });
  await page.getByTestId('card-dragged').waitFor();
  await touches.send('Input.dispatchTouchEvent', {
    type: 'touchMove',
    touchPoints: [await centreOf(place('14T12:00'))],
  });
  await place('14T12:00').and(page.locator('[data-marked]')).waitFor();
  await touches.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await assertEnd('14T12:30');

  await page.getByLabel('Calendar view').selectOption({ label: 'Month' });
  await drag(page, handle, place('16'), 'everyday-month');
  await assertEnd('16T12:30');
  await drag(page, place('20'), place('22'), 'everyday-days');
  assert.equal(await page.getByTestId('booking-dialog').getByLabel('End', { exact: true }).inputValue(), '2027-04-22');
  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByTestId('agenda-day').first().waitFor();
  await card.first().press('Shift+ArrowLeft');
  await assertEnd('15T12:30');
  await screenshot(page, 'everyday-phone');
  await close(opened);
});

// @tier full
test('a table without groups prints the total of its filtered rows', TIMEOUT, async () => {
  for (const [key, Count] of Object.entries({ 'Oak%20board': 3, 'Oak%20dowel': 40, Glue: 500 }))
    await put(`Stock/keys/${key}`, JSON.stringify({ Count }), 'application/json');
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  await page.getByTestId('show-table').or(page.getByTestId('record-table')).waitFor();
  if (await page.getByTestId('show-table').isVisible()) await page.getByTestId('show-table').click();
  await page.getByTestId('table-filter').fill('oak');
  await page.getByTestId('total').getByText('43', { exact: true }).waitFor();
  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  assert.deepEqual(await page.locator('[data-print-sheet] tbody th').allTextContents(), ['Total (2)', '43']);
  await page.emulateMedia({ media: 'print' });
  await screenshot(page, 'everyday-printed');
  await close(opened);
});
