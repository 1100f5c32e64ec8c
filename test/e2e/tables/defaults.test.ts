// @tier full: screens beyond daily work
// @needs browser
/** Tests defaults, the fields that Done sets, and Home's changes, in a team of three with one device off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { localDay } from '../../../main/base/formats/timestamp.ts';
import { clamped, step } from '../../../main/data/reminders/days.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf } from '../harness/apart.ts';
import { assertUsable, close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { PEOPLE, setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const stage = setStage(3);

async function ask(method: string, path: string, body?: object) {
  const answer = await stage
    .member(1)
    .ask(method, path, body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } });
  assert.equal(answer.status, 200, answer.text);
  return answer.json();
}

/** Waits until the only row of a table has these values, and returns its path. */
async function rowWith(bucket: string, values: object): Promise<string> {
  let path = '';
  await soon(async () => {
    path = pathOf(bucket, (await ask('GET', `/v1/buckets/${bucket}/keys`)).keys[0]?.key ?? assert.fail());
    assert.partialDeepStrictEqual(await ask('GET', path), values);
  });
  return path;
}

test('a task starts with defaults, Done sets fields, and Home says what changed', TIMEOUT, async () => {
  await stage.member(2).stop();
  const opened = await stage.open();
  const { page } = opened;
  const today = localDay(Date.now());
  const inspect = async (name: string): Promise<void> => {
    await screenshotThemes(page, `defaults-${name}`);
    await assertUsable(page, name);
    const size = page.viewportSize() ?? assert.fail();
    await page.setViewportSize({ width: 390, height: 760 });
    await screenshot(page, `defaults-${name}-narrow`);
    await page.setViewportSize(size);
  };
  for (const [choice, bucket, column, title] of [
    ['tasks', 'Tasks', 'Due', 'Order tips'],
    ['service', 'Service', 'Next service', 'Confocal'],
  ] as const) {
    await page.getByTestId('nav-new').click();
    await page.getByTestId(`new-choice-${choice}`).click();
    await page.getByTestId('new-folder-name').fill(bucket);
    await page.getByTestId('new-folder-make').click();
    await page.getByTestId('column').filter({ hasText: column }).getByTestId('column-menu').click();
    await page.getByTestId('column-edit').click();
    await page.getByLabel('Default value').selectOption({ label: 'Today' });
    if (choice === 'service') {
      await page.getByTestId('done-fields').getByLabel('Responsible').selectOption({ label: 'Current user' });
      await page.getByTestId('done-fields').scrollIntoViewIfNeeded();
      await inspect('column');
    }
    await page.getByTestId('column-save').click();
    await page.getByTestId('column-dialog').waitFor({ state: 'detached' });
    await page.getByTestId('new-record-name').fill(title);
    await page.getByTestId('new-record-name').press('Enter');
    await rowWith(bucket, { [column]: today });
  }
  const task = await rowWith('Tasks', { Status: 'To do', Responsible: PEOPLE[0].person });

  await goTo(page, '#/due');
  await page.getByRole('button', { name: /^Mark as done: Order tips/ }).press('Enter');
  await rowWith('Tasks', { Status: 'Done' });
  await page.keyboard.press('Control+z');
  await rowWith('Tasks', { Status: 'To do' });
  await page.getByRole('button', { name: /^Mark as done: Confocal/ }).click();
  const next = clamped(step(today, { every: 1, unit: 'year' }, 1) ?? assert.fail());
  await rowWith('Service', { 'Last service': today, 'Next service': next, Responsible: PEOPLE[0].person });

  await ask('PUT', pathOf('Tasks', 'Plain'), {});
  assert.deepEqual(await ask('GET', pathOf('Tasks', 'Plain')), {});
  await ask('PUT', `${pathOf('Tasks', 'Scripted')}?defaults=true`, { Due: null });
  assert.deepEqual(await ask('GET', pathOf('Tasks', 'Scripted')), {
    Due: null,
    Status: 'To do',
    Responsible: PEOPLE[1].person,
  });
  await ask('PATCH', task, { set: { Status: 'Done' } });

  const order = pathOf('Orders', 'Abcam');
  await ask('PUT', '/v1/buckets/Orders/columns', {
    columns: [{ field: 'price', label: 'Price', kind: 'money', currency: 'EUR', decimals: 0 }],
  });
  await ask('PUT', order, { price: 89 });
  await goTo(page, '#/home');
  const { context } = await ask('PATCH', order, { set: { price: 95 } });
  const price = page.getByTestId('row-changes').filter({ hasText: /Price\s+€89\s*→\s*€95/ });
  await price.waitFor();
  await page
    .getByTestId('row-changes')
    .filter({ hasText: /To do\s*→\s*Done/ })
    .waitFor();
  await inspect('home');
  await stage.member(1).ask('DELETE', order, { headers: { 'x-causal-context': context } });
  await price.waitFor({ state: 'detached' });
  await close(opened);
});
