// @tier full: desktop integration in depth
// @needs electron
/** Edits a file in place in a real Electron, with a teammate. The test stands in for the program. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { test } from 'node:test';
import { removeDir, startTeam, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertUsable, goTo } from '../harness/browser.ts';
import { catchOpenedFiles, untilShown, withDesktop } from './electron-harness.ts';
import { soon } from '../harness/polling.ts';
import { screenshotThemes } from '../harness/story.ts';

const KEYS = '/v1/buckets/files/keys';
const KEY = `${KEYS}/Budget.xlsx`;
const headers = { 'content-type': 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet' };
const workbook = (): Buffer => Buffer.concat([Buffer.from([0, 0x81]), randomBytes(1_500_000)]);

test('Open hands a working copy to its program, and each save becomes a version', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const [ben = assert.fail()] = await startTeam(dir, 1, 'Lab', () => ['--person', 'Ben']);
  t.after(() => ben.kill().then(() => removeDir(dir)));
  const first = workbook();
  await writeToAll(ben, KEY, { headers, body: first });
  await writeToAll(ben, `${KEYS}/setup.exe`, { body: workbook().subarray(0, 99) });
  await writeToAll(ben, `${KEYS}/stock.csv`, { headers: { 'content-type': 'text/csv' }, body: 'bolts,4' });
  const { invite } = (await ben.ask('POST', '/v1/invites', { body: '{}' })).json();
  const holds = (path: string, key = KEY): Promise<void> =>
    soon(async () => assert.ok((await answered(() => ben.ask('GET', key))).bytes.equals(readFileSync(path))));

  const env = { RINGLEAF_PERSON: 'Ada', RINGLEAF_MACHINE: 'desktop', RINGLEAF_NO_DHT: '1', RINGLEAF_JOIN: invite };
  await withDesktop({ env }, async (desktop) => {
    const { page } = desktop;
    const handed = await catchOpenedFiles(desktop);
    const handedBy = async (button: string): Promise<readonly [string, string]> => {
      const before = handed().length;
      await page.getByTestId(button).last().click();
      await untilShown(() => handed().length === before + 1);
      return handed()[before] ?? assert.fail();
    };
    await page.getByTestId('team-switcher').waitFor();
    await soon(async () => assert.equal((await ben.ask('GET', '/v1/status')).json().closing.verdict, 'safe'));

    await goTo(page, '#/keys/files/stock.csv');
    writeFileSync((await handedBy('open-file'))[1], 'bolts,5');
    await page.getByRole('gridcell', { name: '5', exact: true }).waitFor();
    await screenshotThemes(page, 'editing-text');
    await goTo(page, '#/keys/files/setup.exe');
    await page.getByTestId('file').waitFor();
    assert.equal((await handedBy('open-file'))[0], 'show', 'a program is never launched');
    await goTo(page, '#/keys/files/Budget.xlsx');
    await page.getByTestId('edit-status').waitFor({ state: 'detached' });
    const [action, path] = await handedBy('open-file');
    assert.deepEqual([action, basename(path), readFileSync(path).equals(first)], ['open', 'Budget.xlsx', true]);
    writeFileSync(path, workbook());
    await holds(path);
    await page.getByTestId('edit-status').getByText('Saved to Ringleaf.').waitFor();

    await page.getByTestId('open-history').click();
    await page.getByTestId('history-version').first().click();
    assert.ok(readFileSync((await handedBy('open-version'))[1]).equals(first), 'an earlier version opens too');
    await page.keyboard.press('Escape');

    const theirs: string = (await ben.ask('POST', `${KEY}/edit`)).json().path;
    const lock = join(dirname(theirs), '~$Budget.xlsx');
    writeFileSync(lock, '');
    await page.getByTestId('open-elsewhere').getByText('Ben has this file open.').waitFor();
    writeFileSync(path, workbook());
    await holds(path);
    writeFileSync(theirs, workbook());
    await page.getByTestId('keep-both').waitFor();
    await screenshotThemes(page, 'editing-versions');
    await assertUsable(page, 'two versions of a file');
    const [, side] = await handedBy('open-version');
    assert.deepEqual([readFileSync(side).equals(readFileSync(theirs)), statSync(side).mode & 0o222], [true, 0]);
    await page.getByTestId('open-conflict').click();
    await page.getByTestId('merge-view').getByTestId('open-version').last().waitFor();
    await screenshotThemes(page, 'editing-merge');
    await goTo(page, '#/keys/files/Budget.xlsx');
    await page.getByTestId('keep-both').click();
    await holds(path);
    await holds(theirs, `${KEYS}/${encodeURIComponent('Budget (Ben).xlsx')}`);

    writeFileSync(theirs, workbook());
    await page.getByTestId('choose-version').first().click();
    await page.getByTestId('file-versions').waitFor({ state: 'detached' });
    await holds(path);
    rmSync(lock);
    await page.getByTestId('open-elsewhere').waitFor({ state: 'detached' });

    const limit = (bytesMax: number | null) =>
      ben.ask('PUT', '/v1/buckets/files/files', { body: JSON.stringify({ bytesMax }) });
    await limit(1_000);
    writeFileSync(path, Buffer.concat([workbook(), first]));
    await page.getByTestId('edit-failed').waitFor();
    await page.locator('[data-safety=unstored]').waitFor();
    await screenshotThemes(page, 'editing-failed');
    await limit(null);
    await page.getByTestId('edit-failed').getByText('Try again').click();
    await holds(path);
    await page.getByTestId('edit-done').click();
    await page.getByTestId('edit-status').waitFor({ state: 'detached' });
    await soon(() => Promise.resolve(assert.equal(existsSync(path), false)), SLOW);
  });
});
