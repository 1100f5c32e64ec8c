/** Tests which CSV and JSON files are chosen whole, and the reason that the window gives. */
import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import { test } from 'node:test';
import { readText } from '../../../../../main/base/formats/charset.ts';
import { mergeModel } from '../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { wholeVersion } from '../../../../../renderer/workspace/conflicts/model/questions.ts';
import { wholeReasonOf } from '../../../../../renderer/workspace/conflicts/tabular/whole-reason.ts';
import { reading, sibling } from './support.ts';

const utf8 = (text: string) => Buffer.from(text);
const ansi = (text: string) => Buffer.from(text, 'latin1');
const joined = (...parts: Buffer[]) => Buffer.concat(parts);

function stored(bytes: Buffer) {
  const encoding = isUtf8(bytes) ? 'utf8' : 'base64';
  return { value: bytes.toString(encoding), encoding, contentType: 'text/csv' } as const;
}

function modelOf(base: Buffer, ...versions: Buffer[]) {
  const [root, ...siblings] = [base, ...versions].map((bytes, at) => {
    const text = isUtf8(bytes) ? undefined : readText(bytes, 'text/csv', { language: 'en' });
    return sibling(`d${at}:1`, '', { ...stored(bytes), ...(text && { text }) });
  });
  return mergeModel(reading(siblings, root));
}

const ONE = 'name,n\nMüller,1\nKing,2\n';
const MANY = `${ONE}Søren,3\nZoë,4\n`;
const PLAIN = 'name,n\nKing,2\n';
const PEREZ = 'Pérez,9\n';

for (const [name, base, version] of [
  ['adds Windows-1252 to one UTF-8 letter', utf8(ONE), joined(utf8(ONE), ansi(PEREZ))],
  ['adds Windows-1252 to many UTF-8 letters', utf8(MANY), joined(utf8(MANY), ansi(PEREZ))],
  ['adds Windows-1252 after a byte order mark', utf8(`\uFEFF${ONE}`), joined(utf8(`\uFEFF${ONE}`), ansi(PEREZ))],
  ['adds Windows-1252 to a Cyrillic letter', utf8(`${PLAIN}Ж,1\n`), joined(utf8(`${PLAIN}Ж,1\n`), ansi(PEREZ))],
  ['adds UTF-8 to Windows-1252', ansi(ONE), joined(ansi(ONE), utf8(PEREZ))],
  ['adds both encodings to ASCII', utf8(PLAIN), joined(utf8(`${PLAIN}Müller,1\n`), ansi(PEREZ))],
  ['was opened as Windows-1252 and saved as UTF-8', utf8(ONE), utf8(utf8(ONE).toString('latin1') + PEREZ)],
  ['was opened as UTF-8 and lost its letters', ansi(ONE), utf8(ansi(ONE).toString() + PEREZ)],
] as const)
  test(`a CSV file is chosen whole if a version ${name}`, () => {
    const versions = [version, ansi(base.toString('latin1').replace('King,2', 'King,5'))];
    const model = modelOf(base, ...versions);
    assert.equal(wholeReasonOf(model), 'encodings');
    assert.equal(computeMergeOutcome(model, {}).ready, false);
    for (const [column, bytes] of versions.entries()) {
      const outcome = computeMergeOutcome(model, wholeVersion(model, column));
      assert.deepEqual(outcome.ready && outcome.plan, { do: 'put', ...stored(bytes) });
    }
  });

for (const [name, base, version] of [
  ['is converted to Windows-1252', ONE, ansi(ONE + PEREZ)],
  ['repairs a garbled name', ONE.replace('ü', 'Ã¼'), utf8(ONE + PEREZ)],
] as const)
  test(`the names stay right if a version ${name}`, () => {
    const outcome = computeMergeOutcome(modelOf(utf8(base), version, utf8(base.replace('King,2', 'King,5'))), {});
    const merged = utf8(ONE.replace('King,2', 'King,5') + PEREZ);
    assert.deepEqual(outcome.ready && outcome.plan, { do: 'put', ...stored(merged) });
  });

test('the size is the reason if any version of a CSV or JSON file is over the limit', () => {
  const reasonFor = (contentType: string, large: readonly number[]) => {
    const [base, ...siblings] = [0, 1, 2].map((at) =>
      large.includes(at)
        ? sibling(`d${at}:1`, `AAA${at}`, { encoding: 'base64', file: { size: 2_000_000, contentType } })
        : sibling(`d${at}:1`, `[${at}]`, { contentType }),
    );
    return wholeReasonOf(mergeModel(reading(siblings, base)));
  };
  for (const type of ['text/csv', 'text/tab-separated-values', 'application/json']) {
    for (const large of [[0, 1, 2], [0], [2]]) assert.equal(reasonFor(type, large), 'size');
    assert.equal(reasonFor(type, []), undefined);
  }
  assert.equal(reasonFor('image/png', [0, 1, 2]), undefined);
});
