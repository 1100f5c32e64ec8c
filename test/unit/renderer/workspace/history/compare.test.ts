/** Tests the comparison of an earlier version with the current one. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { formatChangedValue } from '../../../../../renderer/workspace/history/describe-change.ts';
import { compareWithCurrent } from '../../../../../renderer/workspace/history/compare.ts';
import { fieldDiff, FIELDS_MAX } from '../../../../../renderer/workspace/history/field-diff.ts';
import { recordSaves } from '../../../../../renderer/workspace/history/record-saves.ts';
import { lineDiff, DIFF_ROWS_MAX, type LineRow } from '../../../../../renderer/workspace/history/line-diff.ts';
import { splitLinesWithEndings } from '../../../../../main/shared/merge/text-diff.ts';
import { json, sibling } from '../conflicts/support.ts';

const shown = (row: LineRow): string => {
  if (row.kind === 'fold') return `… ${row.lines}`;
  return `${{ same: ' ', removed: '-', added: '+' }[row.kind]}${row.line} ${row.parts.map(({ text, changed }) => (changed ? `[${text}]` : text)).join('')}`;
};
const rowsOf = (before: string, after: string): string[] => lineDiff(before, after).rows.map(shown);
const numbered = (count: number): string => Array.from({ length: count }, (_, at) => `line ${at + 1}\n`).join('');

test('a line diff groups changes and folds long equal runs', () => {
  assert.deepEqual(rowsOf(`${numbered(9)}old word\n${numbered(9)}`, `${numbered(9)}new word\n${numbered(9)}`), [
    '… 6',
    ' 7 line 7',
    ' 8 line 8',
    ' 9 line 9',
    '-10 [old] word',
    '+10 [new] word',
    ' 11 line 1',
    ' 12 line 2',
    ' 13 line 3',
    '… 6',
  ]);
  assert.deepEqual(
    rowsOf('b\nc\nd\ne\nz', 'b\nc\nd\ne\ny'),
    [' 1 b', ' 2 c', ' 3 d', ' 4 e', '-5 z', '+5 y'],
    'a single line must not be folded',
  );
  assert.deepEqual(rowsOf('', 'a\nb'), ['+1 a', '+2 b']);
  assert.deepEqual(rowsOf('a\n', ''), ['-1 a']);
  assert.deepEqual(
    rowsOf('one\n', 'two\n'),
    ['-1 one', '+1 two'],
    'lines with nothing in common are not marked word by word',
  );
  assert.deepEqual(rowsOf('a\r\n', 'a\n'), ['-1 a', '+1 a'], 'a changed line ending must count as a change');
  assert.deepEqual(rowsOf('same', 'same'), []);
});

test('the rows of a line diff add up to both texts', async () => {
  const text = fc
    .array(fc.constantFrom('a', 'b', 'c', 'dd dd', ''), { maxLength: 40 })
    .map((lines) => lines.join('\n'));
  await fc.assert(
    fc.property(text, text, (before, after) => {
      const { rows, removed, added, cut } = lineDiff(before, after);
      if (before === after) return assert.deepEqual([rows, removed, added], [[], 0, 0]);
      const count = (kind: LineRow['kind']): number => rows.filter((row) => row.kind === kind).length;
      const folded = rows.reduce((sum, row) => sum + (row.kind === 'fold' ? row.lines : 0), 0);
      assert.equal(cut, 0);
      assert.deepEqual([count('removed'), count('added')], [removed, added]);
      assert.equal(count('same') + folded + removed, splitLinesWithEndings(before).length);
      assert.equal(count('same') + folded + added, splitLinesWithEndings(after).length);
    }),
  );
});

test('lines: the comparison is bounded and counts the rest', () => {
  const { rows, cut } = lineDiff('', numbered(DIFF_ROWS_MAX + 5));
  assert.deepEqual([rows.length, cut], [DIFF_ROWS_MAX, 5]);
});

test('fields: only those that differ, rows by their id', () => {
  const paths = (before: unknown, after: unknown): string[] =>
    fieldDiff(before as never, after as never).fields.map(({ path }) => path);
  assert.deepEqual(paths({ a: 1, b: { c: 2, d: 3 }, e: 1 }, { a: 1, b: { c: 4, d: 3 }, f: 1 }), ['b › c', 'e', 'f']);
  assert.deepEqual(
    paths(
      [
        { id: 'x', n: 1 },
        { id: 'y', n: 1 },
      ],
      [
        { id: 'x', n: 2 },
        { id: 'z', n: 1 },
      ],
    ),
    ['#"x" › n', '#"y"', '#"z"'],
  );
  assert.deepEqual(paths([1, 2], [1, 3]), ['2']);
  assert.deepEqual(
    paths({ l: [1, 3] }, { l: [1, 2, 3] }),
    ['l › 2'],
    'an inserted item must be reported by its position',
  );
  assert.deepEqual(paths({ l: [1, 2, 3] }, { l: [4, 3] }), ['l'], 'an ambiguous change must report the whole array');
  assert.deepEqual(paths({ l: [{ name: 'Lamp', n: 1 }, { n: 1 }] }, { l: [{ name: 'Lamp', n: 2 }, { n: 2 }] }), [
    'l › Lamp › n',
    'l › 2 › n',
  ]);
  assert.deepEqual(
    paths([{ id: 1 }, { id: 2 }], [{ id: 2 }, { id: 1 }, { id: 3 }]),
    [''],
    'a reordering must report the whole array',
  );
  assert.deepEqual(paths('a', { a: 1 }), ['']);
  assert.deepEqual(paths(JSON.parse('{"__proto__": 1}'), {}), ['__proto__']);
  assert.deepEqual(fieldDiff({ a: 1 }, {}).fields, [{ path: 'a', before: 1, after: undefined }]);
  const many = Object.fromEntries(Array.from({ length: FIELDS_MAX + 3 }, (_, at) => [`k${at}`, at]));
  const { fields, cut } = fieldDiff(many, {});
  assert.deepEqual([fields.length, cut], [FIELDS_MAX, 3]);
});

test('the history of a record says what each save changed', () => {
  const versions = [
    { ...json('d:1', { room: 'B14', owner: 'Ada' }), parents: ['c:1'] },
    { ...json('c:1', { room: 'B14' }), parents: ['b:1'], skipsVersions: true as const },
    { ...json('b:1', { room: 'B12', done: false }), parents: ['a:1'] },
    sibling('a:1', null),
  ];
  const saves = recordSaves(versions);
  const words = [...saves].map(([dot, { fields, spansSeveralSaves }]) => [
    dot,
    spansSeveralSaves,
    ...fields.map(({ path, before, after }) => `${path}: ${formatChangedValue(before)} → ${formatChangedValue(after)}`),
  ]);
  assert.deepEqual(words, [
    ['d:1', false, 'owner: none → Ada'],
    ['c:1', true, 'room: B12 → B14', 'done: no → none'],
  ]);
  assert.equal(
    recordSaves([{ ...sibling('b:1', 'x'), parents: ['a:1'] }, sibling('a:1', 'y')]).size,
    0,
    'a note has no fields',
  );
  assert.equal(formatChangedValue([{ name: 'Lamp', n: 1 }, null]), 'name Lamp, n 1, empty');
  assert.equal(formatChangedValue('ab🎉c', 3), 'ab…', 'truncation must not split a surrogate pair');
});

test('one edit of all siblings is listed once, and an edit that is made again twice', () => {
  const row = (dot: string, price: number, note: string, ...parents: string[]) => ({
    ...json(dot, { price, note }),
    writtenBy: 'ada',
    parents,
  });
  const repeats = (versions: Parameters<typeof recordSaves>[0]) =>
    [...recordSaves(versions)].flatMap(([dot, { isRepeat }]) => (isRepeat ? dot : []));
  const base = row('a:1', 420, '');
  const siblings = [row('c:1', 460, '', 'a:1'), row('b:1', 435, '', 'a:1')];
  assert.deepEqual(repeats([row('a:3', 460, 'oak', 'c:1'), row('a:2', 435, 'oak', 'b:1'), ...siblings, base]), ['a:3']);
  assert.deepEqual(
    repeats([row('a:4', 420, 'oak', 'a:3'), row('a:3', 420, '', 'a:2'), row('a:2', 420, 'oak', 'a:1'), base]),
    [],
  );
});

test('a concurrent save is not shown as reverting the other', () => {
  const saves = recordSaves([
    { ...json('d:1', { room: 'B14', count: 4, note: 'new' }), parents: ['c:1', 'b:1'] },
    { ...json('c:1', { room: 'B14', count: 3 }), parents: ['a:1'] },
    { ...json('b:1', { room: 'B12', count: 4 }), parents: ['a:1'] },
    json('a:1', { room: 'B12', count: 3 }),
  ]);
  assert.deepEqual(
    [...saves].map(([dot, { fields }]) => [
      dot,
      ...fields.map(({ path, isMerged }) => (isMerged ? `merged ${path}` : path)),
    ]),
    [
      ['d:1', 'merged count', 'note', 'merged room'],
      ['c:1', 'room'],
      ['b:1', 'count'],
    ],
  );
});

test('the kind of a comparison follows from both sides', () => {
  const kind = (...sides: Parameters<typeof compareWithCurrent>): string =>
    compareWithCurrent(...sides).difference.kind;
  const bytes = (dot: string, value: string) => sibling(dot, value, { encoding: 'base64', contentType: 'image/png' });
  assert.equal(kind(json('a:1', { x: 1 }), json('b:1', { x: 2 })), 'fields');
  assert.equal(
    kind(
      sibling('a:1', '{"x":1}', { contentType: 'application/json' }),
      sibling('b:1', '{"x": 1}', { contentType: 'application/json' }),
    ),
    'text',
    'reformatted JSON must be compared as text',
  );
  assert.equal(kind(sibling('a:1', '{oops', { contentType: 'application/json' }), json('b:1', { x: 2 })), 'text');
  assert.equal(kind(sibling('a:1', 'x'), sibling('b:1', 'x')), 'same');
  assert.equal(kind(bytes('a:1', 'AAAA'), bytes('b:1', 'AAAA')), 'same');
  assert.deepEqual(compareWithCurrent(bytes('a:1', 'AAAA'), bytes('b:1', 'AAA=')).difference, {
    kind: 'bytes',
    then: {
      bytes: 3,
      hash: compareWithCurrent(bytes('a:1', 'AAAA'), null).difference.kind === 'bytes' ? hashOf('AAAA') : '',
      contentType: 'image/png',
    },
    now: { bytes: 2, hash: hashOf('AAA='), contentType: 'image/png' },
  });
  assert.equal(kind(bytes('a:1', 'AAAA'), sibling('b:1', 'text')), 'bytes');

  function hashOf(value: string): string {
    const { difference } = compareWithCurrent(bytes('a:1', value), null);
    return difference.kind === 'bytes' ? (difference.then?.hash ?? '') : '';
  }
});

test('deletions and type changes are reported separately', () => {
  const gone = compareWithCurrent(sibling('a:1', 'x'), sibling('b:1', null));
  assert.deepEqual([gone.nowDeleted, gone.thenDeleted, gone.difference.kind], [true, false, 'text']);
  assert.equal(compareWithCurrent(sibling('a:1', null), sibling('b:1', null)).difference.kind, 'same');
  assert.equal(compareWithCurrent(sibling('a:1', null), sibling('b:1', 'x')).thenDeleted, true);
  const retyped = compareWithCurrent(sibling('a:1', 'x'), sibling('b:1', 'x', { contentType: 'text/markdown' }));
  assert.deepEqual([retyped.type, retyped.difference.kind], [{ then: 'text/plain', now: 'text/markdown' }, 'same']);
});
