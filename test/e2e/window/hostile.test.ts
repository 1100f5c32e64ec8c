// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Visits every screen and dialog of a team in which all user-controlled strings are malicious. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { until } from '../../cluster/harness/member-harness.ts';
import { allSeeAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf, writeApart, writeInTurn, type Version } from '../harness/apart.ts';
import { expandHistory, goTo, newContext, teamMenu, toggleSource } from '../harness/browser.ts';
import { HOSTILE_VALUES, IMPOSTOR, LONG_KEY, PAYLOADS, TURNED, watch, type Watch } from '../harness/hostile.ts';
import { soon } from '../harness/polling.ts';
import { setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const TEAM = '<img src=x onerror="window.__ran=1">\u202e';
const MACHINES = ['<u>m1</u>', '<u>m2\u200b</u>', '<u>m3\u200b</u>'] as const;
const NAMES = ['<svg/onload=window.__ran=1>', IMPOSTOR, `${TURNED} <b>`] as const;
/** Names that pass validation: markup, a lookalike of "Ada", and an imitation of the "person on device" format. */
const PERSONS = ['<img src=x onerror=window.__ran=1>', IMPOSTOR, `<i>Ada</i> on \u200b${PAYLOADS[4]}`] as const;
const BUCKET = `<b onclick=window.__ran=1>${TURNED}`;
const FOLDER = '<i>folder\u200b';
const JSON_TYPE = 'application/json';

const stage = setStage(0, async () => {
  await makeTeam();
  await fill();
});
const { members } = stage;
const member = (index = 0): RunningMember => stage.member(index);

async function makeTeam(): Promise<void> {
  const named = (index: number): readonly string[] => [
    '--name',
    NAMES[index] ?? '',
    '--person',
    PERSONS[index] ?? '',
    '--zone',
    `<i>${TURNED}</i>`,
  ];
  members.push(await stage.start('m1', ['--create-team', TEAM, '--partitions', '16', ...named(0)], MACHINES[0]));
  for (const index of [1, 2]) {
    const { invite } = (await member().ask('POST', '/v1/invites')).json();
    members.push(await stage.start(`m${index + 1}`, ['--join', invite, ...named(index)], MACHINES[index]));
  }
  await allSeeAll(members);
}

/** Writes the versions in sequence, each through the next member. */
async function write(bucket: string, key: string, contentType: string, versions: readonly Version[]): Promise<void> {
  await writeInTurn(members, { bucket, key, contentType, versions });
}

const TYPES = [
  'text/plain',
  'text/markdown',
  'text/html',
  'image/svg+xml',
  JSON_TYPE,
  'application/xhtml+xml',
] as const;
/** A record with the payload in every JSON position, as both name and value. One name looks like a field path. */
const recordOf = (value: string): string =>
  JSON.stringify({
    [value]: value,
    name: value,
    due: '2026-11-26',
    list: [value],
    rows: [{ id: value, text: value }],
    nested: { [value]: { value } },
    [`nested › ${value}`]: value,
  });
const checklistOf = (value: string): string =>
  JSON.stringify([
    { id: '1', text: value, done: false },
    { id: value, text: 'x', done: true },
  ]);

async function fill(): Promise<void> {
  for (const [index, payload] of [...PAYLOADS, TURNED, LONG_KEY, `${FOLDER}/${TURNED}`].entries()) {
    const type = TYPES[index % TYPES.length] ?? '';
    await write(BUCKET, payload, type, [type === JSON_TYPE ? recordOf(payload) : payload]);
  }
  for (const [index, value] of HOSTILE_VALUES.entries())
    await write('values', `v${index}`, index % 3 === 0 ? JSON_TYPE : 'text/markdown', [
      index % 3 === 0 ? recordOf(value) : value,
    ]);
  await write('values', 'list', JSON_TYPE, [checklistOf(PAYLOADS[2] ?? '')]);
  await write('values', 'picture.svg', 'image/svg+xml', [
    new TextEncoder().encode('<svg xmlns="http://www.w3.org/2000/svg" onload="parent.__ran=1"/>'),
    new Uint8Array([0xff, 0xfe, 0x3c]),
  ]);
  await write(BUCKET, `told ${TURNED}`, 'text/markdown', [...PAYLOADS.slice(0, 6), 'the end']);
  await write(BUCKET, `record ${TURNED}`, JSON_TYPE, PAYLOADS.slice(0, 4).map(recordOf));
  await write(BUCKET, `gone ${TURNED}`, 'text/html', [PAYLOADS[0] ?? '', null]);
  await apart(`fields ${TURNED}`, JSON_TYPE, recordOf('x'), [
    recordOf(PAYLOADS[0] ?? ''),
    recordOf(PAYLOADS[2] ?? ''),
    recordOf('\u2067turned'),
  ]);
  await apart(`safe ${TURNED}`, JSON_TYPE, '{"a":1,"b":1}', [
    `{"a":${JSON.stringify(PAYLOADS[2])},"b":1}`,
    '{"a":1,"b":3}',
  ]);
  await apart(`text ${TURNED}`, 'text/markdown', 'one\n\ntwo\n', [
    `${PAYLOADS[0]}\n\ntwo\n`,
    `${PAYLOADS[2]}\n\ntwo ${PAYLOADS[8]}\n`,
  ]);
  await apart(`deleted ${TURNED}`, 'text/html', PAYLOADS[0] ?? '', [PAYLOADS[2] ?? '', null]);
  await apart(`bytes ${TURNED}`, 'image/svg+xml', undefined, [new Uint8Array([0xff, 1]), new Uint8Array([0xff, 2])]);
  await apart(
    `unread ${TURNED}`,
    JSON_TYPE,
    undefined,
    PAYLOADS.slice(0, 7).map((payload) => JSON.stringify(payload)),
  );
}

async function apart(
  key: string,
  contentType: string,
  base: string | undefined,
  versions: readonly Version[],
): Promise<void> {
  await writeApart(members, { bucket: BUCKET, key, contentType, versions, ...(base === undefined ? {} : { base }) });
}

interface Opened {
  readonly page: Page;
  readonly calm: Watch['assertCalm'];
  readonly close: () => Promise<void>;
}

async function open(of = member()): Promise<Opened> {
  const context = await newContext(stage.browser);
  const page = await context.newPage();
  const { assertCalm } = await watch(context, page, of.url);
  await page.goto(`${of.url}/?token=${of.token}`);
  return { page, calm: assertCalm, close: () => context.close() };
}

async function go(page: Page, ...names: readonly string[]): Promise<void> {
  await goTo(page, `#/${names.map(encodeURIComponent).join('/')}`);
}

test('hostile keys and values stay text in every view', TIMEOUT, async () => {
  const { page, calm, close } = await open();
  await page.getByTestId('bucket').filter({ hasText: '<b onclick' }).click();
  await page.getByTestId('key-row').first().waitFor();
  await screenshotThemes(page, 'hostile-keys');
  await calm('the list of keys');
  await page.getByTestId('folder-row').filter({ hasText: '<i>folder⟨U+200B⟩' }).click();
  await page.getByTestId('key-row').filter({ hasText: 'exe.⟨U+202E⟩fdp' }).waitFor();
  await page.getByTestId('tree-folder').filter({ hasText: '<i>folder⟨U+200B⟩' }).waitFor();
  await page.getByTestId('key-search').fill('<nothing>');
  await page.getByTestId('empty-state').filter({ hasText: '<nothing>' }).waitFor();
  await calm('a folder without search results');
  for (const key of [...PAYLOADS, TURNED, LONG_KEY]) {
    await go(page, 'keys', BUCKET, key);
    await page
      .locator('[data-testid=editor]')
      .filter({ has: page.locator('h2') })
      .locator('.cm-content, [data-testid=form], [data-testid=empty-state]')
      .first()
      .waitFor();
    await calm(`the editor of ${key.slice(0, 60)}`);
  }
  for (const index of HOSTILE_VALUES.keys()) {
    await go(page, 'keys', 'values', `v${index}`);
    await page
      .locator(`[data-testid=editor][aria-label=v${index}]`)
      .locator('.cm-content, [data-testid=form]')
      .first()
      .waitFor();
    if (index % 3 === 0 && (await page.getByTestId('form').isVisible())) await toggleSource(page);
    await calm(`value ${index}`);
  }
  await go(page, 'keys', 'values', 'list');
  await page.getByTestId('checklist-item').first().waitFor();
  await go(page, 'keys', 'values', 'picture.svg');
  await page.getByTestId('file').waitFor();
  await calm('a checklist and a binary value');
  await close();
});

test('history, copies and editor dialogs show payloads as text', TIMEOUT, async () => {
  const { page, calm, close } = await open();
  await page.getByTestId('nav-keys').waitFor();
  for (const key of [`told ${TURNED}`, `record ${TURNED}`]) {
    await go(page, 'keys', BUCKET, key);
    await page.getByTestId('open-history').click();
    await expandHistory(page);
    for (let times = 0; times < 6; times += 1) {
      await page.getByTestId('history-comparison').waitFor();
      await calm(`history of ${key}`);
      await page.keyboard.press('j');
    }
    await page.keyboard.press('Escape');
    await page.getByTestId('history').waitFor({ state: 'detached' });
  }
  await screenshotThemes(page, 'hostile-editor');
  await page.getByTestId('toggle-copies').click();
  await page.getByTestId('copy').nth(2).waitFor();
  await calm('the list of copies');
  await page.keyboard.press('Escape');
  await page.getByTestId('editor-menu').click();
  await page.getByTestId('delete-key').click();
  await page.getByTestId('delete-dialog').filter({ hasText: '⟨U+202E⟩' }).waitFor();
  await calm('the delete confirmation');
  await page.getByTestId('confirm-delete').click();
  await page.getByText('Deleted record exe.⟨U+202E⟩fdp').waitFor();
  await calm('the deletion toast');
  await page.getByTestId('new-key').first().click();
  await page.getByTestId('new-choice-note').waitFor();
  await calm('the New menu');
  await page.keyboard.press('Escape');
  await page.getByTestId('new-dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('n');
  await page.getByTestId('new-page').filter({ hasText: '⟨U+202E⟩' }).waitFor();
  await page.getByTestId('new-key-name').fill('typed <img src=x onerror=window.__ran=1>.json');
  await page.getByTestId('new-key-submit').click();
  await page.getByTestId('editor-text').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Backspace');
  await page.keyboard.insertText('{"a": <script>window.__ran=1</script>');
  await page.keyboard.press('Control+s');
  await page.getByTestId('invalid-json').waitFor();
  await calm('invalid JSON');
  await page.keyboard.press('Escape');
  await close();
});

test('deleted keys and their history show payloads as text', TIMEOUT, async () => {
  const { page, calm, close } = await open();
  await page.getByTestId('nav-keys').waitFor();
  await go(page, 'trash', BUCKET);
  await page.getByTestId('trash-row').filter({ hasText: 'gone exe.⟨U+202E⟩fdp' }).waitFor();
  await calm('the trash');
  await page.getByTestId('trash-history').first().click();
  await page.getByTestId('history-version').first().waitFor();
  await calm('history of a deleted key');
  await page.keyboard.press('Escape');
  await page.getByTestId('trash-row').filter({ hasText: 'gone' }).getByTestId('trash-undelete').click();
  await page.getByText('Restored gone exe.⟨U+202E⟩fdp').waitFor();
  await calm('a restored key');
  await close();
});

test('the conflict list and every kind of merge show payloads as text', TIMEOUT, async () => {
  const { page, calm, close } = await open();
  await page.getByTestId('nav-conflicts').click();
  await page.getByTestId('conflict-row').nth(5).waitFor();
  await page
    .getByTestId('conflict-row')
    .filter({ hasText: 'safe exe.⟨U+202E⟩fdp' })
    .getByTestId('conflict-safe')
    .waitFor();
  await screenshotThemes(page, 'hostile-conflicts');
  await calm('the inbox');
  await page.keyboard.press('a');
  await page.getByTestId('safe-item').first().waitFor();
  await calm('the bulk merge preview');
  await page.keyboard.press('Escape');
  for (const kind of ['fields', 'text', 'deleted', 'bytes', 'unread', 'safe']) {
    await go(page, 'conflicts', BUCKET, `${kind} ${TURNED}`);
    await page
      .getByTestId('merge-key')
      .filter({ hasText: `${kind} exe.⟨U+202E⟩fdp` })
      .waitFor();
    await page.getByTestId(kind === 'deleted' ? 'merge-edited' : 'merge-progress').waitFor();
    if (await page.getByTestId('merge-show-preview').isVisible()) {
      await page.getByTestId('merge-show-preview').click();
      await page.getByTestId('merge-preview').waitFor();
      await calm(`the preview of ${kind}`);
      await page.keyboard.press('Escape');
      await page.getByTestId('merge-preview').waitFor({ state: 'detached' });
    }
    if (kind === 'fields') await screenshotThemes(page, 'hostile-merge');
    await calm(`merging ${kind}`);
    await page.getByTestId('merge-menu').click();
    await page.getByTestId('menu-whole-version').waitFor();
    await calm(`the menu of ${kind}`);
    await page.getByTestId('menu-whole-version').click();
    await page.getByTestId('merge-discarded').waitFor();
    await calm(`the versions of ${kind}`);
    await page.keyboard.press('Escape');
    await page.getByTestId('merge-whole').waitFor({ state: 'detached' });
    if (kind === 'fields') await page.getByTestId('merge-automatic').click();
    await page.getByTestId('merge-view').getByRole('radiogroup').first().press('1');
    await page.keyboard.press('e');
    await calm(`merging ${kind} with a choice`);
    await page.keyboard.press('Escape');
    await page.getByTestId('merge-view').or(page.getByTestId('inbox')).waitFor();
  }
  await go(page, 'conflicts', BUCKET, `safe ${TURNED}`);
  await page.locator('[data-testid=merge-save]:enabled').click();
  await page.getByTestId('merge-saved').waitFor();
  await calm('a merge that was saved');
  await page.getByTestId('merge-undo-save').click();
  await page.getByTestId('merge-save').waitFor();
  await calm('an undone merge');
  await go(page, 'conflicts', BUCKET, `bytes ${TURNED}`);
  await page.getByTestId('take-all').first().click();
  await page.locator('[data-testid=merge-save]:enabled').click();
  await page
    .getByTestId('merge-saved')
    .filter({ hasText: /Also kept: bytes exe \(.+\)\.⟨U\+202E⟩fdp/ })
    .waitFor();
  await calm('versions kept under separate keys');
  await close();
});

test('names in team, ring, activity, settings and palette stay distinct', TIMEOUT, async () => {
  const { page, calm, close } = await open();
  await teamMenu(page, 'nav-team');
  await page.getByTestId('member').filter({ hasText: 'A⟨U+200B⟩da on A⟨U+200B⟩da' }).waitFor();
  await page.getByRole('heading', { level: 1 }).filter({ hasText: 'onerror="window.__ran=1">⟨U+202E⟩' }).waitFor();
  await screenshotThemes(page, 'hostile-team');
  await calm('the team');
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
  await page.getByTestId('invite-link').waitFor();
  await calm('an invitation');
  await page.keyboard.press('Escape');
  await page.getByTestId('remove-member').first().click();
  await page
    .getByTestId('departure-dialog')
    .filter({ hasText: /Remove/ })
    .waitFor();
  await calm('the removal confirmation');
  await page.keyboard.press('Escape');
  await page.getByTestId('team-actions').click();
  await page.getByTestId('leave-team').click();
  await page
    .getByTestId('departure-dialog')
    .filter({ hasText: /Leave <img/ })
    .waitFor();
  await calm('the leave confirmation');
  await page.keyboard.press('Escape');

  await go(page, 'ring', BUCKET, TURNED);
  await page.locator('[data-testid=ring-answer][data-state=found]').waitFor();
  await page.getByTestId('ring-dial').focus();
  await page.keyboard.press('Home');
  await screenshotThemes(page, 'hostile-ring');
  await calm('the ring with a key on it');
  await page.getByTestId('ring-table-toggle').click();
  await page.getByTestId('ring-tables').waitFor();
  await calm('the ring as tables');
  await page.getByTestId('ring-lookup').fill('<img src=x onerror=window.__ran=1>');
  await page.getByTestId('ring-lookup-submit').click();
  await page.getByRole('alert').waitFor();
  await calm('an invalid lookup');

  await page.getByTestId('nav-activity').click();
  await page.getByTestId('activity-line').first().waitFor();
  await page.getByTestId('activity-more').evaluateAll((all) => all.forEach((one) => (one as HTMLElement).click()));
  await calm('the activity');
  await page.getByTestId('activity-search').fill(PAYLOADS[2] ?? '');
  await calm('the activity, filtered');

  await go(page, 'settings');
  await page
    .getByTestId('own-names-shown')
    .filter({ hasText: '<img src=x onerror=window.__ran=1> on <svg/onload' })
    .waitFor();
  await page.locator('[data-testid=own-person]:enabled').waitFor();
  await soon(async () => assert.equal(await page.getByTestId('own-person').inputValue(), PERSONS[0]));
  await calm('the settings');
  await go(page, 'settings', BUCKET);
  await page.getByTestId('settings-editing').waitFor();
  await calm('the folder settings');
  await page.getByTestId('setting-history-versions').fill('7');
  await page.getByTestId('settings-save').click();
  await page.getByText(/Settings for <b onclick.*fdp saved for the whole team/).waitFor();
  await calm('settings that were saved');

  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-item').filter({ hasText: '⟨U+202E⟩' }).first().waitFor();
  await page.keyboard.insertText('<img');
  await page.getByTestId('palette-item').filter({ hasText: '<img src=x onerror' }).first().waitFor();
  await screenshotThemes(page, 'hostile-palette');
  await calm('the palette');
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  await page.getByTestId('help').waitFor();
  await calm('the help');
  await page.keyboard.press('Escape');
  await page.getByTestId('status-footer').click();
  await page.getByTestId('closing-popover').getByTestId('backup-line').waitFor();
  await calm('whether it is safe to close');
  await close();
});

test('payloads in routes, links and invitations stay text', TIMEOUT, async () => {
  const alone = await stage.start('alone', ['--name', TURNED]);
  const { page, calm, close } = await open(alone);
  await page.getByTestId('welcome').filter({ hasText: 'exe.⟨U+202E⟩fdp' }).waitFor();
  await calm('the welcome');
  await page.getByTestId('welcome-join').check({ force: true });
  await page.getByTestId('invite-input').fill('ringleaf://join/<img src=x onerror=window.__ran=1>');
  await page.getByRole('alert').waitFor();
  await calm('an invalid invite');
  for (const hash of [
    '#/welcome?invite=javascript:window.__ran=1',
    '#/welcome?invite=AAAA',
    '#javascript:window.__ran=1',
    '#/keys/%E0%A4%A/%',
    '#/<script>window.__ran=1</script>',
  ]) {
    await goTo(page, hash);
    await calm(`the address ${hash}`);
  }
  await page.getByTestId('join-link-dialog').getByRole('alert').waitFor();
  await calm('a broken link');
  await page.keyboard.press('Escape');
  const { invite } = (await member().ask('POST', '/v1/invites')).json() as { invite: string };
  await page.getByTestId('invite-input').fill(invite);
  await page.getByTestId('welcome').filter({ hasText: 'onerror="window.__ran=1">⟨U+202E⟩' }).waitFor();
  await calm('an invite to a team with a hostile name');
  await goTo(page, `#/welcome?invite=${invite.slice('ringleaf://join/'.length)}`);
  await page.getByTestId('join-link-dialog').filter({ hasText: 'onerror="window.__ran=1">⟨U+202E⟩' }).waitFor();
  await calm('a link to a team with a hostile name');
  await close();
});

test('invitations show hostile names as distinct, plain text', TIMEOUT, async () => {
  const { page, calm, close } = await open();
  await teamMenu(page, 'nav-team');
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
  const invite = await page.getByTestId('invite-link').inputValue();
  members.push(await stage.start('m4', ['--join', invite, '--name', `${TURNED}${PAYLOADS[2]}`]));
  await page.getByTestId('invite-used').filter({ hasText: 'exe.⟨U+202E⟩fdp<img src=x' }).waitFor();
  await calm('an invitation that was used');
  await page.getByTestId('invite-another').click();
  await page.getByTestId('create-invite').click();
  await page.getByTestId('invite-expiry').waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('invite-dialog').waitFor({ state: 'detached' });
  await page.keyboard.press('a');
  for (const name of ['A⟨U+200B⟩da', 'exe.⟨U+202E⟩fdp <b>', 'exe.⟨U+202E⟩fdp<img src=x'])
    await page.locator('[data-testid=invitation][data-state=used]').filter({ hasText: name }).waitFor();
  await screenshotThemes(page, 'hostile-invitations');
  await calm('the invitations');
  await page.getByTestId('withdraw-invite').first().click();
  await page.getByText('Invite revoked').waitFor();
  await calm('a revoked invite');
  await close();
});

test('no value or error is ever served as a page', TIMEOUT, async () => {
  for (const type of ['text/html', 'image/svg+xml', 'application/xhtml+xml']) {
    await write('served', type, type, [PAYLOADS[0] ?? '']);
    const { headers } = await member().ask('GET', pathOf('served', type));
    assert.match(String(headers['content-security-policy']), /default-src 'none'.*sandbox/, type);
    assert.equal(headers['x-content-type-options'], 'nosniff');
  }
  const refusals = [
    await member().ask('POST', '/v1/import', {
      body: `{"bucket":${JSON.stringify(PAYLOADS[0])},"key":1}\n${PAYLOADS[2]}\n`,
    }),
    await member().ask('GET', `/v1/buckets/x/keys/${encodeURIComponent(`${PAYLOADS[0]}\u0007`)}`),
    await member().ask('GET', `/v1/${encodeURIComponent(PAYLOADS[0] ?? '')}`),
    await member().ask('PUT', '/v1/buckets/x/keys/y', {
      headers: { 'content-type': `text/html;${'x'.repeat(300)}` },
      body: 'x',
    }),
  ];
  for (const { headers, text } of refusals) {
    assert.match(String(headers['content-type']), /^application\/(json|x-ndjson)/, text);
    assert.equal(headers['x-content-type-options'], 'nosniff');
  }
});

test('the network doctor shows hostile names and addresses as text', TIMEOUT, async () => {
  const finding = (of: Page, id: string) => of.locator(`[data-testid=finding][data-id="${id}"]`);
  const { page, calm, close } = await open();
  await teamMenu(page, 'nav-team');
  await page.getByTestId('open-doctor').click();
  await finding(page, 'all-well').waitFor(SLOW);
  await calm('the doctor without findings');
  for (const address of [PAYLOADS[2] ?? '', `${TURNED}:80`, '/dns/<svg onload=window.__ran=1>/tcp/1']) {
    await page.getByTestId('doctor-address').fill(address);
    await page.getByTestId('doctor-dial').click();
    await page.getByTestId('doctor').getByRole('alert').waitFor();
    await calm(`the address ${address}`);
  }
  await close();

  // A malicious member copies another's name, including its invisible character.
  await member(2).stop();
  members[2] = await stage.start('m3', ['--name', IMPOSTOR], MACHINES[2]);
  await until(
    'both peers have the name',
    async () =>
      ((await member().ask('GET', '/v1/members')).json() as { name: string }[]).filter(({ name }) => name === IMPOSTOR)
        .length === 2,
  );
  await Promise.all(members.map((one) => one.stop()));
  members[0] = await stage.start('m1', [], MACHINES[0]);
  const again = await open();
  await again.page.getByTestId('status-footer').click();
  await again.page.getByTestId('nobody-reached').waitFor(SLOW);
  await again.calm('the offline devices');
  await again.page.getByTestId('find-out-why').click();
  await finding(again.page, 'dial-refused').filter({ hasText: 'A⟨U+200B⟩da' }).waitFor(SLOW);
  await soon(async () =>
    assert.equal(
      await finding(again.page, 'nobody-reached').getByText('A⟨U+200B⟩da: ').count(),
      2,
      'both devices must be listed',
    ),
  );
  await screenshotThemes(again.page, 'hostile-doctor');
  await again.calm('the doctor without reachable peers');
  await again.close();
});
