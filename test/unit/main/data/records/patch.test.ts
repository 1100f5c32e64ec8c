import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { FieldPatch, ReadResult } from '../../../../../main/contract/index.ts';
import { decidePatch, type RecordPatch } from '../../../../../main/data/records/patch.ts';
import { reading, sibling } from '../../../renderer/workspace/conflicts/support.ts';

const NAME = { bucket: 'b', key: 'k' };
const record = (...texts: readonly (string | null)[]): ReadResult =>
  reading(texts.map((text, index) => sibling(`a:${index + 1}`, text, { contentType: 'application/json' })));
const set = (field: string, to: string | null, ...ifOneOf: (string | null)[]): FieldPatch => ({
  field,
  to,
  ...(ifOneOf.length > 0 && { ifOneOf }),
});

const CASES: readonly {
  readonly name: string;
  readonly stored: string | null;
  readonly patch: Omit<RecordPatch, 'bucket' | 'key'>;
  readonly applied: readonly string[];
  /** The text and the context of each write. */
  readonly writes: readonly (readonly [string, string])[];
}[] = [
  {
    name: 'a patch changes its fields and no other byte',
    stored: '{ "price": 1.50, "id": 12345678901234567890, "old": true }',
    patch: { fields: [set('price', '2.00'), set('old', null), set('room', '"Lab"')] },
    applied: ['price', 'old', 'room'],
    writes: [['{ "price": 2.00, "id": 12345678901234567890, "room": "Lab" }', 'c0']],
  },
  {
    name: 'a field whose condition fails is skipped',
    stored: '{"a":1,"b":2}',
    patch: { fields: [set('a', '5', '0', null), set('b', '6', '2')] },
    applied: ['b'],
    writes: [['{"a":1,"b":6}', 'c0']],
  },
  {
    name: 'a conditional patch that changes nothing writes nothing',
    stored: '{"a":1}',
    patch: { fields: [set('a', '1', '1')] },
    applied: ['a'],
    writes: [],
  },
  {
    name: 'an unconditional patch writes even if it changes nothing',
    stored: '{"a":1}',
    patch: { fields: [set('a', '1')] },
    applied: ['a'],
    writes: [['{"a":1}', 'c0']],
  },
  {
    name: 'a conditional patch leaves a deleted record alone',
    stored: null,
    patch: { fields: [set('a', '1', null)] },
    applied: [],
    writes: [],
  },
  {
    name: 'a clashing edit continues the text that the user saw',
    stored: '{"n":7,"t":"b"}',
    patch: { fields: [set('t', '"c"', '"a"')], seen: { text: '{"n":10,"t":"a"}', context: 'seen' } },
    applied: ['t'],
    writes: [['{"n":10,"t":"c"}', 'seen']],
  },
];

for (const { name, stored, patch, ...expected } of CASES)
  test(name, () => {
    const { result, writes } = decidePatch({ ...NAME, ...patch }, record(stored));
    const written = writes.map(({ value = [], context }) => [Buffer.from(value).toString(), context]);
    assert.deepEqual({ applied: result.applied, writes: written }, expected);
  });

test('a patch refuses deletions, siblings and values that are not records', () => {
  const cases = [
    [record(null), 'NOT_FOUND'],
    [record('{"a":1}', '{"a":2}'), 'HAS_SIBLINGS'],
    [record('[1]'), 'BAD_REQUEST'],
    [record('{"a":1,"a":2}'), 'BAD_REQUEST'],
  ] as const;
  for (const [read, code] of cases)
    assert.throws(() => decidePatch({ ...NAME, fields: [set('a', '3')] }, read), { code });
});

test('only an unconditional patch keeps its write id on a newer version', () => {
  const countIds = (field: FieldPatch): number =>
    new Set(
      ['{"a":1}', '{"a":1,"b":2}'].map(
        (text) => decidePatch({ ...NAME, fields: [field], writeId: 'id' }, record(text)).writes[0]?.writeId,
      ),
    ).size;
  assert.deepEqual([countIds(set('a', '3')), countIds(set('a', '3', '1'))], [1, 2]);
});
