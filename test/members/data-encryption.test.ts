/** The switch that encrypts a data folder, among whole members. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import { grantOf } from '../../main/base/engine/grant.ts';
import { newDataKey, unlockWordsOf } from '../../main/base/formats/printed-words.ts';
import { phoneDispatch } from '../../main/server/api/phone/phone-dispatch.ts';
import { scopedDispatch } from '../../main/server/api/tokens/scoped-dispatch.ts';
import { begin, commit, settleConversion, stagingOf } from '../../main/server/encryption/settle.ts';
import { readinessOf } from '../../main/server/status/readiness.ts';
import { keyCheckOf } from '../../storage/key-check.ts';
import { openStore } from '../../storage/index.ts';
import { TIMEOUT } from '../patience.ts';
import { findPlainText } from '../plain-text.ts';
import { type Device, formTeam, VirtualTeam } from './virtual-team.ts';

const NAME = { bucket: 'notes', key: 'Zanzibarite' };

const put = (device: Device) =>
  device.call('put', { ...NAME, value: 'text', encoding: 'utf8', contentType: 'text/plain' });
const offer = async (device: Device) => (await device.call('setDataEncryption', { enabled: true })).words!;
const confirm = (device: Device, words: string) => device.call('setDataEncryption', { enabled: true, words });

/** Starts encrypting a store whose copy takes a minute. */
async function slowConversion(t: TestContext) {
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    conversion: {
      ...parts.conversion,
      async convertStore(options) {
        options.onProgress?.(1, 2);
        await parts.clock.sleep(60_000, options.signal);
        options.signal?.throwIfAborted();
        await parts.conversion.convertStore(options);
      },
    },
  });
  const { team, ada } = await formTeam(t, ['ada'], { adapt });
  await ada.call('protectKey', { keychain: true });
  const words = await offer(ada);
  await confirm(ada, words);
  await team.until(async () => assert.ok((await ada.call('dataEncryption', {})).converting!.percent > 0));
  return { team, ada, words };
}

test('only the words that were shown start a conversion', TIMEOUT, async (t) => {
  const ada = await new VirtualTeam(t).add('ada');
  await assert.rejects(offer(ada), /Protect the device key/);
  await ada.call('protectKey', { keychain: true });
  const before = readdirSync(ada.dataDir);
  const [first, second] = await Promise.all([offer(ada), offer(ada)]);
  assert.match(first, /^(?:[a-z]+ ){11}[a-z]+$/);
  assert.equal(second, first);
  await assert.rejects(confirm(ada, unlockWordsOf(await newDataKey())), /don’t match this computer’s unlock words/);
  assert.deepEqual(readdirSync(ada.dataDir), before);
  await ada.stop();
  await ada.start();
  await assert.rejects(confirm(ada, first), /Discard them/);

  const words = (await ada.setEncryption(true))!;
  assert.equal(await offer(ada), undefined);
  assert.equal((await confirm(ada, words)).enabled, true);
  await assert.rejects(confirm(ada, first), /don’t match this computer’s unlock words/);
  await assert.rejects(ada.call('protectKey', { passphrase: null }), { code: 'BAD_REQUEST' });
  await ada.setEncryption(false);
  assert.notEqual(await offer(ada), words);
  await ada.call('protectKey', { passphrase: null });
});

test('phones and scoped tokens cannot reach the switch', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.setEncryption(true);
  const { dispatch } = ada.member;
  const grant = grantOf([NAME.bucket], true);
  for (const caller of [
    phoneDispatch(
      dispatch,
      'phone',
      () => true,
      () => false,
    ),
    scopedDispatch(dispatch, grant),
  ]) {
    await team.run(caller.call('buckets', {}));
    await assert.rejects(async () => caller.call('dataEncryption', {}), { code: 'FORBIDDEN' });
    await assert.rejects(async () => caller.call('setDataEncryption', { enabled: false }), { code: 'FORBIDDEN' });
  }
});

// @tier ci, portable
test('mirrors, working copies and daily backups go on after a conversion', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await put(ada);
  const [mirror, backups] = [join(team.dir, 'mirror'), join(team.dir, 'backups')];
  await ada.call('startMirror', { bucket: NAME.bucket, dir: mirror });
  await ada.call('setBackups', { dir: backups });
  await ada.call('runBackup', {});
  const copy = await ada.call('edit', NAME);
  await ada.setEncryption(true);
  writeFileSync('path' in copy ? copy.path : assert.fail(), 'Tanzanite');
  await team.until(() => assert.notDeepEqual(findPlainText(mirror, ['Tanzanite']), []));
  await team.skip(26 * 3_600_000);
  await team.until(() => assert.notDeepEqual(findPlainText(backups, ['Tanzanite']), []));
  assert.deepEqual(ada.errors, []);
});

// @tier ci, portable
test('a move from another team prevents a conversion until it has ended', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const mine = await team.add('mine');
  await mine.call('createTeam', { name: 'Mine', partitions: 8 });
  await mine.call('protectKey', { keychain: true });
  await ada.call('setBucket', { bucket: NAME.bucket, merging: 'auto' });
  await put(ada);
  // The move pauses after its import into the other team has ended.
  const { links } = ada.member.backend.activeSession;
  const { mock } = t.mock.method(links, 'linkedAmong', () => team.clock.sleep(5_000).then(() => []));
  const { id } = await ada.call('startTeamCopy', {
    team: 'mine',
    bucket: NAME.bucket,
    keys: [NAME.key],
    move: true,
    erase: false,
  });
  await team.until(() => assert.ok(mock.callCount() > 0));
  await assert.rejects(offer(mine), { code: 'OVERLOADED' });
  await team.until(async () => assert.equal((await ada.call('job', { id })).state, 'done'));
  await mine.setEncryption(true);
  assert.equal((await mine.call('get', NAME)).siblings.length, 1);
});

test('a store that appears between the renames of a conversion is archived', async (t) => {
  const { dir } = new VirtualTeam(t);
  const { root, folders } = stagingOf(dir);
  await begin(dir, 'plain');
  for (const path of [join(root, 'original-store'), join(folders, 'store', 'converted'), join(dir, 'store', 'stray')])
    mkdirSync(path, { recursive: true });
  await commit(dir, 'plain');
  await settleConversion(dir, { dataKey: undefined, setDataKey: () => assert.fail() });
  assert.deepEqual(
    readdirSync(dir)
      .toSorted()
      .map((name) => [name, ...readdirSync(join(dir, name))]),
    [
      ['store', 'converted'],
      ['store.stray-1', 'stray'],
    ],
  );
});

test('a store that was opened after the commit of a conversion is archived', async (t) => {
  const { dir } = new VirtualTeam(t);
  await begin(dir, 'plain');
  for (const parent of [dir, stagingOf(dir).folders]) await (await openStore({ dir: join(parent, 'store') })).close();
  await commit(dir, 'plain');
  await (await openStore({ dir: join(dir, 'store') })).close();
  await settleConversion(dir, { dataKey: undefined, setDataKey: () => assert.fail() });
  assert.ok(readdirSync(dir).includes('store.stray-1'));
});

test('a full disk is recognized in any language', TIMEOUT, async (t) => {
  let free = Infinity;
  const convertStore = (): Promise<void> => {
    free = 0;
    return Promise.reject(new Error('IO error: Auf dem Gerät ist kein Speicherplatz mehr verfügbar'));
  };
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    conversion: { ...parts.conversion, convertStore, freeBytes: async () => free },
  });
  const { ada } = await formTeam(t, ['ada'], { adapt });
  await ada.call('protectKey', { keychain: true });
  await confirm(ada, await offer(ada));
  assert.equal((await ada.conversionEnded()).error?.code, 'STORE_READ_ONLY');
});

test('a converting member stays in its team, and refuses other calls', TIMEOUT, async (t) => {
  const { team, ada, words } = await slowConversion(t);
  const status = await ada.call('status', {});
  assert.deepEqual([status.team?.name, status.membership?.status, status.converting?.to], ['Test', 'up', 'encrypted']);
  assert.partialDeepStrictEqual(status.closing, { verdict: 'saving', isSafe: false, words: 'Encrypting…' });
  assert.equal(readinessOf(ada.member.backend).status, 'converting');
  for (const refused of [
    () => put(ada),
    () => ada.call('leave', {}),
    () => ada.call('createTeam', { name: 'Other' }),
    () => ada.call('protectKey', { passphrase: null }),
    () => ada.call('setDataEncryption', { enabled: false }),
    async () => ada.member.dispatch.session(),
    async () => ada.member.dispatch.engine(),
  ])
    await assert.rejects(refused, { code: 'CONVERTING' });
  assert.equal((await confirm(ada, words)).enabled, false);
  await team.until(() => put(ada));
  assert.equal((await ada.call('dataEncryption', {})).enabled, true);
  assert.equal((await ada.call('status', {})).closing.isSafe, true);
  assert.ok(ada.events.some((event) => event.type === 'dataEncryption' && event.converting === null));
  assert.ok(ada.events.some(({ type }) => type === 'put'));
  assert.deepEqual(ada.errors, []);
});

test('a stop aborts a conversion, and the next start reports it and accepts the same words', TIMEOUT, async (t) => {
  const { team, ada, words } = await slowConversion(t);
  const startMs = team.clock.nowMs();
  await ada.stop();
  assert.ok(team.clock.nowMs() - startMs < 1_000);
  await ada.start();
  assert.match((await ada.call('status', {})).warnings.join(), /Encryption was interrupted/);
  assert.equal(await ada.setEncryption(true), words);
  assert.deepEqual((await ada.call('status', {})).warnings, []);
});

test('a conversion needs free space and no running job', TIMEOUT, async (t) => {
  let free = 0;
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    conversion: { ...parts.conversion, freeBytes: async () => free },
  });
  const { ada } = await formTeam(t, ['ada'], { adapt });
  await ada.call('protectKey', { keychain: true });
  await assert.rejects(offer(ada), { code: 'STORE_READ_ONLY', message: /Free up \d+ MB/ });
  free = Infinity;
  const words = await offer(ada);
  t.mock.method(ada.member.backend.activeSession.jobs, 'list', () => [{ state: 'running' }]);
  assert.equal((await ada.call('dataEncryption', {})).obstacle?.reason, 'jobRunning');
  await assert.rejects(confirm(ada, words), { code: 'OVERLOADED' });
});

// @tier ci, portable
test('a reader encrypts, and its stores stay encrypted after leaving and removal', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('enableAccess', { enabled: true });
  const ben = await team.join('ben', ada, { access: 'reader' });
  await put(ada);
  writeFileSync(join(ben.dataDir, '.ringleaf-0123456789ab.tmp'), NAME.key);
  await ben.setEncryption(true);
  await team.until(() => ben.call('get', NAME));
  const rejoin = async () => ben.call('join', { invite: (await ada.call('invite', {})).invite });
  await ben.call('leave', {});
  await team.until(rejoin);
  await team.until(async () => assert.equal(ben.member.backend.membership()?.status, 'up'));
  await ada.call('removeMember', { member: ben.member.backend.memberId });
  await team.until(async () => assert.equal(ben.member.backend.membership()?.status, 'removed'));
  await rejoin();
  for (const name of ['store', 'store.left-1', 'store.removed-1']) assert.ok(keyCheckOf(join(ben.dataDir, name)), name);
  assert.deepEqual((await ben.call('dataEncryption', {})).staysPlain, []);
  assert.deepEqual(findPlainText(ben.dataDir, [NAME.key, 'firstStatus']), []);
});

test('the state lists what stays plain', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await put(ada);
  for (const folder of ['store.left-1', 'store.damaged-tables', 'editing', 'opened']) {
    mkdirSync(join(ada.dataDir, folder));
    writeFileSync(join(ada.dataDir, folder, 'file'), '');
  }
  writeFileSync(join(ada.dataDir, 'identity.key.former-1'), 'plain');
  await ada.call('startMirror', { bucket: NAME.bucket, dir: join(team.dir, 'mirror') });
  await ada.call('setBackups', { dir: join(team.dir, 'backups') });
  assert.deepEqual(
    (await ada.call('dataEncryption', {})).staysPlain.map(({ kind }) => kind),
    ['workingCopies', 'formerKey', 'opened', 'damagedTables', 'archive', 'mirror', 'backups'],
  );
});
