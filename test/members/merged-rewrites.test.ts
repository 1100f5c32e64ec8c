// @tier ci
/** Two members rewrite different links of a record apart, while a third deletes it and returns after a month. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { DAY_MS, MINUTE_MS } from '../../main/shared/time-of-day.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'office';

async function setUp(t: TestContext, key: string, value: string) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  const name = { bucket, key };
  const read = (device: Device) => device.call('get', { ...name, r: 'one' });
  const contentType = key.endsWith('.md') ? 'text/markdown' : 'application/json';
  async function save(device: Device, change: (text: string) => string): Promise<void> {
    const { context, siblings } = await read(device);
    const version = { value: change(siblings[0]?.value ?? ''), encoding: 'utf8', contentType } as const;
    await device.call('put', { ...name, ...version, ...(context !== '' && { context }), fallback: true });
    await team.pass(5_000);
  }
  async function rename(device: Device, from: string, to: string): Promise<void> {
    const move = { from: { bucket, key: `${from}.md` }, to: { bucket, key: `${to}.md` } };
    await device.call('move', move);
    await team.pass(5_000);
  }
  await ada.call('beginBucket', { bucket });
  for (const target of ['A.md', 'B.md'])
    await ada.call('put', { bucket, key: target, value: target, encoding: 'utf8', contentType: 'text/markdown' });
  await save(ben, () => value);

  async function deleteApart(): Promise<void> {
    await team.separate([ada], [ben]);
    await team.pass(15_000);
    await ada.call('delete', { ...name, context: (await read(ada)).context, fallback: true });
  }
  /** Ben moves the note's folder, and only Cleo learns of it. */
  async function moveFolder(from: string, to: string): Promise<void> {
    await merge();
    const items = [{ from: { bucket, key: from }, to: { bucket, key: to }, folder: true }];
    await ben.call('awaitJob', { id: (await ben.call('startMove', { items })).id });
    name.key = name.key.replace(from, to);
    await team.pass(5_000);
    await team.separate([ada], [ben]);
    await team.pass(15_000);
  }
  async function mergeRewrites(): Promise<void> {
    await rename(ben, 'A', 'A2');
    await rename(cleo, 'B', 'B2');
    const { origin, value: text } = await merge();
    assert.equal(origin, 'merged');
    assert.match(text!, /A2.*B2/s);
  }
  /** Lets Ben and Cleo meet, and returns the version that they agree on. */
  async function merge() {
    await team.separate([ada]);
    await team.pass(30_000);
    const { siblings } = await read(ben);
    assert.equal(siblings.length, 1);
    return siblings[0]!;
  }
  async function isLiveAfterMonth(): Promise<boolean> {
    for (let round = 0; round < 4; round += 1) {
      team.clock.jump(round === 0 ? 40 * DAY_MS : 20 * MINUTE_MS);
      await team.pass(11_000);
    }
    assert.deepEqual((await ben.call('history', { ...name, r: 'one' })).versions, []);
    await team.heal();
    await team.pass(MINUTE_MS);
    return (await read(ben)).siblings.some(({ deleted }) => !deleted);
  }
  return { team, ben, cleo, name, save, rename, deleteApart, moveFolder, merge, mergeRewrites, isLiveAfterMonth };
}

const setUpNote = (t: TestContext) => setUp(t, 'a/Note.md', '[[A]]\n\none\n\ntwo\n\n[[B]]\n');

test('a deletion beats merged link rewrites', TIMEOUT, async (t) => {
  const note = await setUpNote(t);
  await note.deleteApart();
  await note.mergeRewrites();
  assert.equal(await note.isLiveAfterMonth(), false);
});

test('a deletion beats further rewrites of the merge', TIMEOUT, async (t) => {
  const note = await setUpNote(t);
  await note.deleteApart();
  await note.mergeRewrites();
  await note.rename(note.ben, 'A2', 'A3');
  await note.rename(note.cleo, 'B2', 'B3');
  assert.equal(await note.isLiveAfterMonth(), false);
});

for (const when of ['before', 'after'])
  test(`an edit ${when} merged rewrites outlives a deletion`, TIMEOUT, async (t) => {
    const note = await setUpNote(t);
    await note.deleteApart();
    if (when === 'after') await note.mergeRewrites();
    await note.save(note.ben, (text) => text.replace('one', 'edited'));
    if (when === 'before') await note.mergeRewrites();
    await note.rename(note.ben, 'A2', 'A3');
    assert.equal(await note.isLiveAfterMonth(), true);
  });

for (const movesAgain of [false, true])
  test(
    `a deletion beats merged rewrites ${movesAgain ? 'between two folder moves' : 'after a folder move'}`,
    TIMEOUT,
    async (t) => {
      const note = await setUpNote(t);
      await note.deleteApart();
      await note.moveFolder('a/', 'b/');
      await note.mergeRewrites();
      await (movesAgain ? note.moveFolder('b/', 'c/') : note.rename(note.cleo, 'B2', 'B3'));
      assert.equal(await note.isLiveAfterMonth(), false);
    },
  );

test('an edit between a folder move and merged rewrites outlives a deletion', TIMEOUT, async (t) => {
  const note = await setUpNote(t);
  await note.deleteApart();
  await note.moveFolder('a/', 'b/');
  await note.save(note.ben, (text) => text.replace('one', 'edited'));
  await note.mergeRewrites();
  assert.equal(await note.isLiveAfterMonth(), true);
});

test('a deletion beats rewrites of an amended conflict that merge with its resolution', TIMEOUT, async (t) => {
  const row = await setUp(t, 'Row', JSON.stringify({ a: '[a](A.md)', price: 1, hours: 1 }));
  const { team, ben, cleo, name } = row;
  const set = (device: Device, field: string, to: string) =>
    device.call('patch', { ...name, fields: [{ field, to }], inConflict: true, fallback: true });
  await team.separate([ben]);
  await set(ben, 'price', '2');
  await set(cleo, 'price', '3');
  await team.heal();
  await team.pass(MINUTE_MS);
  await set(ben, 'hours', '2');
  await team.pass(5_000);
  await team.separate([cleo]);
  await row.save(ben, (text) => text);
  await row.deleteApart();
  await row.rename(cleo, 'A', 'A2');
  await row.merge();
  assert.equal(await row.isLiveAfterMonth(), false);
});
