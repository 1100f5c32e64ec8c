// @tier ci
// @needs browser
/** Which version of a conflict a window opens, and what a checklist shows of the other. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { siblingsOf, writeApart } from '../harness/apart.ts';
import { assertAccessible, assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage, writer } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = shareStage(3);
const list = (...texts: string[]): string =>
  JSON.stringify({ items: texts.map((text, id) => ({ id, text, done: false })) });
const versions = async (): Promise<string> => JSON.stringify(await siblingsOf(stage.member(), 'errands', 'Shop'));

test('a checklist shows the other version’s changes, and saves nothing', TIMEOUT, async () => {
  await writeApart(stage.members, {
    bucket: 'errands',
    key: 'Shop',
    contentType: 'application/json',
    base: list('Milk', 'Tea'),
    versions: [list('Oat milk', 'Tea'), list('Soy milk', 'Tea')],
  });
  const anna = await stage.open('#/keys/errands/Shop');
  const ben = await stage.open('#/keys/errands/Shop', stage.member(1));
  const { page } = ben;
  await page.setViewportSize({ width: 390, height: 800 });
  await anna.page.getByTestId('item-done').nth(1).click();
  await anna.page.getByTestId('add-item').fill('Rice');
  await anna.page.keyboard.press('Enter');
  const marks = page.getByTestId('checklist').getByTestId('conflict-mark');
  await marks.getByText('Rice').waitFor();
  await marks.filter({ hasText: 'Tea' }).getByRole('img', { name: 'Done', exact: true }).waitFor();
  assert.equal(await page.getByTestId('item-text').count(), 2);
  await screenshotThemes(page, 'checklist-conflict');
  await assertUsable(page, 'the marks');

  const before = await versions();
  await marks.getByRole('button', { name: 'Conflict' }).press('Enter');
  await page.getByRole('dialog').getByText('Soy').waitFor();
  await screenshotThemes(page, 'checklist-conflict-question');
  await assertAccessible(page, 'the question');
  await page.keyboard.press('Escape');
  await page.locator('button:focus', { hasText: 'Conflict' }).waitFor();
  await close(ben);
  assert.equal(await versions(), before);

  // Others save both versions until the history has lost Anna's saves.
  await goTo(anna.page, '#/conflicts');
  for (let save = 0; save < 8; save += 1) {
    await saveVersion(2, 'Soy milk', `Tea ${save}`);
    await saveVersion(1, 'Oat milk', `Tea ${save}`);
  }
  await anna.page.reload();
  await goTo(anna.page, '#/keys/errands/Shop');
  await soon(async () => assert.equal(await anna.page.getByTestId('item-text').first().inputValue(), 'Soy milk'));
  await anna.page.getByTestId('conflict-banner').getByText(writer(1)).waitFor();
  await close(anna);
});

async function saveVersion(member: number, first: string, second: string): Promise<void> {
  const path = '/v1/buckets/errands/keys/Shop';
  const { siblings } = (await stage.member(member).ask('GET', `${path}?contexts=true`)).json() as ReadResult;
  const context = siblings.find(({ value }) => value?.includes(first))?.context ?? assert.fail(first);
  const headers = { 'content-type': 'application/json', 'x-causal-context': context };
  const saved = await stage.member(member).ask('PUT', `${path}?w=all`, { headers, body: list(first, second) });
  assert.equal(saved.status, 200);
}
