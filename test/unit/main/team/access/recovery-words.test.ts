import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recoverySigner } from '../../../../../main/team/access/recovery-words.ts';

const SHEET = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const KEY = '12D3KooWHGhPev5KuckAPmgLVLxRKn2v78BuDe6wAEdVPYN7webL';
const keyOf = async (typed: string, team = 'orchard') => (await recoverySigner(typed, team)).member;

test('printed words keep their key, which differs by team', async () => {
  assert.equal(await keyOf(SHEET), KEY);
  assert.notEqual(await keyOf(SHEET, 'meadow'), KEY);
});

test('case, numbering, columns and line breaks do not count', async () => {
  const numbered = SHEET.split(' ').map((word, index) => `${index + 1}. ${word}`);
  const byRow = [0, 1, 2, 3].map((row) => numbered.filter((_, index) => index % 4 === row).join('\t'));
  for (const typed of [
    ` ${SHEET.toUpperCase()}\n`,
    SHEET.replaceAll(' ', ','),
    numbered.join('\r\n'),
    byRow.join('\n'),
  ])
    assert.equal(await keyOf(typed), KEY, typed);
});

test('an error names the mistake, and quotes no word', async () => {
  for (const [typed, message] of [
    ['legal winner', 'A recovery key has 12 words. You entered 2.'],
    [SHEET.replace('sausage', 'sosage'), 'Word 6 isn’t valid. Check the spelling.'],
    [SHEET.replace('yellow', 'you'), 'A word is incorrect or out of order. Check the words against your saved copy.'],
  ] as const)
    await assert.rejects(keyOf(typed), { code: 'BAD_REQUEST', message });
});
