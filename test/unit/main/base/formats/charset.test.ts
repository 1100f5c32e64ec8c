import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readText } from '../../../../../main/base/formats/charset.ts';

const NOTE = 'Café in Zürich, 3 €\r\nöffnen um 9\r\n';
const ANSI = Buffer.from('436166e920696e205afc726963682c203320800d0af666666e656e20756d20390d0a', 'hex');
const wide = (text: string, isBig = false): Buffer =>
  isBig ? Buffer.from(text, 'utf16le').swap16() : Buffer.from(text, 'utf16le');

test('a byte order mark determines the charset', () => {
  const saved = [
    [Buffer.from(`\ufeff${NOTE}`), 'utf-8'],
    [wide(`\ufeff${NOTE}`), 'utf-16le'],
    [wide(`\ufeff${NOTE}`, true), 'utf-16be'],
  ] as const;
  for (const [bytes, charset] of saved)
    assert.deepEqual(readText(bytes, 'application/octet-stream'), { value: NOTE, charset, isGuess: false });
});

test('the declared charset applies if the bytes are valid in it', () => {
  const russian = Buffer.from([0xca, 0xeb, 0xfe, 0xf7]);
  assert.deepEqual(readText(russian, 'text/plain; charset="windows-1251"', 'de'), {
    value: 'Ключ',
    charset: 'windows-1251',
    isGuess: false,
  });
  assert.deepEqual(readText(Buffer.from(NOTE), 'text/plain; charset=iso-8859-1', 'de'), {
    value: NOTE,
    charset: 'utf-8',
    isGuess: false,
  });
  assert.equal(readText(ANSI, 'text/plain; charset=klingon', 'de')?.value, NOTE);
});

test('a code page is guessed by language, and reported', () => {
  assert.deepEqual(readText(ANSI, 'text/plain', 'de-CH'), { value: NOTE, charset: 'windows-1252', isGuess: true });
  assert.deepEqual(readText(Buffer.from([0xca, 0xeb, 0xfe, 0xf7]), 'text/plain', 'ru'), {
    value: 'Ключ',
    charset: 'windows-1251',
    isGuess: true,
  });
  assert.deepEqual(readText(Buffer.from([0xc6, 0x5f, 0xb0, 0xcd]), 'text/plain', 'zh-Hant-TW')?.charset, 'big5');
  assert.equal(
    readText(ANSI, 'text/plain', 'ja')?.value,
    NOTE,
    "bytes that are invalid in the language's code page must fall back",
  );
  assert.deepEqual(readText(wide('Lamp, 3'), 'text/plain'), { value: 'Lamp, 3', charset: 'utf-16le', isGuess: true });
});

test('pictures, archives and random bytes are not text', () => {
  const png = Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex');
  for (const type of ['image/png', 'application/octet-stream', 'text/plain', ''])
    assert.equal(readText(png, type), undefined, type);
  assert.equal(readText(ANSI, 'image/x-odd'), undefined);
  assert.equal(readText(Buffer.from('e0f1a7b6d7f7a9ae', 'hex'), 'application/octet-stream'), undefined);
  assert.equal(readText(Buffer.from([0xff, 0xfe, 0x3c]), 'text/plain'), undefined);
});

test('damaged UTF-8 is not mistaken for another encoding', () => {
  const damaged = Buffer.concat([Buffer.from(NOTE), Buffer.from([0xe9, 0x0a])]);
  assert.deepEqual(readText(damaged, 'text/plain', 'de'), {
    value: `${NOTE}\ufffd\n`,
    charset: 'utf-8',
    isGuess: true,
  });
  assert.equal(readText(Buffer.from('{"a":"caf\xe9"}', 'latin1'), 'application/json', 'de')?.value, '{"a":"café"}');
});
