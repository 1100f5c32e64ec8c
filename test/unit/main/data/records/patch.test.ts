import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../../../../main/contract/index.ts';
import { KeyOrder } from '../../../../../main/base/engine/key-order.ts';
import { applyRecordPatch } from '../../../../../main/data/records/patch.ts';
import { FakeApi } from '../../../renderer/workspace/conflicts/fake-api.ts';
import { sibling } from '../../../renderer/workspace/conflicts/support.ts';

const NAME = { bucket: 'b', key: 'k' };
const record = (...texts: readonly (string | null)[]): FakeApi =>
  new FakeApi(texts.map((text, index) => sibling(`a:${index + 1}`, text, { contentType: 'application/json' })));
const change = (api: FakeApi, fields: Params<'patch'>['fields']) => applyRecordPatch(api, { ...NAME, fields });

test('a patch changes its fields and no other byte', async () => {
  const api = record('{ "price": 1.50, "id": 12345678901234567890, "old": true }');
  await change(api, [
    { field: 'price', to: '2.00' },
    { field: 'old', to: null },
    { field: 'room', to: '"Lab"' },
  ]);
  assert.deepEqual(api.values(), ['{ "price": 2.00, "id": 12345678901234567890, "room": "Lab" }']);
});

test('a patch refuses deletions, siblings and values that are not records', async () => {
  const cases = [
    [record(null), 'NOT_FOUND'],
    [record('{"a":1}', '{"a":2}'), 'HAS_SIBLINGS'],
    [record('[1]'), 'BAD_REQUEST'],
    [record('{"a":1,"a":2}'), 'BAD_REQUEST'],
  ] as const;
  for (const [api, code] of cases) {
    await assert.rejects(change(api, [{ field: 'a', to: '3' }]), { code });
    assert.deepEqual(api.writes, []);
  }
});

test('a field whose condition fails is skipped', async () => {
  const api = record('{"a":1,"b":2}');
  const { applied } = await change(api, [
    { field: 'a', to: '5', ifOneOf: ['0', null] },
    { field: 'b', to: '6', ifOneOf: ['2'] },
  ]);
  assert.deepEqual([applied, api.values()], [['b'], ['{"a":1,"b":6}']]);
});

test('a clashing edit continues the text that the user saw', async () => {
  const fields = [{ field: 't', to: '"c"', ifOneOf: ['"a"'] }];
  const seen = { text: '{"n":10,"t":"a"}', context: '' };
  assert.equal((await applyRecordPatch(record('{"n":7,"t":"b"}'), { ...NAME, fields, seen })).text, '{"n":10,"t":"c"}');
});

test('concurrent patches at one member all apply, also after a failure', async () => {
  const api = record('{}');
  api.failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  const keyOrder = new KeyOrder();
  await Promise.allSettled(['a', 'b', 'c'].map((field) => keyOrder.run(NAME, () => change(api, [{ field, to: '1' }]))));
  assert.deepEqual(
    api.values().map((text) => JSON.parse(text ?? '') as unknown),
    [{ b: 1, c: 1 }],
  );
});
