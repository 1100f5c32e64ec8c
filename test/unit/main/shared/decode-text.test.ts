import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeText, encodeText } from '../../../../main/shared/decode-text.ts';

const NOTE = 'Café in Zürich, 3 €\r\nöffnen um 9\r\n';
const hex = (digits: string): Buffer => Buffer.from(digits, 'hex');
const ANSI = hex('436166e920696e205afc726963682c203320800d0af666666e656e20756d20390d0a');
const wide = (text: string): Buffer => Buffer.from(text, 'utf16le');
const certain = (value: string, charset: string) => ({ value, charset, isGuess: false });
const guessed = (value: string, charset: string) => ({ value, charset, isGuess: true });

test('a byte order mark wins over the declared charset', () => {
  for (const [bytes, charset] of [
    [Buffer.from(`\uFEFF${NOTE}`), 'utf-8'],
    [wide(`\uFEFF${NOTE}`), 'utf-16le'],
    [wide(`\uFEFF${NOTE}`).swap16(), 'utf-16be'],
  ] as const)
    assert.deepEqual(decodeText(bytes, { declared: 'windows-1251' }), certain(NOTE, charset));
});

test('bytes that contradict their mark are no text', () => {
  for (const bytes of [hex('fffe3c'), hex('efbbbf41e9')]) assert.equal(decodeText(bytes), undefined);
});

test('the declared charset applies unless the bytes are valid UTF-8', () => {
  assert.deepEqual(decodeText(hex('caebfef7'), { declared: 'cp1251' }), certain('Ключ', 'windows-1251'));
  assert.deepEqual(decodeText(ANSI, { declared: 'ISO-8859-1' }), certain(NOTE, 'windows-1252'));
  assert.deepEqual(decodeText(Buffer.from(NOTE), { declared: 'iso-8859-1' }), certain(NOTE, 'utf-8'));
  for (const declared of ['klingon', 'utf-8'])
    assert.deepEqual(decodeText(ANSI, { declared, language: 'de' }), guessed(NOTE, 'windows-1252'));
});

test('bytes with a zero are UTF-16 only if that is declared', () => {
  assert.deepEqual(decodeText(wide(NOTE), { declared: 'utf-16' }), certain(NOTE, 'utf-16le'));
  assert.deepEqual(decodeText(wide(NOTE).swap16(), { declared: 'utf-16be' }), certain(NOTE, 'utf-16be'));
  for (const declared of [undefined, 'utf-8', 'windows-1252'])
    for (const bytes of [wide('Lamp, 3'), Buffer.from(`${'a'.repeat(10_000)}\0`)])
      assert.equal(decodeText(bytes, { declared }), undefined);
});

test('a code page is guessed by language', () => {
  for (const [language, bytes, value, charset] of [
    ['de-CH', ANSI, NOTE, 'windows-1252'],
    ['ru', hex('caebfef7'), 'Ключ', 'windows-1251'],
    ['pl', hex('a3f3649f'), 'Łódź', 'windows-1250'],
    ['ja', hex('955c8740'), '表①', 'shift_jis'],
    // Windows extends EUC-KR by syllables such as the first one.
    ['ko', hex('8c63b9e6'), '똠방', 'euc-kr'],
    ['zh-Hant-TW', hex('c65fb0cd'), '鑰匙', 'big5'],
    ['ja', ANSI, NOTE, 'windows-1252'],
  ] as const)
    assert.deepEqual(decodeText(bytes, { language }), guessed(value, charset));
});

test('one bad byte makes UTF-8 a guessed code page', () => {
  const damaged = Buffer.concat([Buffer.from('Zürich, Köln '), hex('e9')]);
  assert.deepEqual(decodeText(damaged, { language: 'de' }), guessed('ZÃ¼rich, KÃ¶ln é', 'windows-1252'));
});

test('the start of a text may end inside a character', () => {
  const isPartial = true;
  assert.deepEqual(decodeText(Buffer.from('ü€').subarray(0, -1), { isPartial }), certain('ü', 'utf-8'));
  assert.deepEqual(decodeText(wide('\uFEFFü🔌').subarray(0, -1), { isPartial }), certain('ü', 'utf-16le'));
  assert.deepEqual(decodeText(hex('955c95'), { isPartial, language: 'ja' }), guessed('表', 'shift_jis'));
});

test('a text is encoded only if it decodes back unchanged', () => {
  assert.deepEqual(Buffer.from(encodeText(NOTE, 'windows-1252', false) ?? []), ANSI);
  assert.deepEqual(Buffer.from(encodeText(NOTE, 'utf-16be', true) ?? []), wide(`\uFEFF${NOTE}`).swap16());
  assert.equal(encodeText('Łódź?', 'windows-1252', false), undefined, 'the code page lacks a letter');
  assert.equal(encodeText('Ã¼', 'windows-1252', false), undefined, 'the bytes would be read as UTF-8');
});
