// @tier full
// @needs browser
/** The window marks what it cannot know while the only owner of some notes is offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const NOTES = 24;
const stage = setStage(2);

test('short answers are marked, and become whole when the device returns', TIMEOUT, async () => {
  const put = async (path: string, type: string, body: string): Promise<void> => {
    const answer = await stage.member().ask('PUT', path, { headers: { 'content-type': type }, body });
    assert.equal(answer.status, 200, answer.text);
  };
  await put('/v1/buckets/Shed', 'application/json', '{"n":1}');
  await put('/v1/buckets/Desk', 'application/json', '{"n":"all"}');
  await soon(async () => assert.equal((await stage.member(1).ask('GET', '/v1/buckets/Shed')).json().n, 1));
  for (let at = 0; at < NOTES; at += 1) await put(pathOf('Shed', `Pump ${at}`), 'text/markdown', 'Leaks #urgent');
  await put(pathOf('Desk', 'Plan'), 'text/markdown', 'Buy seals.');
  await stage.member(1).kill();

  const opened = await stage.open('#/keys/Desk/Plan');
  const { page } = opened;
  await page.getByTestId('toggle-side-panel').click();
  await page.getByTestId('links-here').getByText('Links may be missing').waitFor();
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('leaks');
  await page.getByText('Results may be incomplete').waitFor();
  await screenshotThemes(page, 'partial-search');
  await page.keyboard.press('Escape');
  await goTo(page, '#/trash');
  await page.getByTestId('trash-partial').waitFor();
  await goTo(page, '#/tags');
  await page.getByTestId('tags-partial').waitFor();
  await page.getByTestId('tag').click();
  await page.getByTestId('tagged').getByText('Other devices may have more').waitFor();
  await screenshotThemes(page, 'partial-tags');

  await stage.startAgain(1);
  await page.getByTestId('tags-partial').waitFor({ state: 'detached', ...SLOW });
  await soon(async () => assert.equal(await page.getByTestId('tagged').getByRole('link').count(), NOTES), SLOW);
  await close(opened);
});
