// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** An open dialog, popover or palette captures the keyboard, and returns it to the screen when it closes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { TIMEOUT } from '../../patience.ts';
import { writeApart, writeInTurn } from '../harness/apart.ts';
import { goTo } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';

const stage = setStage(2, async () => {
  const [first] = stage.members;
  const written = { bucket: 'notes', contentType: 'text/plain' };
  for (const [key, versions] of [
    ['one', ['a']],
    ['two', ['a', 'b']],
    ['three', ['a', null]],
  ] as const)
    await writeInTurn([first ?? assert.fail()], { ...written, key, versions });
  for (const key of ['apart 1', 'apart 2'])
    await writeApart(stage.members, {
      bucket: 'apart',
      key,
      contentType: 'application/json',
      base: '{"a":1}',
      versions: ['{"a":2}', '{"a":3}'],
    });
});

async function openAt(hash: string, ready: string): Promise<Page> {
  const { page } = await stage.open(hash);
  await page.getByTestId(ready).first().waitFor();
  return page;
}

interface Layer {
  /** Opens the layer. Focus must later return to the element that had it before this call. */
  readonly open: () => Promise<void>;
  readonly testid: string;
  /** Shortcuts of the underlying screen. */
  readonly keys: readonly string[];
}

/** Opens the layer, checks that screen and global shortcuts have no effect, then closes it with Esc. */
async function assertOwnsKeyboard(page: Page, { open, testid, keys }: Layer): Promise<void> {
  const layer = page.getByTestId(testid);
  const before = await page.evaluateHandle(() => document.activeElement);
  const url = page.url();
  await open();
  await layer.waitFor();
  await layer.evaluate((node) => (node.querySelector<HTMLElement>('button') ?? (node as HTMLElement)).focus());
  for (const key of [...keys, 'g', 'k', 'g', 't', '?', 'Control+k', 'Control+s', 'Control+h'])
    await page.keyboard.press(key);
  await soon(async () =>
    assert.deepEqual(
      await page.locator('[role=dialog]').evaluateAll((all) => all.map((one) => one.getAttribute('data-testid'))),
      [testid],
      `${testid} must be the only open dialog`,
    ),
  );
  assert.equal(page.url(), url, `${testid} must block navigation shortcuts`);
  await page.keyboard.press('Escape');
  await layer.waitFor({ state: 'detached' });
  assert.equal(page.url(), url, `Esc closes ${testid} and nothing below it`);
  await page
    .waitForFunction((node) => node === document.activeElement, before)
    .catch(async () => {
      assert.fail(
        `${testid}: the focus is at ${await page.evaluate(() => document.activeElement?.outerHTML.slice(0, 200))}`,
      );
    });
}

const press = (page: Page, key: string) => () => page.keyboard.press(key);
/** Opens a layer by mouse; focus should return to the clicked element. */
const click = (page: Page, testid: string) => async () => page.getByTestId(testid).first().click();

test('dialogs over the notes capture the keyboard and restore focus', TIMEOUT, async () => {
  const page = await openAt('#/keys/notes', 'key-row');
  await page.getByTestId('key-rows').focus();
  await page.keyboard.press('j');
  const keys = ['j', 'k', 'n', 'c', 'd', 'Delete', 'Backspace', '/'];
  await page.keyboard.press('n');
  await page.locator('[data-testid=new-key-name]:focus').waitFor();
  await page.keyboard.type('jnd');
  await soon(async () =>
    assert.equal(await page.getByTestId('new-key-name').inputValue(), 'jnd', 'letters must go into the title field'),
  );
  await page.keyboard.press('Escape');
  await page.getByTestId('new-page').waitFor({ state: 'detached' });
  await assertOwnsKeyboard(page, { open: press(page, 'Delete'), testid: 'delete-dialog', keys });
  await assertOwnsKeyboard(page, { open: press(page, 'c'), testid: 'copies-popover', keys });
  await soon(async () =>
    assert.equal(
      await page.locator('[data-testid=key-row][aria-selected=true]').getAttribute('data-key'),
      'one',
      'the selection must not change',
    ),
  );
  await page.context().close();
});

test('bucket menus and dialogs capture the keyboard and restore focus', TIMEOUT, async () => {
  const page = await openAt('#/keys/notes', 'key-row');
  await page.getByTestId('key-rows').focus();
  await page.keyboard.press('j');
  const menu = page.getByTestId('bucket-menu-items');
  const url = page.url();
  await page.getByTestId('bucket-menu').focus();
  await page.keyboard.press('Enter');
  await menu.waitFor();
  for (const key of ['j', 'k', 'n', 'c', 'Delete', '/', 'g', 'r', '?']) await page.keyboard.press(key);
  await soon(async () =>
    assert.deepEqual(
      [await page.locator('[role=dialog]').count(), await menu.count(), page.url()],
      [0, 1, url],
      'the menu must capture the keyboard',
    ),
  );
  await soon(async () =>
    assert.equal(
      await page.locator('[data-testid=key-row][aria-selected=true]').getAttribute('data-key'),
      'one',
      'the selection must not change',
    ),
  );
  await page.keyboard.press('Escape');
  await menu.waitFor({ state: 'detached' });
  const keys = ['j', 'k', 'n', 'c', 'd', 'Delete', 'Backspace', '/'];
  for (const [item, testid] of [
    ['open-export', 'export-dialog'],
    ['open-import', 'import-dialog'],
  ] as const) {
    const open = async (): Promise<void> => {
      await page.keyboard.press('Enter');
      await page.getByTestId(item).press('Enter');
    };
    await assertOwnsKeyboard(page, { open, testid, keys });
  }
  await page.context().close();
});

test('history and copies capture the keyboard over the editor', TIMEOUT, async () => {
  const page = await openAt('#/keys/notes/two', 'editor-text');
  const keys = ['n', 'd', '/', 'c', 'Delete', 'Control+e'];
  await page.getByTestId('open-history').focus();
  await assertOwnsKeyboard(page, { open: press(page, 'Enter'), testid: 'history', keys });
  await page.getByTestId('toggle-copies').focus();
  await assertOwnsKeyboard(page, { open: press(page, 'Enter'), testid: 'copies-popover', keys });
  await page.getByTestId('editor-menu').focus();
  const open = async (): Promise<void> => {
    await page.keyboard.press('Enter');
    await page.getByTestId('delete-key').press('Enter');
  };
  await assertOwnsKeyboard(page, { open, testid: 'delete-dialog', keys });
  await page.context().close();
});

test('dialogs over the trash, conflicts and a merge capture the keyboard', TIMEOUT, async () => {
  const page = await openAt('#/trash/notes', 'trash-row');
  await page.getByTestId('trash-history').focus();
  await assertOwnsKeyboard(page, { open: press(page, 'Enter'), testid: 'history', keys: ['d'] });
  await soon(async () => assert.equal(await page.getByTestId('trash-row').count(), 1, 'nothing may be restored'));
  await goTo(page, '#/conflicts');
  await page.getByTestId('conflict-row').nth(1).waitFor();
  await page.keyboard.press('j');
  await page.locator('[data-testid=conflict-row]:focus').waitFor();
  await assertOwnsKeyboard(page, { open: press(page, 'a'), testid: 'safe-dialog', keys: ['j', 'a', 'End'] });
  await goTo(page, '#/conflicts/apart/apart%201');
  const options = page.getByTestId('merge-view').locator('[type=radio]');
  await options.first().focus();
  await page.keyboard.press('1');
  const taken = () => options.evaluateAll((all) => all.map((one) => one.matches(':checked')));
  await soon(async () => assert.ok((await taken()).includes(true)));
  const chosen = await taken();
  await page.keyboard.press('?');
  await page.getByTestId('help').focus();
  for (const key of ['2', '0', 'b', 's', 'e', 'u', 'Backspace', ']', 'Control+Enter']) await page.keyboard.press(key);
  await page.keyboard.press('Escape');
  await page.getByTestId('help').waitFor({ state: 'detached' });
  await page.getByTestId('merge-view').waitFor();
  await soon(async () => assert.deepEqual(await taken(), chosen, 'the choice is the same'));
  await page.context().close();
});

test('dialogs over other screens capture the keyboard and restore focus', TIMEOUT, async () => {
  const page = await openAt('#/team', 'member');
  await page.getByTestId('team-actions').focus();
  const leave = async (): Promise<void> => {
    await page.keyboard.press('Enter');
    await page.locator('[data-testid=leave-team]:focus').press('Enter');
  };
  await assertOwnsKeyboard(page, { open: leave, testid: 'departure-dialog', keys: ['i'] });
  await page.getByTestId('invite').focus();
  await assertOwnsKeyboard(page, { open: press(page, 'i'), testid: 'invite-dialog', keys: ['i'] });
  for (const [hash, ready, keys] of [
    ['#/ring', 'ring-drawing', ['t', '/']],
    ['#/activity', 'activity-line', ['f']],
    ['#/settings', 'settings', []],
  ] as const) {
    await goTo(page, hash);
    await page.getByTestId(ready).first().waitFor();
    await page.getByTestId('status-footer').focus();
    await assertOwnsKeyboard(page, { open: click(page, 'status-footer'), testid: 'closing-popover', keys });
    await page.getByTestId(ready).first().waitFor();
  }
  await page.context().close();
});

test('the palette receives every letter, and Esc closes the top layer', TIMEOUT, async () => {
  const page = await openAt('#/ring', 'ring-drawing');
  await page.getByTestId('ring-table-toggle').focus();
  await page.keyboard.press('Control+k');
  await page.locator('[data-testid=palette-input]:focus').waitFor();
  await page.keyboard.type('tgk/?');
  await soon(async () => assert.equal(await page.getByTestId('palette-input').inputValue(), 'tgk/?'));
  await page.keyboard.press('Control+k');
  await soon(async () => assert.equal(await page.getByTestId('palette').count(), 1));
  await page.keyboard.press('Escape');
  await page.getByTestId('palette').waitFor({ state: 'detached' });
  await page.getByTestId('ring-drawing').waitFor();
  await soon(async () =>
    assert.equal(
      await page.getByTestId('ring-table-toggle').evaluate((node) => node === document.activeElement),
      true,
      'the focus must be restored',
    ),
  );

  await page.keyboard.press('?');
  await page.getByTestId('help').waitFor();
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette').waitFor();
  await soon(async () => assert.equal(await page.getByTestId('help').count(), 0));
  await page.keyboard.press('Escape');

  await page.keyboard.press('?');
  await page.getByTestId('help').waitFor();
  await goTo(page, '#/welcome?invite=AAAA');
  await page.getByTestId('join-link-dialog').waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('join-link-dialog').waitFor({ state: 'detached' });
  await soon(async () =>
    assert.equal(await page.getByTestId('help').count(), 1, 'the underlying dialog must stay open'),
  );
  await page.keyboard.press('Escape');
  await page.getByTestId('help').waitFor({ state: 'detached' });
  await page.waitForURL(/#\/ring$/);
  await page.context().close();
});
