// @tier full
// @needs browser
/** Person cells, the filter "Me", formulas and spreadsheets follow a corrected name. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

const TASKS = '/v1/buckets/Tasks';
const stage = setStage(1);

async function put(path: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const answer = await stage.member().ask('PUT', path, { headers, body: JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
}

test('assignments follow a corrected name', TIMEOUT, async () => {
  const member = stage.member();
  await put('/v1/names', { person: 'Ana' });
  const columns = [
    { field: 'Who', kind: 'person' },
    { field: 'Whose', kind: 'formula', formula: 'IF(Who = "Ana", "for " & Who, "")' },
  ];
  await put(`${TASKS}/columns`, { columns });
  await put(`${TASKS}/keys/Oil`, { Who: 'Ana' });
  await put(`${TASKS}/keys/Sweep`, { Who: 'Ben' });
  const opened = await stage.open('#/keys/Tasks');
  const { page } = opened;
  const shows = (...names: string[]) =>
    soon(async () => assert.deepEqual((await page.getByTestId('record-name').allInnerTexts()).sort(), names));
  await shows('Oil', 'Sweep');
  await page.getByTestId('column-filter').first().click();
  await page.getByRole('checkbox', { name: /^Me\b/ }).check();
  await page.keyboard.press('Escape');
  await shows('Oil');

  await put('/v1/names', { person: 'Anna' });
  await page.getByTestId('record').getByText('for Anna').waitFor();
  await page.getByTestId('record').getByText('Anna', { exact: true }).waitFor();
  await page.getByTestId('new-record-name').fill('Paint');
  await page.keyboard.press('Enter');
  await shows('Oil', 'Paint');
  await assertUsable(page, 'the filter by me');
  await close(opened);

  const { text } = await member.ask('GET', `${TASKS}/export?format=csv`);
  assert.match(text, /Oil,Anna,for Anna\r?\nPaint[^,]*,Anna,for Anna/);
  const again = await member.ask('POST', `${TASKS}/import`, { headers: { 'content-type': 'text/csv' }, body: text });
  assert.equal(again.json().written, 0, again.text);
});
