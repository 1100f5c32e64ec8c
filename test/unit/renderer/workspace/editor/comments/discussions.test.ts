import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ThreadComment } from '../../../../../../main/contract/index.ts';
import { discussionsOf } from '../../../../../../renderer/workspace/editor/comments/discussions.ts';

const resolved = { by: 'Ben', at: '2027-01-04T10:00:00.000Z' };

function comment(id: string, more: Partial<ThreadComment> = {}): ThreadComment {
  return { record: 'R', id, text: id, by: 'Anna', at: resolved.at, mentions: [], ...more };
}

test('replies join their thread, also after its first comment was deleted', () => {
  const comments = [comment('a'), comment('b1', { replyTo: 'b', resolved }), comment('a1', { replyTo: 'a' })];
  const [a, b1, a1] = comments;
  assert.deepEqual(discussionsOf(comments, undefined, []), [
    { id: 'a', first: a, replies: [a1], resolved: undefined, stored: a, hasDraft: false },
    { id: 'b', first: undefined, replies: [b1], resolved, stored: b1, hasDraft: false },
  ]);
});

test('a draft keeps a thread that a teammate has resolved or deleted', () => {
  const [a, edited] = [comment('a', { resolved }), comment('b', { resolved })];
  assert.deepEqual(discussionsOf([a], edited, ['a', 'c']), [
    { id: 'a', first: a, replies: [], resolved, stored: a, hasDraft: true },
    { id: 'b', first: edited, replies: [], resolved: undefined, stored: undefined, hasDraft: true },
    { id: 'c', first: undefined, replies: [], resolved: undefined, stored: undefined, hasDraft: true },
  ]);
});

test('a thread keeps its place when its comments are deleted', () => {
  const ids = discussionsOf([comment('c'), comment('d')], undefined, ['a'], ['a', 'b', 'c']).map(({ id }) => id);
  assert.deepEqual(ids, ['a', 'c', 'd']);
});
