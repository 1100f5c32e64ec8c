import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { Document } from '../../../../../main/data/search/protocol.ts';

const documentOf = (key: string, byte: number): Document => ({
  bucket: 'notes',
  key,
  partition: 3,
  leaf: 5,
  hash: new Uint8Array(8).fill(byte),
  values: [{ bytes: Buffer.from(`about ${key}`), contentType: 'text/plain' }],
});

test('a killed index loses unsaved keys and their leaves together', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-index-'));
  const file = join(dir, 'search', 'team.sqlite');
  const found = (index: ReturnType<typeof openIndex>): readonly string[] =>
    index.find({ words: [['about']], from: 0, limit: 9 }).keys.map(({ key }) => key);
  const killed = openIndex(file);
  killed.add([documentOf('apples', 1)]);
  killed.save();
  killed.add([documentOf('apples', 2), documentOf('pears', 4)]);
  assert.deepEqual(found(killed).toSorted(), ['apples', 'pears'], 'found before it is saved');
  const next = openIndex(file);
  assert.deepEqual(found(next), ['apples']);
  assert.deepEqual([...(next.sums().get(3) ?? [])].slice(40, 48), [1, 1, 1, 1, 1, 1, 1, 1]);
  next.add([documentOf('apples', 2), documentOf('pears', 4)]);
  assert.equal(next.sums().get(3)?.[40], 2 ^ 4);
  next.close();
  await rm(dir, { recursive: true, force: true });
});
