/** Walks through devices, people and access. Each walk leaves Anna and Ben running and able to write. */
import assert from 'node:assert/strict';
import type { Route } from 'playwright-core';
import { samePlace } from '../../cluster/harness/member-harness.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { pathOf, writeInTurn } from '../harness/apart.ts';
import { goTo, phoneContext, teamMenu } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { TEAM_NAME } from '../harness/stage.ts';
import {
  anna,
  assertContains,
  assertKeys,
  assertStored,
  ben,
  click,
  configure,
  enter,
  seedNote,
  stage,
  startComputer,
  typeAfter,
  walk,
} from './walk.ts';

walk('a phone ticks a checklist until its access is taken back', async (page, t) => {
  const list = (done: boolean) => ({ items: [{ id: 'a', text: 'Compost', done }] });
  await writeInTurn(stage.members, {
    bucket: 'Garden',
    key: 'Shopping',
    contentType: 'application/json',
    versions: [JSON.stringify(list(false))],
  });
  await teamMenu(page, 'nav-team');
  await click(page, 'use-phone', 'show-phone-code');
  const context = await phoneContext(stage.browser);
  t.after(() => context.close());
  const phone = await context.newPage();
  // On a slow link, the tap comes before the tree's script.
  const treeRequested = new Promise<Route>((resolve) => void phone.route('**/shell-*.js', resolve));
  await phone.goto(await page.getByTestId('phone-address').inputValue(), { waitUntil: 'commit' });
  await phone.getByTestId('nav-keys').tap();
  await (await treeRequested).continue();
  await phone.getByTestId('bucket').filter({ hasText: 'Garden' }).tap();
  await phone.getByTestId('key-row').filter({ hasText: 'Shopping' }).tap();
  await phone.getByTestId('item-done').tap();
  await assertStored('Garden', 'Shopping', list(true));
  await page.keyboard.press('Escape');
  await click(page, 'take-phone-back');
  await phone.getByTestId('not-let-in').waitFor();
});

walk('an edit made offline syncs when a teammate returns, and the status says so', async (page) => {
  const status = (safety: string) => page.locator(`[data-testid=status-footer][data-safety=${safety}]`);
  await seedNote('Trips', 'Berlin', 'Tickets');
  await ben().stop();
  try {
    await goTo(page, '#/keys/Trips/Berlin');
    await typeAfter(page, 'Tickets', ', hotel');
    await page.locator('[data-testid=saved-state][data-state=here]').waitFor();
    await status('here-only').waitFor();
  } finally {
    await stage.startAgain(1, samePlace(ben()));
    await allSeeAll(stage.members);
  }
  await status('safe').waitFor();
  await assertStored('Trips', 'Berlin', 'Tickets, hotel');
});

walk('the ring names the holders of a key, and repairs on request', async (page) => {
  await seedNote('Shifts', 'Rota', 'Early', 'Late');
  await teamMenu(page, 'nav-team');
  await click(page, 'team-ring');
  await enter(page, 'ring-lookup', 'Shifts/Rota');
  for (const hasText of ['Front desk', 'Workshop']) {
    await page.getByTestId('ring-keeper').filter({ hasText }).waitFor();
    await page.getByTestId('ring-actor').filter({ hasText }).first().waitFor();
  }
  await click(page, 'ring-repair');
  await page
    .getByTestId('ring-repair-result')
    .filter({ hasText: /differences? found/ })
    .waitFor();
  await page.getByTestId('ring-last-repair').getByText('Workshop').waitFor();
});

walk('connection help reaches a teammate by address', async (page) => {
  const port = /\/tcp\/(\d+)/.exec(ben().listen.join())?.[1] ?? assert.fail('Ben has no port');
  await teamMenu(page, 'nav-team');
  await click(page, 'open-doctor');
  await enter(page, 'doctor-address', `127.0.0.1:${port}`);
  await page.getByTestId('doctor-result').filter({ hasText: 'Connected to Workshop.' }).waitFor();
  await page.keyboard.press('Escape');
});

walk('a computer becomes the relay for working from home', async (page, t) => {
  t.after(() => configure('/v1/relay', { enabled: false }));
  await teamMenu(page, 'nav-settings');
  await click(page, 'relay-switch');
  await page.getByTestId('relay-port').waitFor();
  await assertContains('/v1/members', [{ memberId: anna().memberId, relay: true }]);
});

walk('a corrected name reaches the team, which remembers the former one', async (page) => {
  await teamMenu(page, 'nav-settings');
  await enter(page, 'own-person', 'Anna Bergmann');
  await click(page, 'same-person', 'confirm-person');
  await assertContains('/v1/members', [{ memberId: anna().memberId, person: 'Anna Bergmann' }]);
  await teamMenu(page, 'nav-team');
  await page.getByText('Formerly Anna Berg').waitFor();
});

walk('a note moves out of the team into private notes', async (page) => {
  const switchTo = async (name: string): Promise<void> => {
    await click(page, 'team-switcher');
    await page.getByRole('menuitem', { name }).click();
    await page.getByTestId('team-switcher').filter({ hasText: name }).waitFor();
  };
  await seedNote('Staff', 'Raises', 'Three percent');
  await switchTo('Only me');
  await switchTo(TEAM_NAME);
  await goTo(page, '#/keys/Staff/Raises');
  await click(page, 'editor-menu', 'move-key');
  await page.getByTestId('rename-bucket').selectOption({ label: 'Only me' });
  await click(page, 'confirm-rename', 'team-copy-keep', 'team-copy-next', 'team-copy-run');
  await page.getByTestId('team-copy-report').filter({ hasText: 'Moved 1 item to “Only me”' }).waitFor();
  await click(page, 'team-copy-close');
  await assertKeys('Staff', []);
  await switchTo('Only me');
  await goTo(page, '#/keys/Staff/Raises');
  await page.getByTestId('editor-text').getByText('Three percent').waitFor();
  await switchTo(TEAM_NAME);
});

walk('an invited colleague joins, reads a note, and leaves', async (page, t) => {
  await seedNote('Welcome', 'Keys', 'Under the mat');
  await teamMenu(page, 'menu-invite');
  await click(page, 'create-invite');
  const { member, page: guest } = await startComputer(t, 'Laptop');
  await guest.getByTestId('welcome-join').check({ force: true });
  await guest.getByTestId('invite-input').fill(await page.getByTestId('invite-link').inputValue());
  await guest.getByTestId('invite-team').getByText(TEAM_NAME).waitFor();
  await enter(guest, 'welcome-person', 'Cleo Diaz');
  await click(guest, 'newcomer-done');
  await page.getByTestId('invite-used').waitFor();
  await page.keyboard.press('Escape');
  await assertContains('/v1/members', [{ memberId: member.memberId, person: 'Cleo Diaz', status: 'up' }]);
  await guest.getByTestId('bucket').filter({ hasText: 'Welcome' }).click();
  await guest.getByTestId('key-row').filter({ hasText: 'Keys' }).click();
  await guest.getByTestId('editor-text').getByText('Under the mat').waitFor();

  await teamMenu(guest, 'nav-team');
  await click(guest, 'team-actions');
  await click(guest, 'leave-team');
  await guest
    .getByRole('dialog')
    .getByRole('button', { name: /^Leave/ })
    .click();
  await assertContains('/v1/members', [{ memberId: member.memberId, status: 'left' }]);
});

walk('a lost computer is removed', async (page) => {
  const { invite } = (await anna().ask('POST', '/v1/invites')).json();
  const lost = await stage.start('Lost', ['--join', invite]);
  await allSeeAll([...stage.members, lost]);
  await lost.kill();
  await teamMenu(page, 'nav-team');
  await click(page.locator(`[data-member="${lost.memberId}"]`), 'remove-member');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Remove/ })
    .click();
  await assertContains('/v1/members', [{ memberId: lost.memberId, status: 'removed' }]);
});

walk('a colleague cannot write as a reader, and can again as an editor', async (page) => {
  const write = async (): Promise<number> =>
    (await ben().ask('PUT', pathOf('Rules', 'Breaks'), { body: 'Longer' })).status;
  await teamMenu(page, 'nav-team');
  await click(page, 'set-up-access', 'confirm-access');
  await page.getByRole('button', { name: 'Not now' }).click();
  const access = page.getByRole('button', { name: /^Ben Ito.*Change/ });
  await access.click();
  await click(page, 'grant-reader');
  await assertContains('/v1/members', [{ memberId: ben().memberId, access: 'reader' }]);
  assert.equal(await write(), 403);
  await access.click();
  await click(page, 'grant-editor');
  await soon(async () => assert.equal(await write(), 200));
});
