/** A merge preserves the JSON formatting of its siblings without changing any value. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { canonical, parseLossless, type Json } from '../../main/shared/merge/json-value.ts';
import { serializeLike } from '../../main/shared/merge/json-style.ts';
import type { Choice, Choices } from '../../renderer/workspace/conflicts/model/resolution.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { reading, sibling } from '../unit/renderer/workspace/conflicts/support.ts';

const { value } = fc.letrec<{ value: Json }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<Json>(null, true, 0, 1, 2.5, '', 'a', 'b\n'),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('a', 'b', 'id', '2', '1', '__proto__'), tie('value'), { maxKeys: 4 }),
  ),
}));
const written = fc
  .tuple(value, fc.constantFrom('', ' ', '\t'), fc.constantFrom('', '\n', '\r\n'))
  .map(([json, indent, end]) => JSON.stringify(json, null, indent).replaceAll('\n', end === '' ? '\n' : end) + end);

test('the formatted result parses to the merged value', async () => {
  await fc.assert(
    fc.property(value, fc.array(written, { minLength: 1, maxLength: 3 }), (merged, texts) => {
      const text = serializeLike(merged, texts);
      const read = parseLossless(text);
      assert.ok(read !== undefined, text);
      assert.equal(canonical(read), canonical(merged));
      const [first = ''] = texts;
      assert.equal(serializeLike(parseLossless(first) ?? null, texts), first);
    }),
    { seed: 20_261_221, numRuns: 1_500 },
  );
});

test('a merged record keeps its members’ order and spelling', () => {
  const type = { contentType: 'application/json' };
  const base =
    '\uFEFF{\r\n  "room" : "B12",\r\n  "10": 4.0,\r\n  "rows": [ {"id":1, "n":1e0}, {"id":2, "n":2} ],\r\n  "a": "x"\r\n}\r\n';
  const siblings = [
    base.replace('B12', 'B14').replace('"n":2}', '"n":2.50}'),
    base.replace('"x"', '"y",\r\n  "price": 1.10').replace('1e0', '7.0'),
  ];
  const outcome = computeMergeOutcome(
    mergeModel(
      reading(
        siblings.map((text, index) => sibling(`s${index}:1`, text, type)),
        sibling('root:1', base, type),
      ),
    ),
    {},
  );
  const merged =
    '\uFEFF{\r\n  "room" : "B14",\r\n  "10": 4.0,\r\n  "rows": [ {"id":1, "n":7.0}, {"id":2, "n":2.50} ],\r\n  "a": "y",\r\n  "price": 1.10\r\n}\r\n';
  assert.equal(outcome.ready && outcome.plan.do === 'put' ? outcome.plan.value : null, merged);
});

const spelt = (base: string, siblings: readonly string[], choices: Choices = {}): string | null => {
  const shown = (text: string, index: number) => sibling(`s${index}:1`, text, { contentType: 'application/json' });
  const outcome = computeMergeOutcome(mergeModel(reading(siblings.map(shown), shown(base, 9))), choices);
  return outcome.ready && outcome.plan.do === 'put' ? outcome.plan.value : null;
};

test('a number is saved as it is typed or chosen', () => {
  const [base, siblings] = [
    '{"name":"Lamp","price":12.50}',
    ['{"name":"Lamp","price":13.00}', '{"name":"Lamp","price":14}'],
  ] as const;
  const price = (choice: Choice): string | null => spelt(base, siblings, { 'field["price"]': choice });
  assert.equal(price({ take: 'base' }), base);
  assert.equal(price({ take: 'sibling', dot: 's0:1' }), siblings[0]);
  for (const text of ['15.00', '1e3', '"\\u00001"'])
    assert.equal(price({ take: 'edit', text }), `{"name":"Lamp","price":${text}}`);
});

test('a change to only the spelling of a number is kept', () => {
  const base = '{"rows":[{"id":1,"price":12.5},{"id":2,"price":4}],"n":1}';
  const one = base.replace('12.5', '12.50');
  const other = base.replace('"n":1', '"n":2');
  for (const siblings of [
    [one, other],
    [other, one],
  ])
    assert.equal(spelt(base, siblings), one.replace('"n":1', '"n":2'));
  for (const siblings of [
    [one, base],
    [base, one],
  ])
    assert.equal(spelt(base, siblings), one);
});

test('a respelled number follows its entry when another version shifts an array', () => {
  const base = '[{"n":"a","p":1.0},{"n":"b","p":2.0}]';
  const respelled = '[{"n":"a","p":1},{"n":"b","p":2},{"n":"c","p":3}]';
  const shifted = base.replace('[', '[{"n":"z","p":9.0},');
  for (const siblings of [
    [respelled, shifted],
    [shifted, respelled],
  ])
    assert.equal(spelt(base, siblings), respelled.replace('[', '[{"n":"z","p":9.0},'));
  assert.equal(spelt('[1.1,"a"]', ['["b",1.1,"a"]', '[1.10,"a"]']), '["b",1.10,"a"]');
});

test('a respelled number in an array conflicts with its change, wherever the entry is', () => {
  for (const [base, ...siblings] of [
    ['[{"v":1.1}]', '[{"v":1.10}]', '[{"n":"z","v":1.1},{"v":1.2}]'],
    ['[{"v":1.1},"a"]', '[{"v":1.10},"a"]', '[{"v":1.2},"a"]'],
    ['[1,1,5]', '[1.0,1,5]', '[2,1,6]'],
  ] as const)
    assert.equal(spelt(base, siblings), null, base);
  const [base, ...siblings] = ['[{"v":1.1}]', '[{"v":1.10},"a"]', '[{"v":1.2},"b"]'];
  assert.equal(spelt(base, siblings, { 'field[]': { take: 'both' } }), null);
});
