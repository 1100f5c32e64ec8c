/** Properties of undo: whatever others write meanwhile, it reverts only the user's own typing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import {
  apply,
  changesFromSplices,
  transform,
  invert,
  compose,
  replacement,
  type Changes,
} from '../../main/shared/merge/changes.ts';
import { changesBetween } from '../../main/shared/merge/difference.ts';
import { mergeEditorText } from '../../renderer/content/text/merge-text.ts';
import { toStoredTextChanges, toEditorLineEndings } from '../../renderer/content/text/line-endings.ts';
import {
  edited,
  withSavePoint,
  opened,
  received,
  redone,
  undoEditStep,
  type UndoHistory,
} from '../../renderer/content/text/undo-history.ts';

const SEED = { seed: 20_261_219 };
const text = fc.string({ unit: fc.constantFrom('a', 'b', ' ', '\n', '\r\n', '😀', '😁'), maxLength: 12 });
const place = fc.nat({ max: 40 });

/** Replaces a range of any text; positions wrap around the text's length. */
const splice = fc.record({
  at: place,
  length: fc.nat({ max: 4 }),
  insert: fc.string({ unit: fc.constantFrom('x', 'y', '\n'), maxLength: 3 }),
});
type AnySplice = typeof splice extends fc.Arbitrary<infer T> ? T : never;

function changing(source: string, { at, length, insert }: AnySplice): Changes {
  const from = at % (source.length + 1);
  return changesFromSplices(source, [{ from, to: Math.min(source.length, from + length), insert }]);
}

test('concurrent changes converge when rebased onto each other', async () => {
  await fc.assert(
    fc.property(text, text, text, (base, one, other) => {
      const [a, b] = [changesBetween(base, one), replacement(base, other)];
      const [overB, overA] = transform(a, b);
      assert.equal(apply(other, overB), apply(one, overA));
      assert.deepEqual([apply(base, a), apply(one, invert(a))], [one, base]);
      const on = changesBetween(one, other);
      assert.equal(apply(base, compose(a, on)), other);
      assert.equal(apply(other, invert(compose(a, on))), base);
    }),
    { ...SEED, numRuns: 3_000 },
  );
});

type Event =
  | { readonly is: 'type'; readonly what: AnySplice; readonly goesOn: boolean }
  | { readonly is: 'undo' }
  | { readonly is: 'redo' }
  | { readonly is: 'theirs'; readonly what: AnySplice };
const event: fc.Arbitrary<Event> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ is: fc.constant('type' as const), what: splice, goesOn: fc.boolean() }) },
  { weight: 2, arbitrary: fc.constantFrom<Event>({ is: 'undo' }, { is: 'redo' }) },
  { weight: 2, arbitrary: fc.record({ is: fc.constant('theirs' as const), what: splice }) },
);

function turnedAll(
  edits: UndoHistory,
  turn: typeof undoEditStep,
): { readonly edits: UndoHistory; readonly steps: number } {
  let steps = 0;
  for (let turned = turn(edits); turned !== undefined; turned = turn(edits)) [edits, steps] = [turned.edits, steps + 1];
  return { edits, steps };
}

// @tier ci
test('undo stops at the latest remote text', async () => {
  await fc.assert(
    fc.property(text, fc.array(event, { maxLength: 25 }), (first, events) => {
      let [edits, outside] = [opened(first), first];
      for (const one of events) {
        if (one.is === 'type') edits = edited(edits, changing(edits.text, one.what), 'text', one.goesOn);
        else if (one.is === 'undo') edits = undoEditStep(edits)?.edits ?? edits;
        else if (one.is === 'redo') edits = redone(edits)?.edits ?? edits;
        else {
          const news = {
            common: outside,
            theirs: apply(outside, changing(outside, one.what)),
            contentType: 'text/plain',
          };
          const joined = mergeEditorText({ ...news, mine: edits.text });
          if (joined === undefined) continue;
          edits = received(edits, news, joined);
          outside = news.theirs;
        }
      }
      const back = turnedAll(edits, undoEditStep);
      assert.equal(back.edits.text, outside);
      let again = back.edits;
      for (let step = 0; step < back.steps; step += 1)
        again = redone(again)?.edits ?? assert.fail('an undo step is missing');
      assert.equal(again.text, edits.text);
    }),
    { ...SEED, numRuns: 3_000 },
  );
});

// @tier ci
test('remote text is shown, and undo does not remove it', async () => {
  const line = fc.nat({ max: 9 });
  const step = fc.oneof(
    fc.record({ is: fc.constant('type' as const), line }),
    fc.record({ is: fc.constant('undo' as const), line }),
    fc.record({ is: fc.constant('save' as const), line }),
    fc.record({ is: fc.constant('theirs' as const), line }),
  );
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 25 }), (steps) => {
      let [edits, common, count] = [opened('A\nB\nC\n'), 'A\nB\nC\n', 0];
      const withLine = (source: string, at: number, added: string): string =>
        source
          .split('\n')
          .toSpliced(at % source.split('\n').length, 0, added)
          .join('\n');
      for (const { is, line: at } of steps) {
        count += 1;
        if (is === 'type')
          edits = edited(edits, replacement(edits.text, withLine(edits.text, at, `own ${count}`)), 'text', false);
        else if (is === 'undo') edits = undoEditStep(edits)?.edits ?? edits;
        else if (is === 'save') [edits, common] = [withSavePoint(edits), edits.text];
        else {
          const isSaved = edits.text === common;
          const news = { common, theirs: withLine(common, at, `THEIRS ${count}`), contentType: 'text/markdown' };
          const joined = mergeEditorText({ ...news, mine: edits.text }) ?? assert.fail('two inserted lines conflict');
          edits = received(edits, news, joined);
          common = news.theirs;
          if (isSaved) assert.equal(edits.text, common);
        }
      }
      const back = turnedAll(edits, undoEditStep).edits.text;
      assert.doesNotMatch(back, /own/);
      const others = common.split('\n').filter((one) => /^[A-Z]/.test(one));
      assert.deepEqual(
        back.split('\n').filter((one) => one !== ''),
        others,
      );
    }),
    { ...SEED, numRuns: 2_000 },
  );
});

// @tier ci
test('undo and redo produce only values that were actually written', async () => {
  type Fields = Readonly<Record<string, string>>;
  const step = fc.record({
    is: fc.constantFrom('type', 'type', 'undo', 'redo', 'save', 'theirs'),
    field: fc.constantFrom('a', 'b', 'c'),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 25 }), (steps) => {
      const textOf = (fields: Fields): string => JSON.stringify(fields, null, 1);
      const fieldsOf = (source: string): Fields => JSON.parse(source) as Fields;
      let [edits, common, count] = [opened(textOf({ a: '100', b: '100', c: '100' })), '', 100];
      common = edits.text;
      /** The last remote value of each field, until it is overwritten locally. */
      const others = new Map<string, string>();
      const written = new Set(['100']);
      for (const { is, field } of steps) {
        count += 1;
        const value = `${count}`;
        if (is === 'type') {
          edits = edited(
            edits,
            replacement(edits.text, textOf({ ...fieldsOf(edits.text), [field]: value })),
            field,
            false,
          );
          others.delete(field);
        } else if (is === 'save') [edits, common] = [withSavePoint(edits), edits.text];
        else if (is === 'theirs') {
          const news = {
            common,
            theirs: textOf({ ...fieldsOf(common), [field]: value }),
            contentType: 'application/json',
          };
          const joined = mergeEditorText({ ...news, mine: edits.text });
          if (joined === undefined) continue;
          edits = received(edits, news, joined);
          common = news.theirs;
          others.set(field, value);
        } else {
          // The user presses the key again after each refusal.
          const [turn, ahead] = is === 'undo' ? [undoEditStep, edits.past] : [redone, edits.future];
          const before = edits;
          edits = ahead.map(({ id }) => turn(before, id)).findLast(Boolean)?.edits ?? edits;
        }
        if (is === 'type' || is === 'theirs') written.add(value);
        const now = fieldsOf(edits.text);
        for (const one of Object.values(now)) assert.ok(written.has(one), `${one} was never written`);
        for (const [of, last] of others) assert.equal(now[of], last, 'the latest remote value must be preserved');
      }
    }),
    { ...SEED, numRuns: 2_000 },
  );
});

test('typing leaves all other line ends alone', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom('a', '\n', '\r\n', '\r', '😀'), maxLength: 12 }),
      place,
      fc.nat({ max: 3 }),
      fc.constantFrom('', 'x', 'x\ny'),
      (kept, at, length, insert) => {
        const shown = toEditorLineEndings(kept);
        const from = at % (shown.length + 1);
        const to = Math.min(shown.length, from + length);
        const changes = toStoredTextChanges(kept, [{ from, to, insert }]);
        const after = apply(kept, changes);
        assert.equal(toEditorLineEndings(after), shown.slice(0, from) + insert + shown.slice(to));
        if (/\r(?!\n)/.test(kept)) return;
        const breaks = (source: string): readonly string[] => source.match(/\r\n?|\n/g) ?? [];
        const untouched = (source: string, end: number): number => breaks(source.slice(0, end)).length;
        assert.deepEqual(breaks(after).slice(0, untouched(shown, from)), breaks(kept).slice(0, untouched(shown, from)));
        const behind = breaks(shown.slice(to)).length;
        assert.deepEqual(
          behind === 0 ? [] : breaks(after).slice(-behind),
          behind === 0 ? [] : breaks(kept).slice(-behind),
        );
      },
    ),
    { ...SEED, numRuns: 3_000 },
  );
});
