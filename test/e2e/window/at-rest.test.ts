// @tier ci
// @needs browser
/** Tests what the window costs while nobody uses it. It counts objects, animations and calls, and times nothing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { CDPSession, Page } from 'playwright-core';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { close, newContext, settled } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { noteText, rowText, saveOver, seedOffice, TOUR } from '../harness/tour.ts';

const ROUNDS_MAX = 8;
/** A running poll changes the count by dozens of objects. A leaked table has thousands. */
const OBJECTS_NOISE = 50;

const stage = setStage(1, () => seedOffice(stage.member(), 3));

/** Counts what survives a garbage collection. */
async function countLive(devtools: CDPSession): Promise<Record<'objects' | 'nodes' | 'listeners', number>> {
  const objectGroup = 'count';
  await devtools.send('HeapProfiler.collectGarbage');
  const prototype = await devtools.send('Runtime.evaluate', { expression: 'Object.prototype', objectGroup });
  const { objects } = await devtools.send('Runtime.queryObjects', {
    prototypeObjectId: prototype.result.objectId ?? '',
    objectGroup,
  });
  await devtools.send('Runtime.releaseObjectGroup', { objectGroup });
  const { nodes, jsEventListeners } = await devtools.send('Memory.getDOMCounters');
  // The description reads `Array(123)`.
  return { objects: Number(objects.description?.match(/\d+/)?.[0]), nodes, listeners: jsEventListeners };
}

function endlessAnimations(page: Page): Promise<readonly string[]> {
  return page.evaluate(() =>
    document
      .getAnimations()
      .filter(({ effect }) => effect?.getComputedTiming().endTime === Infinity)
      .map((animation) => (animation instanceof CSSAnimation ? animation.animationName : animation.id)),
  );
}

test('closed screens are collected, and nothing animates at rest', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page, context } = opened;
  const devtools = await context.newCDPSession(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  for (const [name, visit] of Object.entries(TOUR)) {
    await visit(page);
    await soon(async () => assert.deepEqual({ [name]: await endlessAnimations(page) }, { [name]: [] }));
  }
  await settled(page);
  let before = await countLive(devtools);
  // Caches fill during the first rounds, but a leak grows in every round.
  for (let round = 1; ; round += 1) {
    for (const visit of Object.values(TOUR)) await visit(page);
    await settled(page);
    const after = await countLive(devtools);
    const hasGrown =
      after.nodes > before.nodes ||
      after.listeners > before.listeners ||
      after.objects > before.objects + OBJECTS_NOISE;
    if (!hasGrown) break;
    assert.ok(round < ROUNDS_MAX, `every round keeps memory: ${JSON.stringify({ before, after })}`);
    before = after;
  }
  await devtools.detach();
  await close(opened);
});

test('the cursor stays visible at rest, and blinks again on input', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await TOUR.note(page);
  const cursor = page.locator('.cm-cursorLayer');
  const state = () => cursor.evaluate((layer) => [layer.getAnimations().length, getComputedStyle(layer).opacity]);
  await soon(async () => {
    await cursor.evaluate((layer) => layer.getAnimations().forEach((animation) => animation.finish()));
    assert.deepEqual(await state(), [0, '1']);
  });
  await soon(async () => {
    await page.keyboard.press('s');
    assert.equal((await state())[0], 1);
  });
  await close(opened);
});

/** A headless page is always visible. */
function setHidden(page: Page, isHidden: boolean): Promise<void> {
  return page.evaluate((value) => {
    Object.defineProperty(document, 'hidden', { value, configurable: true });
    document.dispatchEvent(new Event('visibilitychange'));
  }, isHidden);
}

test('a hidden window makes no calls for the saves of others, and catches up when shown', TIMEOUT, async () => {
  const member = stage.member();
  const context = await newContext(stage.browser);
  const page = await context.newPage();
  const calls: string[] = [];
  let puts = 0;
  page.on('websocket', (socket) => {
    socket.on('framesent', ({ payload }) => calls.push((JSON.parse(String(payload)) as { call: string }).call));
    socket.on('framereceived', ({ payload }) => (puts += Number(payload.includes('"event":{"type":"put"'))));
  });
  await page.clock.install();
  for (const [hash, bucket, key, textOf, testid] of [
    ['#/keys/Parts?view=', 'Parts', 'Part 2', rowText, 'record'],
    ['#/keys/Notes/Note%202', 'Notes', 'Note 2', noteText, 'editor-text'],
  ] as const) {
    await page.goto(`${member.url}/?token=${member.token}${hash}`);
    await page.getByTestId(testid).getByText('Shelf').first().waitFor();
    await setHidden(page, true);
    let place = '';
    // The screen may still be loading during the first attempts.
    await soon(async () => {
      const before = puts;
      place = `Attic ${puts}`;
      calls.length = 0;
      await saveOver(member, bucket, key, textOf(place));
      await soon(async () => assert.ok(puts > before));
      await page.clock.fastForward(30_000);
      assert.deepEqual(calls, []);
    });
    await setHidden(page, false);
    await page.getByTestId(testid).getByText(place).waitFor();
  }
  await context.close();
});

test('a hidden window with an unsaved cell follows the saves of others, and keeps both', TIMEOUT, async () => {
  const { page, context } = await stage.open();
  await TOUR.table(page);
  await page.keyboard.type('Cellar');
  await setHidden(page, true);
  await saveOver(stage.member(), 'Parts', 'Part 0', rowText('Shelf').replace('Open', 'Done'));
  await page.getByTestId('record').getByText('Done').waitFor();
  await page.keyboard.press('Enter');
  await soon(async () => {
    const { Place, Status } = (await stage.member().ask('GET', pathOf('Parts', 'Part 0'))).json();
    assert.deepEqual([Place, Status], ['Cellar', 'Done']);
  });
  await context.close();
});

// This test is the last, because the team stays larger.
test('a bucket that only another member stores appears, after one listing', TIMEOUT, async () => {
  const member = stage.member();
  await member.ask('PUT', '/v1/buckets/Sensors', { body: '{"n":1}' });
  const other = await stage.start('m2', ['--join', (await member.ask('POST', '/v1/invites')).json().invite]);
  let path = '';
  let attempts = 0;
  await soon(async () => {
    path = pathOf('Sensors', `Reading ${(attempts += 1)}`);
    for (const one of [member, other])
      assert.deepEqual((await one.ask('GET', `${path}/placement`)).json().primaries, [other.memberId]);
    assert.equal((await member.ask('GET', '/v1/buckets')).json().partial, undefined);
  }, SLOW);
  const context = await newContext(stage.browser);
  const page = await context.newPage();
  const calls: string[] = [];
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => calls.push((JSON.parse(String(payload)) as { call: string }).call)),
  );
  const count = (call: string): number => calls.filter((one) => one === call).length;
  const pollAgain = async (): Promise<void> => {
    const before = count('madeFolders');
    await soon(async () => {
      await page.clock.fastForward(5_000);
      assert.ok(count('madeFolders') >= before + 3);
    });
  };
  await page.clock.install();
  await page.goto(`${member.url}/?token=${member.token}#/home`);
  const folders = page.getByTestId('buckets');
  await folders.getByText('Parts').waitFor();
  await pollAgain();
  const listings = count('buckets');
  await writeToAll(other, path, { body: '21' });
  await folders.getByText('Sensors').waitFor();
  await pollAgain();
  assert.equal(count('buckets'), listings + 1);
  await context.close();
});
