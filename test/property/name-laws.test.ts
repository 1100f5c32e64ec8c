/** Properties of displayed names, over arbitrary Unicode text. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { visible } from '../../main/shared/visible.ts';

const tricky = fc.constantFrom(
  '\u202e',
  '\u200d',
  '\u200b',
  '\ufe0f',
  '\u0000',
  ' ',
  '  ',
  '\u00a0',
  '⟨',
  '⟩',
  '⟨U+202E⟩',
  '\ud83d',
  '\ude00',
  '👩',
  '💻',
  'א',
  'U+202E',
  'a',
  '1',
);
const name = fc
  .array(fc.oneof(tricky, fc.string({ unit: 'binary', maxLength: 2 })), { maxLength: 8 })
  .map((parts) => parts.join(''));
const UNSEEN = /[\p{Cc}\p{Zl}\p{Zp}\p{Cs}\u200b\u200e\u200f\u061c\u00ad\u2060\ufeff\u202a-\u202e\u2066\u2067]/u;

test('two different names are displayed differently', async () => {
  await fc.assert(
    fc.property(name, name, (a, b) => assert.equal(visible(a) === visible(b), a === b)),
    { numRuns: 3_000 },
  );
});

test('a displayed name never looks like another name', async () => {
  await fc.assert(
    fc.property(name, (given) => {
      const forged = visible(given);
      assert.equal(visible(forged) === visible(given), forged === given);
    }),
    { numRuns: 3_000 },
  );
});

test('a displayed name contains no invisible character', async () => {
  await fc.assert(
    fc.property(name, (given) => {
      const shown = visible(given);
      assert.doesNotMatch(shown, UNSEEN);
      assert.doesNotMatch(shown.replace(/^\u2068([^]*)\u2069$/, '$1'), /[\u2068\u2069]/);
      assert.doesNotMatch(shown, /^ | $| {2}/);
    }),
    { numRuns: 3_000 },
  );
});
