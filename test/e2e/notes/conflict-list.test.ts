// @tier ci
// @needs browser
/** Tests the Inbox's list of conflicts and its bulk merges, in Chromium with three real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { eachLimit } from '../../../main/shared/each-limit.ts';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeApart } from '../harness/apart.ts';
import { assertReachable, assertUsable, close } from '../harness/browser.ts';
import { outOfReach } from '../harness/fits.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const JSON_TYPE = 'application/json';

const stage = setStage(3);

const first = (): RunningMember => stage.member();

async function only(bucket: string, key: string, member = first()): Promise<unknown> {
  const [value, ...others] = await siblingsOf(member, bucket, key);
  assert.deepEqual(others, []);
  return JSON.parse(value ?? 'null');
}

/** Checks the screen in both themes, at 200 % and at the width of a phone. */
async function inspect(page: Page, name: string): Promise<void> {
  const size = page.viewportSize() ?? assert.fail();
  await screenshotThemes(page, name);
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshot(page, `${name}-390`);
  await soon(async () => assert.deepEqual(await outOfReach(page), []));
  await page.setViewportSize(size);
  await assertUsable(page, name);
}

test('selected conflicts are resolved with one person’s version', TIMEOUT, async () => {
  const keys = ['Bell', 'Chain', 'Pump'];
  const versions = ['{"price":2}', '{"price":3}'];
  for (const key of keys)
    await writeApart(stage.members, { bucket: 'Spares', key, contentType: JSON_TYPE, base: '{"price":1}', versions });
  const opened = await stage.open('#/inbox');
  const { page } = opened;
  const shows = (testid: string, hasText: string) => page.getByTestId(testid).filter({ hasText }).waitFor();
  await page.getByTestId('conflict-asked').filter({ hasText: '2 or 3' }).nth(2).waitFor();
  await page.getByRole('checkbox', { name: 'Select Bell' }).click();
  await page.getByRole('checkbox', { name: 'Select Pump' }).click({ modifiers: ['Shift'] });
  await shows('conflict-selection', '3 selected');
  await assertUsable(page, 'selected conflicts');
  await page.getByRole('button', { name: 'Use Ben Ito’s' }).click();
  await shows('safe-apply', 'Resolve 3 conflicts');
  await assertUsable(page, 'the preview of a bulk merge');
  await page.keyboard.press('Control+Enter');
  await shows('safe-dialog', '3 conflicts resolved.');
  for (const key of keys)
    await soon(async () => assert.deepEqual(await only('Spares', key, stage.member(2)), { price: 2 }));
  await close(opened);
});

// @tier full
test('sixty conflicts are resolved with one person’s prices, and restored', TIMEOUT, async () => {
  const columns = [
    { field: 'name', label: 'Name', kind: 'text', role: 'title' },
    { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
    { field: 'shelf', label: 'Shelf', kind: 'text' },
  ];
  const request = { headers: { 'content-type': JSON_TYPE }, body: JSON.stringify({ columns }) };
  await answered(() => first().ask('PUT', '/v1/buckets/Stock/columns', request));
  const numbers = Array.from({ length: 60 }, (_, index) => index + 1);
  // The keys sort in the opposite order of the titles.
  const keyOf = (number: number): string => `r${99 - number}`;
  const tyre = (number: number, rise: number, shelf = 'A1') => ({
    name: `Tyre ${number}`,
    price: number + rise,
    shelf,
  });
  const shelfOf = (number: number): string => (number % 3 === 0 ? 'B2' : 'A1');
  const versionsOf = (number: number): string[] =>
    [tyre(number, 25), tyre(number, 29, shelfOf(number))].map((row) => JSON.stringify(row));
  await eachLimit(numbers, 10, (number) =>
    writeApart(stage.members, {
      bucket: 'Stock',
      key: keyOf(number),
      contentType: JSON_TYPE,
      base: JSON.stringify(tyre(number, 20)),
      versions: versionsOf(number),
    }),
  );
  const note = {
    bucket: 'Meetings',
    contentType: 'text/markdown',
    base: '# Hours\n\nFrom next week the workshop and the shop open at 9.\n',
  };
  const [early, late] = [note.base.replace('9', '8'), note.base.replace('9', '10')];
  await writeApart(stage.members, { ...note, key: 'Monday.md', versions: [early, late] });
  await writeApart(stage.members, { ...note, key: 'Old rota.md', versions: [null, late] });
  await writeApart([first(), stage.member(2)], { ...note, key: 'Summer.md', versions: [early, late] });

  const opened = await stage.open('#/inbox');
  const { page } = opened;
  const shows = (testid: string, hasText: string | RegExp) =>
    page.getByTestId(testid).filter({ hasText }).first().waitFor();
  const checkbox = (name: string) => page.getByRole('checkbox', { name, exact: true });
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await soon(async () =>
    assert.deepEqual((await page.getByTestId('conflict-title').allTextContents()).slice(0, 14), [
      'Monday',
      'Old rota',
      'Summer',
      ...numbers.slice(0, 11).map((number) => `Tyre ${number}`),
    ]),
  );
  await shows('conflict-asked', 'Price: €36.00 or €40.00');
  await shows('conflict-asked', 'Hours: “…open at 8.” or “…open at 10.”');
  await inspect(page, 'inbox-list');

  await checkbox('Select Tyre 2').click();
  await checkbox('Select Tyre 5').click({ modifiers: ['Shift'] });
  await shows('conflict-selection', '4 selected');
  await press('Shift+ArrowUp');
  await shows('conflict-selection', '3 selected');
  await checkbox('Select all in Meetings').click();
  await shows('conflict-selection', /6 selected.*Use mine/s);
  await inspect(page, 'inbox-selection');
  await page.getByRole('button', { name: 'Use Ben Ito’s' }).click();
  await shows('safe-skipped', 'No version by Ben Ito: Summer');
  await shows('safe-dialog', '1 item will be deleted.');
  await shows('safe-discarded', /€31.00\s+Version by Cleo Diaz/);
  await inspect(page, 'inbox-preview');
  await press('Escape');
  await page.getByTestId('safe-dialog').waitFor({ state: 'detached' });

  await press('Escape', 'Home', 'Enter', 'j', 'x');
  await shows('conflict-selection', /60 selected.*Use Ben Ito’s/s);
  await press('Tab', 'Enter');
  await shows('safe-apply', 'Resolve 60 conflicts');
  await screenshotThemes(page, 'inbox-sixty');
  await press('Control+Enter');
  await shows('safe-dialog', '60 conflicts resolved.');
  await shows('conflict-count', /^3$/);
  await screenshotThemes(page, 'inbox-done');
  await eachLimit(numbers, 10, (number) =>
    soon(async () =>
      assert.deepEqual(await only('Stock', keyOf(number), stage.member(2)), tyre(number, 25, shelfOf(number))),
    ),
  );

  await press('Shift+Tab', 'Enter');
  await shows('safe-dialog', 'Merge undone.');
  await eachLimit(numbers, 10, (number) =>
    soon(async () =>
      assert.deepEqual((await siblingsOf(stage.member(1), 'Stock', keyOf(number))).toSorted(), versionsOf(number)),
    ),
  );
  await press('Enter');
  await shows('conflict-count', '63');
  await page.reload();
  await checkbox('Select all in Stock').click();
  await shows('conflict-selection', /60 selected\s+BI\s+Use Ben Ito’s.*Use Cleo Diaz’s/s);

  await page.getByTestId('conflict-title').getByText('Tyre 9', { exact: true }).click();
  await page.getByTestId('merge-save').waitFor();
  await press(']');
  await page.getByRole('heading', { name: 'Tyre 10' }).waitFor();
  await close(opened);
});

// @tier full
test('safe merges are previewed, applied together and undone together', TIMEOUT, async () => {
  const base = '{"a":1,"b":1}';
  for (const key of ['safe 1', 'safe 2', 'safe 3'])
    await writeApart(stage.members, {
      bucket: 'bulk',
      key,
      contentType: JSON_TYPE,
      base,
      versions: ['{"a":2,"b":1}', '{"a":1,"b":3}'],
    });
  await writeApart(stage.members, {
    bucket: 'bulk',
    key: 'clash',
    contentType: JSON_TYPE,
    base,
    versions: ['{"a":2,"b":1}', '{"a":5,"b":1}'],
  });
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('conflict-row').filter({ hasText: 'safe 3' }).waitFor();
  await page.keyboard.press('a');
  await page.getByTestId('safe-item').filter({ hasText: 'safe 3' }).waitFor();
  await soon(async () => assert.equal(await page.getByTestId('safe-item').filter({ hasText: 'clash' }).count(), 0));
  await soon(async () =>
    assert.equal((await siblingsOf(first(), 'bulk', 'safe 1')).length, 2, 'a preview saves nothing'),
  );
  await screenshotThemes(page, 'safe-preview');
  await assertUsable(page, 'preview of the bulk merge');
  await page.getByTestId('safe-item').filter({ hasText: 'safe 2' }).getByRole('checkbox').uncheck();
  await page.getByTestId('safe-apply').click();
  await page.getByTestId('safe-done').waitFor();
  await soon(async () => assert.deepEqual(await only('bulk', 'safe 1'), { a: 2, b: 3 }));
  await soon(async () => assert.equal((await siblingsOf(first(), 'bulk', 'safe 2')).length, 2));
  await soon(async () => assert.equal((await siblingsOf(first(), 'bulk', 'clash')).length, 2));
  await page.getByTestId('safe-undo').click();
  await page.getByTestId('safe-close').waitFor();
  await page.getByTestId('safe-done').waitFor();
  await soon(async () =>
    assert.deepEqual([...(await siblingsOf(first(), 'bulk', 'safe 1'))].sort(), ['{"a":1,"b":3}', '{"a":2,"b":1}']),
  );
  await page.getByTestId('safe-close').click();
  await page.getByTestId('conflict-safe').nth(2).waitFor();
  await page.getByTestId('apply-all-safe').click();
  await page.locator('[data-testid=safe-apply]:enabled').click();
  await page.getByTestId('safe-done').waitFor();
  for (const key of ['safe 1', 'safe 2', 'safe 3'])
    await soon(async () =>
      assert.deepEqual(await only('bulk', key), { a: 2, b: 3 }, 'an undone merge must be repeatable'),
    );
  await page.getByTestId('safe-close').click();
  await close(opened);
});

test('a long inbox loads pages and renders only visible rows', TIMEOUT, async () => {
  const member = await stage.start('alone', ALONE);
  const keys = Array.from({ length: 230 }, (_, index) => `k${String(index).padStart(3, '0')}`);
  for (let from = 0; from < keys.length; from += 10) {
    await Promise.all(
      keys
        .slice(from, from + 10)
        .map((key) => writeApart([member], { bucket: 'zz', key, contentType: 'text/plain', versions: ['one', 'two'] })),
    );
  }
  const listed: string[] = [];
  for (let next: string | undefined = '', page; next !== undefined; next = page.next as string | undefined) {
    page = (await member.ask('GET', `/v1/conflicts?bucket=zz&limit=100${next === '' ? '' : `&after=${next}`}`)).json();
    listed.push(...(page.conflicts as { key: string }[]).map(({ key }) => key));
  }
  assert.deepEqual(listed, keys);
  const opened = await stage.open('#/home', member);
  const { page } = opened;
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('conflict-row').first().waitFor();
  await soon(async () => assert.ok((await page.getByTestId('conflict-row').count()) < 60));
  const last = page.locator('[data-testid=conflict-row]:focus').filter({ hasText: 'k229' });
  await soon(async () => {
    await page.keyboard.press('End');
    assert.ok((await last.count()) > 0, 'the last page is loaded');
  });
  await soon(async () => assert.ok((await page.getByTestId('conflict-row').count()) < 60));
  await assertReachable(page, 'long inbox');
  await screenshot(page, 'inbox-long');
  await close(opened);
});
