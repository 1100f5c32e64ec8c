// @tier full: unusual networks, load or rare administration
/** Opens encrypted data folders with wrong keys and with their unlock words. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { parseStartOptions } from '../../../main/base/device/options.ts';
import { teamDirOf } from '../../../main/base/device/team-list.ts';
import type { Recovery } from '../../../main/base/engine/engine.ts';
import { newDataKey, unlockWordsOf } from '../../../main/base/formats/printed-words.ts';
import { begin, commit, stagingOf } from '../../../main/server/encryption/settle.ts';
import { MemberGroup } from '../../../main/server/member/member-group.ts';
import type { Member } from '../../../main/server/member/member.ts';
import { offer } from '../../../main/server/member/team-slot.ts';
import { newRecoveryWords } from '../../../main/team/access/recovery-words.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { encryptEmptyFolder, PASSPHRASE, snapshotOf } from '../../unit/main/base/device/encrypted-folder.ts';
import { LAUNCHER, removeDir, temporaryDir, until } from '../harness/member-harness.ts';

const LOCAL = ['--listen', '/ip4/127.0.0.1/tcp/0', '--no-mdns', '--no-dht'];
const CREATE = ['--create-team', 'Alone', '--partitions', '8'];
const RECORD = { bucket: 'notes', key: 'diagnosis' };
const NEW = 'a new passphrase';
const root = await temporaryDir();
after(() => removeDir(root));

async function running<T>(
  dir: string,
  {
    args = [],
    passphrase = PASSPHRASE,
    recovery,
  }: { args?: readonly string[]; passphrase?: string; recovery?: Recovery },
  use: (member: Member) => Promise<T>,
): Promise<T> {
  const options = parseStartOptions(['--data-dir', dir, ...LOCAL, ...args], {});
  const group = new MemberGroup({ options, log: () => undefined, keychain: undefined });
  try {
    const member = await group.start(offer(passphrase), passphrase, recovery);
    await group.settled();
    return await use(member);
  } finally {
    await group.stop();
  }
}

async function onlyDevice(dir: string) {
  const key = await encryptEmptyFolder(dir);
  const memberId = await running(dir, { args: CREATE }, async ({ dispatch, ready }) => {
    await dispatch.call('put', { ...RECORD, value: 'healthy', encoding: 'utf8', contentType: 'text/plain' });
    return ready.memberId;
  });
  return { dir, key, memberId };
}

const stateOf = async ({ dispatch, ready }: Member) => [
  ready.memberId,
  (await dispatch.call('get', RECORD)).siblings[0]?.value,
];

/** Runs a command. A member is killed as soon as it is ready. */
async function command(args: readonly string[], passphrase = '', input = '') {
  const env = { ...process.env, RINGLEAF_PASSPHRASE: passphrase };
  const child = spawn(process.execPath, [LAUNCHER, ...args], { env, timeout: PATIENCE_MS });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => (output += String(chunk)).includes('"event":"ready"') && child.kill('SIGKILL'));
  child.stdin.on('error', () => undefined).end(input);
  await once(child, 'close');
  return { code: child.exitCode, output };
}

test('a wrong key changes no byte, and the words restore the same member', TIMEOUT, async () => {
  const { dir, key, memberId } = await onlyDevice(join(root, 'wrong'));
  const start = ['start', '--data-dir', dir, ...LOCAL];
  const refused = async (message: RegExp, ...given: Parameters<typeof command>): Promise<void> => {
    const before = snapshotOf(dir);
    const { code, output } = await command(...given);
    assert.match(output, message);
    assert.equal(code, 5);
    assert.deepEqual(snapshotOf(dir), before);
  };
  await refused(
    /passphrase in RINGLEAF_PASSPHRASE is incorrect[^]*--recover/,
    [...start, '--new-identity'],
    'wrong horse',
  );
  await refused(/don’t unlock this data/, [...start, '--recover'], NEW, unlockWordsOf(await newDataKey()));
  await refused(/a team’s recovery key/, [...start, '--recover'], NEW, newRecoveryWords());
  await refused(/Set RINGLEAF_PASSPHRASE to a new passphrase/, [...start, '--recover'], '', unlockWordsOf(key));
  await refused(/encrypted.*unlock words on standard input/, ['export', '--from', dir]);
  assert.match((await command(['export', '--from', dir], PASSPHRASE)).output, /diagnosis/);

  await encryptEmptyFolder(join(root, 'other'));
  cpSync(join(root, 'other', 'identity.key'), join(dir, 'identity.key'));
  await refused(/doesn't match this data[^]*--recover/, start, PASSPHRASE);
  rmSync(join(dir, 'identity.key'));
  renameSync(join(dir, 'identity.recovery'), join(root, 'copy'));
  await refused(/is missing[^]*--recover/, start);
  renameSync(join(root, 'copy'), join(dir, 'identity.recovery'));
  assert.match((await command(['export', '--from', dir], '', unlockWordsOf(key))).output, /diagnosis/);

  assert.match((await command([...start, '--recover'], NEW, unlockWordsOf(key))).output, /"event":"ready"/);
  assert.deepEqual(await running(dir, { passphrase: NEW }, stateOf), [memberId, 'healthy']);
});

test('recovery works between the renames of a conversion, and can be repeated', TIMEOUT, async () => {
  const { dir, key, memberId } = await onlyDevice(join(root, 'converting'));
  const { folders, files } = stagingOf(dir);
  await begin(dir, 'encrypted');
  for (const folder of [folders, files]) mkdirSync(folder, { recursive: true });
  renameSync(join(dir, 'store'), join(folders, 'store'));
  await commit(dir, 'encrypted');
  writeFileSync(join(dir, 'identity.key'), 'damaged');
  for (const passphrase of [NEW, PASSPHRASE])
    assert.deepEqual(await running(dir, { recovery: { key, passphrase } }, stateOf), [memberId, 'healthy']);
});

test('a backup from before encrypting opens beside the leftover copy of the keys', TIMEOUT, async () => {
  const [dir, backup] = [join(root, 'restored'), join(root, 'backup')];
  const memberId = await running(dir, { args: CREATE }, async ({ dispatch, ready }) => {
    await dispatch.call('put', { ...RECORD, value: 'healthy', encoding: 'utf8', contentType: 'text/plain' });
    return ready.memberId;
  });
  cpSync(dir, backup, { recursive: true });
  await running(dir, {}, async ({ dispatch }) => {
    await dispatch.call('protectKey', { passphrase: PASSPHRASE });
    const { words = '' } = await dispatch.call('setDataEncryption', { enabled: true });
    await dispatch.call('setDataEncryption', { enabled: true, words });
    await until('the folder is encrypted', async () => (await dispatch.call('dataEncryption', {})).enabled);
  });
  rmSync(join(dir, 'store'), { recursive: true });
  for (const name of ['store', 'identity.key']) cpSync(join(backup, name), join(dir, name), { recursive: true });
  assert.deepEqual(await running(dir, {}, stateOf), [memberId, 'healthy']);
  rmSync(join(dir, 'store'), { recursive: true });
  assert.equal(await running(dir, {}, async ({ ready }) => ready.memberId), memberId);
});

test('without the copy of its key, an only device brings its records into a new team', TIMEOUT, async () => {
  const { dir, key } = await onlyDevice(join(root, 'no-copy'));
  rmSync(join(dir, 'identity.recovery'));
  await running(dir, { args: CREATE, recovery: { key, passphrase: NEW } }, async (member) => {
    const { dispatch } = member;
    const { id } = await dispatch.call('openBackupRestore', { name: 'mine', from: 'store.foreign-1' });
    await dispatch.call('runBackupRestore', { id });
    await until('the record is restored', async () => (await stateOf(member).catch(() => []))[1] === 'healthy');
  });
});

test('a new identity keeps the data key and the words', TIMEOUT, async () => {
  const { dir, key, memberId } = await onlyDevice(join(root, 'copied'));
  const idOf = async ({ ready }: Member) => ready.memberId;
  const renewed = await running(dir, { args: ['--new-identity'] }, idOf);
  assert.notEqual(renewed, memberId);
  assert.equal(await running(dir, {}, idOf), renewed);
  assert.equal(await running(dir, { recovery: { key, passphrase: NEW } }, idOf), renewed);
  const third = await running(dir, { args: ['--new-identity'], recovery: { key, passphrase: NEW } }, idOf);
  assert.notEqual(third, renewed);
  assert.equal(await running(dir, { passphrase: NEW }, idOf), third);
});

test('a locked further team opens with its words while the first runs', TIMEOUT, async () => {
  const [first, team] = [join(root, 'first'), '0123abcd'];
  const { dir, key, memberId } = await onlyDevice(teamDirOf(first, team));
  await running(first, { passphrase: 'wrong horse' }, async ({ dispatch }) => {
    assert.partialDeepStrictEqual((await dispatch.call('teams', {})).teams[1], { state: 'locked', isEncrypted: true });
    const open = (words: string, passphrase = NEW) => dispatch.call('openTeam', { team, words, passphrase });
    await assert.rejects(open(unlockWordsOf(await newDataKey())), /don’t unlock this data/);
    await assert.rejects(open(unlockWordsOf(key), 'short'), /at least/);
    assert.equal((await open(unlockWordsOf(key))).state, 'running');
  });
  assert.deepEqual(await running(dir, { passphrase: NEW }, stateOf), [memberId, 'healthy']);
});
