import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { contentSecurityPolicy, withNonce } from '../../../../main/server/api/http/csp.ts';
import { parseDeepLink, welcomeRoute } from '../../../../main/desktop/deep-link.ts';
import { launchOf } from '../../../../main/desktop/launch.ts';
import { safeModePage } from '../../../../main/desktop/pages.ts';
import { windowStateOf, windowStateText } from '../../../../main/desktop/window-state.ts';

const NONCE = 'AAAAAAAAAAAAAAAAAAAAAAAA';

test('a join link gives its invite', () => {
  assert.deepEqual(parseDeepLink('ringleaf://join/aB-_9/'), { invite: 'aB-_9' });
  assert.equal(welcomeRoute({ invite: 'aB' }), '#/welcome?invite=aB');
});

for (const link of [
  'ringleaf://join/',
  'ringleaf://leave/a',
  'ringleaf://join/a b',
  'ringleaf://join/a&x=1',
  'ringleaf://join/a#b',
  'ringleaf://join/<a>',
  'ringleaf://join/a/b',
  'ringleaf://join/a\n',
  'xringleaf://join/a',
  `ringleaf://join/${'a'.repeat(3_000)}`,
]) {
  test(`a hostile link gives nothing: ${JSON.stringify(link.slice(0, 40))}`, () =>
    assert.equal(parseDeepLink(link), null));
}

test('the policy allows own scripts only, and safe nonces', () => {
  const policy = contentSecurityPolicy(NONCE);
  assert.match(policy, /^default-src 'none'; script-src 'self'; /);
  assert.doesNotMatch(policy, /unsafe/);
  assert.throws(() => contentSecurityPolicy(`${NONCE}'; script-src *`));
});

test('the nonce replaces the placeholder, or is added', () => {
  const meta = `<meta name="csp-nonce" content="${NONCE}">`;
  assert.equal(withNonce('<head><meta name="csp-nonce" content="__X__" /></head>', NONCE), `<head>${meta}</head>`);
  assert.equal(withNonce('<head></head>', NONCE), `<head>${meta}</head>`);
});

test('only known options reach the member, none after a link', () => {
  const argv = [
    'electron',
    '--no-sandbox',
    '--inspect=0',
    '.',
    '--data-dir',
    '/d',
    '--no-mdns',
    '--zone=a',
    'ringleaf://x',
    '--name',
    'evil',
  ];
  const launch = launchOf(argv, { env: {}, appData: '/app' });
  assert.deepEqual(launch.memberArgs, ['--data-dir', resolve('/d'), '--no-mdns', '--zone', 'a']);
  assert.equal(launchOf([], { env: { RINGLEAF_DATA_DIR: '/e' }, appData: '/app' }).dataDir, resolve('/e'));
  const appData = resolve('/app');
  assert.equal(launchOf([], { env: { LOCALAPPDATA: appData }, appData }).dataDir, resolve('/app/Ringleaf'));
});

test('the safe mode page escapes its reason', () => {
  assert.doesNotMatch(safeModePage({ reason: '<img src=x>', dataDir: '"&', nonce: NONCE }), /<img|"&</);
});

test('a window is restored onto a connected screen', () => {
  const place = { x: 10, y: 20, width: 900, height: 600 };
  const screen = { x: 0, y: 0, width: 1_600, height: 1_000 };
  assert.deepEqual(windowStateOf(windowStateText(place, true), [screen]), { place, maximized: true });
  const placed = (change: object, screens = [screen]): object | null =>
    windowStateOf(windowStateText({ ...place, ...change }, false), screens).place;
  assert.deepEqual(placed({ x: -500 }), { ...place, x: -500 }, 'a partly visible window must not move');
  assert.deepEqual(placed({ x: 5_000 }), { x: 700, y: 20, width: 900, height: 600 });
  assert.deepEqual(placed({ x: -5_000, y: 9_000, width: 4_000, height: 3_000 }), {
    x: 0,
    y: 0,
    width: 1_600,
    height: 1_000,
  });
  assert.deepEqual(placed({ y: -100 }), { ...place, y: 0 }, 'the title bar must be on screen');
  const second = { x: 1_600, y: 0, width: 1_000, height: 800 };
  assert.deepEqual(
    placed({ x: 1_700, y: 700 }, [screen, second]),
    { ...place, x: 1_700, y: 700 },
    'the window must stay on the screen that shows most of it',
  );
  assert.equal(placed({}, []), null);
  for (const text of ['', '{', '{"x":1e99}', 'null']) assert.equal(windowStateOf(text, [screen]).place, null);
});
