// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests the marks for files on this device, and keeping them. With one copy per key, two members suffice. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { samePlace } from '../../cluster/harness/member-harness.ts';
import { writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);
const BUCKET = '/v1/buckets/Plans';

/** Adds a file on the second member, under a name that only that member owns. */
async function addElsewhere(title: string): Promise<string> {
  const other = stage.member(1);
  for (let number = 1; number < 100; number += 1) {
    const key = `${title} ${number}.zip`;
    const path = `${BUCKET}/keys/${encodeURIComponent(key)}`;
    if (!(await other.ask('GET', `${path}/placement`)).json().primaries.includes(other.memberId)) continue;
    await writeToAll(other, path, { body: randomBytes(3_000_000), headers: { 'content-type': 'application/zip' } });
    return key;
  }
  return assert.fail('the member owns no key');
}

test('the window shows which files are here, keeps them, and opens them alone', TIMEOUT, async () => {
  assert.equal((await stage.member().ask('PUT', BUCKET, { body: '{"n":1}' })).status, 200);
  await soon(async () => assert.equal((await stage.member(1).ask('GET', BUCKET)).json().n, 1));
  const [roof, cellar] = [await addElsewhere('Roof'), await addElsewhere('Cellar')];
  await addElsewhere('Garden/Pond');
  const opened = await stage.open('#/keys/Plans');
  const { page } = opened;
  const row = (key: string) => page.locator(`[data-key="${key}"]`);
  const marked = (key: string, text: string) => row(key).getByTestId('local-mark').filter({ hasText: text }).waitFor();
  await marked(roof, 'Online only');
  for (const key of [roof, 'Garden/']) {
    await row(key).click({ button: 'right' });
    await page.getByRole('menuitem', { name: 'Keep on this device' }).click();
    await marked(key, 'Kept offline');
  }
  await marked(cellar, 'Online only');
  await page.getByTestId('bucket-menu').click();
  await page.getByTestId('keep-bucket').filter({ hasText: 'Keep on this device' }).waitFor();
  await page.keyboard.press('Escape');
  await row(roof).click();
  await page.getByTestId('local-line').filter({ hasText: 'Kept on this device' }).waitFor();
  await screenshotThemes(page, 'local-files');
  await assertUsable(page, 'a kept file');

  await stage.member(1).stop();
  await page.reload();
  await marked(roof, 'Kept offline');
  await page.getByTestId('keep-file').filter({ hasText: 'Stop keeping' }).click();
  await page
    .getByTestId('local-line')
    .filter({ hasText: 'Downloaded to this device and available offline' })
    .waitFor(SLOW);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('save-file').click()]);
  assert.equal(await download.failure(), null);

  await goTo(page, '#/settings');
  await page.getByTestId('open-space').click();
  await page.getByTestId('local-limit').fill('0.5');
  await page.getByTestId('local-limit-save').click();
  await soon(async () => assert.equal((await stage.member().ask('GET', '/v1/local')).json().bytesMax, 500_000_000));
  await screenshotThemes(page, 'kept-files');
  await assertUsable(page, 'the kept files');
  await page.getByRole('button', { name: 'Stop keeping Plans/Garden/' }).click();
  await page.getByTestId('kept-place').waitFor({ state: 'detached' });

  await goTo(page, '#/team');
  await page.getByTestId('file-availability').filter({ hasText: 'Every device stores all files' }).waitFor();
  await page.goBack();
  await page.getByRole('switch', { name: 'Keep everything on this device' }).check();
  await goTo(page, '#/team');
  // A keeper is complete only once it has listed the keys of all owners.
  await stage.startAgain(1, samePlace(stage.member(1)));
  await page.getByTestId('file-availability').filter({ hasText: 'stores all files. While it’s online' }).waitFor(SLOW);
  await screenshotThemes(page, 'file-availability');
  await close(opened);
});
