import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { Document, Rank } from '../../../../../main/data/search/protocol.ts';
import { compareRanks } from '../../../../../main/data/search/rank.ts';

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
  assert.deepEqual(found(killed).toSorted(), ['apples', 'pears'], 'unsaved keys must be searchable');
  const next = openIndex(file);
  assert.deepEqual(found(next), ['apples']);
  assert.deepEqual([...(next.sums().get(3) ?? [])].slice(40, 48), [1, 1, 1, 1, 1, 1, 1, 1]);
  next.add([documentOf('apples', 2), documentOf('pears', 4)]);
  assert.equal(next.sums().get(3)?.[40], 2 ^ 4);
  next.close();
  await rm(dir, { recursive: true, force: true });
});

test('the pages of two shares merge into one order, with texts and binary keys', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-index-'));
  const index = openIndex(join(dir, 'team.sqlite'));
  const photo = { values: [{ bytes: Uint8Array.of(0, 255), contentType: 'image/png' }] };
  // UTF-16 would sort the last two the other way round.
  const keys = ['about', 'about.png', 'about us all', 'abouts.png', 'a', 'b', '\ufb00', '\u{20000}'];
  index.add(
    keys.map((key, at) => ({ ...documentOf(key, 1), partition: at % 2, ...(key.endsWith('.png') && photo) })).reverse(),
  );
  // These rank first, and fill the candidates of the smaller pages.
  index.add(Array.from({ length: 40 }, (_, at) => ({ ...documentOf('about', 1), bucket: `foreign ${at}` })));
  const shares = [0, 1].map((partition) => ({ partitions: new Map([['notes', [partition]]]), withOthers: false }));
  for (const limit of [1, 2, 3]) {
    const ranks: Rank[] = [];
    for (let page = 0; page <= keys.length; page += 1) {
      const found = shares.flatMap(
        (share) => index.rank({ words: [['about']], share, after: ranks.at(-1), limit }).ranks,
      );
      ranks.push(...found.sort(compareRanks).slice(0, limit));
    }
    assert.deepEqual(
      ranks.map(([, , , key]) => key),
      keys,
    );
  }
  index.close();
  await rm(dir, { recursive: true, force: true });
});
