// @tier ci
/** The backups of an encrypted device, through the command line. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { TIMEOUT } from '../../patience.ts';
import { findPlainText } from '../../plain-text.ts';
import { execCommand } from '../harness/commands.ts';
import { protectKey, setEncryption } from '../harness/encryption-steps.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, temporaryDir } from '../harness/member-harness.ts';

const SECRET = 'quince and medlar';
const NOTE = '/v1/buckets/Aquamarine/keys/Zanzibarite.md';
const FILE = '/v1/buckets/Aquamarine/keys/Tanzanite.txt';
const newTeam = (name: string) => ['--create-team', name, '--partitions', '4'];

function ringleaf(dataDir: string, args: readonly string[], passphrase?: string) {
  if (passphrase === undefined) return execCommand(dataDir, args);
  const env = { ...process.env, RINGLEAF_BACKUP_PASSPHRASE: passphrase };
  return promisify(execFile)(process.execPath, [LAUNCHER, ...args, '--data-dir', dataDir], { env });
}

test('an encrypted backup restores on a new device with nothing but its passphrase', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const [lost, fresh] = [join(dir, 'lost'), join(dir, 'fresh')];
  const [drive, moved] = [join(dir, 'drive'), join(dir, 'moved')];
  const text = `Alexandrite ${randomBytes(1_000_000).toString('hex')}`;
  let member = await startLocalMember(lost, 'laptop', newTeam('Labradorite'));
  t.after(() => member.kill().then(() => removeDir(dir)));
  await member.ask('PUT', NOTE, { body: 'Chrysoberyl' });
  await member.ask('PUT', FILE, { body: text });
  await protectKey(member);
  await setEncryption(member, true);

  const refusal = await member.ask('PUT', '/v1/backups', { body: JSON.stringify({ dir: drive }) });
  assert.equal(refusal.status, 400);
  assert.match(refusal.json().message, /"passphrase".*"passphrase": null/);
  await assert.rejects(ringleaf(lost, ['backups', 'set', drive]), {
    code: 1,
    stderr: /--encrypt true.*--encrypt false/,
  });
  await ringleaf(lost, ['backups', 'set', drive, '--encrypt', 'false']);
  await member.ask('POST', '/v1/backups/run');
  await member.ask('DELETE', '/v1/backups');
  await ringleaf(lost, ['backups', 'set', drive], SECRET);
  assert.match((await ringleaf(lost, ['backups', 'run'])).stderr, /not encrypted.*delete-plain/);
  const words = ['Labradorite', 'Aquamarine', 'Zanzibarite', 'Chrysoberyl', 'Tanzanite', 'Alexandrite'];
  assert.notDeepEqual(findPlainText(drive, words), []);
  await ringleaf(lost, ['backups', 'delete-plain']);
  assert.deepEqual(findPlainText(drive, words), []);

  await member.kill();
  await removeDir(lost);
  await rename(drive, moved);
  member = await startLocalMember(fresh, 'desk', newTeam('Grove'));
  const [{ file }] = JSON.parse((await ringleaf(fresh, ['backups', 'list', moved, '--json'])).stdout).backups;
  await assert.rejects(ringleaf(fresh, ['import', file], 'something else'), { stderr: /Incorrect passphrase/ });
  await ringleaf(fresh, ['import', file], SECRET);
  assert.equal((await member.ask('GET', NOTE)).text, 'Chrysoberyl');
  assert.ok((await member.ask('GET', FILE)).text === text);
});
