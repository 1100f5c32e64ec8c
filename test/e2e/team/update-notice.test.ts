// @tier full: screens beyond daily work
// @needs browser
/** The Team page names a device whose release is too old. The member's side is tested in `outdated-device.test.ts`. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LevelInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, newContext } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(2);

test('the Team page asks to update a device whose release is refused', TIMEOUT, async (t) => {
  const [own = assert.fail(), outdated = assert.fail()] = stage.members;
  await outdated.stop();
  const behind: LevelInfo['behind'] = [
    { memberId: outdated.memberId, name: 'Ben’s laptop', understood: 4, release: null },
  ];
  const context = await newContext(stage.browser);
  t.after(() => context.close());
  const page = await context.newPage();
  await page.routeWebSocket(/\/v1\/socket/, (window) =>
    window
      .connectToServer()
      .onMessage((text) => window.send(String(text).replaceAll('"behind":[]', `"behind":${JSON.stringify(behind)}`))),
  );
  await page.goto(`${own.url}/?token=${own.token}#/team`);
  assert.equal(
    await page.getByTestId('update-needed').innerText(),
    'Ben’s laptop runs an older version of Ringleaf. Update it to sync.',
  );
  await page.locator(`[data-member="${outdated.memberId}"]`).getByTestId('needs-update').waitFor();
  await screenshotThemes(page, 'update-needed');
  await assertUsable(page, 'update-needed');
});
