/** Mirrors on a real folder and a real member, with their timers on virtual time. */
import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { chown, stat, utimes } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { Routes } from '../../../../../main/data/folder-moves/routes.ts';
import { migrateLedger } from '../../../../../main/migrations/mirror-ledger.ts';
import { Mirrors } from '../../../../../main/exchange/mirror/mirrors.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { SKIP } from '../../../../systems.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';
import { openedMember, putRecord } from '../../data/columns/lone-member.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';

const { member, engine, store } = await openedMember();

async function overwrite(name: { bucket: string; key: string }, value: string): Promise<void> {
  const { context } = await member.call('get', name);
  await member.call('put', { ...name, value, encoding: 'utf8', contentType: 'text/plain', context });
}

function folderFor(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-mirrors-'));
  t.after(() => rmSync(dir, { recursive: true }));
  return dir;
}

/** Mirrors a new folder with one file. Each bucket counts as a team, so that a test resumes only its own mirror. */
async function mirrored(t: TestContext, bucket: string) {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-mirrors-'));
  const dir = mkdtempSync(join(root, 'mirror-'));
  const clock = new VirtualClock(Date.now());
  const start = () => {
    const scope = testScope(clock);
    const mirrors = new Mirrors(scope, {
      engine,
      store,
      team: bucket,
      presence: { publish: () => undefined },
      dataDir: mkdtempSync(join(root, 'data-')),
      files: member.session().files,
      folderMoves: {
        routes: new Routes([]),
        onChange: () => () => undefined,
        removals: { record: () => assert.fail(), includes: () => assert.fail() },
        deletions: { latest: () => Promise.resolve({}), onRecord: () => () => undefined },
      },
      portsOf: (engine) => openKeys(engine),
      ownership: { ownsAll: () => true, follow: () => undefined },
      jobs: { startMove: () => assert.fail(), ended: () => assert.fail() },
      merge: () => Promise.resolve(),
      migrateLedger,
    });
    return { scope, mirrors };
  };
  const office = {
    ...start(),
    dir,
    clock,
    /** Lets time pass until the check holds. */
    soon: (check: () => unknown) => soon(() => clock.advance(2_000).then(async () => void (await check()))),
    text: async (key: string) => (await member.call('get', { bucket, key })).siblings.map(({ value }) => value).join(),
    async restart(meanwhile: () => unknown): Promise<void> {
      await office.scope.stop();
      assert.equal(clock.pending, 0, 'no timer outlives the scope');
      await meanwhile();
      Object.assign(office, start());
    },
  };
  t.after(async () => {
    await office.scope.stop();
    rmSync(root, { recursive: true });
  });
  writeFileSync(join(dir, 'a.md'), 'first');
  let isStarted = false;
  const starting = office.mirrors.start(bucket, dir, undefined).finally(() => (isStarted = true));
  await office.soon(() => assert.ok(isStarted));
  assert.deepEqual([(await starting).state, await office.text('a.md')], ['synced', 'first']);
  return office;
}

test('a mirror follows both sides, resumes after a restart, and ends for good', async (t) => {
  const office = await mirrored(t, 'notes');
  await putRecord(member, 'notes', 'b.json', { n: 1 });
  await office.soon(() => assert.equal(readFileSync(join(office.dir, 'b.json'), 'utf8'), '{"n":1}'));
  writeFileSync(join(office.dir, 'a.md'), 'second');
  await office.soon(async () => assert.equal(await office.text('a.md'), 'second'));
  assert.ok(office.scope.events.some(({ type }) => type === 'mirrors'));

  await office.restart(() => writeFileSync(join(office.dir, 'a.md'), 'third one'));
  await office.soon(async () => assert.equal(await office.text('a.md'), 'third one'));
  await office.mirrors.end('notes');
  assert.deepEqual([office.clock.pending, await store.meta('mirror'), office.scope.warnings], [0, [], []]);
});

// @tier ci, portable
test('starting a mirror again updates a locked file, whatever the length of its name', async (t) => {
  const dir = folderFor(t);
  const names = ['a.json', `${'b'.repeat(248)}.json`];
  for (const name of [...names, '.a.json.swp']) writeFileSync(join(dir, name), '{}');
  await member.call('startMirror', { bucket: 'locks', dir });
  for (const key of names) await overwrite({ bucket: 'locks', key }, '{"n":1}');
  await soon(async () => {
    const [mirror] = (await member.call('mirrors', {})).mirrors;
    assert.deepEqual([mirror?.state, mirror?.problems.map(({ name }) => name)], ['synced', ['a.json']]);
  });
  await assert.rejects(member.call('releaseMirrorFile', { bucket: 'locks', path: 'b' }), { code: 'CHANGED_MEANWHILE' });
  assert.deepEqual((await member.call('startMirror', { bucket: 'locks', dir })).problems, []);
  for (const name of names) assert.deepEqual(JSON.parse(readFileSync(join(dir, name), 'utf8')), { n: 1 });
  await member.call('stopMirror', { bucket: 'locks' });
});

// @tier ci, portable
test('only with keepDates, a first upload and a new file keep their date', async (t) => {
  const date = new Date('2019-05-06T07:08:10Z');
  const mirror = async (bucket: string, dir: string, keepDates: boolean): Promise<number> => {
    await member.call('startMirror', { bucket, dir, ...(keepDates && { keepDates }) });
    await member.call('stopMirror', { bucket });
    return (await stat(join(dir, 'a.md'))).mtimeMs;
  };
  const source = folderFor(t);
  writeFileSync(join(source, 'a.md'), 'old');
  await utimes(join(source, 'a.md'), date, date);
  for (const [bucket, keepsUpload] of [
    ['undated', false],
    ['dated', true],
  ] as const) {
    await mirror(bucket, source, keepsUpload);
    for (const keepsFile of [false, true])
      assert.equal((await mirror(bucket, folderFor(t), keepsFile)) === date.getTime(), keepsUpload && keepsFile);
  }
});

test('a replaced file keeps its group', { skip: SKIP.withoutFileModes }, async (t) => {
  const office = await mirrored(t, 'groups');
  const path = join(office.dir, 'a.md');
  const { gid } = await stat(path);
  const group = process.getuid?.() === 0 ? gid + 1 : (process.getgroups?.().find((one) => one !== gid) ?? gid);
  await chown(path, -1, group);
  await overwrite({ bucket: 'groups', key: 'a.md' }, 'second');
  await office.soon(() => assert.equal(readFileSync(path, 'utf8'), 'second'));
  assert.equal((await stat(path)).gid, group);
  await office.mirrors.end('groups');
});

test('a dry run starts nothing', async (t) => {
  const dir = folderFor(t);
  await member.call('startMirror', { bucket: 'code', dir, dryRun: true });
  assert.deepEqual([readdirSync(dir), await member.call('mirrors', {})], [[], { mirrors: [] }]);
});

test('an unreadable row is kept and reported, and stops only its own mirror', async (t) => {
  const office = await mirrored(t, 'plans');
  const bytes = Buffer.from('{"path":7}');
  await office.restart(async () => {
    const [file = assert.fail()] = await store.meta('mirror-file/');
    await store.commit([file.name, 'mirror/1/0'].map((name) => ({ kind: 'meta', name, bytes })));
  });
  await office.soon(async () => assert.match((await office.mirrors.list())[0]?.error?.message ?? '', /unreadable/));
  assert.match(office.scope.warnings.join(), /was not resumed.*pass of a mirror failed/);
  assert.equal((await store.meta('mirror')).filter((row) => bytes.equals(row.bytes)).length, 2);
  assert.equal(readFileSync(join(office.dir, 'a.md'), 'utf8'), 'first');
});
