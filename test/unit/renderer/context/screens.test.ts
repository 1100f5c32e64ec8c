/** The table of screens, and building and parsing their URLs. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ALL_SCREENS, routeTo, type Route } from '../../../../renderer/context/screens.ts';

Object.assign(globalThis, { window: { location: { hash: '' }, addEventListener: () => undefined } });
const { goMenuEntries, hrefOf, parseRoute, Router } = await import('../../../../renderer/context/router.svelte.ts');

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
    ['#/conflicts', { screen: 'inbox' }],
    ['#/conflicts/b', { screen: 'inbox' }],
    ['#/due', { screen: 'inbox' }],
    ['#/activity', { screen: 'home' }],
    ['#/keys/b?path=a/b', { screen: 'keys', bucket: 'b' }],
    ['#/keys/b/why?', { screen: 'keys', bucket: 'b', key: 'why?' }],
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

test('no two screens have the same letter', () => {
  const letters = ALL_SCREENS.flatMap(({ letter, former }) => [letter ?? [], former?.letter ?? []].flat());
  assert.equal(new Set(letters).size, letters.length);
});

test('the app menu has its screens in a fixed order', () => {
  assert.deepEqual(
    goMenuEntries().map(({ route }) => route),
    ['#/keys', '#/inbox', '#/home', '#/team', '#/trash'],
  );
});

test('a subfolder stays open while a key opens and closes', () => {
  const location = { hash: '#/keys/b?path=a' };
  const page = Object.assign(new EventTarget(), { location });
  const history = { replaceState: (_state: unknown, _title: string, hash: string) => (location.hash = hash) };
  Object.assign(globalThis, { window: page, history });
  const router = new Router();
  const visit = (hash: string): readonly unknown[] => {
    location.hash = hash;
    page.dispatchEvent(new Event('hashchange'));
    return [router.place?.path, location.hash];
  };
  assert.deepEqual(visit('#/keys/b/k'), ['a/', '#/keys/b/k']);
  assert.deepEqual(visit('#/keys/b'), ['a/', '#/keys/b?path=a%2F']);
  assert.deepEqual(visit('#/keys/b'), ['', '#/keys/b']);
  assert.deepEqual(visit('#/keys/c'), [undefined, '#/keys/c']);
});

test('a table that opens before hashchange fires does not replace the view of a link', () => {
  const location = { hash: '#/keys' };
  const page = Object.assign(new EventTarget(), { location });
  const history = { replaceState: (_state: unknown, _title: string, hash: string) => (location.hash = hash) };
  Object.assign(globalThis, { window: page, history });
  const router = new Router();
  location.hash = '#/keys/b?view=open';
  router.setPlace({ bucket: 'b', view: '' });
  page.dispatchEvent(new Event('hashchange'));
  assert.deepEqual([router.place?.view, location.hash], ['open', '#/keys/b?view=open']);
});
