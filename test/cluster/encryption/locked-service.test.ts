// @tier ci
/** An encrypted member that is started without a terminal, and the plain teams beside it. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { Device } from '../../unit/main/exchange/other-teams/device.ts';
import { execCommand } from '../harness/commands.ts';
import { PASSPHRASE } from '../harness/encryption-steps.ts';
import { localParts } from '../harness/local-members.ts';
import { ask, LAUNCHER, socketOf, soon, until } from '../harness/member-harness.ts';

const LOCAL = ['--listen', '/ip4/127.0.0.1/tcp/0', '--no-mdns', '--no-dht'];

/** Runs `use` on a service, which must then exit with `code`. It is stopped if that is 0. */
async function withService(
  dataDir: string,
  env: NodeJS.ProcessEnv,
  code: number,
  use: (output: () => string) => Promise<void>,
): Promise<void> {
  const args = [LAUNCHER, 'start', '--data-dir', dataDir, ...LOCAL];
  const child = spawn(process.execPath, args, { env: { ...process.env, ...env } });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  try {
    await use(() => output);
    if (code === 0) child.kill();
    await until('the service has ended', async () => (child.exitCode ?? child.signalCode) !== null);
    // Windows has no signal that a process can handle.
    if (process.platform !== 'win32') assert.equal(child.exitCode, code, output);
  } finally {
    child.kill('SIGKILL');
  }
}

/** Previews a copy into `team`, and returns its warning about encryption. */
async function warningOf(call: ReturnType<Device['window']>, team: string): Promise<string | undefined> {
  const { id, encryptionWarning } = await call('startTeamCopy', { team, bucket: 'b', keys: ['k'], dryRun: true });
  await soon(async () => assert.equal((await call('awaitTeamCopy', { id })).state, 'preview'));
  await call('stopTeamCopy', { id });
  return encryptionWarning;
}

async function lockedDevice(t: TestContext) {
  const device = await Device.start(t, 'Office', localParts);
  await device.encrypt(PASSPHRASE);
  const plain = await device.window()('addTeam', { name: 'Plain', encrypt: false });
  await device.stop();
  return { root: device.root, dataDir: device.dataDir, plainDir: plain.dataDir };
}

test('the commands warn of a service that cannot start, and of a copy into a plain team', TIMEOUT, async (t) => {
  const device = await Device.start(t, 'Office', localParts);
  const [call, { dataDir }] = [device.window(), device];
  await call('put', { bucket: 'b', key: 'k', value: 'text', encoding: 'utf8', contentType: 'text/plain' });
  await call('protectKey', { passphrase: PASSPHRASE });
  const { words } = await call('setDataEncryption', { enabled: true });
  assert.match(
    (await execCommand(dataDir, ['encrypt', 'on'], { input: words })).stderr,
    /service.*RINGLEAF_PASSPHRASE_FILE/,
  );
  await execCommand(dataDir, ['teams', 'create', 'Mine', '--encrypt', 'false']);
  assert.match((await execCommand(dataDir, ['copy-to', 'Mine', 'b', 'k'])).stderr, /“Mine” isn’t encrypted/);
  const { id, dataDir: path } = (await call('teams', {})).teams[1] ?? assert.fail();
  assert.deepEqual((await call('dataEncryption', {})).staysPlain, [{ kind: 'team', path }]);
  const mine = device.window(id);
  assert.deepEqual((await mine('dataEncryption', {})).staysPlain, []);
  assert.equal(await warningOf(mine, 'first'), undefined);
  await device.restart();
  assert.deepEqual(
    (await mine('teams', {})).teams.map(({ state, hasEncryptedData }) => [state, hasEncryptedData]),
    [
      ['locked', true],
      ['running', false],
    ],
  );
});

test('a copy between two plain teams warns only if a third team is encrypted', TIMEOUT, async (t) => {
  const device = await Device.start(t, 'Office', localParts);
  const { id } = await device.window()('addTeam', { name: 'Club' });
  await device.window()('addTeam', { name: 'Mine' });
  const club = device.window(id);
  await club('put', { bucket: 'b', key: 'k', value: 'text', encoding: 'utf8', contentType: 'text/plain' });
  assert.equal(await warningOf(club, 'Mine'), undefined);
  await device.encrypt(PASSPHRASE);
  assert.match((await warningOf(club, 'Mine')) ?? '', /“Mine” isn’t encrypted/);
  await device.restart();
  const { stdout, stderr } = await execCommand(device.dataDir, ['copy-to', 'Mine', 'b', 'k', '--team', id]);
  assert.match(stderr, /“Mine” isn’t encrypted/);
  assert.doesNotMatch(stdout, /encrypted/);
});

test('a service reads its passphrase from a file', TIMEOUT, async (t) => {
  const { root, dataDir } = await lockedDevice(t);
  const env = { RINGLEAF_PASSPHRASE_FILE: join(root, 'secret') };
  await withService(dataDir, env, 5, (output) =>
    soon(async () => assert.match(output(), /couldn't read RINGLEAF_PASSPHRASE_FILE: ENOENT/)),
  );
  writeFileSync(env.RINGLEAF_PASSPHRASE_FILE, `${PASSPHRASE}\n`);
  await withService(dataDir, env, 0, (output) => soon(async () => assert.match(output(), /"event":"ready"/)));
});

test('a locked service can wait, and runs its other teams meanwhile', TIMEOUT, async (t) => {
  const { dataDir, plainDir } = await lockedDevice(t);
  const env = { RINGLEAF_WAIT_IF_LOCKED: '1' };
  const waits = (output: () => string) => soon(async () => assert.match(output(), /Waiting/));
  await withService(dataDir, env, 0, waits);
  await withService(dataDir, env, 0, async (output) => {
    await waits(output);
    await soon(async () => assert.equal((await ask(socketOf(plainDir), 'GET', '/readyz')).status, 200));
    assert.doesNotMatch(output(), /"event":"ready"/);
    const body = JSON.stringify({ passphrase: PASSPHRASE });
    await ask(socketOf(plainDir), 'POST', '/v1/teams/Office/open', { body });
    await soon(async () => assert.match(output(), /"event":"ready"/));
  });
});
