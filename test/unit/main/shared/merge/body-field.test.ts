import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import { autoMerge } from '../../../../../main/shared/merge/auto-merge.ts';
import { BODY_FIELD, bodyFieldOf } from '../../../../../main/shared/merge/body-field.ts';

function merge(values: readonly string[], contentType: string, field = ''): string | undefined {
  const [base, ...versions] = values.map((value, at) => ({
    value,
    contentType,
    dot: `a:${at}`,
    deleted: false,
    encoding: 'utf8' as const,
  }));
  return autoMerge(versions, base, [{ field, label: field, kind: 'text', role: 'body' }])?.value;
}

const mergeRecords = (records: readonly object[], body = 'text') =>
  merge(
    records.map((record) => JSON.stringify(record)),
    'application/json',
    body,
  );
const lines = fc
  .subarray(['# Oil', '- [ ] "a"', '- [x] "a"', '', '9 left', '10 left', 'C:\\b', '# Belt', 'end'])
  .map((some) => some.join('\n'));

// @tier ci, portable
test('a body merges exactly as a note does', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(lines, { minLength: 3, maxLength: 4 }), (texts) => {
      const note = merge(texts, 'text/markdown');
      assert.equal(
        mergeRecords(texts.map((text) => ({ text }))),
        note === undefined ? undefined : JSON.stringify({ text: note }),
      );
    }),
    { numRuns: 500 },
  );
});

test('a member without bodies merges alike, or leaves a conflict', async () => {
  const value = fc.constantFrom(undefined, null, '', 7, 'a\nb\n', 'a\r\nb\r\n', 'a\nb\nc\n', 'z\na\nb\n');
  await fc.assert(
    fc.property(value, value, value, (base, one, two) => {
      const records = [{ text: base }, { text: one, a: true }, { text: two, b: true }];
      const older = mergeRecords(records, 'unused');
      if (older !== undefined) assert.equal(mergeRecords(records), older);
    }),
    { numRuns: 500 },
  );
});

test('first bodies are joined, but other fields are not', () => {
  assert.equal(mergeRecords([{}, { text: 'a\n' }, { text: 'b\n' }])?.replaceAll(/\s/g, ''), '{"text":"a\\nb\\n"}');
  assert.equal(mergeRecords([{}, { other: 'a\n' }, { other: 'b\n' }]), undefined);
  assert.equal(mergeRecords([{ text: 'a\n' }, {}, { text: 'a\nb\n' }]), undefined);
});

test('a body never takes over another column', () => {
  const column: ColumnSpec = { field: BODY_FIELD, label: 'Text', kind: 'text' };
  assert.equal(bodyFieldOf([{ ...column, field: 'body' }]), BODY_FIELD);
  assert.equal(bodyFieldOf([column]), `${BODY_FIELD}_2`);
  assert.equal(bodyFieldOf([{ ...column, role: 'body', deleted: true }]), `${BODY_FIELD}_2`);
  assert.equal(bodyFieldOf([{ ...column, field: 'notes', role: 'body' }]), 'notes');
});
