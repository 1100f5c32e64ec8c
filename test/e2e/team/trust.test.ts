// @tier full
// @needs browser
/** Tests history, trash, copies and the safe-to-close status in Chromium with real members. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import type { RunningMember } from '../../cluster/harness/member-harness.ts';
import { samePlace, until } from '../../cluster/harness/member-harness.ts';
import { answered, writeToAll } from '../../cluster/harness/team-steps.ts';
import { SLOW, TIMEOUT } from '../../patience.ts';
import { pathOf, type Version, writeInTurn as writeVersions } from '../harness/apart.ts';
import { assertAccessible, close, goTo, keepNotice, type OpenWindow } from '../harness/browser.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, setStage, writer } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';
import { timeFieldValue } from '../harness/time-field.ts';

const stage = setStage(3);
const member = (index: number): RunningMember => stage.member(index);
const open = (hash: string, of = member(0)): Promise<OpenWindow> => stage.open(hash, of);

/** Writes the versions in sequence, cycling through the member indexes in `by`. */
async function writeInTurn(path: string, contentType: string, versions: readonly Version[], by = [0]): Promise<void> {
  const [bucket = '', ...key] = path.split('/');
  await writeVersions(by.map(member), { bucket, key: key.join('/'), contentType, versions });
}

/** Replaces the current value, or deletes it if `version` is `null`. */
async function replace(path: string, version: string | null): Promise<void> {
  const [bucket = '', key = ''] = path.split('/');
  const read = await answered(() => member(0).ask('GET', pathOf(bucket, key)));
  const headers = { 'x-causal-context': String(read.headers['x-causal-context']), 'content-type': 'text/plain' };
  await (version === null
    ? writeToAll(member(0), pathOf(bucket, key), { headers }, 'DELETE')
    : writeToAll(member(0), pathOf(bucket, key), { headers, body: version }));
}

/** The entries of the history list. */
const versions = (page: Page) => page.getByTestId('history-version');
const comparison = (page: Page, kind: string) => page.locator(`[data-testid=history-comparison][data-kind=${kind}]`);

const PLAN = [
  '# Autumn plan',
  '',
  'Order new lenses.',
  'Ask Ben about the freezer.',
  '',
  ...Array.from({ length: 12 }, (_, at) => `Week ${at + 1}: as usual.`),
  '',
  'Signed: Ada',
  '',
];
const PLANS = [
  PLAN,
  PLAN.with(3, 'Ask Ben and Cleo about the freezer.'),
  PLAN.with(3, 'Ask Cleo about the freezer.').with(18, 'Signed: Ada and Ben').toSpliced(3, 0, 'Clean the hoods.'),
].map((lines) => lines.join('\n'));

// @tier ci
test('history compares a note’s lines, restores versions and undoes that', TIMEOUT, async () => {
  await writeInTurn('notes/plan.md', 'text/markdown', PLANS, [0, 1, 2]);
  const opened = await open('#/keys/notes/plan.md');
  const { page } = opened;
  await page.getByTestId('editor-text').waitFor();
  await page.keyboard.press('Control+h');
  await page.getByTestId('history').waitFor();
  await versions(page).nth(1).waitFor();
  await soon(async () => assert.equal(await versions(page).count(), 2));
  await soon(async () => assert.match(await versions(page).first().innerText(), new RegExp(writer(1))));
  await soon(async () => assert.match(await page.getByTestId('history-now').innerText(), new RegExp(writer(2))));
  await page.keyboard.press('j');
  await soon(async () => assert.equal(await versions(page).nth(1).getAttribute('aria-selected'), 'true'));
  await comparison(page, 'text').waitFor();
  const was = page.getByTestId('history-page');
  await was.getByRole('heading', { name: 'Autumn plan' }).waitFor();
  await soon(async () =>
    assert.deepEqual(await was.locator('[data-change=new]').allTextContents(), [
      'Clean the hoods.\n',
      'Cleo',
      ' and Ben',
    ]),
  );
  await screenshotThemes(page, 'history-page');
  await assertAccessible(page, 'history of a page');
  await page.keyboard.press('e');
  const lines = page.getByTestId('history-lines');
  await soon(async () =>
    assert.deepEqual(
      await lines
        .locator('[data-kind=removed] .text')
        .allInnerTexts()
        .then((texts) => texts.map((text) => text.replace(/^removed:\s*/, ''))),
      ['Ask Ben about the freezer.', 'Signed: Ada'],
    ),
  );
  await soon(async () => assert.match(await lines.innerText(), /unchanged lines/));
  await screenshotThemes(page, 'history');

  await page.keyboard.press('r');
  await keepNotice(page, 'Restored plan');
  await page.getByTestId('history').waitFor({ state: 'detached' });
  await until(
    'all members have the first version',
    async () => (await member(2).ask('GET', '/v1/buckets/notes/keys/plan.md')).text === PLANS[0],
  );
  await page.getByTestId('editor-text').filter({ hasText: 'Ask Ben about the freezer.' }).waitFor();
  await soon(async () =>
    assert.equal(
      await page.getByTestId('changed-elsewhere').count(),
      0,
      'the restored version must be shown immediately',
    ),
  );
  await page.getByRole('button', { name: 'Undo' }).click();
  await until(
    'the restore is undone',
    async () => (await member(1).ask('GET', '/v1/buckets/notes/keys/plan.md')).text === PLANS[2],
  );
  await page.getByTestId('open-history').click();
  await page.getByTestId('history').waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('history').waitFor({ state: 'detached' });
  await close(opened);
});

// @tier ci
test('a folder can be restored to an earlier time, and the restore undone', TIMEOUT, async () => {
  await writeInTurn('shelf/changed', 'text/plain', ['then']);
  await writeInTurn('shelf/deleted', 'text/plain', ['then']);
  const thenMs = Math.ceil(Date.now() / 1_000) * 1_000;
  await until('the clock has reached the next second', () => Promise.resolve(Date.now() > thenMs));
  await replace('shelf/changed', 'now');
  await replace('shelf/deleted', null);
  await writeInTurn('shelf/later', 'text/plain', ['now']);
  const shelf = (): Promise<readonly string[]> =>
    Promise.all(
      ['changed', 'deleted', 'later'].map(async (key) => {
        const { status, text } = await answered(() => member(1).ask('GET', `/v1/buckets/shelf/keys/${key}`));
        return status === 200 ? text : String(status);
      }),
    );
  const opened = await open('#/keys/shelf');
  const { page } = opened;
  await page.getByTestId('bucket-menu').click();
  await page.getByTestId('open-back').click();
  await page.getByTestId('back-time').clear();
  await page.getByTestId('back-look').click();
  await page.getByText('Enter a valid date and time.').waitFor();
  await page.getByTestId('back-time').fill(timeFieldValue(thenMs));
  await screenshotThemes(page, 'go-back-time');
  await page.getByTestId('back-look').click();
  await page.getByTestId('back-preview').filter({ hasText: '3 items will change' }).waitFor();
  await screenshotThemes(page, 'go-back');
  await assertAccessible(page, 'preview of a folder restore');
  assert.deepEqual(await shelf(), ['now', '404', 'now']);
  await page.getByTestId('back-run').click();
  await page.getByTestId('back-done').waitFor();
  await until('the folder is restored', async () => String(await shelf()) === 'then,then,404');
  await page.getByTestId('back-close').click();
  await page.reload();
  await page.getByTestId('status-footer').click();
  const job = page.locator('[data-testid=job][data-kind=restore]');
  await job.getByTestId('job-action').click();
  await job.and(page.locator('[data-state=undone]')).waitFor();
  await until("the folder's restore is undone", async () => String(await shelf()) === 'now,404,now');
  await close(opened);
});

test('records are compared by field, bytes by size and fingerprint', TIMEOUT, async () => {
  const record = { name: 'Microscope 3', room: 'B12', lenses: 4, service: { by: 'Ada', on: '2026-03-02' } };
  const now = { name: 'Microscope 3', room: 'B14', service: { by: 'Ben', on: '2026-03-02' }, note: 'New stand' };
  await writeInTurn('inventory/microscope', 'application/json', [JSON.stringify(record), JSON.stringify(now, null, 2)]);
  await writeInTurn('inventory/picture.bin', 'application/octet-stream', [
    new Uint8Array([255, 1, 2]),
    new Uint8Array([255, 1, 2, 3, 4]),
  ]);
  const opened = await open('#/keys/inventory/microscope');
  const { page } = opened;
  await page.getByTestId('open-history').click();
  await comparison(page, 'fields').waitFor();
  await soon(async () =>
    assert.deepEqual(
      await page.getByTestId('history-field').evaluateAll((rows) => rows.map((row) => row.getAttribute('data-path'))),
      ['room', 'lenses', 'service › by', 'note'],
    ),
  );
  await screenshotThemes(page, 'history-record');
  await assertAccessible(page, 'history of a record');
  await page.keyboard.press('Escape');
  await goTo(page, '#/keys/inventory/picture.bin');
  await page.getByTestId('file').waitFor();
  await page.getByTestId('open-history').click();
  await comparison(page, 'bytes').waitFor();
  await soon(async () => assert.match(await page.getByTestId('history-bytes').innerText(), /3 B[^]*5 B/));
  await assertAccessible(page, 'history of bytes');
  await close(opened);
});

test('a history says if it is limited, off or empty', TIMEOUT, async () => {
  await member(0).ask('PUT', '/v1/buckets/short', {
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ historyVersions: 2 }),
  });
  await member(0).ask('PUT', '/v1/buckets/none', {
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ historyVersions: 0 }),
  });
  await until('all members have the settings', async () => {
    const kept = await Promise.all(
      stage.members.map(async (one) => (await one.ask('GET', '/v1/buckets/none')).json().historyVersions as number),
    );
    return kept.every((count) => count === 0);
  });
  await writeInTurn('short/k', 'text/plain', ['a', 'b', 'c', 'd']);
  await writeInTurn('none/k', 'text/plain', ['a', 'b']);
  await writeInTurn('notes/once', 'text/plain', ['a']);
  const opened = await open('#/keys/short/k');
  const { page } = opened;
  await page.getByTestId('open-history').click();
  await page.getByTestId('history-bounded').filter({ hasText: 'the previous 2 versions' }).waitFor();
  await page.keyboard.press('Escape');
  for (const [route, words] of [
    ['#/keys/none/k', 'Version history is off'],
    ['#/keys/notes/once', 'hasn’t been edited'],
  ]) {
    await goTo(page, route ?? '');
    await page.locator(`[data-testid=editor][aria-label="${route?.split('/').at(-1)}"]`).waitFor();
    await page.getByTestId('open-history').click();
    await page
      .getByTestId('history')
      .getByTestId('empty-state')
      .filter({ hasText: words ?? '' })
      .waitFor();
    await assertAccessible(page, `empty history, ${words}`);
    await page.keyboard.press('Escape');
    await page.getByTestId('history').waitFor({ state: 'detached' });
  }
  await close(opened);
});

test('the trash shows who deleted what, and undeletes or explains', TIMEOUT, async () => {
  await writeInTurn('drafts/letter.md', 'text/markdown', ['Dear all', null], [0, 1]);
  await writeInTurn('drafts/old.md', 'text/markdown', ['Older', 'Old', null], [0, 1, 2]);
  await writeInTurn('drafts/stays.md', 'text/markdown', ['I stay']);
  await writeInTurn('none/gone', 'text/plain', ['a', null]);
  const opened = await open('#/keys/drafts');
  const { page } = opened;
  await page.getByTestId('key-row').filter({ hasText: 'stays' }).waitFor();
  await page.keyboard.press('d');
  await page.getByTestId('trash-row').nth(1).waitFor();
  await soon(async () =>
    assert.deepEqual(
      await page.getByTestId('trash-row').evaluateAll((rows) => rows.map((row) => row.getAttribute('data-key'))),
      ['old.md', 'letter.md'],
      'the newest deletion must come first',
    ),
  );
  await soon(async () =>
    assert.match(await page.getByTestId('trash-row').nth(0).innerText(), new RegExp(`Deleted by ${writer(2)}`)),
  );
  await screenshotThemes(page, 'trash');
  await assertAccessible(page, 'trash');
  await page.keyboard.press('j');
  await page.keyboard.press('k');
  await page.keyboard.press('Enter');
  await page.getByTestId('history').waitFor();
  await versions(page).nth(1).waitFor();
  await screenshotThemes(page, 'history-deleted');
  await assertAccessible(page, 'history of a deleted key');
  await page.keyboard.press('Escape');
  await page.getByTestId('history').waitFor({ state: 'detached' });
  await page.keyboard.press('r');
  await keepNotice(page, 'Restored old');
  await until(
    'the note is restored',
    async () => (await member(1).ask('GET', '/v1/buckets/drafts/keys/old.md')).text === 'Old',
  );
  await soon(async () => assert.equal(await page.getByTestId('trash-row').count(), 1));
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByTestId('trash-row').nth(1).waitFor();
  await goTo(page, '#/trash/none');
  await page.getByTestId('trash-row').filter({ hasText: 'gone' }).getByTestId('trash-undelete').click();
  await page.getByTestId('trash-refusal').filter({ hasText: 'Version history is off' }).waitFor();
  await assertAccessible(page, 'trash after a failed restore');
  await goTo(page, '#/trash/notes');
  await page.getByTestId('empty-state').filter({ hasText: 'Trash is empty' }).waitFor();
  await assertAccessible(page, 'empty trash');
  await page.keyboard.press('Escape');
  await page.getByTestId('key-list').waitFor();
  await close(opened);
});

// @tier ci
test('badge and list show where the copies are', TIMEOUT, async () => {
  await writeInTurn('notes/copied', 'text/plain', ['a']);
  await writeInTurn('notes/large', 'text/plain', ['a'.repeat(200_000)]);
  const opened = await open('#/keys/notes/copied');
  const { page } = opened;
  await page.getByTestId('toggle-copies').click();
  await page.getByTestId('copies-summary').filter({ hasText: '3 of 3 copies saved' }).waitFor();
  await soon(async () => assert.equal(await page.locator('[data-testid=copy][data-state=held]').count(), 3));
  await screenshotThemes(page, 'copies');
  await assertAccessible(page, 'copies');
  await page.keyboard.press('Escape');
  await page.getByTestId('copies-popover').waitFor({ state: 'detached' });
  await goTo(page, '#/keys/notes');
  await page.getByTestId('editor').waitFor({ state: 'detached' });
  await page.locator('body').click({ position: { x: 900, y: 700 } });
  for (const key of ['copied', 'large']) {
    await page
      .getByTestId('key-row')
      .filter({ hasText: key })
      .locator('[data-testid=copies-mark][data-kind=whole]')
      .filter({ hasText: '3 of 3' })
      .waitFor();
  }
  await page.keyboard.press('j');
  await page.keyboard.press('c');
  await page.getByTestId('copies-summary').waitFor();
  await screenshotThemes(page, 'copies-list');
  await page.keyboard.press('Escape');
  await page.getByTestId('key-row').filter({ hasText: 'copied' }).hover();
  await page.getByTestId('key-row').filter({ hasText: 'copied' }).getByTestId('key-copies').click();
  await page.getByTestId('copies-summary').waitFor();
  await close(opened);
});

test('the window shows pending changes and unreachable devices', TIMEOUT, async () => {
  await writeInTurn('notes/away', 'text/plain', ['a', 'b']);
  const opened = await open('#/keys/notes/away');
  const { page } = opened;
  const safety = (verdict: string) => page.locator(`[data-testid=status-footer][data-safety=${verdict}]`);
  await safety('safe').waitFor(SLOW);
  const gone = member(2);
  await gone.kill();
  await until('the member is seen as offline', async () => {
    const known = (await member(0).ask('GET', '/v1/members')).json() as { memberId: string; liveness: string }[];
    return known.some(({ memberId, liveness }) => memberId === gone.memberId && liveness === 'down');
  });
  await page.getByTestId('editor-text').click();
  await page.keyboard.type('more ');
  await page.keyboard.press('Control+s');
  await page.getByTitle('On 2 of 3 devices').getByTestId('saved-state').filter({ hasText: 'Saved' }).waitFor();
  await safety('covered').waitFor(SLOW);
  await page
    .getByTestId('key-row')
    .filter({ hasText: 'away' })
    .locator('[data-testid=copies-mark][data-kind=some]')
    .filter({ hasText: '2 of 3' })
    .waitFor();
  await page.getByTestId('toggle-copies').click();
  await page
    .locator('[data-testid=copy][data-state=unknown]')
    .filter({ hasText: 'will send the latest version' })
    .waitFor();
  await screenshotThemes(page, 'copies-away');
  await assertAccessible(page, 'copies with an offline member');
  await page.keyboard.press('Escape');
  await page.getByTestId('copies-popover').waitFor({ state: 'detached' });
  await page.keyboard.press('Control+h');
  await page.getByTestId('history-silent').filter({ hasText: 'Couldn’t reach Office' }).waitFor();
  await screenshotThemes(page, 'history-silent');
  await assertAccessible(page, 'history with an unresponsive member');
  await page.keyboard.press('Escape');
  await page.getByTestId('history').waitFor({ state: 'detached' });
  await page.getByTestId('status-footer').click();
  await page.getByTestId('closing-detail').filter({ hasText: 'Office will sync' }).waitFor();
  await page
    .getByTestId('status-devices')
    .getByRole('listitem')
    .filter({ hasText: /Office\s+Offline/ })
    .waitFor();
  await screenshotThemes(page, 'closing');
  await assertAccessible(page, 'closing');
  await page.keyboard.press('Escape');

  await stage.startAgain(2, samePlace(gone));
  await safety('safe').waitFor(SLOW);
  await close(opened);
});

test('a one-device team is safe to close and shows 200+ conflicts', TIMEOUT, async () => {
  const alone = await stage.start('alone', ALONE);
  for (const body of ['a', 'b'])
    await alone.ask('PUT', '/v1/buckets/notes/keys/k', { headers: { 'content-type': 'text/plain' }, body });
  const { page, context } = await open('#/trash/notes', alone);
  await page.getByTestId('empty-state').waitFor();
  await goTo(page, '#/keys/notes/k');
  await page.getByTestId('status-footer').click();
  await page.getByTestId('closing-popover').filter({ hasText: 'Nothing to sync' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('open-history').click();
  await page
    .getByTestId('history')
    .getByTestId('empty-state')
    .or(page.getByTestId('history-conflict'))
    .first()
    .waitFor();
  await page.keyboard.press('Escape');
  for (const body of ['a', 'b']) {
    await Promise.all(
      Array.from({ length: 201 }, (_, number) =>
        writeToAll(alone, `/v1/buckets/clashes/keys/k${number}`, { headers: { 'content-type': 'text/plain' }, body }),
      ),
    );
  }
  await page.getByTestId('nav-conflicts-count').filter({ hasText: '200+' }).waitFor();
  await soon(async () => assert.match(await page.title(), /^\(200\+\) Alone/));
  await page.getByTestId('open-history').click();
  await page.getByTestId('history').waitFor();
  await alone.kill();
  await page.getByTestId('engine-lost').waitFor();
  await assertAccessible(page, 'history without the engine');
  await page.keyboard.press('Escape');
  await page.getByTestId('history').waitFor({ state: 'detached' });
  await page.getByTestId('status-footer').click();
  await page.getByTestId('closing-lost').waitFor();
  await assertAccessible(page, 'closing without the engine');
  await page.keyboard.press('Escape');
  await page.getByTestId('open-history').click();
  await page
    .getByTestId('history')
    .getByTestId('empty-state')
    .filter({ hasText: 'Couldn’t load version history' })
    .waitFor();
  await page.keyboard.press('Escape');
  await goTo(page, '#/trash/notes');
  await page.getByTestId('empty-state').filter({ hasText: 'Couldn’t load Trash' }).waitFor();
  await context.close();
});
