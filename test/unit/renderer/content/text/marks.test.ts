/** Checks what each window shows against an oracle that interleaves all unsaved typing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { TypedSplice, TypingWindow } from '../../../../../main/contract/index.ts';
import { previewTable } from '../../../../../renderer/content/notes/table-preview.ts';
import { parseMarkdownTable } from '../../../../../renderer/content/text/table-text.ts';
import type { DrawnMark } from '../../../../../renderer/content/notes/remote-marks.ts';
import { computeTypingMarks, type Mark } from '../../../../../renderer/content/text/marks.ts';
import { NUMBER, WORD } from '../../../../../renderer/content/text/tokens.ts';
import {
  NOTHING_TYPED,
  typedSplices,
  unsavedOf,
  withSaved,
  type SavedText,
  type Typist,
} from '../../../../../renderer/content/text/unsaved.ts';

const SEED = { seed: 20_261_221 };

/**
 * The oracle: at each offset, the distinct insertions into the line, then new lines, then new paragraphs, and then the
 * original character unless a window deleted it.
 */
function woven(saved: string, sides: readonly (readonly TypedSplice[])[]): string {
  let text = '';
  for (let at = 0; at <= saved.length; at += 1) {
    const here = sides.flat().filter(({ from, insert }) => from === at && insert !== '');
    const isBlank = (saved[at - 1] ?? '\n') === '\n' && (saved[at] ?? '\n') === '\n';
    const inserts = here
      .filter(
        (one) => isBlank || one.insert.includes('\n') || one === here.find((other) => isDeepStrictEqual(one, other)),
      )
      .map(({ insert }) => insert);
    const lines = inserts.filter((insert) => insert.startsWith('\n'));
    text += inserts.filter((insert) => !insert.startsWith('\n')).join(isBlank ? '\n' : '');
    text += lines.sort((a, b) => Number(a.includes('\n\n')) - Number(b.includes('\n\n'))).join('');
    if (!sides.some((side) => side.some(({ from, to }) => from <= at && at < to))) text += saved.slice(at, at + 1);
  }
  return text;
}

/** The text on the screen. */
function seen(text: string, marks: readonly Mark[]): string {
  let shown = '';
  for (let at = 0; at <= text.length; at += 1) {
    for (const { from, insert } of marks) if (from === at) shown += insert;
    if (!marks.some(({ from, to }) => from <= at && at < to)) shown += text.slice(at, at + 1);
  }
  return shown;
}

const marksIn = (
  text: string,
  saved: readonly SavedText[],
  windows: readonly TypingWindow[],
  self: Typist,
): readonly Mark[] => computeTypingMarks(typedSplices(saved[0]?.text ?? '', text), saved, windows, self);
const typist = (name: string): Typist => ({ member: name, window: name });
const savedAs = (text: string): readonly SavedText[] => withSaved([], text, null);
const window = (
  name: string,
  text: string,
  saved: readonly SavedText[],
  cursor: number | null = null,
): TypingWindow => ({ key: 'k', member: name, window: name, unsaved: unsavedOf(text, saved, name, cursor) });

/** Private-use characters are neither words nor signs, so no window is a rival. */
const neutral = fc.string({ unit: fc.constantFrom('\ue000', '\ue001', '\n', '\u{f0000}'), maxLength: 14 });
const edit = fc.record({
  at: fc.nat(14),
  length: fc.nat(4),
  insert: fc.string({ unit: fc.constantFrom('\ue002', '\ue003', '\n'), maxLength: 3 }),
});
const edited = (text: string, edits: readonly { at: number; length: number; insert: string }[]): string =>
  edits.reduce((now, { at, length, insert }) => now.slice(0, at) + insert + now.slice(at + length), text);

test('all windows see the same text, whatever each has typed', async () => {
  await fc.assert(
    fc.property(neutral, fc.array(fc.array(edit, { maxLength: 3 }), { minLength: 2, maxLength: 4 }), (text, all) => {
      const saved = savedAs(text);
      const texts = all.map((edits) => edited(text, edits));
      const names = texts.map((_, index) => `w${index}`);
      const windows = texts.map((one, index) => window(`w${index}`, one, saved));
      const whole = woven(
        text,
        texts.map((one) => typedSplices(text, one)),
      );
      for (const [index, name] of names.entries()) {
        const marks = marksIn(
          texts[index] ?? '',
          saved,
          windows.filter((one) => one.window !== name),
          typist(name),
        );
        assert.equal(seen(texts[index] ?? '', marks), whole, name);
      }
    }),
    { ...SEED, numRuns: 3_000 },
  );
});

test('a rival’s correction is drawn only as a cursor, before and after the own save', () => {
  const saved = savedAs('Heat to 55, then stir');
  const ben = window('ben', 'Heat to 52, then stir well', saved, 10);
  for (const mine of ['5', '58', '550', '-55'].map((number) => `Heat to ${number}, then stir`))
    for (const known of [saved, withSaved(saved, mine, 'anna')]) {
      const marks = marksIn(mine, known, [ben], typist('anna'));
      assert.equal(seen(mine, marks), `${mine} well`);
      assert.equal(marks.filter(({ cursor }) => cursor !== null).length, 1);
    }
});

test('a rival’s sign is not drawn beside the own', () => {
  for (const [text, mine, theirs] of [
    ['Costs 5€ each', 'Costs 5$ each', 'Costs 5£ each'],
    ['a + b', 'a - b', 'a * b'],
  ] as const)
    for (const known of [savedAs(text), withSaved(savedAs(text), mine, 'anna')])
      assert.equal(seen(mine, marksIn(mine, known, [window('ben', theirs, savedAs(text))], typist('anna'))), mine);
});

test('edits of different words are all drawn', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', 'b', '5', '.', '€'), minLength: 1, maxLength: 3 });
  const words = fc.array(fc.record({ was: word, now: word, by: fc.nat(3) }), { maxLength: 6 });
  await fc.assert(
    fc.property(words, (all) => {
      const textOf = (...people: number[]): string =>
        all.map(({ was, now, by }, at) => `Item${'XYZUVW'.charAt(at)} ${people.includes(by) ? now : was}`).join(' ');
      const saved = savedAs(textOf());
      const windows = [1, 2].map((by) => window(`w${by}`, textOf(by), saved));
      assert.equal(seen(textOf(0), marksIn(textOf(0), saved, windows, typist('me'))), textOf(0, 1, 2));
    }),
    { ...SEED, numRuns: 1_000 },
  );
});

test('every word and number on a screen was written by somebody', async () => {
  const unit = fc.constantFrom('5', '8', '2', '000', 'a', 'b', '.', '-', ' ', ' ', '\n');
  const retyping = fc.record({ at: fc.nat(10), length: fc.nat(2), insert: fc.string({ unit, maxLength: 2 }) });
  const people = fc.array(fc.array(retyping, { maxLength: 2 }), { minLength: 2, maxLength: 4 });
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 10 }), people, fc.boolean(), (text, all, hasSaved) => {
      const texts = all.map((edits) => edited(text, edits));
      const [mine = '', ...others] = texts;
      const windows = others.map((one, index) => window(`w${index}`, one, savedAs(text)));
      const saved = hasSaved ? withSaved(savedAs(text), mine, 'me') : savedAs(text);
      const shown = seen(mine, marksIn(mine, saved, windows, typist('me')));
      for (const pattern of [WORD, NUMBER]) {
        const written = texts.flatMap((one) => one.match(pattern) ?? []);
        for (const token of shown.match(pattern) ?? []) assert.ok(written.includes(token), `nobody wrote ${token}`);
      }
    }),
    { ...SEED, numRuns: 3_000 },
  );
});

test('during a save nothing is seen twice or missed', () => {
  const [first, second, third] = ['one\n\ntwo\n', 'one ANNA\n\ntwo\n', 'one ANNA is\n\ntwo\n'];
  const begun = savedAs(first);
  const anna = withSaved(begun, second, 'anna');
  const ben = 'one\n\ntwo BEN\n';
  const both = 'one ANNA is\n\ntwo BEN\n';
  assert.equal(
    seen(ben, marksIn(ben, begun, [window('anna', third, anna)], typist('ben'))),
    both,
    'both edits must show before Ben reads the save',
  );
  const read = withSaved(begun, second, 'anna');
  const joined = 'one ANNA\n\ntwo BEN\n';
  assert.equal(
    seen(joined, marksIn(joined, read, [window('anna', third, anna)], typist('ben'))),
    both,
    'both edits must show after Ben reads the save',
  );
  assert.equal(
    seen(joined, marksIn(joined, read, [window('anna', third, begun)], typist('ben'))),
    joined,
    "Anna's outdated typing must not show again",
  );
  assert.equal(
    seen(third, marksIn(third, anna, [window('ben', ben, begun)], typist('anna'))),
    both,
    "Anna must see Ben's typing on the earlier version",
  );
});

test('a remote cursor is drawn where its owner sees it', () => {
  const saved = savedAs('one two');
  const at = (theirs: string, cursor: number, mine = 'one two'): readonly unknown[] =>
    marksIn(mine, saved, [window('ben', theirs, saved, cursor)], typist('anna'))
      .filter((mark) => mark.cursor !== null)
      .map(({ from, insert, cursor: inside }) => [from, insert, inside]);
  assert.deepEqual(at('one two', 3), [[3, '', 0]]);
  assert.deepEqual(at('one 12 two', 6), [[3, ' 12', 3]]);
  assert.deepEqual(at('one 12 two', 9), [[6, '', 0]], 'the cursor must follow a remote insertion');
  assert.deepEqual(at('one two', 7, 'ones two'), [[8, '', 0]], 'the cursor must follow a local insertion');
  assert.deepEqual(at('two', 0), [[0, '', 0]], 'the cursor must be at the deletion');
  assert.deepEqual(at('one two', 99), [[7, '', 0]], 'the cursor must be clamped to the end');
  const since = withSaved(saved, 'so one two', 'cleo');
  const marks = marksIn('so one two', since, [window('ben', 'one 12 two', saved, 6)], typist('anna'));
  assert.deepEqual(
    marks.map(({ from, insert, cursor }) => [from, insert, cursor]),
    [[6, ' 12', 3]],
    'marks on an earlier version must be rebased',
  );
});

test('edits that are too large appear only once saved', () => {
  const saved = savedAs('a');
  assert.deepEqual(unsavedOf(`a${'b'.repeat(9_000)}`, saved, 'me', 1), NOTHING_TYPED);
  assert.deepEqual(unsavedOf('b'.repeat(200_001), saved, 'me', 1), NOTHING_TYPED);
});

test('a table cell in a note shows remote typing', () => {
  const table = parseMarkdownTable('| van | Ben |\n|-|-|\n| bus | Cleo |') ?? assert.fail('no table');
  const mark = (from: number, to: number, insert: string, cursor: number | null = null): DrawnMark => ({
    from,
    to,
    insert,
    cursor,
    name: 'Ben',
  });
  const cells = (...marks: readonly DrawnMark[]): string | undefined =>
    previewTable(table, marks)
      ?.cells.flat()
      .map(({ text }) => text)
      .join();
  const end = table.text.length;
  assert.equal(cells(mark(2, 5, ''), mark(5, 5, 'truck')), 'truck,Ben,bus,Cleo');
  assert.equal(cells(mark(5, 5, '', 0)), 'van,Ben,bus,Cleo', 'a cursor must not change the text');
  assert.equal(cells(mark(end, end, '\n| car | Eva |\n\nText')), 'van,Ben,bus,Cleo,car,Eva');
  assert.equal(cells(mark(end + 1, end + 1, 'x')), undefined, 'typing below the table must be ignored');
  assert.deepEqual(previewTable(table, [mark(19, end, '')])?.rows, [0, undefined]);
});
