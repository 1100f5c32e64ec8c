// @tier ci
// @needs browser
/** Walks from Team to the version vectors of a conflict, repairs, and follows a join. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { LAUNCHER } from '../../cluster/harness/member-harness.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo, openWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const AS_TERMINAL = ['--import', 'data:text/javascript,process.stdout.isTTY=true'];

const stage = setStage(3);

async function write(index: number, context?: string): Promise<string> {
  const headers = { 'content-type': 'text/plain', ...(context && { 'x-causal-context': context }) };
  const answer = await stage
    .member(index)
    .ask('PUT', '/v1/buckets/plans/keys/Rota?w=all', { headers, body: `${index}` });
  assert.equal(answer.status, 200, answer.text);
  return answer.json().context;
}

async function join(name: string) {
  const { invite } = (await stage.member().ask('POST', '/v1/invites')).json();
  return stage.start(name, ['--join', invite, '--name', name], name.replace(' ', '-'));
}

/** Asserts that no label of the drawing is rendered smaller than 11 px. */
async function assertLegible(page: Page): Promise<void> {
  const sizes = await page
    .getByTestId('ring-drawing')
    .locator('text')
    .evaluateAll((labels: SVGTextElement[]) =>
      labels.map((label) => Number.parseFloat(getComputedStyle(label).fontSize) * (label.getScreenCTM()?.a ?? 0)),
    );
  assert.ok(sizes.length > 0 && Math.round(Math.min(...sizes)) >= 11, sizes.join(', '));
}

// @tier full
test('Team leads to the ring, which shows concurrent versions by device and repairs', TIMEOUT, async () => {
  const base = await write(0);
  await write(1, base);
  await write(2, base);
  const opened = await stage.open('#/team');
  const { page } = opened;
  await page.getByTestId('team-ring').click();
  await page.getByTestId('ring-lookup').fill('plans/Rota');
  await page.keyboard.press('Enter');
  await page.getByTestId('ring-vectors').getByText('2 concurrent versions').waitFor();
  await soon(async () =>
    assert.deepEqual(await page.getByTestId('ring-actor').allInnerTexts(), ['Workshop', 'Office', 'Front desk']),
  );

  assert.deepEqual(await page.getByTestId('ring-quorums').locator('dd').allInnerTexts(), ['3', '2', '2']);
  await assertLegible(page);
  const table = await page.getByTestId('ring-answer').boundingBox();
  const drawing = await page.getByTestId('ring-dial').boundingBox();
  assert.ok(table && drawing && drawing.x >= table.x + table.width, 'the drawing is beside the table');

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('repair');
  await page.keyboard.press('Enter');
  await page.locator('[data-section=repair]:focus').getByRole('button', { name: 'Repair now' }).click();
  await page
    .getByTestId('ring-repair-result')
    .getByText(/differences? found/)
    .waitFor();
  await page
    .getByTestId('ring-last-repair')
    .getByText(/Workshop|Office/)
    .waitFor();
  assert.equal(await page.getByTestId('ring-last-repair').count(), 1);
  await screenshotThemes(page, 'ring-vectors');
  await assertUsable(page, 'version vectors');
  await page.setViewportSize({ width: 390, height: 1_900 });
  await soon(() => assertLegible(page));
  await screenshot(page, 'ring-vectors-390');
  await page.getByTestId('ring-merge').click();
  await page.waitForURL(/#\/conflicts\/plans\/Rota$/);
  await close(opened);
});

test('a join shows its progress in both windows and on a terminal, and changes no colour', TIMEOUT, async () => {
  const opened = await stage.open('#/ring');
  const { page } = opened;
  const legend = page.getByTestId('ring-member');
  const colours = () => legend.evaluateAll((rows) => rows.map((row) => row.style.getPropertyValue('--ink')));
  await legend.nth(2).waitFor();
  const before = await colours();
  const fourth = await join('Warehouse');
  await legend.filter({ hasText: 'Warehouse', hasNotText: 'joining' }).waitFor();
  // The next join stalls, because the only online member lacks some partitions.
  await Promise.all([fourth, stage.member(1), stage.member(2)].map((member) => member.kill()));
  const van = await join('Van laptop');
  await page
    .getByTestId('ring-join')
    .filter({ hasText: /Van laptop: [1-9]\d* of \d+ partitions/ })
    .waitFor(SLOW);
  assert.doesNotMatch(await page.getByTestId('ring-traffic').innerText(), /No pending/);
  assert.deepEqual((await colours()).slice(0, 3), before);
  await screenshotThemes(page, 'ring-join');
  await assertUsable(page, 'a join');
  await page.setViewportSize({ width: 390, height: 1_500 });
  await screenshot(page, 'ring-join-390');
  await close(opened);

  const members = [LAUNCHER, 'members', '--data-dir', stage.member().dataDir];
  const run = async (args: readonly string[]) => (await promisify(execFile)(process.execPath, args)).stdout;
  assert.match(await run([...AS_TERMINAL, ...members]), /joining +\w+ +\d+ of \d+ /);
  assert.match(await run(members), /joining +\w+ +0 +\d+ /);

  const joiner = await openWindow(stage.browser, van);
  await joiner.page.getByTestId('nav-keys').waitFor();
  await goTo(joiner.page, '#/ring');
  const bar = joiner.page.getByTestId('ring-join').getByRole('progressbar');
  await soon(async () => assert.ok((await bar.evaluate(({ position }: HTMLProgressElement) => position)) > 0));
  await screenshot(joiner.page, 'ring-joiner');
  await close(joiner);
});
