// @tier full: waits in real time; the simulator covers the logic
/** Daily backups with offline devices, a killed member and a real full disk. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { BackupState } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, startMember, startTeam, temporaryDir, until } from '../harness/member-harness.ts';
import { LINUX, smallDisk } from '../harness/small-disk.ts';
import { answered, type Asked } from '../harness/team-steps.ts';

const FILM_KEY = '/v1/buckets/films/keys/lift.mkv';
const NEW_TEAM = ['--create-team', 'Orchard', '--partitions', '4'];

const send = (member: Asked, method: string, path: string, body: object) =>
  member.ask(method, path, { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } });
const run = async (member: Asked): Promise<BackupState> => (await member.ask('POST', '/v1/backups/run')).json();
const namesIn = async (dir: string): Promise<readonly string[]> => (await readdir(dir, { recursive: true })).sort();

test('a backup without the other devices names them, and the complete one stays', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const members = await startTeam(dir, 3);
  t.after(() => Promise.all(members.map((member) => member.kill())).then(() => removeDir(dir)));
  const [anna = assert.fail(), ...others] = members;
  await answered(() => anna.ask('PUT', FILM_KEY, { body: randomBytes(2_000_000) }));
  await send(anna, 'PUT', '/v1/backups', { dir, keep: 1 });
  await until('a backup is complete', async () => (await run(anna)).last?.complete === true);
  await Promise.all(others.map((member) => member.kill()));
  await until("Anna's peers are offline", async () => (await anna.ask('GET', '/v1/status')).json().counts.alive === 1);
  await run(anna);
  const { last, error } = await run(anna);
  assert.deepEqual([error, last?.complete, last?.withoutContents], [undefined, false, undefined]);
  assert.deepEqual(last?.away?.toSorted(), others.map(({ memberId }) => memberId).sort());
  const { backups } = (await anna.ask('GET', '/v1/backups/list')).json();
  assert.deepEqual(
    backups.map(({ complete }: { complete: boolean }) => complete),
    [false, true],
  );
});

test('a backup is complete after two of five members have shut down', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const members = await startTeam(dir, 5);
  t.after(() => Promise.all(members.map((member) => member.kill())).then(() => removeDir(dir)));
  const [anna = assert.fail(), ...others] = members;
  await send(anna, 'PUT', '/v1/buckets/notes', { n: 'all', w: 2 });
  await answered(() => anna.ask('PUT', '/v1/buckets/notes/keys/plan', { body: 'text' }));
  await answered(() => anna.ask('PUT', FILM_KEY, { body: randomBytes(2_000_000) }));
  await send(anna, 'PUT', '/v1/backups', { dir });
  await until('a backup is complete', async () => (await run(anna)).last?.complete === true);
  for (const member of others.slice(2)) {
    await until('the replicas have converged', async () => {
      const { differing, leftOut } = (await member.ask('POST', '/v1/repair')).json();
      return differing === 0 && leftOut === undefined;
    });
    await member.stop();
  }
  await until('two members are offline', async () => (await anna.ask('GET', '/v1/status')).json().counts.alive === 3);
  await until('a backup without the offline members is complete', async () => {
    const { last, error } = await run(anna);
    return error === undefined && last?.complete === true;
  });
});

test('a member that is killed during a backup makes it by itself after its restart', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const drive = join(dir, 'drive');
  await mkdir(drive);
  let member = await startMember(join(dir, 'data'), 'desk', NEW_TEAM);
  t.after(() => member.kill().then(() => removeDir(dir)));
  await member.ask('PUT', FILM_KEY, { body: randomBytes(60_000_000) });
  await send(member, 'PUT', '/v1/backups', { dir: drive });
  await member.ask('POST', '/v1/backups/run?waitMs=1');
  await until('parts are being stored', async () => (await namesIn(drive)).some((name) => name.includes('contents')));
  await member.kill();
  assert.ok(!(await namesIn(drive)).some((name) => name.endsWith('.jsonl')));

  member = await startMember(join(dir, 'data'), 'desk');
  const state = async (): Promise<BackupState> => (await member.ask('GET', '/v1/backups')).json();
  assert.equal((await state()).running, undefined);
  await until('the backup is made', async () => (await state()).last !== null && !(await state()).running);
  assert.ok(!(await namesIn(drive)).some((name) => name.endsWith('.tmp')));
  const report = await send(member, 'POST', '/v1/backups/restore', { file: (await state()).last?.file, dryRun: true });
  assert.equal(report.json().failures, 0);
});

// @needs namespaces
test('a drive that fills up keeps its backups, and gets its space back', { ...TIMEOUT, ...LINUX }, async (t) => {
  const { dir, disk, start } = await smallDisk(t, 4 * 1024 * 1024);
  const member = await start(join(dir, 'data'), 'desk', NEW_TEAM);
  await member.ask('PUT', FILM_KEY, { body: randomBytes(2_000_000) });
  await send(member, 'PUT', '/v1/backups', { dir: disk, keep: 1 });
  const { last } = await run(member);
  const files = async (): Promise<readonly string[]> => (await namesIn(disk)).filter((name) => !/\/\w\w$/.test(name));
  const before = await files();
  await member.ask('PUT', '/v1/buckets/films/keys/long.mkv', { body: randomBytes(6_000_000) });
  const state = await run(member);
  assert.match(state.error?.message ?? '', /is full/);
  assert.deepEqual([state.last, await files()], [last, before]);
  const report = await send(member, 'POST', '/v1/backups/restore', { file: last?.file, dryRun: true });
  assert.equal(report.json().failures, 0);
});
