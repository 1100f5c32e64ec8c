/** A team of a Linux member and a Windows member under Wine. `npm run test:windows` prepares Wine for this file. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { protectKey, setEncryption, UNLOCKING } from '../cluster/harness/encryption-steps.ts';
import {
  LAUNCHER,
  otherPlace,
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  temporaryDir,
  until,
} from '../cluster/harness/member-harness.ts';
import {
  allKept,
  allSeeAll,
  answered,
  type Asked,
  copyAt,
  writeToAll,
  writeUntilDead,
} from '../cluster/harness/team-steps.ts';
import { PATIENCE_MS, TIMEOUT } from '../patience.ts';
import { WINDOWS_NODE } from './wine.ts';

const NOTES = '/v1/buckets/notes/keys';
const FILM = '/v1/buckets/files/keys/film';
const FILM_BYTES = randomBytes(2_000_000);

const dir = await temporaryDir();
const started: RunningMember[] = [];
const acknowledged = new Map<string, string>();
let linux: RunningMember;
let windows: RunningMember;

async function startLinux(args: readonly string[]): Promise<void> {
  linux = await startMember(join(dir, 'linux'), 'linux', args);
  started.push(linux);
}

async function startWindows(args: readonly string[]): Promise<void> {
  windows = await startMember(join(dir, 'Team ä'), 'windows', args, LAUNCHER, [...UNLOCKING, ...WINDOWS_NODE]);
  started.push(windows);
}

async function windowsCli(...words: string[]): Promise<string> {
  const [program, ...node] = WINDOWS_NODE;
  const args = [...node, LAUNCHER, ...words, '--data-dir', windows.dataDir];
  return (await promisify(execFile)(program, args, { timeout: PATIENCE_MS })).stdout;
}

before(async () => {
  await startLinux(['--create-team', 'Mixed', '--partitions', '8', ...(await otherPlace())]);
  const { invite } = (await linux.ask('POST', '/v1/invites')).json();
  await startWindows(['--join', invite, ...(await otherPlace())]);
  await allSeeAll([linux, windows]);
}, TIMEOUT);

after(async () => {
  await Promise.all(started.map((member) => member.kill()));
  await removeDir(dir);
});

test('a command on Windows writes through the named pipe, and Linux reads it', TIMEOUT, async () => {
  assert.equal(existsSync(join(windows.dataDir, 'ringleaf.sock')), false);
  await windowsCli('put', 'notes', 'Møde', 'Grüße', '--w', 'any');
  await soon(async () => assert.equal((await linux.ask('GET', `${NOTES}/M%C3%B8de`)).text, 'Grüße'));
});

test('a killed Windows member keeps what it acknowledged, and writes alone', TIMEOUT, async () => {
  await writeToAll(linux, FILM, { body: FILM_BYTES });
  // Wine's server may keep the sockets of a killed process. The last request then hangs, and the port stays taken.
  const killed = new AbortController();
  const writer: Asked = {
    ask: (method, path, options) => windows.ask(method, path, { ...options, signal: killed.signal }),
  };
  const writing = writeUntilDead(writer, `${NOTES}/load`, acknowledged);
  await until('writes are acknowledged', async () => acknowledged.size >= 30);
  await windows.kill();
  killed.abort();
  await writing;
  assert.equal((await answered(() => linux.ask('PUT', `${NOTES}/apart?w=any`, { body: 'Linux' }))).status, 202);
  await linux.kill();

  await startWindows(await otherPlace());
  await allKept(windows, new Map([...acknowledged].map(([path, value]) => [`${path}?r=one`, value])));
  assert.ok((await answered(() => windows.ask('GET', `${FILM}?r=one`))).bytes.equals(FILM_BYTES));
  assert.equal((await answered(() => windows.ask('PUT', `${NOTES}/apart?w=any`, { body: 'Windows' }))).status, 202);
});

test('after the Linux member restarts, both hold the writes made apart', TIMEOUT, async () => {
  await startLinux(samePlace(linux));
  await allSeeAll([linux, windows]);
  for (const member of [linux, windows])
    await soon(async () => assert.equal(await copyAt(member, member.memberId, `${NOTES}/apart`), 2));
  await allKept(linux, acknowledged);
});

test('a mirror on Windows exchanges files with the Linux member', TIMEOUT, async () => {
  const folder = join(dir, 'Pläne');
  const plans = '/v1/buckets/plans/keys';
  await mkdir(folder);
  await writeToAll(linux, `${plans}/roof.md`, { headers: { 'content-type': 'text/markdown' }, body: 'tiles' });
  await windowsCli('mirror', 'plans', folder);
  await soon(async () => assert.equal(await readFile(join(folder, 'roof.md'), 'utf8'), 'tiles'));
  await writeFile(join(folder, 'roof.md'), 'slate tiles');
  await soon(async () => assert.equal((await linux.ask('GET', `${plans}/roof.md`)).text, 'slate tiles'));
});

test('the Windows member encrypts its folder, restarts, and decrypts it', TIMEOUT, async () => {
  async function assertWhole(): Promise<void> {
    await allKept(windows, new Map([...acknowledged].map(([path, value]) => [`${path}?r=one`, value])));
    assert.ok((await answered(() => windows.ask('GET', `${FILM}?r=one`))).bytes.equals(FILM_BYTES));
    await soon(async () => assert.match((await windows.ask('GET', '/v1/search?q=slate')).text, /roof\.md/));
  }
  await linux.kill();
  await protectKey(windows);
  await setEncryption(windows, true);
  await windows.kill();
  await startWindows(await otherPlace());
  await assertWhole();
  await setEncryption(windows, false);
  await assertWhole();
});

test('Ctrl+C stops the Windows member cleanly', TIMEOUT, async () => {
  const exited = once(windows.child, 'exit');
  assert.ok(windows.child.kill('SIGINT'), 'the member is running');
  assert.deepEqual(await exited, [0, null], windows.log());
});
