/** The window on a phone: pairing code, on-screen keyboard and available commands. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { commandsOf, type CommandApp } from '../../../../renderer/app/commands.ts';
import { heightAboveKeyboard } from '../../../../renderer/ui/keyboard/phone-keyboard.ts';
import { isScreenOnPhone } from '../../../../renderer/context/on-phone.ts';
import { takeCode } from '../../../../renderer/client/phone-code.ts';
import { ALL_SCREENS } from '../../../../renderer/context/screens.ts';

test('a phone is offered only the screens and commands it may use', () => {
  assert.deepEqual(ALL_SCREENS.map(({ screen }) => screen).filter(isScreenOnPhone), [
    'home',
    'merge',
    'inbox',
    'keys',
    'tags',
  ]);
  const app = {
    actions: {
      available: [
        { id: 'history', label: '', detail: '', run: () => undefined },
        { id: 'leave-team', label: '', detail: '', run: () => undefined },
      ],
    },
    buckets: ['notes'],
    router: { route: { screen: 'keys', bucket: 'notes' } },
    theme: { choice: 'system' },
    status: { phone: { name: 'Ada’s phone' } },
  } as unknown as CommandApp;
  assert.deepEqual(
    commandsOf(app, { open: () => Promise.resolve() }).map(({ id }) => id),
    [
      'bucket:notes',
      'home',
      'inbox',
      'keys',
      'tags',
      'history',
      'new-key',
      'new-checklist',
      'new',
      'theme-light',
      'theme-dark',
    ],
  );
});

test('the code is removed from the URL when it is read', () => {
  const replaced: unknown[] = [];
  const location = { hash: '#phone=dGhpcyBpcyBhIGNvZGU', pathname: '/' };
  Object.assign(globalThis, {
    window: { location },
    history: { state: null, replaceState: (_state: unknown, _title: string, to: string) => replaced.push(to) },
  });
  assert.equal(takeCode(), 'dGhpcyBpcyBhIGNvZGU');
  assert.deepEqual(replaced, ['/']);
  for (const hash of ['', '#/keys/notes', '#phone=', `#phone=${'x'.repeat(65)}`, '#phone=a/b']) {
    location.hash = hash;
    assert.equal(takeCode(), null, hash);
  }
});

test('a keyboard is distinguished from a toolbar and from zooming', () => {
  assert.equal(heightAboveKeyboard(844, { height: 508, scale: 1 }), 508);
  assert.equal(heightAboveKeyboard(844, { height: 790, scale: 1 }), null);
  assert.equal(heightAboveKeyboard(844, { height: 422, scale: 2 }), null);
});
