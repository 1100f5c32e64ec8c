// @tier full
// @needs browser
/** Tests importing folders and other apps' exports in Chromium, with a real member. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { strToU8, zipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { zipOf } from '../../unit/main/exchange/imports/archives.ts';
import { assertReachable, assertUsable, close, dropPaths, goTo, keepNotice } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const PICTURE =
  '<svg xmlns="http://www.w3.org/2000/svg" width="120" height="60"><circle cx="60" cy="30" r="25"/></svg>';
const HOME = `---
tags: [garden, spring]
created: 2024-03-15T12:00:00Z
---
See [[Seeds]].

- [x] Dig

![[bed.svg]]
`;

const stage = setStage(1);

function writeFolder(name: string, files: Readonly<Record<string, string | Uint8Array>>): string {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(stage.dir, name, path)), { recursive: true });
    writeFileSync(join(stage.dir, name, path), content);
  }
  return join(stage.dir, name);
}

const keysIn = async (bucket: string): Promise<readonly string[]> =>
  (await stage.member().ask('GET', `/v1/buckets/${bucket}/keys`)).json().keys.map(({ key }: { key: string }) => key);
const runIn = (page: Page, state: string) => page.locator(`[data-testid=import-run][data-state=${state}]`);

async function checkScreen(page: Page, name: string, assertion = assertUsable): Promise<void> {
  await screenshotThemes(page, name);
  await assertion(page, name);
  const size = page.viewportSize() ?? assert.fail();
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshotThemes(page, `${name}-narrow`);
  assert.equal(await page.getByTestId('import-dialog').evaluate((one) => one.scrollWidth - one.clientWidth), 0, name);
  await page.setViewportSize(size);
}

// @tier ci
test('a dropped folder is previewed, imported and undone', TIMEOUT, async () => {
  const vault = writeFolder('Garden', {
    'Home.md': HOME,
    'Plans/Seeds.md': 'Beans',
    'Attachments/bed.svg': PICTURE,
    '.DS_Store': 'litter',
    '.obsidian/app.json': '{}',
    '.gitignore': '.*\nDrafts/\n',
    '.env': 'secret',
    'Drafts/Pond.md': 'Deep',
  });
  const opened = await stage.open('#/keys');
  const { page } = opened;
  await page.getByTestId('import-first').click();
  await page.getByTestId('import-sources').filter({ hasText: 'Evernote' }).waitFor();
  await checkScreen(page, 'moving-in-choose', assertReachable);
  await page.getByTestId('import-guide').click();
  await page.getByText('Export from the other app').waitFor();
  await page.keyboard.press('Escape');

  await dropPaths(page, page.getByTestId('import-first'), [vault]);
  await page.getByTestId('import-now').waitFor();
  assert.deepEqual(await page.getByTestId('import-count').allInnerTexts(), ['2 notes', '1 image']);
  await page.locator('[data-reason=system] summary').click();
  await page.locator('[data-reason=system]').getByText('.DS_Store').waitFor();
  await page.locator('[data-reason=ignored] summary').click();
  assert.deepEqual(await page.locator('[data-reason=ignored] li').allInnerTexts(), ['.env', '.gitignore', 'Drafts']);
  await checkScreen(page, 'moving-in-preview');
  assert.deepEqual(await keysIn('Garden'), []);
  await page.getByTestId('import-folder-name').fill('Allotment');
  await page.keyboard.press('Enter');
  await runIn(page, 'done').waitFor();
  await checkScreen(page, 'moving-in-done', assertReachable);
  await page.getByTestId('import-open').click();

  await page.getByTestId('key-row').filter({ hasText: 'Home' }).click();
  const note = page.getByTestId('editor-text');
  await soon(async () =>
    assert.equal(await note.locator('img[src]').evaluate((one: HTMLImageElement) => one.naturalWidth), 120),
  );
  assert.deepEqual(await note.locator('.cm-tag').allInnerTexts(), ['#garden', '#spring']);
  await note.focus();
  assert.doesNotMatch(await note.innerText(), /---/, 'the cursor starts below the front matter');
  await screenshotThemes(page, 'moving-in-note');
  await note.getByText('Seeds').click();
  await note.filter({ hasText: 'Beans' }).waitFor();

  await goTo(page, '#/keys/Allotment');
  await page.getByTestId('status-footer').click();
  await page.getByTestId('job-show').click();
  await page.getByTestId('import-undo').click();
  await runIn(page, 'undone').waitFor();
  assert.deepEqual(await keysIn('Allotment'), []);
  await page.getByTestId('bucket').waitFor({ state: 'detached' });
  await close(opened);
});

test('a dropped zip is kept or imported; damage is explained', TIMEOUT, async () => {
  const zip = zipSync({ 'Bread.md': strToU8('Flour'), 'Soup.md': strToU8('Leek') });
  const files = writeFolder('downloads', { 'Recipes.zip': zip, 'Broken.zip': zip.slice(0, -30) });
  const headers = { 'content-type': 'text/markdown' };
  await stage.member().ask('PUT', '/v1/buckets/Kitchen/keys/Bread.md', { headers, body: 'Rye' });
  const opened = await stage.open('#/keys/Kitchen');
  const { page } = opened;
  const drop = (name: string) => dropPaths(page, page.getByTestId('key-row').first(), [join(files, name)]);
  await drop('Recipes.zip');
  await page.getByTestId('import-keep').waitFor();
  await checkScreen(page, 'moving-in-ask');
  await page.getByTestId('import-keep').click();
  await page.getByTestId('key-row').filter({ hasText: 'Recipes.zip' }).waitFor();

  await drop('Broken.zip');
  await page.getByTestId('import-content').click();
  await page.getByTestId('import-trouble').filter({ hasText: 'damaged' }).waitFor();
  await checkScreen(page, 'moving-in-damaged');

  await drop('Recipes.zip');
  await page.getByTestId('import-into-open').check();
  await page.getByTestId('import-failures').filter({ hasText: 'The team has a different version' }).waitFor();
  await checkScreen(page, 'moving-in-conflict');
  await page.getByTestId('import-overwrite').check();
  await page.getByTestId('import-changed').filter({ hasText: '1 item with the same name will be replaced' }).waitFor();
  await checkScreen(page, 'moving-in-replacing');
  await page.getByTestId('import-now').click();
  await runIn(page, 'done').waitFor();
  assert.deepEqual(await keysIn('Kitchen'), ['Bread.md', 'Recipes.zip', 'Soup.md']);
  await close(opened);
});

test('the preview reads the names of a zip in the chosen language', TIMEOUT, async () => {
  // "Отчет" in code page 866.
  const zip = zipOf([{ name: Buffer.from('\x8e\xe2\xe7\xa5\xe2.md', 'latin1'), content: 'a' }]);
  await stage.member().ask('PUT', '/v1/buckets/Desk/keys/a.txt', { body: 'a' });
  const opened = await stage.open('#/keys/Desk');
  const { page } = opened;
  await dropPaths(page, page.getByTestId('key-row'), [join(writeFolder('old', { 'Office.zip': zip }), 'Office.zip')]);
  await page.getByTestId('import-content').click();
  await page.getByLabel('File name language').selectOption({ label: 'Cyrillic' });
  await page.getByText('Отчет.md').waitFor();
  await checkScreen(page, 'moving-in-code-page');
  await page.getByTestId('import-now').click();
  await runIn(page, 'done').waitFor();
  assert.deepEqual(await keysIn('Office'), ['Отчет.md']);
  await close(opened);
});

test('an import of many files outlasts the window', TIMEOUT, async () => {
  const notes = Array.from({ length: 3_000 }, (_, index) => [`${index % 10}/${index}.md`, `Note ${index}`]);
  const archive = writeFolder('Archive', Object.fromEntries(notes));
  const opened = await stage.open('#/team');
  const { page } = opened;
  await dropPaths(page, page.getByTestId('team-switcher'), [archive]);
  await page.getByTestId('import-now').waitFor();
  // The page reloads itself, because the import could end before a command from here arrives.
  await page.evaluate(() => {
    const reload = (): void => void (document.querySelector('[data-state=importing]') && location.reload());
    new MutationObserver(reload).observe(document.body, { childList: true, subtree: true });
  });
  await page.getByTestId('import-now').click();
  const result = 'Imported 3,000 items into “Archive”';
  const notice = page.getByRole('listitem').filter({ hasText: result });
  await keepNotice(page, result);
  await screenshotThemes(page, 'moving-in-notice');
  await notice.getByRole('button', { name: 'Show' }).click();
  await runIn(page, 'done').waitFor();
  await assertUsable(page, 'result of an import');
  await page.getByTestId('import-open').click();
  await notice.waitFor({ state: 'detached' });
  await close(opened);
});

// @tier ci
test('a preview shows the rule of expiry first, and replaces an edit only on request', TIMEOUT, async () => {
  const member = stage.member();
  const path = '/v1/buckets/Log/keys/Day.md';
  for (const body of ['old', 'new']) {
    const headers = { 'content-type': 'text/markdown', ...(body === 'new' && { 'if-match': '*' }) };
    assert.equal((await member.ask('PUT', path, { body, headers })).status, 200);
  }
  assert.equal((await member.ask('PUT', '/v1/buckets/Log/expiry', { body: '{"afterS":2592000}' })).status, 200);
  const opened = await stage.open('#/keys');
  const { page } = opened;
  await dropPaths(page, page.getByTestId('team-switcher'), [
    writeFolder('Diary', { 'Day.md': 'old', 'Night.md': 'dark' }),
  ]);
  await page.getByTestId('import-folder-name').fill('Log');
  await page.keyboard.press('Enter');
  await page.getByTestId('import-superseded').waitFor();
  await page.getByTestId('import-dialog').getByText('30 days').waitFor();
  await checkScreen(page, 'moving-in-edited');
  await page.getByTestId('import-restore-superseded').check();
  await page.getByTestId('import-changed').waitFor();
  await page.getByTestId('import-now').click();
  await runIn(page, 'done').waitFor();
  assert.equal((await member.ask('GET', path)).text, 'old');
  await close(opened);
});
