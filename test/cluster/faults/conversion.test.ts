// @tier ci
/** Members that encrypt and decrypt their data folder: the command, `kill -9` and a full disk. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { PATIENCE_MS } from '../../patience.ts';
import { findPlainText } from '../../plain-text.ts';
import { runCommand } from '../harness/commands.ts';
import { protectKey, setEncryption, UNLOCKING_NODE } from '../harness/encryption-steps.ts';
import { startLocalMember } from '../harness/local-members.ts';
import {
  LAUNCHER,
  removeDir,
  type RunningMember,
  socketOf,
  startMember,
  temporaryDir,
  until,
  type ServingMember,
} from '../harness/member-harness.ts';
import { LINUX, smallDisk } from '../harness/small-disk.ts';
import { answered, writeToAll } from '../harness/team-steps.ts';

const PATH = '/v1/data-encryption';
const MARKER = 'Zanzibarite';
const KEY = `/v1/buckets/notes/keys/${MARKER}`;
const CONTENT = Buffer.concat([Buffer.from(MARKER), randomBytes(3_000_000)]);
const DISK_BYTES = 300 * 1024 * 1024;
const MOMENTS = ['store.converting/folders/store', 'store.to-DIRECTION.committed'];

type Start<Member> = (dataDir: string, machine: string, args: readonly string[]) => Promise<Member>;

const startProcess: Start<RunningMember> = (...args) => startMember(...args, LAUNCHER, UNLOCKING_NODE);

/** A team of one with a file. `restart` replaces `member`. */
async function deviceIn<Member extends ServingMember>(t: TestContext, dataDir: string, startOne: Start<Member>) {
  const start = () => startOne(dataDir, 'desk', ['--create-team', 'Test', '--partitions', '8']);
  const device = {
    member: await start(),
    async restart() {
      await device.member.kill();
      device.member = await start();
    },
    async assertWhole() {
      const { member } = device;
      assert.ok((await answered(() => member.ask('GET', `${KEY}?r=one`))).bytes.equals(CONTENT));
      assert.equal((await member.ask('GET', '/v1/status')).json().quarantine, null);
      assert.match((await member.ask('GET', `/v1/changes?bucket=notes&since=${cursor}`)).text, new RegExp(MARKER));
    },
  };
  t.after(() => device.member.kill());
  const cursor: string = (await answered(() => device.member.ask('GET', '/v1/changes?bucket=notes'))).json().cursor;
  await writeToAll(device.member, KEY, { body: CONTENT });
  await protectKey(device.member);
  return device;
}

async function temporaryDevice<Member extends ServingMember>(t: TestContext, startOne: Start<Member>) {
  const dir = await temporaryDir();
  return deviceIn(t, join(dir, 'd'), startOne).finally(() => t.after(() => removeDir(dir)));
}

/** Starts a conversion, and resolves when the file `moment` exists. On a busy machine, the conversion may have ended. */
async function convertUntil(member: RunningMember, enabled: boolean, moment: string): Promise<void> {
  await setEncryption(member, !enabled);
  const put = (words?: string) => member.ask('PUT', PATH, { body: JSON.stringify({ enabled, words }) });
  assert.equal((await put(enabled ? (await put()).json().words : undefined)).status, 200);
  const path = join(member.dataDir, moment.replace('DIRECTION', enabled ? 'encrypted' : 'plain'));
  const deadline = performance.now() + PATIENCE_MS;
  while (!existsSync(path) && performance.now() < deadline) {
    if (readdirSync(member.dataDir).some((name) => name.startsWith('store.to-'))) await sleep(1);
    else if (await hasEnded(member)) return;
  }
}

async function hasEnded(member: RunningMember): Promise<boolean> {
  return (await member.ask('GET', PATH)).json().converting === null;
}

test('the command encrypts and decrypts from a script', LINUX, async (t) => {
  const device = await temporaryDevice(t, startLocalMember);
  const { dataDir } = device.member;
  const encrypt = async (args: readonly string[], input?: string) => {
    const { code, stdout } = await runCommand(dataDir, ['encrypt', ...args], { input });
    return { code, out: stdout };
  };
  const { words } = JSON.parse((await encrypt(['on', '--json'])).out);
  assert.deepEqual(await encrypt(['on']), { code: 1, out: `${words}\n` });
  assert.equal((await encrypt(['on'], 'other words')).code, 1);
  assert.equal(JSON.parse((await encrypt(['on', '--json'], words)).out).enabled, true);
  assert.deepEqual(await encrypt([]), { code: 0, out: 'the data folder is encrypted\n' });
  await device.assertWhole();
  assert.deepEqual(await encrypt(['off']), { code: 0, out: 'the data folder is not encrypted\n' });
  await device.assertWhole();
});

test('a conversion survives kill -9 before and after its commit', LINUX, async (t) => {
  const device = await temporaryDevice(t, startProcess);
  for (const enabled of [true, false])
    for (const moment of MOMENTS) {
      await convertUntil(device.member, enabled, moment);
      await device.restart();
      await device.assertWhole();
      t.diagnostic(`${moment}: ${(await device.member.ask('GET', PATH)).text}`);
    }
  await setEncryption(device.member, true);
  await device.member.kill();
  assert.deepEqual(findPlainText(device.member.dataDir, [MARKER]), []);
});

test('a conversion keeps acknowledged writes, and refuses others as retryable', LINUX, async (t) => {
  const { member } = await temporaryDevice(t, startLocalMember);
  const statuses = new Map<string, number>();
  let isDone = false;
  const write = async (writer: number): Promise<void> => {
    for (let n = 0; !isDone; n += 1) {
      const path = `/v1/buckets/load/keys/${writer}-${n}`;
      const answer = await member.ask('PUT', path, { body: 'text' });
      if (answer.status < 300) statuses.set(path, 200);
      else if (answer.json().code === 'OVERLOADED') statuses.set(path, 404);
      else assert.equal(answer.json().code, 'QUORUM_UNREACHABLE');
      assert.equal((await member.ask('GET', '/v1/status')).json().team.name, 'Test');
      for (const probe of ['/healthz', '/metrics']) assert.equal((await member.ask('GET', probe)).status, 200);
    }
  };
  const conversions = setEncryption(member, true).then(() => setEncryption(member, false));
  await Promise.all([write(1), write(2), conversions.finally(() => (isDone = true))]);
  for (const [path, status] of statuses)
    await until(path, async () => (await member.ask('GET', path)).status === status);
});

test('no second process opens the folder while its store is closed', LINUX, async (t) => {
  const { member } = await temporaryDevice(t, startProcess);
  await convertUntil(member, true, 'store.converting/files');
  member.child.kill('SIGSTOP');
  // Without the socket, only the lock protects the folder.
  rmSync(socketOf(member.dataDir));
  const second = startLocalMember(member.dataDir, 'desk').then((started) => started.kill());
  await assert.rejects(second, /Ringleaf is already running/);
  member.child.kill('SIGCONT');
  await setEncryption(member, true);
});

// @tier full: mounts a disk
// @needs namespaces
test('a conversion survives a disk that fills up, also with a kill', LINUX, async (t) => {
  const { disk } = await smallDisk(t, DISK_BYTES);
  const device = await deviceIn(t, join(disk, 'd'), startProcess);
  const filler = Buffer.alloc(DISK_BYTES);
  for (const enabled of [true, false])
    for (const moment of MOMENTS)
      for (const isKilled of [false, true]) {
        await convertUntil(device.member, enabled, moment);
        device.member.child.kill('SIGSTOP');
        assert.throws(() => writeFileSync(join(disk, 'filler'), filler), { code: 'ENOSPC' });
        if (isKilled) await device.restart();
        else device.member.child.kill('SIGCONT');
        await until('the conversion ends', () => hasEnded(device.member));
        const state = (await device.member.ask('GET', PATH)).json();
        if (state.enabled !== enabled) assert.match(state.error.message, isKilled ? /interrupted/ : /disk is full/);
        t.diagnostic(`${moment}: ${state.enabled}, ${state.error?.message}`);
        await device.assertWhole();
        rmSync(join(disk, 'filler'));
      }
});
