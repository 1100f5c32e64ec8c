import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bytesOfWords, keyOfWords, newDataKey, unlockWordsOf } from '../../../../../main/base/formats/printed-words.ts';
import { newRecoveryWords } from '../../../../../main/team/access/recovery-words.ts';

const SHEET = 'legal winner thank year wave sausage worth useful legal winner thank year';

test('printed unlock words keep their key', async () => {
  assert.deepEqual((await keyOfWords(SHEET.toUpperCase())).secret, new Uint8Array(16).fill(0x7f));
  await assert.rejects(keyOfWords('legal'), /12 unlock words\. You entered 1/);
  await assert.rejects(keyOfWords(SHEET.replace('wave', 'waive')), /Word 5 isn’t a valid unlock word/);
});

// @tier ci, portable
test('unlock words and recovery words are never accepted for each other', async () => {
  for (let round = 0; round < 100; round += 1) {
    const key = await newDataKey();
    assert.equal((await keyOfWords(unlockWordsOf(key))).check, key.check);
    assert.throws(() => bytesOfWords(unlockWordsOf(key), 'recovery'), /look like a computer’s unlock words/);
    await assert.rejects(keyOfWords(newRecoveryWords()), /looks like a team’s recovery key/);
  }
});
