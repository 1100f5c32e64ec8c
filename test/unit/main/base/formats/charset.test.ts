import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readText } from '../../../../../main/base/formats/charset.ts';

const ANSI = Buffer.from('Café in Zürich', 'latin1');
const WIDE = Buffer.from('Lamp, 3', 'utf16le');

test('a byte order mark makes a value text, whatever its type', () => {
  assert.equal(readText(Buffer.from('\uFEFFLamp', 'utf16le'), 'image/png')?.value, 'Lamp');
});

test('the content type declares the charset', () => {
  assert.deepEqual(readText(Buffer.from('caebfef7', 'hex'), 'text/plain; charset="windows-1251"'), {
    value: 'Ключ',
    charset: 'windows-1251',
    isGuess: false,
  });
  assert.equal(readText(WIDE, 'text/plain; charset=UTF-16')?.value, 'Lamp, 3');
  assert.equal(readText(WIDE, 'text/plain'), undefined);
});

test('pictures, archives and random bytes are not text', () => {
  const png = Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex');
  for (const type of ['image/png', 'application/octet-stream', 'text/plain', ''])
    assert.equal(readText(png, type), undefined, type);
  assert.equal(readText(ANSI, 'image/x-odd'), undefined);
  assert.equal(readText(Buffer.from('e0f1a7b6d7f7a9ae', 'hex'), 'application/octet-stream'), undefined);
  assert.equal(readText(Buffer.from('\uFEFFL\0a\0', 'utf16le'), 'text/plain'), undefined, 'UTF-32');
});

test('a text file stays text if the guessed code page lacks one of its bytes', () => {
  // "garçon" as Excel for Mac saves it.
  const mac = Buffer.from('gar\x8don', 'latin1');
  assert.equal(readText(mac, 'text/csv', { language: 'fr' })?.isGuess, true);
  assert.equal(readText(mac, 'text/csv; charset=macintosh')?.value, 'garçon');
  assert.equal(readText(mac, 'application/octet-stream', { language: 'fr' }), undefined);
});
