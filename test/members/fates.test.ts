/** What becomes of records that people move and delete apart. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const read = (device: Device, key: string) => device.call('get', { bucket, key, r: 'one' });
const remove = (device: Device, key: string) => device.call('deleteRecord', { bucket, key });
const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to }, folder: from.endsWith('/') });

async function save(device: Device, key: string, value: string): Promise<void> {
  const { context } = await read(device, key);
  const content = { value, encoding: 'utf8', contentType: 'text/markdown', fallback: true } as const;
  await device.call('put', { bucket, key, ...content, ...(context !== '' && { context }) });
}

/** Each key's siblings, with `-` for a deletion and `?` for a question about the title. */
async function notesAt(device: Device): Promise<Record<string, string>> {
  const notes: Record<string, string> = {};
  for (const { key } of (await device.call('keys', { bucket })).keys) {
    const { siblings, otherTitle } = await read(device, key);
    notes[key] =
      siblings
        .map(({ value }) => value ?? '-')
        .toSorted()
        .join('|') + (otherTitle ? '?' : '');
  }
  return notes;
}

/** A team that has these notes. Ben can part from it. */
async function setUp(t: TestContext, notes: Record<string, string>, historyVersions?: number) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  if (historyVersions !== undefined) await ada.call('setBucket', { bucket, historyVersions });
  await save(ada, 'Scrap', '');
  await remove(ada, 'Scrap');
  for (const [key, value] of Object.entries(notes)) await save(ada, key, value);
  async function part(): Promise<void> {
    await team.pass(5_000);
    await team.separate([ada, cleo], [ben]);
  }
  async function meet(): Promise<Record<string, string>> {
    await team.heal();
    await team.pass(90_000);
    const found = await notesAt(ada);
    assert.deepEqual([await notesAt(ben), ada.errors, ben.errors], [found, [], []]);
    return found;
  }
  return { team, ada, ben, cleo, part, meet };
}

test('two notes that are moved to one key stay two, each with its id', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': 'a', 'B.md': 'b' });
  const { ids } = await ada.call('recordIds', { bucket, keys: ['A.md', 'B.md'] });
  await part();
  await move(ada, 'A.md', 'X.md');
  await move(ben, 'B.md', 'X.md');
  await save(ada, 'B.md', 'b2');
  await save(ben, 'A.md', 'a2');
  const notes = await meet();
  assert.deepEqual(Object.keys(notes), ['X 2.md', 'X.md']);
  for (const [at, text] of ['a2', 'b2'].entries()) {
    const key = Object.keys(notes).find((one) => notes[one] === text);
    assert.deepEqual(await ben.call('findRecord', { id: ids[at]! }), { state: 'found', bucket, key });
  }
});

// @tier ci, portable
test('a moved note yields its key to one created there, and two creations stay siblings', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': 'a' });
  await part();
  await move(ada, 'A.md', 'X.md');
  await save(ben, 'X.md', 'x');
  await save(ada, 'Y.md', 'one');
  await save(ben, 'Y.md', 'two');
  assert.deepEqual(await meet(), { 'X 2.md': 'a', 'X.md': 'x', 'Y.md': 'one|two' });
});

// @tier ci, portable
test('a note’s own move beats those of its folder, without a question', async (t) => {
  const titles = ['1.md', '2.md', '3.md'];
  const within = (folder: string) => Object.fromEntries(titles.map((title) => [folder + title, title]));
  const { ada, ben, part, meet } = await setUp(t, { ...within('a/'), 'a/Old.md': 'renamed' });
  await part();
  for (const title of titles) await move(ben, `a/${title}`, `done/${title}`);
  await move(ben, 'a/Old.md', 'a/New.md');
  await move(ada, 'a/', 'b/');
  await move(ada, 'b/', 'c/');
  assert.deepEqual(await meet(), { ...within('done/'), 'c/New.md': 'renamed' });
});

for (const historyVersions of [undefined, 0])
  // @tier ci, portable
  test(`a rewritten link revives no note and hides no edit, ${historyVersions === 0 ? 'without' : 'with'} a history`, async (t) => {
    const notes = { 'A.md': 'a', 'Gone.md': '[[A]]', 'Edited.md': '[[A]]' };
    const { ada, ben, part, meet } = await setUp(t, notes, historyVersions);
    await part();
    await save(ada, 'Edited.md', '[[A]] and more');
    await move(ada, 'A.md', 'B.md');
    await remove(ben, 'Gone.md');
    await remove(ben, 'Edited.md');
    assert.deepEqual(await meet(), { 'B.md': 'a', 'Edited.md': '-|[[B]] and more' });
  });

// @tier ci, portable
test('an undeleted note survives the deletion of its rival copy', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'a/N.md': 'kept', 'a/Gone.md': 'gone' });
  await part();
  await remove(ada, 'a/N.md');
  await save(ada, 'a/N.md', 'kept');
  await move(ben, 'a/', 'b/');
  await remove(ben, 'b/N.md');
  await remove(ben, 'b/Gone.md');
  await move(ada, 'a/', 'c/');
  assert.match(Object.values(await meet()).join(), /^(-\|)?kept$/);
});

// @tier ci, portable
test('undeleting a note does not revive the one that had taken its title', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'N.md': 'first' });
  const { id } = await ada.call('startDeletion', { items: [{ bucket, key: 'N.md' }] });
  await ada.call('awaitJob', { id });
  await save(ada, 'N.md', 'second');
  await part();
  await ada.call('awaitJob', { id: (await ada.call('undoJob', { id })).id });
  await remove(ben, 'N.md');
  assert.deepEqual(await meet(), { 'N 2.md': 'first' });
});

// @tier ci, portable
test('a note that is undeleted apart from the reuse of its title gets a number', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'N.md': 'first' });
  await remove(ada, 'N.md');
  await part();
  await save(ada, 'N.md', 'first');
  await save(ben, 'N.md', 'second');
  assert.deepEqual(await meet(), { 'N 2.md': 'first', 'N.md': 'second' });
});

// @tier ci, portable
test('a folder that moves away and back renews no expired note', async (t) => {
  const { team, ada, ben, part, meet } = await setUp(t, { 'a/N.md': 'old' });
  await part();
  await ada.call('setExpiry', { bucket, afterS: 1 });
  await team.until(async () => {
    await ada.call('runExpiry', { bucket });
    assert.deepEqual(await notesAt(ada), {});
  });
  await ada.call('removeExpiry', { bucket });
  await move(ben, 'a/', 'b/');
  await move(ben, 'b/', 'a/');
  assert.deepEqual(await meet(), {});
});

// @tier ci, portable
test('a rewritten link does not clash with an edit of that link’s line', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': 'a', 'Cut.md': 'See [[A]]', 'Kept.md': 'See [[A]]' });
  await part();
  await move(ada, 'A.md', 'B.md');
  await save(ben, 'Cut.md', 'See nothing');
  await save(ben, 'Kept.md', 'See ![[A|this]]!');
  assert.deepEqual(await meet(), { 'B.md': 'a', 'Cut.md': 'See nothing', 'Kept.md': 'See ![[B|this]]!' });
});

// @tier ci, portable
test('rival copies that have moved on merge, with a reverted change, unless their edits clash', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': '1\n\n2', 'B.md': 'b' });
  await save(ada, 'A.md', 'one\n\n2');
  await part();
  for (const [device, folder, texts] of [
    [ada, 'a', { 'A.md': '1\n\n2', 'B.md': 'ada' }],
    [ben, 'b', { 'A.md': 'one\n\ntwo', 'B.md': 'ben' }],
  ] as const)
    for (const [key, text] of Object.entries(texts)) {
      await move(device, key, `same/${key}`);
      await save(device, `same/${key}`, text);
      await move(device, `same/${key}`, `${folder}/${key}`);
    }
  assert.deepEqual(Object.values(await meet()).toSorted(), ['1\n\ntwo?', 'ada|ben?']);
});

// @tier ci, portable
test('a note’s own move beats the deletion of its rival copy, without a conflict', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': 'a' });
  await part();
  await move(ada, 'A.md', 'B.md');
  await move(ada, 'B.md', 'C.md');
  await remove(ada, 'C.md');
  await move(ben, 'A.md', 'D.md');
  assert.deepEqual(await meet(), { 'C.md': 'a?' });
});

// @tier ci, portable
test('a question about the title returns with its note, and does not pass to a new one', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': 'a' });
  await part();
  await move(ada, 'A.md', 'B.md');
  await move(ada, 'B.md', 'C.md');
  await move(ben, 'A.md', 'D.md');
  assert.deepEqual(await meet(), { 'C.md': 'a?' });
  await remove(ada, 'C.md');
  await ada.call('undelete', { bucket, key: 'C.md' });
  assert.deepEqual(await notesAt(ada), { 'C.md': 'a?' });
  await remove(ada, 'C.md');
  await save(ada, 'C.md', 'new');
  assert.deepEqual(await meet(), { 'C.md': 'new' });
});

// @tier ci, portable
test('a late edit that joins one side of a conflict does not settle it', async (t) => {
  const { team, ada, ben, cleo, part, meet } = await setUp(t, { 'A.md': '1\n\n2' });
  await part();
  await save(ben, 'A.md', 'ben\n\n2');
  await save(ada, 'A.md', 'ada\n\n2');
  await move(ada, 'A.md', 'B.md');
  await team.pass(5_000);
  await team.separate([ada], [ben], [cleo]);
  await move(ada, 'B.md', 'C.md');
  await save(cleo, 'B.md', 'ada\n\ncleo');
  await team.separate([ada, ben], [cleo]);
  await team.pass(90_000);
  const { 'C.md': text = '' } = await meet();
  assert.deepEqual(text.match(/ada|ben|cleo/g)?.toSorted(), ['ada', 'ben', 'cleo']);
});

for (const isDeleted of [false, true])
  // @tier ci, portable
  test(`a late edit of a replaced note ${isDeleted ? 'yields to a deletion that saw it' : 'keeps it'}`, async (t) => {
    const { team, ada, ben, cleo, part, meet } = await setUp(t, { 'A.md': 'a' });
    await part();
    await remove(ben, 'A.md');
    await save(ben, 'A.md', 'new');
    await save(ada, 'A.md', 'a2');
    await team.pass(5_000);
    await team.separate([ada, ben], [cleo]);
    await (isDeleted ? remove(cleo, 'A.md') : save(cleo, 'A.md', 'a3'));
    await team.until(async () => assert.deepEqual(await notesAt(ada), { 'A 2.md': 'a2', 'A.md': 'new' }), 90_000);
    assert.deepEqual(await meet(), { 'A.md': 'new', ...(!isDeleted && { 'A 2.md': 'a3' }) });
  });

// @tier ci, portable
test('a move survives the deletion that followed an equal move', async (t) => {
  const { ada, ben, part, meet } = await setUp(t, { 'A.md': 'a' });
  await part();
  await move(ada, 'A.md', 'X.md');
  await remove(ada, 'X.md');
  await move(ben, 'A.md', 'X.md');
  assert.deepEqual(await meet(), { 'X.md': 'a' });
});
