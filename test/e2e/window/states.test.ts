// @tier full: a feature in depth; other browser tests walk its main path
// @needs browser
/** Tests every screen's loading, error, disconnected and empty states. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';
import type { CallName } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { writeApart, writeInTurn } from '../harness/apart.ts';
import { assertAccessible, goTo, newContext } from '../harness/browser.ts';
import { LinkGate } from '../harness/link-gate.ts';
import { soon } from '../harness/polling.ts';
import { ALONE, setStage } from '../harness/stage.ts';
import { screenshotThemes } from '../harness/story.ts';

const TEXT = { 'content-type': 'text/markdown' };
const REFUSAL = { code: 'INTERNAL', message: 'The disk of this device did not answer.' } as const;

const stage = setStage(2, async () => {
  const [first] = stage.members;
  const text = '# Autumn plan\n\nOrder new lenses.\n';
  for (const [key, versions] of [
    ['plan.md', [text]],
    ['gone', [text, null]],
  ] as const)
    await writeInTurn([first ?? assert.fail()], { bucket: 'notes', key, contentType: TEXT['content-type'], versions });
  await writeApart(stage.members, {
    bucket: 'notes',
    key: 'apart',
    contentType: 'application/json',
    base: '{"a":1}',
    versions: ['{"a":2}', '{"a":3}'],
  });
});

interface Screen {
  readonly name: string;
  readonly hash: string;
  /** The call that loads the screen's initial content. */
  readonly call: CallName;
  readonly waiting: string;
  readonly failed: string;
  /** The test id that appears once the call has returned. */
  readonly ready: string;
  /** The screen polls every few seconds, so it recovers without a click. */
  readonly asksByItself?: true;
}

const SCREENS: readonly Screen[] = [
  {
    name: 'keys',
    hash: '#/keys/notes',
    call: 'keys',
    waiting: 'Loading notes…',
    failed: 'Couldn’t load notes',
    ready: 'key-row',
  },
  {
    name: 'buckets',
    hash: '#/keys',
    call: 'buckets',
    waiting: 'Loading folders…',
    failed: 'Couldn’t load folders',
    ready: 'key-row',
  },
  {
    name: 'editor',
    hash: '#/keys/notes/plan.md',
    call: 'get',
    waiting: 'Loading plan…',
    failed: 'Couldn’t load this item',
    ready: 'editor-text',
  },
  {
    name: 'trash',
    hash: '#/trash/notes',
    call: 'trashItems',
    waiting: 'Loading Trash…',
    failed: 'Couldn’t load Trash',
    ready: 'trash-row',
  },
  {
    name: 'conflicts',
    hash: '#/conflicts',
    call: 'conflicts',
    waiting: 'Loading conflicts…',
    failed: 'Couldn’t load conflicts',
    ready: 'conflict-row',
  },
  {
    name: 'merge',
    hash: '#/conflicts/notes/apart',
    call: 'get',
    waiting: 'Loading versions…',
    failed: 'Couldn’t load versions',
    ready: 'merge-row',
  },
  {
    name: 'team',
    hash: '#/team',
    call: 'members',
    waiting: 'Loading team…',
    failed: 'Couldn’t load the team',
    ready: 'member',
    asksByItself: true,
  },
  {
    name: 'ring',
    hash: '#/ring',
    call: 'ring',
    waiting: 'Loading the ring…',
    failed: 'Couldn’t load the ring',
    ready: 'ring-drawing',
  },
  {
    name: 'activity',
    hash: '#/activity',
    call: 'activity',
    waiting: 'Loading changes…',
    failed: 'Couldn’t load changes',
    ready: 'activity-line',
  },
  {
    name: 'settings',
    hash: '#/settings/notes',
    call: 'getBucket',
    waiting: 'Loading settings…',
    failed: 'Couldn’t load settings',
    ready: 'settings-editing',
  },
];

interface Gated {
  readonly page: Page;
  readonly gate: LinkGate;
}

/** Opens a window at a route, with a gate configured before its first call. */
async function openGated(
  hash: string,
  setUp: (gate: LinkGate) => void = () => undefined,
  of = stage.member(),
): Promise<Gated> {
  const context = await newContext(stage.browser);
  const page = await context.newPage();
  const gate = await LinkGate.before(page);
  setUp(gate);
  await page.goto(`${of.url}/?token=${of.token}${hash}`);
  return { page, gate };
}

const stateOf = (page: Page, title: string | RegExp) => page.getByTestId('empty-state').filter({ hasText: title });

/** Clicks the button if it still exists. The window's automatic retry may remove it first. */
async function press(button: Locator): Promise<void> {
  await button
    .evaluate((element: HTMLElement) => element.click(), undefined, { timeout: 5_000 })
    .catch(() => undefined);
}

for (const { name, hash, call, waiting, failed, ready, asksByItself } of SCREENS) {
  test(`${name} shows a loading state and stays visible when disconnected`, TIMEOUT, async () => {
    const { page, gate } = await openGated(hash, (held) => held.hold(call));
    await page.getByTestId('waiting').filter({ hasText: waiting }).first().waitFor();
    await screenshotThemes(page, `state-${name}-loading`);
    await assertAccessible(page, `${name}, awaited`);
    await page
      .getByTestId('seconds')
      .filter({ hasText: /^[1-9]\d* s$/ })
      .first()
      .waitFor();
    gate.release();
    await page.getByTestId(ready).first().waitFor();
    await gate.cut();
    await page.getByTestId('engine-lost').waitFor();
    await soon(async () =>
      assert.ok(await page.getByTestId(ready).first().isVisible(), 'loaded content must stay visible'),
    );
    await soon(async () => assert.equal(await stateOf(page, failed).count(), 0));
    await screenshotThemes(page, `state-${name}-offline`);
    await assertAccessible(page, `${name}, offline`);
    gate.mend();
    await press(page.getByTestId('engine-lost').getByRole('button'));
    await page.getByTestId('engine-lost').waitFor({ state: 'detached' });
    await soon(async () => assert.ok(await page.getByTestId(ready).first().isVisible()));
    await page.context().close();
  });

  test(`the ${name} screen explains a failed call and a stopped member`, TIMEOUT, async () => {
    const { page, gate } = await openGated(hash, (refusing) => refusing.refuse(call, REFUSAL));
    await stateOf(page, failed).filter({ hasText: REFUSAL.message }).waitFor();
    await screenshotThemes(page, `state-${name}-error`);
    await assertAccessible(page, `${name}, refused`);
    await gate.cut();
    await stateOf(page, failed).filter({ hasText: 'has stopped' }).waitFor();
    await assertAccessible(page, `${name}, never answered`);
    gate.mend();
    await press(page.getByTestId('engine-lost').getByRole('button'));
    await stateOf(page, failed).filter({ hasText: REFUSAL.message }).waitFor();
    gate.release();
    if (asksByItself !== true) await press(stateOf(page, failed).getByRole('button'));
    await page.getByTestId(ready).first().waitFor();
    await page.context().close();
  });
}

test('startup shows loading, error and disconnected states', TIMEOUT, async () => {
  const { page, gate } = await openGated('', (held) => held.hold('status'));
  await page.getByRole('status', { name: 'Starting Ringleaf' }).waitFor();
  await screenshotThemes(page, 'state-start-loading');
  await assertAccessible(page, 'start, awaited');
  await gate.cut();
  await stateOf(page, 'Ringleaf has stopped').waitFor();
  await screenshotThemes(page, 'state-start-offline');
  await assertAccessible(page, 'start, offline');
  gate.release();
  gate.refuse('status', REFUSAL);
  gate.mend();
  await page.getByRole('button').click();
  await stateOf(page, REFUSAL.message).waitFor();
  gate.release();
  await press(stateOf(page, REFUSAL.message).getByRole('button'));
  await page.getByTestId('nav-keys').waitFor();
  await page.context().close();
});

test('the welcome screen shows progress, error and disconnected states', TIMEOUT, async () => {
  const alone = await stage.start('welcome');
  const { page, gate } = await openGated('', (held) => held.hold('createTeam'), alone);
  await page.getByTestId('team-name').fill('Workshop');
  await page.getByTestId('welcome-submit').click();
  await page
    .locator('[data-testid=welcome-submit][aria-busy=true], [data-testid=welcome-submit]:disabled')
    .first()
    .waitFor();
  await screenshotThemes(page, 'state-welcome-loading');
  await assertAccessible(page, 'welcome, busy');
  await gate.cut();
  await page.getByTestId('engine-lost').waitFor();
  await page.getByTestId('welcome').getByRole('alert').waitFor();
  await soon(async () =>
    assert.equal(await page.getByTestId('team-name').inputValue(), 'Workshop', 'the input must be preserved'),
  );
  await screenshotThemes(page, 'state-welcome-offline');
  await assertAccessible(page, 'welcome, offline');
  gate.mend();
  gate.refuse('createTeam', REFUSAL);
  await press(page.getByTestId('engine-lost').getByRole('button'));
  await page.getByTestId('engine-lost').waitFor({ state: 'detached' });
  await page.getByTestId('welcome-submit').click();
  await page.getByRole('alert').filter({ hasText: REFUSAL.message }).waitFor();
  await assertAccessible(page, 'welcome, refused');
  gate.release();
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('nav-keys').waitFor();
  await page.context().close();
});

test('a listing that fails keeps its loaded rows and can resume', TIMEOUT, async () => {
  const alone = await stage.start('many', ALONE);
  for (let from = 0; from < 260; from += 20) {
    await Promise.all(
      Array.from({ length: 20 }, (_, index) =>
        alone.ask('PUT', `/v1/buckets/many/keys/k${String(from + index).padStart(3, '0')}`, {
          headers: TEXT,
          body: 'x',
        }),
      ),
    );
  }
  const { page, gate } = await openGated(
    '#/keys/many',
    (refusing) => refusing.refuse('keys', REFUSAL, (params) => 'after' in params),
    alone,
  );
  await page.getByTestId('keys-stale').filter({ hasText: REFUSAL.message }).waitFor();
  await soon(async () => assert.ok((await page.getByTestId('key-row').count()) > 0));
  await assertAccessible(page, 'an interrupted key list');
  gate.release();
  await press(page.getByTestId('keys-stale').getByRole('button'));
  await page.getByTestId('keys-stale').waitFor({ state: 'detached' });
  await page.context().close();
});

const EMPTY: readonly (readonly [string, string | RegExp])[] = [
  ['#/keys', 'Write your first note'],
  ['#/keys/nothing', 'No notes yet'],
  ['#/trash/nothing', 'Trash is empty'],
  ['#/conflicts', 'You’re all caught up'],
  ['#/conflicts/notes/none', /No conflict(?!s)/],
  ['#/team', 'No other devices yet'],
  ['#/activity', 'No changes yet'],
];

test('every empty screen explains what it will show', TIMEOUT, async () => {
  const alone = await stage.start('empty', ALONE);
  const { page } = await openGated('', undefined, alone);
  await page.getByTestId('nav-keys').waitFor();
  for (const [hash, words] of EMPTY) {
    await goTo(page, hash);
    await stateOf(page, words).waitFor();
    await screenshotThemes(page, `state-empty-${hash.slice(2).replaceAll('/', '-')}`);
    await assertAccessible(page, `empty ${hash}`);
  }
  await goTo(page, '#/ring');
  await page.getByTestId('ring-coverage').filter({ hasText: 'stored on one device' }).waitFor();
  await page.context().close();
});
