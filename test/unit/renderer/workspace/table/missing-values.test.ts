import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findMissing } from '../../../../../renderer/workspace/table/pasting/missing-values.ts';

const LINK = { field: 's', label: 'Supplier', kind: 'link', folder: 'suppliers' } as const;
const TAGS = { field: 't', label: 'Tags', kind: 'choices', choices: ['Cold', 'Dry, dark'] } as const;
const rows = ['Abcam', 'Roth', 'Roth ~0123456789ab'].map((key) => ({ key, text: '{}', context: '', siblings: 1 }));
const client = {
  schema: () => Promise.resolve({ columns: [], views: [] }),
  rows: () => Promise.resolve({ rows, others: 0 }),
};
const links = ['abcam', 'Roth', 'Merck', ' merck', ''].map((typed) => ({ kind: LINK, typed }));

test('each unknown name is missing once, and a known or ambiguous one is not', async () => {
  const tags = ['cold, Toxic', 'Dry, dark; toxic', ' '].map((typed) => ({ kind: TAGS, typed }));
  assert.deepEqual(await findMissing(client, [...links, ...tags]), [
    { bucket: 'suppliers', names: ['Merck'] },
    { column: TAGS, names: ['Toxic'] },
  ]);
});

test('nothing is missing from a table that cannot be read', async () => {
  assert.deepEqual(await findMissing({ ...client, rows: () => Promise.reject(new Error('offline')) }, links), []);
});

test('nothing is missing from a table with rows on offline devices', async () => {
  const page = { rows, others: 0, partial: [3] };
  assert.deepEqual(await findMissing({ ...client, rows: () => Promise.resolve(page) }, links), []);
});
