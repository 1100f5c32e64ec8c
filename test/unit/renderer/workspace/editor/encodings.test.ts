/** How the window shows, compares and merges texts in legacy encodings. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseSource, lineAndColumn } from '../../../../../main/shared/merge/json-source.ts';
import { compareWithCurrent } from '../../../../../renderer/workspace/history/compare.ts';
import { mergeInput } from '../../../../../renderer/workspace/conflicts/model/siblings.ts';
import { jsonErrorOf } from '../../../../../main/shared/content-type.ts';
import { asText, declaredAs } from '../../../../../renderer/client/sibling.ts';
import { charsetChoices } from '../../../../../renderer/client/charsets.ts';
import { reading, sibling } from '../conflicts/support.ts';

const cafe = sibling('a:1', 'Q2Fm6Q==', {
  encoding: 'base64',
  contentType: 'text/plain; charset=windows-1252',
  text: { value: 'Café', charset: 'windows-1252', isGuess: false },
});
const bytes = sibling('b:1', '/wEC', { encoding: 'base64', contentType: 'application/octet-stream' });

test('a legacy encoding is decoded, and saved as UTF-8', () => {
  const { value, encoding, contentType } = asText(cafe);
  assert.deepEqual([value, encoding, contentType], ['Café', 'utf8', 'text/plain']);
  assert.deepEqual(asText(bytes), bytes);
  const types = ['text/plain; charset=utf-8', 'text/plain;charset="windows-1252"; format=flowed'].map(
    (type) => asText(sibling('a:1', 'a', { contentType: type })).contentType,
  );
  assert.deepEqual(types, ['text/plain; charset=utf-8', 'text/plain; format=flowed']);
});

test('texts in two encodings merge and compare as texts', () => {
  const plain = sibling('b:1', 'Café');
  const input = mergeInput(reading([cafe, plain]));
  assert.deepEqual([input.kind, input.columns.map(({ value }) => value)], ['text', ['Café']]);
  assert.deepEqual(compareWithCurrent(cafe, plain).difference, { kind: 'same' });
  const beside = mergeInput(reading([cafe, bytes]));
  assert.deepEqual([beside.kind, beside.columns.map(({ value }) => value)], ['binary', ['Q2Fm6Q==', '/wEC']]);
});

test('each charset choice previews its decoded text', () => {
  const privet = Uint8Array.of(0x61, 0x0a, 0x31, 0x20, 0xcf, 0xf0, 0xe8, 0xe2, 0xe5, 0xf2, 0x0a, 0xff);
  const choices = new Map(charsetChoices(privet).map(({ charset, sample }) => [charset, sample]));
  assert.deepEqual(
    [choices.get('windows-1251'), choices.get('windows-1252'), choices.get('koi8-r')],
    ['1 Привет', '1 Ïðèâåò', '1 оПХБЕР'],
  );
  const encoder = new TextEncoder();
  for (const known of [
    encoder.encode('Привет'),
    encoder.encode('plain'),
    Uint8Array.of(0xff, 0xfe, 0x61, 0),
    Uint8Array.of(0x50, 0x4b, 3, 4, 20, 0, 0xff),
  ])
    assert.deepEqual(charsetChoices(known), []);
  assert.deepEqual(declaredAs(cafe, 'windows-1250'), {
    value: 'Q2Fm6Q==',
    encoding: 'base64',
    contentType: 'text/plain; charset=windows-1250',
  });
});

test('a byte order mark before JSON is skipped and preserved', () => {
  const text = '\ufeff{"a": 1,\n b}';
  const parsed = parseSource(text);
  assert.ok('fault' in parsed);
  assert.deepEqual(lineAndColumn(text, parsed.fault.at), { line: 2, column: 2 });
  assert.match(jsonErrorOf(text) ?? '', /^Line 2, column 2/);
  const whole = parseSource('\ufeff{"a": 1}');
  assert.deepEqual('root' in whole && [whole.root.from, whole.root.to], [1, 9]);
  assert.equal(jsonErrorOf('\ufeff{"a": 1}'), null);
  assert.deepEqual(lineAndColumn('\ufeff{x', 2), { line: 1, column: 2 });
});
