import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, ReadResult, WriteResult } from '../../../../../main/contract/index.ts';
import { putLate } from '../../../../../renderer/content/notes/late-link.ts';
import { reading, sibling } from '../../workspace/conflicts/support.ts';

const NOTE = { bucket: 'n', key: 'a.md' };

function note(...values: readonly (string | null)[]) {
  const kept = {
    read: {
      ...reading(values.map((value, at) => sibling(`a:${at}`, value, { contentType: 'text/markdown' }))),
      context: 'c0',
    } as ReadResult,
  };
  const client = {
    get: () => Promise.resolve(kept.read),
    put: ({ value, context }: Params<'put'>) => {
      assert.equal(context, kept.read.context, 'the write must use the context of the read');
      kept.read = { ...reading([sibling('b:1', value, { contentType: 'text/markdown' })]), context: `${context}+` };
      return Promise.resolve({} as WriteResult);
    },
  };
  return { client, text: () => kept.read.siblings[0]?.value };
}

test('a late picture is inserted at its original position', async () => {
  const { client, text } = note('\uFEFFNew first line\r\nPhotos: \r\nEnd, and more\r\n');
  const left = { text: 'Photos: \nEnd\n', at: 8 };
  assert.deepEqual(
    await Promise.all([putLate(client, NOTE, left, '![a](a.png)'), putLate(client, NOTE, left, '![b](b.png)')]),
    [true, true],
  );
  assert.match(text() ?? '', /^\uFEFFNew first line\r\nPhotos: !\[a\]\(a\.png\)!\[b\]\(b\.png\)\r\nEnd, and more\r\n$/);
});

test('a late picture is not written to a deleted or conflicting note', async () => {
  for (const values of [[], [null], ['1', '2']]) {
    const { client, text } = note(...values);
    const before = text();
    assert.equal(await putLate(client, NOTE, { text: '', at: 0 }, '![a](a.png)'), false);
    assert.equal(text(), before);
  }
});
