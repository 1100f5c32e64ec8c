import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import { removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';

test('a hit shows only the text of a value that the key has now', async (t) => {
  const dir = await temporaryDir();
  const index = openIndex(join(dir, 'team.sqlite'));
  t.after(() => {
    index.close();
    return removeDir(dir);
  });
  const name = { bucket: 'manuals', key: 'lift.pdf' };
  const pdf = (byte: number) => ({ bytes: Uint8Array.of(byte), contentType: 'application/pdf' });
  const values = [
    { ...pdf(1), text: 'Check the rope' },
    { ...pdf(2), text: 'Check the brake' },
  ];
  index.add([{ ...name, partition: 0, leaf: 0, hash: new Uint8Array(8), values }]);
  const snippetOf = (word: string, byte: number): string | undefined =>
    index.explain({ words: [[word]] }, [{ ...name, values: [pdf(byte)] }])[0]?.snippet;
  // A bucket that changes to last-writer-wins hides a sibling, and the key is not indexed again.
  assert.deepEqual([snippetOf('rope', 2), snippetOf('brake', 2)], [undefined, 'Check the brake']);
  assert.equal(snippetOf('check', 3), undefined);
});
