// @tier full: screens beyond daily work
// @needs browser
/** The window and the command line report dead devices, and warn before their removal. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { type RunningMember, startMember } from '../../cluster/harness/member-harness.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { assertUsable, close, openWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const SHORT_DAYS = join(import.meta.dirname, '../../cluster/harness/short-days.ts');
const stage = setStage(0);

async function inspect(page: Page, name: string): Promise<void> {
  await screenshotThemes(page, name);
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 844 });
  await screenshot(page, `${name}-narrow`);
  await page.setViewportSize(size);
  await assertUsable(page, name);
}

test('Remove lists the admitted devices, and asks before it removes a last owner', TIMEOUT, async (t) => {
  const founding = ['--create-team', 'Orchard', '--partitions', '32'];
  const desk = await startMember(join(stage.dir, 'desk'), 'Desk', founding, SHORT_DAYS);
  t.after(() => desk.kill());
  const admit = async (name: string, inviter: RunningMember) =>
    stage.start(name, ['--join', (await inviter.ask('POST', '/v1/invites')).json().invite]);
  const laptop = await admit('Laptop', desk);
  const spare = await admit('Spare', laptop);
  await allSeeAll([desk, laptop, spare]);
  await desk.ask('PUT', '/v1/buckets/scratch', { body: '{"n":1}' });
  // An empty bucket raises no warning. Of 32 keys, Desk owns some.
  for (let at = 0; at < 32; at += 1) await desk.ask('PUT', `/v1/buckets/scratch/keys/k${at}`, { body: 'draft' });
  for (const member of [laptop, spare]) await member.kill();

  const joiner = await admit('Workshop', desk);
  const joining = await openWindow(stage.browser, joiner);
  await joining.page.getByTestId('nav-keys').waitFor(SLOW);
  await joining.page.getByTestId('awaited-devices').filter({ hasText: 'Laptop', hasNotText: 'remove' }).waitFor(SLOW);
  await inspect(joining.page, 'risk-join');
  await close(joining);

  await soon(async () => assert.equal((await desk.ask('GET', '/v1/status')).json().copies?.absent.length, 2));
  assert.equal((await run(desk.dataDir, 'doctor')).code, 4);
  const opened = await stage.open('#/team', desk);
  const { page } = opened;
  await page.getByTestId('absent-devices').filter({ hasText: 'only on offline devices' }).waitFor();
  await page.getByTestId('absent-devices').filter({ hasText: 'Turn on one of these devices' }).waitFor();
  assert.equal(await page.getByTestId('remove-absent').count(), 0);
  await page.getByTestId('status-hint').filter({ hasText: 'Check offline devices' }).waitFor();
  const rowOf = ({ memberId }: RunningMember) => page.locator(`[data-member="${memberId}"]`);
  await rowOf(spare).getByTestId('member-details').click();
  await rowOf(spare).getByText('Added by Laptop').waitFor();
  await inspect(page, 'risk-team');

  await rowOf(laptop).getByTestId('remove-member').click();
  await page.getByTestId('admitted-devices').filter({ hasText: 'Spare' }).waitFor();
  await page.getByTestId('last-owner').waitFor();
  await page.getByTestId('confirm-departure').press('Enter');
  await inspect(page, 'risk-remove');
  await page.getByLabel('Remove even if data is lost').check();
  await page.getByTestId('confirm-departure').click();
  await page.getByTestId('departure-dialog').waitFor({ state: 'detached' });
  await close(opened);

  const refused = await run(desk.dataDir, 'remove', 'Spare');
  assert.deepEqual([refused.code, refused.out], [1, '']);
  assert.match(refused.err, /only copies.*--force/);
  const { code, out, err } = await run(desk.dataDir, 'remove', 'Spare', '--force');
  assert.deepEqual([code, out], [0, `removed Spare ${spare.memberId}\n`]);
  assert.match(err, /only copies/);
});
