// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Saved state that cannot be read, and operations that fail in part, as a device and its command line report them. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { decodeManifest } from '../../../../../main/base/formats/manifest.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { run } from '../../cli/fake-member.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { Device } from './device.ts';

await useInlineWorkers();

test('unreadable and newer journals are kept, and the status names them until they are deleted', async (t) => {
  const device = await Device.start(t);
  const [cut, hollow, newer, unbegun] = [...'abcd'].map((digit) => digit.repeat(16));
  const files = {
    [`imports/${cut}/import.json`]: '{"format":1,"te',
    [`imports/${cut}/journal.jsonl`]: 'undo',
    [`imports/${hollow}/import.json`]: '{"format":1}',
    [`imports/${newer}/import.json`]: '{"format":2}',
    [`imports/${newer}/journal.jsonl`]: 'undo',
    [`team-copies/${hollow}/copy.json`]: '{"version":1}',
    [`team-copies/${newer}/copy.json`]: '{"version":2}',
    'editing/ab.json': '{"version":2}',
    'editing/ab/Plan.odt': 'saved',
  };
  const at = (path: string): string => join(device.dataDir, path);
  for (const [path, text] of Object.entries({ ...files, [`imports/${unbegun}/scratch/1`]: '' })) {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  }
  await device.restart();
  for (const [path, text] of Object.entries(files)) assert.equal(readFileSync(at(path), 'utf8'), text);
  assert.equal(existsSync(at(`imports/${unbegun}`)), false);

  const imports = [cut, hollow, newer].map((name) => `imports/${name}`);
  const folders = [...imports, `team-copies/${hollow}`, `team-copies/${newer}`, 'editing/ab'].map(at);
  const warnings = async (): Promise<readonly string[]> => (await device.window()('status', {})).warnings;
  await soon(async () => {
    const text = (await warnings()).join();
    assert.deepEqual(
      folders.filter((folder) => text.includes(folder)),
      folders,
    );
  });
  for (const folder of folders) rmSync(folder, { recursive: true });
  assert.deepEqual(await warnings(), []);
});

test('the command line says that a copy failed, wholly or in part', async (t) => {
  const device = await Device.start(t);
  const { id } = await device.window()('addTeam', { name: 'Mine' });
  const note = { bucket: 'notes', encoding: 'utf8', contentType: 'text/plain' } as const;
  for (const key of ['a', 'b']) await device.window()('put', { ...note, key, value: 'ours' });
  await device.window(id)('put', { ...note, key: 'a', value: 'mine' });
  const only = await run(device.dataDir, 'copy-to', 'Mine', 'notes', 'a');
  assert.deepEqual([only.code, only.out.split(';')[0]], [1, 'failed: copied 0, there already 0, failed 1']);
  const both = await run(device.dataDir, 'copy-to', 'Mine', 'notes', '--folder');
  assert.deepEqual([both.code, both.out.split(';')[0]], [1, 'incomplete: copied 1, there already 0, failed 1']);
  assert.match((await run(device.dataDir, 'copies')).out, / incomplete [^]* failed /);
});

test('a reader’s mirror has failed until its refused changes are gone', async (t) => {
  const [boss, reader] = [(await Device.start(t, 'Owners')).window(), await Device.start(t)];
  await boss('enableAccess', { enabled: true });
  const { invite } = await boss('invite', { access: 'reader' });
  const { id } = await reader.window()('addTeam', { invite });
  await soon(async () => assert.equal((await reader.window(id)('teamAccess', {})).own, 'reader'));
  const dir = join(reader.root, 'notes');
  mkdirSync(dir);
  writeFileSync(join(dir, 'Mine.md'), 'mine');
  const { code, out, err } = await run(reader.dataDir, 'mirror', 'notes', dir, '--team', id);
  assert.deepEqual([code, out.split(':')[0]], [1, 'failed']);
  assert.match(err, /Mine\.md: [^]*Couldn’t sync 1 change/);
  rmSync(join(dir, 'Mine.md'));
  const { state, error } = await reader.window(id)('startMirror', { bucket: 'notes', dir });
  assert.deepEqual([state, error], ['synced', undefined]);
});

test('the undo of a move keeps the copy of a file whose parts are gone from the source', async (t) => {
  const device = await Device.start(t);
  const call = device.window();
  const { id: team } = await call('addTeam', { name: 'Mine' });
  const name = { bucket: 'films', key: 'a.mp4' };
  await call('setBucket', { bucket: name.bucket, historyVersions: 0 });
  const { files, moves, collector } = device.session;
  const bytes = randomBytes(3 * 1024 ** 2);
  const file = { ...name, contentType: 'video/mp4', size: bytes.length };
  const stored = await files.uploads.store(file, Readable.from([bytes]));
  await moves.write({ ...name, ...stored });
  const manifest = decodeManifest(stored.value, stored.contentType) ?? assert.fail();
  const { id } = await call('startTeamCopy', { team, bucket: name.bucket, keys: [name.key], move: true, erase: false });
  assert.equal((await call('awaitJob', { id })).state, 'done');
  await soon(async () => {
    await collector.free([manifest.id]);
    await assert.rejects(files.parts.mustBeThere(manifest));
  });

  await call('undoTeamCopy', { id });
  const { state } = await call('awaitJob', { id });
  const counts = [call, device.window(team)].map(
    async (one) => (await one('keys', { bucket: name.bucket })).keys.length,
  );
  assert.deepEqual([state, ...(await Promise.all(counts))], ['failed', 0, 1]);
});

test('without a team, a copy or an export is not found', async (t) => {
  const device = await Device.start(t);
  await device.stop();
  rmSync(device.dataDir, { recursive: true });
  await device.restart();
  for (const name of ['awaitTeamCopy', 'runTeamCopy', 'stopTeamCopy', 'undoTeamCopy'] as const)
    await assert.rejects(device.window()(name, { id: '0'.repeat(16) }), { code: 'NOT_FOUND' });
  for (const name of ['awaitFolderExport', 'stopFolderExport'] as const)
    await assert.rejects(device.window()(name, { id: '0'.repeat(32) }), { code: 'NOT_FOUND' });
});

test('a device that was removed from its team lists its copies, also after a restart', async (t) => {
  const [founder, device] = await Promise.all([Device.start(t), Device.start(t, 'Mine')]);
  const { id } = await device.window()('addTeam', { invite: (await founder.window()('invite', {})).invite });
  const office = device.window(id);
  await soon(async () => assert.equal((await office('status', {})).membership?.status, 'up'));
  await office('put', { bucket: 'notes', key: 'Plan.md', value: 'Roof', encoding: 'utf8', contentType: 'text/plain' });
  const copy = await office('startTeamCopy', { team: 'first', bucket: 'notes', keys: ['Plan.md'] });
  await office('awaitJob', { id: copy.id });
  await founder.window()('removeMember', { member: (await office('status', {})).memberId });
  await soon(async () => assert.equal((await office('status', {})).membership?.status, 'removed'));
  await device.restart();
  assert.deepEqual(
    (await office('teamCopies', {})).copies.map((one) => one.id),
    [copy.id],
  );
});
