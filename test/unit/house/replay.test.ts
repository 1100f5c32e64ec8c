import assert from 'node:assert/strict';
import { test } from 'node:test';
import { differences } from '../../replay/compare.ts';

test('a new field is no difference, unlike a changed or missing field and a new item', () => {
  assert.deepEqual(differences({ keys: [{ key: 'a' }] }, { keys: [{ key: 'a', size: 1 }], next: 'a' }), []);
  assert.deepEqual(differences({ body: { size: 1, next: null } }, { body: { size: '1' } }), [
    'body.size: 1 → "1"',
    'body.next: null → missing',
  ]);
  assert.deepEqual(differences({ keys: ['a', 'c'] }, { keys: ['a', 'b', 'c'] }), ['keys.1: [] → ["b"]']);
});

test('a table may gain columns only at its end', () => {
  const compare = (...stdout: string[]) => differences({ stdout: ['name  role', 'a  founder', 'done'] }, { stdout });
  assert.deepEqual(compare('name  role  zone', 'a  founder  hall', 'done'), []);
  assert.equal(compare('name  zone  role', 'a  hall  founder', 'done').length, 2);
  assert.equal(compare('name  role', 'a  founder  hall', 'done').length, 1);
  assert.equal(compare('name  role', 'a  founder', 'done  twice').length, 1);
});
