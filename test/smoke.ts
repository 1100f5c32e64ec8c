/**
 * Smoke test of an installed app on any system: the desktop starts, creates a team, shows it in the window, and stores a
 * value piped to its command line. It is then killed and restarted, and must write while its teammate is offline.
 * Last, it encrypts its data, and must open it with a passphrase and with the system's keychain. It needs a display.
 *
 *     npm run smoke -- PROGRAM
 */
import assert from 'node:assert/strict';
import { type ChildProcess, exec, execFile, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { chromium } from 'playwright-core';
import { CLI_SWITCH, HEADLESS_SWITCHES } from '../main/desktop/cli-mode.ts';
import { PASSPHRASE, protectKey, setEncryption } from './cluster/harness/encryption-steps.ts';
import { ask, socketOf, soon, startMember, until } from './cluster/harness/member-harness.ts';
import { allSeeAll, type Asked } from './cluster/harness/team-steps.ts';
import { PATIENCE_MS } from './patience.ts';

const program = resolve(process.argv[2] ?? assert.fail('usage: npm run smoke -- PROGRAM'));
const dir = mkdtempSync(join(tmpdir(), 'ringleaf-smoke-'));
const dataDir = join(dir, 'app');
const app: Asked = { ask: (...request) => ask(socketOf(dataDir), ...request) };
const EVERY_BYTE = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));

try {
  await withDesktop(['--create-team', 'Smoke'], async () => {
    await cliWithInput('it works', 'put', 'notes', 'smoke', '-');
    assert.equal(await cli('get', 'notes', 'smoke'), 'it works');
    await checkExactBytes();
    await addOfflineTeammate();
  });
  // The first restart replaces the store's marker file, and the second must recognize the replacement.
  for (const key of ['first restart', 'second restart'])
    await withDesktop([], async () => {
      assert.equal(await cli('get', 'notes', 'smoke', '--r', 'one'), 'it works');
      await cli('put', 'notes', key, 'alone', '--w', 'any');
      assert.equal(await cli('get', 'notes', key, '--r', 'one'), 'alone');
    });
  await checkEncryption();
  console.log(`✔ ${program}`);
} finally {
  rmSync(dir, { recursive: true, force: true, maxRetries: 10 });
}

async function checkEncryption(): Promise<void> {
  const assertUnlocked = async (): Promise<void> => {
    assert.equal((await app.ask('GET', '/v1/data-encryption')).json().enabled, true);
    assert.equal(await cli('get', 'notes', 'smoke', '--r', 'one'), 'it works');
  };
  await withDesktop([], async () => {
    await protectKey(app);
    await setEncryption(app, true);
  });
  const useKeychain = async (): Promise<boolean> => {
    await assertUnlocked();
    const answer = await app.ask('PUT', '/v1/key-protection', { body: '{"keychain":true}' });
    // Only Linux can lack a keychain.
    if (process.platform === 'linux' && answer.json().code === 'KEYCHAIN_UNAVAILABLE') return false;
    assert.equal(answer.status, 200, answer.text);
    return true;
  };
  if (await withDesktop([], useKeychain, PASSPHRASE)) await withDesktop([], assertUnlocked);
  else console.log('The keychain was not tested: this system has none.');
}

/** Starts the app, types the passphrase if there is one, runs `use` once the window shows the team, and kills the app. */
async function withDesktop<T>(args: readonly string[], use: () => Promise<T>, passphrase?: string): Promise<T> {
  const desktop = spawn(
    program,
    [
      // Chromium refuses to run as root with its sandbox.
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
      '--remote-debugging-port=0',
      ...['--data-dir', dataDir, '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0', ...args],
    ],
    { stdio: ['ignore', 'inherit', 'pipe'] },
  );
  let isClosed = false;
  desktop.once('close', () => (isClosed = true));
  try {
    const browser = await chromium.connectOverCDP(await debuggerUrl(desktop), { timeout: PATIENCE_MS });
    const page = () => browser.contexts().flatMap((context) => context.pages())[0] ?? assert.fail('no window');
    if (passphrase !== undefined) {
      const field = () => page().getByLabel('Passphrase', { exact: true });
      await soon(async () => assert.equal(await field().isVisible(), true, 'the window asks for the passphrase'));
      await field().fill(passphrase, { timeout: PATIENCE_MS });
      await field().press('Enter', { timeout: PATIENCE_MS });
    }
    await soon(async () =>
      assert.equal(await page().getByTestId('sidebar').isVisible(), true, 'the window shows the team'),
    );
    const result = await use();
    await browser.close();
    return result;
  } finally {
    desktop.kill('SIGKILL');
    await until('the processes of the app end', async () => isClosed);
  }
}

/** A store that mistakes a restart for a restored backup refuses writes only if it has a teammate. */
async function addOfflineTeammate(): Promise<void> {
  const { invite } = (await app.ask('POST', '/v1/invites')).json();
  const teammate = await startMember(join(dir, 'teammate'), 'teammate', ['--join', invite]);
  try {
    await allSeeAll([app, teammate]);
  } finally {
    await teammate.kill();
  }
}

async function debuggerUrl(desktop: ChildProcess): Promise<string> {
  let output = '';
  desktop.stderr?.on('data', (chunk: Buffer) => (output += String(chunk))).pipe(process.stderr);
  const find = (): string | undefined => /DevTools listening on (\S+)\s/.exec(output)?.[1];
  await soon(async () => assert.notEqual(find() ?? desktop.exitCode ?? desktop.signalCode, null));
  return find() ?? assert.fail('the app exited during startup');
}

async function checkExactBytes(): Promise<void> {
  const get = ['get', 'notes', 'bytes'];
  await cliWithInput(EVERY_BYTE, 'put', 'notes', 'bytes', '-');
  assert.deepEqual(await cliWithInput(undefined, ...get), EVERY_BYTE);
  if (process.platform !== 'win32') return;
  const file = join(dir, 'bytes');
  await promisify(exec)(`${windowsCommand(get)} > "${file}"`, { timeout: PATIENCE_MS });
  assert.deepEqual(readFileSync(file), EVERY_BYTE);
}

function windowsCommand(args: readonly string[]): string {
  return [join(program, '../bin/ringleaf.cmd'), ...args, '--data-dir', dataDir].map((word) => `"${word}"`).join(' ');
}

async function cli(...args: string[]): Promise<string> {
  return String(await cliWithInput(undefined, ...args));
}

async function cliWithInput(input: string | Buffer | undefined, ...args: string[]): Promise<Buffer> {
  const switches = [...HEADLESS_SWITCHES, CLI_SWITCH, '--'];
  const options = { timeout: PATIENCE_MS, encoding: 'buffer' } as const;
  const running =
    process.platform === 'win32'
      ? promisify(exec)(windowsCommand(args), options)
      : promisify(execFile)(program, [...switches, ...args, '--data-dir', dataDir], options);
  running.child.stdin?.end(input);
  return (await running).stdout;
}
