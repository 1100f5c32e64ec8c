// @tier ci
// @needs browser
/** Walks from Team to the version vectors of a conflict, and repairs. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { soon } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);

async function write(index: number, context?: string): Promise<string> {
  const headers = { 'content-type': 'text/plain', ...(context && { 'x-causal-context': context }) };
  const answer = await stage
    .member(index)
    .ask('PUT', '/v1/buckets/plans/keys/Rota?w=all', { headers, body: `${index}` });
  assert.equal(answer.status, 200, answer.text);
  return answer.json().context;
}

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
  await screenshotThemes(page, 'ring-vectors');
  await assertAccessible(page, 'version vectors');
  await page.getByTestId('ring-merge').click();
  await page.waitForURL(/#\/conflicts\/plans\/Rota$/);
  await close(opened);
});
