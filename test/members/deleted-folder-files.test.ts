/** The files of a deleted folder that notes elsewhere use. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const TYPES: Record<string, string> = { md: 'text/markdown', png: 'image/png', pdf: 'application/pdf' };

const nameOf = (place: string) => ({ bucket: place.split('/')[0]!, key: place.replace(/^.*?\//, '') });
const itemsOf = (...places: string[]) => places.map((place) => ({ ...nameOf(place), folder: place.endsWith('/') }));
const finish = (device: Device, { id }: { readonly id: string }) => device.call('awaitJob', { id });
const remove = async (device: Device, ...places: string[]) =>
  finish(device, await device.call('startDeletion', { items: itemsOf(...places) }));
const keysIn = async (device: Device, bucket: string) =>
  (await device.call('keys', { bucket })).keys.map(({ key }) => key);

async function write(device: Device, place: string, value = place): Promise<void> {
  const contentType = TYPES[place.split('.').at(-1)!] ?? 'application/json';
  await device.call('put', { ...nameOf(place), value, encoding: 'utf8', contentType });
}

/** The contents of the files that a note links to. A file's content is the place at which it was created. */
async function shownBy(device: Device, place: string): Promise<readonly unknown[]> {
  const shown: unknown[] = [];
  for (const { to } of (await device.call('links', nameOf(place))).links)
    shown.push(to && (await device.call('get', { ...to, r: 'one' })).siblings[0]?.value);
  return shown;
}

test('files that notes elsewhere use move there, and an undo takes them back', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  for (const bucket of ['Old', 'Desk']) await ada.call('beginBucket', { bucket });
  const used = ['Old/a/roof.png', 'Old/b/roof.png', 'Old/offer.pdf'];
  for (const place of [...used, 'Old/own.png', 'Desk/plans/roof.png']) await write(ada, place);
  await write(ada, 'Old/Inside.md', '![](own.png) ![](a/roof.png)');
  await write(ada, 'Desk/plans/Plan.md', '![](/Old/a/roof.png) ![[/Old/b/roof.png]] [Offer](/Old/offer.pdf)');
  await write(ada, 'Desk/Index.md', '[[/Old/Inside]]');
  const before = [await keysIn(ada, 'Old'), await keysIn(ada, 'Desk')];

  assert.deepEqual(await ada.call('previewDeletion', { items: itemsOf('Old/') }), {
    kept: used.toSorted().map(nameOf),
  });
  const job = await remove(ada, 'Old/');
  assert.deepEqual([job.done, job.total, job.kept, job.failed, job.linksIncomplete], [2, 2, 3, 0, undefined]);
  assert.deepEqual(await keysIn(ada, 'Old'), []);
  assert.deepEqual(await keysIn(ada, 'Desk'), [
    'Index.md',
    ...['Plan.md', 'offer.pdf', 'roof 2.png', 'roof 3.png', 'roof.png'].map((key) => `plans/${key}`),
  ]);
  assert.deepEqual(await shownBy(ada, 'Desk/plans/Plan.md'), used);

  const undo = await finish(ada, await ada.call('undoJob', { id: job.id }));
  assert.deepEqual([await keysIn(ada, 'Old'), await keysIn(ada, 'Desk')], before);
  assert.deepEqual(await shownBy(ada, 'Desk/plans/Plan.md'), used);
  assert.deepEqual(await shownBy(ada, 'Old/Inside.md'), ['Old/own.png', 'Old/a/roof.png']);

  const redo = await finish(ada, await ada.call('undoJob', { id: undo.id }));
  assert.deepEqual([redo.failures, await keysIn(ada, 'Old')], [[], []]);
  await ada.call('undelete', nameOf('Old/Inside.md'));
  assert.deepEqual(await shownBy(ada, 'Old/Inside.md'), ['Old/own.png', 'Old/a/roof.png']);
});

test('a file goes if it is chosen itself, or if its note is deleted too', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada'], { partitions: 4 });
  await ada.call('beginBucket', { bucket: 'Desk' });
  for (const name of ['a', 'b', 'c']) await write(ada, `Desk/img/${name}.png`);
  await write(ada, 'Desk/Gone.md', '![[a.png]]');
  await write(ada, 'Desk/Plan.md', '![[b.png]] ![](img/c.png)');
  await remove(ada, 'Desk/img/', 'Desk/Gone.md', 'Desk/img/b.png');
  assert.deepEqual(await keysIn(ada, 'Desk'), ['Plan.md', 'c.png']);
  assert.deepEqual(await shownBy(ada, 'Desk/Plan.md'), [null, 'Desk/img/c.png']);
});

// @tier ci
test('a deletion that a crash interrupts still moves its files and deletes its notes', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  await ada.call('beginBucket', { bucket: 'Desk' });
  for (let steps = 0; steps < 12; steps += 1) {
    const folder = `Desk/old${steps}/`;
    await write(ada, `${folder}${steps}.png`);
    await write(ada, `${folder}Inside.md`, `![](./${steps}.png)`);
    await write(ada, `Desk/Plan${steps}.md`, `![](old${steps}/${steps}.png)`);
    await team.pass(1_000);
    const job = await ada.call('startDeletion', { items: itemsOf(folder) });
    await team.pass(3 * steps);
    await ada.crash();
    await ada.start();
    const { state, failures } = await finish(ada, job);
    assert.deepEqual([state, failures], ['done', []]);
    assert.deepEqual((await ada.call('keys', { bucket: 'Desk', prefix: `old${steps}/` })).keys, []);
    assert.deepEqual(await shownBy(ada, `Desk/Plan${steps}.md`), [`${folder}${steps}.png`]);
  }
});

// @tier ci
test('with owners offline, a known link keeps its file, and the deletion says so', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cy', 'di', 'ed', 'flo'], { partitions: 8 });
  for (const bucket of ['Old', 'Desk']) await ada.call('beginBucket', { bucket });
  for (const name of ['known', 'other', 'first/remote']) await write(ada, `Old/${name}.png`);
  await write(ada, 'Desk/Plan.md', '![](/Old/known.png)');
  const { ownership } = ada.member.backend.activeSession.membership;
  const key = [...'abcdefghijklmnop'].map((name) => `${name}.md`).find((one) => !ownership.owns('ring', one))!;
  await write(ada, `ring/${key}`, '![](/Old/first/remote.png)');
  await team.pass(30_000);
  assert.equal((await remove(ada, 'Old/first/')).linksIncomplete, undefined);
  assert.deepEqual(await shownBy(ada, `ring/${key}`), ['Old/first/remote.png']);

  await team.separate([ada, ben]);
  await team.pass(30_000);
  assert.deepEqual(await ada.call('previewDeletion', { items: itemsOf('Old/') }), {
    kept: [nameOf('Old/known.png')],
    linksIncomplete: true,
  });
  const { done, kept, linksIncomplete } = await remove(ada, 'Old/');
  assert.deepEqual([done, kept, linksIncomplete], [1, 1, true]);
  assert.deepEqual(await shownBy(ada, 'Desk/Plan.md'), ['Old/known.png']);
});
