/** Autosave, drafts and remote changes in an open key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sibling } from '../../conflicts/support.ts';
import { DRAFT, draftOf, LEFT_DRAFT, NAME, open, ROW, settle, TEXT, WITH_ROW } from '../open-entry.ts';

test('typed text is saved after a second', async (context) => {
  const { entry, api, after } = await open(context);
  entry.edit(`${TEXT}a`, 'source', true);
  await after(900);
  entry.edit(`${TEXT}ab`, 'source', true);
  await after(900);
  assert.deepEqual([api.writes.length, entry.saved.words], [0, 'Saving…']);
  await after(100);
  assert.deepEqual([api.values(), entry.dirty], [[`${TEXT}ab`], false]);
});

test('loading and merging remote changes start no save', async (context) => {
  const { entry, api, after, theirs } = await open(context);
  await after(10_000);
  await theirs(`${TEXT}four\n`);
  await after(10_000);
  assert.deepEqual([entry.text, api.writes.length], [`${TEXT}four\n`, 0]);
});

test('undo after a merge reverts only the local edit', async (context) => {
  const { entry, api, after, theirs } = await open(context);
  entry.edit(TEXT.replace('three', 'three, mine'), 'source', true);
  await theirs(TEXT.replace('one', 'one, theirs'));
  const both = TEXT.replace('one', 'one, theirs').replace('three', 'three, mine');
  assert.deepEqual([entry.text, entry.remoteVersion], [both, null]);
  await after(1_000);
  assert.deepEqual(api.values(), [both], 'expected one merged version');
  entry.undo();
  await after(1_000);
  assert.deepEqual(api.values(), [TEXT.replace('one', 'one, theirs')]);
});

test('two edits of one field wait for a decision', async (context) => {
  const { entry, api, after, theirs } = await open(context, WITH_ROW);
  entry.edit(ROW.replace('two', 'mine'), 'source', true);
  await theirs(ROW.replace('two', 'theirs'));
  await after(10_000);
  assert.deepEqual([entry.remoteVersion !== null, api.writes.length, entry.text.includes('mine')], [true, 0, true]);
  entry.keepMine();
  await settle();
  assert.deepEqual(api.values(), [ROW.replace('two', 'theirs'), ROW.replace('two', 'mine')]);
});

test('closing a key with an open conflict keeps both versions', async (context) => {
  const { entry, api, after, theirs } = await open(context, WITH_ROW);
  entry.edit(ROW.replace('two', 'mine'), 'source', true);
  await theirs(ROW.replace('two', 'theirs'));
  entry.flush();
  await after(10_000);
  assert.equal(api.writes.length, 0, 'hiding the window must not save');
  entry.close();
  await settle();
  assert.deepEqual(api.values(), [ROW.replace('two', 'theirs'), ROW.replace('two', 'mine')]);
});

test('a decision holds also after a failed save', async (context) => {
  for (const isLost of [true, false]) {
    for (const way of ['keepMine', 'save'] as const) {
      const { entry, api, after, theirs } = await open(context, WITH_ROW);
      if (isLost) api.lost = 1;
      else api.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
      entry.edit(ROW.replace('two', 'mine'), 'source', true);
      await after(1_000);
      entry.edit(ROW.replace('two', 'mine, more'), 'source', true);
      await theirs(ROW.replace('two', 'theirs'));
      await after(10_000);
      assert.deepEqual([entry.remoteVersion !== null, api.values()], [true, [ROW.replace('two', 'theirs')]]);
      void entry[way]();
      await after(1_000);
      await after(1_000);
      assert.deepEqual(
        [api.values(), entry.inConflict],
        [[ROW.replace('two', 'theirs'), ROW.replace('two', 'mine, more')], true],
      );
      context.mock.timers.reset();
    }
  }
});

test('a deletion restored in this window needs no decision', async (context) => {
  const { entry, api, tell } = await open(context);
  await api.delete({ ...NAME, context: api.read.context });
  await tell();
  assert.deepEqual([entry.remoteVersion !== null, entry.tombstone], [true, null]);
  await entry.showRestored();
  assert.deepEqual([entry.remoteVersion, entry.tombstone !== null, entry.text], [null, true, '']);
});

test('a discarded text can be brought back', async (context) => {
  const { entry, api, drafts, after, theirs } = await open(context);
  entry.edit(TEXT.replace('two', 'mine'), 'source', true);
  await theirs(TEXT.replace('two', 'theirs'));
  const haveBack = entry.takeRemote();
  await after(1_000);
  assert.deepEqual([entry.text, entry.dirty, drafts.size], [TEXT.replace('two', 'theirs'), false, 0]);
  await haveBack?.();
  await after(10_000);
  assert.deepEqual(
    [entry.text, entry.remoteVersion !== null, api.writes.length, drafts.size],
    [TEXT.replace('two', 'mine'), true, 0, 1],
  );
  entry.keepMine();
  await settle();
  assert.equal(api.values().length, 2);
});

test('undoing a discard restores invalid input too', async (context) => {
  const { entry, theirs } = await open(context);
  const held = [{ field: 'price', part: 'value', typed: '12 pieces', why: 'Enter a number.' }];
  entry.edit(TEXT.replace('two', 'mine'), 'source', true);
  entry.storeInvalidInputs(held);
  await theirs(TEXT.replace('two', 'theirs'));
  const haveBack = entry.takeRemote();
  assert.deepEqual(entry.invalidInputs, []);
  await haveBack?.();
  assert.deepEqual(entry.invalidInputs, held);
});

test('a text discarded for two siblings returns after their merge', async (context) => {
  const { entry, api, drafts, after, tell } = await open(context);
  const mine = TEXT.replace('two', 'mine');
  entry.edit(mine, 'source', true);
  api.intrude(TEXT.replace('two', 'theirs'));
  api.intrude(TEXT.replace('two', 'others'));
  api.read = { ...api.read, siblings: api.read.siblings.slice(-2) };
  await tell();
  const haveBack = entry.takeRemote();
  assert.equal(drafts.size, 0);
  await haveBack?.();
  await after(1_000);
  assert.deepEqual([entry.inConflict, drafts.size], [true, 1], 'the draft must stay stored during the conflict');
  api.read = { ...api.read, siblings: api.read.siblings.slice(-1), context: 'merged' };
  await tell();
  assert.deepEqual([entry.text, entry.remoteVersion !== null], [mine, true]);
});

test('a conflicting edit that is reverted needs no decision', async (context) => {
  const { entry, api, after, theirs } = await open(context);
  entry.edit(TEXT.replace('two', 'mine'), 'source', true);
  await theirs(TEXT.replace('two', 'theirs'));
  entry.undo();
  await after(1_000);
  assert.deepEqual([entry.text, entry.remoteVersion, api.writes.length], [TEXT.replace('two', 'theirs'), null, 0]);
});

test('a failed save keeps the draft and is retried', async (context) => {
  const { entry, api, drafts, after } = await open(context);
  api.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
  entry.edit(`${TEXT}a`, 'source', true);
  await after(1_000);
  assert.deepEqual([entry.saveError, entry.saved.kind, drafts.size], ['The disk is full.', 'failed', 1]);
  await after(2_000);
  assert.deepEqual([api.values(), entry.saveError, drafts.size], [[`${TEXT}a`], null, 0]);
  assert.equal(api.writes[0]?.writeId, api.writes[1]?.writeId, 'a retry must reuse the write id');
});

test('a save whose reply was lost is not a remote version', async (context) => {
  for (const isTold of [true, false]) {
    const { entry, api, drafts, after, tell } = await open(context);
    api.lost = 1;
    entry.edit(TEXT.replace('two', 'two a'), 'source', true);
    await after(1_000);
    assert.deepEqual([api.values(), entry.saveError], [[TEXT.replace('two', 'two a')], 'Ringleaf has stopped.']);
    entry.edit(TEXT.replace('two', 'two ab'), 'source', true);
    if (isTold) await tell();
    assert.equal(entry.remoteVersion, null);
    await after(10_000);
    assert.deepEqual(
      [api.values(), entry.saveError, entry.dirty, drafts.size],
      [[TEXT.replace('two', 'two ab')], null, false, 0],
    );
    context.mock.timers.reset();
  }
});

test('edits after a lost reply are saved after closing', async (context) => {
  const { entry, api, after } = await open(context);
  api.lost = 1;
  entry.edit(TEXT.replace('two', 'two a'), 'source', true);
  await after(1_000);
  entry.edit(TEXT.replace('two', 'two ab'), 'source', true);
  entry.close();
  await after(10_000);
  assert.deepEqual(api.values(), [TEXT.replace('two', 'two ab')]);
});

test('a draft is based on the save running when its window closed', async (context) => {
  const left = { text: 'one abc', contentType: 'text/plain', context: 'old', saved: 'one', sent: 'one ab' };
  const { entry, api } = await open(context, { there: [sibling('me:1', 'one ab')], draft: left, earlier: ['one'] });
  assert.deepEqual([entry.text, entry.remoteVersion, entry.draftRestored], ['one abc', null, true]);
  await entry.save();
  assert.deepEqual(api.values(), ['one abc']);
});

test('a draft keeps the content type that others chose', async (context) => {
  const { entry, api, after, again, theirs } = await open(context);
  api.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
  entry.edit(`${TEXT}a`, 'source', true);
  entry.close();
  await settle();
  await theirs(TEXT, 'text/markdown');
  const next = await again();
  await after(10_000);
  assert.deepEqual(
    [next.contentType, api.values(), api.read.siblings[0]?.contentType],
    ['text/markdown', [`${TEXT}a`], 'text/markdown'],
  );
});

test('a draft stays if a longer one does not fit', async (context) => {
  const { entry, api, drafts, after } = await open(context);
  const refusal = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };
  api.failures = [refusal, refusal];
  entry.edit(`${TEXT}a`, 'source', true);
  await after(1_000);
  const first = drafts.getItem(DRAFT);
  drafts.charsMax = 100;
  entry.edit(`${TEXT}a${'b'.repeat(100)}`, 'source', true);
  await after(1_000);
  assert.deepEqual([drafts.getItem(DRAFT), drafts.size], [first, 1]);
  await after(10_000);
  assert.deepEqual(
    [api.values(), drafts.size],
    [[`${TEXT}a${'b'.repeat(100)}`], 0],
    'the draft must be removed after the save',
  );
});

test('removing a saved draft does not drop later edits', async (context) => {
  const { entry, api, drafts, after, theirs, again } = await open(context, { earlier: [`${TEXT}a`] });
  const refusal = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };
  api.failures = [refusal, refusal, refusal];
  entry.edit(`${TEXT}a`, 'source', true);
  await after(1_000);
  drafts.charsMax = 100;
  entry.edit(`${TEXT}a${'b'.repeat(100)}`, 'source', true);
  await after(500);
  entry.close();
  await settle();
  api.failures = [];
  await theirs(TEXT.replace('one', 'ONE'));
  assert.match((await again()).text, /ab{100}$/);
});

test('an old draft is merged with later versions', async (context) => {
  const joined = await open(context, { draft: draftOf('one\n\n\n\nmine\n') });
  assert.deepEqual(
    [
      joined.entry.text.includes('mine'),
      joined.entry.text.includes('three'),
      joined.entry.draftRestored,
      joined.api.writes.length,
    ],
    [true, true, true, 0],
  );
  context.mock.timers.reset();
  const saved = await open(context, { draft: draftOf('ONE\n'), earlier: ['ONE\n'] });
  assert.deepEqual([saved.entry.text, saved.entry.remoteVersion, saved.entry.dirty], [TEXT, null, false]);
  context.mock.timers.reset();
  const other = await open(context, { draft: draftOf('ONE\n') });
  assert.deepEqual([other.entry.text, other.entry.draftRestored], [TEXT.replace('one', 'ONE'), true]);
});

test('a draft that equals an older version is not treated as saved', async (context) => {
  const { entry, drafts } = await open(context, { draft: draftOf('ONE\n'), earlier: ['one\n', 'ONE\n'] });
  assert.deepEqual([entry.draftRestored, drafts.size], [true, 1]);
});

test('a draft is restored once a conflict with a file is resolved', async (context) => {
  const { entry, api, drafts, theirs } = await open(context, {
    draft: draftOf('ONE\n'),
    there: [sibling('ada:1', TEXT), sibling('bo:1', '/w==', { encoding: 'base64' })],
  });
  assert.deepEqual([entry.inConflict, entry.draftRestored], [true, false]);
  await theirs(TEXT);
  assert.deepEqual(
    [entry.text, entry.draftRestored, api.writes.length, drafts.size],
    [TEXT.replace('one', 'ONE'), true, 0, 1],
  );
});

test('undo never breaks a list that others emptied', async (context) => {
  const { entry, theirs } = await open(context);
  const list = '{"items": [{"id": "a", "text": "one", "done": false}]}';
  entry.setContentType('application/json');
  entry.edit(list, 'source', false);
  await entry.save();
  entry.edit(list.replace('false', 'true'), 'items', false);
  await entry.save();
  await theirs('{"items": []}', 'application/json');
  entry.undo();
  assert.equal(entry.text, '{"items": []}');
});

test('a device without a copy polls for changes', async (context) => {
  const { entry, api, after } = await open(context, { primaries: ['ada', 'ben'] });
  for (const text of ['four\n', 'five\n']) {
    api.intrude(text);
    api.read = { ...api.read, siblings: api.read.siblings.slice(-1) };
    await after(2_000);
    assert.equal(entry.text, text);
  }
});

test('the local copy is shown at once, then updated', async (context) => {
  let answer = (): void => undefined;
  const asked = new Promise<void>((resolve) => (answer = resolve));
  const { entry, api, after } = await open(context, { held: { text: 'one\n\ntwo\n', asked } });
  assert.equal(entry.text, 'one\n\ntwo\n', 'the local copy must show before the peers reply');
  entry.edit('one, mine\n\ntwo\n', 'source', true);
  answer();
  await settle();
  assert.equal(entry.text, TEXT.replace('one', 'one, mine'));
  await after(1_000);
  assert.deepEqual(api.values(), [TEXT.replace('one', 'one, mine')]);
});

test('edits made during a refresh are kept', async (context) => {
  const { entry, api, after } = await open(context);
  const confirmed = api.read;
  api.read = { ...confirmed, maybeStale: true };
  await entry.load();
  api.read = confirmed;
  const looked = entry.refresh();
  entry.edit(`${TEXT}a`, 'source', true);
  await looked;
  assert.equal(entry.text, `${TEXT}a`);
  await after(1_000);
  assert.deepEqual(api.values(), [`${TEXT}a`]);
});

test('a note is read-only while it is renamed', async (context) => {
  const { entry, api, moves, after } = await open(context);
  entry.edit(`${TEXT}a`, 'source', true);
  void moves.move({ ...NAME, isFolder: false }, { ...NAME, key: 'later' });
  entry.edit(`${TEXT}ab`, 'source', true);
  await after(1_000);
  assert.deepEqual(api.values(), [`${TEXT}a`], 'text typed before the rename must be saved');
});

test('edits are saved before a note is renamed', async (context) => {
  const { entry, api, moves } = await open(context);
  entry.edit(`${TEXT}a`, 'source', true);
  void moves.move({ ...NAME, isFolder: false }, { ...NAME, key: 'later' });
  await settle();
  assert.deepEqual(api.values(), [`${TEXT}a`]);
  assert.equal(await entry.settle(), true);
});

test('following a link to a missing note writes nothing', async (context) => {
  const gone = sibling('ada:1', null, { deleted: true });
  const { entry, api, after } = await open(context, {
    there: [gone],
    begun: { kind: 'note', text: undefined, savesAtOnce: false },
  });
  await after(10_000);
  entry.flush();
  await after(10_000);
  assert.deepEqual([entry.isNew, entry.dirty, api.writes.length], [true, false, 0]);
  entry.edit('a', 'source', true);
  await after(1_000);
  assert.deepEqual(api.values(), ['a']);
});

test('a stale read reverts nothing', async (context) => {
  const { entry, api, after, tell } = await open(context);
  const old = api.read;
  entry.edit(`${TEXT}a`, 'source', true);
  await after(1_000);
  api.read = { ...old, context: 'late' };
  await tell();
  assert.equal(entry.text, `${TEXT}a`);
});

test('a second reply keeps the edits made after the first', async (context) => {
  for (const pauseMs of [100, 1_500]) {
    const { app, api, after, again, answerLate, answerAtOnce } = await open(context);
    const answers = answerLate();
    const next = await again();
    // A teammate's device has come back.
    void next.refresh();
    await settle();
    answers.shift()?.();
    answerAtOnce();
    await settle();
    next.edit(`${TEXT}typed`, 'source', true);
    await after(pauseMs);
    for (const answer of answers) answer();
    await settle();
    assert.deepEqual([next.text, app.undo.last?.label], [`${TEXT}typed`, 'Edited k']);
    await after(10_000);
    assert.deepEqual(api.values(), [`${TEXT}typed`]);
    assert.notEqual(next.undo(), undefined);
    context.mock.timers.reset();
  }
});

test('closing a key saves the last text', async (context) => {
  const { entry, api } = await open(context);
  entry.edit(`${TEXT}a`, 'source', true);
  entry.close();
  await settle();
  assert.deepEqual(api.values(), [`${TEXT}a`]);
});

test('a closed text is saved once saving works again', async (context) => {
  const { entry, api, drafts, after } = await open(context);
  const refusal = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };
  api.failures = [refusal, refusal];
  entry.edit(`${TEXT}a`, 'source', true);
  entry.close();
  await settle();
  await after(2_000);
  assert.deepEqual([api.values(), drafts.size], [[TEXT], 1]);
  await after(4_000);
  assert.deepEqual([api.values(), drafts.size], [[`${TEXT}a`], 0]);
});

test('a reopened text continues its pending save', async (context) => {
  const { entry, api, after, again } = await open(context);
  api.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
  entry.edit(`${TEXT}a`, 'source', true);
  entry.close();
  await settle();
  const next = await again();
  assert.deepEqual([next.text, next.draftRestored], [`${TEXT}a`, false]);
  next.edit(`${TEXT}ab`, 'source', true);
  await after(10_000);
  assert.deepEqual([api.values(), next.dirty], [[`${TEXT}ab`], false]);
});

test('a pending edit is saved even if reopening its key fails', async (context) => {
  const { entry, api, after, again } = await open(context);
  api.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
  entry.edit(`${TEXT}a`, 'source', true);
  entry.close();
  await settle();
  const { get } = api;
  api.get = () => Promise.reject(new Error('Ringleaf has stopped.'));
  const next = await again();
  assert.equal(next.loadError, 'Ringleaf has stopped.');
  next.close();
  api.get = get;
  await after(10_000);
  assert.deepEqual(api.values(), [`${TEXT}a`]);
});

test('a pending edit is saved even if its key reopens in conflict', async (context) => {
  const { entry, api, drafts, after, again } = await open(context);
  const refusal = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };
  api.failures = [refusal, refusal];
  drafts.charsMax = 10;
  entry.edit(`${TEXT}typed`, 'source', true);
  entry.close();
  await settle();
  api.intrude('theirs\n');
  const next = await again();
  assert.equal(next.inConflict, true);
  next.close();
  for (const pauseMs of [10_000, 10_000]) await after(pauseMs);
  assert.ok(api.values().includes(`${TEXT}typed`), api.values().join());
});

test('invalid input survives closing the record', async (context) => {
  const { entry, api, after, again } = await open(context);
  const held = [{ field: 'count', part: 'value', typed: '12 pieces', why: 'Enter a number.' }];
  entry.invalidReason = 'Enter a number.';
  entry.storeInvalidInputs(held);
  entry.edit(`${TEXT}a`, 'source', true);
  await after(10_000);
  assert.equal(api.writes.length, 0);
  entry.close();
  await after(10_000);
  assert.deepEqual([api.values(), api.writes.length], [[`${TEXT}a`], 1], 'the valid input must be saved');
  const next = await again();
  assert.deepEqual([next.invalidInputs, next.text, next.draftRestored], [held, `${TEXT}a`, false]);
  next.storeInvalidInputs([]);
  await after(1_000);
  assert.deepEqual((await again()).invalidInputs, []);
});

test('invalid input waits until two siblings are merged', async (context) => {
  const held = [{ field: 'price', part: 'value', typed: '12,', why: 'Enter a number.' }];
  const { entry, api, drafts, after, theirs } = await open(context, {
    draft: { ...draftOf('ONE\n'), held },
    there: [sibling('ada:1', TEXT), sibling('bo:1', 'two\n')],
  });
  await after(1_000);
  assert.match(drafts.getItem(DRAFT) ?? '', /ONE/, 'the invalid input must be stored with its draft');
  api.read = { ...api.read, siblings: api.read.siblings.slice(1) };
  await theirs(TEXT);
  assert.deepEqual(entry.invalidInputs, held);
});

test('two windows closed with unsaved edits leave two drafts', async (context) => {
  const { entry, api, drafts, after, again } = await open(context);
  const other = await again('second');
  api.failures = Array.from({ length: 9 }, () => ({ code: 'STORE_READ_ONLY', message: 'The disk is full.' }));
  entry.edit(TEXT.replace('one', 'one, first'), 'source', true);
  other.edit(TEXT.replace('three', 'three, second'), 'source', true);
  await after(500);
  assert.equal(drafts.size, 2);
  api.failures = [];
  for (const window of ['third', 'fourth']) {
    const next = await again(window);
    assert.equal(next.draftRestored, true);
    await next.save();
    next.close();
  }
  assert.deepEqual(
    [api.values(), drafts.size],
    [[TEXT.replace('one', 'one, first').replace('three', 'three, second')], 0],
  );
});

test('the entry reports a draft that did not fit', async (context) => {
  const { entry, api, drafts, after } = await open(context);
  drafts.charsMax = 300;
  api.failures = [{ code: 'STORE_READ_ONLY', message: 'The disk is full.' }];
  entry.edit('x'.repeat(400), 'source', true);
  await after(1_000);
  assert.deepEqual([entry.saveError, entry.draft.isOutOfSpace, drafts.size], ['The disk is full.', true, 0]);
  entry.edit('x', 'source', true);
  await after(500);
  assert.deepEqual([entry.draft.isOutOfSpace, drafts.size], [false, 1]);
});

test('a draft of another window stays', async (context) => {
  const { drafts, after, theirs } = await open(context);
  drafts.setItem(LEFT_DRAFT, JSON.stringify({ text: 'typed elsewhere', contentType: 'text/plain', context: 'old' }));
  await theirs('four\n');
  await after(10_000);
  assert.equal(drafts.size, 1);
});

test('choosing an encoding keeps the bytes', async (context) => {
  const there = sibling('ada:1', 'z/Do4uXy', {
    encoding: 'base64',
    text: { value: 'Ïðèâåò', charset: 'windows-1252', isGuess: true },
  });
  const { entry, api } = await open(context, { there: [there] });
  assert.deepEqual([entry.text, entry.readAs?.isGuess], ['Ïðèâåò', true]);
  await entry.chooseCharset('windows-1251');
  const [{ writeId, ...write } = assert.fail('nothing was written'), ...others] = api.writes;
  assert.ok(writeId !== undefined);
  assert.deepEqual(
    [write, others],
    [
      {
        ...NAME,
        value: 'z/Do4uXy',
        encoding: 'base64',
        contentType: 'text/plain; charset=windows-1251',
        context: 'c0',
      },
      [],
    ],
  );
});

test('a PDF is binary even if it is valid UTF-8', async (context) => {
  const pdf = await open(context, { there: [sibling('ada:1', '%PDF-1.4\n', { contentType: 'application/pdf' })] });
  assert.deepEqual([pdf.entry.binary, pdf.entry.readOnly], [true, true]);
});

test('a text mislabelled as PDF is a text', async (context) => {
  const { entry } = await open(context, { there: [sibling('ada:1', TEXT, { contentType: 'application/pdf' })] });
  assert.equal(entry.binary, false);
});
