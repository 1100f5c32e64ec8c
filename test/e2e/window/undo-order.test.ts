// @tier full
// @needs browser
/** Ctrl+Z takes back the changes of grids, pages and notes in one order, wherever the focus is. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { close, goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

const stage = setStage(1);
const read = (path: string) => stage.member().ask('GET', `/v1/buckets/${path}`);

async function put(path: string, value: object | string): Promise<void> {
  const isNote = typeof value === 'string';
  const headers = { 'content-type': isNote ? 'text/markdown' : 'application/json' };
  const body = isNote ? value : JSON.stringify(value);
  assert.equal((await stage.member().ask('PUT', `/v1/buckets/${path}`, { headers, body })).status, 200);
}

/** Waits until the stored values differ from the usual ones by exactly `changes`. */
function holds(changes: object = {}): Promise<void> {
  return soon(async () =>
    assert.deepEqual(
      {
        ...(await read('shops/keys/Acme')).json(),
        ...(await read('parts/keys/Bolt')).json(),
        note: (await read('desk/keys/Plan.md')).text,
      },
      { town: 'Oslo', price: 3, stock: 10, note: 'Today\n\n- [ ] Call', ...changes },
    ),
  );
}

test('a press on a count, a tick and a price are undone before an earlier cell', TIMEOUT, async () => {
  await put('shops/columns', { columns: [{ field: 'town', label: 'Town', kind: 'text' }] });
  await put('parts/columns', {
    columns: [
      { field: 'price', label: 'Price', kind: 'number' },
      { field: 'stock', label: 'Stock', kind: 'count' },
    ],
  });
  await put('shops/keys/Acme', { town: 'Bonn' });
  await put('parts/keys/Bolt', { price: 3, stock: 10 });
  await put('desk/keys/Plan.md', 'Today\n\n- [ ] Call');
  const opened = await stage.open('#/keys/shops');
  const { page } = opened;
  const cell = page.getByTestId('cell').first();
  const price = page.locator('[data-field=price]').getByTestId('field-value');
  const openRow = async (shownPrice = '3'): Promise<void> => {
    await goTo(page, '#/keys/parts');
    await cell.getByText(shownPrice).waitFor();
    await goTo(page, '#/keys/parts/Bolt');
  };
  const press = async (keys: string, changes?: object): Promise<void> => {
    for (const key of keys) await page.keyboard.press(`Control+${key}`);
    await holds(changes);
  };
  await cell.click();
  await page.keyboard.type('Oslo\n');
  await holds();

  await openRow();
  await page.getByTestId('form').getByTestId('count-take').click();
  await holds({ stock: 9 });
  await press('z');

  await goTo(page, '#/keys/desk/Plan.md');
  const ticked = { note: 'Today\n\n- [x] Call' };
  await page.getByTestId('editor-text').getByRole('checkbox').click();
  await holds(ticked);
  await press('z');
  await press('y', ticked);

  await openRow();
  await price.fill('4');
  await cell.click();
  await holds({ ...ticked, price: 4 });
  await press('z', ticked);
  await press('y', { ...ticked, price: 4 });

  // A cell previews the page's typing before its row is current, so the table is loaded again.
  await goTo(page, '#/keys/shops');
  await cell.getByText('Oslo').waitFor();
  await openRow('4');
  await price.waitFor();
  // Page and grid take turns at one field, and the focus stays on the page.
  await cell.click();
  await page.keyboard.type('5\n');
  await holds({ ...ticked, price: 5 });
  // Without the focus, the input would preview the grid's typing.
  await price.click();
  await soon(async () => assert.equal(await price.inputValue(), '5'));
  await price.fill('6');
  await holds({ ...ticked, price: 6 });
  await press('zzz', ticked);
  await press('z');
  await press('z', { town: 'Bonn' });
  await close(opened);
});
