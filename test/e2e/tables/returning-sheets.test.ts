// @tier ci
// @needs browser
/** Two people fill in copies of one export, and import them on their own members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const URL = '/v1/buckets/Stock';
const stage = shareStage(2);

async function drop(page: Page, content: string): Promise<void> {
  await page.getByTestId('bucket-menu').waitFor();
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'Stock.csv', { type: 'text/csv' }));
    for (const type of ['dragover', 'drop'])
      document
        .querySelector('main')
        ?.dispatchEvent(new DragEvent(type, { dataTransfer, bubbles: true, cancelable: true }));
  }, content);
  await page.getByTestId('sheet-dialog').waitFor();
}

/** Waits until both members have these counts. */
const counts = (expected: string) =>
  soon(async () => {
    for (const member of stage.members)
      assert.equal((await member.ask('GET', `${URL}/export`)).text.match(/\d+/g)?.join(' '), expected);
  });

test('a second copy keeps the first one’s cells, and a change during the preview is asked about', TIMEOUT, async () => {
  const ben = stage.member(1);
  const send = (body: string) => ben.ask('POST', `${URL}/import`, { headers: { 'content-type': 'text/csv' }, body });
  const set = (key: string, Count: number) =>
    ben.ask('PATCH', `${URL}/keys/${key}`, { body: JSON.stringify({ set: { Count } }) });
  await send('key,Count\nAxe,10\nBolt,20\nNut,30\nSaw,40\nTape,50');
  await counts('10 20 30 40 50');
  const { text } = await ben.ask('GET', `${URL}/export?base=true`);
  const filled = (cells: Readonly<Record<string, number>>): string =>
    text.replaceAll(/^(\w+),\d+/gm, (row, key: string) => (key in cells ? `${key},${cells[key]}` : row));
  await send(filled({ Axe: 11, Bolt: 21, Nut: 31 }));
  await counts('11 21 31 40 50');
  const annas = filled({ Nut: 32, Saw: 42, Tape: 52 });
  await soon(async () => {
    const report = await stage.member().ask('POST', `${URL}/import?dryRun=true`, { body: annas });
    assert.partialDeepStrictEqual(report.json(), { kept: 2 });
  });

  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  const outcome = (words: string) => page.getByTestId('sheet-outcome').getByText(words, { exact: true }).waitFor();
  const conflict = (title: string) => page.getByTestId('sheet-conflicts').getByRole('row', { name: title });
  await drop(page, annas);
  await page.getByText('Another import of this export changed 2 values.').waitFor();
  await conflict('Nut').waitFor();
  await page.getByRole('radio', { name: 'Keep the table’s values' }).check();
  await page.getByTestId('sheet-kept').getByRole('row', { name: 'Axe' }).getByRole('checkbox').check();
  await outcome('3 rows will change · 2 unchanged');

  await set('Saw', 45);
  await counts('11 21 31 45 50');
  await page.getByTestId('sheet-import').click();
  await page.getByText('There are new conflicts since you answered.').waitFor();
  assert.ok(await page.getByTestId('sheet-import').isDisabled());
  assert.equal(await conflict('Saw').getByRole('radio', { checked: true }).count(), 0);
  await assertAccessible(page, 'kept values and a new conflict');
  await screenshotThemes(page, 'import-kept');
  await conflict('Saw').getByRole('radio', { name: '42' }).check();
  await outcome('3 rows will change · 2 unchanged');
  await page.getByTestId('sheet-import').click();
  await page.getByTestId('sheet-dialog').waitFor({ state: 'detached' });
  await counts('10 21 31 42 52');
  await close(opened);
});
