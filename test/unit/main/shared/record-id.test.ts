import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { isRecordId, parseRecordId, RANDOM_LETTERS, spellRecordId } from '../../../../main/shared/record-id.ts';

const IDS = Array.from({ length: 50 }, () => spellRecordId(randomBytes(RANDOM_LETTERS)));
/** The letter rows of each layout, key by key. */
const QWERTY = 'qwertyuiop asdfghjkl; zxcvbnm';
const OTHERS = ['qwertzuiop asdfghjklö yxcvbnm', 'azertyuiop qsdfghjklm wxcvbn,', 'qwertyuıop asdfghjklş zxcvbnm'];

test('the spelling of ids never changes', () => {
  assert.equal(spellRecordId(Uint8Array.from({ length: RANDOM_LETTERS }, (_, at) => at + 3)), 'FGHJKLNPRSTVXBTT');
});

test('an id survives another keyboard layout, Caps Lock, and being typed in groups', () => {
  for (const id of IDS) {
    for (const layout of OTHERS)
      assert.equal(parseRecordId(id.toLowerCase().replaceAll(/./g, (key) => layout.charAt(QWERTY.indexOf(key)))), id);
    assert.equal(parseRecordId(` ${id.replaceAll(/.{4}(?=.)/g, '$&-')}\n`), id);
  }
});

test('words and mistyped ids are not ids', () => {
  for (const text of ['', 'Schraubendreher1', 'responsibilities', 'B'.repeat(16), 'X'.repeat(16)])
    assert.equal(isRecordId(text), false, text);
  for (const id of IDS)
    for (let at = 0; at < id.length; at += 1) {
      const swapped = id.slice(0, at) + id.charAt(at + 1) + id.charAt(at) + id.slice(at + 2);
      const changed = 'BCDFGHJKLNPRSTVX'.split('').map((letter) => id.slice(0, at) + letter + id.slice(at + 1));
      for (const typed of [swapped, ...changed, id.slice(0, at)]) assert.equal(isRecordId(typed), typed === id);
    }
});
