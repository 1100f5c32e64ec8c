/** Saves that fail or are interrupted. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sibling } from '../../conflicts/support.ts';
import { draftOf, open, TEXT } from '../open-entry.ts';

const FULL_DISK = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };

test('a manually saved draft is retried too', async (context) => {
  const { entry, api, after } = await open(context, { draft: draftOf('ONE\n') });
  api.failures = [FULL_DISK];
  await entry.save();
  assert.equal(entry.saveError, 'The disk is full.');
  await after(2_000);
  assert.deepEqual([api.values(), entry.saveError], [[TEXT.replace('one', 'ONE')], null]);
});

test('discarding a text during its save leaves no error', async (context) => {
  const { entry, api, after, holdWrites } = await open(context);
  api.failures = [FULL_DISK];
  const goOn = holdWrites();
  entry.edit(`${TEXT}a`, 'source', true);
  await after(1_000);
  entry.discardDraft();
  await goOn();
  assert.deepEqual([entry.text, entry.saveError, entry.saved.kind], [TEXT, null, 'unknown']);
  await after(10_000);
  assert.equal(api.writes.length, 1);
});

test('a discarded text is removed even if its save arrived', async (context) => {
  const { entry, api, after, tell } = await open(context);
  api.lost = 1;
  entry.edit(`${TEXT}a`, 'source', true);
  await after(1_000);
  assert.deepEqual([api.values(), entry.saveError], [[`${TEXT}a`], 'Ringleaf has stopped.']);
  entry.discardDraft();
  await tell();
  await after(1_000);
  assert.deepEqual([entry.text, entry.dirty, api.values()], [TEXT, false, [TEXT]]);
});

test('a save that arrives after a discard becomes a sibling', async (context) => {
  const { entry, api, after, theirs, tell } = await open(context);
  api.failures = [FULL_DISK];
  const mine = TEXT.replace('two', 'mine');
  entry.edit(mine, 'source', true);
  await after(1_000);
  await theirs(TEXT.replace('two', 'theirs'));
  entry.takeRemote();
  api.intrude(mine);
  await tell();
  assert.deepEqual([entry.inConflict, entry.remoteVersion, entry.dirty], [true, null, false]);
});

test('an empty new note is saved before it is renamed', async (context) => {
  const { entry, api } = await open(context, {
    there: [],
    begun: { kind: 'note', text: undefined, savesAtOnce: true },
  });
  assert.equal(await entry.settle(), true);
  assert.deepEqual(api.values(), ['']);
});

test('a new note that someone else also created needs no save', async (context) => {
  const { entry, api, after, theirs } = await open(context, {
    there: [],
    begun: { kind: 'note', text: undefined, savesAtOnce: true },
  });
  api.failures = [FULL_DISK];
  await after(1_000);
  await theirs('theirs\n', 'text/markdown');
  const before = api.writes.length;
  assert.deepEqual([entry.text, await entry.settle()], ['theirs\n', true]);
  assert.equal(api.writes.length, before);
});

test('a failed charset change does not block other saves', async (context) => {
  const there = sibling('ada:1', 'z/Do4uXy', {
    encoding: 'base64',
    text: { value: 'Ïðèâåò', charset: 'windows-1252', isGuess: true },
  });
  for (const isTyped of [true, false]) {
    const { entry, api, after, theirs, holdWrites } = await open(context, { there: [there] });
    const goOn = holdWrites();
    const chosen = assert.rejects(entry.chooseCharset('windows-1251'), { message: FULL_DISK.message });
    if (isTyped) entry.edit('new', 'source', true);
    else await theirs('new');
    await after(5_000);
    api.failures = [FULL_DISK];
    await goOn();
    await chosen;
    await after(1_000);
    assert.deepEqual([entry.text, api.values()], ['new', ['new']]);
    context.mock.timers.reset();
  }
});

test('a manual save of an empty note is retried', async (context) => {
  const { entry, api, after } = await open(context, { there: [] });
  api.failures = [FULL_DISK];
  await entry.save();
  assert.notEqual(entry.saveError, null);
  await after(2_000);
  assert.deepEqual([api.values(), entry.saveError], [[''], null]);
});
