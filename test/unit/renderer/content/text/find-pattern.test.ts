import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { findPattern } from '../../../../../renderer/content/text/find-pattern.ts';

function found(words: string, text: string, isExact = false): string | undefined {
  return new RegExp(findPattern(words, { isExact }), isExact ? 'u' : 'iu').exec(text)?.[0];
}

test('a lenient search ignores case, accents and punctuation variants', () => {
  const alike = [
    ['mull', 'die MÜLLabfuhr', 'MÜLL'],
    ['müll', 'Mu\u0308ll', 'Mu\u0308ll'],
    ['strasse', 'Hauptstraße', 'straße'],
    ['straße', 'HAUPTSTRASSE', 'STRASSE'],
    ['kd-5521', 'ＫＤ–５５２１', 'ＫＤ–５５２１'],
    ["don't", 'I don’t', 'don’t'],
    ['1 000', '1\u202f000', '1\u202f000'],
    ['lodz', 'Łódź', 'Łódź'],
    ['aether', 'Æther', 'Æther'],
    ['한국', '대한국인', '한국'],
    ['が', 'かが', 'が'],
    ['कि', 'का कि', 'कि'],
    ['ς', 'ΟΔΟΣ', 'Σ'],
    ['й', 'ЙОД', 'Й'],
  ] as const;
  for (const [words, text, part] of alike) assert.equal(found(words, text), part, words);
  assert.equal(found('か', 'が'), undefined, 'a voiced kana must not match its base letter');
  assert.equal(found('कि', 'का'), undefined, 'different vowel signs must not match');
});

test('an exact search keeps case, accents and signs', () => {
  assert.equal(found('Müll', 'müll Mull Müll', true), 'Müll');
  assert.equal(found('a.b', 'axb a.b', true), 'a.b');
  assert.equal(found('mull', 'Müll', true), undefined);
});

test('regular expression characters are matched literally', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme-ascii', minLength: 1 }), fc.boolean(), (words, isExact) => {
      assert.equal(found(words, `<${words}>`, isExact)?.length, words.length);
    }),
    { seed: 20, numRuns: 300 },
  );
});
