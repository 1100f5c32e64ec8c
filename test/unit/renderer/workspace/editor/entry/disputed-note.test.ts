/** Typing in a note or a checklist that is in conflict. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { sibling } from '../../conflicts/support.ts';
import { NAME, open, TEXT } from '../open-entry.ts';

const [MINE, THEIRS] = [TEXT.replace('one', 'mine'), TEXT.replace('one', 'theirs')];
const LATER = { writtenAt: '2026-11-20T15:00:00.000Z' };
const VERSIONS = [sibling('own:1', MINE, { writtenBy: 'me' }), sibling('bo:1', THEIRS, LATER)];

async function openNote(context: TestContext, options: Parameters<typeof open>[1] = { there: VERSIONS }) {
  const page = await open(context, options);
  return { ...page, type: (letters: string) => page.entry.edit(page.entry.text + letters, 'source', true) };
}

for (const hasPaused of [true, false])
  test(`typing goes on if a conflict arrives ${hasPaused ? 'in' : 'without'} a pause`, async (context) => {
    const { entry, api, type, after, tell } = await openNote(context, {});
    entry.edit(MINE, 'source', true);
    await after(1_000);
    type('a');
    if (hasPaused) await after(1_000);
    api.intrude(THEIRS, sibling('ada:1', TEXT));
    await tell();
    assert.deepEqual([entry.text, entry.readOnly, entry.remoteVersion], [`${MINE}a`, false, null]);
    for (const letter of 'bcd') {
      type(letter);
      await after(1_000);
    }
    assert.deepEqual([api.values(), api.read.base?.value], [[THEIRS, `${MINE}abcd`], TEXT]);
  });

test('an unsaved edit that overlaps a remote one is saved beside it', async (context) => {
  const { entry, api, after, theirs } = await openNote(context, {});
  entry.edit(MINE, 'source', true);
  await theirs(THEIRS);
  assert.equal(entry.needsDecision, false);
  await after(1_000);
  assert.deepEqual([api.values(), entry.text, entry.editsSibling], [[THEIRS, MINE], MINE, true]);
});

test('somebody without a version edits the one on screen, and follows its saves', async (context) => {
  const { api, type, after, tell } = await openNote(context, { there: VERSIONS.with(0, sibling('ada:1', MINE)) });
  type('a');
  const { siblings } = await api.get({ ...NAME, contexts: true });
  const value = THEIRS.replace('theirs', 'theirs, more');
  await api.put({ ...NAME, value, encoding: 'utf8', contentType: 'text/plain', context: siblings[1]?.context ?? '' });
  await tell();
  await after(1_000);
  assert.deepEqual(api.values(), [MINE, `${value}a`]);
});

test('typing is merged into a resolution, without the rejected text', async (context) => {
  const { api, type, after, theirs } = await openNote(context);
  type('a');
  await theirs(THEIRS);
  await after(1_000);
  assert.deepEqual(api.values(), [`${THEIRS}a`]);
});

test('typing in a rejected line stays beside the resolution', async (context) => {
  const { entry, api, after, theirs } = await openNote(context);
  const more = MINE.replace('mine', 'mine, more');
  entry.edit(more, 'source', true);
  await theirs(THEIRS);
  await after(1_000);
  assert.deepEqual([api.values(), api.read.base?.value], [[THEIRS, more], MINE]);
});

test('a lost reply adds no sibling', async (context) => {
  const { api, type, after } = await openNote(context);
  api.lost = 1;
  for (const letter of 'ab') {
    type(letter);
    await after(1_000);
  }
  assert.deepEqual(api.values(), [THEIRS, `${MINE}ab`]);
});

test('a read that lacks the last save reverts nothing', async (context) => {
  const { entry, api, type, after, tell } = await openNote(context);
  const stale = api.read;
  type('a');
  await after(1_000);
  api.read = stale;
  await tell();
  assert.equal(entry.text, `${MINE}a`);
});

test('a draft replaces only its own version, whatever its context covers', async (context) => {
  const draft = { text: `${THEIRS}a`, saved: THEIRS, contentType: 'text/plain', context: 'c0' };
  const { entry, api } = await openNote(context, { there: VERSIONS, draft });
  await entry.save();
  assert.deepEqual(api.values(), [MINE, `${THEIRS}a`]);
});

test('a checklist is edited like a note, and stays apart', async (context) => {
  const list = (text: string, done = false): string => JSON.stringify({ items: [{ id: 'a', text, done }] });
  const there = ['Milk', 'Tea'].map((text) =>
    sibling(`${text}:1`, list(text), { contentType: 'application/json', origin: 'apart' }),
  );
  const { entry, api, after } = await openNote(context, { there });
  entry.edit(list('Milk', true), 'items', false);
  await after(1_000);
  assert.deepEqual(api.values(), [list('Tea'), list('Milk', true)]);
  assert.ok(api.writes.every((write) => 'keepApart' in write));
});

test('a save beside a remote version asks nothing while it is read back', async (context) => {
  const { entry, api, after, theirs, answerLate } = await openNote(context, {});
  entry.edit(MINE, 'source', true);
  await theirs(THEIRS);
  answerLate();
  await after(1_000);
  assert.deepEqual([api.values(), entry.needsDecision], [[THEIRS, MINE], false]);
});

test('a checklist stays editable beside a version without items', async (context) => {
  const there = ['[]', '[{"id":1,"text":"Tea"}]'].map((text, at) =>
    sibling(`a${at}:1`, text, { contentType: 'application/json' }),
  );
  const { entry, api, after } = await openNote(context, { there });
  const edited = '[{"id":2,"text":"Rice"}]';
  entry.edit(edited, 'items', false);
  await after(1_000);
  assert.deepEqual(api.values().slice(1), [edited]);
});

for (const there of [VERSIONS.slice(0, 1), VERSIONS])
  test(`a deletion of ${there.length} versions during a pause leaves the text on screen`, async (context) => {
    const { entry, api, type, after, tell } = await openNote(context, { there });
    await api.delete({ ...NAME, context: api.read.context });
    await tell();
    assert.deepEqual([entry.text, entry.needsDecision], [MINE, true]);
    type('a');
    await after(1_000);
    assert.deepEqual(api.values(), [null]);
    entry.keepMine();
    await after(1_000);
    assert.deepEqual(api.values(), [null, `${MINE}a`]);
  });

test('a note opens in the version that descends from the last own save', async (context) => {
  const there = VERSIONS.with(0, sibling('cleo:1', MINE, { hasLastSave: true }));
  assert.equal((await openNote(context, { there })).entry.text, MINE);
});
