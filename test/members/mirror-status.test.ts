/** Checks a member's reports of a mirror's unstored saves and open files. */
import assert from 'node:assert/strict';
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { OWN_FOLDER } from '../../main/exchange/mirror/names.ts';
import { StoreReadOnlyError } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'office';
const key = 'Budget.txt';

async function findingsAt(device: Device): Promise<readonly string[]> {
  const { findings } = await device.call('doctor', {});
  return findings.filter(({ id }) => id.endsWith('-files')).map(({ id, severity }) => `${severity} ${id}`);
}

/** Ada mirrors `key`, and `oldFiles` files in the folder `Old`. */
async function setUp(t: TestContext, oldFiles = 0) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  const dir = join(team.dir, 'mirror');
  const file = join(dir, key);
  mkdirSync(join(dir, 'Old'), { recursive: true });
  writeFileSync(file, 'first');
  for (let n = 0; n < oldFiles; n += 1) writeFileSync(join(dir, 'Old', `${n}.txt`), `file ${n}`);
  await ada.call('startMirror', { bucket, dir });
  const expectState = (state: string) =>
    team.until(async () => assert.equal((await ada.call('mirrors', {})).mirrors[0]?.state, state), 60_000);
  async function expectUnstored(reason: RegExp | null): Promise<void> {
    await team.until(async () => {
      const { safety, closing } = await ada.call('status', {});
      assert.deepEqual([safety.verdict, closing.verdict], Array(2).fill(reason ? 'unstored' : 'safe'));
      if (reason) assert.ok(safety.detail.includes(key) && reason.test(safety.detail), safety.detail);
      assert.deepEqual(await findingsAt(ada), reason ? ['warning unstored-files'] : []);
    }, 60_000);
    assert.equal(ada.member.backend.unstoredFiles().held.length, reason ? 1 : 0);
  }
  return { team, ada, ben, dir, file, expectState, expectUnstored };
}

test('a save that a paused mirror holds is unstored until the question is answered', TIMEOUT, async (t) => {
  const { ada, dir, file, expectState, expectUnstored } = await setUp(t, 21);
  rmSync(join(dir, 'Old'), { recursive: true });
  await expectState('paused');
  await expectUnstored(null);
  writeFileSync(file, 'second');
  await expectUnstored(/paused/);
  await ada.call('answerMirror', { bucket, answer: 'restore' });
  await expectUnstored(null);
});

// @tier ci
test('a save is unstored while whole passes fail, also after a restart', TIMEOUT, async (t) => {
  const { ada, file, expectUnstored } = await setUp(t);
  await ada.call('setBucket', { bucket, resolution: 'lww' });
  writeFileSync(file, 'second');
  await expectUnstored(/latest save/);
  await ada.stop();
  await ada.start();
  await expectUnstored(/latest save/);
});

// @tier ci
test('a save is unstored while the store refuses it', TIMEOUT, async (t) => {
  const { ada, file, expectUnstored } = await setUp(t);
  await expectUnstored(null);
  const commit = t.mock.method(ada.store, 'commit', () => Promise.reject(new StoreReadOnlyError('disk full')));
  writeFileSync(file, 'second');
  await expectUnstored(/disk/);
  commit.mock.restore();
  await expectUnstored(null);
});

// @tier ci
test('a save in a mirror that cannot follow its folder is unstored, also after a restart', TIMEOUT, async (t) => {
  const { team, ada, ben, file, expectState, expectUnstored } = await setUp(t);
  await ben.call('beginBucket', { bucket: 'archive' });
  await ben.call('move', { from: { bucket, key: '' }, to: { bucket: 'archive', key: 'Office/' }, folder: true });
  await expectState('failed');
  writeFileSync(file, 'first');
  await team.pass(5_000);
  await expectUnstored(null);
  writeFileSync(file, 'other');
  await expectUnstored(/has moved/);
  await ada.stop();
  await ada.start();
  await expectUnstored(/has moved/);
  await ada.call('stopMirror', { bucket });
  await expectUnstored(null);
});

// @tier ci
test('an unfinished save and an unplugged drive are no alarm, unlike a save without the marker', TIMEOUT, async (t) => {
  const { team, ada, dir, file, expectState, expectUnstored } = await setUp(t);
  await expectUnstored(null);
  writeFileSync(file, '');
  await team.until(async () => assert.deepEqual(await findingsAt(ada), ['note saving-files']), 8_000);
  assert.equal((await ada.call('status', {})).safety.verdict, 'safe');
  writeFileSync(file, 'second');
  renameSync(dir, `${dir}-away`);
  await expectState('paused');
  await team.pass(5_000);
  await expectUnstored(null);
  rmSync(join(`${dir}-away`, OWN_FOLDER), { recursive: true });
  renameSync(`${dir}-away`, dir);
  await expectUnstored(/paused/);
});

// @tier ci
test('a finished file that waits for the end of a copy is not safe to close', TIMEOUT, async (t) => {
  const { team, ada, dir, expectUnstored } = await setUp(t);
  mkdirSync(join(dir, 'app/.git'), { recursive: true });
  writeFileSync(join(dir, 'app/.env'), 'secret');
  await team.pass(30_000);
  const { safety, closing } = await ada.call('status', {});
  assert.deepEqual([safety.verdict, closing.verdict], ['saving', 'saving']);
  writeFileSync(join(dir, 'app/.gitignore'), '.env');
  await team.pass(30_000);
  await expectUnstored(null);
  mkdirSync(join(dir, 'app/lib/.git'), { recursive: true });
  writeFileSync(join(dir, 'app/lib/a.md'), 'a');
  assert.equal((await ada.call('startMirror', { bucket, dir })).state, 'synced');
  const { keys } = await ada.call('keys', { bucket, prefix: 'app/' });
  assert.deepEqual(
    keys.map((row) => row.key),
    ['app/.gitignore', 'app/lib/a.md'],
  );
});

test('whoever opens a mirrored file second is told once, and windows see who has it open', TIMEOUT, async (t) => {
  const { team, ada, ben, dir } = await setUp(t);
  const bensDir = join(team.dir, 'bens-mirror');
  await ben.call('startMirror', { bucket, dir: bensDir });
  const lock = `.~lock.${key}#`;
  const told = ({ events }: Device) => events.filter(({ type }) => type === 'openElsewhere');
  const expectAtAda = (...expected: readonly string[]) =>
    team.until(async () => {
      const windows = await ben.call('sayTyping', { bucket, key, window: 'w', unsaved: { over: [], cursor: null } });
      const hers = windows.filter(({ member }) => member === ada.member.backend.memberId);
      assert.deepEqual(hers.map(({ window }) => window).sort(), expected);
    }, 5_000);

  writeFileSync(join(dir, lock), 'Ada');
  await team.pass(30_000);
  writeFileSync(join(bensDir, lock), 'Ben');
  await team.pass(30_000);
  assert.deepEqual([told(ada), told(ben)], [[], [{ type: 'openElsewhere', file: { bucket, key }, names: ['ada'] }]]);
  await ada.call('edit', { bucket, key });
  await expectAtAda('file-maybe-open', 'file-open');
  await ada.call('endEdit', { bucket, key });
  await expectAtAda('file-open');
  rmSync(join(dir, lock));
  await expectAtAda();
  writeFileSync(join(dir, lock), 'Ada');
  await team.until(async () => assert.equal(told(ada).length, 1), 5_000);
  await ada.call('stopMirror', { bucket });
  await expectAtAda();
});
