import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { openEncryptedIndex } from '../../../../../main/data/search/encrypted-index.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import { looseQueryOf } from '../../../../../main/shared/search/loose.ts';
import { TEST_KEY } from '../../../../contract/store-formats.ts';

/** More words than one slice of the vocabulary has. */
const wordsOf = (stem: string): string => Array.from({ length: 2_500 }, (_, at) => `w${at}${stem}`).join(' ');

function indexWithDeletedKey(t: TestContext, open: typeof openIndex) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-index-'));
  const file = join(dir, 'team.sqlite');
  let index = open(file);
  t.after(() => {
    index.close();
    rmSync(dir, { recursive: true });
  });
  const put = (key: string, ...texts: readonly string[]): void => {
    const values = texts.map((text) => ({ bytes: Buffer.from(text), contentType: 'text/markdown' }));
    index.add([{ bucket: 'notes', key, partition: 0, leaf: 0, hash: new Uint8Array(8).fill(1), values }]);
    index.save();
  };
  put('kept', wordsOf('public'));
  put('deleted', wordsOf('secret'));
  put('deleted');
  return {
    dir,
    put,
    find: (word: string) =>
      index.find({ words: [[word]], loose: looseQueryOf(word), from: 0, limit: 9 }).keys.map(({ key }) => key),
    purge(): void {
      for (let after: number | undefined = 0; after !== undefined;) after = index.removeUnusedTerms(after);
      index.rewrite();
    },
    reopen(): void {
      index.close();
      index = open(file);
    },
  };
}

test('a rewritten index has no deleted word in its files', (t) => {
  const { dir, purge } = indexWithDeletedKey(t, openIndex);
  const has = (text: string): boolean =>
    readdirSync(dir, { withFileTypes: true }).some(
      (one) => one.isFile() && readFileSync(join(dir, one.name)).includes(text),
    );
  assert.ok(has('secret'));
  purge();
  assert.deepEqual([has('secret'), has('cret'), has('public')], [false, false, true]);
});

for (const [format, open] of [
  ['plain', openIndex],
  ['encrypted', (file: string) => openEncryptedIndex(file, TEST_KEY)],
] as const)
  // @tier ci, portable
  test(`an index works after a failed and a finished rewrite (${format})`, (t) => {
    const { dir, put, find, purge, reopen } = indexWithDeletedKey(t, open);
    writeFileSync(join(dir, 'rewritten'), '');
    assert.throws(purge);
    assert.deepEqual(find('w7public'), ['kept']);
    purge();
    put('added', 'w7secret');
    reopen();
    assert.deepEqual([find('w7public'), find('2499publ'), find('w7secret')], [['kept'], ['kept'], ['added']]);
  });
