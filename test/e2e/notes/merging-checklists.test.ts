// @tier full
// @needs browser
/** Resolves a checklist that three people edited on two sides. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answered } from '../../cluster/harness/team-steps.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, siblingsOf } from '../harness/apart.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);

const TEXTS: Readonly<Record<string, string>> = {
  a: '4 tubes',
  b: 'Order gloves',
  c: 'Book the centrifuge',
  d: 'Thaw cells',
  e: 'Label racks',
  f: 'Lock up',
};

/** `order` and `ticked` have one letter for each item. */
const list = (order: string, ticked = '', texts: typeof TEXTS = {}): string =>
  JSON.stringify({
    items: order.split('').map((id) => ({ id, text: texts[id] ?? TEXTS[id], done: ticked.includes(id) })),
  });

async function put(index: number, body: string, seen?: string): Promise<string> {
  const headers = {
    'content-type': 'application/json',
    'x-causal-context': seen,
    'idempotency-key': crypto.randomUUID(),
  };
  const answer = await answered(() => stage.member(index).ask('PUT', pathOf('Lab', 'Prep'), { headers, body }));
  return String(answer.headers['x-causal-context']);
}

test('a checklist asks one question for each disputed item, and stays a checklist', TIMEOUT, async () => {
  const start = await put(0, list('abcdef'));
  const texts = { b: 'Order latex gloves', c: 'Book the large centrifuge' };
  await put(2, list('abcfed', 'ad', texts), await put(1, list('abcfed', '', texts), start));
  await put(0, list('bcedf', 'c', { b: 'Order nitrile gloves' }), start);
  const opened = await stage.open('#/inbox');
  const { page } = opened;
  const question = (label: string) => page.locator(`[data-testid=merge-row][data-label="${label}"]`);
  const check = async (name: string): Promise<void> => {
    assert.doesNotMatch(await page.locator('body').innerText(), /items ›|JSON|[{}]/);
    for (const width of [390, 1_280]) {
      await page.setViewportSize({ width, height: width === 390 ? 1_700 : 1_100 });
      await screenshotThemes(page, `checklist-${name}-${width}`);
    }
    await assertUsable(page, name);
  };
  await page.getByText('Order of items').waitFor();
  await check('list');
  await goTo(page, '#/conflicts/Lab/Prep');
  await question('4 tubes').getByText('Keep or remove this item?').waitFor();
  assert.equal(await page.getByTestId('merge-row').count(), 4);

  await question('4 tubes').getByTestId('result-cell').click();
  assert.equal(await page.getByTestId('result-edit').inputValue(), '4 tubes');
  await page.getByTestId('result-edit').fill('6 "large" tubes');
  await page.keyboard.press('Enter');
  await page.getByTestId('result-done').uncheck();
  await question('Book the centrifuge').getByTestId('take-both').click();
  await question('Order of items').locator('[data-number="1"]').click();
  await check('questions');
  await page.getByTestId('merge-show-preview').click();
  await page.getByTestId('merge-preview').getByText('Lock up').waitFor();
  await check('preview');
  await page.keyboard.press('Escape');
  await question('Order gloves').getByTestId('merge-take').filter({ hasText: 'latex' }).click();
  await page.getByTestId('merge-save').click();
  const result = list('abcedf', 'cd', { ...texts, a: '6 "large" tubes' });
  await soon(async () => assert.deepEqual(await siblingsOf(stage.member(1), 'Lab', 'Prep'), [result]));
  await close(opened);
});
