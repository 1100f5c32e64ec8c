// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests user names: entering one at setup, changing it later, and showing it on every screen. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { writeApart, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, close, goTo, openWindow, teamMenu, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const ANNA = 'Anna Berg on Front desk laptop';
const BEN = 'Ben Ōtani on Workshop';
const MERGE_WAYS = /to resolve|Ready to merge/;

const stage = setStage(0);

const person = async (member: RunningMember): Promise<string | null> =>
  (await member.ask('GET', '/v1/status')).json().person;

async function stranger(
  dir: string,
  name: string,
): Promise<{ readonly member: RunningMember; readonly opened: OpenWindow }> {
  const member = await stage.start(dir, ['--name', name]);
  const opened = await openWindow(stage.browser, member);
  await opened.page.getByTestId('welcome').waitFor();
  return { member, opened };
}

/** Match case-sensitively: a device's six random words are lowercase and may contain a name, as "nasty" does. */
const memberRow = (page: Page, name: string) => page.getByTestId('member').filter({ hasText: new RegExp(name) });

test('creating or joining a team asks for an optional name', TIMEOUT, async () => {
  const { member: founder, opened } = await stranger('anna', 'Front desk laptop');
  const { page } = opened;
  await soon(async () => assert.equal(await page.getByLabel('Your name').inputValue(), ''));
  await page.getByTestId('team-name').fill('Orchard');
  await page.getByTestId('welcome-person').fill('a'.repeat(129));
  await page.getByTestId('welcome-submit').click();
  await page
    .getByRole('alert')
    .filter({ hasText: /^Enter a name of up to 128 characters/ })
    .waitFor();
  await soon(async () => assert.equal(await page.getByTestId('welcome-person').getAttribute('aria-invalid'), 'true'));
  await soon(async () => assert.equal(await page.getByTestId('team-name').getAttribute('aria-invalid'), 'false'));
  await soon(async () => assert.equal(await person(founder), null));
  await page.getByTestId('welcome-person').fill(' Anna Berg ');
  await screenshotThemes(page, 'names-welcome');
  await assertAccessible(page, 'welcome with a name');
  await page.getByTestId('welcome-submit').click();
  await teamMenu(page, 'nav-team');
  await memberRow(page, ANNA).waitFor();
  await soon(async () => assert.equal(await person(founder), 'Anna Berg'));

  const { invite } = (await founder.ask('POST', '/v1/invites')).json();
  const second = await stranger('ben', 'Workshop');
  await second.opened.page.getByTestId('welcome-join').check({ force: true });
  await second.opened.page.getByTestId('invite-input').fill(invite);
  await second.opened.page.getByTestId('welcome-person').fill('Ben Ōtani');
  await second.opened.page.getByTestId('invite-saying').waitFor();
  await assertAccessible(second.opened.page, 'welcome with an invitation and a name');
  await second.opened.page.getByTestId('welcome-submit').click();
  await memberRow(page, BEN).waitFor();

  const third = await stranger('nas', 'NAS');
  const { invite: another } = (await founder.ask('POST', '/v1/invites')).json();
  await goTo(third.opened.page, `#/welcome?invite=${String(another).slice('ringleaf://join/'.length)}`);
  await third.opened.page.getByTestId('join-link-dialog').getByTestId('welcome-person').waitFor();
  await third.opened.page.getByTestId('join-link-submit').click();
  await third.opened.page.getByTestId('newcomer-done').click();
  await memberRow(page, 'NAS').waitFor();
  await soon(async () => assert.equal(await person(third.member), null));
  await allSeeAll([founder, second.member, third.member]);
  stage.members.push(founder, second.member, third.member);
  await screenshotThemes(page, 'names-team');
  await assertAccessible(page, 'team with persons');
  await teamMenu(third.opened.page, 'nav-team');
  await third.opened.page.getByTestId('say-person').click();
  await third.opened.page.getByTestId('own-person').waitFor();
  for (const one of [opened, second.opened, third.opened]) await close(one);
});

test('keys, versions and deletions name their writers, with devices in tooltips', TIMEOUT, async () => {
  await writeInTurn(stage.members, {
    bucket: 'notes',
    key: 'plan.md',
    contentType: 'text/markdown',
    versions: ['one', 'two'],
  });
  await writeInTurn(stage.members, {
    bucket: 'notes',
    key: 'gone.md',
    contentType: 'text/markdown',
    versions: ['one', null],
  });
  await writeInTurn(stage.members, {
    bucket: 'notes',
    key: 'by-nas.md',
    contentType: 'text/markdown',
    versions: ['one', 'two', 'three'],
  });
  const opened = await stage.open('#/keys/notes');
  const { page } = opened;
  const row = page.locator('[data-testid=key-row][data-key="plan.md"]');
  await row.getByTitle(`Edited by ${BEN}`).waitFor();
  await page.locator('[data-testid=key-row][data-key="by-nas.md"]').getByTitle('Edited by NAS').waitFor();
  await row.click();
  await page.getByTestId('last-editor').getByTitle(BEN).filter({ hasText: 'Ben Ōtani ·' }).waitFor();
  await screenshotThemes(page, 'names-editor');
  await page.getByTestId('open-history').click();
  await page.getByTestId('history-now').getByTitle(BEN).filter({ hasText: 'Ben Ōtani,' }).waitFor();
  await page.getByTestId('history-version').getByTitle(ANNA).getByText('Anna Berg', { exact: true }).waitFor();
  await page.getByTestId('history-comparison').filter({ hasText: 'This version (Anna Berg,' }).waitFor();
  await screenshotThemes(page, 'names-history');
  await assertAccessible(page, 'history with persons');
  await page.keyboard.press('Escape');
  await goTo(page, '#/trash/notes');
  await page.getByTestId('trash-row').filter({ hasText: 'Deleted by Ben Ōtani ·' }).waitFor();
  await page.getByTestId('nav-activity').click();
  await page.getByTestId('activity-line').filter({ hasText: 'Ben Ōtani deleted gone in notes' }).waitFor();
  await goTo(page, '#/keys/notes/gone.md');
  await page.getByTestId('last-editor').filter({ hasText: 'Deleted by Ben Ōtani ·' }).waitFor();
  await goTo(page, '#/keys/notes/plan.md');
  const path = '/v1/buckets/notes/keys/plan.md';
  const seen = (await stage.member(1).ask('GET', path)).headers['x-causal-context'];
  await page.getByTestId('editor-text').getByText('two').waitFor();
  assert.equal(
    (await stage.member(1).ask('DELETE', path, { headers: { 'x-causal-context': String(seen) } })).status,
    200,
  );
  await page.getByTestId('changed-elsewhere').filter({ hasText: 'Ben Ōtani deleted this item' }).waitFor();
  await close(opened);
});

test('merges and the inbox name people with their devices', TIMEOUT, async () => {
  const record = { item: 'Desk lamp', count: 12, shelf: 'A3' };
  const written = { bucket: 'inventory', key: 'lamp', contentType: 'application/json', base: JSON.stringify(record) };
  await writeApart(stage.members, {
    ...written,
    versions: [JSON.stringify({ ...record, count: 10 }), JSON.stringify({ ...record, count: 9 }), null],
  });
  await writeApart(stage.members, { ...written, key: 'chair', versions: ['{"item":"Chair"}', '{"item":"Stool"}'] });
  const opened = await stage.open('#/conflicts');
  const { page } = opened;
  const row = page.getByTestId('conflict-row').filter({ hasText: 'lamp' }).filter({ hasText: MERGE_WAYS });
  await row
    .filter({ hasText: /Ben Ōtani/ })
    .filter({ hasText: 'Anna Berg' })
    .waitFor();
  await row.locator(`[title*="${ANNA}"][title*="${BEN}"]`).waitFor();
  const other = await stage.open('#/conflicts/inventory/lamp', stage.member(1));
  await page.getByTestId('conflict-merging').filter({ hasText: 'being merged by Ben Ōtani' }).waitFor();
  await soon(async () =>
    assert.equal(
      await page.getByTestId('conflict-row').filter({ hasText: 'being merged by' }).count(),
      1,
      'exactly one key must be shown as being merged',
    ),
  );
  await screenshotThemes(page, 'names-inbox');
  await assertAccessible(page, 'inbox with persons');
  await goTo(page, '#/conflicts/inventory/lamp');
  await page.getByTestId('merge-others').filter({ hasText: 'Ben Ōtani is also resolving this conflict' }).waitFor();
  // A window that is closed during a merge is forgotten only after 35 s.
  await goTo(other.page, '#/conflicts');
  await page.getByTestId('merge-others').waitFor({ state: 'detached' });
  await close(other);
  const deleter = page.getByTestId('merge-delete').getByTestId('merge-author').filter({ hasText: 'Anna Berg (you)' });
  await soon(async () => assert.match((await deleter.getAttribute('title')) ?? '', new RegExp(`^${ANNA}, `)));
  for (const name of ['Ben Ōtani', 'NAS']) await page.getByTestId('merge-keep').getByText(name).waitFor();
  await page.getByTestId('merge-people').filter({ hasText: 'Anna Berg deleted' }).waitFor();
  await screenshotThemes(page, 'names-merge');
  await assertAccessible(page, 'merge with persons');
  await page.getByTestId('merge-menu').click();
  await page.getByTestId('menu-whole-version').click();
  for (const name of [/Ben Ōtani.*on Workshop/, /Anna Berg \(you\).*deleted.*on Front desk laptop/, /NAS/])
    await page.getByTestId('merge-whole').getByRole('radio', { name }).waitFor();
  await close(opened);
});

test('Settings renames device and person for the whole team', TIMEOUT, async () => {
  const opened = await stage.open('#/settings', stage.member(1));
  const watching = await stage.open('#/team');
  const { page } = opened;
  await page
    .getByTestId('own-names-shown')
    .filter({ hasText: `You appear as ${BEN}` })
    .waitFor();
  await page.locator('[data-testid=own-person]:enabled').waitFor();
  await soon(async () => assert.equal(await page.getByTestId('own-person').inputValue(), 'Ben Ōtani'));
  await soon(async () => assert.equal(await page.getByTestId('save-own-names').isDisabled(), true));
  await page.getByTestId('own-person').fill('b'.repeat(129));
  await page.getByTestId('save-own-names').click();
  await page.getByTestId('confirm-person').click();
  await page
    .getByTestId('settings-names')
    .getByRole('alert')
    .filter({ hasText: /^Enter a name of up to 128 characters/ })
    .waitFor();
  await page.getByTestId('own-person').fill('Benjamin Ōtani');
  await page.getByTestId('own-name').fill('Lathe');
  await page.getByTestId('own-name').press('Enter');
  await page.getByTestId('confirm-person').click();
  await page.getByTestId('own-names-shown').filter({ hasText: 'Benjamin Ōtani on Lathe' }).waitFor();
  await soon(async () => assert.equal(await page.getByTestId('settings-names').getByRole('alert').count(), 0));
  await screenshotThemes(page, 'names-settings');
  await assertAccessible(page, 'settings with names');
  await memberRow(watching.page, 'Benjamin Ōtani on Lathe').waitFor();
  await goTo(watching.page, '#/trash/notes');
  await watching.page
    .locator('[data-testid=trash-row][data-key="gone.md"]')
    .getByTitle('Benjamin Ōtani on Lathe')
    .filter({ hasText: 'Deleted by Benjamin Ōtani ·' })
    .waitFor();

  await page.getByTestId('own-person').fill('');
  await page.getByTestId('save-own-names').click();
  await page
    .getByTestId('own-names-shown')
    .filter({ hasText: /appear as Lathe\./ })
    .waitFor();
  await watching.page
    .locator('[data-testid=trash-row][data-key="gone.md"]')
    .filter({ hasText: 'Deleted by Lathe ·' })
    .waitFor();
  await until(
    'the founder has received the name change',
    async () => !JSON.stringify((await stage.member().ask('GET', '/v1/members')).json()).includes('Ōtani'),
  );
  await close(watching);
  await close(opened);
});
