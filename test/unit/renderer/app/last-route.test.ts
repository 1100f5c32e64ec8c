import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rememberRoutes, restoreLastRoute } from '../../../../renderer/app/last-route.ts';

function windowAt(hash: string, kept: Map<string, string>) {
  const location = { hash };
  const page = Object.assign(new EventTarget(), {
    location,
    history: { state: null, replaceState: (_state: unknown, _title: string, to: string) => void (location.hash = to) },
    localStorage: {
      getItem: (name: string) => kept.get(name) ?? null,
      setItem: (name: string, value: string) => void kept.set(name, value),
    },
  });
  restoreLastRoute(page as unknown as Window, page.localStorage);
  rememberRoutes(page as unknown as Window, page.localStorage);
  return {
    location,
    goTo(to: string, event = 'hashchange'): void {
      location.hash = to;
      page.dispatchEvent(new Event(event));
    },
  };
}

test('a window reopens the last route', () => {
  const kept = new Map<string, string>();
  const first = windowAt('', kept);
  assert.equal(first.location.hash, '', 'the first window has no saved route');
  first.goTo('#/keys/Notes/Opening%20hours');
  assert.equal(windowAt('', kept).location.hash, '#/keys/Notes/Opening%20hours');
  assert.equal(windowAt('#/team', kept).location.hash, '#/team', 'an explicit route must win');
  first.goTo('#/keys/Notes', 'pagehide');
  for (const passing of ['#/conflicts/Notes/Plan', '#/welcome', '#phone=abc', '']) first.goTo(passing);
  assert.equal(windowAt('', kept).location.hash, '#/keys/Notes');
});
