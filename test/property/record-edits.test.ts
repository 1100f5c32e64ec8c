/** Realistic concurrent edits of records and checklists. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import type { Version } from '../../main/shared/merge/versions.ts';

const version = (dot: string, value: string): Version => ({
  dot,
  value,
  deleted: false,
  encoding: 'utf8',
  contentType: 'application/json',
});

const together = (base: string, ...texts: readonly string[]): string | undefined =>
  autoMerge(
    texts.map((text, at) => version(`${'abc'[at] ?? 'd'}:1`, text)),
    version('z:1', base),
  )?.value;

const merged = (base: unknown, ...values: readonly unknown[]): unknown => {
  const text = together(JSON.stringify({ it: base }), ...values.map((value) => JSON.stringify({ it: value })));
  return text === undefined ? undefined : (JSON.parse(text) as { readonly it: unknown }).it;
};

test('list entries merge, but two edits of a string conflict', () => {
  const text = 'The lamp flickers in the evening.\nBulb?\nAsk Ben.';
  const place = 'Please deliver it to this address:\nMain St 1\nBerlin';
  const [lamp, desk, sofa] = ['Lamp', 'Desk', 'Sofa'].map((name) => ({ name, room: 'Hall' }));
  const cases: readonly (readonly [what: string, ...values: readonly unknown[]])[] = [
    ['lines of a text', text, text.replace('lamp', 'old lamp'), `${text}\nDone.`, undefined],
    ['a short line of a text', text, text.replace('Bulb', 'New bulb'), `${text}\nDone.`, undefined],
    ['one line', text, text.replace('Ben', 'Ann'), text.replace('Ben', 'Cy'), undefined],
    ['an address', 'Main St 1\nBerlin', 'Oak St 5\nBerlin', 'Main St 1\nHamburg', undefined],
    ['an address below a sentence', place, place.replace('Main', 'High'), place.replace('Berlin', 'Paris'), undefined],
    ['a number that is there twice', '5\nof\n5', '6\nof\n5', '5\nof\n5\nleft', undefined],
    ['lines below short ones', 'milk\neggs', 'milk\neggs\nsalt', 'milk\neggs\ntea', undefined],
    ['a short text', '', 'Hall', 'Lab', undefined],
    ['tags', ['a', 'b'], ['a', 'b', 'c'], ['b'], ['b', 'c']],
    ['first and last name', ['Ann', 'Smith'], ['Bob', 'Smith'], ['Ann', 'Jones'], undefined],
    ['a middle and a last name', ['Ann', 'Smith'], ['Ann', 'M.', 'Smith'], ['Ann', 'Jones'], undefined],
    ['one tag to two others', ['blue', 'large'], ['large', 'red'], ['large', 'white'], undefined],
    ['a tag that both add', ['a'], ['a', 'urgent'], ['home', 'a', 'urgent'], ['home', 'a', 'urgent']],
    ['a run that contains the other', ['a'], ['a', 'urgent'], ['a', 'home', 'urgent'], undefined],
    ['runs that share one tag', ['a'], ['a', 'urgent', 'b'], ['a', 'urgent', 'c'], undefined],
    ['tags that both add in another order', ['a'], ['a', 'b', 'c'], ['a', 'c', 'b'], undefined],
    ['entries that differ in blanks', ['a'], ['a', 'x|y'], ['a', 'x | y'], ['a', 'x|y', 'x | y']],
    ['places', [1, 2], [1, 3], [2, 2], undefined],
    [
      'rows without ids',
      [lamp, desk],
      [{ ...lamp, room: 'Lab' }, desk],
      [lamp, desk, sofa],
      [{ ...lamp, room: 'Lab' }, desk, sofa],
    ],
    ['a run of rows that contains the other', [lamp], [lamp, desk], [lamp, sofa, desk], undefined],
    ['runs that share a row, which one has twice', [lamp], [lamp, desk, desk], [lamp, sofa, desk], undefined],
    ['two edits of such a row', [lamp], [{ ...lamp, room: 'Lab' }], [{ ...lamp, name: 'Light' }], undefined],
  ];
  for (const [what, ...values] of cases)
    assert.deepEqual(merged(...(values.slice(0, 3) as [unknown, unknown, unknown])), values[3], what);
});

test('a checklist item merges only if one person made all of its changes', () => {
  const item = (text: string, done: boolean, id = 'a') => ({ id, text, done });
  assert.equal(
    merged([item('Pay invoice 12', false)], [item('Pay invoice 12', true)], [item('Pay invoice 13', false)]),
    undefined,
  );
  assert.deepEqual(merged([item('Pay', false)], [item('Pay', true)], [item('Pay rent', true)]), [
    item('Pay rent', true),
  ]);
  assert.deepEqual(
    merged([{ id: 1, qty: 1, room: 'A' }], [{ id: 1, qty: 2, room: 'A' }], [{ id: 1, qty: 1, room: 'B' }]),
    [{ id: 1, qty: 2, room: 'B' }],
    'ordinary rows must merge field by field',
  );
  assert.equal(
    merged([], [item('eggs', false, 'b')], [item('eggs', false, 'c')]),
    undefined,
    'the same text under two ids must conflict',
  );
});

test('the same change to a number by two people is a conflict', () => {
  const cases: readonly (readonly [unknown, unknown])[] = [
    [10, 9],
    [null, 1],
    ['10 boxes', '9 boxes'],
    [{ qty: 10 }, { qty: 9 }],
    [[{ name: 'Gloves', qty: 10 }], [{ name: 'Gloves', qty: 9 }]],
  ];
  for (const [before, qty] of cases) {
    assert.equal(
      merged({ qty: before, log: [] }, { qty, log: ['Ann'] }, { qty, log: ['Ben'] }),
      undefined,
      JSON.stringify(qty),
    );
    assert.deepEqual(
      merged({ qty: before, log: [] }, { qty, log: [] }, { qty, log: [] }),
      { qty, log: [] },
      'equal versions must merge',
    );
  }
});

test('moving an entry to another list conflicts with moving or removing it', () => {
  for (const card of ['toner', { id: 1, title: 'toner' }]) {
    const board = (list?: string): unknown => ({
      open: [],
      done: [],
      later: [],
      ...(list !== undefined && { [list]: [card] }),
    });
    assert.equal(merged(board('open'), board('done'), board('later')), undefined);
    assert.equal(merged(board('open'), board('done'), board()), undefined);
    assert.deepEqual(merged(board('open'), board('done'), board('open')), board('done'));
  }
});

// @tier ci
test('no tag occurs more often in a merge than in any version', async () => {
  const tags = fc.array(fc.constantFrom(...'abcd'), { maxLength: 5 });
  await fc.assert(
    fc.property(tags, fc.array(tags, { minLength: 2, maxLength: 3 }), (base, lists) => {
      const result = merged(base, ...lists) as readonly string[] | undefined;
      const countIn = (list: readonly string[], tag: string): number => list.filter((one) => one === tag).length;
      for (const tag of result ?? [])
        assert.ok(countIn(result ?? [], tag) <= Math.max(...[base, ...lists].map((list) => countIn(list, tag))), tag);
    }),
    { seed: 20_261_222, numRuns: 2_000 },
  );
});

test('rows without ids keep their formatting when they shift', () => {
  const base = '{ "rows": [\n  { "name": "Lamp", "cost": 12.50 }\n] }\n';
  const one = base.replace('[\n', '[\n  { "name": "Desk", "cost": 7.0 },\n');
  const other = base.replace(' }\n', ' },\n  { "name": "Sofa", "cost": 9.00 }\n');
  assert.equal(together(base, one, other), one.replace('12.50 }\n', '12.50 },\n  { "name": "Sofa", "cost": 9.00 }\n'));
});

interface Item {
  readonly id: string;
  readonly text: string;
}
type Items = readonly Item[];
type Step = readonly [kind: keyof typeof EDITS, at: number, to: number];

const EDITS = {
  change: (items: Items, at: number, _to: number, name: string): Items =>
    items.map((item, index) => (index === at ? { ...item, text: `${item.text} ${name}` } : item)),
  add: (items: Items, at: number, _to: number, name: string): Items => items.toSpliced(at, 0, { id: name, text: name }),
  remove: (items: Items, at: number): Items => items.toSpliced(at, 1),
  move: (items: Items, at: number, to: number): Items =>
    items.toSpliced(at, 1).toSpliced(to, 0, ...items.slice(at, at + 1)),
};
const edited = (items: Items, who: string, steps: readonly Step[]): Items =>
  steps.reduce((list, [kind, at, to], index) => EDITS[kind](list, at, to, who + String(index)), items);
const steps = fc.array(fc.tuple(fc.constantFrom(...(Object.keys(EDITS) as Step[0][])), fc.nat(7), fc.nat(7)), {
  minLength: 1,
  maxLength: 3,
});

// @tier ci
test('a merged list has every item once, with its edits, and no deleted item', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 2, max: 7 }), steps, steps, fc.boolean(), (length, one, other, hasIds) => {
      const base = Array.from({ length }, (_, index): Item => ({ id: `i${index}`, text: `item ${index}` }));
      const sides = [edited(base, 'ann', one), edited(base, 'ben', other)];
      const written = (items: Items): unknown => (hasIds ? items : items.map(({ text }) => ({ text })));
      const result = merged(written(base), ...sides.map(written)) as Items | undefined;
      if (result === undefined) return;
      const old = new Map(base.map(({ id, text }) => [id, text]));
      const ids = [...new Set([...base, ...sides.flat()].map(({ id }) => id))].filter(
        (id) => !old.has(id) || sides.every((side) => side.some((item) => item.id === id)),
      );
      const wanted = ids.map(
        (id) => sides.flat().find((item) => item.id === id && item.text !== old.get(id))?.text ?? old.get(id),
      );
      assert.deepEqual(result.map(({ text }) => text).sort(), wanted.sort());
    }),
    { seed: 20_261_222, numRuns: 2_000 },
  );
});

test('two people move two items of a list', () => {
  const items = (order: string): Items => [...order].map((id) => ({ id, text: id }));
  assert.deepEqual(merged(items('abcdef'), items('bacdef'), items('abcdfe')), items('bacdfe'));
  assert.equal(
    merged(items('abcdef'), items('bcadef'), items('bcdefa')),
    undefined,
    'moves of one item to two positions must conflict',
  );
});
