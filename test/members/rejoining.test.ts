// @tier ci
/** A removed device joins again, and restores its archived store. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import type { BackupRestoreDetails, Params } from '../../main/contract/index.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import { Parts } from '../../main/data/files/parts.ts';
import { DAY_MS, MINUTE_MS } from '../../main/shared/time-of-day.ts';
import { TIMEOUT } from '../patience.ts';
import { run } from '../unit/main/cli/fake-member.ts';
import { withDiskStores } from './disk-stores.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'notes';
const from = 'store.removed-1';
const ERASED = ['by Ada.md', 'by the laptop.md'];

const write = (device: Device, key: string) =>
  device.call('put', {
    bucket,
    key,
    value: `${key} [[kept]]`,
    encoding: 'utf8',
    contentType: 'text/markdown',
    fallback: true,
  });
const keysOf = async (device: Device) => (await device.call('keys', { bucket })).keys.map(({ key }) => key);
const isOffered = async (device: Device) => (await device.call('status', {})).setAside !== undefined;

/** The laptop has one unsynced note, and two notes that the team has erased without a trace. */
async function removeLaptop(
  t: TestContext,
  prepare?: (team: VirtualTeam, ada: Device) => Promise<unknown>,
  workOffline?: (laptop: Device) => Promise<void>,
  erased = ERASED,
) {
  const { team, ada, laptop } = await formTeam(t, ['ada', 'laptop'], {
    partitions: 8,
    adapt: (parts, name) => (name === 'laptop' ? withDiskStores(parts) : parts),
  });
  await ada.call('beginBucket', { bucket });
  await prepare?.(team, ada);
  await write(ada, 'kept.md');
  await write(ada, 'by Ada.md');
  await team.pass(5_000);
  await write(laptop, 'by the laptop.md');
  await team.pass(10_000);
  await team.separate([laptop]);
  await write(laptop, 'unsynced.md');
  await workOffline?.(laptop);
  const member = laptop.member.backend.memberId;
  await laptop.stop();

  for (const key of erased) {
    const { context } = await ada.call('get', { bucket, key, r: 'one' });
    await ada.call('delete', { bucket, key, context, fallback: true });
  }
  await ada.call('removeMember', { member });
  await team.until(() => ada.call('emptyTrash', {}));
  await team.until(async () => {
    team.clock.jump(20 * DAY_MS);
    await team.pass(MINUTE_MS / 4);
    for (const key of erased) assert.deepEqual((await ada.call('get', { bucket, key })).context, '');
  }, 400 * DAY_MS);
  await team.heal();
  await laptop.start();
  await team.until(async () => assert.equal((await laptop.call('status', {})).membership?.status, 'removed'));

  async function detailsOf(id: string): Promise<BackupRestoreDetails> {
    const job = await laptop.call('awaitJob', { id });
    assert.equal(job.error, undefined);
    return job.kind === 'backup-restore' ? job.details : assert.fail();
  }

  /** Returns the keys that the preview has listed. */
  async function restore(choice: Omit<Params<'runBackupRestore'>, 'id'> = {}) {
    const { id } = await laptop.call('openBackupRestore', { name: from, from, unsynced: true });
    await laptop.call('previewBackupRestore', { id, bringBack: false });
    const { report, older } = await detailsOf(id);
    await laptop.call('runBackupRestore', { id, ...choice });
    assert.deepEqual((await detailsOf(id)).report.failed, []);
    return { selected: report.records?.first.map(({ key }) => key), older: older?.first.map(({ key }) => key) };
  }
  return { team, ada, laptop, restore };
}

test('RP-13 a rejoined device restores erased notes only on request', TIMEOUT, async (t) => {
  const { team, ada, laptop, restore } = await removeLaptop(t);
  await laptop.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await laptop.call('status', {})).membership?.status, 'up'));

  assert.deepEqual(await restore(), { selected: ['unsynced.md'], older: ERASED });
  assert.deepEqual(await keysOf(ada), ['kept.md', 'unsynced.md']);

  assert.deepEqual(await restore({ older: [{ bucket, key: 'by Ada.md' }] }), { selected: undefined, older: ERASED });
  assert.deepEqual(await keysOf(ada), ['by Ada.md', 'kept.md', 'unsynced.md']);
  assert.ok(await isOffered(laptop), 'the archive may still have a last copy');

  assert.deepEqual((await restore({ older: 'all' })).older, ['by the laptop.md']);
  assert.deepEqual(await keysOf(ada), [...ERASED, 'kept.md', 'unsynced.md']);
  assert.ok(!(await isOffered(laptop)));
});

test('RP-13 a file whose parts only the archive has is listed', TIMEOUT, async (t) => {
  const file = { bucket, key: 'site.zip' };
  const bytes = randomBytes(1_200_000);
  let manifest: ReturnType<typeof decodeManifest>;
  const { team, ada, laptop, restore } = await removeLaptop(t, async (formed, uploader) => {
    await uploader.call('limitLocalCopies', { bytesMax: 0 });
    const session = uploader.member.backend.activeSession;
    const upload = session.files.uploads.store({ ...file, contentType: 'application/zip' }, Readable.from([bytes]));
    const { value, contentType } = await formed.run(upload);
    await formed.run(writeKey({ session, engine: () => session.engine }, { ...file, contentType }, value));
    manifest = decodeManifest(value, contentType);
  });
  const { engine, files } = ada.member.backend.activeSession;
  await team.run(new Parts(engine).note(manifest!.parts[0]!.key, undefined));
  await laptop.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await laptop.call('status', {})).membership?.status, 'up'));

  assert.deepEqual((await restore({ older: [file] })).older, [...ERASED, file.key]);
  assert.ok(bytes.equals(await team.run(buffer(files.read(manifest!)))));
  assert.deepEqual((await restore()).older, ERASED);
});

test('RP-13 a rewritten link is restored unasked only in a note that the team has', TIMEOUT, async (t) => {
  const { team, ada, laptop, restore } = await removeLaptop(
    t,
    (_, device) => write(device, 'index.md'),
    async (device) => {
      await device.call('move', { from: { bucket, key: 'kept.md' }, to: { bucket, key: 'draft.md' } });
      await device.call('move', { from: { bucket, key: 'draft.md' }, to: { bucket, key: 'renamed.md' } });
    },
  );
  await laptop.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await laptop.call('status', {})).membership?.status, 'up'));

  assert.deepEqual((await restore()).older, ERASED);
  assert.deepEqual(await keysOf(ada), ['index.md', 'renamed.md', 'unsynced.md']);
  await restore({ older: [{ bucket, key: 'by Ada.md' }] });
  for (const key of ['by Ada.md', 'index.md', 'unsynced.md']) {
    const { siblings } = await ada.call('get', { bucket, key });
    assert.deepEqual(
      siblings.map(({ value }) => value),
      [`${key} [[renamed]]`],
    );
  }
});

test('RP-13 a note that moved with its folder is restored unasked only if the team has it', TIMEOUT, async (t) => {
  const erased = ['a/edited.md', 'a/erased.md', 'a/reused.md', 'a/titled.md'];
  const move = (device: Device, key: string, to: string) =>
    device.call('move', { from: { bucket, key }, to: { bucket, key: to }, folder: key.endsWith('/') });
  const { team, ada, laptop, restore } = await removeLaptop(
    t,
    async (_, device) => {
      for (const key of [...erased, 'a/live.md']) await write(device, key);
    },
    async (device) => {
      await move(device, 'a/titled.md', 'a/retitled.md');
      await move(device, 'a/', 'b/');
      const name = { bucket, key: 'b/edited.md' };
      const { context } = await device.call('get', { ...name, r: 'one' });
      await device.call('put', {
        ...name,
        context,
        value: 'edited',
        contentType: 'text/markdown',
        encoding: 'utf8',
        fallback: true,
      });
      await move(device, 'kept.md', 'draft.md');
      await move(device, 'b/', 'c/');
      await move(device, 'draft.md', 'renamed.md');
    },
    erased,
  );
  await write(ada, 'a/reused.md');
  await move(ada, 'a/reused.md', 'successor.md');
  await laptop.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await laptop.call('status', {})).membership?.status, 'up'));
  const inFolders = async () => (await keysOf(ada)).filter((key) => key.includes('/'));

  assert.deepEqual((await restore()).older, ['c/erased.md', 'c/reused.md']);
  await team.pass(MINUTE_MS);
  assert.deepEqual(await inFolders(), ['c/edited.md', 'c/live.md', 'c/retitled.md']);
  assert.deepEqual(await restore({ older: [{ bucket, key: 'c/erased.md' }] }), {
    selected: undefined,
    older: ['c/erased.md', 'c/reused.md'],
  });
  assert.deepEqual(await inFolders(), ['c/edited.md', 'c/erased.md', 'c/live.md', 'c/retitled.md']);
  assert.ok((await keysOf(ada)).includes('successor.md'));
});

test('RP-13 another team gets the whole archive', TIMEOUT, async (t) => {
  const { laptop, restore } = await removeLaptop(t);
  await laptop.call('createTeam', { name: 'Other', partitions: 8 });
  assert.deepEqual(await restore(), { selected: [...ERASED, 'kept.md', 'unsynced.md'], older: undefined });
});

test('RP-13 an export of the archive warns, unless it is limited to unsynced writes', TIMEOUT, async (t) => {
  const { team, laptop } = await removeLaptop(t);
  await laptop.call('createTeam', { name: 'Other', partitions: 8 });
  async function exported(...options: string[]) {
    const file = join(team.dir, 'archive.jsonl');
    const { code, err } = await run(
      team.dir,
      'export',
      '--from',
      join(laptop.dataDir, from),
      '--file',
      file,
      ...options,
    );
    const keys = readFileSync(file, 'utf8').match(/(?<="key":")[^"]+\.md/g);
    return { code, warns: err.includes('--unsynced'), keys: keys?.toSorted() };
  }
  assert.deepEqual(await exported(), { code: 0, warns: true, keys: [...ERASED, 'kept.md', 'unsynced.md'] });
  assert.deepEqual(await exported('--unsynced'), { code: 0, warns: false, keys: ['unsynced.md'] });
});
