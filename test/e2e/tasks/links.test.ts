// @tier ci
// @needs browser
/** The job "see what a supplier delivers, and its sum". */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import { TIMEOUT } from '../../patience.ts';
import { assertUsable, close, goTo, newContext } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { shareStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

async function send(method: string, path: string, body: object): Promise<string> {
  const request = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const answer = await stage.member().ask(method, `/v1/${path}`, request);
  assert.ok(answer.status < 300, answer.text);
  return answer.text;
}

const stage = shareStage(1, async () => {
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

test('Tab creates the supplier that is typed, and moves on', TIMEOUT, async () => {
  await send('PUT', 'buckets/Makers/columns', { columns: [{ field: 'Name', role: 'title' }] });
  await send('PUT', 'buckets/Lab/columns', {
    columns: [{ field: 'Room' }, { field: 'Maker', kind: 'link', folder: 'Makers' }, { field: 'Lot' }],
  });
  for (const key of ['a', 'b']) await send('PUT', `buckets/Makers/keys/${key}`, { Name: 'Miller' });
  const opened = await stage.open('#/keys/Lab');
  const { page } = opened;
  const cells = (key: string) => page.locator(`[data-key=${key}]`).getByTestId('cell');
  const assertRow = (key: string, ...texts: string[]) =>
    soon(async () =>
      assert.deepEqual(
        (await cells(key).allInnerTexts()).map((text) => text.trim()),
        texts,
      ),
    );
  const assertMakers = (...names: string[]) =>
    soon(async () => {
      const { keys } = (await stage.member().ask('GET', '/v1/buckets/Makers/keys')).json();
      assert.deepEqual(
        (keys as { key: string }[]).map(({ key }) => shownTitle(key)),
        [...names, 'a', 'b'],
      );
    });
  const toast = (text: string) => page.locator('[data-sonner-toast]', { hasText: text });
  const type = async (text: string): Promise<void> => {
    for (const key of text) await page.keyboard.press(key === '\t' ? 'Tab' : key);
  };
  const typeNew = async (text: string): Promise<void> => {
    await page.keyboard.type(text);
    await page.locator('.highlighted', { hasText: `Create “${text}”` }).waitFor();
  };

  // These keys do not wait for a search, or for the row before.
  await page.getByTestId('new-record-name').click();
  await type('Agar\tR1\tThermo Fisher\tL1\tBeads\tR2\tthermofisher\tL2\tCaps\tR3\t THERMO  fisher\tL3\t');
  for (const [at, key] of ['Agar', 'Beads', 'Caps'].entries())
    await assertRow(key, `R${at + 1}`, 'Thermo Fisher', `L${at + 1}`);
  await assertMakers('Thermo Fisher');

  await cells('Agar')
    .nth(1)
    .click({ position: { x: 3, y: 3 } });
  await typeNew('Roth');
  await screenshotThemes(page, 'new-supplier');
  await page.keyboard.press('Shift+Tab');
  await type('R4\t');
  await assertRow('Agar', 'R4', 'Roth', 'L1');
  await screenshotThemes(page, 'new-supplier-created');
  await toast('Created “Roth” in Makers').getByRole('button', { name: 'Undo' }).click();
  await assertRow('Agar', 'R4', 'Thermo Fisher', 'L1');
  await assertMakers('Thermo Fisher');

  await cells('Agar')
    .nth(1)
    .click({ position: { x: 3, y: 3 } });
  await typeNew('Typo');
  await page.keyboard.press('Escape');
  await typeNew('Merck');
  await page.keyboard.type('\nBinder\n');
  await assertRow('Agar', 'R4', 'Merck', 'L1');
  await assertRow('Beads', 'R2', 'Binder', 'L2');
  await assertMakers('Binder', 'Merck', 'Thermo Fisher');

  // Enter stays at an ambiguous name. Tab moves on, and a message leads back to the text.
  await page.keyboard.press('Enter');
  await page.getByRole('option', { name: 'Merck' }).waitFor();
  await page.getByTestId('picker-input').fill('Miller');
  await page.getByRole('option', { name: 'Merck' }).waitFor({ state: 'detached' });
  await page.keyboard.press('Enter');
  await page.getByTestId('value-picker').getByText('several rows match').waitFor();
  await type('\tL5\t');
  await assertRow('Caps', 'R3', 'Thermo Fisher', 'L5');
  await toast('several rows match').getByRole('button', { name: 'Edit link' }).click();
  assert.equal(await page.locator('[data-testid=picker-input]:focus').inputValue(), 'Miller');
  await page.getByRole('option', { name: 'Miller' }).last().click();
  await assertRow('Caps', 'R3', 'Miller', 'L5');

  await goTo(page, '#/keys/Lab/Caps');
  await page.locator('[data-testid=column-field][data-field=Maker]').getByTestId('field-value').focus();
  await typeNew('Leica');
  await page.keyboard.press('Tab');
  await assertRow('Caps', 'R3', 'Leica', 'L5');
  await page.locator('[data-testid=column-field][data-field=Lot]').getByTestId('field-value').fill('L6');
  await toast('Created “Leica” in Makers').getByRole('button', { name: 'Undo' }).click();
  await assertRow('Caps', 'R3', 'Miller', 'L6');
  await assertMakers('Binder', 'Merck', 'Thermo Fisher');
  await close(opened);
});

test('a German amount shows its no-break space as a space', TIMEOUT, async () => {
  const { url, token } = stage.member();
  const page = await (await newContext(stage.browser, { locale: 'de-DE' })).newPage();
  await page.goto(`${url}/?token=${token}#/keys/Suppliers/Trade`);
  await page.getByTestId('linked-from').getByRole('link', { name: 'Pads 37,50 €' }).waitFor();
  await page.context().close();
});
