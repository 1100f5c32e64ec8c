// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser, namespaces
/**
 * Tests the path from first start to a shared note on two computers, using only mouse and keyboard. Each computer is a
 * network namespace with its own member and browser.
 */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, goTo, type OpenWindow } from '../harness/browser.ts';
import { Computers } from '../harness/computers.ts';
import { captureFailedTests } from '../harness/failures.ts';
import { soon } from '../harness/polling.ts';
import { screenshotThemes } from '../harness/story.ts';

const NOTE = 'Bins go out on Monday.';

let computers: Computers;
let [anna, ben]: OpenWindow[] = [];

captureFailedTests();

before(async () => {
  computers = await Computers.create(['anna', 'ben']);
  [anna, ben] = await Promise.all([sitAt('anna', 'Front desk'), sitAt('ben', 'Workshop')]);
}, TIMEOUT);
after(() => computers?.destroy());

/** Starts a member without a team in the given namespace and opens its window. */
async function sitAt(seat: string, name: string): Promise<OpenWindow> {
  const opened = await computers.start(seat, ['--name', name]);
  await opened.page.getByTestId('welcome').waitFor();
  return opened;
}

/** Observes the state in which a button first appears. */
function watchButton(page: Page, testid: string) {
  return page.evaluateHandle((id) => {
    const appearsDisabled = new Promise<boolean>((resolve) => {
      new MutationObserver(() => {
        const button = document.querySelector<HTMLButtonElement>(`[data-testid=${id}]`);
        if (button !== null) resolve(button.disabled);
      }).observe(document.body, { childList: true, subtree: true });
    });
    return { appearsDisabled };
  }, testid);
}

test('two new computers share a note after eight clicks', TIMEOUT, async (t) => {
  const [here, there] = [anna, ben].map((opened) => (opened ?? assert.fail('no window')).page) as [Page, Page];
  let clicks = 0;
  const click = async (target: Locator): Promise<void> => {
    await target.click();
    clicks += 1;
  };
  let lookedMs = 0;
  /** Screenshots and axe checks are excluded from the measured time. */
  const look = async (page: Page, name: string): Promise<void> => {
    const fromMs = performance.now();
    await screenshotThemes(page, name);
    await assertAccessible(page, name);
    lookedMs += performance.now() - fromMs;
  };
  await there.getByTestId('near-you').waitFor();
  await look(there, 'near-nobody');
  const beganMs = performance.now();
  lookedMs = 0;

  await here.locator('[data-testid=team-name]:focus').waitFor();
  await here.keyboard.type('Orchard');
  await here.keyboard.press('Tab');
  await here.keyboard.type('Anna Berg');
  await here.keyboard.press('Enter');
  await click(here.getByTestId('new-key'));
  await here.getByTestId('new-page').locator('textarea:focus').waitFor();
  await here.keyboard.type('Bins');
  await here.keyboard.press('Enter');
  await here.locator('[data-testid=editor-text]:focus-within').waitFor();
  await here.keyboard.type(NOTE);
  await click(here.getByTestId('nav-invite'));
  await here.getByTestId('create-invite').press('Enter');
  const link = await here.getByTestId('invite-link').inputValue();
  await here.getByTestId('invite-nearby').press('Enter');
  await here.getByTestId('invite-dialog').locator('[data-testid=let-in-stop]:focus').press('Enter');
  assert.equal(await here.getByTestId('invite-link').inputValue(), link, 'the link outlasts pairing');
  const nearby = (await here.getByTestId('invite-nearby').boundingBox())!;
  await click(here.getByTestId('invite-nearby'));
  await here.getByTestId('let-in-stop').waitFor();
  assert.equal(await here.getByTestId('own-words').count(), 0);
  await look(here, 'let-in-open');

  await there.getByTestId('neighbour').filter({ hasText: 'Orchard' }).filter({ hasText: 'Anna Berg' }).waitFor();
  await there.getByTestId('near-you').getByTestId('welcome-person').waitFor();
  assert.equal(await there.getByLabel('Your name').count(), 1, 'expected a single name field');
  await look(there, 'near-you');
  const confirmations = [await watchButton(here, 'let-in-yes'), await watchButton(there, 'same-words')];
  await click(there.getByTestId('ask-neighbour'));
  await here.getByTestId('let-in-words').waitFor();
  for (const button of confirmations)
    assert.equal(await button.evaluate(({ appearsDisabled }) => appearsDisabled), true);
  const yes = (await here.getByTestId('let-in-yes').boundingBox())!;
  assert.ok(yes.x >= nearby.x + nearby.width, 'the confirmation is not under the pointer');
  const words = (page: Page, testid: string) => page.getByTestId(testid).locator('li').allInnerTexts();
  await soon(async () => {
    const shown = await words(here, 'let-in-words');
    assert.equal(shown.length, 6);
    assert.deepEqual(await words(there, 'asked-words'), shown);
  });
  await look(here, 'let-in-words');
  await assertUsable(here, 'the words of a nearby device');
  await look(there, 'asked-words');
  await click(there.getByTestId('same-words'));
  await click(here.getByTestId('let-in-yes'));
  await click(there.getByTestId('newcomer-done'));
  await click(there.getByTestId('key-row').filter({ hasText: 'Bins' }));
  await there.getByTestId('editor-text').filter({ hasText: NOTE }).waitFor();
  t.diagnostic(`${clicks} clicks, ${((performance.now() - beganMs - lookedMs) / 1_000).toFixed(1)} s`);
  assert.equal(clicks, 8);
  await here.getByTestId('invite-used').getByText('Workshop joined').waitFor();
  await here.getByTestId('invite-another').click();
  await here.getByTestId('invite-dialog').getByTestId('let-in-stop').click();
  await here.getByTestId('invitation').waitFor();
  assert.equal(await here.getByTestId('invite-link').count(), 0, 'the link is not offered for somebody else');
  await here.getByTestId('invite-nearby').click();
  await here.getByTestId('invite-dialog').getByTestId('let-in-stop').waitFor();
  await here.keyboard.press('Escape');
  await goTo(here, '#/team');
  await here.getByTestId('member').filter({ hasText: 'Workshop' }).waitFor();
  await look(here, 'let-in-on-team');
  await here.getByTestId('let-in-stop').click();
  await here.getByTestId('let-in').waitFor({ state: 'detached' });
  for (const opened of [anna, ben]) if (opened !== undefined) await close(opened);
});
