// @tier full: screens beyond daily work
// @needs browser
/** Tests the ring, settings and activity screens in Chromium with real members. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { samePlace, until } from '../../cluster/harness/member-harness.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const TEXT = { 'content-type': 'text/plain' };

const stage = setStage(3);
const member = (index: number): RunningMember => stage.member(index);

async function write(of: RunningMember, path: string, body: string, query = ''): Promise<void> {
  const [bucket, key] = path.split('/');
  const answer = await of.ask('PUT', `/v1/buckets/${bucket}/keys/${key}${query}`, { headers: TEXT, body });
  assert.ok(answer.status === 200 || answer.status === 202, answer.text);
}

/** Reloads the page, then counts the calls it sends and the events it receives, by name. */
async function countFrames(page: Page): Promise<(name: string) => number> {
  const names: (string | undefined)[] = [];
  page.on('websocket', (socket) => {
    socket.on('framesent', ({ payload }) => names.push((JSON.parse(String(payload)) as { call: string }).call));
    socket.on('framereceived', ({ payload }) =>
      names.push((JSON.parse(String(payload)) as { event?: { type: string } }).event?.type),
    );
  });
  await page.reload();
  await page.getByTestId('ring-drawing').waitFor();
  return (wanted) => names.filter((name) => name === wanted).length;
}

async function dialWords(page: Page): Promise<string> {
  return (await page.getByTestId('ring-dial').getAttribute('aria-valuetext')) ?? '';
}

test('the ring shows which device holds what, also by keyboard and as a table', TIMEOUT, async () => {
  await write(member(0), 'notes/on-the-ring', 'a', '?w=all');
  const opened = await stage.openByKey('r');
  const { page } = opened;
  await page.getByTestId('ring-drawing').waitFor();
  await soon(async () =>
    assert.match(await page.getByTestId('ring-coverage').innerText(), /stored on 3 devices, and all are online/),
  );
  await soon(async () => assert.equal(await page.getByTestId('ring-seat').count(), 3));
  await soon(async () =>
    assert.equal(await page.getByTestId('ring-arcs').count(), 9, 'expected three tracks for each of three members'),
  );

  await page.getByTestId('ring-dial').focus();
  await page.keyboard.press('Home');
  await soon(async () =>
    assert.match(
      await dialWords(page),
      /^Partition 0 of 64: (Front desk|Workshop|Office), then ((Front desk|Workshop|Office)(, |$)){2}$/,
    ),
  );
  await page.keyboard.press('ArrowLeft');
  await soon(async () => assert.match(await dialWords(page), /^Partition 63 of 64/));
  await page.keyboard.press('Escape');
  await soon(async () => assert.match(await dialWords(page), /^64 partitions/));

  const counted = await countFrames(page);
  await page.keyboard.press('/');
  await page.keyboard.type('notes/on-the-ring');
  await page.keyboard.press('Enter');
  await page.locator('[data-testid=ring-answer][data-state=found]').waitFor();
  await soon(async () => assert.equal(await page.locator('[data-testid=ring-keeper][data-state=kept]').count(), 3));
  const before = counted('status');
  await soon(async () => assert.ok(counted('status') > before, 'the window has polled again'));
  const reasons = 2 + counted('members') + counted('team');
  assert.ok(
    counted('placement') <= reasons,
    `expected a placement request only per lookup or team change, got ${counted('placement')}`,
  );
  await soon(async () => assert.equal(await page.getByTestId('ring-pin').count(), 1));
  await soon(async () =>
    assert.deepEqual(
      (
        await page.getByTestId('ring-seat').evaluateAll((seats) => seats.map((seat) => seat.getAttribute('data-rank')))
      ).sort(),
      ['1', '2', '3'],
    ),
  );
  await page.waitForURL(/#\/ring\/notes\/on-the-ring$/);
  await screenshotThemes(page, 'ring');
  await assertAccessible(page, 'ring');

  await page.getByTestId('ring-member').first().click();
  await soon(async () => assert.equal(await page.locator('[data-testid=ring-arcs].dim').count(), 6));
  await page.keyboard.press('t');
  await page.getByTestId('ring-tables').waitFor();
  await soon(async () => assert.equal(await page.getByTestId('ring-table-member').count(), 3));
  await soon(async () => {
    const kept = await page.getByTestId('ring-table-group').locator('td:nth-child(2)').allInnerTexts();
    assert.equal(
      kept.reduce((sum, count) => sum + Number(count), 0),
      64,
    );
  });
  await screenshotThemes(page, 'ring-table');
  await assertAccessible(page, 'ring as tables');
  await page.getByTestId('ring-lookup').fill('no slash');
  await page.getByTestId('ring-lookup-submit').click();
  await page.getByRole('alert').filter({ hasText: 'a slash' }).waitFor();
  await close(opened);
});

test('the ring tracks member changes and stays visible when its member stops', TIMEOUT, async () => {
  const gone = member(2);
  const opened = await stage.openByKey('r');
  const { page, complaints } = opened;
  await page.getByTestId('ring-drawing').waitFor();
  await gone.kill();
  await page.locator(`[data-testid=ring-member][data-member="${gone.memberId}"][data-liveness=down]`).waitFor();
  for (let count = 0; count < 12; count += 1) await write(member(0), `notes/while-away-${count}`, 'x');
  await page
    .locator(`[data-testid=ring-hints][data-member="${gone.memberId}"]`)
    .or(page.getByTestId('ring-traffic').filter({ hasText: 'queued for' }))
    .first()
    .waitFor();
  await soon(async () =>
    assert.match(
      await page.getByTestId('ring-coverage').innerText(),
      /^All 64 partitions have 2 of 3 copies available/,
    ),
  );
  await screenshotThemes(page, 'ring-away');
  await assertAccessible(page, 'ring with an offline member');
  await stage.startAgain(2, samePlace(gone));
  await page.getByTestId('ring-coverage').filter({ hasText: 'stored on 3 devices' }).waitFor(SLOW);
  await page.getByTestId('ring-traffic').filter({ hasText: 'No pending hints or transfers' }).waitFor(SLOW);
  assert.deepEqual(complaints, []);
  await opened.context.close();

  const alone = await stage.start('alone', ALONE);
  const single = await stage.openByKey('r', alone);
  await single.page.getByTestId('ring-coverage').filter({ hasText: 'stored on one device' }).waitFor();
  await alone.kill();
  await single.page.getByTestId('engine-lost').waitFor();
  await soon(async () => assert.equal(await single.page.getByTestId('ring-seat').count(), 1));
  await assertAccessible(single.page, 'ring without the engine');
  await single.context.close();
});

test('settings change the theme and the replication settings', TIMEOUT, async () => {
  await write(member(0), 'notes/a-record', 'a');
  const opened = await stage.openByKey('s');
  const { page } = opened;
  await page.getByTestId('settings').waitFor();
  await page.getByTestId('theme-dark').check();
  await soon(async () => assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark'));
  await page.getByTestId('theme-system').check();
  await soon(async () => assert.equal(await page.locator('html').getAttribute('data-theme'), null));
  await screenshotThemes(page, 'settings');
  await assertAccessible(page, 'settings');
  await page.getByTestId('open-advanced').click();
  await page.getByTestId('device').nth(2).waitFor();
  const shown = page.getByTestId('settings-device');
  await soon(async () => assert.match(await shown.innerText(), new RegExp(`m1[^]*${member(0).memberId}`)));
  const device = await shown.innerText();
  assert.match(device, /identity\.key[^]*mode 0600[^]*isn’t encrypted[^]*http:\/\/127\.0\.0\.1[^]*http-token/);
  assert.equal(device.includes(member(0).token), false);

  await screenshotThemes(page, 'settings-advanced');
  await assertAccessible(page, 'advanced settings');
  await page.getByTestId('open-folder-settings').click();
  await page.getByTestId('settings-bucket-select').selectOption('notes');
  await page.getByTestId('settings-quorums').click();
  await page.getByTestId('settings-replication').filter({ hasText: 'saved once 2 of 3 devices' }).waitFor();
  await soon(async () => assert.equal(await page.getByTestId('settings-save').isDisabled(), true));
  await screenshotThemes(page, 'settings-folder');
  await assertAccessible(page, 'settings of a folder');
  await page.getByTestId('setting-w').selectOption('3');
  await page.getByTestId('setting-n').selectOption('2');
  await page.getByRole('alert').filter({ hasText: 'can’t exceed the number of copies (2)' }).waitFor();
  await soon(async () => assert.equal(await page.getByTestId('settings-save').isDisabled(), true));
  await page.getByTestId('setting-w').selectOption('all');
  await page.getByTestId('setting-resolution').selectOption('lww');
  await page.getByTestId('setting-history-versions').fill('3');
  await page.getByTestId('settings-warning').filter({ hasText: 'discarded without warning' }).waitFor();
  await page.getByTestId('setting-search').selectOption('off');
  await page.getByTestId('settings-warning').filter({ hasText: 'With search off' }).scrollIntoViewIfNeeded();
  await screenshotThemes(page, 'settings-warnings');
  await assertAccessible(page, 'settings with warnings');
  await page.getByTestId('settings-save').click();
  await page.getByText('Settings for notes saved').waitFor();
  await until('another member has the settings', async () => {
    const { n, w, resolution, historyVersions, r } = (await member(1).ask('GET', '/v1/buckets/notes')).json();
    return JSON.stringify([n, w, resolution, historyVersions, r]) === '[2,"all","lww",3,"quorum"]';
  });
  await page.getByTestId('nav-keys').click();
  await page.getByTestId('bucket').filter({ hasText: 'notes' }).click();
  await page.getByTestId('bucket-menu').click();
  await page.getByTestId('bucket-settings').click();
  await page.waitForURL(/#\/settings\/notes$/);
  await soon(async () => assert.equal(await page.getByTestId('setting-n').inputValue(), '2'));
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByTestId('palette-input').fill('walnut');
  await page.getByTestId('palette').getByText('search is turned off for notes').waitFor();
  await screenshotThemes(page, 'palette-unindexed');
  await close(opened);
});

test('settings set and remove a passphrase for the device’s key', TIMEOUT, async () => {
  const opened = await stage.openByKey('v');
  const { page } = opened;
  const [first, again, button] = [
    page.getByTestId('key-passphrase'),
    page.getByTestId('key-again'),
    page.getByTestId('key-protect'),
  ];
  const isEncrypted = async (): Promise<boolean> =>
    (await member(0).ask('GET', '/v1/status')).json().access.key.isProtected;
  await page.getByTestId('key-state').filter({ hasText: 'isn’t encrypted' }).waitFor();
  await soon(async () =>
    assert.deepEqual(
      [await page.getByTestId('key-by-nothing').isChecked(), await first.count(), await button.count()],
      [true, 0, 0],
    ),
  );
  await soon(async () => assert.equal(await page.getByTestId('key-by-keychain').isDisabled(), true));
  await soon(async () =>
    assert.match(
      await page.getByTestId('settings-key').innerText(),
      /System keychain\s+Only available in the desktop app/,
    ),
  );
  await page.getByTestId('key-by-passphrase').check();
  await first.fill('correct horse');
  await again.fill('correct house');
  await page.getByRole('alert').filter({ hasText: 'Passphrases don’t match' }).waitFor();
  await soon(async () => assert.equal(await button.isDisabled(), true));
  await assertAccessible(page, 'a passphrase that was mistyped');
  for (const field of [first, again]) await field.fill('short');
  await button.click();
  await page.getByRole('alert').filter({ hasText: '8 to 1024 characters' }).waitFor();
  await soon(async () => assert.equal(await isEncrypted(), false));
  for (const field of [first, again]) await field.fill('correct horse');
  await button.click();
  await page.getByTestId('key-state').filter({ hasText: 'encrypted with a passphrase' }).waitFor();
  await page.getByTestId('key-said').filter({ hasText: 'need the passphrase the next time Ringleaf starts' }).waitFor();
  await soon(async () => assert.equal(await isEncrypted(), true));
  await soon(async () => assert.deepEqual([await first.inputValue(), await again.inputValue()], ['', '']));
  await soon(async () =>
    assert.match(
      await page.getByTestId('settings-device').innerText(),
      /mode 0600[^]*The key is encrypted with a passphrase/,
    ),
  );
  await assertAccessible(page, 'settings with an encrypted key');
  await soon(async () => assert.equal(await page.getByTestId('key-by-passphrase').isChecked(), true));
  await soon(async () => assert.equal(await button.innerText(), 'Change passphrase'));
  await page.getByTestId('key-by-nothing').check();
  await button.click();
  await page.getByTestId('key-state').filter({ hasText: 'isn’t encrypted' }).waitFor();
  await soon(async () => assert.equal(await isEncrypted(), false));
  await close(opened);
});

test('settings work without a bucket and report a stopped member', TIMEOUT, async () => {
  const alone = await stage.start('no-bucket', ALONE);
  const { page, context } = await stage.openByKey('s', alone);
  await page.getByTestId('settings-no-desktop').filter({ hasText: 'in a browser' }).waitFor();
  await page.getByTestId('open-advanced').click();
  await page.getByTestId('no-folder').waitFor();
  await assertAccessible(page, 'advanced settings without a folder');
  await goTo(page, '#/settings/later');
  await page.getByTestId('settings-quorums').click();
  await page.getByTestId('setting-n').selectOption('1');
  await alone.kill();
  await page.getByTestId('engine-lost').waitFor();
  await soon(async () => assert.equal(await page.getByTestId('settings-save').isDisabled(), true));
  await soon(async () =>
    assert.equal(await page.getByTestId('setting-n').inputValue(), '1', 'the unsaved change must be preserved'),
  );
  await context.close();
});

test('activity updates live and can be filtered and exported', TIMEOUT, async () => {
  const opened = await stage.openByKey('a');
  const { page } = opened;
  const line = (words: string | RegExp) => page.getByTestId('activity-line').filter({ hasText: words });
  await page.getByTestId('activity').waitFor();
  await write(member(1), 'diary/monday', 'a', '?w=all');
  await line('Ben Ito changed monday in diary').waitFor();
  for (let count = 0; count < 7; count += 1) await write(member(0), `diary/day-${count}`, 'x');
  await line('You changed 7 items in diary').waitFor();
  await write(member(1), 'diary/monday', 'b', '?w=all');
  await line('monday in diary has a conflict').waitFor();

  const gone = member(2);
  await gone.kill();
  await page.getByTestId('activity-search').fill('Office');
  await line('Office disconnected').waitFor();
  for (let count = 0; count < 5; count += 1) await write(member(0), `diary/away-${count}`, 'x');
  await stage.startAgain(2);
  await line('Office reconnected').waitFor(SLOW);
  await line('synced to Office').waitFor(SLOW);
  await page.getByTestId('activity-search').press('Escape');
  await line('Office disconnected').waitFor({ state: 'detached' });
  await screenshotThemes(page, 'activity');
  await assertAccessible(page, 'activity');

  await page.getByTestId('activity-more').first().click();
  await page.keyboard.press('f');
  await page.keyboard.type('disconnected');
  await soon(async () =>
    assert.deepEqual(
      await page
        .getByTestId('activity-line')
        .evaluateAll((lines) => [...new Set(lines.map((one) => one.getAttribute('data-kind')))]),
      ['away'],
    ),
  );
  await page.keyboard.press('Escape');
  await page.locator('[data-testid=activity-topic][data-topic=conflicts]').click();
  await soon(async () => assert.equal(await page.getByTestId('activity-line').count(), 1));
  await page.keyboard.press('f');
  await page.keyboard.type('nothing is like this');
  await page.getByTestId('empty-state').filter({ hasText: 'No results' }).waitFor();
  await assertAccessible(page, 'activity with nothing found');
  await page.getByTestId('activity-show-all').click();

  const download = page.waitForEvent('download');
  await page.getByTestId('activity-export').click();
  const path = await (await download).path();
  const kinds = (await readFile(path, 'utf8'))
    .trimEnd()
    .split('\n')
    .map((text) => (JSON.parse(text) as { kind: string }).kind);
  for (const kind of ['put', 'conflict', 'away', 'back', 'hints'])
    assert.ok(kinds.includes(kind), `expected ${kind} in ${kinds.join()}`);
  // Retry, because a new entry such as an anti-entropy exchange can appear between the two requests.
  await soon(async () => {
    const news = (await member(0).ask('GET', '/v1/activity?limit=1')).json();
    assert.equal(news.entries.length, 1);
    assert.deepEqual((await member(0).ask('GET', `/v1/activity?after=${news.latest}`)).json().entries, []);
  });
  await line('monday in diary has a conflict').getByRole('link').click();
  await page.getByTestId('merge-save').waitFor();
  await close(opened);
});

test('activity shows an empty state and reports a stopped member', TIMEOUT, async () => {
  const alone = await stage.start('quiet', ALONE);
  const { page, context } = await stage.openByKey('a', alone);
  await page.getByTestId('empty-state').filter({ hasText: 'No changes yet' }).waitFor();
  await assertAccessible(page, 'quiet activity');
  await write(alone, 'notes/first', 'a');
  await page.getByTestId('activity-line').filter({ hasText: 'You changed first in notes' }).waitFor();
  await alone.kill();
  await page.getByTestId('engine-lost').waitFor();
  await soon(async () =>
    assert.equal(await page.getByTestId('activity-line').count(), 1, 'loaded content must stay visible'),
  );
  await context.close();
});
