/** The table of screens, and building and parsing their URLs. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ALL_SCREENS, MENU, routeTo, type Route } from '../../../../renderer/context/screens.ts';

Object.assign(globalThis, { window: { location: { hash: '' }, addEventListener: () => undefined } });
const { goMenuEntries, hrefOf, parseRoute } = await import('../../../../renderer/context/router.svelte.ts');

test('the address of every screen leads back to it', () => {
  for (const { screen } of ALL_SCREENS) {
    const route = routeTo(screen, 'shopping list', 'fruit/äpfel?#%') ?? assert.fail(screen);
    assert.deepEqual(parseRoute(hrefOf(route)), route);
  }
});

test('parameters choose between screens that share an address', () => {
  const routes: readonly (readonly [string, Route])[] = [
    ['', { screen: 'keys' }],
    ['#/keys//k', { screen: 'keys' }],
    ['#/keys/b', { screen: 'keys', bucket: 'b' }],
    ['#/conflicts', { screen: 'conflicts' }],
    ['#/conflicts/b', { screen: 'conflicts' }],
    ['#/conflicts/b/k', { screen: 'merge', bucket: 'b', key: 'k' }],
    ['#/ring/b', { screen: 'ring' }],
    ['#/settings', { screen: 'settings' }],
    ['#/settings/b/k', { screen: 'folder', bucket: 'b' }],
    ['#/trash', { screen: 'trash' }],
    ['#/unknown/b/k', { screen: 'keys', bucket: 'b', key: 'k' }],
    ['#/keys/%E4', { screen: 'keys', bucket: '%E4' }],
    ['#/keys/Bu%CC%88ro/Cafe%CC%81', { screen: 'keys', bucket: 'B\u00fcro', key: 'Caf\u00e9' }],
  ];
  for (const [hash, route] of routes) assert.deepEqual(parseRoute(hash), route, hash);
});

test('no two screens have the same letter or menu entry', () => {
  const letters = ALL_SCREENS.flatMap(({ letter }) => letter ?? []);
  assert.equal(new Set(letters).size, letters.length);
  const marked = new Set(ALL_SCREENS.flatMap(({ menu }) => menu ?? []));
  assert.deepEqual(new Set(MENU.map(({ line }) => line)), marked);
});

test('the app menu has the screens of the window menu', () => {
  const expected = MENU.filter(({ line }) => line !== 'settings' && line !== 'due').map(({ line, label }) => ({
    label: label(),
    route: hrefOf({ screen: line }),
  }));
  assert.deepEqual(goMenuEntries(), expected);
  assert.deepEqual(expected[0], { label: 'Notes & lists', route: '#/keys' });
});
