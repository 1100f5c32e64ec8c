/** The page of a record in which one field is in conflict. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../../../../../main/contract/index.ts';
import { withField } from '../../../../../../main/shared/fields/record.ts';
import { sibling } from '../../conflicts/support.ts';
import { open } from '../open-entry.ts';

const JSON_TYPE = { contentType: 'application/json' };
const record = (price: number, remarks = 'Oak'): string => JSON.stringify({ price, remarks });

async function openRecord(context: TestContext) {
  const page = await open(context, { there: [sibling('ada:1', record(420), JSON_TYPE)] });
  const { app, api, entry, tell } = page;
  const patches: Params<'patch'>['fields'][] = [];
  const showConflict = (remarks?: string, isLocked = false): void => {
    const siblings = [435, 460].map((price) => sibling(`${remarks}:${price}`, record(price, remarks), JSON_TYPE));
    const fields = isLocked ? {} : { disputed: ['price'], merged: record(460, remarks) };
    api.read = { ...api.read, context: `conflict ${remarks}`, siblings, ...fields };
  };
  Object.assign(app.client, {
    patch: async ({ fields, inConflict }: Params<'patch'>) => {
      assert.equal(inConflict, true);
      patches.push(fields);
      showConflict(JSON.parse(fields[0]?.to ?? '') as string);
      return { applied: ['remarks'], text: api.read.merged, context: 'one sibling', disputed: ['price'] };
    },
  });
  return {
    ...page,
    patches,
    dispute: (isLocked = false) => (showConflict('Oak', isLocked), tell()),
    type: (field: string, value: unknown) =>
      entry.edit(withField(entry.text, field, JSON.stringify(value)), field, true),
  };
}

test('other fields are saved as a patch, also if the conflict arrives during typing', async (context) => {
  const { api, entry, patches, dispute, type, after } = await openRecord(context);
  type('remarks', 'Ash');
  await dispute();
  assert.deepEqual([entry.text, entry.remoteVersion], [record(460, 'Ash'), null]);
  assert.deepEqual([entry.isLocked('price'), entry.isLocked('remarks'), entry.readOnly], [true, false, true]);
  type('price', 1);
  await after(1_000);
  assert.deepEqual(patches, [[{ field: 'remarks', to: '"Ash"', ifOneOf: ['"Oak"'] }]]);
  assert.deepEqual([entry.text, entry.dirty, entry.inConflict, api.writes], [record(460, 'Ash'), false, true, []]);
});

test('an unsaved edit of the field that comes into conflict waits for a decision', async (context) => {
  const { entry, patches, dispute, type, after } = await openRecord(context);
  type('price', 500);
  await dispute();
  await after(1_000);
  assert.deepEqual([entry.text, entry.remoteVersion?.siblings.length, patches], [record(500), 2, []]);
});

test('an undo does not change a disputed field', async (context) => {
  const { entry, dispute, type, after } = await openRecord(context);
  type('price', 460);
  await after(1_000);
  await dispute();
  assert.deepEqual([entry.undo(), entry.text], [undefined, record(460)]);
});

test('a locked record takes no edits', async (context) => {
  const { entry, dispute, type } = await openRecord(context);
  await dispute(true);
  type('remarks', 'Ash');
  assert.deepEqual([entry.isLocked('remarks'), entry.dirty], [true, false]);
});
