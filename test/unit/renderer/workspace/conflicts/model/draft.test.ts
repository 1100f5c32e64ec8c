import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  readDraft,
  restoreMergeDraft,
  writeDraft,
} from '../../../../../../renderer/workspace/conflicts/model/draft.ts';
import { fingerprint } from '../../../../../../renderer/client/fingerprint.ts';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { reduce, UNTOUCHED } from '../../../../../../renderer/workspace/conflicts/model/resolution.ts';
import { counts, jsonReading, textReading } from '../support.ts';

const model = mergeModel(
  jsonReading({ a: 1, b: 1 }, [
    { a: 2, b: 2 },
    { a: 3, b: 3 },
  ]),
  counts('b'),
);
const [A = '', B = ''] = model.decisions.map(({ id }) => id);
const one = reduce(UNTOUCHED, { type: 'choose', id: A, choice: { take: 'edit', text: 'é' } });
const two = reduce(one, { type: 'choose', id: B, choice: { take: 'sum' } });

test('a draft survives a round trip, including its undo history', () => {
  const draft = readDraft(writeDraft('c0', model, two)) ?? assert.fail();
  assert.deepEqual(restoreMergeDraft(draft, 'c0', model), { resolution: { ...two, typing: null }, lost: 0 });
});

test('choices for unchanged decisions survive a change of versions', () => {
  const draft = readDraft(writeDraft('c0', model, two)) ?? assert.fail();
  const later = mergeModel(
    jsonReading({ a: 1, b: 1 }, [
      { a: 2, b: 2 },
      { a: 3, b: 3 },
      { a: 9, b: 1 },
    ]),
    counts('b'),
  );
  const typed = { [A]: { ...two.choices[A], review: true } };
  assert.deepEqual(restoreMergeDraft(draft, 'c1', later), {
    resolution: { ...UNTOUCHED, choices: { ...two.choices, ...typed }, past: [{}, typed] },
    lost: 0,
  });
  const again = mergeModel(
    jsonReading({ a: 1, b: 1 }, [
      { a: 2, b: 2 },
      { a: 3, b: 3 },
      { a: 1, b: 3, c: 1 },
    ]),
    counts('b'),
  );
  assert.deepEqual(
    restoreMergeDraft(draft, 'c1', again).resolution.choices,
    { [A]: two.choices[A] },
    'a choice must be dropped if its sum has changed',
  );
  const same = mergeModel(
    jsonReading({ a: 1, b: 1 }, [
      { a: 2, b: 2 },
      { a: 3, b: 9 },
    ]),
    counts('b'),
  );
  assert.deepEqual(restoreMergeDraft(draft, 'c1', same), {
    resolution: { ...UNTOUCHED, choices: { [A]: two.choices[A] }, past: [{}] },
    lost: 1,
  });
});

test('a choice stays with its decision when the base becomes available', () => {
  const base = 'Our office\nAlarm: 1\nopen at 8\nDoor: 2\nclose at 6\n';
  const sides = [`Hello all\n\n${base.replace('1', 'A').replace('2', 'A')}`, base.replace('1', 'B').replace('2', 'B')];
  const [first, later] = [mergeModel(textReading(undefined, sides)), mergeModel(textReading(base, sides))];
  const idOf = (asked: typeof first, word: string): string =>
    asked.decisions.find(({ cells }) => JSON.stringify(cells).includes(word))?.id ?? assert.fail();
  assert.equal(idOf(first, 'Alarm'), idOf(later, 'Door'), 'the two decisions must share an id for this test');
  const answered = reduce(UNTOUCHED, {
    type: 'choose',
    id: idOf(first, 'Alarm'),
    choice: { take: 'edit', text: 'Alarm: 7\n' },
  });
  const restored = (resolution: typeof answered) =>
    restoreMergeDraft(readDraft(writeDraft('c0', first, resolution)) ?? assert.fail(), 'c0', later);
  const { choices, unplaced } = restored(answered).resolution;
  assert.deepEqual([choices, unplaced.map(({ text }) => text)], [{}, ['Alarm: 7\n']]);
  assert.deepEqual(restored(reduce(answered, { type: 'undo' })), { resolution: UNTOUCHED, lost: 0 });
  assert.deepEqual(
    restored(reduce(answered, { type: 'reset', ids: [idOf(first, 'Alarm')] })),
    { resolution: UNTOUCHED, lost: 0 },
    'the dropped choice must not be in the undo history',
  );
});

test('a draft of release 0.6 is restored', () => {
  const stored = readFileSync(new URL('../../../../../fixtures/merge-draft-fcc70895.json', import.meta.url), 'utf8');
  const same = mergeModel(jsonReading({ a: 1, b: 1 }, [{ a: 2, b: 2 }, { a: 3, b: 3 }, undefined]));
  const choices = {
    existence: { take: 'sibling', dot: 'cy:1' },
    [A]: { take: 'edit', text: '7' },
    [B]: { take: 'edit', text: '' },
  };
  assert.deepEqual(restoreMergeDraft(readDraft(stored) ?? assert.fail(), 'c0', same), {
    resolution: { ...UNTOUCHED, choices, past: [{}] },
    lost: 0,
  });
});

test('a draft of release 0.7 answers no question that has become narrower', () => {
  const stored = readFileSync(new URL('../../../../../fixtures/merge-draft-0.7.json', import.meta.url), 'utf8');
  const note = mergeModel(
    textReading('- [ ] a\n- b\n=\n- [ ] c\n- d\n=\n- e\n', [
      '- [x] a\n- B\n=\n- [x] c\n- D\n=\n- E\n',
      '- [ ] a\n- X\n=\n- [ ] c\n- Y\n=\n- Z\n',
    ]),
  );
  const { resolution, lost } = restoreMergeDraft(readDraft(stored) ?? assert.fail(), 'c0', note);
  assert.deepEqual(resolution.choices, { 'text[6,7]': { take: 'sibling', dot: 'bo:1' } });
  assert.deepEqual([lost, resolution.unplaced.map(({ text }) => text)], [1, ['typed\n']]);
});

test('invalid stored text is not accepted as a draft', () => {
  const good = JSON.parse(writeDraft('c0', model, two)) as Record<string, unknown>;
  const bad = [
    '',
    '{}',
    '[]',
    'null',
    JSON.stringify({ ...good, more: 1 }),
    JSON.stringify({ ...good, choices: [['a', { take: 'evil' }]] }),
    JSON.stringify({ ...good, past: {} }),
  ];
  for (const text of bad) assert.equal(readDraft(text), undefined, text);
});

test('similar texts have different fingerprints', () => {
  const texts = Array.from({ length: 5_000 }, (_, index) => `{"a":${index}}`);
  assert.equal(new Set(texts.map(fingerprint)).size, texts.length);
  assert.match(fingerprint(''), /^[0-9a-f]{16}$/);
});
