/** Drafts of an open key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { json } from '../../conflicts/support.ts';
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

test('edits beside a postponed draft survive a failed save and a closed window', async (context) => {
  const list = (text: string, done = false) => ({ items: [{ id: 'a', text, done }] });
  const source = (text: string, done = false): string => JSON.stringify(list(text, done));
  const contentType = 'application/json';
  const { entry, api, drafts, after, again, theirs } = await open(context, {
    there: [json('ada:1', list('Milk')), json('bo:1', list('Tea'))],
    draft: { text: source('Rice'), saved: source('Salt'), contentType, context: 'old' },
  });
  entry.edit(source('Milk', true), 'items', false);
  api.failures = [FULL_DISK];
  await after(1_000);
  const next = await again('next-window');
  assert.equal(next.text, source('Milk', true));
  await next.save();
  await theirs(source('Salt'), contentType);
  assert.equal(next.text, source('Rice'));
  await next.save();
  assert.deepEqual([api.values(), drafts.size], [[source('Rice')], 0]);
});
