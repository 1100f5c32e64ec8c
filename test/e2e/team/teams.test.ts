// @tier full
// @needs browser
/** Several teams in one window, in a browser and in the desktop app. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { TeamList } from '../../../main/contract/index.ts';
import { ask } from '../../cluster/harness/member-harness.ts';
import type { Asked } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, goTo } from '../harness/browser.ts';
import { catchNotifications, withDesktop } from '../desktop/electron-harness.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const TEXT = { 'content-type': 'text/markdown' };
const PLAN = '/v1/buckets/notes/keys/Plan.md';
const PASSPHRASE = 'correct horse battery';
const stage = setStage(0);

function overSocket(dataDir: string): Asked {
  return { ask: (method, path, options) => ask(join(dataDir, 'ringleaf.sock'), method, path, options) };
}

async function teamAt(first: Asked, index: number): Promise<Asked> {
  const { teams } = (await first.ask('GET', '/v1/teams')).json() as TeamList;
  return overSocket(teams[index]?.dataDir ?? assert.fail());
}

async function choose(page: Page, entry: string, shown = entry): Promise<void> {
  await page.getByTestId('team-switcher').click();
  await page.getByRole('menuitem', { name: entry }).click();
  await shows(page, shown);
}

function shows(page: Page, team: string): Promise<void> {
  return page.getByTestId('team-switcher').filter({ hasText: team }).waitFor();
}

// @tier ci
test('a browser adds “Only me”, moves a note there, and keeps each team’s place', TIMEOUT, async () => {
  const office = await stage.start('office', ['--create-team', 'Office', '--partitions', '8']);
  const film = randomBytes(2 * 1024 * 1024);
  await office.ask('PUT', PLAN, { headers: TEXT, body: 'Raises for next year. [Talk](Talk.bin)' });
  await office.ask('PUT', '/v1/buckets/notes/keys/Talk.bin', { body: film });
  await office.ask('PUT', '/v1/buckets/notes/keys/Rota.md', { headers: TEXT, body: 'Mondays' });
  const window = await stage.open('#/keys/notes/Plan.md', office);
  const { page } = window;
  await choose(page, 'Only me');
  assert.doesNotMatch(page.url(), /Plan/);
  const mine = await teamAt(office, 1);
  for (const body of ['one', 'two']) await mine.ask('PUT', '/v1/buckets/diary/keys/Today.md', { headers: TEXT, body });
  await choose(page, 'Office');
  assert.match(page.url(), /Plan\.md$/);
  await page.getByTestId('teams-to-merge').filter({ hasText: '1' }).waitFor();
  await page.getByTestId('team-switcher').click();
  await page.getByRole('menuitem', { name: /Only me.*1 conflict/ }).waitFor();
  await screenshotThemes(page, 'teams-switcher');
  await assertAccessible(page, 'the switcher');
  await page.keyboard.press('Escape');

  await page.getByTestId('editor-menu').click();
  await page.getByTestId('move-key').click();
  await page.getByTestId('rename-bucket').selectOption({ label: 'Only me' });
  await page.getByTestId('confirm-rename').click();
  await page.getByRole('radio', { name: /The original is deleted once/, checked: true }).waitFor();
  await page.getByTestId('team-copy-next').click();
  await page.getByTestId('team-copy-unanswered').waitFor();
  await page.getByRole('radio', { name: /^Delete permanently.*gone from both teams/ }).check();
  await screenshotThemes(page, 'teams-copy');
  await assertUsable(page, 'the choice of a team');
  await page.getByTestId('team-copy-next').click();
  await page
    .getByTestId('team-copy-report')
    .filter({ hasText: /1 note\s*1 file.*gone from both teams/s })
    .waitFor();
  await screenshotThemes(page, 'teams-preview');
  await assertAccessible(page, 'the preview');
  await page.getByTestId('team-copy-run').click();
  await page.getByTestId('team-copy-report').filter({ hasText: 'Moved 2 items to “Only me”.' }).waitFor();
  await screenshot(page, 'teams-moved');
  await page.getByTestId('team-copy-close').click();
  assert.equal((await office.ask('GET', PLAN)).status, 404);
  assert.equal((await office.ask('GET', '/v1/trash')).json().items, 0);
  assert.deepEqual((await office.ask('GET', `${PLAN}/history`)).json().versions, []);

  await choose(page, 'Only me');
  await goTo(page, '#/keys/notes/Talk.bin');
  const download = page.waitForEvent('download');
  await page.getByTestId('save-file').click();
  assert.ok(film.equals(await readFile(await (await download).path())));

  await choose(page, 'Create or join a team', 'No team yet');
  await page.getByTestId('welcome').waitFor();
  await screenshot(page, 'teams-welcome');
  await assertUsable(page, 'the welcome page of a further team');
  await page.getByTestId('team-switcher').click();
  await page.getByTestId('remove-team').click();
  await page.getByTestId('confirm-remove-team').click();
  await shows(page, 'Office');
  await close(window);
});

// @needs electron
test(
  'the desktop app joins a further team by link, and notifies for a team that it does not show',
  TIMEOUT,
  async () => {
    const ben = await stage.start('ben', ['--create-team', 'Owners', '--partitions', '8']);
    const { invite } = (await ben.ask('POST', '/v1/invites')).json() as { invite: string };
    const dataDir = join(stage.dir, 'desktop');
    const env = { RINGLEAF_NAME: 'Front desk', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1' };
    const office = overSocket(dataDir);
    await withDesktop({ dataDir, env, args: ['--create-team', 'Office', invite] }, async ({ app, page }) => {
      await page.getByTestId('invite-team').filter({ hasText: 'Owners' }).waitFor();
      await screenshot(page, 'teams-electron-link');
      await page.getByTestId('join-link-further').click();
      await shows(page, 'Owners');
      await page.getByTestId('nav-keys').waitFor();
      await choose(page, 'Office');

      await catchNotifications(app);
      const columns = [{ field: 'service', label: 'Service', kind: 'date', reminder: {} }];
      const owners = await teamAt(office, 1);
      await soon(async () => {
        const answer = await owners.ask('PUT', '/v1/buckets/shop/columns', { body: JSON.stringify({ columns }) });
        assert.equal(answer.status, 200, answer.text);
      });
      const headers = { 'content-type': 'application/json' };
      await owners.ask('PUT', '/v1/buckets/shop/keys/Lathe?w=any', { headers, body: '{"service":"2020-01-01"}' });
      await soon(async () =>
        assert.deepEqual(await app.evaluate(() => globalThis.shownNotifications.map(({ title }) => title)), [
          'Owners: 1 reminder',
        ]),
      );
      await app.evaluate(() => globalThis.shownNotifications[0]?.click());
      await shows(page, 'Owners');
      assert.match(page.url(), /\?team=[\da-f]{8}#\/keys\/shop\/Lathe$/);

      await choose(page, 'Office');
      await ben.kill();
      await owners.ask('PUT', `${PLAN}?w=any`, { headers: TEXT, body: 'Only here' });
      await page.getByTestId('status-footer').filter({ hasText: 'In “Owners”' }).waitFor(SLOW);
      await page.getByTestId('team-switcher').click();
      await screenshotThemes(page, 'teams-electron');
      await office.ask('PUT', '/v1/key-protection', { body: JSON.stringify({ passphrase: PASSPHRASE }) });
      const asking = app.waitForEvent('window');
      await app.evaluate((electron) => electron.app.quit());
      const quit = await asking;
      await quit
        .getByRole('status')
        .filter({ hasText: /^Owners: / })
        .waitFor();
      await owners.ask('POST', `/v1/members/${ben.memberId}/remove`);
    });

    await withDesktop({ dataDir, env, args: ['--team', 'owners'] }, async ({ page }) => {
      await shows(page, 'Owners');
      await page.getByTestId('team-is-down').waitFor();
      await choose(page, 'Office');
      await page.getByTestId('team-passphrase').fill(PASSPHRASE);
      await screenshotThemes(page, 'teams-electron-locked');
      await page.getByTestId('open-team').click();
      await page.getByTestId('nav-keys').waitFor();
    });
  },
);
