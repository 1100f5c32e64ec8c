// @tier full: screens beyond daily work
// @needs browser
/** Tests expiry in the window, and that the client and the command line see the same rule. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(2);

test('an administrator sets a rule after a preview, and the Trash names the cause', TIMEOUT, async (t) => {
  const { dataDir } = stage.member();
  const client = await connect({ dataDir });
  t.after(() => client.close());
  const passes = client.bucket('Passes');
  const command = async (...words: string[]) => (await run(dataDir, 'expiry', 'Passes', ...words)).out;
  await passes.put('Old', { until: '2020-01-31' });
  await passes.put('New', { until: '2999-01-31' });
  assert.equal((await passes.expiry.set({ field: 'until' }, { dryRun: true })).preview?.deleted, 1);
  assert.match(await command('--after-s', '60', '--dry-run'), /^dry run: .* 60 s .*would delete 0/s);
  assert.equal(await command(), 'keys do not expire\n');
  assert.match(await command('--after-s', '60', '--siblings', '--dry-run'), /^keys with siblings expire/m);
  assert.equal((await passes.expiry.set({ afterS: 60, siblings: true }, { dryRun: true })).siblings, true);
  await passes.expiry.set({ field: 'until2' });

  const opened = await stage.open('#/settings/Passes');
  const { page } = opened;
  const rule = page.getByTestId('expiry-rule');
  await rule.filter({ hasText: 'after the date in “until2”' }).waitFor();
  await page.getByTestId('expiry-choice').selectOption('age');
  await page.getByTestId('expiry-save').click();
  await page
    .getByTestId('expiry-dialog')
    .filter({ hasText: /90 days.*No items will move to the Trash now\.\s*Images/s })
    .waitFor();
  await screenshotThemes(page, 'expiry-question');
  await assertUsable(page, 'the confirmation for a rule');
  await page.getByTestId('expiry-confirm').click();
  await rule.filter({ hasText: 'after 90 days' }).waitFor();
  assert.equal((await passes.expiry.get()).afterS, 90 * 86_400);
  await page.getByTestId('expiry-siblings').check();
  await page.getByTestId('expiry-save').click();
  await page.getByTestId('expiry-confirm').click();
  await rule.filter({ hasText: 'Items with conflicts are included' }).waitFor();
  assert.partialDeepStrictEqual(await passes.expiry.get(), { afterS: 90 * 86_400, siblings: true });
  await rule.scrollIntoViewIfNeeded();
  await screenshotThemes(page, 'expiry');
  await page.getByTestId('expiry-choice').selectOption('never');
  await page.getByTestId('expiry-save').click();
  await rule.filter({ hasText: 'Automatic deletion is off' }).waitFor();
  await assert.rejects(passes.expiry.run(), { code: 'NOT_FOUND' });

  assert.match(await command('--field', 'until'), /"until"/);
  await soon(async () => assert.match(await command('--run'), /^deleted \d, waiting 0, in conflict 0\n$/));
  await goTo(page, '#/trash');
  await page
    .getByTestId('trash-row')
    .filter({ hasText: /Old.*Deleted automatically/s })
    .waitFor();
  assert.equal((await passes.expiry.remove()).field, undefined);

  await stage.member().ask('PUT', '/v1/buckets/Passes', { body: JSON.stringify({ historyVersions: 0 }) });
  await goTo(page, '#/settings/Passes');
  await page.getByTestId('expiry-choice').selectOption('age');
  await page.getByTestId('expiry-save').click();
  await page.getByTestId('expiry-dialog').filter({ hasText: 'items can’t be restored' }).waitFor();
  await close(opened);
});

// @tier ci
test('a folder shows its rule, and a drop, a mirror and a command warn of it', TIMEOUT, async (t) => {
  const { dataDir } = stage.member();
  const client = await connect({ dataDir });
  t.after(() => client.close());
  const visits = client.bucket('Visits');
  await visits.put('New', { until: '2999-01-31' });
  await client.bucket('Drafts').put('Plan', 'text');
  await client.bucket('Archive').put('Old', { until: '2020-01-31' });
  const opened = await stage.open('#/keys/Visits');
  const { page } = opened;
  assert.match((await run(dataDir, 'expiry', 'Visits', '--field', 'till')).err, /the field "till"/);
  await visits.expiry.set({ field: 'until' });
  await page.getByTestId('expiry-folder').filter({ hasText: 'the date in “until”' }).waitFor();
  await screenshotThemes(page, 'expiry-folder');
  for (const testid of ['bucket-menu', 'open-export', 'export-as-folder', 'open-mirror'])
    await page.getByTestId(testid).click();
  await page.getByTestId('expiry-mirror').filter({ hasText: 'removed from the folder on this computer' }).waitFor();
  await page.keyboard.press('Escape');

  await goTo(page, '#/keys/Drafts');
  await page.locator('[role=option][data-key=Plan]').dragTo(page.getByTestId('bucket').filter({ hasText: 'Visits' }));
  await page.getByTestId('expiry-arrival').filter({ hasText: 'immediately' }).waitFor();
  await screenshotThemes(page, 'expiry-move');
  await assertUsable(page, 'the confirmation for a move');
  await page.getByTestId('confirm-rename').click();
  await soon(async () => assert.equal((await run(dataDir, 'get', 'Visits', 'Plan')).code, 0));

  const { code, err } = await run(dataDir, 'mv', 'Archive', 'Old', 'Visits', 'Old');
  assert.equal(code, 0);
  assert.match(err, /Keys in "Visits" expire at the time in "until"/);
  await goTo(page, '#/activity');
  await soon(async () => {
    await visits.expiry.run();
    assert.match(await page.getByRole('main').innerText(), /A folder rule automatically deleted Old in Visits/);
  });
  await close(opened);
});
