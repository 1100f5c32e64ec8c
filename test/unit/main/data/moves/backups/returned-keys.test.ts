import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ReturnedKeys } from '../../../../../../main/data/moves/backups/returned-keys.ts';

test('keys that share a string keep their own states', () => {
  const returned = new ReturnedKeys();
  const first = { marks: 0, dots: ['a:1'] };
  const second = { marks: 2, dots: ['a:2', 'b\n"\\:1'] };
  returned.add('xxone', first);
  returned.add('xxtwo', first);
  returned.add('xxone', second);
  assert.deepEqual([returned.of('xxone'), returned.of('xxten'), returned.of('yyone')], [[first, second], [], []]);
  assert.deepEqual([returned.delete('xxone'), returned.delete('xxone')], [true, false]);
  assert.deepEqual([returned.of('xxone'), returned.of('xxtwo')], [[], [first]]);
});
