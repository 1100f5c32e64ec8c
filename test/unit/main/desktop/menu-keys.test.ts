import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MENUS, menuName, ZOOM_KEYS } from '../../../../main/desktop/menu-keys.ts';
import { applyLanguage } from '../../../../main/desktop/language.ts';

test('each menu has a unique access key, except on macOS', () => {
  for (const language of ['de', 'en'] as const) {
    applyLanguage(language, []);
    const letters = MENUS.map((menu) => /&(\w)/.exec(menuName(menu, 'linux'))?.[1]?.toLowerCase());
    assert.equal(letters.includes(undefined), false);
    assert.equal(new Set(letters).size, letters.length);
  }
  assert.equal(menuName('go', 'linux'), '&Go');
  assert.equal(menuName('go', 'darwin'), 'Go');
});

test('extra zoom shortcuts differ from the built-in ones', () => {
  const keys = ZOOM_KEYS.map(([, key]) => key);
  assert.ok(keys.includes('CmdOrCtrl+='));
  assert.equal(new Set(keys).size, keys.length);
});
