// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests fully replicated folders: their content can be read and edited while all other devices are offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(3, async () => {
  const json = { 'content-type': 'application/json' };
  const set = await stage.member().ask('PUT', '/v1/buckets/stock', { headers: json, body: '{"n":2}' });
  assert.equal(set.status, 200, set.text);
  await writeToAll(stage.member(), '/v1/buckets/stock/keys/Lamp', { headers: json, body: '{"count":3}' });
});

const copiesOf = async (bucket: string): Promise<readonly unknown[]> =>
  Promise.all(stage.members.map(async (member) => (await member.ask('GET', `/v1/buckets/${bucket}`)).json().n));

test('a team is asked once whether to keep everything on every device', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('status-hint').click();
  const question = page.getByTestId('everywhere');
  await question.filter({ hasText: 'Keep everything on every device (11 B)?' }).waitFor();
  await screenshotThemes(page, 'everywhere');
  await assertAccessible(page, 'the offer to store folders on every device');
  await page.getByTestId('everywhere-yes').click();
  await question.waitFor({ state: 'detached' });
  await soon(async () => assert.deepEqual(await copiesOf('stock'), ['all', 'all', 'all']));
  await close(opened);
});

test('a note edited offline reaches the other devices later', TIMEOUT, async () => {
  const first = await stage.open('#/keys/trips/Berlin.md');
  await first.page.getByTestId('editor-text').click();
  await first.page.keyboard.type('Tickets');
  await first.page.getByTestId('saved-state').filter({ hasText: 'On 3 devices' }).waitFor();
  await soon(async () => assert.deepEqual(await copiesOf('trips'), ['all', 'all', 'all']));
  await close(first);
  for (const other of stage.members.slice(1)) await other.kill();

  const alone = await stage.open('#/keys/trips');
  const { page } = alone;
  await page.getByTestId('key-list').getByText('Berlin').click();
  await page.getByTestId('editor-text').getByText('Tickets').click();
  await page.keyboard.press('End');
  await page.keyboard.type(', hotel');
  await page.locator('[data-testid=saved-state][data-state=here]').waitFor();
  await page.locator('[data-testid=status-footer][data-safety=here-only]').click();
  await page
    .getByTestId('may-have-newer')
    .filter({ hasText: 'Office and Workshop aren’t connected and may have newer changes.' })
    .waitFor();
  assert.doesNotMatch(
    await page.getByRole('main').innerText(),
    /away|newer/,
    'the note must not repeat the offline warning',
  );
  await screenshotThemes(page, 'away');
  await assertAccessible(page, 'a folder with offline peers');
  await stage.startAgain(1);
  await soon(
    async () =>
      assert.equal((await stage.member(1).ask('GET', '/v1/buckets/trips/keys/Berlin.md')).text, 'Tickets, hotel'),
    SLOW,
  );
  await close(alone);
});
