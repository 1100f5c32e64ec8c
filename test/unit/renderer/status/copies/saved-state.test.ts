import assert from 'node:assert/strict';
import { test } from 'node:test';
import { savedState } from '../../../../../renderer/status/copies/saved-state.ts';

const badge = (held: number, copiesWanted: number, selfId = 'm0'): readonly string[] => {
  const copies = Array.from({ length: held }, (_, at) => ({ member: `m${at}`, durable: true }));
  const { kind, words } = savedState({
    saving: false,
    failed: false,
    dirty: false,
    needsSave: false,
    isNew: false,
    copies,
    copiesWanted,
    selfId,
  });
  return [kind, words];
};

test('three copies are enough where all devices keep one', () => {
  assert.deepEqual(badge(1, 50), ['here', 'On this device']);
  assert.deepEqual(badge(2, 50), ['spreading', 'On 2 of 50 devices']);
  assert.deepEqual(badge(30, 50), ['safe', 'On 30 devices'], 'offline devices must not make the write unsafe');
  assert.deepEqual(
    [badge(2, 3), badge(3, 3), badge(4, 3)],
    [
      ['spreading', 'On 2 of 3 devices'],
      ['safe', 'On 3 devices'],
      ['safe', 'On 3 devices'],
    ],
  );
  assert.deepEqual(
    [badge(1, 1), badge(1, 1, 'away')],
    [
      ['safe', 'On this device'],
      ['safe', 'On 1 device'],
    ],
  );
});
