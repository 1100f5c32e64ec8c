// @tier full
// @needs browser, history
import { join } from 'node:path';
import { test } from 'node:test';
import { startMember } from '../../cluster/harness/member-harness.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideReleaseWithWindow } from '../../provide/release.ts';
import { close } from '../harness/browser.ts';
import {
  assertNoLetterLost,
  createMinutes,
  DISTINCT_ITEMS,
  MINUTES_ROUTE,
  typeLikePerson,
} from '../harness/minutes.ts';
import { cursorAfter } from '../harness/note-lines.ts';
import { setStage } from '../harness/stage.ts';

const stage = setStage(1);

test('no letter is lost in a list that a window of 0.8 extends too', TIMEOUT, async (t) => {
  const launcher = join(await provideReleaseWithWindow('3da84f3d'), 'main/ringleaf.js');
  const { invite } = (await stage.member().ask('POST', '/v1/invites')).json();
  const released = await startMember(join(stage.dir, 'released'), 'released', ['--join', invite], launcher);
  t.after(() => released.kill());
  const members = [stage.member(), released];
  await allSeeAll(members);
  await createMinutes(stage.member());
  const windows = await Promise.all(members.map((member) => stage.open(MINUTES_ROUTE, member)));
  const pages = windows.map(({ page }) => page);
  for (const page of pages) await cursorAfter(page, 'Welcome');
  for (const page of pages) await page.locator('.cm-their-cursor').waitFor({ state: 'attached' });

  await Promise.all(pages.map((page, seat) => typeLikePerson(page, DISTINCT_ITEMS[seat] ?? '')));
  await assertNoLetterLost(members, pages, DISTINCT_ITEMS);
  for (const opened of windows) await close(opened);
});
