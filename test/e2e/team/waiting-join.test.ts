// @tier full
// @needs browser
/** A team of two replaces a dead computer. The new one is usable while its join waits. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const noteOf = (page: Page, hasText: RegExp) => page.getByTestId('awaited-devices').filter({ hasText });

/** Opens a note from the list and edits it, and then creates the note `day`. */
async function work(page: Page, member: RunningMember, day: string): Promise<void> {
  const typeInto = async (key: string): Promise<void> => {
    await page.getByTestId('editor-text').click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type(` Checked on ${day}.`);
    await soon(async () =>
      assert.match((await member.ask('GET', `${pathOf('Notes', key)}?r=1`)).text, RegExp(`on ${day}\\.`)),
    );
  };
  await page.getByTestId('key-rows').getByText('Plan', { exact: true }).click();
  await page.getByTestId('editor-text').getByText('Buy seals.').waitFor();
  await typeInto('Plan.md');
  await page.getByTestId('new-key').first().click();
  await page.getByTestId('new-choice-note').click();
  await page.getByTestId('new-key-name').fill(`${day}.md`);
  await page.getByTestId('new-key-submit').click();
  await page.getByTestId('editor-text').filter({ hasNotText: 'Buy seals.' }).waitFor();
  await typeInto(`${day}.md`);
  await page.getByTestId('key-rows').getByText(day, { exact: true }).waitFor();
}

test('a waiting join lets people work, and a removal ends it', TIMEOUT, async () => {
  const [desk, dead] = [stage.member(0), stage.member(1)];
  await desk.ask('PUT', '/v1/buckets/Notes', { body: '{"n":"all"}' });
  await desk.ask('PUT', pathOf('Notes', 'Plan.md'), {
    headers: { 'content-type': 'text/markdown' },
    body: 'Buy seals.',
  });
  await desk.ask('PUT', '/v1/buckets/Stock', { body: '{"n":"all"}' });
  await desk.ask('PUT', '/v1/buckets/Stock/columns', {
    body: '{"columns":[{"field":"n","label":"N","kind":"number"}]}',
  });
  await desk.ask('PUT', pathOf('Stock', 'Bell'), { headers: { 'content-type': 'application/json' }, body: '{"n":1}' });
  await dead.kill();
  let joiner = await stage.start('Laptop', ['--join', (await desk.ask('POST', '/v1/invites')).json().invite]);
  const monday = await stage.open('#/keys/Notes', joiner);
  await work(monday.page, joiner, 'Monday');
  await noteOf(monday.page, /keep working.*when Workshop is back.*lost or broken, remove it/).waitFor(SLOW);
  await screenshotThemes(monday.page, 'waiting-join');
  await assertAccessible(monday.page, 'a waiting join');
  await monday.page.setViewportSize({ width: 390, height: 844 });
  await screenshot(monday.page, 'waiting-join-390');
  await close(monday);

  for (const member of [joiner, desk]) await member.stop();
  joiner = await stage.start('Laptop');
  const tuesday = await stage.open('#/keys/Notes', joiner);
  const { page } = tuesday;
  await work(page, joiner, 'Tuesday');
  await noteOf(page, /Workshop/).waitFor(SLOW);
  await screenshotThemes(page, 'waiting-join-alone');
  await assertAccessible(page, 'a waiting join, alone');
  await goTo(page, '#/keys/Stock');
  await page.getByTestId('new-record-name').fill('Pump');
  await page.getByTestId('new-record-name').press('Enter');
  await soon(async () => assert.equal((await joiner.ask('GET', `${pathOf('Stock', 'Pump')}?r=1`)).status, 200));

  await stage.startAgain(0, ['--peer', joiner.listen[0]!]);
  await goTo(page, '#/team');
  await noteOf(page, /when Workshop is back.*remove it/).waitFor(SLOW);
  await page.locator(`[data-member="${dead.memberId}"]`).getByTestId('remove-member').click();
  await page.getByTestId('confirm-departure').click();
  await page.getByTestId('awaited-devices').waitFor({ state: 'detached', ...SLOW });
  await soon(async () => assert.equal((await joiner.ask('GET', '/v1/status')).json().membership.status, 'up'), SLOW);
  await close(tuesday);
});
