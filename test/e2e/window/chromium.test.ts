// @tier full
// @needs browser
/** Tests the UI in a real Chromium, served by real members over loopback. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, openWindow, teamMenu } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { assertMerged, makeConflicts, mergeNote, mergeRecord, screenshotThemes, writeNote } from '../harness/story.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';

const stage = setStage(2);

test('a window writes a note and merges two conflicts', TIMEOUT, async () => {
  const opened = await stage.open();
  const { page } = opened;
  await writeNote(page);
  await screenshotThemes(page, 'editor');
  await makeConflicts(stage.member(0), stage.member(1));
  await page.getByTestId('nav-conflicts-count').filter({ hasText: '2' }).waitFor();
  await soon(async () => assert.match(await page.title(), /2/));
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('conflict-row').first().waitFor();
  await screenshotThemes(page, 'conflicts');
  await assertAccessible(page, 'conflicts');
  await mergeRecord(page);
  await mergeNote(page);
  await assertMerged(stage.members);
  await teamMenu(page, 'nav-team');
  await page.getByTestId('member').nth(1).waitFor();
  await screenshotThemes(page, 'team');
  await assertAccessible(page, 'team');
  await page.getByTestId('nav-keys').click();
  await page.getByTestId('bucket').filter({ hasText: 'notes' }).click();
  await page.getByTestId('key-row').first().waitFor();
  await screenshotThemes(page, 'keys');
  await assertAccessible(page, 'keys');
  await close(opened);
});

// @tier ci
test('a version that arrives during a merge survives it', TIMEOUT, async () => {
  const [first, second] = [stage.member(0), stage.member(1)];
  const path = '/v1/buckets/notes/keys/late.md';
  const headers = { 'content-type': 'text/plain' };
  await writeToAll(first, path, { headers, body: 'one' });
  await writeToAll(second, path, { headers, body: 'two' });
  const { page, context } = await stage.open('', first);
  await page.getByTestId('nav-conflicts').click();
  await page
    .getByTestId('conflict-row')
    .filter({ has: page.getByText('late', { exact: true }) })
    .click();
  await page.getByTestId('merge-take').first().waitFor();
  await writeToAll(second, path, { headers, body: 'three, while somebody merges' });
  await page.getByTestId('merge-newer').waitFor();
  await page.getByTestId('merge-keep-newer').click();
  await page.getByTestId('merge-take').first().click();
  await page.getByTestId('merge-save').click();
  await page.getByTestId('merge-saved').waitFor();
  await page.getByTestId('merge-again').waitFor();
  const left = await answered(() => second.ask('GET', path, { headers: { accept: 'application/json' } }));
  const values = (left.json().siblings as { value: string }[]).map(({ value }) => value);
  assert.equal(values.length, 2, left.text);
  assert.ok(values.includes('three, while somebody merges'));
  await context.close();
});

test('a device without a team shows the welcome screen and creates one', TIMEOUT, async () => {
  const opened = await openWindow(stage.browser, await stage.start('alone'));
  const { page } = opened;
  await page.getByTestId('welcome').waitFor();
  await screenshotThemes(page, 'welcome');
  await assertAccessible(page, 'welcome');
  await page.getByTestId('team-name').fill('Workshop');
  await page.getByTestId('welcome-submit').click();
  await teamMenu(page, 'nav-team');
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
  await soon(async () =>
    assert.match(
      (await page
        .getByTestId('invite-link')
        .innerText()
        .catch(() => '')) || (await page.getByTestId('invite-link').inputValue()),
      /^ringleaf:\/\/join\//,
    ),
  );
  await close(opened);
});

test('the indicator lists a job that another client started, and undoes it', TIMEOUT, async () => {
  const member = stage.member(0);
  const sheet = { headers: { 'content-type': 'text/csv' }, body: 'Name,Count\nSaw,2\nDrill,1\n' };
  assert.equal((await member.ask('POST', '/v1/buckets/tools/import?key=Name', sheet)).json().written, 2);
  const { page } = await stage.open('#/home', member);
  await page.getByTestId('status-footer').click();
  const job = page.getByTestId('job').filter({ hasText: 'tools' });
  await job.getByRole('button', { name: 'Undo' }).waitFor();
  await screenshotThemes(page, 'jobs');
  await assertAccessible(page, 'jobs');
  await job.getByRole('button', { name: 'Undo' }).click();
  await job.and(page.locator('[data-state=undone]')).waitFor();
  assert.deepEqual((await member.ask('GET', '/v1/buckets/tools/keys')).json().keys, []);
});
