// @tier full
// @needs browser
/** The Inbox of a person whose device was off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf, writeApart, writeInTurn } from '../harness/apart.ts';
import { assertUsable, chooseCompletion, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);
const contentType = 'application/json';

test('a task, a mention and an overruled version reach a colleague who was off', TIMEOUT, async () => {
  const columns = [
    { field: 'who', label: 'Owner', kind: 'person' },
    { field: 'due', label: 'Due', kind: 'date', reminder: { person: 'who' } },
  ];
  await stage.member().ask('PUT', '/v1/buckets/Tasks/columns', { body: JSON.stringify({ columns }) });
  await writeInTurn(stage.members, {
    bucket: 'Tasks',
    key: 'Order tips',
    contentType,
    versions: ['{"due":"2020-01-06"}'],
  });
  await writeInTurn(stage.members, {
    bucket: 'Notes',
    key: 'Meeting',
    contentType: 'text/markdown',
    versions: ['Ask'],
  });
  const versions = ['{"Room":"Cellar"}', '{"Room":"Attic"}'];
  await writeApart(stage.members, { bucket: 'Stock', key: 'Confocal', contentType, base: '{"Room":"Hall"}', versions });
  await stage.member(1).kill();

  const first = await stage.open('#/keys/Notes/Meeting');
  const anna = first.page;
  const saved = (bucket: string, key: string, text: RegExp) =>
    soon(async () => assert.match((await stage.member().ask('GET', pathOf(bucket, key))).text, text));
  await anna.locator('.cm-content').click();
  await anna.keyboard.press('Control+End');
  await anna.keyboard.type(' @it');
  await chooseCompletion(anna, 'Ben Ito');
  await anna.keyboard.insertText('about the freezer');
  await saved('Notes', 'Meeting', /@Ben Ito about the freezer/);
  await goTo(anna, '#/keys/Tasks/Order%20tips');
  await anna.getByRole('combobox', { name: 'Owner' }).click();
  await anna.getByRole('option', { name: 'Ben Ito' }).click();
  await saved('Tasks', 'Order tips', /Ben Ito/);
  await goTo(anna, '#/conflicts/Stock/Confocal');
  await anna.getByTestId('merge-row').getByText('Attic').first().click();
  await anna.getByTestId('merge-save').click();
  await soon(async () => assert.deepEqual(await siblingsOf(stage.member(), 'Stock', 'Confocal'), versions.slice(1)));
  await close(first);

  const second = await stage.open('#/home', await stage.startAgain(1));
  const ben = second.page;
  const toast = ben.locator('[data-sonner-toast]').filter({ hasText: 'Order tips' }).first();
  await toast.waitFor(SLOW);
  const badge = ben.getByTestId('nav-inbox-count');
  await badge.filter({ hasText: '4' }).click();
  await toast.waitFor({ state: 'detached', ...SLOW });
  const link = (name: string) => ben.getByTestId('mention-row').getByRole('link', { name });
  for (const name of ['Assigned to you', 'about the freezer', 'View your version']) await link(name).waitFor();
  await screenshotThemes(ben, 'inbox-list');
  await assertUsable(ben, 'notices in the Inbox');
  await link('View your version').press('Enter');
  await ben.getByTestId('history').getByRole('treeitem', { name: 'Ben Ito', selected: true }).waitFor();
  await screenshot(ben, 'inbox-version');
  await ben.keyboard.press('Escape');
  await badge.filter({ hasText: '3' }).waitFor();
  await ben.setViewportSize({ width: 390, height: 760 });
  await screenshot(ben, 'inbox-narrow');
  await link('Assigned to you').click();
  await ben.waitForURL(/Tasks\/Order%20tips$/);
  await close(second);
});

test('a bulk merge is one notice with its values', TIMEOUT, async () => {
  const columns = [{ field: 'price', label: 'Price', kind: 'money', currency: 'EUR' }];
  await stage.member().ask('PUT', '/v1/buckets/Shop/columns', { body: JSON.stringify({ columns }) });
  const opened = await stage.open('#/inbox', stage.member(2));
  const { page } = opened;
  for (const key of ['Bell', 'Chain', 'Saddle']) {
    const path = pathOf('Shop', key);
    const read = async () =>
      (
        JSON.parse((await stage.member().ask('GET', path, { headers: { accept: contentType } })).text) as {
          context: string;
        }
      ).context;
    const put = (member: number, price: number, context?: string) =>
      stage
        .member(member)
        .ask('PUT', `${path}?w=all`, {
          body: JSON.stringify({ price }),
          headers: { 'content-type': contentType, ...(context && { 'x-causal-context': context }) },
        });
    await put(0, 10);
    const base = await read();
    await put(2, 13, base);
    await put(0, 12, base);
    await put(0, 12, await read());
  }
  const row = page.getByTestId('mention-row').filter({ hasText: /chose .*€12.* over your .*€13/ });
  await row.getByText(/2.* more items/).press('Enter');
  const badge = page.getByTestId('nav-inbox-count');
  await badge.filter({ hasText: '1' }).waitFor();
  await screenshotThemes(page, 'inbox-folded');
  await assertUsable(page, 'a folded notice');
  await page.setViewportSize({ width: 390, height: 760 });
  await screenshot(page, 'inbox-folded-narrow');
  await row.getByRole('button', { name: 'Mark as read' }).click();
  await page.getByTestId('mentions-read').waitFor({ state: 'detached' });
  await close(opened);
});
