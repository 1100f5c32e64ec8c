// @tier ci
// @needs browser
/** The job "see what a supplier delivers, and its sum". */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { assertAccessible, assertUsable, close, newContext } from '../harness/browser.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

async function send(method: string, path: string, body: object): Promise<string> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const answer = await stage.member().ask(method, `/v1/${path}`, request);
  assert.ok(answer.status < 300, answer.text);
  return answer.text;
}

const stage = setStage(1, async () => {
  const keys = ['Velo', 'North'];
  for (const key of keys) await send('PUT', `buckets/Suppliers/keys/${key}`, { Town: 'Ulm' });
  await send('PUT', 'buckets/Suppliers/columns', { columns: [{ field: 'Town' }] });
  const [velo, north] = (JSON.parse(await send('POST', 'buckets/Suppliers/ids', { keys })) as { ids: string[] }).ids;
  await send('PUT', 'buckets/Stock/keys/Pads', { price: 12.5, n: 3, s: velo });
  await send('PUT', 'buckets/Stock/keys/Chain', { price: 20, n: 1, s: velo });
  await send('PUT', 'buckets/Stock/keys/Bell', { price: 6.5, n: 2, s: north });
  await send('PUT', 'buckets/Stock/columns', {
    columns: [
      { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
      { field: 'n', label: 'In stock', kind: 'number' },
      { field: 's', label: 'Supplier', kind: 'link', folder: 'Suppliers' },
      { field: 'value', label: 'Value', kind: 'formula', formula: 'price * n' },
    ],
  });
});

test('a supplier shows what it delivers, and its sum', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Suppliers');
  const { page } = opened;
  const row = (name: string) => page.getByTestId('record').filter({ hasText: name });
  await page.getByTestId('add-column').click();
  await page.getByTestId('column-label').fill('Total');
  await page.getByTestId('kind-formula').check();
  await page.getByRole('option', { name: 'Sum of Price in Stock' }).waitFor();
  await screenshotThemes(page, 'rollup-offers');
  await page.getByTestId('formula-input').pressSequentially('sum of v');
  await page.keyboard.press('Enter');
  await page.getByTestId('formula-result').getByText('€13.00').waitFor();
  await page.keyboard.press('Enter');
  await row('Velo').getByText('€57.50').waitFor();

  await send('PUT', 'buckets/Stock/title', { title: 'Parts' });
  await send('POST', 'move', { from: { bucket: 'Suppliers', key: 'Velo' }, to: { bucket: 'Suppliers', key: 'Trade' } });
  await send('PATCH', 'buckets/Stock/keys/Chain', { set: { n: 2 } });
  await row('Trade').getByText('€77.50').waitFor();
  const csv = await stage.member().ask('GET', '/v1/buckets/Suppliers/export?format=csv');
  assert.match(csv.text, /North,Ulm,13\r\nTrade,Ulm,77\.5\r\n/);

  await page.evaluate("location.hash = '#/keys/Suppliers/Trade'");
  const linked = page.getByTestId('linked-from');
  await linked.getByRole('link', { name: 'Pads €37.50' }).waitFor();
  await send('PATCH', 'buckets/Stock/keys/Chain', { set: { n: 3 } });
  await linked.getByRole('heading', { name: 'Parts · 2 Sum of Value €97.50' }).waitFor();
  await page.getByTestId('formula-result').getByText('€97.50').waitFor();
  await assertUsable(page, 'linked from');
  await screenshotThemes(page, 'linked-from');
  await page.setViewportSize({ width: 390, height: 800 });
  await screenshotThemes(page, 'linked-from-narrow');

  await page.getByTestId('editor-menu').click();
  await page.getByTestId('delete-key').click();
  await page.getByRole('alert').getByText('2 rows in Parts link to this item: Chain, Pads.').waitFor();
  await close(opened);
});

test('a link without a match keeps its text, and Enter then creates the row', TIMEOUT, async () => {
  const opened = await stage.open('#/keys/Stock');
  const { page } = opened;
  const cell = page.getByTestId('record').filter({ hasText: 'Bell' }).getByTestId('cell').nth(2);
  const type = async (text: string): Promise<void> => {
    await cell.click({ position: { x: 3, y: 3 } });
    await page.keyboard.type(text);
    await page.getByRole('option', { name: `Create “${text}”` }).waitFor();
  };
  const selected = async (text: string): Promise<void> => {
    await page.locator('.highlighted', { hasText: `Create “${text}”` }).waitFor();
    assert.equal(await page.locator('[data-testid=picker-input]:focus').inputValue(), text);
  };
  for (const key of ['Enter', 'Tab']) {
    await type(`Typo${key}`);
    await page.keyboard.press(key);
    await selected(`Typo${key}`);
    await page.keyboard.press('Escape');
    await cell.getByText('North').waitFor();
  }

  // The keys come in one task, before the search can answer.
  const typeAhead = async (text: string, keys: readonly string[]): Promise<void> => {
    await type(text.slice(0, -1));
    await page.evaluate(
      ({ last, pressed }) => {
        document.execCommand('insertText', false, last);
        for (const key of pressed)
          document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
      },
      { last: text.slice(-1), pressed: keys },
    );
  };
  await typeAhead('Typo', ['Enter']);
  await selected('Typo');
  await screenshotThemes(page, 'new-supplier');
  await assertAccessible(page, 'a new supplier');
  await page.keyboard.press('Escape');
  await typeAhead('Acme', ['Enter', 'ArrowLeft']);
  await page.getByText('Couldn’t find “Acme” in Suppliers.').waitFor();
  await page.getByRole('button', { name: 'Edit link' }).click();
  await selected('Acme');
  await page.keyboard.press('Enter');
  await cell.getByText('Acme').waitFor();
  assert.doesNotMatch((await stage.member().ask('GET', '/v1/buckets/Suppliers/keys')).text, /Typo/);
  await close(opened);
});

test('a German amount shows its no-break space as a space', TIMEOUT, async () => {
  const { url, token } = stage.member();
  const page = await (await newContext(stage.browser, { locale: 'de-DE' })).newPage();
  await page.goto(`${url}/?token=${token}#/keys/Suppliers/Trade`);
  await page.getByTestId('linked-from').getByRole('link', { name: 'Pads 37,50 €' }).waitFor();
  await page.context().close();
});
