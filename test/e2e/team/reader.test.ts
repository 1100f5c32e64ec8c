// @tier full: visits every screen
// @needs browser
/** Walks a reader through every screen, and follows a window through a demotion and a promotion. */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { CALLS } from '../../../main/server/api/calls.ts';
import type { Access, CallName } from '../../../main/contract/index.ts';
import { localDay } from '../../../main/base/formats/timestamp.ts';
import { ALL_SCREENS, type Screen } from '../../../renderer/context/screens.ts';
import { TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart, writeInTurn } from '../harness/apart.ts';
import { assertUsable, close, goTo, settled, toggleSource } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshot, screenshotThemes } from '../harness/story.ts';

const MARKDOWN = 'text/markdown';
const JSON_TYPE = 'application/json';
const NOTE =
  '# Opening\n\nLights **on**. #lab\n\n- [ ] Fume hood\n\n| a | b |\n| - | - |\n| 1 | 2 |\n\nSee [[Nowhere]].\n';
const COLUMNS = [
  { field: 'stock', label: 'Stock', kind: 'count' },
  { field: 'state', label: 'State', kind: 'choice', choices: ['New', 'Worn'] },
  { field: 'service', label: 'Service', kind: 'date', reminder: { daysBefore: 3 } },
  { field: 'safe', label: 'Safe', kind: 'boolean' },
];

const stage = setStage(2, async () => {
  const write = (bucket: string, key: string, contentType: string, ...versions: (string | Uint8Array | null)[]) =>
    writeInTurn([stage.member()], { bucket, key, contentType, versions });
  await write('Notes', 'Opening', MARKDOWN, '# Opening\n', NOTE);
  await write(
    'Notes',
    'Shopping',
    JSON_TYPE,
    '{"items":[{"id":"a","text":"Glue","done":true},{"id":"b","text":"Nails","done":false}]}',
  );
  await write('Notes', 'Plain', 'text/plain', 'Some text');
  await write('Notes', 'Plan.bin', 'application/octet-stream', Uint8Array.of(0, 255, 1));
  await write('Notes', 'Old', MARKDOWN, 'Gone soon', null);
  await writeApart(stage.members, {
    bucket: 'Notes',
    key: 'Twice',
    contentType: MARKDOWN,
    base: 'One',
    versions: ['Two', 'Three'],
  });
  const lathe = { stock: 3, state: 'Worn', service: localDay(Date.now()), safe: true, room: 'B12' };
  await write('Machines', 'Lathe', JSON_TYPE, JSON.stringify(lathe));
  await write('Machines', 'Saw', JSON_TYPE, JSON.stringify({ ...lathe, state: 'New' }));
  await put('/v1/buckets/Machines/columns', { columns: COLUMNS });
});

async function put(path: string, body: object): Promise<void> {
  await soon(async () => {
    const answer = await stage.member().ask('PUT', path, { body: JSON.stringify(body) });
    assert.equal(answer.status, 200, JSON.stringify(answer.json()));
  });
}

/** Changes the second member's access. */
async function grant(access: Access): Promise<void> {
  await put('/v1/access', { enabled: true });
  const { memberId } = (await stage.member(1).ask('GET', '/v1/status')).json();
  await put(`/v1/members/${memberId}/access`, { access });
}

/** The test ids, or else the labels, of all controls that a reader may use on the screens of the team's content. */
const READING = new Set(
  [
    'key-search list-options editor-menu print-key bucket-menu toggle-wide toggle-side-panel open-history hide-done',
    'view-form menu-source save-file find-words history-source chosen-all chosen-clear choose-several sort-title sort-changed',
    'menu-open menu-favourite menu-copy-link menu-download menu-copies menu-choose menu-open-trash menu-open-export menu-bucket-settings',
    'open-export open-trash bucket-settings reader-dismiss settings-quorums review-conflict open-mark',
    'favourite-table copy-table-link print-table menu-favourite-table menu-copy-table-link menu-print-table',
    'table-filter view-filter sort-by view-options column column-menu column-sort-up column-sort-down column-group save-chosen view-reset',
    'view-tab layout-table layout-board layout-calendar due-for due-days trash-folder trash-history',
    'activity-export activity-search activity-topic settings-bucket-select settings-mirror',
    'show-table show-list keep-bucket keep-file menu-keep-local column-filter view-options-card calendar-today activity-more',
  ]
    .flatMap((line) => line.split(' '))
    .concat(
      'Previous match',
      'Next match',
      'Match case and accents',
      'Whole words only',
      'Close',
      'Previous month',
      'Next month',
      'Calendar view',
    ),
);

/** The controls that write, on the screens that also have this device's own settings. */
const MANAGING =
  'nav-new new-bucket invite rename-team open-invitations let-in remove-member set-up-access dont-wait backup-restore empty-trash'.split(
    ' ',
  );

/** The visible controls in the main pane and its layers. Read-only fields and disabled ticks only show a value. */
function controlsOn(page: Page): Promise<readonly string[]> {
  return page.evaluate(() =>
    [
      ...document.querySelectorAll<HTMLElement>(
        'button, input, textarea, select, [role^=menuitem], [contenteditable=true], [draggable=true]',
      ),
    ]
      .filter(
        (one) =>
          one.checkVisibility({ visibilityProperty: true }) &&
          one.closest('[data-testid=sidebar], [data-sonner-toaster]') === null,
      )
      .filter((one) => !one.matches('[readonly], [type=checkbox]:disabled, [role=combobox]:disabled'))
      .map(
        (one) =>
          one.dataset['testid'] ??
          one.ariaLabel ??
          one.closest<HTMLElement>('[data-testid]')?.dataset['testid'] ??
          one.outerHTML,
      ),
  );
}

/** Presses the shortcuts that write, and pastes and drops cells and a file. */
async function tryToWrite(page: Page): Promise<void> {
  for (const key of 'x n r F2 Delete Space Alt+ArrowUp Alt+Shift+ArrowLeft Control+d Control+z Control+s Control+Enter'.split(
    ' ',
  ))
    if (key !== 'Space' || (await page.locator('button:focus').count()) === 0) await page.keyboard.press(key);
  await page.evaluate(() => {
    const target = document.activeElement ?? document.body;
    const [cells, file] = [new DataTransfer(), new DataTransfer()];
    cells.setData('text/plain', 'Name\tRoom\nDrill\tA1\n');
    file.items.add(new File(['new'], 'new.txt'));
    const init = { bubbles: true, cancelable: true };
    for (const clipboardData of [cells, file])
      target.dispatchEvent(new ClipboardEvent('paste', { ...init, clipboardData }));
    target.dispatchEvent(new ClipboardEvent('cut', { ...init, clipboardData: new DataTransfer() }));
    for (const type of ['dragover', 'drop']) target.dispatchEvent(new DragEvent(type, { ...init, dataTransfer: file }));
  });
}

/** Reloads the page, and collects the calls that it sends from then on and that a reader may not make. */
async function watchCalls(page: Page): Promise<{ readonly all: string[]; readonly writing: string[] }> {
  const calls = { all: [] as string[], writing: [] as string[] };
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => {
      const { call, params }: { call?: CallName; params: never } = JSON.parse(String(payload));
      if (call === undefined) return;
      const { needs } = CALLS[call];
      calls.all.push(call);
      if ((typeof needs === 'string' ? needs : needs(params)) !== 'reader') calls.writing.push(call);
    }),
  );
  await page.reload();
  return calls;
}

/** Favourites and a private team belong to the device, so a reader may add them. */
const WRITING_COMMAND =
  /^(new|add(?!( table)? to fav| “Only me”)|delete|rename|move|duplicate|import|restore|empty|merge|resolve|invite|change|create(?! or join)|save$|save as( a| new)? view)/i;
const visited = new Set<Screen>(['welcome']);

/** Opens a reader's window. `end` fails if it has offered a control or a command that writes, or has sent a write. */
async function beginWalk() {
  await grant('reader');
  const opened = await stage.open('', stage.member(1));
  const { page } = opened;
  await page.getByTestId('read-only-mark').waitFor();
  const calls = await watchCalls(page);
  const id = (testid: string) => page.getByTestId(testid).first();
  const offered = new Map<string, string>();
  const check = async (place: string): Promise<void> => {
    await settled(page);
    for (const control of await controlsOn(page)) if (!READING.has(control)) offered.set(control, place);
    await screenshot(page, `reader-${place}`);
  };
  const probe = async (place: string): Promise<void> => {
    await tryToWrite(page);
    await check(place);
  };
  const visit = async (screen: Screen, hash: string, testid: string): Promise<void> => {
    visited.add(screen);
    await goTo(page, hash);
    await id(testid).waitFor();
  };
  const menu = async (place: string, open: Promise<void>): Promise<void> => {
    await open;
    await page.getByRole('menu').waitFor();
    await check(place);
    await page.keyboard.press('Escape');
    await page.getByRole('menu').waitFor({ state: 'detached' });
  };
  const commands = new Set<string>();
  const palette = async (): Promise<void> => {
    await page.keyboard.press('Control+k');
    await id('palette-item').waitFor();
    for (const text of await page.locator('[data-testid=palette-item][data-kind=action]').allInnerTexts())
      commands.add(text);
    await page.keyboard.press('Escape');
    await id('palette').waitFor({ state: 'detached' });
  };

  const end = async (): Promise<void> => {
    const writing = [...commands].filter((text) => WRITING_COMMAND.test(text.split('\n')[0] ?? ''));
    assert.deepEqual(
      { controls: Object.fromEntries(offered), commands: writing, calls: calls.writing },
      { controls: {}, commands: [], calls: [] },
    );
    assert.ok(calls.all.includes('status') && commands.size > 0, 'calls and commands were seen');
    await close(opened);
  };
  return { page, id, check, probe, visit, menu, palette, end };
}

test('a reader reads notes, lists, files and their versions', TIMEOUT, async () => {
  const { page, id, check, probe, visit, menu, palette, end } = await beginWalk();
  await visit('keys', '#/keys/Notes/Opening', 'editor-text');
  await page.getByText('Ask Anna Berg for edit access.').waitFor();
  await screenshotThemes(page, 'reader');
  await assertUsable(page, 'the note of a reader');
  await id('reader-dismiss').click();
  await page.locator('.note-frame td').first().click();
  await probe('note-table');
  await id('editor-text').getByText('Lights').click();
  await probe('note');
  await page.locator('.note-link').click();
  await page.getByText('Couldn’t find the linked item.').waitFor();
  await palette();
  await page.keyboard.press('Control+f');
  await id('find-bar').waitFor();
  await check('find');
  await id('open-history').click();
  await id('history-version').waitFor();
  await probe('history');
  await page.keyboard.press('Escape');
  await menu('list-menu', id('key-row').click({ button: 'right' }));
  await menu('folder-menu', id('bucket-menu').click());
  await menu('list-options', id('list-options').click());
  await menu('editor-menu', id('editor-menu').click());
  await menu('sidebar-menu', id('bucket').click({ button: 'right' }));
  await id('key-rows').focus();
  await page.keyboard.press('Control+a');
  await probe('list');
  for (const [key, testid] of [
    ['Shopping', 'item-text'],
    ['Plain', 'editor-text'],
    ['Plan.bin', 'file-kind'],
    ['Missing', 'empty-state'],
    ['Twice', 'conflict-banner'],
  ] as const) {
    await visit('keys', `#/keys/Notes/${key}`, testid);
    await id(testid).click();
    await probe(key);
  }
  await visit('merge', '#/conflicts/Notes/Twice', 'version');
  assert.deepEqual((await page.locator('[data-testid=version] [data-testid=note-text]').allInnerTexts()).toSorted(), [
    'Three',
    'Two',
  ]);
  await probe('versions');
  await visit('inbox', '#/conflicts', 'due-row');
  assert.deepEqual(await id('inbox').getByRole('heading', { level: 2 }).allTextContents(), ['Due']);
  await end();
});

test('a reader reads tables, records, boards and calendars', TIMEOUT, async () => {
  const { page, id, check, probe, visit, menu, palette, end } = await beginWalk();
  await visit('keys', '#/keys/Machines', 'cell');
  for (const cell of await id('record').getByTestId('cell').all()) {
    await cell.click();
    await tryToWrite(page);
  }
  await page.keyboard.press('Shift+ArrowDown');
  await probe('table');
  await palette();
  await menu('column-menu', page.getByTestId('column-menu').nth(1).click());
  await page.getByTestId('column').nth(2).locator('.sort').click();
  await soon(async () => assert.deepEqual(await page.getByTestId('record-name').allInnerTexts(), ['Saw', 'Lathe']));
  await visit('keys', '#/keys/Machines/Lathe', 'column-field');
  await id('field-value').click();
  await probe('record');
  await goTo(page, '#/keys/Machines');
  for (const layout of ['board', 'calendar']) {
    await id('view-options').click();
    await id(`layout-${layout}`).click();
    await id(layout).waitFor();
    await check(`${layout}-options`);
    await page.keyboard.press('Escape');
    await id('card').focus();
    await page.keyboard.press('Alt+ArrowRight');
    await probe(layout);
  }
  await end();
});

test('a reader reads all other screens', TIMEOUT, async () => {
  const { page, probe, visit, palette, end } = await beginWalk();
  for (const [screen, hash, testid] of [
    ['inbox', '#/due', 'due-row'],
    ['trash', '#/trash/Notes', 'trash-row'],
    ['home', '#/activity', 'activity'],
    ['tags', '#/tags', 'sidebar'],
    ['folder', '#/settings/Notes', 'ask-admin'],
  ] as const) {
    await visit(screen, hash, testid);
    await probe(screen);
    await palette();
  }
  for (const [screen, testid] of [
    ['settings', 'settings-backups'],
    ['space', 'team-space'],
    ['advanced', 'advanced'],
    ['ring', 'sidebar'],
    ['team', 'ask-admin'],
  ] as const) {
    await visit(screen, `#/${screen}`, testid);
    await page.keyboard.press('i');
    await screenshot(page, `reader-${screen}`);
    for (const control of [...MANAGING, 'invite-dialog'])
      assert.equal(await page.getByTestId(control).count(), 0, control);
  }
  assert.deepEqual(visited, new Set(ALL_SCREENS.map(({ screen }) => screen)));
  await end();
});

async function waitForEditing(page: Page): Promise<void> {
  await page.getByTestId('saved-state').waitFor();
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('delete-key').press('Escape');
  await page.getByRole('menu').waitFor({ state: 'detached' });
}

test('a demotion loses no typing, and a promotion brings editing back', TIMEOUT, async () => {
  await grant('editor');
  const opened = await stage.open('#/keys/Machines/Saw', stage.member(1));
  const { page } = opened;
  await waitForEditing(page);
  await toggleSource(page);
  // Invalid JSON is never saved automatically, so it is still unsaved at the demotion.
  await page.getByTestId('editor-text').press('Control+a');
  await page.keyboard.press('Delete');
  await page.keyboard.type('{"room": "Attic');
  await grant('reader');
  await page.getByTestId('unsaved-text').waitFor();
  await screenshotThemes(page, 'demoted');
  await assertUsable(page, 'unsaved typing');
  await page.reload();
  const download = page.waitForEvent('download');
  await page.getByTestId('unsaved-save').click();
  assert.equal(await readFile(await (await download).path(), 'utf8'), '{"room": "Attic');

  await grant('editor');
  await waitForEditing(page);
  await page.getByTestId('editor-text').press('Control+End');
  await page.keyboard.type('"}');
  await soon(async () =>
    assert.equal((await stage.member().ask('GET', pathOf('Machines', 'Saw'))).json().room, 'Attic'),
  );
  await close(opened);
});

test('a demotion offers the text of a form input that is not a valid value', TIMEOUT, async () => {
  const body = JSON.stringify({ volts: 230 });
  await stage
    .member()
    .ask('PUT', `${pathOf('Spares', 'Motor')}?w=all`, { body, headers: { 'content-type': 'application/json' } });
  const opened = await stage.open('#/keys/Spares/Motor', stage.member(1));
  const { page } = opened;
  await page.getByTestId('field-value').fill('about 400');
  await grant('reader');
  await page.getByTestId('unsaved-text').waitFor();
  await page.reload();
  const download = page.waitForEvent('download');
  await page.getByTestId('unsaved-save').click();
  assert.equal(await readFile(await (await download).path(), 'utf8'), `${body}\n\nvolts: about 400`);
  await page.getByTestId('unsaved-discard').click();
  await page.getByTestId('unsaved-text').waitFor({ state: 'detached' });
  await close(opened);
});
