// @tier full: screens beyond daily work
// @needs browser
/** Tests the page on disk space, and emptying the Trash in the window. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import { samePlace, startMember, until } from '../../cluster/harness/member-harness.ts';
import { LINUX, smallDisk } from '../../cluster/harness/small-disk.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { writeInTurn } from '../harness/apart.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const SHORT_DAYS = join(import.meta.dirname, '../../cluster/harness/short-days.ts');
const stage = setStage(2);

test('Settings shows what takes the space, and the Trash is emptied', TIMEOUT, async () => {
  const film = (key: string, ...versions: readonly (Uint8Array | null)[]) =>
    writeInTurn([stage.member()], { bucket: 'Films', key, contentType: 'video/mp4', versions });
  await film('Harvest.mp4', randomBytes(2_000_000), randomBytes(3_000_000));
  await film('Outtakes.mp4', randomBytes(4_000_000), null);
  for (const key of ['Old plan.md', 'Older plan'])
    await writeInTurn(stage.members, { bucket: 'Notes', key, contentType: 'text/markdown', versions: ['text', null] });
  const opened = await stage.open('#/trash');
  const { page } = opened;
  const amount = page.getByTestId('empty-trash-amount');
  await page.getByRole('button', { name: 'Delete Old plan permanently' }).click();
  await amount.filter({ hasText: /1 item .*\(4 B\).*can’t be undone/ }).waitFor();
  assert.doesNotMatch(await page.locator('[role$=dialog]').innerText(), /\.md/);
  assert.equal(await page.evaluate(() => document.activeElement?.textContent.trim()), 'Cancel');
  await page.getByTestId('empty-trash-confirm').click();
  await soon(async () => assert.equal(await page.getByTestId('trash-row').count(), 2));
  await screenshotThemes(page, 'trash-emptied-one');
  await assertUsable(page, 'the trash');

  await goTo(page, '#/settings');
  await page.getByTestId('open-space').click();
  const films = page.getByTestId('space-folder').filter({ hasText: 'Films' });
  await soon(async () => assert.match(await films.innerText(), /3\.0 MB\s+2\.0 MB\s+4\.0 MB/));
  assert.match(await page.getByTestId('space-file').innerText(), /Harvest\.mp4/);
  await screenshotThemes(page, 'space');
  await assertUsable(page, 'disk space');

  await stage.member(1).stop();
  await page.getByTestId('empty-trash').click();
  await amount.filter({ hasText: /2 items .*\(4\.0 MB\)/ }).waitFor();
  await screenshotThemes(page, 'empty-trash');
  await assertUsable(page, 'the confirmation for emptying');
  await page.getByTestId('empty-trash-confirm').click();
  await page.getByTestId('emptying').filter({ hasText: 'once Workshop' }).waitFor();
  await page.getByTestId('space-trash').filter({ hasText: 'is empty' }).waitFor();
  await screenshotThemes(page, 'space-waiting');
  await stage.startAgain(1, samePlace(stage.member(1)));
  await page.getByTestId('emptying').waitFor({ state: 'detached', ...SLOW });
  // A file's last part may be small enough to be stored among the records.
  await page
    .getByTestId('space-fileParts')
    .filter({ hasText: /^(4\.[7-9]|5\.0) MB/ })
    .waitFor(SLOW);
  await close(opened);
});

test('notes whose title was reused are read, brought back and erased in the Trash', TIMEOUT, async () => {
  const member = stage.member();
  const textAt = async (key: string) => (await run(member.dataDir, 'get', 'Reused', key)).out.trim();
  await member.ask('PUT', '/v1/buckets/Reused', { body: JSON.stringify({ merging: 'auto' }) });
  const versions = ['first', null, 'second', null, 'third'];
  await writeInTurn([member], { bucket: 'Reused', key: 'Plan.md', contentType: 'text/markdown', versions });
  const { items } = JSON.parse((await run(member.dataDir, 'trash', 'Reused', '--list', '--json')).out);
  assert.equal(items.length, 2);
  assert.match(
    (await run(member.dataDir, 'trash', 'Reused', 'Plan.md', `--version=${items[1].version}`)).out,
    /^1 item \(5 B/,
  );
  const opened = await stage.open('#/trash/Reused');
  const { page } = opened;
  const rows = page.getByTestId('trash-row').filter({ hasText: 'title since reused' });
  await rows.nth(1).waitFor();
  await screenshotThemes(page, 'trash-reused');
  await rows.nth(1).getByTestId('trash-for-good').click();
  await page
    .getByTestId('empty-trash-amount')
    .filter({ hasText: /1 item .*\(5 B\)/ })
    .waitFor();
  await page.getByTestId('empty-trash-confirm').click();
  await rows.nth(1).waitFor({ state: 'detached' });
  await rows.getByTestId('trash-history').click();
  await page.getByRole('dialog').getByText('second', { exact: true }).first().waitFor();
  await screenshotThemes(page, 'trash-reused-history');
  await page.keyboard.press('Escape');
  await rows.getByTestId('trash-undelete').click();
  await page.getByText('Restored Plan 2').first().waitFor();
  await page.getByText('Trash is empty').waitFor();
  assert.deepEqual([await textAt('Plan.md'), await textAt('Plan 2.md')], ['third', 'second']);
  await close(opened);
});

// @needs namespaces
test('the banner about a low disk leads to the page on disk space', { ...TIMEOUT, ...LINUX }, async (t) => {
  const { disk, start } = await smallDisk(t, 100 * 1024 * 1024);
  const { invite } = (await stage.member().ask('POST', '/v1/invites')).json();
  await start(join(disk, 'd'), 'small', ['--join', invite]);
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('warning').filter({ hasText: 'low on disk space' }).getByTestId('show-space').click();
  await page.getByTestId('device-space').waitFor();
  await assertUsable(page, 'the banner about a low disk');
  await close(opened);
});

test('the window and the status name a long absent device, until it is removed', TIMEOUT, async (t) => {
  const desk = await startMember(join(stage.dir, 'desk'), 'desk', ALONE, SHORT_DAYS);
  t.after(() => desk.kill());
  const { invite } = (await desk.ask('POST', '/v1/invites')).json();
  const laptop = await stage.start('Laptop', ['--join', invite, '--person', 'Ben Ito']);
  await allSeeAll([desk, laptop]);
  await laptop.stop();
  // A backup holds a roll call, which is otherwise hourly.
  await desk.ask('PUT', '/v1/backups', { body: JSON.stringify({ dir: join(stage.dir, 'backups') }) });
  await until('the laptop is absent', async () => {
    await desk.ask('POST', '/v1/backups/run');
    return (await desk.ask('GET', '/v1/status')).json().reaping.absent !== undefined;
  });
  const status = async () => (await run(desk.dataDir, 'status')).out;
  assert.match(
    await status(),
    new RegExp(`^absent +Laptop \\(Ben Ito\\), for \\d+ days; .* ringleaf remove ${laptop.memberId}$`, 'm'),
  );

  const opened = await stage.open('', desk);
  const { page } = opened;
  for (const [screen, testid] of Object.entries({ team: 'team', trash: 'empty-trash', space: 'device-space' })) {
    await goTo(page, `#/${screen}`);
    await page.getByTestId(testid).waitFor();
    await page.getByTestId('absent-device').filter({ hasText: 'Laptop (Ben Ito) has been offline' }).waitFor();
  }
  await screenshotThemes(page, 'absent-device');
  await assertUsable(page, 'the banner about an absent device');
  await page.getByRole('button', { name: 'Remove Laptop (Ben Ito)…' }).click();
  await soon(async () => assert.equal(await page.evaluate(() => document.activeElement?.textContent.trim()), 'Cancel'));
  await assertUsable(page, 'the confirmation for removing an absent device');
  await page.getByTestId('confirm-remove-absent').click();
  await page.getByTestId('remove-absent-dialog').waitFor({ state: 'detached' });
  await page.getByTestId('absent-devices').waitFor({ state: 'detached' });
  const members: { memberId: string; status: string }[] = (await desk.ask('GET', '/v1/members')).json();
  assert.equal(members.find(({ memberId }) => memberId === laptop.memberId)?.status, 'removed');
  assert.doesNotMatch(await status(), /^absent/m);
  await close(opened);
});
