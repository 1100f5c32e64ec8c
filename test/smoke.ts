/**
 * Smoke test of an installed app on any system: the desktop starts, creates a team, shows it in the window, and stores a
 * value piped to its command line. It is then killed and restarted, and must write while its teammate is offline. It
 * needs a display.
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
import { ask, socketOf, soon, startMember, until } from './cluster/harness/member-harness.ts';
import { allSeeAll, type Asked } from './cluster/harness/team-steps.ts';
import { PATIENCE_MS } from './patience.ts';

const program = resolve(process.argv[2] ?? assert.fail('usage: npm run smoke -- PROGRAM'));
const dir = mkdtempSync(join(tmpdir(), 'ringleaf-smoke-'));
const dataDir = join(dir, 'app');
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
  console.log(`✔ ${program}`);
} finally {
  rmSync(dir, { recursive: true, force: true, maxRetries: 10 });
}

/** Starts the app, runs `use` once the window shows the team, and kills the app. */
async function withDesktop(args: readonly string[], use: () => Promise<void>): Promise<void> {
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
    const browser = await chromium.connectOverCDP(await debuggerUrl(desktop));
    await soon(async () => {
      const [page] = browser.contexts().flatMap((context) => context.pages());
      assert.equal(await page?.getByTestId('sidebar').isVisible(), true, 'the window shows the team');
    });
    await use();
    await browser.close();
  } finally {
    desktop.kill('SIGKILL');
    await until('the processes of the app end', async () => isClosed);
  }
}

/** A store that mistakes a restart for a restored backup refuses writes only if it has a teammate. */
async function addOfflineTeammate(): Promise<void> {
  const app: Asked = { ask: (...request) => ask(socketOf(dataDir), ...request) };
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
