// @tier ci
/** A mirror whose rows in the store are gone or unreadable. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'office';

/** Ben has the mirror. `.env` is kept out, although Ada has deleted `.gitignore`. */
async function setUp(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  const dir = join(team.dir, 'ben-disk');
  const at = (path: string): string => join(dir, path);
  const mirrors = async () => (await ben.call('mirrors', {})).mirrors;
  const texts = async () => {
    const found: Record<string, unknown> = {};
    for (const { key } of (await ada.call('keys', { bucket })).keys)
      found[key] = (await ada.call('get', { bucket, key })).siblings.map(({ value }) => value).sort();
    return found;
  };
  const expectPause = () =>
    team.until(async () => {
      const [{ state, question } = assert.fail()] = await mirrors();
      const { safety, closing } = await ben.call('status', {});
      assert.deepEqual(
        [state, question?.reason, safety.verdict, closing.verdict],
        ['paused', 'reset', 'unstored', 'unstored'],
      );
    }, 120_000);
  mkdirSync(dir);
  for (const path of ['.gitignore', '.env', 'a.md', 'b.md', 'gone.md'])
    writeFileSync(at(path), path === '.gitignore' ? '.env' : path);
  await ben.call('startMirror', { bucket, dir });
  await ada.call('deleteRecord', { bucket, key: '.gitignore' });
  await team.until(async () => assert.equal((await mirrors())[0]?.problemCount, 1));
  return { team, ada, ben, at, mirrors, texts, expectPause };
}

test('a mirror outlasts its store, paused, and then asks before it shares a file', TIMEOUT, async (t) => {
  const { team, ada, ben, at, mirrors, texts, expectPause } = await setUp(t);
  await ben.stop();
  renameSync(join(ben.dataDir, 'store'), join(team.dir, 'lost-store'));
  await ada.call('deleteRecord', { bucket, key: 'gone.md' });
  writeFileSync(at('b.md'), 'saved');
  await ben.start();
  await expectPause();
  await ben.crash();
  await ben.start();
  await expectPause();

  const { question } = await ben.call('answerMirror', { bucket, answer: 'restore' });
  assert.deepEqual([question?.reason, question?.examples.toSorted()], ['new-files', ['.env', 'b.md', 'gone.md']]);
  assert.equal((await ben.call('status', {})).closing.verdict, 'unstored');
  writeFileSync(at('a.md'), 'later');
  await team.until(async () => assert.deepEqual(await texts(), { 'a.md': ['later'], 'b.md': ['b.md'] }), 60_000);
  assert.equal(readFileSync(at('b.md'), 'utf8'), 'saved');
  writeFileSync(at('.ringleafignore'), '.env\ngone.md');
  await ben.call('answerMirror', { bucket, answer: 'share' });
  assert.deepEqual(Object.keys(await texts()), ['a.md', 'b.md']);
  assert.match(JSON.stringify(await texts()), /saved/);

  await ben.call('stopMirror', { bucket });
  await ben.stop();
  await ben.start();
  assert.deepEqual([await mirrors(), ben.errors], [[], []]);
});

test('a mirror with unreadable settings pauses, and can be stopped', TIMEOUT, async (t) => {
  const { ben, at, mirrors, expectPause } = await setUp(t);
  const [{ name } = assert.fail()] = await ben.store.meta('mirror/');
  await ben.store.commit([{ kind: 'meta', name, bytes: Buffer.from('{') }]);
  await ben.stop();
  writeFileSync(at('a.md'), 'saved');
  await ben.start();
  await expectPause();
  await assert.rejects(ben.call('answerMirror', { bucket, answer: 'delete' }), { code: 'CHANGED_MEANWHILE' });
  await ben.call('stopMirror', { bucket });
  await ben.stop();
  await ben.start();
  assert.deepEqual([await mirrors(), await ben.store.meta('mirror/')], [[], []]);
});

test(
  'a mirror that has lost its state does not resume in a folder that another mirror has taken',
  TIMEOUT,
  async (t) => {
    const { team, ada, ben, at, expectPause } = await setUp(t);
    await ben.stop();
    renameSync(join(ben.dataDir, 'store'), join(team.dir, 'lost-store'));
    // Members of one process stand for the teams of one device.
    mkdirSync(at('other'));
    await ada.call('startMirror', { bucket: 'other', dir: at('other') });
    writeFileSync(at('b.md'), 'saved');
    await ben.start();
    await expectPause();
    await assert.rejects(ben.call('answerMirror', { bucket, answer: 'restore' }), /overlaps the mirror/);
  },
);
