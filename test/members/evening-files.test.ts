/** Files in a team whose devices are mostly off. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import { decodeManifest, type Manifest, manifestOf } from '../../main/base/formats/manifest.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'plans';
const FILE_BYTES = 1_600_000;
const FILLED_MS = 40_000;

interface Added {
  readonly key: string;
  readonly bytes: Buffer;
  readonly manifest: Manifest;
}

const sessionOf = (device: Device) => device.member.backend.activeSession;

async function add(team: VirtualTeam, device: Device, key: string): Promise<Added> {
  const session = sessionOf(device);
  const bytes = randomBytes(FILE_BYTES);
  const incoming = { bucket, key, contentType: 'application/zip' };
  const { value, contentType } = await team.run(session.files.uploads.store(incoming, Readable.from([bytes])));
  await team.run(writeKey({ session, engine: () => session.engine }, { bucket, key, contentType }, value));
  return { key, bytes, manifest: decodeManifest(value, contentType)! };
}

/** Adds files until one has the wanted owners. `owners` lists those of each part. */
async function addOwned(team: VirtualTeam, device: Device, isWanted: (owners: string[][]) => boolean): Promise<Added> {
  const { engine } = sessionOf(device);
  const ownersOf = (key: string) => engine.ownersOf(PARTS_BUCKET, key).map((member) => engine.nameOf(member));
  for (let tries = 0; tries < 200; tries += 1) {
    const file = await add(team, device, `${randomBytes(4).toString('hex')}.zip`);
    if (isWanted(file.manifest.parts.map(({ key }) => ownersOf(key)))) return file;
    const name = { bucket, key: file.key };
    await device.call('delete', { ...name, context: (await device.call('get', name)).context });
  }
  return assert.fail('no file has such owners');
}

/** Gives the bucket one owner per key, and returns unused keys that the device owns. */
async function keysOnlyOn(team: VirtualTeam, device: Device): Promise<readonly string[]> {
  await device.call('setBucket', { bucket, n: 1 });
  await team.pass(5_000);
  const { engine } = sessionOf(device);
  return Array.from({ length: 99 }, (_, at) => `${at}.zip`)
    .filter((key) => engine.nameOf(engine.ownersOf(bucket, key)[0]!) === device.name)
    .toSorted();
}

const lacks =
  (...names: string[]) =>
  (owners: string[][]): boolean =>
    owners.some((ofPart) => !ofPart.some((name) => names.includes(name)));

async function opens(team: VirtualTeam, device: Device, { key, bytes }: Added): Promise<void> {
  const { siblings } = await device.call('get', { bucket, key, r: 'one' });
  assert.ok(bytes.equals(await team.run(buffer(sessionOf(device).files.read(manifestOf(siblings[0]!)!)))), key);
}

async function leaveOn(team: VirtualTeam, ...on: readonly Device[]): Promise<void> {
  for (const device of team.devices) if (device.isRunning && !on.includes(device)) await device.stop();
  await team.until(() => on.forEach((device) => assert.equal(sessionOf(device).engine.overview().alive, on.length)));
}

async function withoutAllowance(...devices: readonly Device[]): Promise<void> {
  for (const device of devices) await device.call('limitLocalCopies', { bytesMax: 0 });
}

const stateOf = async (device: Device, { key }: Added) => (await device.call('localFile', { bucket, key })).state;
const keepersAt = async (device: Device) =>
  (await device.call('keepers', {})).keepers.map(({ name, state }) => `${name} ${state}`);

// @tier full
test('with 8 of 12 devices off, one keeper serves reads, backups, exports and mirrors', async (t) => {
  const { team, ada, ben, cy, nas } = await formTeam(
    t,
    ['ada', 'ben', 'cy', 'nas', 'e', 'f', 'g', 'h', 'i', 'j', 'k', 'l'],
    { partitions: 64 },
  );
  await withoutAllowance(...team.devices);
  await ada.call('setBucket', { bucket, n: 'all', w: 2 });
  const files = [await addOwned(team, ada, lacks('ada', 'ben', 'cy', 'nas'))];
  assert.deepEqual(await ben.call('keepers', {}), { keepers: [], isEverywhere: false });
  await nas.call('keepEverything', { enabled: true });
  while (files.length < 15) files.push(await add(team, ada, `${files.length}.zip`));
  await team.until(async () => assert.deepEqual(await keepersAt(ben), ['nas complete']));
  await leaveOn(team, ada, ben, cy, nas);

  for (const file of files) await opens(team, ben, file);
  for (const device of [nas, ben]) {
    await device.call('setBackups', { dir: join(team.dir, `backups of ${device.name}`) });
    const { last } = await device.call('runBackup', {});
    assert.deepEqual([last?.verified, last?.withoutContents], [true, undefined]);
  }
  const lines = await team.run(
    Readable.from(exportLines(sessionOf(cy).engine, bucket, { isReachable: true })).toArray(),
  );
  assert.equal(
    lines.filter(({ kind }) => kind === 'part').length,
    files.flatMap(({ manifest }) => manifest.parts).length,
  );
  const [mirror, exported] = [join(team.dir, 'mirror'), join(team.dir, 'export')];
  await cy.call('startMirror', { bucket, dir: mirror });
  await cy.call('awaitJob', {
    id: (await cy.call('startFolderExport', { bucket, dir: exported, reachable: true })).id,
  });
  await team.until(() => {
    for (const dir of [mirror, exported])
      for (const { key, bytes } of files) assert.ok(bytes.equals(readFileSync(join(dir, key))));
  }, 20_000);
});

// @tier ci
test('a part comes from any device that has it intact, or the download does not begin', async (t) => {
  let isDamaging = true;
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    async openMembership(init) {
      const membership = await parts.openMembership(init);
      const damaged = (bytes?: Uint8Array) =>
        isDamaging && bytes && bytes.length > 1_000 ? bytes.toReversed() : bytes;
      return { ...membership, serveCopies: (serve) => membership.serveCopies((query) => serve(query).then(damaged)) };
    },
  });
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'c', 'd', 'e', 'f'], { adapt, partitions: 64 });
  await withoutAllowance(ben);
  await ada.call('setBucket', { bucket, n: 'all', w: 2 });
  const file = await addOwned(
    team,
    ada,
    (owners) => owners[0]!.includes('ben') && lacks('ada', 'ben')(owners.slice(0, -1)),
  );
  await leaveOn(team, ada, ben);
  const refusal = { code: 'QUORUM_UNREACHABLE' };
  await assert.rejects(opens(team, ben, file), refusal);
  isDamaging = false;
  await opens(team, ben, file);

  await leaveOn(team, ben);
  await assert.rejects(team.run(sessionOf(ben).files.read(file.manifest).next()), refusal);
  const name = { bucket, key: file.key };
  const start = { ...name, dot: (await ben.call('get', { ...name, r: 'one' })).siblings[0]!.dot, offset: 0 };
  await assert.rejects(ben.call('readFile', start), refusal);
  assert.equal((await ben.call('readFile', { ...start, length: 9 })).bytes, file.bytes.toString('base64', 0, 9));
});

test('a keeper finds a new bucket, and lists and serves keys whose owners are off', async (t) => {
  const { team, ada, ben, nas } = await formTeam(t, ['ada', 'ben', 'nas'], { partitions: 64 });
  await nas.call('keepEverything', { enabled: true });
  await nas.stop();
  await nas.start();
  const keys = await keysOnlyOn(team, ada);
  const files = [await add(team, ada, keys[0]!), await add(team, ada, keys[1]!)];
  await team.until(async () => assert.equal(await stateOf(nas, files[1]!), 'here'));
  await leaveOn(team, ben, nas);
  const first = await ben.call('keys', { bucket, limit: 1 });
  const second = await ben.call('keys', { bucket, limit: 1, after: first.next! });
  assert.deepEqual([first.keys[0]?.key, second.keys[0]?.key, second.next], [keys[0], keys[1], undefined]);
  for (const file of files) await opens(team, ben, file);
  await assert.rejects(ben.call('get', { bucket, key: keys[0]!, r: 'quorum' }), { code: 'QUORUM_UNREACHABLE' });
});

// @tier full
test('a keeper that missed a deletion drops the file when it learns that the Trash was emptied', async (t) => {
  const { team, ada, ben, nas } = await formTeam(t, ['ada', 'ben', 'nas', 'd', 'e'], { partitions: 64 });
  const keys = await keysOnlyOn(team, ada);
  const [emptied, kept] = [await add(team, ada, keys[0]!), await add(team, ada, keys[1]!)];
  await nas.call('keepEverything', { enabled: true });
  await team.until(async () => assert.deepEqual(await keepersAt(nas), ['nas complete']));
  await leaveOn(team, ...team.devices.filter((device) => device !== nas));
  const name = { bucket, key: emptied.key };
  await ada.call('delete', { ...name, context: (await ada.call('get', name)).context });
  await ada.call('emptyTrash', {});
  await team.until(() => assert.notEqual(sessionOf(ben).emptyings.progress(), null));
  await ada.stop();
  await nas.start();
  await team.until(async () => {
    assert.deepEqual(
      (await ben.call('keys', { bucket })).keys.map(({ key }) => key),
      [kept.key],
    );
    assert.equal((await sessionOf(nas).local.copies.listCopiedParts(emptied.manifest.id)).size, 0);
  }, 60_000);
  assert.equal(await team.run(sessionOf(ben).local.team.readKey(name)), undefined);
  await opens(team, ben, kept);
});

// @tier full
test('a keeper is complete only after it has listed every bucket in full', async (t) => {
  const { team, ada, ben, nas } = await formTeam(t, ['ada', 'ben', 'nas'], { partitions: 64 });
  const file = await add(team, ada, (await keysOnlyOn(team, ada))[0]!);
  await leaveOn(team, ben, nas);
  await nas.call('keepEverything', { enabled: true });
  await team.pass(20_000);
  assert.deepEqual(await keepersAt(nas), ['nas fetching']);
  await ada.start();
  await team.until(async () => assert.deepEqual(await keepersAt(nas), ['nas complete']), 60_000);
  await leaveOn(team, ben, nas);
  await team.pass(20_000);
  assert.deepEqual(await keepersAt(nas), ['nas complete']);
  await opens(team, ben, file);
});

// @tier full
test('a keeper stays complete over a restart in the evening, until it is switched off', async (t) => {
  const { team, ada, ben, nas } = await formTeam(t, ['ada', 'ben', 'nas'], { partitions: 64 });
  await add(team, ada, (await keysOnlyOn(team, ada))[0]!);
  await nas.call('keepEverything', { enabled: true });
  const complete = () => team.until(async () => assert.deepEqual(await keepersAt(nas), ['nas complete']), 60_000);
  await complete();
  await leaveOn(team, ben);
  await nas.start();
  await complete();
  await nas.call('keepEverything', { enabled: true });
  await complete();

  for (const enabled of [false, true]) await nas.call('keepEverything', { enabled });
  await nas.stop();
  await nas.start();
  await team.pass(20_000);
  assert.deepEqual(await keepersAt(nas), ['nas fetching']);
});

// @tier full
test('a keeper that hangs delays a list or a read only briefly', async (t) => {
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    async openMembership(init) {
      const membership = await parts.openMembership(init);
      const hung = new Promise<undefined>(() => undefined);
      return {
        ...membership,
        serveCopies: (serve) =>
          membership.serveCopies((query) => (Buffer.from(query).includes(bucket) ? hung : serve(query))),
      };
    },
  });
  const { team, ben, nas } = await formTeam(t, ['ben', 'nas'], { adapt, partitions: 64 });
  await nas.call('keepEverything', { enabled: true });
  await team.until(async () => assert.deepEqual(await keepersAt(ben), ['nas complete']));
  const copies = sessionOf(ben).local.team;
  assert.equal(await team.run(copies.readKey({ bucket, key: 'a' }), 3_000), undefined);
  const query = { kind: 'rows', bucket, prefix: '', limit: 1, partitions: '' } as const;
  assert.deepEqual(await team.run(copies.rows(query), 3_000), [[], []]);
});

// @tier full
test('a reader serves parts while all their owners are off', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'c', 'd'], { partitions: 64 });
  await withoutAllowance(ben);
  await ada.call('setBucket', { bucket, n: 'all', w: 2 });
  const file = await addOwned(team, ada, lacks('ben'));
  await ada.call('enableAccess', { enabled: true });
  const reader = await team.join('reader', ada, { access: 'reader' });
  await team.until(async () => assert.equal(await stateOf(reader, file), 'here'));
  await leaveOn(team, ben, reader);
  await opens(team, ben, file);
});

// @tier ci
test('devices fill their allowance with whole files, but not over a relay', async (t) => {
  const relayed = (parts: Parts): Parts => ({
    ...parts,
    async startHost(init) {
      const host = await parts.startHost(init);
      return { ...host, routes: () => new Map([...host.routes().keys()].map((member) => [member, member])) };
    },
  });
  const { team, ada, ben, home, small } = await formTeam(t, ['ada', 'ben', 'home', 'small', 'e'], {
    partitions: 64,
    adapt: (parts, name) => (name === 'home' ? relayed(parts) : parts),
  });
  await small.call('limitLocalCopies', { bytesMax: 300_000 });
  await ada.call('setBucket', { bucket, n: 'all', w: 2 });
  await team.pass(FILLED_MS);
  const file = await addOwned(team, ada, (owners) =>
    ['ben', 'home', 'small'].every((name) => lacks(name)(owners.slice(0, -1))),
  );
  await team.pass(FILLED_MS);
  assert.equal(await stateOf(ben, file), 'here');
  for (const device of [home, small]) assert.equal((await device.call('localCopies', {})).bytes, 0, device.name);

  await small.call('limitLocalCopies', { bytesMax: 2 * FILE_BYTES });
  await team.pass(FILLED_MS);
  await leaveOn(team, small);
  await opens(team, small, file);
});

// @tier full
test('files that only fill the allowance are evicted first, also after a restart', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'c', 'd'], { partitions: 64 });
  await ada.call('setBucket', { bucket, n: 'all', w: 2 });
  const [opened, filled] = [await addOwned(team, ada, lacks('ben')), await addOwned(team, ada, lacks('ben'))];
  await opens(team, ben, opened);
  await team.until(async () => assert.equal(await stateOf(ben, filled), 'here'));
  await ben.stop();
  await ben.start();
  await ben.call('limitLocalCopies', { bytesMax: (await ben.call('localCopies', {})).bytes - 1 });
  await team.pass(FILLED_MS);
  assert.deepEqual([await stateOf(ben, opened), await stateOf(ben, filled)], ['here', 'elsewhere']);
});
