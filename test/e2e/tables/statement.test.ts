// @tier ci
// @needs browser
/** A folder of bank statements, from its first listing to the second month's import. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { close } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshot } from '../harness/story.ts';

const HEAD = 'Konto;Datum;Betrag\n';
const JANUARY = `${HEAD}DE01;13.01.2026;-4,50\nDE01;14.01.2026;-3,00`;
const FEBRUARY = `${HEAD}DE01;13.02.2026;-7,20\nDE01;14.02.2026;-1,10`;

const stage = shareStage(1, async () => {
  const headers = { 'content-type': 'text/csv' };
  await stage.member().ask('POST', '/v1/buckets/Bank/import?titles=true&amounts=true', { headers, body: JANUARY });
});

test('a folder shows that it is loading until its store has answered', TIMEOUT, async () => {
  const window = await stage.open('#/keys/Bank');
  const { page } = window;
  const gate = await LinkGate.before(page);
  for (const call of ['keys', 'rows'] as const) gate.hold(call);
  await page.reload();
  await page.getByTestId('waiting').getByText('Loading rows').waitFor();
  await screenshot(page, 'list-loading');
  gate.release();
  await page.getByText('DE01').first().waitFor();
  await close(window);
});

// @tier full
test('rows that repeat the account number can be added as new rows', TIMEOUT, async () => {
  const window = await stage.open('#/keys/Bank');
  const { page } = window;
  await page.getByTestId('record-table').getByTestId('bucket-menu').click();
  await page.getByTestId('open-import').click();
  const file = { name: 'Februar.csv', mimeType: 'text/csv', buffer: Buffer.from(FEBRUARY) };
  await page.getByTestId('import-file').setInputFiles(file);
  const asNew = page.getByText('Add as new');
  await asNew.waitFor();
  await screenshot(page, 'statement-offer');
  await asNew.click();
  await page.getByText('2 new rows').waitFor();
  await page.getByTestId('sheet-import').click();
  await soon(async () => {
    const { keys } = (await stage.member().ask('GET', '/v1/buckets/Bank/keys')).json() as { keys: unknown[] };
    assert.equal(keys.length, 4);
  });
  await close(window);
});
