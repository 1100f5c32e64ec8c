// @tier ci
// @needs browser
/** Tests merging conflicts in Chromium with real members, mostly by keyboard. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { soon, until } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeApart, type Apart } from '../harness/apart.ts';
import { assertUsable, close, goTo, type OpenWindow } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const JSON_TYPE = 'application/json';

const stage = setStage(3);

const first = (): RunningMember => stage.member();

/** Creates a conflict and opens its merge view. */
async function openMerge(apart: Apart): Promise<OpenWindow> {
  await writeApart(stage.members, apart);
  const opened = await stage.open();
  await goToMerge(opened.page, apart);
  return opened;
}

/** Declares the field `count` as a count, so that a merge offers its sum. */
async function declareCount(bucket: string): Promise<void> {
  const body = JSON.stringify({ columns: [{ field: 'count', label: 'count', kind: 'count' }] });
  await answered(() =>
    first().ask('PUT', `/v1/buckets/${bucket}/columns`, { headers: { 'content-type': JSON_TYPE }, body }),
  );
}

async function goToMerge(page: Page, { bucket, key }: Pick<Apart, 'bucket' | 'key'>): Promise<void> {
  await goTo(page, `#/conflicts/${bucket}/${encodeURIComponent(key)}`);
  await page.getByTestId('merge-save').waitFor();
}

async function saved(page: Page): Promise<void> {
  await page.keyboard.press('Control+Enter');
  await page.getByTestId('merge-saved').waitFor();
}

async function only(bucket: string, key: string): Promise<Record<string, unknown>> {
  const [value, ...others] = await siblingsOf(first(), bucket, key);
  assert.deepEqual(others, []);
  return JSON.parse(value ?? 'null') as Record<string, unknown>;
}

test('two versions can be merged and the merge undone by keyboard', TIMEOUT, async () => {
  const name = { bucket: 'two', key: 'lamp' };
  await declareCount(name.bucket);
  await writeApart(stage.members, {
    ...name,
    contentType: JSON_TYPE,
    base: '{"room":1,"count":4}',
    versions: ['{"room":2,"count":5}', '{"room":1,"count":3}'],
  });
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('nav-conflicts-count').waitFor();
  for (const key of ['g', 'c']) await page.keyboard.press(key);
  await page.getByTestId('conflict-row').first().waitFor();
  await page.keyboard.press('j');
  await page.locator('[data-testid=conflict-row]:focus').filter({ hasText: 'lamp' }).waitFor();
  await page.keyboard.press('Enter');
  await page.getByTestId('merge-save').waitFor();
  await assertUsable(page, 'merge of two');
  await page.keyboard.press('n');
  await page.keyboard.press('s');
  await saved(page);
  await soon(async () => assert.deepEqual(await only('two', 'lamp'), { room: 2, count: 4 }));
  await page.keyboard.press('u');
  await page.getByTestId('merge-save').waitFor();
  await until('the siblings are back', async () => (await siblingsOf(first(), 'two', 'lamp')).length === 2);
  await soon(async () =>
    assert.deepEqual([...(await siblingsOf(first(), 'two', 'lamp'))].sort(), [
      '{"room":1,"count":3}',
      '{"room":2,"count":5}',
    ]),
  );
  await page.getByTestId('merge-progress').filter({ hasText: 'All resolved' }).waitFor();
  await screenshotThemes(page, 'merge-undone');
  await page.keyboard.press('x');
  await saved(page);
  await soon(async () => assert.deepEqual(await only('two', 'lamp'), { room: 2 }));
  await close(opened);
});

test('teammates see who is merging a key until the merge is saved', TIMEOUT, async () => {
  const opened = await openMerge({
    bucket: 'both',
    key: 'rota',
    contentType: 'text/plain',
    base: 'one',
    versions: ['two', 'three'],
  });
  const second = await stage.open('#/conflicts', stage.member(1));
  await second.page.getByTestId('conflict-row').filter({ hasText: 'rota' }).getByTestId('conflict-merging').waitFor();
  await screenshotThemes(second.page, 'conflicts-merged-elsewhere');
  await assertUsable(second.page, 'inbox with a merge elsewhere');
  await goToMerge(second.page, { bucket: 'both', key: 'rota' });
  for (const { page } of [opened, second]) await page.getByTestId('merge-others').waitFor();
  await screenshotThemes(second.page, 'merge-elsewhere');
  await assertUsable(second.page, 'a merge that somebody else does too');
  await opened.page.keyboard.press('Escape');
  await second.page.getByTestId('merge-others').waitFor({ state: 'detached' });
  await second.page.keyboard.press('1');
  await saved(second.page);
  // The choices already made stay visible.
  await second.page.getByTestId('merge-card').getByTestId('merge-result-cell').filter({ hasText: 'two' }).waitFor();
  await close(second);
  await close(opened);
});

test('five versions of twenty fields can be merged by keyboard', TIMEOUT, async () => {
  const fields = Array.from({ length: 20 }, (_, index) => `field ${index}`);
  const version = (number: number): string =>
    JSON.stringify(
      Object.fromEntries(
        fields.map((field, index) => [field, index % 4 === 3 && number !== 2 ? 'old' : `${field} by ${number}`]),
      ),
    );
  const opened = await openMerge({
    bucket: 'five',
    key: 'form',
    contentType: JSON_TYPE,
    base: JSON.stringify(Object.fromEntries(fields.map((field) => [field, 'old']))),
    versions: [1, 2, 3, 4, 5].map(version),
  });
  const { page } = opened;
  await soon(async () => assert.equal(await page.getByTestId('merge-column').count(), 6));
  await screenshotThemes(page, 'merge-five');
  await assertUsable(page, 'merge of five');
  for (let left = 15; left > 0; left -= 1) await page.keyboard.press('3');
  await page.keyboard.press('e');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('typed');
  await page.keyboard.press('Escape');
  await page.getByTestId('merge-progress').filter({ hasText: 'All resolved' }).waitFor();
  await saved(page);
  const result = await only('five', 'form');
  assert.equal(Object.values(result).filter((value) => value === 'typed').length, 1);
  assert.equal(
    Object.entries(result).filter(([field, value]) => value === `${field} by 2` && Number(field.slice(6)) % 4 === 3)
      .length,
    5,
    'what only one changed is taken',
  );
  await close(opened);
});

test('a merge of twenty-five versions shows each variant once', TIMEOUT, async () => {
  const versions = Array.from({ length: 25 }, (_, index) =>
    JSON.stringify({ count: 101 + index, shelf: index % 3 === 0 ? 'B' : 'A', by: `row ${index}` }),
  );
  await declareCount('many');
  const opened = await openMerge({
    bucket: 'many',
    key: 'stock',
    contentType: JSON_TYPE,
    base: '{"count":100,"shelf":"A","by":""}',
    versions,
  });
  const { page } = opened;
  const row = (label: string) => page.locator(`[data-testid=merge-row][data-label="${label}"]`);
  await soon(async () => assert.equal(await row('shelf').getByTestId('merge-variant').count(), 2));
  await soon(async () => assert.equal(await row('count').getByTestId('merge-variant').count(), 26));
  await soon(async () =>
    assert.equal(await row('shelf').getByTestId('merge-state').getAttribute('data-state'), 'auto'),
  );
  await screenshotThemes(page, 'merge-many');
  await assertUsable(page, 'merge of twenty-five');
  await row('by').locator('[data-decision]').focus();
  for (const key of ['1', '2']) await page.keyboard.press(key);
  await soon(async () =>
    assert.equal(
      await row('by').getByTestId('merge-take').and(page.locator('[aria-pressed=true]')).getAttribute('data-number'),
      '12',
    ),
  );
  await row('count').locator('[data-decision]').focus();
  await page.keyboard.press('s');
  await page.keyboard.press('v');
  await page.getByTestId('merge-column').nth(25).waitFor();
  await saved(page);
  const { count, shelf } = await only('many', 'stock');
  assert.deepEqual([count, shelf], [100 + (25 * 26) / 2, 'B']);
  await close(opened);
});

test('an edit against a deletion is one question, with the text shown once', TIMEOUT, async () => {
  const opened = await openMerge({
    bucket: 'gone',
    key: 'chair',
    contentType: JSON_TYPE,
    base: '{"legs":4}',
    versions: ['{"legs":3}', null],
  });
  const { page } = opened;
  await page
    .getByTestId('keep-or-delete')
    .filter({ hasText: /Cleo Diaz deleted/ })
    .waitFor();
  assert.deepEqual(await page.getByTestId('merge-edited').locator('dt, dd').allInnerTexts(), ['legs', '3']);
  assert.equal((await page.getByTestId('merge-view').innerText()).match(/legs/g)?.length, 1);
  await soon(async () => assert.equal(await page.getByTestId('merge-save').isDisabled(), true));
  await screenshotThemes(page, 'merge-deleted');
  await assertUsable(page, 'merge with a deletion');
  await page.keyboard.press('2');
  await page.locator('[data-testid=merge-delete][aria-pressed=true]').waitFor();
  await page.getByTestId('merge-keep').click();
  await saved(page);
  await soon(async () => assert.deepEqual(await only('gone', 'chair'), { legs: 3 }));
  await close(opened);
});

test('conflicting files are previewed and can all be kept under separate keys', TIMEOUT, async () => {
  const pictures = [
    'iVBORw0KGgoAAAANSUhEUgAAAAoAAAAKCAIAAAACUFjqAAAAEklEQVR4nGP4z8CAB+GTG8HSALfKY52fTcuYAAAAAElFTkSuQmCC',
    'R0lGODlhAQABAIAAAP8AAAAAACH5BAAAAAAALAAAAAABAAEAAAICRAEAOw==',
  ];
  const opened = await openMerge({
    bucket: 'files',
    key: 'logo.png',
    contentType: 'image/png',
    versions: pictures.map((picture) => Buffer.from(picture, 'base64')),
  });
  const { page } = opened;
  await page.locator('[data-testid=merge-take] img').nth(1).waitFor();
  await soon(async () =>
    assert.match(await page.getByTestId('merge-people').innerText(), /The original version isn’t available/),
  );
  await screenshotThemes(page, 'merge-file');
  await assertUsable(page, 'merge of files');
  await page.keyboard.press('b');
  await saved(page);
  const keys = ((await first().ask('GET', '/v1/buckets/files/keys')).json().keys as { key: string }[]).map(
    ({ key }) => key,
  );
  assert.equal(keys.length, 2, keys.join());
  const kept = await Promise.all(keys.map((key) => siblingsOf(first(), 'files', key)));
  assert.deepEqual(kept.flat().sort(), [...pictures].sort());
  await close(opened);
});

test('a draft survives a closed window and a newer version', TIMEOUT, async () => {
  const name = { bucket: 'draft', key: 'sheet' };
  const base = '{"a":1,"b":1}';
  const opened = await openMerge({
    ...name,
    contentType: JSON_TYPE,
    base,
    versions: ['{"a":2,"b":2}', '{"a":3,"b":3}'],
  });
  const { page, context } = opened;
  const row = (label: string) => page.locator(`[data-testid=merge-row][data-label="${label}"]`);
  await row('a').locator('[data-decision]').focus();
  await page.keyboard.press('1');
  await row('b').locator('[data-decision]').focus();
  await page.keyboard.press('e');
  await page.keyboard.press('Control+a');
  await page.keyboard.type('77');
  await page.reload();
  await page.getByTestId('merge-draft').waitFor();
  await soon(async () => assert.match(await row('b').getByTestId('merge-result-cell').innerText(), /77/));
  await page.close();
  await writeToAll(first(), '/v1/buckets/draft/keys/sheet', {
    headers: { 'content-type': JSON_TYPE },
    body: '{"a":9,"b":1}',
  });
  const again = await context.newPage();
  await again.goto(`${first().url}/?token=${first().token}`);
  await again.getByTestId('nav-keys').waitFor();
  await goToMerge(again, name);
  await again.getByTestId('merge-draft').filter({ hasText: 'another review' }).waitFor();
  await context.close();
});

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
      assert.deepEqual(await only('bulk', key), { a: 2, b: 3 }, 'what was undone merges as before'),
    );
  await page.getByTestId('safe-close').click();
  await close(opened);
});

test('a long inbox loads pages and renders only visible rows', TIMEOUT, async () => {
  const keys = Array.from({ length: 230 }, (_, index) => `k${String(index).padStart(3, '0')}`);
  for (let from = 0; from < keys.length; from += 10) {
    await Promise.all(
      keys
        .slice(from, from + 10)
        .map((key) =>
          writeApart(stage.members, { bucket: 'zz', key, contentType: 'text/plain', versions: ['one', 'two'] }),
        ),
    );
  }
  const listed: string[] = [];
  for (let next: string | undefined = '', page; next !== undefined; next = page.next as string | undefined) {
    page = (await first().ask('GET', `/v1/conflicts?bucket=zz&limit=100${next === '' ? '' : `&after=${next}`}`)).json();
    listed.push(...(page.conflicts as { key: string }[]).map(({ key }) => key));
  }
  assert.deepEqual(listed, keys);
  const opened = await stage.open();
  const { page } = opened;
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('conflict-row').first().waitFor();
  await soon(async () => assert.ok((await page.getByTestId('conflict-row').count()) < 60));
  const last = page.locator('[data-testid=conflict-row]:focus').filter({ hasText: 'k229' });
  await until('the end, page by page', async () => {
    await page.keyboard.press('End');
    return (await last.count()) > 0;
  });
  await soon(async () => assert.ok((await page.getByTestId('conflict-row').count()) < 60));
  await assertUsable(page, 'long inbox');
  await close(opened);
});
