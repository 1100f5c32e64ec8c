import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DraftStorage } from '../../../../../../renderer/workspace/editor/drafts/drafts.ts';

const { CommentDrafts } = await import('../../../../../../renderer/workspace/editor/comments/comment-drafts.svelte.ts');

const typed = (text: string) => ({ fresh: { text, quote: '', writeId: text } });

test('a draft stays with its record, and joins text that was typed before it loaded', async () => {
  const items = new Map<string, string>();
  const storage: DraftStorage = {
    get length() {
      return items.size;
    },
    key: (at) => [...items.keys()][at] ?? null,
    getItem: (item) => items.get(item) ?? null,
    setItem: (item, value) => void items.set(item, value),
    removeItem: (item) => void items.delete(item),
  };
  const options = { storage, team: 't', life: { id: 'w', openWindowIds: () => Promise.resolve(new Set(['w'])) } };
  const first = new CommentDrafts(options);
  await first.open(['b']);
  first.change(typed('Brass?'));
  await first.open([]);
  assert.deepEqual(first.value, typed('Brass?'));
  await first.open(['c']);
  assert.ok(first.isEmpty);

  const second = new CommentDrafts(options);
  second.change(typed('Steel?'));
  await second.open(['a', 'b']);
  assert.equal(second.value.fresh?.text, 'Brass?\nSteel?');
  second.change({ fresh: undefined });
  assert.equal(items.size, 0);
});
