// @tier ci
// @needs browser
/** "Safe to close" on an ordinary day, and on computers that were cloned from one image. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { samePlace } from '../../cluster/harness/member-harness.ts';
import { answered } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);
const indicator = (page: Page, verdict: string) => page.locator(`[data-testid=status-footer][data-safety=${verdict}]`);

test('with one of three devices off, a restarted device is safe to close, and nothing is amber', TIMEOUT, async () => {
  await stage.member(2).stop();
  const note = { body: 'Roof', headers: { 'content-type': 'text/markdown' } };
  await answered(() => stage.member().ask('PUT', '/v1/buckets/notes/keys/Plan', note));
  await soon(async () =>
    assert.equal((await stage.member().ask('GET', '/v1/status')).json().safety.verdict, 'covered'),
  );
  await stage.member().stop();
  await stage.startAgain(0, samePlace(stage.member()));

  const opened = await stage.open('#/team');
  const { page } = opened;
  await indicator(page, 'covered').getByText('Office will sync').waitFor(SLOW);
  await page.locator('[data-testid=member][data-liveness=down]').getByTestId('hints-for').waitFor();
  assert.equal(await page.locator('.warn').count(), 0);
  await indicator(page, 'covered').click();
  await page.getByTestId('closing-detail').filter({ hasText: 'Office will sync' }).waitFor();
  await screenshotThemes(page, 'safe-after-restart');
  await close(opened);
});

test('cloned computers say that they share one copy, and one click separates them', TIMEOUT, async () => {
  const first = await stage.start('first', [...ALONE, '--name', 'Desk 1'], 'image');
  const { invite } = (await first.ask('POST', '/v1/invites', { body: '{}' })).json();
  await stage.start('second', ['--join', invite, '--name', 'Desk 2'], 'image');
  const opened = await stage.open('#/team', first);
  const { page } = opened;
  await page.getByTestId('team').getByTestId('shared-machine').filter({ hasText: 'Desk 2' }).waitFor();
  await indicator(page, 'one-copy').click();
  await page.getByTestId('closing-detail').filter({ hasText: 'share one copy' }).waitFor();
  await screenshotThemes(page, 'shared-machine');
  await assertAccessible(page, 'a shared machine id');
  await page.getByTestId('closing-popover').getByTestId('own-machine').click();
  await indicator(page, 'safe').waitFor();
  await page.getByTestId('shared-machine').waitFor({ state: 'detached' });
  await close(opened);
});
