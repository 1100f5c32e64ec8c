/** Drafts of an open key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { open, settle, TEXT } from '../open-entry.ts';

const FULL_DISK = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };

test('undoing a discard never replaces unsaved edits', async (context) => {
  const { entry, api, after, theirs } = await open(context);
  entry.edit(TEXT.replace('two', 'mine'), 'source', true);
  await theirs(TEXT.replace('two', 'theirs'));
  const haveBack = entry.takeRemote();
  const since = `${entry.text}since`;
  entry.edit(since, 'source', true);
  api.failures = [FULL_DISK];
  await assert.rejects(haveBack ?? assert.fail(), /aren’t saved yet/);
  assert.equal(entry.text, since);
  await after(2_000);
  await haveBack?.();
  assert.deepEqual([entry.text, api.values()], [TEXT.replace('two', 'mine'), [since]]);
});

test('invalid input survives a remote save', async (context) => {
  const held = [{ field: 'count', part: 'value', typed: '12 pieces', why: 'Enter a number.' }];
  const { entry, drafts, after, theirs } = await open(context, {
    draft: { text: TEXT, contentType: 'text/plain', context: 'c0', held },
  });
  await theirs(`${TEXT}four\n`);
  await after(1_000);
  assert.deepEqual([entry.text, entry.invalidInputs, drafts.size], [`${TEXT}four\n`, held, 1]);
});

test('a failed save of an empty note creates no sibling later', async (context) => {
  const { app, entry, api, after, again } = await open(context, {
    there: [],
    begun: { kind: 'note', text: undefined, savesAtOnce: true },
  });
  Object.assign(app.overlays, { takeNewKey: () => null });
  api.failures = [FULL_DISK, FULL_DISK];
  await after(1_000);
  entry.close();
  await settle();
  const next = await again();
  next.edit('a', 'source', true);
  await after(1_000);
  next.close();
  await after(10_000);
  assert.deepEqual(api.values(), ['a']);
});
