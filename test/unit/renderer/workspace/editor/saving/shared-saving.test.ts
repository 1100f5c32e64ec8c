/** The saving mechanisms that editor and table share. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, WriteResult } from '../../../../../../main/contract/index.ts';
import type { DraftStorage } from '../../../../../../renderer/workspace/editor/drafts/drafts.ts';

const { DraftSlot } = await import('../../../../../../renderer/workspace/editor/drafts/draft-slot.svelte.ts');
const { IdempotentWriter } = await import('../../../../../../renderer/workspace/editor/saving/saving.ts');

test('a retry reuses its write id, also after a write to another key', async () => {
  const ids: (string | undefined)[] = [];
  const writer = new IdempotentWriter({
    patch: () => assert.fail(),
    put: ({ writeId }: Params<'put'>): Promise<WriteResult> => {
      ids.push(writeId);
      return Promise.reject(new Error('The disk is full.'));
    },
  });
  const puts = [
    { key: 'a', value: '1' },
    { key: 'b', value: '1' },
    { key: 'a', value: '1' },
    { key: 'a', value: '2' },
  ];
  for (const put of puts)
    await assert.rejects(writer.put({ bucket: 'b', encoding: 'utf8', contentType: 'text/plain', ...put }));
  assert.deepEqual(
    ids.map((id) => ids.indexOf(id)),
    [0, 1, 0, 3],
  );
});

test('in a full storage a draft replaces an adopted one only if it fits', async () => {
  const items = new Map([['p:closed', '"old text"']]);
  const storage: DraftStorage = {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (item) => items.get(item) ?? null,
    removeItem: (item) => void items.delete(item),
    setItem: (item, stored) => {
      if ([...new Map(items).set(item, stored).values()].join('').length > 15) throw new Error('Quota exceeded.');
      items.set(item, stored);
    },
  };
  const life = { id: 'open', openWindowIds: () => Promise.resolve(new Set(['open'])) };
  const format = { encode: (text: string) => [JSON.stringify(text)], decode: String };
  const slot = new DraftSlot({ storage, life, format, prefix: 'p:' });
  assert.deepEqual(await slot.adopt(), ['old text']);
  slot.flush('a text that is too long');
  assert.deepEqual([[...items], slot.isOutOfSpace], [[['p:closed', '"old text"']], true]);
  slot.flush('new text');
  assert.deepEqual([[...items], slot.isOutOfSpace], [[['p:open', '"new text"']], false]);
});
