import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { COMMENTS_BUCKET } from '../../../../../main/base/formats/internal-buckets.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import { packDocuments, unpackDocuments } from '../../../../../main/data/search/packed-documents.ts';
import type { Document, Query } from '../../../../../main/data/search/protocol.ts';
import { decodeValueText, type Value } from '../../../../../main/data/search/texts.ts';
import { looseQueryOf } from '../../../../../main/shared/search/loose.ts';
import { splitQueryWords } from '../../../../../main/shared/search/words.ts';
import { removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';

const BINARY: Value = { bytes: Uint8Array.of(1, 2, 3), contentType: 'application/octet-stream' };
const textOf = (text: string): Value => ({ bytes: Buffer.from(text), contentType: 'text/plain' });
const documentOf = (key: string, ...values: readonly Value[]): Document => ({
  bucket: 'files',
  key,
  partition: 2,
  leaf: 63,
  hash: new Uint8Array(8).fill(key.length),
  values,
});

async function emptyIndex(t: TestContext) {
  const dir = await temporaryDir();
  const index = openIndex(join(dir, 'team.sqlite'));
  t.after(() => {
    index.close();
    return removeDir(dir);
  });
  return {
    index,
    add: (...documents: readonly Document[]) => index.addPacked(packDocuments(documents)),
    find: (q: string, more: Partial<Query> = {}) =>
      index
        .find({ words: splitQueryWords(q), loose: looseQueryOf(q), from: 0, limit: 999, ...more })
        .keys.map(({ key }) => key),
  };
}

test('a key without text is found by its name, also loosely and after unused terms are removed', async (t) => {
  const { index, add, find } = await emptyIndex(t);
  const key = 'plans/Heizungswartung 6204-2RS.png';
  add(documentOf(key, BINARY), documentOf('other.png', BINARY));
  index.removeUnusedTerms(0);
  for (const q of ['h', 'heizung', 'wartung', 'heizungswartnug', '62042rs']) assert.deepEqual(find(q), [key], q);
  assert.deepEqual(find('png', { bucket: 'files', folder: 'plans/' }), [key]);
  assert.deepEqual([find('wartung', { buckets: ['files'] }), find('wartung', { buckets: ['notes'] })], [[key], []]);
});

test('keys with and without text share one order', async (t) => {
  const { add, find } = await emptyIndex(t);
  const keys = Array.from({ length: 700 }, (_, at) => `pump ${1_000 + at}`);
  add(...keys.map((key, at) => documentOf(key, at % 3 === 0 ? textOf('oil') : BINARY)));
  assert.deepEqual(find('pump'), keys.toReversed());
});

test('a key gains and loses its text, and the last version in a batch counts', async (t) => {
  const { add, find } = await emptyIndex(t);
  add(documentOf('pump', BINARY));
  add(documentOf('pump', BINARY, textOf('oil')));
  assert.deepEqual([find('pump'), find('oil')], [['pump'], ['pump']]);
  add(documentOf('pump', textOf('oil')), documentOf('pump', BINARY));
  assert.deepEqual([find('pump'), find('oil')], [['pump'], []]);
  add(documentOf('pump'), documentOf('valve', BINARY));
  assert.deepEqual([find('pump'), find('valve')], [[], ['valve']]);
});

// @tier ci, portable
test('the leaves stay right when their rows are merged, and a comparison stays within its range', async (t) => {
  const { index, add, find } = await emptyIndex(t);
  add(documentOf('pump', BINARY), { ...documentOf('valve', BINARY), partition: 3, leaf: 0 });
  for (let saves = 0; saves < 600; saves += 1) {
    add(documentOf('oil'));
    index.save();
  }
  assert.deepEqual([index.sums().get(2)?.at(-1), index.sums().get(3)?.at(0)], [4 ^ 3, 5]);
  index.compare({ partition: 2, first: 63, last: 63 }, []);
  assert.deepEqual([find('pump'), find('valve'), index.sums().get(2)?.at(-1) ?? 0], [[], ['valve'], 0]);
});

test('packing keeps every text, and omits only bytes that the index does not read', () => {
  const values: readonly Value[] = [
    BINARY,
    textOf(''),
    { bytes: Buffer.from('wide', 'utf16le'), contentType: 'text/plain; charset=utf-16le' },
    { bytes: Buffer.from('\ufeffmarked'), contentType: 'image/png' },
    { bytes: Uint8Array.of(0), contentType: 'application/pdf', text: 'extracted' },
  ];
  const [file, gone, comment] = unpackDocuments(
    packDocuments([
      { ...documentOf('pump', ...values), writtenAt: 7 },
      { ...documentOf('gone'), hash: undefined },
      { ...documentOf('comment', BINARY), bucket: COMMENTS_BUCKET },
    ]),
  );
  assert.deepEqual(file?.values.map(decodeValueText), values.map(decodeValueText));
  assert.deepEqual([file.writtenAt, file.values.map(({ bytes }) => bytes.length)], [7, [0, 0, 8, 9, 1]]);
  assert.deepEqual([gone?.hash, comment?.values[0]?.bytes], [undefined, BINARY.bytes]);
});
