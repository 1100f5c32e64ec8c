// @tier full: desktop integration in depth
// @needs electron
/** Tests export and import in a real Electron, from the menu and from the window. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { ElectronApplication, Page } from 'playwright-core';
import { removeDir, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, dropPaths, goTo } from '../harness/browser.ts';
import { type DesktopUnderTest, untilShown, withDesktop } from './electron-harness.ts';
import { soon } from '../harness/polling.ts';
import { screenshotThemes } from '../harness/story.ts';

declare global {
  /** The default path of each intercepted save dialog. */
  var dialogsShown: string[] | undefined;
}

const DESKTOP = {
  env: { RINGLEAF_NAME: 'Front desk', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1' },
  args: ['--http', '127.0.0.1:0'],
};
const NOTES = ['freezer.md', 'opening.md', 'plan.md'];

let dir: string;
before(async () => {
  dir = await temporaryDir();
});
after(() => removeDir(dir));

/** Clicks an item in the application menu. */
async function menu(app: ElectronApplication, label: string): Promise<void> {
  await app.evaluate(({ Menu, BrowserWindow }, wanted) => {
    const items = Menu.getApplicationMenu()?.items.flatMap(({ submenu }) => submenu?.items ?? []) ?? [];
    const item = items.find((one) => one.label === wanted);
    if (item === undefined) throw new Error(`the menu has no ${wanted}`);
    item.click({}, BrowserWindow.getAllWindows()[0]);
  }, label);
}

/** Answers the next save dialog with `path`, or cancels it if `path` is `null`. */
async function answerSaving(app: ElectronApplication, path: string | null): Promise<void> {
  await app.evaluate(({ session }, answer) => {
    session.defaultSession.once('will-download', (_event, item) => {
      globalThis.dialogsShown = [...(globalThis.dialogsShown ?? []), item.getSaveDialogOptions().defaultPath ?? ''];
      if (answer === null) item.cancel();
      else item.setSavePath(answer);
    });
  }, path);
}

async function makeTeam(page: Page, name: string): Promise<void> {
  await page.getByTestId('team-name').fill(name);
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('team-switcher').waitFor();
}

/** Writes the records over HTTP, since these tests are about export rather than editing. */
async function writeRecords({ page, dataDir }: DesktopUnderTest): Promise<void> {
  await goTo(page, '#/advanced');
  const url =
    /http:\/\/127\.0\.0\.1:\d+/.exec(
      await page.getByTestId('settings-device').filter({ hasText: 'http://127' }).innerText(),
    )?.[0] ?? assert.fail('HTTP is not served');
  const headers = {
    authorization: `Bearer ${readFileSync(join(dataDir, 'http-token'), 'utf8').trim()}`,
    'content-type': 'text/markdown',
  };
  for (const [key, body] of [
    ...NOTES.map((name) => [name, `# ${name}`]),
    ['conflict.md', 'ours'],
    ['conflict.md', 'theirs'],
  ]) {
    assert.equal(
      (await fetch(`${url}/v1/buckets/notes/keys/${key}`, { method: 'PUT', headers, body: body ?? '' })).status,
      200,
    );
  }
}

const figures = async (page: Page): Promise<Readonly<Record<string, number>>> =>
  Object.fromEntries(
    await page
      .getByTestId('import-figure')
      .evaluateAll((rows) =>
        rows.map((row) => [row.getAttribute('data-figure') ?? '', Number(row.querySelector('.count')?.textContent)]),
      ),
  );

async function choose(page: Page, button: string, path: string): Promise<void> {
  const dialog = page.waitForEvent('filechooser');
  await page.getByTestId(button).click();
  await (await dialog).setFiles(path);
}

test('an export is saved to the chosen path or reports an error', TIMEOUT, async () => {
  await withDesktop(DESKTOP, async (desktop) => {
    const { app, page } = desktop;
    await page.getByTestId('team-name').waitFor();
    await menu(app, 'Export…');
    await makeTeam(page, 'Lab');
    await soon(async () =>
      assert.equal(
        await page.getByTestId('export-dialog').count(),
        0,
        'an export requested without a team must not open later',
      ),
    );
    await writeRecords(desktop);
    await goTo(page, '#/keys/notes');
    await page.getByTestId('key-row').filter({ hasText: 'plan' }).waitFor();

    const file = join(dir, 'notes.jsonl');
    await answerSaving(app, file);
    await menu(app, 'Export…');
    await page.getByTestId('export-dialog').waitFor();
    await soon(async () => assert.equal(await page.getByTestId('export-bucket').isChecked(), true));
    await page.getByTestId('export-now').click();
    await page.getByTestId('export-done').filter({ hasText: '4 items' }).waitFor();
    await soon(async () => assert.equal(await page.getByTestId('export-place').innerText(), file));
    await assertAccessible(page, 'exported in the desktop');
    const lines = readFileSync(file, 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { readonly key: string; readonly siblings: readonly object[] });
    assert.deepEqual(
      lines.map(({ key, siblings }) => [key, siblings.length]),
      [['conflict.md', 2], ...NOTES.map((key) => [key, 1])],
    );
    const [began] = (await app.evaluate(() => globalThis.dialogsShown)) ?? [];
    assert.match(began ?? '', /\/ringleaf-notes-\d{4}-\d\d-\d\d\.jsonl$/);
    await page.getByTestId('export-close').click();

    const before = readdirSync(dir);
    await answerSaving(app, null);
    await page.getByTestId('bucket-menu').click();
    await page.getByTestId('open-export').click();
    await page.getByTestId('export-team').check();
    await page.getByTestId('export-now').click();
    await page.getByTestId('export-unsaved').filter({ hasText: '4 items' }).waitFor();
    await screenshotThemes(page, 'export-unsaved');
    await assertAccessible(page, 'a cancelled export');
    // A path below a regular file is unwritable, even for root.
    await answerSaving(app, join(file, 'team.jsonl'));
    await page.getByTestId('export-save-again').click();
    await page
      .getByTestId('export-trouble')
      .filter({ hasText: 'Couldn’t save the file' })
      .filter({ hasText: join(file, 'team.jsonl') })
      .waitFor();
    await screenshotThemes(page, 'export-unwritable');
    await assertAccessible(page, 'an export that could not be written');
    assert.deepEqual(readdirSync(dir), before, 'the failed exports must leave no file');
    await answerSaving(app, join(dir, 'team.jsonl'));
    await page.getByTestId('export-save-again').click();
    await page.getByTestId('export-done').waitFor();
    assert.deepEqual(readdirSync(dir), [...before, 'team.jsonl']);
    await page.getByTestId('export-close').click();

    await goTo(page, '#/home');
    await answerSaving(app, join(file, 'activity.jsonl'));
    await page.getByTestId('activity-export').click();
    await page.getByText('Couldn’t save the file').waitFor();
    await answerSaving(app, join(dir, 'activity.jsonl'));
    await page.getByTestId('activity-export').click();
    await untilShown(() => existsSync(join(dir, 'activity.jsonl')));
    await soon(async () => assert.equal(await app.evaluate(() => globalThis.dialogsShown?.length), 6));
  });
});

test('menu and window import an exported file after a preview', TIMEOUT, async () => {
  const file = join(dir, 'notes.jsonl');
  await withDesktop(DESKTOP, async ({ app, page }) => {
    await makeTeam(page, 'Other');
    await menu(app, 'Import…');
    await page.getByTestId('import-dialog').waitFor();
    const closed = page.waitForEvent('filechooser');
    await page.getByTestId('import-choose').click();
    await (await closed).element().dispatchEvent('cancel');
    await soon(async () => assert.equal(await page.getByTestId('import-choose').isVisible(), true));
    const gone = join(dir, 'gone.jsonl');
    cpSync(file, gone);
    await choose(page, 'import-choose', gone);
    await page.getByTestId('import-now').waitFor();
    // The member has its own copy of the file since the preview.
    rmSync(gone);
    await soon(async () => assert.deepEqual(await figures(page), { written: 5, present: 0 }));
    await soon(async () =>
      assert.equal(await page.getByTestId('bucket').count(), 0, 'nothing may be written before confirmation'),
    );
    await page.getByTestId('import-now').click();
    await page.locator('[data-testid=import-report][data-dry=false]').waitFor();
    await soon(async () => assert.deepEqual(await figures(page), { written: 5, present: 0 }));
    await page.getByTestId('import-close').click();
    await goTo(page, '#/keys/notes');
    for (const key of [...NOTES, 'conflict.md'])
      await page.locator(`[data-testid=key-row][data-key="${key}"]`).waitFor();
    await page.getByTestId('nav-conflicts-count').filter({ hasText: '1' }).waitFor();

    await page.getByTestId('bucket-menu').click();
    await page.getByTestId('open-import').click();
    await choose(page, 'import-choose', file);
    await page.getByTestId('import-nothing').waitFor();
    await soon(async () => assert.deepEqual(await figures(page), { written: 0, present: 5 }));
  });
});

test('the member reads a dropped or picked folder from the disk', TIMEOUT, async () => {
  const vault = join(dir, 'Vault');
  mkdirSync(join(vault, 'Plans'), { recursive: true });
  writeFileSync(join(vault, 'Plans/Spring.md'), 'Sow');
  // A browser never lists a symbolic link, so only a member that reads the disk reports one.
  symlinkSync('Plans', join(vault, 'Shortcut'));
  await withDesktop(DESKTOP, async ({ page }) => {
    await makeTeam(page, 'Garden');
    await goTo(page, '#/keys');
    await dropPaths(page, page.getByTestId('import-first'), [vault]);
    await page.locator('[data-reason=link]').waitFor();
    await page.getByTestId('import-other').click();
    await choose(page, 'import-choose-folder', vault);
    await page.locator('[data-reason=link]').waitFor();
    await page.getByTestId('import-now').click();
    await page.getByTestId('import-run').filter({ hasText: 'Imported 1 item into “Vault”' }).waitFor();
  });
});
