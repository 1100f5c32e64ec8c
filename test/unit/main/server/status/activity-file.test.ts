import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { ActivityFile } from '../../../../../main/server/status/activity-file.ts';
import { ActivityLog } from '../../../../../main/server/status/activity.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';

async function setUp(t: TestContext) {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-activity-'));
  t.after(() => rm(dir, { recursive: true, force: true }));
  const clock = new VirtualClock();
  const start = async (team = 'shed') => {
    const scope = testScope(clock);
    const log = new ActivityLog(clock, () => file.saveSoon());
    const file = new ActivityFile(scope, dir, log);
    await file.open(team);
    const put = (key: string): void =>
      log.notice({ kind: 'put', bucket: 'b', key, context: () => '', by: 'ada', writtenAt: 0 });
    const entries = (after = 0) => log.page({ after, limit: 1_000 }).entries;
    return {
      log,
      scope,
      put,
      entries,
      keys: () => entries().map((entry) => ('key' in entry ? entry.key : entry.kind)),
    };
  };
  return { path: join(dir, 'activity.json'), start, clock };
}

test('entries survive a restart, with their order and bounds', async (t) => {
  const { start } = await setUp(t);
  const first = await start();
  first.log.trace({ kind: 'liveness', member: 'ben', from: 'alive', to: 'down', reason: '' });
  for (let index = 0; index < 400; index += 1) first.put(`k${index}`);
  await first.scope.stop();

  const second = await start();
  assert.deepEqual(second.entries(), first.entries());
  second.put('new');
  assert.equal(second.entries(first.log.revision).length, 1);
  const keys = second.keys();
  assert.deepEqual([keys.length, keys[0], ...keys.slice(-2)], [301, 'new', 'k101', 'away']);
  await second.scope.stop();
  assert.deepEqual((await start('another team')).entries(), []);
});

test('entries are saved in the background, without a shutdown', async (t) => {
  const { path, start, clock } = await setUp(t);
  (await start()).put('k');
  assert.equal(existsSync(path), false);
  await clock.advance(6_000);
  await soon(async () => assert.ok(existsSync(path), 'the list is saved'));
  assert.deepEqual((await start()).keys(), ['k']);
});

test('damaged entries and unknown kinds are skipped, and damaged files are archived', async (t) => {
  const { path, start } = await setUp(t);
  const first = await start();
  for (const key of ['a', 'b', 'c']) first.put(key);
  await first.scope.stop();
  const text = await readFile(path, 'utf8');
  await writeFile(path, text.replace('"put"', '"later"').replace('"key":"a"', '"key":7'));
  assert.deepEqual((await start()).keys(), ['b']);
  await writeFile(path, text.replace(/"at":"\d/, '"at":"x'));
  assert.deepEqual((await start()).keys(), ['b', 'a']);
  for (const [index, damaged] of ['', 'null', text.slice(0, 90)].entries()) {
    await writeFile(path, damaged);
    assert.deepEqual((await start()).keys(), []);
    assert.equal(await readFile(`${path}.unreadable-${index + 1}`, 'utf8'), damaged);
  }
});

test('a list that cannot be saved stays in memory', async (t) => {
  const { path, start } = await setUp(t);
  const member = await start();
  await mkdir(path);
  member.put('k');
  await member.scope.stop();
  assert.deepEqual(member.keys(), ['k']);
});
