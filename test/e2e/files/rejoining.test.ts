// @tier full: screens beyond daily work
// @needs browser
/** Tests the restore of an archived store of the same team in the window. */
import assert from 'node:assert/strict';
import { cp, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { OWN_WRITES_ROW } from '../../../p2p/index.ts';
import { openStore } from '../../../storage/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const OLDER = ['Last copy', 'Salaries', 'Minutes of the meeting about the new cold store and its financing'];
const pathOf = (title: string): string => `/v1/buckets/Notes/keys/${encodeURIComponent(title)}.md`;

const stage = setStage(0);

async function writeOnLaptop(titles: readonly string[]): Promise<void> {
  const laptop = await stage.start('laptop');
  for (const title of titles) await laptop.ask('PUT', pathOf(title), { body: title });
  await laptop.stop();
}

test('older items of an archive are restored only if they are selected', TIMEOUT, async () => {
  const [deskDir, laptopDir] = [join(stage.dir, 'desk'), join(stage.dir, 'laptop')];
  await (await stage.start('desk', ALONE)).stop();
  await cp(deskDir, laptopDir, { recursive: true });
  await writeOnLaptop(OLDER);
  // Without this row, the writes so far no longer count as unsynced.
  const store = await openStore({ dir: join(laptopDir, 'store') });
  await store.commit([{ kind: 'meta', name: OWN_WRITES_ROW, bytes: undefined }]);
  await store.close();
  await writeOnLaptop(['Site visit']);
  await rename(join(laptopDir, 'store'), join(deskDir, 'store.removed-1'));

  const desk = await stage.start('desk');
  const opened = await stage.open('', desk);
  const { page } = opened;
  await page.getByTestId('set-aside-look').click();
  assert.match(await page.getByTestId('import-record').innerText(), /Site visit/);
  const older = page.getByTestId('import-older');
  assert.equal(await older.getByRole('checkbox', { checked: false }).count(), OLDER.length);
  await older.filter({ hasText: 'Last copy' }).click();
  await screenshotThemes(page, 'rejoin');
  await assertUsable(page, 'the preview of an archive');
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshotThemes(page, 'rejoin-narrow');
  await page.getByTestId('import-now').click();
  await page.getByTestId('import-close').click();
  const statusOf = async (title: string) => (await desk.ask('GET', pathOf(title))).status;
  assert.deepEqual(await Promise.all(['Site visit', ...OLDER].map(statusOf)), [200, 200, 404, 404]);
  await close(opened);
});
