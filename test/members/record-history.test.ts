// @tier ci, portable
/** A record keeps its history and its last change when it moves. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'notes';

const read = (device: Device, key: string) => device.call('get', { bucket, key });
const move = (device: Device, from: string, to: string) =>
  device.call('move', { from: { bucket, key: from }, to: { bucket, key: to } });

async function save(device: Device, key: string, ...texts: readonly string[]): Promise<void> {
  for (const value of texts) {
    const { context } = await read(device, key);
    const put = { bucket, key, value, encoding: 'utf8', contentType: 'text/markdown' } as const;
    await device.call('put', { ...put, ...(context !== '' && { context }) });
  }
}

test('later records do not push out the versions of a moved or deleted one', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const texts = (name: string, length: number) => Array.from({ length }, (_, at) => `${name} ${at}`);
  const history = async (device: Device, key: string) =>
    (await device.call('history', { bucket, key, r: 'one' })).versions.map(({ value }) => value).toReversed();
  await ada.call('beginBucket', { bucket });
  await save(ada, 'Draft', ...texts('moved', 6));
  await move(ada, 'Draft', 'Plan');
  await save(ada, 'Draft', ...texts('deleted', 6));
  await ada.call('deleteRecord', { bucket, key: 'Draft' });
  await save(ada, 'Draft', ...texts('new', 15));
  const ben = await team.join('ben', ada);
  await team.pass(5_000);
  await ada.stop();
  assert.deepEqual(await history(ben, 'Plan'), texts('moved', 6));
  assert.deepEqual((await history(ben, 'Draft')).slice(0, 6), texts('deleted', 6));
});

for (const settings of [{ merging: 'auto' }, { resolution: 'lww' }] as const)
  // @tier ci
  test(`a move and its rewritten links are no change, with ${JSON.stringify(settings)}`, TIMEOUT, async (t) => {
    const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
    await ada.call('setBucket', { bucket, ...settings });
    await save(ada, 'A.md', 'oak');
    await save(ada, 'Index.md', 'oak [[A]]');
    const shown = async (key: string) => {
      const { keys } = await ben.call('keys', { bucket });
      const siblings = [...(await read(ben, key)).siblings, ...(await read(ben, 'Index.md')).siblings];
      const { hits } = await ben.call('search', { q: 'oak' });
      assert.equal(hits.length, 2);
      const changes = [...keys, ...siblings].map(({ writtenAt, writtenBy }) => `${writtenAt} ${writtenBy}`);
      return [changes, hits.map(({ writtenAt }) => writtenAt).sort()];
    };
    const before = await team.until(() => shown('A.md'));
    await team.pass(5_000);
    await move(ben, 'A.md', 'B.md');
    await move(ben, 'B.md', 'A.md');
    await move(ben, 'A.md', 'C.md');
    assert.equal((await read(ada, 'Index.md')).siblings[0]?.value, 'oak [[C]]');
    assert.deepEqual(await team.until(() => shown('C.md')), before);
    const { memberId } = await ben.call('status', {});
    await team.pass(5_000);
    const changes = (await ada.call('activity', {})).entries.filter((entry) => 'by' in entry);
    assert.equal(changes[0]?.by, memberId, 'the list of changes names the mover');
    await save(ben, 'C.md', 'pine');
    assert.equal((await read(ada, 'C.md')).siblings[0]?.writtenBy, memberId);
  });

// @tier ci
test('a restore keeps rewritten links, and reports a key that another note had', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  await save(ada, 'A.md', 'oak');
  await save(ada, 'B.md', 'pine');
  await save(ada, 'Index.md', '[[A]]');
  await team.pass(5_000);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(5_000);
  await ada.call('deleteRecord', { bucket, key: 'B.md' });
  await move(ada, 'A.md', 'B.md');
  await save(ada, 'Index.md', 'spoiled');
  assert.partialDeepStrictEqual(await ada.call('restoreBucket', { bucket, at }), { restored: 1, unknown: ['B.md'] });
  assert.equal((await read(ada, 'Index.md')).siblings[0]?.value, '[[B]]');
});

// @tier ci
test('a restore keeps merged link rewrites, and reverts a late edit', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const textsAt = async (key: string) => (await read(ada, key)).siblings.map(({ value }) => value);
  await ada.call('beginBucket', { bucket });
  await ada.call('setBucket', { bucket, r: 'one', w: 'one' });
  await save(ada, 'A.md', 'oak');
  await save(ada, 'B.md', 'pine');
  await save(ada, 'Index.md', '[[A]]\n\nand\n\n[[B]]');
  await save(ada, 'Draft.md', '[[A]]\n\nis\n\ndry');
  await team.pass(5_000);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await move(ada, 'A.md', 'Oak.md');
  await move(ada, 'Draft.md', 'Plan.md');
  await move(ben, 'B.md', 'Pine.md');
  await save(ben, 'Draft.md', '[[A]]\n\nis\n\nwet');
  await team.heal();
  const index = ['[[Oak]]\n\nand\n\n[[Pine]]'];
  await team.until(async () => {
    assert.deepEqual(await textsAt('Index.md'), index);
    assert.deepEqual(await textsAt('Plan.md'), ['[[Oak]]\n\nis\n\nwet']);
  });
  await ada.call('restoreBucket', { bucket, at });
  assert.deepEqual(await textsAt('Index.md'), index);
  assert.deepEqual(await textsAt('Plan.md'), ['[[Oak]]\n\nis\n\ndry']);
});

for (const key of ['Draft', 'Rival'])
  // @tier ci
  test(`the history has the versions that were written at ${key} apart from a move`, TIMEOUT, async (t) => {
    const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
    await ada.call('beginBucket', { bucket });
    await ada.call('setBucket', { bucket, r: 'one', w: 'one' });
    await save(ada, 'Draft', 'first');
    await team.pass(5_000);
    await team.separate([ada], [ben]);
    // The copy with more moves wins.
    await move(ada, 'Draft', 'Outline');
    await move(ada, 'Outline', 'Plan');
    if (key !== 'Draft') await move(ben, 'Draft', key);
    await save(ben, key, 'replaced', 'last');
    await team.heal();
    await team.until(async () => {
      assert.equal((await read(ada, 'Plan')).siblings[0]?.value, 'last');
      assert.ok((await read(ada, key)).siblings.every(({ deleted }) => deleted));
    });
    const { versions } = await ada.call('history', { bucket, key: 'Plan' });
    const late = versions.filter(({ value }) => value !== 'first').map(({ value, at }) => [value, at?.key]);
    assert.deepEqual(late, [['replaced', key]]);
  });
