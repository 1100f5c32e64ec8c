// @tier ci
// @needs browser
/** Correcting one's name, and using two computers and a phone as one person. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { localDay } from '../../../main/base/formats/timestamp.ts';
import type { MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { writeInTurn } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, goTo, newContext, openWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const card = (page: Page, name: string) => page.locator(`[data-testid=team-person][data-person="${name}"]`);

async function put(path: string, body: object): Promise<void> {
  await soon(async () =>
    assert.equal((await stage.member().ask('PUT', path, { body: JSON.stringify(body) })).status, 200),
  );
}

async function assertMembers(field: 'access' | 'status', expected: object): Promise<void> {
  await soon(async () => {
    const members: MemberInfo[] = (await stage.member().ask('GET', '/v1/members')).json();
    assert.deepEqual(Object.fromEntries(members.map((member) => [member.name, member[field]])), expected);
  });
}

test('reminders follow a corrected name and a merged spelling', TIMEOUT, async () => {
  for (const [key, who] of Object.entries({ Lathe: 'Anna Berg', Saw: 'Ben Ito', Drill: 'Benny' })) {
    const versions = [JSON.stringify({ service: localDay(Date.now()), who })];
    await writeInTurn([stage.member()], { bucket: 'Machines', key, contentType: 'application/json', versions });
  }
  await put('/v1/buckets/Machines/columns', {
    columns: [
      { field: 'service', label: 'Service', kind: 'date', reminder: { person: 'who' } },
      { field: 'who', label: 'Who', kind: 'person' },
    ],
  });
  const ben = await stage.open('#/settings', stage.member(1));
  await ben.page.getByTestId('own-person').fill('Ben Itō');
  await ben.page.keyboard.press('Enter');
  await ben.page.getByTestId('other-person').check();
  await ben.page.getByText(/leaving the team on this computer and joining again/).waitFor();
  await screenshot(ben.page, 'same-person');
  await assertUsable(ben.page, 'the question after renaming');
  await ben.page.getByTestId('same-person').check();
  await ben.page.getByTestId('confirm-person').click();

  const anna = await stage.open('#/team');
  await card(anna.page, 'Ben Itō').getByText('Formerly Ben Ito').waitFor();
  await card(anna.page, 'Ben Itō').getByTestId('person-actions').click();
  await anna.page.getByTestId('merge-person').waitFor();
  await assertAccessible(anna.page, 'the menu of a person');
  await anna.page.getByTestId('merge-person').click();
  await anna.page.getByLabel('Name to merge').fill('Benny');
  await assertAccessible(anna.page, 'merging names');
  await anna.page.keyboard.press('Enter');
  await card(anna.page, 'Ben Itō')
    .getByText(/Formerly.*Benny/)
    .waitFor();
  await anna.page.getByTestId('merge-people-dialog').waitFor({ state: 'detached' });
  await anna.page.keyboard.press('Control+z');
  await card(anna.page, 'Ben Itō').getByText('Formerly Ben Ito', { exact: true }).waitFor();
  await card(anna.page, 'Ben Itō').getByTestId('person-actions').press('Enter');
  await anna.page.locator('[data-testid=merge-person]:focus').waitFor();
  await screenshot(anna.page, 'person-menu');
  await anna.page.keyboard.press('Enter');
  await anna.page.getByLabel('Name to merge').fill('Benny');
  await screenshot(anna.page, 'merge-names');
  await anna.page.keyboard.press('Enter');
  await anna.page.getByTestId('merge-people-dialog').waitFor({ state: 'detached' });
  for (const [opened, due] of [
    [anna, ['Lathe']],
    [ben, ['Drill', 'Saw']],
  ] as const) {
    await goTo(opened.page, '#/inbox');
    const titles = opened.page.getByTestId('due-today').locator('a strong');
    await soon(async () => assert.deepEqual((await titles.allInnerTexts()).sort(), due));
    await close(opened);
  }
});

test('a second computer chooses its person, and shares a corrected name', TIMEOUT, async () => {
  const opened = await openWindow(stage.browser, await stage.start('laptop', ['--name', 'Laptop']));
  const { page } = opened;
  await page.getByTestId('welcome-join').check({ force: true });
  await page.getByTestId('invite-input').fill((await stage.member().ask('POST', '/v1/invites')).json().invite);
  await page.getByTestId('welcome-person').fill('Anna Berg');
  await page.getByTestId('welcome-submit').click();
  await page.getByText('Anna Berg is already in this team on Front desk. Is that you?').waitFor();
  await page.getByRole('button', { name: 'I’m someone else…' }).click();
  const dialog = page.getByTestId('who-dialog');
  await dialog.getByText(/Add an initial/).waitFor();
  assert.ok(await dialog.getByRole('button', { name: 'Save' }).isDisabled());
  await screenshot(page, 'who');
  await assertUsable(page, 'choosing a person');
  await dialog.getByRole('radio', { name: /Ben Itō/ }).check();
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByTestId('nav-keys').waitFor();
  await goTo(page, '#/team');
  await card(page, 'Ben Itō').getByTestId('member').nth(1).waitFor();
  assert.equal(await card(page, 'Anna Berg').getByTestId('member').count(), 1);

  const workshop = await stage.open('#/settings', stage.member(1));
  for (const name of ['Benjamin Itō', 'Ben Itō']) {
    await goTo(page, '#/settings');
    await page.getByTestId('own-person').fill(name);
    await page.keyboard.press('Enter');
    await page.getByTestId('same-person').check();
    await page.getByText('The new name also applies to Workshop.').waitFor();
    await page.getByTestId('confirm-person').click();
    await page.getByTestId('own-names-shown').getByText(name).waitFor();
    await goTo(page, '#/team');
    await card(page, name).getByTestId('member').nth(1).waitFor();
    await soon(async () => assert.equal(await workshop.page.getByTestId('own-person').inputValue(), name));
  }
  await close(workshop);
  await close(opened);
});

test('one step changes or removes the shown devices of a person', TIMEOUT, async () => {
  await put('/v1/access', { enabled: true });
  const opened = await stage.open('#/team');
  const { page } = opened;
  const ben = card(page, 'Ben Itō');
  await page.getByTestId('use-phone').click();
  await page.getByTestId('phone-person').fill('Bem');
  await page.getByTestId('show-phone-code').click();
  const phone = await (await newContext(stage.browser)).newPage();
  await phone.goto(await page.getByTestId('phone-address').inputValue());
  await phone.getByTestId('nav-keys').waitFor();
  await goTo(phone, '#/inbox');
  await page.keyboard.press('Escape');
  await card(page, 'Bem').getByTestId('change-phone-person').click();
  await page.getByTestId('phone-person').fill('Ben Itō');
  await page.getByRole('button', { name: 'Save' }).click();
  await ben.getByTestId('phone').waitFor();
  const due = phone.getByTestId('due-today').locator('a strong');
  await soon(async () => assert.deepEqual((await due.allInnerTexts()).sort(), ['Drill', 'Saw']));
  await screenshotThemes(page, 'people');
  await assertUsable(page, 'people with their devices');

  await page.setViewportSize({ width: 390, height: 900 });
  await ben.getByTestId('person-access').click();
  await screenshot(page, 'people-narrow');
  await page.getByTestId('grant-reader').click();
  const shown = page.getByTestId('affected-devices').locator('p:first-child');
  await soon(async () => assert.deepEqual((await shown.allInnerTexts()).sort(), ['Bem’s phone', 'Laptop', 'Workshop']));
  await page.getByTestId('confirm-grant').click();
  await assertMembers('access', { 'Front desk': 'admin', Workshop: 'reader', Laptop: 'reader' });
  await soon(async () => assert.ok(await ben.getByTestId('set-phone-read-only').isChecked()));

  await ben.getByTestId('remove-person').click();
  await shown.nth(2).waitFor();
  await screenshot(page, 'remove-person');
  await assertAccessible(page, 'removing a person');
  await stage.member().ask('POST', '/v1/phones', { body: JSON.stringify({ name: 'Late', person: 'Ben Itō' }) });
  await ben.getByTestId('phone').nth(1).waitFor();
  await page.getByTestId('confirm-departure').click();
  await assertMembers('status', { 'Front desk': 'up', Workshop: 'removed', Laptop: 'removed' });
  await soon(async () => assert.deepEqual(await ben.locator('h3').allInnerTexts(), ['Late']));
  await phone.getByTestId('not-let-in').waitFor();
  await phone.context().close();
  await close(opened);
});

// @tier full
test('a phone on a colleague’s computer is changed and removed with its person', TIMEOUT, async () => {
  const { invite } = (await stage.member().ask('POST', '/v1/invites')).json();
  const args = ['--name', 'Office', '--person', 'Cleo Diaz'];
  const office = await stage.start('office', [...args, '--join', invite]);
  const body = JSON.stringify({ name: 'Dana’s phone', person: 'Dana' });
  const phone = await (await newContext(stage.browser)).newPage();
  await phone.goto((await office.ask('POST', '/v1/phones', { body })).json().url);
  await phone.getByTestId('nav-keys').waitFor();
  const opened = await stage.open('#/team');
  const { page } = opened;
  const dana = card(page, 'Dana');
  await dana.getByTestId('person-access').click();
  await page.getByTestId('grant-reader').waitFor();
  assert.equal(await page.getByTestId('grant-admin').count(), 0);
  await page.getByTestId('grant-reader').click();
  await page.getByTestId('confirm-grant').click();
  await dana.getByText('Read-only', { exact: true }).waitFor();
  assert.equal((await office.ask('GET', '/v1/phones')).json().phones[0].readOnly, true);

  await office.kill();
  await dana.getByTestId('remove-person').click();
  await page.getByText('The change applies when Office is back online.').waitFor();
  await screenshot(page, 'remove-phone');
  await page.getByTestId('confirm-departure').click();
  await dana.getByText('Removal pending').waitFor();
  await screenshot(page, 'phone-pending');
  await stage.start('office', args);
  await dana.waitFor({ state: 'detached' });
  await phone.context().close();
  await close(opened);
});
