import assert from 'node:assert/strict';
import { test } from 'node:test';
import { declaredFields } from '../../../../../main/shared/fields/column-types.ts';
import { replacement } from '../../../../../main/shared/merge/changes.ts';
import { interleave } from '../../../../../renderer/content/text/interleave.ts';
import { mergeEditorText } from '../../../../../renderer/content/text/merge-text.ts';
import { bodyIn, bodyOffset, bodySplices, sourceOffset } from '../../../../../renderer/content/text/record-body.ts';
import { edited, opened, received, undoEditStep } from '../../../../../renderer/content/text/undo-history.ts';
import { typedSplices } from '../../../../../renderer/content/text/unsaved.ts';

const format = {
  contentType: 'application/json',
  declared: declaredFields([{ field: 'text', label: 'Text', kind: 'text', role: 'body' }]),
};
const record = (text: string, stock = 10): string => JSON.stringify({ stock, text });

test('offsets map across escapes', () => {
  const body = bodyIn(String.raw`{"text":"a\n\u00e4\"b"}`, 'text')!;
  const offsets = [9, 10, 12, 18, 20, 21];
  assert.deepEqual(
    offsets.map((_, at) => sourceOffset(body, at)),
    offsets,
  );
  assert.deepEqual(
    [0, ...offsets, 23].map((at) => bodyOffset(body, at)),
    [0, 0, 1, 2, 3, 4, 5, 5],
  );
});

test('a field that holds something else is no body', () => {
  for (const source of ['{"text":4}', '{"text":["a"]}', '{"text":"a","text":"b"}', '[]', '{'])
    assert.equal(bodyIn(source, 'text'), undefined);
  for (const source of ['{}', '{"text":null}']) assert.equal(bodyIn(source, 'text')?.text, '');
});

test('edits of the JSON become edits of the body', () => {
  const edits = (before: string, after: string) => bodySplices(before, 'text', typedSplices(before, after));
  assert.deepEqual(edits(record('a\nb'), record('a"\nb')), [{ from: 1, to: 1, insert: '"', cursor: null }]);
  assert.deepEqual(edits('{"stock":10}', record('a\n')), [{ from: 0, to: 0, insert: 'a\n', cursor: null }]);
  assert.deepEqual(edits(record('a'), record('a', 9)), []);
});

test('live typing in one line of a body is interleaved', () => {
  const sides = { ...format, common: record('oil'), mine: record('"new" oil'), theirs: record('oil\\gas', 9) };
  assert.equal(mergeEditorText(sides), undefined);
  assert.equal(interleave(sides)?.text, record('"new" oil\\gas', 9));
});

test('a merged body does not hide a number that both changed', () => {
  assert.equal(
    mergeEditorText({ ...format, common: record('b\n'), mine: record('a\nb\n', 9), theirs: record('b\nc\n', 9) }),
    undefined,
  );
});

test('undo in a body keeps the lines of others', () => {
  const common = record('a\nb\n');
  const theirs = record('a\nb\nc\n');
  const typed = edited(opened(record('b\n')), replacement(record('b\n'), common), 'body', false);
  assert.equal(undoEditStep(received(typed, { ...format, common, theirs }, theirs))?.edits.text, record('b\nc\n'));
});
