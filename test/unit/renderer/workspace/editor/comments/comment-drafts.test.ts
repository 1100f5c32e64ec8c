import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DraftStorage } from '../../../../../../renderer/workspace/editor/drafts/drafts.ts';

const { CommentDrafts } = await import('../../../../../../renderer/workspace/editor/comments/comment-drafts.svelte.ts');

const typed = (text: string) => ({ fresh: { text, quote: '', writeId: text } });

function optionsWith(items: Map<string, string>): ConstructorParameters<typeof CommentDrafts>[0] {
  const storage: DraftStorage = {
    get length() {
      return items.size;
    },
    key: (at) => [...items.keys()][at] ?? null,
    getItem: (item) => items.get(item) ?? null,
    setItem: (item, value) => void items.set(item, value),
    removeItem: (item) => void items.delete(item),
  };
  return { storage, team: 't', life: { id: 'w', openWindowIds: () => Promise.resolve(new Set(['w'])) } };
}

test('a draft stays with its record, and joins text that was typed before it loaded', async () => {
  const items = new Map<string, string>();
  const options = optionsWith(items);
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

test('a draft keeps the context of its quote, and one of version 2 opens without it', async () => {
  const stored = '{"version":2,"fresh":{"text":"Late?","quote":"Friday","writeId":"1"}}';
  const items = new Map([['ringleaf.comment:["t","b"]closed', stored]]);
  const first = new CommentDrafts(optionsWith(items));
  await first.open(['b']);
  const fresh = { text: 'Late?', quote: 'Friday', writeId: '1' };
  assert.deepEqual(first.value, { fresh });
  first.change({ fresh: { ...fresh, context: { quotePrefix: 'Pay on ' } } });

  const second = new CommentDrafts(optionsWith(items));
  second.change(typed('Why?'));
  await second.open(['b']);
  assert.deepEqual([second.value.fresh?.quote, second.value.fresh?.context], ['Friday', { quotePrefix: 'Pay on ' }]);
});

test('a draft of version 1 opens, and unsent replies are stored beside it', async () => {
  const stored = '{"fresh":{"text":"Brass?","quote":"","writeId":"Brass?"}}';
  const items = new Map([['ringleaf.comment:["t","b"]closed', stored]]);
  const first = new CommentDrafts(optionsWith(items));
  await first.open(['b']);
  assert.deepEqual(first.value, typed('Brass?'));
  first.changeReply('x', { text: 'Yes', writeId: '1' });
  first.changeReply('y', { text: '', writeId: '2' });
  first.change({ fresh: undefined });

  const second = new CommentDrafts(optionsWith(items));
  second.changeReply('x', { text: 'No', writeId: '3' });
  await second.open(['b']);
  assert.deepEqual(second.value, { replies: { x: { text: 'Yes\nNo', writeId: '3' } } });
  second.changeReply('x', undefined);
  assert.equal(items.size, 0);
});
