// @tier ci, portable
/** The backups of an encrypted device, and the warning of a failed backup. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { deletePlainSets } from '../../main/exchange/backup/daily/plain-sets.ts';
import { TIMEOUT } from '../patience.ts';
import { findPlainText } from '../plain-text.ts';
import { type Device, formTeam } from './virtual-team.ts';

const PASSPHRASE = 'quince and medlar';
const SECRET = 'Zanzibarite';
const BOTH_CHOICES = { code: 'BAD_REQUEST', message: /--encrypt true.*--encrypt false/ };

async function office(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('put', { bucket: 'notes', key: 'Plan', value: SECRET, encoding: 'utf8', contentType: 'text/plain' });
  const value = Buffer.alloc(200_000, SECRET).toString('base64');
  await ada.call('put', { bucket: 'notes', key: 'Photo', value, encoding: 'base64', contentType: 'image/png' });
  return { team, ada, dir: join(team.dir, 'drive') };
}

/** The key derivation runs in real time, so this call must not move the clock. */
const protect = (device: Device, choice: Params<'setBackups'> = {}) =>
  device.member.dispatch.call('setBackups', { ...choice, passphrase: PASSPHRASE });
const summary = async (device: Device) => (await device.call('status', {})).backup;
const backUp = async (device: Device) => (await device.call('runBackup', {})).last?.file ?? assert.fail();

async function restart(device: Device): Promise<void> {
  await device.stop();
  await device.start();
}

test('a new schedule of an encrypted device needs a choice', TIMEOUT, async (t) => {
  const { ada, dir } = await office(t);
  await ada.setEncryption(true);
  await assert.rejects(ada.call('setBackups', { dir }), BOTH_CHOICES);
  assert.ok(!existsSync(dir));
  await ada.call('setBackups', { dir, passphrase: null });
  await ada.call('setBackups', { dir: `${dir}-2` });
  assert.equal((await summary(ada))?.question, undefined);
  await ada.call('stopBackups', {});
  await assert.rejects(ada.call('setBackups', { dir }), BOTH_CHOICES);
});

test('an existing schedule keeps running, and asks until it is answered', TIMEOUT, async (t) => {
  const { team, ada, dir } = await office(t);
  await ada.call('setBackups', { dir, passphrase: null });
  assert.equal((await summary(ada))?.question, undefined);
  await ada.setEncryption(true);
  await restart(ada);
  await team.until(() => assert.notDeepEqual(findPlainText(dir, [SECRET]), []));
  await ada.call('setBackups', { dir, keep: 5 });
  await assert.rejects(ada.call('setBackups', { dir: `${dir}-2` }), BOTH_CHOICES);
  assert.equal((await summary(ada))?.question, 'encryption');
  renameSync(dir, `${dir}-unplugged`);
  await ada.call('setBackups', { passphrase: null });
  await restart(ada);
  assert.equal((await summary(ada))?.question, undefined);
});

test('a plain set is deleted only on request, and only beside an intact encrypted backup', TIMEOUT, async (t) => {
  const { team, ada, dir } = await office(t);
  await ada.call('setBackups', { dir });
  const set = dirname(await backUp(ada));
  const deletePlain = () => ada.call('answerPlainBackups', { action: 'delete' });
  assert.equal((await protect(ada)).plainSets, undefined);
  await assert.rejects(deletePlain(), { code: 'NOT_FOUND' });
  await backUp(ada);
  await restart(ada);
  await team.skip(26 * 3_600_000);
  const file = await backUp(ada);
  assert.deepEqual((await ada.call('backups', {})).plainSets, [set]);
  assert.equal((await summary(ada))?.question, 'plainSets');

  const contents = readdirSync(join(dirname(file), 'contents'), { recursive: true, withFileTypes: true });
  const part = contents.find((entry) => entry.isFile()) ?? assert.fail('the photo has no part');
  for (const path of [file, join(dirname(file), 'key.age'), join(part.parentPath, part.name)]) {
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.subarray(1));
    await assert.rejects(deletePlain(), /nothing was deleted/);
    writeFileSync(path, bytes);
  }
  const settings = JSON.parse(readFileSync(join(ada.dataDir, 'backups.json'), 'utf8'));
  await assert.rejects(
    deletePlainSets({ ...settings, last: { ...settings.last, withoutContents: 1 } }, t.signal),
    /lacks the contents of some files/,
  );
  assert.equal(findPlainText(set, [SECRET]).length, 2);
  writeFileSync(join(set, 'Read me.txt'), '');
  assert.equal((await deletePlain()).plainSets, undefined);
  assert.deepEqual(readdirSync(set), ['Read me.txt']);
  assert.deepEqual(findPlainText(dir, [SECRET]), []);
});

// @tier full: each passphrase costs a second of processor time
test('a plain set on another drive is offered, and one that is kept is not offered again', TIMEOUT, async (t) => {
  const { ada, dir } = await office(t);
  await ada.call('setBackups', { dir });
  const set = dirname(await backUp(ada));
  await ada.call('setBackups', { dir: `${dir}-2` });
  const beside = dirname(await backUp(ada));
  await protect(ada);
  assert.deepEqual((await ada.call('runBackup', {})).plainSets, [set, beside]);
  renameSync(dir, `${dir}-unplugged`);
  await assert.rejects(ada.call('answerPlainBackups', { action: 'delete' }), /Connect the drive/);
  assert.ok(!existsSync(beside));
  renameSync(`${dir}-unplugged`, dir);
  await ada.call('setBackups', { dir });
  assert.deepEqual((await ada.call('runBackup', {})).plainSets, [set]);
  await ada.call('answerPlainBackups', { action: 'keep' });
  await restart(ada);
  assert.equal((await ada.call('runBackup', {})).plainSets, undefined);
  assert.equal(findPlainText(set, [SECRET]).length, 2);
});

test('the warning of a failed backup lasts until a backup succeeds', TIMEOUT, async (t) => {
  const { team, ada, dir } = await office(t);
  await ada.call('setBackups', { dir });
  const first = await backUp(ada);
  renameSync(dir, `${dir}-unplugged`);
  const { error } = await ada.call('runBackup', {});
  await ada.crash();
  await ada.start();
  assert.deepEqual((await ada.call('backups', {})).error, error);
  assert.match((await ada.call('status', {})).warnings.join(), /Backup failed.*Connect the drive/);

  // The day has its backup, so only the failure makes another one due.
  renameSync(`${dir}-unplugged`, dir);
  await team.until(async () => assert.equal((await summary(ada))?.problem, undefined));
  assert.notEqual((await ada.call('backups', {})).last?.file, first);
  await restart(ada);
  assert.equal((await summary(ada))?.problem, undefined);

  renameSync(dir, `${dir}-unplugged`);
  await ada.call('runBackup', {});
  await ada.call('setBackups', { dir: `${dir}-2` });
  assert.equal((await summary(ada))?.problem, 'failed');
  await team.until(async () => assert.equal((await summary(ada))?.problem, undefined));
});
