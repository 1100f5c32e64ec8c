import assert from 'node:assert/strict';
import { test } from 'node:test';
import { safetyOf } from '../../../../renderer/app/indicator/indicator-state.ts';
import type { App } from '../../../../renderer/context/app.svelte.ts';

test('a phone says that its computer was removed', () => {
  const phone = {
    isPhone: true,
    connection: 'open',
    unsavedTyping: { isAny: false },
    pendingUploads: { state: 'none' },
  };
  const shown = (status: string) => safetyOf({ ...phone, status: { safety: {}, membership: { status } } } as App);
  assert.equal(shown('up').text, 'Connected');
  assert.deepEqual(shown('removed'), { verdict: 'lost', text: 'Computer removed from team' });
});
